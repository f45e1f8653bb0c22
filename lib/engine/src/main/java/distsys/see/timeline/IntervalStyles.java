package distsys.see.timeline;

import distsys.see.canvas.Icon;
import distsys.see.canvas.Palette;
import distsys.see.canvas.Tone;
import distsys.see.cast.Casting;
import distsys.see.lanes.LaneChart;
import distsys.see.lanes.LaneChart.Style;
import distsys.see.timeline.Intervals.Bar;
import distsys.see.timeline.Intervals.Sort;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The colour and the icon of each bar of a timeline. A followed value decides first, then the
 * author's tone, then a familiar word, and then the sort of bar.
 */
final class IntervalStyles {

    private static final Map<String, Tone> TONES = Map.of("work", Tone.LEAD, "wait", Tone.WAIT,
            "good", Tone.DONE, "harm", Tone.HARM, "down", Tone.REST, "fault", Tone.FAULT);

    private final LanePlan plan;
    private final Casting casting;
    private final List<Bar> bars;

    IntervalStyles(LanePlan plan, Casting casting, List<Bar> bars) {
        this.plan = plan;
        this.casting = casting;
        this.bars = bars;
    }

    LaneChart.Bar bar(Bar bar, LaneChart.Place begin, int track, double end, String label,
                      boolean isWrong) {
        String words = bar.fact().words();
        int familiar = bar.fact().sort() == Sort.STATE ? Palette.familiar(words.split(",", -1)[0])
                : 0;
        Tone own = familiar > 0 && !Tone.IDENTITIES.contains(Palette.tone(familiar))
                ? Palette.tone(familiar) : bySort(bar);
        Tone tone = casting.toneIn(words, TONES.getOrDefault(plan.tone(words, ""), own));
        List<String> values = casting.valuesIn(words);
        Icon icon = !values.isEmpty() ? casting.thing(values.getFirst()) : switch (tone) {
            case WAIT -> Icon.WAITING;
            case DONE -> Icon.DONE;
            case HARM -> Icon.WARNING;
            default -> tone == Palette.tone(familiar) ? Palette.icon(familiar) : null;
        };
        Style style = bar.fact().sort() == Sort.DISK ? Style.DASHED_BLOCK : Style.BLOCK;
        return new LaneChart.Bar(begin.lane(), track, begin.at(), end, style, tone, icon,
                Stream.of(label, words).distinct().toList(), isWrong);
    }

    private Tone bySort(Bar bar) {
        return switch (bar.fact().sort()) {
            case WAIT, TIMER, DISK -> Tone.WAIT;
            case HOLD -> Tone.LEAD;
            default -> isInitial(bar) || !casting.followed().isEmpty() ? Tone.REST : Tone.LEAD;
        };
    }

    private boolean isInitial(Bar bar) {
        String words = bar.fact().words();
        return bars.stream().anyMatch(one -> one.from() == 0 && one.fact().words().equals(words));
    }

    /** @param own the colour of its person, or of the value that the whole message carries */
    Tone tone(Intervals.Arrow arrow, Tone own) {
        if (own != Tone.REST && !casting.followed().isEmpty()) return own;
        return casting.toneIn(arrow.words(), TONES.getOrDefault(plan.tone(arrow.words(), ""), own));
    }
}
