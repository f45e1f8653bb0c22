package distsys.run.tape;

import distsys.run.tape.Recording.Coverage;
import distsys.run.tape.Recording.Handler;
import distsys.run.tape.Recording.Note;
import distsys.run.tape.Recording.Printed;
import distsys.run.tape.Recording.Visit;
import distsys.trace.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Turns a finished tape into a {@link Recording}. */
final class Transcript {

    private static final int MAX_PRINTED = 2_000;

    private record Entry(int index, int lines, Outline outline) {}

    private final Tape tape;
    private final RunnableLines runnableLines;
    private final List<Recording.File> files = new ArrayList<>();
    private final Map<Source, Entry> entries = new HashMap<>();
    private final Map<Class<?>, Map<Integer, Outline.Match>> matches = new HashMap<>();

    private Transcript(Tape tape) {
        this.tape = tape;
        runnableLines = new RunnableLines(tape);
    }

    static Recording of(Tape tape) {
        if (tape.logs.isEmpty()) {
            if (!tape.refusal.isEmpty()) return Recording.refused(tape.refusal);
            return Recording.refused(tape.isPartial() ? "No code whose source is known ran in this part of the run."
                    : "The source of these nodes is not known.");
        }
        var transcript = new Transcript(tape);
        List<Handler> handlers = tape.logs.stream().map(transcript::handler).toList();
        String notice = tape.refusal;
        if (tape.isFull()) {
            notice = "The recording reached its size limit, so later lines are not shown.";
        } else if (handlers.stream().anyMatch(handler -> handler.omitted() != 0)) {
            notice = "Only the beginning and the end of a very long step are shown.";
        }
        Coverage coverage = !notice.isEmpty() ? Coverage.CUT : tape.isPartial() ? Coverage.PART : Coverage.WHOLE_RUN;
        return new Recording(List.copyOf(transcript.files), handlers, coverage, notice);
    }

    private Entry addFile(Source source) {
        Outline outline = Outline.of(source);
        tape.classes.forEach((type, probed) -> {
            if (!probed.sources().contains(source)) return;
            var table = new ProbeTable(probed.table());
            Map<Integer, Outline.Match> byJump = matches.computeIfAbsent(type, _ -> new HashMap<>());
            for (ProbeTable.Method method : table.methods) {
                for (Outline.Match match : outline.match(method, source.linesAbove())) byJump.put(match.jump().id(), match);
            }
        });
        int lines = (int) source.text().lines().count();
        List<Recording.Method> methods = List.copyOf(outline.methods);
        files.add(new Recording.File(source.name(), source.text(), source.firstLine(), methods,
                runnableLines.of(source)));
        return new Entry(files.size() - 1, lines, outline);
    }

    private Handler handler(HandlerLog log) {
        var visits = new ArrayList<Visit>();
        int gapAt = 0;
        boolean followsEntry = false;
        for (int i = 0; i < log.passes.size(); i++) {
            Pass pass = log.passes.get(i);
            Entry file = entries.computeIfAbsent(pass.source(), this::addFile);
            boolean isEntry = pass.entered() != null;
            int line = isEntry ? file.outline().header(pass.entered(), pass.line()) : pass.line();
            List<Note> notes = notes(pass);
            if (line < 1 || line > file.lines() || pass.resumes() && notes.isEmpty()) continue;
            // A method or lambda whose code begins on its first line visits that line once.
            boolean isFirstCode = followsEntry && !isEntry && i != log.gapAt();
            if (isFirstCode && visits.getLast().line() == line && visits.getLast().depth() == pass.depth()) {
                notes.addAll(0, visits.removeLast().notes());
            }
            visits.add(new Visit(file.index(), line, pass.depth(), pass.resumes(), List.copyOf(notes)));
            followsEntry = isEntry;
            if (i < log.gapAt()) gapAt = visits.size();
        }
        return new Handler(tape.isOfCalls() ? Event.NONE : log.number, List.copyOf(visits), gapAt, log.omitted());
    }

    private List<Note> notes(Pass pass) {
        var notes = new ArrayList<Note>();
        var printed = new StringBuilder();
        for (Object item : pass.notes()) {
            if (item instanceof String text) {
                printed.append(text);
                if (text.endsWith("\n")) flush(printed, notes);
                continue;
            }
            flush(printed, notes);
            if (item instanceof Pass.Comparison seen) {
                Outline.Match match = matches.get(pass.type()).get(seen.jump());
                if (match != null) match.operand().explain(match.jump(), seen, notes);
            } else {
                notes.add((Note) item);
            }
        }
        flush(printed, notes);
        return notes;
    }

    private static void flush(StringBuilder printed, List<Note> notes) {
        if (printed.isEmpty()) return;
        notes.add(new Printed(Values.shorten(printed.toString().replaceFirst("\r?\n\\z", ""), MAX_PRINTED)));
        printed.setLength(0);
    }
}
