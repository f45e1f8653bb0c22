package distsys.see.view;

import static distsys.see.text.Json.columns;

import distsys.model.NodeId;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Palette;
import distsys.see.canvas.SvgCanvas;
import distsys.see.canvas.Tone;
import distsys.see.text.Json;
import distsys.see.text.Json.Index;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Sides;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The animation as JSON for {@code live/film.js}, which names the columns of each list. All that is drawn is SVG from here. Steps and
 * times are given as differences, and whatever repeats as an index, so that it packs well.
 */
final class Film {

    /** The track has no room for more. */
    private static final int MOST_MOMENTS = 60;

    private final Playback run;
    private final Map<NodeId, Map<Long, TreeSet<Integer>>> written = new HashMap<>();
    private final List<NodeId> nodes;
    private final Map<NodeId, Integer> numbers = new HashMap<>();
    private final Map<NodeId, List<Step>> changes = new HashMap<>();
    private final List<Face> faces = new ArrayList<>();
    private final Index<String> texts = new Index<>();
    private final Index<Piece.Pill> pills = new Index<>();
    private final Index<List<NodeId>> links = new Index<>();
    private final Index<List<Sides>> partitions = new Index<>();
    private final Index<List<?>> histories = new Index<>();
    /** One for all pieces, which collects their icons. */
    private final SvgCanvas canvas = new SvgCanvas(Piece.SHEET).keepingWidths();

    private Film(Playback run) {
        this.run = run;
        nodes = run.members.all;
        for (NodeId node : nodes) {
            numbers.put(node, numbers.size());
            changes.put(node, new ArrayList<>());
        }
        faces.addAll(run.first.values());
        for (Step step : run.steps) {
            if (step.after == null) continue;
            changes.get(step.node()).add(step);
            faces.add(step.after);
        }
    }

    /** Takes time linear in the number of steps. */
    static String json(Playback run) {
        return Json.of(new Film(run).parts());
    }

    private Map<String, Object> parts() {
        var film = new LinkedHashMap<String, Object>();
        Stage wide = run.stages().getFirst();
        film.put("nodes", nodes.stream().map(node -> List.of(node.name(), node.index(), history(node, face -> face.status().ordinal())))
                .toList());
        film.put("steps", columns(steps()));
        film.put("flights", columns(flights(wide.hasDots())));
        film.put("timers", wide.hasDots() ? List.of() : columns(timers()));
        film.put("links", links.map(link -> link.stream().map(numbers::get).toList()));
        film.put("stages", List.of(stage(wide), stage(run.stages().getLast())));
        film.put("histories", histories.map(history -> history));
        film.put("pills", pills.map(pill -> List.of(pill.svg(canvas), pill.width(), pill.tone().key(), pill.isReply() ? 1 : 0)));
        film.put("texts", texts.map(text -> text));
        film.put("icons", canvas.definitions());
        film.put("moments", moments());
        film.put("colours", run.members.casting.colours());
        var notice = new ArrayList<>(wide.hasDots() ? List.of() : Face.explanations(faces));
        if (!wide.hasDots() && !run.timers.isEmpty()) notice.addFirst("A ring runs out when its node’s next timer fires.");
        film.put("notice", String.join(" ", notice));
        film.put("settle", Narrator.SETTLE);
        film.put("opening", opening().index);
        film.put("isTimed", run.trace.isExplored() ? 0 : 1);
        film.put("isSketch", run.members.extras.isSketch() ? 1 : 0);
        if (run.trace.settings().containsKey(View.NUMBERED_STEPS)) {
            var events = new ArrayList<Long>();
            for (Step step : run.steps) events.add((step.event == null ? run.shown.getFirst() : step.event).seq());
            events.add(run.shown.getLast().seq() + 1);
            film.put("events", events);
        }
        return film;
    }

    private Step opening() {
        Predicate<Event> wanted = run.description.focus().opening();
        Step asked = wanted == null ? run.violation() : run.steps.stream().filter(step -> step.event != null
                && (wanted.test(step.event) || step.sent.stream().anyMatch(flight -> wanted.test(flight.send)))).findFirst().orElse(null);
        if (asked != null) return asked;
        // Cards are blank until their nodes have started, and a fault may come before that.
        int started = run.steps.stream().takeWhile(step -> step.kind() != Kind.DELIVER && step.kind() != Kind.FIRE)
                .filter(step -> step.kind() == Kind.START).mapToInt(step -> step.index).max().orElse(0);
        return run.steps.stream().filter(step -> step.isStop && step.at >= run.steps.get(started).at).findFirst()
                .orElse(run.steps.getLast());
    }

