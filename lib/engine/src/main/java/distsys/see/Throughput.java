package distsys.see;

import distsys.see.text.Numbers;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * How many messages arrived a second, over the time of a run. It costs a look at each event.
 *
 * <p>{@code run.throughput("Done")} draws it as a {@link Chart}. If the trace is cut off, the line
 * ends where the kept events end, and the chart says so.
 */
public final class Throughput {

    /** The run is cut into pieces of 1, 2 or 5 times a power of ten; there are 25 to 60 of them. */
    private static final int MOST_PIECES = 60;

    private Throughput() {}

    /**
     * A line for each of these types of messages; for all messages together if none is named.
     *
     * @param end until when the trace tells everything, in nanoseconds
     * @throws IllegalArgumentException if none of a type arrived
     */
    public static Chart of(Trace trace, long end, String... types) {
        List<Event> arrivals = trace.events().stream().filter(e -> e.kind() == Kind.DELIVER && e.time() < end).toList();
        if (arrivals.isEmpty()) throw new IllegalArgumentException("no message arrived in this run" + Words.asFarAsKept(trace));
        long piece = piece(end);
        int pieces = (int) Math.max(1, end / piece);                        // what is left over at the end is no whole piece, and not drawn
        var edges = new double[pieces + 1];
        for (int i = 0; i <= pieces; i++) edges[i] = i * piece / 1e9;
        Chart chart = null;
        for (String type : types.length == 0 ? new String[] {"all messages"} : types) {
            var counts = new double[pieces];
            long all = 0;
            for (Event e : arrivals) {
                if (types.length > 0 && !e.type().equals(type)) continue;
                all++;
                if (e.time() / piece < pieces) counts[(int) (e.time() / piece)]++;
            }
            if (all == 0) {
                throw new IllegalArgumentException("no " + type + " arrived" + Words.asFarAsKept(trace) + "; there is " + kinds(arrivals));
            }
            int most = 0;
            for (int i = 0; i < pieces; i++) {
                counts[i] *= 1e9 / piece;
                if (counts[i] > counts[most]) most = i;
            }
            if (chart == null) {
                chart = Chart.of((types.length == 0 ? "Messages" : type) + ": at most " + Numbers.text(counts[most]) + " a second, "
                        + Times.text(Math.round((most + 0.5) * piece)) + " after the start").x("time (s)").xFrom(0).y("arrivals a second")
                        .yFrom(0);
            }
            chart.steps(type, edges, counts);
        }
        boolean whole = trace.total() == trace.events().size();
        return chart.subtitle(trace.nodes().size() + " nodes, counted every " + Times.text(piece)
                + (whole ? "" : "; the first " + Times.text(end / piece * piece) + ", for later events were not kept"));
    }

    private static long piece(long end) {
        long power = 1;
        while (true) {
            for (int digit : new int[] {1, 2, 5}) if (end / (power * digit) <= MOST_PIECES) return power * digit;
            power *= 10;
        }
    }

    private static Set<String> kinds(List<Event> arrivals) {
        var kinds = new TreeSet<String>();
        arrivals.forEach(e -> kinds.add(e.type()));
        return kinds;
    }
}
