package distsys.classroom.sandbox;

import distsys.judge.grade.LearnersFault;
import distsys.judge.source.Definitions;
import distsys.judge.source.Work;
import distsys.run.CellSources.Origin;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * A process that compiles what was handed in, and has it run in the submission's own. Nothing of a submission runs here, so one process
 * serves one submission after the other: the compiler needs more than a second to get going, and then a few tenths a notebook.
 */
final class Compiler {

    /** What a notebook defines. @param origins by snippet, for exceptions to name the line of a cell */
    record Compiled(List<String> notes, Map<String, Origin> origins) {}

    private static final int ORDER = 1, COMPILED = 2, FAULT = 3;
    /** So many notebooks: then another process takes over, whatever this one has kept of them. */
    private static final int MOST = 200;
    private static final ConcurrentLinkedDeque<Compiler> WAITING = new ConcurrentLinkedDeque<>();

    private final Apart process;
    private int served;

    private Compiler(Apart process) {
        this.process = process;
    }

    /**
     * Has the class of this name brought to {@link Arrival#take}.
     *
     * @param submission where what is compiled is loaded and run
     * @throws LearnersFault if there is no class that can be used
     */
    static Compiled compile(String exercise, String name, Work work, There.Line submission, Allowance allowance) throws IOException {
        Compiler waiting = WAITING.pollLast(), compiler = waiting == null ? new Compiler(Apart.start(Compiler.class)) : waiting;
        boolean good = false;
        compiler.process.charge(allowance);
        try {
            Compiled compiled = compiler.ask(exercise, name, work, submission);
            good = true;
            return compiled;
        } catch (LearnersFault fault) {
            good = fault.reason() == LearnersFault.Reason.UNUSABLE;
            throw fault;
        } finally {
            compiler.process.charge(null);
            if (good && allowance.spent().isEmpty() && ++compiler.served < MOST) WAITING.addLast(compiler); else compiler.process.close();
        }
    }

    private Compiled ask(String exercise, String name, Work work, There.Line submission) throws IOException {
        Wire wire = process.wire();
        wire.string(exercise);
        wire.string(name);
        wire.out().writeBoolean(work.files());
        wire.out().writeInt(work.cells().size());
        for (String cell : work.cells()) wire.string(cell);
        while (true) {
            wire.flush();
            int kind;
            try {
                kind = wire.in().readByte();
            } catch (IOException ended) {
                throw LearnersFault.told(LearnersFault.Reason.ENDLESS, process.whyEnded().isEmpty()
                        ? "The class needs more memory to be compiled than there is." : "The compiler " + process.cut());
            }
            switch (kind) {
                case ORDER -> {
                    byte[] answer = submission.ask(wire.in().readNBytes(wire.in().readInt()));
                    wire.out().writeInt(answer.length);
                    wire.out().write(answer);
                }
                case COMPILED -> {
                    return compiled(wire);
                }
                case FAULT -> throw LearnersFault.told(LearnersFault.Reason.values()[wire.in().readByte()], wire.string());
                default -> throw new IOException("no answer begins with " + kind);
            }
        }
    }

    private static Compiled compiled(Wire wire) throws IOException {
        var notes = new ArrayList<String>();
        for (int left = wire.in().readInt(); left > 0; left--) notes.add(wire.string());
        return new Compiled(notes, origins(wire));
    }

    static void tell(Wire wire, Map<String, Origin> origins) throws IOException {
        wire.out().writeInt(origins.size());
        for (var each : origins.entrySet()) {
            wire.string(each.getKey());
            wire.out().writeInt(each.getValue().firstLine());
            wire.string(each.getValue().source());
        }
    }

    static Map<String, Origin> origins(Wire wire) throws IOException {
        var origins = new HashMap<String, Origin>();
        for (int left = wire.in().readInt(); left > 0; left--) {
            origins.put(wire.string(), new Origin(0, wire.in().readInt(), wire.string()));
        }
        return origins;
    }

    /** Compiles until the grader closes the line. */
    public static void main(String[] args) throws IOException {
        Silence.install();
        Wire wire = Wire.toParent(Wire::ofGrader);
        DataInputStream in = wire.in();
        wire.out().writeInt(Child.READY);
        try {
            for (wire.flush(); ; wire.flush()) {
                in.mark(1);
                if (in.read() < 0) return;
                in.reset();
                serve(wire);
            }
        } finally {
            Runtime.getRuntime().halt(0);           // for the code, see Apart.KILLED
        }
    }

    private static void serve(Wire wire) throws IOException {
        String exercise = wire.string(), name = wire.string();
        boolean files = wire.in().readBoolean();
        var cells = new ArrayList<String>();
        for (int left = wire.in().readInt(); left > 0; left--) cells.add(wire.string());
        var work = new Work(cells, Map.of(exercise, name), "", files);
        try (var definitions = Definitions.of(work, () -> new There(order -> relayed(wire, order)))) {
            definitions.bring(name);
            List<String> notes = definitions.notes(name);
            wire.out().writeByte(COMPILED);
            wire.out().writeInt(notes.size());
            for (String note : notes) wire.string(note);
            tell(wire, definitions.sources().origins());
        } catch (RuntimeException | Error thrown) {
            // None of the learner's code runs here, so it is the compiler that has overflowed its stack.
            LearnersFault fault = thrown instanceof StackOverflowError
                    ? LearnersFault.told(LearnersFault.Reason.ENDLESS, Definitions.TOO_DEEP) : LearnersFault.of("the class", thrown);
            wire.out().writeByte(FAULT);
            wire.out().writeByte(fault.reason().ordinal());
            wire.string(fault.getMessage());
        }
    }

    private static byte[] relayed(Wire wire, byte[] order) throws IOException {
        wire.out().writeByte(ORDER);
        wire.out().writeInt(order.length);
        wire.out().write(order);
        wire.flush();
        return wire.in().readNBytes(wire.in().readInt());
    }
}