    private List<List<?>> steps() {
        var all = new ArrayList<List<?>>();
        Step violation = run.violation();
        int at = 0;
        long time = 0;
        for (Step step : run.steps) {
            String mark = step.mark == null ? "" : step.mark.label();
            all.add(List.of(step.at - at, step.time - time, step.cause == null ? 0 : step.index - step.cause.index,
                    (step.isTold ? 1 : 0) + (step.isStop ? 2 : 0) + (step == violation ? 4 : 0), texts.of(step.sentence),
                    texts.of(caption(step)), texts.of(step.detail), texts.of(mark), partitions.of(step.partitions)));
            at = step.at;
            time = step.time;
        }
        return all;
    }

    /** In a sketch, the author's sentence stays until its arrow has arrived. */
    private String caption(Step step) {
        Step sending = step.sent.isEmpty() ? step.cause : step;
        if (!run.members.extras.isSketch() || sending == null || sending.sent.isEmpty()) return step.caption;
        String note = Playback.words(run.description.messages().notes(), sending.sent.getFirst().send.payload());
        return note.isEmpty() ? step.caption : note;
    }

    private List<List<?>> flights(boolean hasDots) {
        var all = new ArrayList<List<?>>();
        var counts = new HashMap<List<Object>, Integer>();
        int start = 0;
        for (Flight flight : run.flights) {
            Tone tone = Arrows.tone(run, flight);
            Integer before = counts.put(List.of(flight.from(), flight.to(), flight.send.type()), flight.nth);
            boolean isReply = run.members.isReply(flight), isSmall = hasDots || !flight.matters();
            all.add(List.of(flight.start.index - start, flight.end == null ? 0 : flight.end.index - flight.start.index,
                    links.of(List.of(flight.from(), flight.to())),
                    pills.of(new Piece.Pill(isSmall ? "" : flight.label, tone, isReply, isSmall)),
                    pills.of(new Piece.Pill("", tone, isReply, isSmall)), texts.of(flight.label), texts.of(flight.send.type()),
                    flight.nth - (before == null ? 0 : before), (flight.loss != null ? 1 : 0) + (flight.isBulk ? 2 : 0)));
            start = flight.start.index;
        }
        return all;
    }

    private List<List<?>> timers() {
        var all = new ArrayList<List<?>>();
        int start = 0;
        for (Playback.Timer timer : run.timers) {
            // A ring needs no more than microseconds.
            all.add(List.of(timer.start.index - start, timer.end == null ? 0 : timer.end.index - timer.start.index,
                    numbers.get(timer.set.node()), (timer.due - timer.set.time()) / 1000, (timer.start.time - timer.set.time()) / 1000));
            start = timer.start.index;
        }
        return all;
    }

    /** The differences between the steps at which a value changes, and between its values. Both stages share most of them. */
    private int history(NodeId node, Function<Face, Integer> value) {
        return history(node, value, _ -> null);
    }

    /** A log entry is older than its place on the card once the strip scrolls, so a third list says by how many steps. */
    private int history(NodeId node, Function<Face, Integer> value, Function<Face, Piece> piece) {
        int since = 0, last = value.apply(run.first.get(node));
        List<Integer> steps = new ArrayList<>(List.of(0)), values = new ArrayList<>(List.of(last)), ages = new ArrayList<>(List.of(0));
        for (Step step : changes.get(node)) {
            int now = value.apply(step.after);
            if (now == last) continue;
            ages.add(piece.apply(step.after) instanceof Piece.Entry entry && entry.cell() != null ? age(step, entry) : 0);
            steps.add(step.index - since);
            values.add(now - last);
            since = step.index;
            last = now;
        }
        return histories.of(ages.stream().allMatch(age -> age == 0) ? List.of(steps, values) : List.of(steps, values, ages));
    }

    private int age(Step step, Piece.Entry entry) {
        return step.index - written.computeIfAbsent(step.node(), this::writes).getOrDefault(entry.position(), new TreeSet<>(Set.of(0)))
                .floor(step.index);
    }

    /** For each position in the node's log, the steps at which the entry changed, and step 0. */
    private Map<Long, TreeSet<Integer>> writes(NodeId node) {
        var all = new HashMap<Long, TreeSet<Integer>>();
        for (Step step : changes.get(node)) {
            Face.Entries log = step.after.log();
            for (int back = 0; log != null && back < log.last().size(); back++) {
                long position = log.total() - back;
                if (step.after.entry(position).equals(step.before.entry(position))) continue;
                all.computeIfAbsent(position, _ -> new TreeSet<>(Set.of(0))).add(step.index);
            }
        }
        return all;
    }

