package distsys.figures;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/** Turns a measurement into the option of a prediction that it bears out. */
public final class Guesses {

    private Guesses() {}

    /** @param options by the value that each stands for; a tie goes to the smaller */
    public static String nearest(double measured, Map<? extends Number, String> options) {
        var byValue = new TreeMap<Double, String>();
        options.forEach((value, option) -> byValue.put(value.doubleValue(), option));
        return byValue.entrySet().stream()
                .min(Comparator.comparingDouble(option -> Math.abs(option.getKey() - measured)))
                .orElseThrow().getValue();
    }
}
