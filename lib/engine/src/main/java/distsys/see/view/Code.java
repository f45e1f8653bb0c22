package distsys.see.view;

import distsys.model.NodeId;
import distsys.run.tape.Recording;
import distsys.run.tape.Recording.Coverage;
import distsys.run.tape.Recording.Handler;
import distsys.run.tape.Recording.Range;
import distsys.see.text.Json;
import distsys.see.text.Json.Index;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.FieldReader;
import distsys.trace.Kind;
import distsys.trace.Rope;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * A recording as JSON for {@code code/tape.js}, which names the columns of each list. It also has what the debugger needs to know of the
 * run and the film lacks, so that a film is the same with and without source.
 *
 * <p>The JSON travels apart from the film, so an ordinary view carries neither the recording nor
 * the debugger's script. Among the scripts in {@code code/}, {@code tape.js}, {@code moment.js} and
 * {@code questions.js} are the model, and {@code listing.js} and {@code pane.js} draw it.
 */
final class Code {

    static final Recording TOO_LARGE = Recording.refused("The code and its values are too large for an output.");
    /** Of a longer value, this many characters are kept at each end. */
    private static final int VALUE_END = 80;
    /** The same for the visits of a handler that does not fit into an output. */
    private static final int HANDLER_END = 50;

    private final Index<String> texts = new Index<>();
    private final Index<List<?>> visits = new Index<>();
    private final Map<String, Object> parts = new LinkedHashMap<>();

    private Code(Recording recording, String failure) {
        parts.put("failure", failure);
        parts.put("notice", recording.notice());
        parts.put("coverage", recording.coverage().name());
        parts.put("files", recording.files().stream().map(file -> List.of(file.name(), file.text(), file.firstLine(),
                file.methods().stream().map(method -> List.of(method.name(), method.first(), method.last())).toList(), file.runnable()))
                .toList());
        var handlers = new ArrayList<List<?>>();
        long previous = 0;
        for (Handler handler : recording.handlers()) {
            var own = new ArrayList<Integer>();
            for (Recording.Visit visit : handler.visits()) {
                var row = new ArrayList<Object>(List.of(visit.file(), visit.line(), visit.depth(), visit.resumes() ? 1 : 0));
                for (Recording.Note note : visit.notes()) row.add(note(note, handler));
                own.add(visits.of(row));
            }
            handlers.add(List.of(handler.event() - previous, handler.gapAt(), handler.omitted(), own));
            previous = handler.event();
        }
        parts.put("handlers", Json.columns(handlers));
        parts.put("visits", visits.map(visit -> visit));
    }

    /** For calls that belong to no run. {@code failure} says what went wrong, or is empty. */
    static String json(Recording recording, String failure) {
        return new Code(recording, failure).finish();
    }

    /** For the part of a run that is shown. */
    static String json(Recording recording, Playback run) {
        var code = new Code(recording, run.description.marks().stream().filter(Description.Mark::violation).map(Description.Mark::label)
                .findFirst().orElse(""));
        code.addEvents(run);
        code.addFields(run);
        code.parts.put("slots", run.stages().stream().map(stage -> run.members.all.stream().map(node -> stage.seats().get(node).card())
                .map(card -> card == null ? List.of() : card.slots.stream().map(Card.Slot::field).toList()).toList()).toList());
        return code.finish();
    }

    /** The same recording with only the beginning and the end of each long handler. */
    static Recording shortened(Recording recording) {
        List<Handler> handlers = recording.handlers().stream().map(Code::shortened).toList();
        return handlers.equals(recording.handlers()) ? recording
                : new Recording(recording.files(), handlers, Coverage.CUT, "Some lines are left out so that the output stays small.");
    }

    private static Handler shortened(Handler handler) {
        int size = handler.visits().size(), gap = handler.omitted() == 0 ? size / 2 : handler.gapAt();
        if (size <= 2 * HANDLER_END) return handler;
        int from = Math.min(gap, HANDLER_END), to = Math.max(gap, size - HANDLER_END);
        var kept = new ArrayList<>(handler.visits());
        kept.subList(from, to).clear();
        return new Handler(handler.event(), kept, from, handler.omitted() < 0 ? -1 : handler.omitted() + to - from);
    }

