package distsys.see.story;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Sheet;
import distsys.see.cast.Heading;
import distsys.see.html.HtmlCard;
import distsys.see.html.Sizes;
import distsys.see.lanes.LanePicture;
import distsys.see.lanes.LaneScene;
import distsys.see.scene.Flipbook;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** A {@link Story} that can be played: its lanes, and each server's state after each step. */
final class StoryScene implements LaneScene {

    private final Story of;
    private final StoryLanes lanes;
    private final List<Scenes.Scene> scenes;
    private final Map<Integer, StoryRows> rows = new HashMap<>();

    StoryScene(Story of) {
        this.of = of;
        lanes = new StoryLanes(of);
        scenes = of.scenes().scenes;
    }

    Flipbook flipbook() {
        Heading heading = Heading.of(of.title(), of.options.subtitle(), of.options.settings(),
                of.options.cast().casting).counting(of.excerpt()).counting(of.left());
        String steps = scenes.isEmpty() ? ""
                : HtmlCard.steps(scenes.stream().map(this::inFull).toList());
        return new Flipbook(this, Sheet.LANES, heading).as("ds-story", steps);
    }

    private StoryRows rows(int width) {
        return rows.computeIfAbsent(width, _ -> new StoryRows(of, width));
    }

    @Override public LanePicture picture(int width) {
        return lanes.chart.picture(width, width > Sizes.NARROW ? rows(width).aside() : 0);
    }

    @Override public int draw(Canvas canvas, int width, int top, int frame) {
        long seq = frame < scenes.size() ? scenes.get(frame).until() : of.last();
        LanePicture picture = picture(width);
        if (picture.isTall() || rows(width).aside() == 0) {
            return rows(width).drawBelow(canvas, seq, clock(frame), top);
        }
        int origin = top - picture.height();
        rows(width).drawAtEnds(canvas, seq, node -> picture.end(lanes.nodes.indexOf(node)), origin);
        rows(width).drawClock(canvas, clock(frame), picture.endOfAxis(), origin);
        return top;
    }

    @Override public int frames() {
        return scenes.size() + 1;
    }

    @Override public int keyFrame() {
        if (of.chosen() != null) return scenes.indexOf(of.chosen());
        return scenes.size() - (!scenes.isEmpty() && scenes.getLast().has(Kind.FAIL) ? 1 : 0);
    }

    @Override public String clock(int frame) {
        return of.moment(frame < scenes.size() ? scenes.get(frame).time() : of.to());
    }

    @Override public String words(int frame) {
        if (frame == scenes.size()) return "The end.";
        Event first = scenes.get(frame).events().getFirst();
        String deed = Sheet.LANES.wrap("lb", of.deed(first), 1_200, 1);
        return deed + (deed.endsWith(".") || deed.endsWith("…") ? "" : ".");
    }

    @Override public String description() {
        return StoryText.contents(of);
    }

    /** {@code #9, 181 ms, S2 receives Vote(1, true) from S4; role LEADER; changes next, match}. */
    private String inFull(Scenes.Scene scene) {
        Event first = scene.events().getFirst();
        var said = new StringBuilder(of.options.hidesNumbers() ? "" : "#" + first.seq() + ", ")
                .append(of.moment(first.time())).append(", ").append(of.deed(first));
        var also = new StringJoiner(", ", "; changes ", "").setEmptyValue("");
        for (Event e : scene.events()) {
            of.trace().changes().getOrDefault(e.seq(), Map.of()).forEach((field, value) -> {
                if (field.equals(of.options.colour()) || field.equals(of.options.term())) {
                    said.append("; ").append(field).append(' ').append(value);
                } else if (!field.startsWith("disk[") && e.kind() != Kind.START) {
                    also.add(field);
                }
            });
        }
        return said.append(also).toString();
    }
}
