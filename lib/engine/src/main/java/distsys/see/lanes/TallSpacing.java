package distsys.see.lanes;

import distsys.see.lanes.LaneChart.Arrow;
import distsys.see.lanes.LaneChart.Bar;
import distsys.see.lanes.LaneChart.Place;
import distsys.see.lanes.LaneChart.Remark;
import distsys.see.lanes.LaneChart.Sign;
import distsys.see.lanes.LaneChart.Weight;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Where each instant is when time runs downwards. Height costs little on a phone, so each message
 * gets a row, and each bubble and each bar the room for its words. The order of instants is kept.
 * Takes O(n log n) time for n shapes.
 */
final class TallSpacing {

    /** In pixels: the axis if nothing needs more, a message's row, and the room at either end. */
    private static final int SHORTEST = 300, ROW = 30, MARGIN = 16;

    /** The room for a bar's words, which a callout about the bar leaves free. */
    static final int CHIP = 48;

    private record Need(double since, int pixels) {}

    /** What must lie above each instant, and below it. */
    private final TreeMap<Double, List<Need>> needs = new TreeMap<>();
    private final Map<Double, Integer> below = new HashMap<>();
    private final TreeMap<Double, Integer> ys = new TreeMap<>();
    private final int length;

    /** @param room 0, or more to spread everything out */
    TallSpacing(LaneChart chart, int room) {
        need(0, 1, 0);
        arrows(chart.arrows);
        signs(chart.signs);
        int forWords = chart.arrows.isEmpty() ? 50 : 84;
        for (Bar bar : chart.bars) {
            boolean isNamed = !bar.words().isEmpty() && (!chart.isTerse() || !bar.isBlock());
            need(bar.from(), bar.to(), isNamed ? forWords + 30 * bar.track() : 0);
        }
        for (LaneChart.Tear tear : chart.tears) need(tear.from(), tear.to(), ROW + 8);
        for (Remark remark : chart.remarks) {
            double at = remark.anchor() instanceof Place place ? place.at()
                    : ((Arrow) remark.anchor()).to().at();
            int lines = Math.min(4, 1 + remark.words().length() / 32);
            if (remark.weight() == Weight.DECISIVE) {
                need(at, at, 0);
                int chip = chart.beginsWrongBar(remark.anchor()) ? CHIP : 0;
                below.merge(instant(at), chip + remark.voice().height(lines) + 24, Integer::sum);
            }
        }
        double stretch = 1 + 0.4 * room, before = 0;
        int y = MARGIN, shortest = Math.min(SHORTEST, ROW * needs.size());
        for (var instant : needs.entrySet()) {
            double at = instant.getKey();
            if (at > 0) {
                double least = Math.max(2, (at - before) * shortest);
                y += (int) (stretch * Math.max(least, below.getOrDefault(before, 0)));
            }
            for (Need need : instant.getValue()) {
                y = Math.max(y, ys.get(need.since()) + (int) (stretch * need.pixels()));
            }
            ys.put(at, y);
            before = at;
        }
        length = y + MARGIN;
    }

    private void arrows(List<Arrow> arrows) {
        var sent = new TreeSet<Double>();
        for (Arrow arrow : arrows) {
            int lanes = Math.abs(arrow.to().lane() - arrow.from().lane());
            need(arrow.from().at(), arrow.to().at(), 20 + 4 * Math.min(4, lanes));
            sent.add(arrow.from().at());
        }
        for (double at : sent) if (at > sent.first()) need(sent.lower(at), at, ROW);
    }

    private void signs(List<Sign> signs) {
        var latest = new HashMap<Integer, Sign>();
        for (Sign sign : signs.stream().filter(one -> LaneLayout.reach(one) > 0)
                .sorted(Comparator.comparingDouble(one -> one.place().at())).toList()) {
            Sign before = latest.put(sign.place().lane(), sign);
            if (before == null) before = sign;
            int apart = LaneLayout.reach(before) + LaneLayout.reach(sign) + 6;
            need(before.place().at(), sign.place().at(), apart);
        }
    }

    private static double instant(double at) {
        return Math.clamp(at, 0.0, 1.0);
    }

    private void need(double from, double to, int pixels) {
        needs.computeIfAbsent(instant(from), _ -> new ArrayList<>());
        List<Need> own = needs.computeIfAbsent(instant(to), _ -> new ArrayList<>());
        if (instant(from) < instant(to)) own.add(new Need(instant(from), pixels));
        else if (to > 1) below.merge(1.0, pixels, Math::max);
    }

    /** A bar that begins at the very end still needs room for its words. */
    int length() {
        return length + below.getOrDefault(1.0, 0);
    }

    int y(double at) {
        var above = ys.floorEntry(at);
        var next = ys.higherEntry(at);
        if (next == null) return above.getValue();
        double share = (at - above.getKey()) / (next.getKey() - above.getKey());
        return above.getValue() + (int) Math.round(share * (next.getValue() - above.getValue()));
    }
}
