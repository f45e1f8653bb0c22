package distsys.figures;

import distsys.algo.consistency.Story;
import distsys.judge.check.Verdict;
import distsys.judge.check.drawing.Linearization;
import distsys.judge.check.map.ModelMap;
import distsys.judge.check.txn.Model;
import distsys.judge.check.txn.Transaction;
import distsys.see.canvas.Tone;
import distsys.see.interactive.Setting;
import distsys.see.interactive.TimeBars;
import distsys.see.interactive.TimeBars.Bar;
import distsys.see.interactive.TimeBars.Dot;
import distsys.see.interactive.TimeBars.Link;
import distsys.see.interactive.TimeBars.Outcome;
import distsys.see.scene.Caption;
import distsys.trace.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The picture of "Consistency models" in which the reader drags two reads around a write. */
public final class RegisterBars {

    private static final String COPY = "one copy";
    private static final int LENGTH = 20, READ = 4;
    /** In units. The inset keeps a bar clear of one that begins where it ends. */
    private static final double INSET = 0.12, WIDEST_GAP = 2.5;

    private record Call(String client, boolean isWrite, int gate, int from, int to) {

        String words() {
            return (isWrite ? "write " : "read ") + gate;
        }

        /** The earliest place for its dot, clear of the bar's corner. */
        double first() {
            return from + 2 * INSET;
        }

        double last() {
            return to - 2 * INSET;
        }

        Tone tone() {
            return gate == 12 ? Tone.ID1 : Tone.ID2;
        }
    }

    private static final Call FIRST = new Call("Ann", true, 12, 0, 4);
    private static final Call SECOND = new Call("Ann", true, 31, 9, 15);

    private RegisterBars() {}

    /** The checker judges each position of the two reads. */
    public static TimeBars dragTheReads() {
        return picture(setting -> outcome(read("Bob", setting), read("Eve", setting)))
                .choice("Bob gets", "12", "31").choice("Eve gets", List.of("12", "31"), "31")
                .title("Could a single copy have done this?")
                .subtitle("A bar lasts from call to return, and must take effect at one instant in "
                        + "between. Drag the two reads, or change what they return.");
    }

    /** The same, but Bob always gets the new gate, and Eve the old one. */
    public static TimeBars newThenOld() {
        return picture(setting -> outcome(read("Bob", 31, setting), read("Eve", 12, setting)))
                .title("Bob gets 31, and Eve gets 12. When did the gate change?")
                .subtitle("Drag the reads until there is an instant for Ann’s write.");
    }

    private static TimeBars picture(Function<Setting, Outcome> outcome) {
        return TimeBars.of(List.of("Ann", "Bob", "Eve", COPY), LENGTH, outcome)
                .handle("Bob’s read", 5, 16, 7).handle("Eve’s read", 5, 16, 13);
    }

    private static Call read(String client, Setting setting) {
        return read(client, Integer.parseInt(setting.choice(client + " gets")), setting);
    }

    private static Call read(String client, int gate, Setting setting) {
        int from = setting.value(client + "’s read");
        return new Call(client, false, gate, from, from + READ);
    }

    /** @param calls in the order in which they begin */
    private static History history(List<Call> calls) {
        record Line(double time, String text) {}
        return Story.of(calls.stream().flatMap(call -> Stream.of(
                        new Line(call.from(), "%s: %s gate %d ...".formatted(call.client(),
                                call.isWrite() ? "write" : "read", call.gate())),
                        new Line(call.to() - INSET, call.client() + ": returns")))
                .sorted(Comparator.comparingDouble(Line::time)).map(Line::text)
                .collect(Collectors.joining("\n")));
    }

