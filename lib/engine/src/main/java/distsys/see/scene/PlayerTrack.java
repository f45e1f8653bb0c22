package distsys.see.scene;

import distsys.see.canvas.Icon;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Tone;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * What the player shows on its track. A share is a fraction of the track, from 0 to 1.
 *
 * @param lanes   null unless the track is the time axis of a picture of lanes
 * @param steps   one for each frame
 * @param moments the most important first
 * @param notice  small print; may be empty
 */
public record PlayerTrack(Lanes lanes, List<Step> steps, List<Tick> ticks, List<Moment> moments,
                          String notice) {

    /**
     * In the picture's pixels.
     *
     * @param start where the lanes begin in the direction of time, and {@code stop} where they end
     * @param plot  the lanes with their words
     * @param top   where the picture's own track begins, which the player replaces down to
     *              {@code bottom}
     */
    public record Lanes(boolean isTall, int start, int stop, Box plot, int top, int bottom) {}

    /** @param isAtNode whether x and y are an event's; otherwise only the instant is there */
    public record Step(double share, int x, int y, boolean isAtNode) {}

    public record Tick(double share, String label) {}

    /** @param icon null for a dot */
    public record Moment(double share, long step, String words, Tone tone, Icon icon) {}

    /** Evenly spaced frames, of which one is named. */
    static PlayerTrack even(int frames, int key) {
        double last = Math.max(1, frames - 1);
        return new PlayerTrack(null,
                IntStream.range(0, frames).mapToObj(i -> new Step(i / last, 0, 0, false)).toList(),
                List.of(), List.of(new Moment(key / last, key, "Key moment", Tone.INK, null)), "");
    }

    /** Of only these frames, which are in order and begin with the first. */
    PlayerTrack of(List<Integer> frames) {
        if (frames.size() >= steps.size()) return this;
        List<Moment> moved = moments.stream().map(m -> new Moment(m.share(),
                frames.stream().filter(frame -> frame < m.step()).count(), m.words(), m.tone(),
                m.icon())).toList();
        return new PlayerTrack(lanes, frames.stream().map(steps::get).toList(), ticks,
                moved, notice);
    }

    /** As {@code live/player.js} and {@code live/lanes.js} read it. Shares are in thousandths. */
    Map<String, Object> json() {
        var json = new LinkedHashMap<String, Object>();
        json.put("steps", steps.stream().map(step -> lanes == null ? List.of(mille(step.share()))
                : List.of(mille(step.share()), step.x(), step.y(), step.isAtNode() ? 1 : 0))
                .toList());
        json.put("ticks", ticks.stream().map(t -> List.of(mille(t.share()), t.label())).toList());
        json.put("moments", moments.stream().map(m -> List.of(mille(m.share()), m.step(), m.words(),
                m.tone().key(), m.icon() == null ? "" : m.icon().key())).toList());
        json.put("notice", notice);
        if (lanes == null) return json;
        Box plot = lanes.plot();
        json.put("isTall", lanes.isTall());
        json.put("span", List.of(lanes.start(), lanes.stop()));
        json.put("plot", List.of(plot.x(), plot.y(), plot.width(), plot.height()));
        json.put("replaced", List.of(lanes.top(), lanes.bottom()));
        return json;
    }

    private static int mille(double share) {
        return (int) Math.round(1_000 * share);
    }
}
