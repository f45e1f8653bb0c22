package distsys.see.interactive;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Route;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import distsys.see.html.Sizes;
import distsys.see.interactive.Setting.Dial;
import distsys.see.interactive.States.Place;
import distsys.see.scene.Caption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Up to five servers in a row, from which the reader picks two groups: one for the actor above
 * them, and one for the actor below. Servers that are in both are marked. With five servers, there
 * is room for one choice of two options.
 */
public final class Groups extends Adjustable<Groups, Groups.Outcome> {

    /**
     * @param actor   who talks to the group, such as "writer"
     * @param meaning what a member does, such as "acknowledges"
     * @param members at the start, as indices of servers
     */
    public record Group(String actor, Icon icon, String meaning, List<Integer> members) {}

    /** The members that the reader has picked, as indices in increasing order. */
    public record Pick(List<Integer> first, List<Integer> second, Setting setting) {

        public List<Integer> shared() {
            return first.stream().filter(second::contains).toList();
        }
    }

    /**
     * @param first  a few words beside the first actor, such as "3 of 3 acks"
     * @param states a few words for each server
     */
    public record Outcome(Caption caption, String first, String second, List<String> states) {}

    /** In pixels. */
    private static final int ACTOR = 44, ARROWS = 40, STRIP = 46, BODY = 104, WIDEST = 132;
    private static final int LINE = 16;
    private static final List<Tone> TONES = List.of(Tone.ID1, Tone.ID2);

    private final List<String> servers;
    private final List<Group> groups;
    private final Function<Pick, Outcome> run;

    private Groups(List<String> servers, List<Group> groups, Function<Pick, Outcome> run) {
        this.servers = servers;
        this.groups = groups;
        this.run = run;
    }

    /** @param run is called for every two groups, including empty ones */
    public static Groups of(List<String> servers, Group first, Group second,
                            Function<Pick, Outcome> run) {
        if (servers.isEmpty()) throw new IllegalArgumentException("Groups need some servers.");
        return new Groups(List.copyOf(servers), List.of(first, second), run);
    }

    private String name(int side, int server) {
        Group group = groups.get(side);
        return group.actor() + ": " + servers.get(server) + " " + group.meaning();
    }

    private boolean isMember(Setting setting, int side, int server) {
        return setting.value(name(side, server)) == 1;
    }

    private List<Integer> members(Setting setting, int side) {
        return IntStream.range(0, servers.size()).filter(server -> isMember(setting, side, server))
                .boxed().toList();
    }

    @Override List<Dial> dials() {
        return Stream.of(0, 1).flatMap(side -> IntStream.range(0, servers.size()).mapToObj(server ->
                Dial.onOrOff(name(side, server), groups.get(side).members().contains(server))))
                .toList();
    }

    @Override List<Control> handles(Setting setting) {
        var toggles = new ArrayList<Control>();
        for (Dial dial : dials()) {
            int value = setting.value(dial.name());
            int target = setting.withValue(dial.name(), 1 - value).state();
            toggles.add(Control.toggle(dial.name(), value == 1, target));
        }
        return toggles;
    }

    @Override Outcome outcome(Setting setting) {
        return run.apply(new Pick(members(setting, 0), members(setting, 1), setting));
    }

    @Override Caption caption(Outcome outcome) {
        return outcome.caption();
    }

    @Override String description(Outcome outcome) {
        return "%s: %s. %s: %s. The servers in order: %s.".formatted(groups.getFirst().actor(),
                outcome.first(), groups.getLast().actor(), outcome.second(),
                String.join("; ", outcome.states()));
    }