    private String finish() {
        parts.put("texts", texts.map(text -> text));
        return Json.of(parts);
    }

    private List<?> note(Recording.Note note, Handler handler) {
        return switch (note) {
            case Recording.Assigned a -> List.of(a.target().name().toLowerCase(Locale.ROOT), texts.of(a.value()), texts.of(a.name()));
            case Recording.Tested t -> List.of("tested", t.truth(), range(t.text()));
            case Recording.Decided d -> List.of("decided", d.truth(), range(d.text()), texts.of(d.values()), range(d.skipped()));
            case Recording.Caused c -> List.of("caused", c.event() - handler.event());
            case Recording.Printed p -> List.of("printed", texts.of(p.text()));
            case Recording.Returned r -> List.of("returned", texts.of(r.value()));
            case Recording.Threw t -> List.of("threw", texts.of(t.what()));
        };
    }

    private static List<Integer> range(Range range) {
        return range == null ? List.of() : List.of(range.from(), range.to());
    }

    /** The events that are shown, after the sends of the messages that were already in flight. */
    private void addEvents(Playback run) {
        var events = new TreeMap<Long, Event>();
        var sends = new ArrayList<Long>();
        long previous = 0;
        for (Flight flight : run.flights) {
            events.put(flight.send.seq(), flight.send);
            sends.add(flight.send.seq() - previous);
            previous = flight.send.seq();
        }
        for (Event e : run.shown) events.put(e.seq(), e);
        var rows = new ArrayList<List<?>>();
        int next = 1;
        previous = 0;
        for (Event e : events.values()) {
            boolean beginsStep = next < run.steps.size() && run.steps.get(next).event.seq() == e.seq();
            if (beginsStep) next++;
            rows.add(List.of(e.seq() - previous, beginsStep ? 1 : 0, texts.of(e.kind().word()), name(e.node()), name(e.from()),
                    name(e.to()), value(payload(e)), e.cause() == Event.NONE ? 0 : e.seq() - e.cause()));
            previous = e.seq();
        }
        parts.put("events", Json.columns(rows));
        parts.put("sends", sends);
    }

    private static String payload(Event e) {
        return e.kind() == Kind.FAIL ? Narrator.reason(e) : e.kind() == Kind.LOG ? Words.said(e.payload()) : e.payload();
    }

    /** Each field's value at the end of each step that changed it. Step 0 has the values with which the view begins. */
    private void addFields(Playback run) {
        record Write(int step, NodeId node, String field) {}
        var writes = new LinkedHashMap<Write, Map<String, String>>();
        int step = 0;
        for (Event e : run.trace.events()) {
            if (e.seq() > run.shown.getLast().seq()) break;
            if (step + 1 < run.steps.size() && run.steps.get(step + 1).event.seq() == e.seq()) step++;
            Map<String, String> changed = run.trace.changes().getOrDefault(e.seq(), Map.of());
            for (String field : changed.keySet()) writes.put(new Write(step, e.node(), field), changed);
        }
        var rows = new ArrayList<List<?>>();
        step = 0;
        for (var entry : writes.entrySet()) {
            Write write = entry.getKey();
            rows.add(List.of(write.step() - step, name(write.node()), texts.of(write.field()),
                    value(ends(FieldReader.rope(entry.getValue(), write.field())))));
            step = write.step();
        }
        parts.put("fields", Json.columns(rows));
    }

    private int name(NodeId node) {
        return texts.of(node == null ? "" : node.name());
    }

    /** More than {@link #value} keeps. */
    private static String ends(Rope text) {
        int each = 4 * VALUE_END, length = text.length();
        return length <= 2 * each ? text.toString() : text.substring(0, each) + text.substring(length - each, length);
    }

    /** A log changes at its end, so a long value loses its middle. */
    private int value(String text) {
        return texts.of(text.length() <= 3 * VALUE_END ? text : text.substring(0, text.offsetByCodePoints(VALUE_END, -1)) + " … "
                + text.substring(text.offsetByCodePoints(text.length() - VALUE_END, 1)));
    }
}
