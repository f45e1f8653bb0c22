package distsys.classroom.sandbox;

import distsys.judge.grade.Exercise;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Report;
import distsys.judge.grade.Scope;
import distsys.judge.source.Work;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs one submission in processes of its own. */
public final class Sandbox {

    /** For the terminal and the class page, where {@link #isolates} is false. */
    public static final String MISSING = "This system cannot isolate submissions. They can read "
            + "and change every file that you can, including other hand-ins and the gradebook, and "
            + "they can use the network.";

    /** How a check has ended. Only a finished one has a mark. */
    public enum Ending { FINISHED, OVER_BUDGET, BY_THE_MACHINE }

    /** @param ended why the grader ended the code, as the words after "it"; empty if it did not */
    public record Outcome(Ending ending, Report report, List<String> notes, String ended) {}

    /**
     * One answer to check.
     *
     * @param name    of its class
     * @param authors what the list of students calls its author; empty if any name will do
     */
    public record Answer(Exercise exercise, Work work, String name, List<String> authors) {}

    /** Thrown if a process gives no reply. */
    public static final class NoReply extends Exception {

        private static final long serialVersionUID = 1;

        NoReply(String clause) {
            super(clause);
        }
    }

    private Sandbox() {}

    /** Whether this system can keep a process from other people's files and the network. */
    public static boolean isolates() throws IOException {
        return Apart.hasWalls();
    }

    /** @param budget the time that it may compute or block, in all its checks together */
    public static Outcome check(Answer answer, Scope scope, Duration budget) throws IOException {
        return check(answer, scope, Apart.Patience.DEFAULT.withWhole(budget));
    }

    static Outcome check(Answer answer, Scope scope, Apart.Patience patience) throws IOException {
        Exercise exercise = answer.exercise();
        RemoteSubject<?> subject =
                RemoteSubject.start(exercise, answer.name(), answer.work(), patience);
        try {
            Report report = Grader.grade(exercise, scope, subject::define);
            var notes = new ArrayList<>(subject.notes());
            if (report.problem().isEmpty()) {
                OwnAnswers own = OwnAnswers.of(exercise, answer.work(), subject, answer.authors());
                if (own != null) notes.add(own.note());
                String author = exercise.author(subject);
                if (author != null) notes.add(OwnAnswers.authorNote(author, answer.authors()));
            }
            String ended = subject.whyEnded();
            if (!ended.isEmpty()) notes.add("ended by the grader: it " + ended);
            Ending ending = switch (subject.cause()) {
                case BUDGET -> Ending.OVER_BUDGET;
                case MACHINE -> Ending.BY_THE_MACHINE;
                case null, default -> Ending.FINISHED;
            };
            return new Outcome(ending, report, notes, ended);
        } finally {
            subject.end();
        }
    }

    /**
     * Starts a program that calls {@link #serve}, and returns its reply, which a submission that
     * runs in it may have forged.
     *
     * @throws IOException only if no process can be started
     */
    public static String ask(Class<?> main, String request, Duration budget)
            throws IOException, NoReply {
        try (var allowance = new Allowance(budget); Apart process = Apart.start(main)) {
            process.be(new Apart.Patience(budget, 10, budget));
            process.charge(allowance);
            try {
                process.wire().string(request);
                process.wire().flush();
                return process.wire().string();
            } catch (IOException ended) {
                throw new NoReply(process.cut().isEmpty()
                        ? "it ends its process, or uses up its memory" : "it never finishes a run");
            }
        }
    }

    /** What a program does with its request. */
    public interface Service {
        String reply(String request) throws IOException;
    }

    /** Answers one request of {@link #ask}, and ends this process. */
    public static void serve(Service service) throws IOException {
        Silence.install();
        Wire wire = Wire.toParent(Wire::ofGrader);
        try {
            wire.out().writeInt(Child.READY);
            wire.flush();
            wire.string(service.reply(wire.string()));
            wire.flush();
        } finally {
            Runtime.getRuntime().halt(0);       // whatever threads it left; see Apart.KILLED
        }
    }
}