    private Map<String, Object> stage(Stage stage) {
        var pieces = new Index<Piece>();
        var seats = new ArrayList<Object>();
        for (NodeId node : nodes) {
            Stage.Seat seat = stage.seats().get(node);
            var slots = new ArrayList<Object>();
            slots.add(List.of(seat.x(), seat.y(), history(node, face -> pieces.of(Card.disc(run, node, face, stage.radius())))));
            for (Card.Slot slot : seat.card() == null ? List.<Card.Slot>of() : seat.card().slots) {
                slots.add(List.of(seat.cardX() + slot.x(), seat.cardY() + slot.y(),
                        history(node, face -> pieces.of(slot.piece().apply(face)), slot.piece())));
            }
            seats.add(slots);
        }
        var parts = new LinkedHashMap<String, Object>();
        parts.put("size", List.of(stage.width(), stage.height(), stage.radius()));
        parts.put("ground", drawn(() -> stage.regions().forEach(region -> region.draw(canvas))));
        parts.put("frames", drawn(() -> stage.draw(canvas)));
        parts.put("seats", seats);
        parts.put("pieces", pieces.map(piece -> List.of(piece.svg(canvas), piece.words())));
        parts.put("walls", partitions.map(all -> drawn(() -> Stream.concat(all.stream(), run.members.extras.partitions().stream())
                .flatMap(partition -> Walls.edges(stage, partition).stream()).forEach(edge -> Walls.draw(canvas, edge)))));
        ways(stage, parts);
        return parts;
    }

    /** Between dots, messages fly straight, and the script needs no ways. A lost message dies where the reason is. */
    private void ways(Stage stage, Map<String, Object> parts) {
        List<Curve> ways = links.map(link -> stage.way(link.getFirst(), link.getLast()));
        parts.put("ways", stage.hasDots() ? List.of() : ways.stream().map(c -> List.of(c.x1(), c.y1(), c.cx(), c.cy(), c.x2(), c.y2()))
                .toList());
        var meetings = new HashMap<List<Object>, Double>();
        parts.put("deaths", run.flights.stream().filter(flight -> flight.loss != null).map(flight -> {
            int link = links.of(List.of(flight.from(), flight.to()));
            List<Sides> walls = Walls.separates(flight.end.partitions, flight.from(), flight.to()) ? flight.end.partitions
                    : flight.start.partitions;
            return Curve.round(100 * switch (flight.loss) {
                case DOWN -> 0.96;
                case PARTITION -> meetings.computeIfAbsent(List.of(link, walls), _ -> Walls.meeting(stage, walls, flight, ways.get(link)));
                default -> 0.55;
            });
        }).toList());
    }

    /** The violation first, and then marks, faults and new leaders in their order: the step, words, tone and icon of each. */
    private List<List<?>> moments() {
        var all = new ArrayList<List<?>>();
        for (Step step : run.steps) {
            String name = step.node() == null ? "" : step.node().name();
            boolean isElected = step.after != null && step.kind() != Kind.START && Palette.isLeader(step.after.word())
                    && !step.after.status().isDown() && (step.before == null || !Palette.isLeader(step.before.word()));
            if (step == run.violation()) all.addFirst(moment(step, "violation", Tone.HARM, Icon.WARNING));
            else if (all.size() >= MOST_MOMENTS) continue;
            else if (step.mark != null) all.add(moment(step, Piece.SHEET.wrap("axis", step.mark.label(), 190, 1), Tone.INK, null));
            else if (step.kind() == Kind.CRASH) all.add(moment(step, name + " crashes", Tone.FAULT, Icon.CRASH));
            else if (step.kind() == Kind.PAUSE) all.add(moment(step, name + " pauses", Tone.FAULT, Icon.PAUSE));
            else if (step.kind() == Kind.CUT) all.add(moment(step, "partition", Tone.FAULT, Icon.PARTITION));
            else if (step.heals()) all.add(moment(step, "heals", Tone.FAULT, Icon.HEAL));
            else if (step.kind() == Kind.FAULT) all.add(moment(step, Words.fault(step.event.type()), Tone.FAULT, null));
            else if (isElected) all.add(moment(step, name + " leads", Tone.LEAD, Icon.CROWN));
        }
        return all;
    }

    private static List<?> moment(Step step, String words, Tone tone, Icon icon) {
        return List.of(step.index, words, tone.key(), icon == null ? "" : icon.key());
    }

    private String drawn(Runnable drawing) {
        drawing.run();
        return canvas.takeShapes();
    }
}