    @Override int draw(Canvas canvas, Map<String, Place> places, int width, int top,
                       Setting setting, Outcome outcome) {
        int room = Sizes.right(width) - Canvas.MARGIN;
        int middle = Canvas.MARGIN + room / 2;
        int column = Math.min(WIDEST, room / servers.size());
        int gap = column < 80 ? 5 : 16;
        int cardTop = top + ACTOR + ARROWS;
        int cardBottom = cardTop + 2 * STRIP + BODY;
        drawActor(canvas, 0, outcome.first(), middle, top, room / 2);
        drawActor(canvas, 1, outcome.second(), middle, cardBottom + ARROWS, room / 2);
        for (int server = 0; server < servers.size(); server++) {
            int x = middle - column * servers.size() / 2 + server * column + gap / 2;
            var card = new Box(x, cardTop, column - gap, cardBottom - cardTop);
            boolean[] isIn = {isMember(setting, 0, server), isMember(setting, 1, server)};
            canvas.rectangle("plate", x, cardTop, card.width(), card.height(), 12);
            for (int side = 0; side < 2; side++) {
                var strip = new Box(x, side == 0 ? cardTop : cardBottom - STRIP, card.width(),
                        STRIP);
                drawStrip(canvas, side, strip, isIn[side], middle);
                int reach = card.height() / 2;
                places.put(name(side, server),
                        new Place(new Box(x, cardTop + side * reach, card.width(), reach), 0));
            }
            drawServer(canvas, card, server, outcome.states().get(server));
            if (isIn[0] && isIn[1]) drawShared(canvas, card);
        }
        return cardBottom + ARROWS + ACTOR;
    }

    private void drawActor(Canvas canvas, int side, String words, int x, int top, int half) {
        Group group = groups.get(side);
        int room = half - 26;
        Cast.body(canvas, group.icon(), TONES.get(side), x, top + ACTOR / 2, 38);
        canvas.open(TONES.get(side));
        canvas.text("word-end", x - 26, top + 18, States.SHEET.fit("word", group.actor(), room));
        canvas.text("axis-end", x - 26, top + 35,
                States.SHEET.fit("axis", "who " + group.meaning() + "?", room));
        List<String> lines = States.SHEET.wrap("word", words, room, 2).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            canvas.text("word", x + 26, top + 35 - 8 * lines.size() + 17 * i, lines.get(i));
        }
        canvas.close();
    }

    /** A check box, and for a member, the arrow from the actor. */
    private static void drawStrip(Canvas canvas, int side, Box strip, boolean isIn, int actor) {
        int x = strip.x() + strip.width() / 2;
        int y = strip.y() + STRIP / 2;
        int outwards = side == 0 ? -1 : 1;
        canvas.open(TONES.get(side));
        if (isIn) {
            canvas.rectangle("tint", strip.x(), strip.y(), strip.width(), STRIP, 12);
            int edge = y + outwards * STRIP / 2;
            Cast.arrow(canvas, Route.straight(actor + (x - actor) / 12, edge + outwards * ARROWS, x,
                    edge), 4, false);
        }
        canvas.rectangle(isIn ? "solid" : "unchecked", x - 12, y - 12, 24, 24, 6);
        if (isIn) canvas.path("check", "M" + (x - 6) + " " + y + "l4 5l8-10");
        canvas.close();
    }

    private void drawServer(Canvas canvas, Box card, int server, String state) {
        int x = card.x() + card.width() / 2;
        int y = card.y() + STRIP;
        Cast.body(canvas, Icon.SERVER, Tone.REST, x, y + 29, 32);
        canvas.text("word-mid", x, y + 60,
                States.SHEET.fit("word", servers.get(server), card.width() - 4));
        String look = card.width() < 80 ? "small-mid" : "key-mid";
        int baseline = y + 62;
        for (String line : States.SHEET.wrap(look, state, card.width() - 4, 2).lines().toList()) {
            baseline += LINE;
            canvas.text(look, x, baseline, line);
        }
    }

    private static void drawShared(Canvas canvas, Box card) {
        int x = card.x() + card.width() / 2;
        canvas.open(Tone.INK);
        canvas.rectangle("outline", card.x(), card.y(), card.width(), card.height(), 12);
        canvas.rectangle("solid", x - 27, card.y() + STRIP - 8, 54, 18, 9);
        canvas.text("pill", x, card.y() + STRIP + 5, "in both");
        canvas.close();
    }
}