    private static Outcome outcome(Call bob, Call eve) {
        List<Call> calls = Stream.of(FIRST, SECOND, bob, eve)
                .sorted(Comparator.comparingInt(Call::from)).toList();
        var bars = new ArrayList<Bar>();
        for (Call call : calls) {
            bars.add(new Bar(call.client(), call.from() + INSET, call.to() - INSET, call.words(),
                    call.tone(), call.isWrite() ? "" : call.client() + "’s read"));
        }
        History history = history(calls);
        Verdict verdict = ModelMap.of(history, List.of(Model.LINEARIZABLE))
                .verdict(Model.LINEARIZABLE);
        if (verdict == Verdict.PASS) {
            List<Transaction> all = Transaction.of(history);
            return explained(bars, Linearization.of(history, all).stream()
                    .map(one -> calls.get(all.indexOf(one))).toList());
        }
        return refuted(bars, calls);
    }

    /** Keeps the points as far apart as the order allows, up to a gap that is easy to see. */
    private static double[] points(List<Call> order) {
        double gap = WIDEST_GAP;
        while (gap > INSET && !fits(order, gap)) gap *= 0.9;
        double[] points = earliest(order, gap);
        double latest = LENGTH + gap;
        for (int i = points.length - 1; i >= 0; i--) {
            latest = Math.min(latest - gap, order.get(i).last());
            points[i] = (points[i] + latest) / 2;
        }
        return points;
    }

    private static boolean fits(List<Call> order, double gap) {
        double[] points = earliest(order, gap);
        return IntStream.range(0, points.length).allMatch(i -> points[i] <= order.get(i).last());
    }

    private static double[] earliest(List<Call> order, double gap) {
        double[] points = new double[order.size()];
        for (int i = 0; i < points.length; i++) {
            points[i] = Math.max(i == 0 ? 0 : points[i - 1] + gap, order.get(i).first());
        }
        return points;
    }

    private static Outcome explained(List<Bar> bars, List<Call> order) {
        double[] points = points(order);
        var dots = new ArrayList<Dot>();
        var links = new ArrayList<Link>();
        for (int i = 0; i < points.length; i++) {
            Call call = order.get(i);
            dots.add(new Dot(call.client(), points[i], "", call.tone()));
            links.add(new Link(call.client(), points[i], COPY, points[i], "", call.tone()));
        }
        double change = points[order.indexOf(SECOND)];
        bars.add(new Bar(COPY, points[0], change, "holds 12", FIRST.tone()));
        bars.add(new Bar(COPY, change, LENGTH, "holds 31", SECOND.tone()));
        String sequence = order.stream().map(Call::words).collect(Collectors.joining(", "));
        return new Outcome(Caption.good("Linearizable.",
                "Each operation can take effect at its dot: " + sequence + "."), bars, dots, links);
    }

    /** Marks an operation that needs the change to be early, and one that needs it to be late. */
    private static Outcome refuted(List<Bar> bars, List<Call> calls) {
        Call early = calls.stream().filter(call -> call.gate() == 31)
                .min(Comparator.comparingInt(Call::to)).orElseThrow();
        Call late = calls.stream().filter(call -> call == SECOND || call.gate() == 12)
                .max(Comparator.comparingInt(Call::from)).orElseThrow();
        List<Dot> dots = List.of(
                new Dot(early.client(), early.last(), "must change before here", Tone.HARM),
                new Dot(late.client(), late.first(), "only after here", Tone.HARM));
        List<Link> links = dots.stream()
                .map(dot -> new Link(dot.lane(), dot.time(), COPY, dot.time(), "", Tone.HARM))
                .toList();
        bars.add(new Bar(COPY, 0, LENGTH, "no instant for the change to 31", Tone.HARM));
        return new Outcome(Caption.bad("Not linearizable.", reason(early, late)), bars, dots,
                links);
    }

    private static String reason(Call early, Call late) {
        if (late == SECOND) return early.client() + " gets 31 before Ann has begun to write it.";
        return "%s gets 12, although %s returned before that read began.".formatted(late.client(),
                early.isWrite() ? "Ann’s write of 31" : early.client() + "’s read of 31");
    }
}
