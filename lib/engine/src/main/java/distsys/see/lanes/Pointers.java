package distsys.see.lanes;

import distsys.see.canvas.Icon;
import distsys.see.canvas.Tone;
import distsys.see.cast.Bubble.Voice;
import distsys.see.lanes.LaneChart.Anchor;
import distsys.see.lanes.LaneChart.Arrow;
import distsys.see.lanes.LaneChart.Moment;
import distsys.see.lanes.LaneChart.Place;
import distsys.see.lanes.LaneChart.Remark;
import distsys.see.lanes.LaneChart.Shape;
import distsys.see.lanes.LaneChart.Sign;
import distsys.see.lanes.LaneChart.Weight;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * Collects what a picture points at, and what its nodes say. The last violation becomes the one
 * callout, or else the last mark does. Everything else is a speech bubble.
 */
public final class Pointers {

    private record Pointer(Anchor anchor, String words, boolean isViolation, long step) {}

    private record Quote(Place place, String words) {}

    private final LaneChart chart;
    private final List<Pointer> pointers = new ArrayList<>();
    private final List<Quote> quotes = new ArrayList<>();

    public Pointers(LaneChart chart) {
        this.chart = chart;
    }

    /** @param step the player's */
    public void point(Anchor anchor, String words, boolean isViolation, long step) {
        pointers.add(new Pointer(anchor, words, isViolation, step));
    }

    public void quote(Place place, String words) {
        quotes.add(new Quote(place, words));
    }

    private Pointer loudest() {
        return pointers.reversed().stream().filter(Pointer::isViolation).findFirst()
                .orElse(pointers.getLast());
    }

    /** Call it when the chart has its bars and its other signs. */
    public void addAll() {
        if (!pointers.isEmpty()) add(loudest(), true);
        for (Pointer pointer : pointers.reversed()) if (pointer != loudest()) add(pointer, false);
        var said = new HashSet<List<Object>>();
        for (Quote quote : quotes) {
            boolean isRepeated = pointers.stream()
                    .filter(pointer -> pointer.anchor().equals(quote.place()))
                    .anyMatch(pointer -> pointer.words().contains(quote.words()));
            if (isRepeated) continue;
            addDot(quote.place());
            boolean isDecisive = said.size() < LaneWords.MOST_DECISIVE
                    && said.add(List.of(quote.place().lane(), quote.words()));
            chart.remarks.add(new Remark(quote.place(), Voice.QUOTE, quote.words(),
                    isDecisive ? Weight.DECISIVE : Weight.ORDINARY));
        }
    }

    private void add(Pointer pointer, boolean isLoud) {
        Place place = pointer.anchor() instanceof Arrow arrow ? arrow.to()
                : (Place) pointer.anchor();
        chart.remarks.add(new Remark(pointer.anchor(), Voice.of(pointer.isViolation(), isLoud),
                pointer.words(), Weight.DECISIVE));
        chart.moments.add(pointer.isViolation()
                ? new Moment(place.at(), brief(pointer.words(), "violation"), Tone.HARM,
                        Icon.WARNING, pointer.step())
                : new Moment(place.at(), pointer.words(), Tone.INK, null, pointer.step()));
        boolean isFramed = chart.bars.stream().anyMatch(bar ->
                bar.isWrong() && bar.lane() == place.lane() && bar.from() == place.at());
        if (pointer.anchor() != place || place.lane() == LaneChart.NONE || isFramed) return;
        if (pointer.isViolation()) chart.signs.add(new Sign(place, Shape.TARGET));
        else addDot(place);
    }

    /** So that a bubble has something to point at. */
    private void addDot(Place place) {
        boolean hasSign = chart.signs.stream()
                .anyMatch(sign -> sign.place().equals(place) && LaneLayout.reach(sign) > 0);
        boolean isOnBlock = chart.bars.stream()
                .filter(bar -> bar.isBlock() && bar.lane() == place.lane())
                .anyMatch(bar -> bar.from() <= place.at() && place.at() <= bar.to());
        if (!hasSign && !isOnBlock) chart.signs.add(new Sign(place, Shape.DOT));
    }

    private static String brief(String words, String otherwise) {
        return words.length() <= 20 ? words : otherwise;
    }
}
