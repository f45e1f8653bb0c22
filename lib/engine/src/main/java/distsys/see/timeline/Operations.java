package distsys.see.timeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Everything that is drawn in a timeline, and the same in words.
 *
 * @param key what a bar means, for the small print
 * @param points the bars that have a linearization point, in the order of those points
 */
public record Operations(String title, String subtitle, String key, List<Bar> bars, List<Bar> points) {

    /** The end of a bar whose return never came. */
    public static final long OPEN = Long.MAX_VALUE;

    /** One operation, as {@code distsys.see.Timeline.Bar} describes it. */
    public record Bar(String who, String words, long from, long to, String start, String end, boolean blamed) {}

    /** One line of a client: bars that do not overlap. */
    record Lane(String who, List<Bar> bars) {}

    /** Clients in the order of their first calls, each with as many lines as it needs. */
    List<Lane> lanes() {
        var lanes = new ArrayList<Lane>();
        var byWho = new LinkedHashMap<String, List<Lane>>();
        for (Bar b : bars) {
            List<Lane> own = byWho.computeIfAbsent(b.who, _ -> new ArrayList<>());
            Lane free = null;
            for (Lane lane : own) if (free == null && lane.bars.getLast().to < b.from) free = lane;
            if (free == null) {
                free = new Lane(b.who, new ArrayList<>());
                own.add(free);
            }
            free.bars.add(b);
        }
        byWho.values().forEach(lanes::addAll);
        return lanes;
    }

    /** Every moment at which something is called or returns, with its words. */
    TreeMap<Long, String> moments() {
        var moments = new TreeMap<Long, String>();
        for (Bar b : bars) {
            moments.put(b.from, b.start);
            if (b.to != OPEN) moments.put(b.to, b.end);
        }
        return moments;
    }

    /** Each point's position on the time axis, given those of the moments. It lies in the earliest gap that the order allows. */
    Map<Bar, Integer> positions(Map<Long, Integer> ofMoments) {
        var gaps = new TreeMap<Long, List<Bar>>();
        long latest = Long.MIN_VALUE;
        for (Bar b : points) {
            latest = Math.max(latest, b.from);
            gaps.computeIfAbsent(latest, _ -> new ArrayList<>()).add(b);
        }
        var positions = new HashMap<Bar, Integer>();
        TreeMap<Long, String> moments = moments();
        gaps.forEach((moment, own) -> {
            int start = ofMoments.get(moment), length = ofMoments.get(moments.higherKey(moment)) - start;
            for (int i = 0; i < own.size(); i++) positions.put(own.get(i), start + length * (i + 1) / (own.size() + 1));
        });
        return positions;
    }

    /** The order of the points as a sentence, or nothing if there are none. */
    String order() {
        return points.isEmpty() ? "" : points.stream().map(b -> b.words).collect(Collectors.joining(", ", "One possible order: ", "."));
    }

    public String text() {
        var out = new StringBuilder(title).append('\n');
        if (!subtitle.isEmpty()) out.append(subtitle).append('\n');
        for (Bar b : bars) out.append(b.blamed ? "→ " : "  ").append(line(b)).append('\n');
        return points.isEmpty() ? out.substring(0, out.length() - 1) : out + order();
    }

    static String line(Bar b) {
        return b.who + ", " + (b.to == OPEN ? "from " + b.start + " on" : b.start + " to " + b.end) + ": " + b.words;
    }
}
