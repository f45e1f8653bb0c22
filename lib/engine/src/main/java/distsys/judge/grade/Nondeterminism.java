package distsys.judge.grade;

import java.util.List;
import java.util.Map;

/** Remembers whether an answer did something during a check that no seed controls. Public for the kernel, which notices it. */
public final class Nondeterminism {

    private static final List<String> HINTS = List.of(
            "The check repeats runs, and expects the same seed to give the same run. Until it does, its other findings may be false.",
            "A node gets random numbers from `random()` and the time from `now()`. For example, replace `(int) (Math.random() * 150)` "
                    + "with `random().nextInt(150)`.");

    private static volatile String first = "";

    private Nondeterminism() {}

    /** @param sentence what the code did, and what to do instead, without a final period */
    public static void seen(String sentence) {
        if (first.isEmpty()) first = sentence;
    }

    /** The first sentence since {@link #forget}; empty if there was none. */
    static String seen() {
        return first;
    }

    static void forget() {
        first = "";
    }

    static Row row(String sentence, Scope scope) {
        var finding = new Finding("deterministic", "The same seed gives the same run", Property.Kind.SAFETY, 0, Verdict.FAIL, 0, 0,
                "Your code is not deterministic:", sentence + ".", "", "", 0, null, List.of(), Map.of(), 0, "", null, "", false, 0);
        return new Row(finding, scope, HINTS);
    }
}
