package distsys.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import distsys.Checked;
import distsys.ClusterView;
import distsys.Lab;
import distsys.judge.check.Checker;
import distsys.judge.check.Judgement;
import distsys.judge.check.Ruling;
import distsys.judge.check.Verdict;
import distsys.platform.Platform;
import distsys.see.Shown;
import distsys.serve.files.ServiceFolder;
import distsys.serve.replay.Journals;
import distsys.serve.replay.Replayer;
import distsys.serve.replay.Survey;
import distsys.trace.History;
import distsys.trace.Kind;
import distsys.trace.Operation;
import distsys.trace.Plural;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The recording of a {@link Service}. Times count from the start of its first server. A check or a picture
 * runs the saved code on the recorded inputs, which takes time in proportion to the recording up to there.
 *
 * <p>Each server's journal holds its messages, timers, clock readings and random seed. A replay
 * compares each message with the one that really arrived. If one differs, or if a journal is
 * missing, damaged or full, you can still view the run up to that point. Journals survive
 * {@code kill -9}, but a power cut may leave a gap.
 *
 * <p>Pictures show all clients as one node. A kill appears at the server's last input, and a cut
 * link when a server noticed it. The debugger shows your classes, but not our Raft. If a type in
 * your Raft would hide one that your store uses, it is renamed: {@code Append} becomes
 * {@code MyAppend}.
 */
public final class RealRun implements Shown {

    /** A server has called {@code leads(term)}. */
    public record Election(Duration time, String leader, int term) {
        @Override public String toString() {
            return String.format(Locale.ROOT, "at %.3f s, %s won term %d", time.toNanos() / 1e9, leader, term);
        }
    }

    /** What a view shows around an election, in nanoseconds on the nodes' clocks. */
    private static final long BEFORE_TIMEOUT = 350_000_000, AFTER_WIN = 60_000_000;
    private static final long RECENTLY = Duration.ofSeconds(15).toNanos();
    private static final int LISTED = 20;

    private final Survey survey;
    private final boolean isRunning;

    RealRun(Journals journals) {
        survey = new Survey(journals);
        isRunning = journals.isRunning();
    }

    /**
     * Opens the recording in a service's folder. It contains code, so open only one that you trust.
     *
     * <p>From a lesson, {@code RealRun.open("../service")} opens the recording of {@code ./course
     * serve}.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static RealRun open(String folder) {
        Platform.current().requireProcesses();
        try {
            return new RealRun(new Journals(new ServiceFolder(Path.of(folder))));
        } catch (IOException problem) {
            throw new IllegalArgumentException(problem.getMessage());
        }
    }

    /** An election from a real run of the course's Raft, without its code. It also plays in a browser tab. */
    public static ClusterView sample() {
        // The file is the trace(from, to).toText() of a real run.
        try (InputStream in = RealRun.class.getResourceAsStream("election.trace")) {
            Trace trace = Trace.parse(new String(in.readAllBytes(), UTF_8));
            long from = trace.events().getFirst().time() + 1;
            return describe(trace, from, trace.events().getLast().time()).at(event -> event.kind() == Kind.CRASH);
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }

    /**
     * The calls that the servers made for their clients, up to the first gap. An APPEND is a get and an append.
     * A call lasts until the store has answered it, even if its client was told of a timeout before.
     */
    public History history() {
        return survey.history();
    }

    /** In the order in which they were won. */
    public List<Election> elections() {
        return survey.wins().stream().map(win -> new Election(Duration.ofNanos(win.time()), "n" + win.server(), win.term())).toList();
    }

    /**
     * Whether the history is linearizable. The verdict is "cannot tell" if the recording has a gap,
     * or if its replay differs.
     */
    public Checked check() {
        if (!survey.gap().isEmpty()) return cannotTell(survey.gap());
        Replayer.Result replay = Replayer.compare(survey);
        if (!replay.difference().isEmpty()) return cannotTell(replay.difference());
        if (answered() == 0) return cannotTell("No call was answered.");
        Checked checked = Lab.check(history(), Lab.linearizable(Lab.keyValue()));
        if (!checked.passes()) return checked;
        return verdict(history(), Verdict.PASS, "Linearizable: " + Plural.of(history().operations().size(), "operation")
                + ". The replay reproduced all " + Plural.of(replay.compared(), "message") + " that arrived from the servers.");
    }

    private static Checked cannotTell(String why) {
        return verdict(History.of(List.of()), Verdict.UNKNOWN, "Cannot tell whether the run is linearizable. " + why);
    }

    private static Checked verdict(History history, Verdict verdict, String why) {
        return Lab.check(history, new Checker() {
            @Override public String model() {
                return "linearizable";
            }

            @Override public Judgement check(History ignored) {
                return new Ruling(verdict, List.of(), why, Lab.keyValue(), List.of(), null);
            }
        });
    }

    /**
     * The first 5,000 events of this window. They follow start events that give the state at its beginning.
     *
     * @throws IllegalArgumentException if the window is outside the recording
     * @throws IllegalStateException    if the replay differs from the real run before the window ends
     */
    public Trace trace(Duration from, Duration to) {
        return replay(from.toNanos(), to.toNanos()).trace();
    }

    /**
     * The same window as a cluster view, whose {@code debug()} opens the debugger.
     * Example: {@code real.view(seconds(2), seconds(3))}
     */
    public ClusterView view(Duration from, Duration to) {
        return view(replay(from.toNanos(), to.toNanos()), from.toNanos(), to.toNanos());
    }

    /**
     * The view of one of the {@link #elections}, counted from 1. It opens at the winner's timeout.
     * Example: {@code real.election(2).debug()}
     */
    public ClusterView election(int number) {
        List<Survey.Win> wins = survey.wins();
        if (number < 1 || number > wins.size()) {
            throw new IllegalArgumentException(("there is no election " + number + ": this recording has "
                    + Plural.of(wins.size(), "election") + ", counted from 1. " + survey.gap()).strip());
        }
        Survey.Win win = wins.get(number - 1);
        long crash = win.time() - win.crash() < RECENTLY ? win.crash() : win.time();
        long from = Math.max(0, Math.min(crash - AFTER_WIN, win.timeout() - BEFORE_TIMEOUT * survey.slow()));
        long to = win.time() + AFTER_WIN * survey.slow();
        Replayer.Result replay = replay(from, to);
        if (replay.isCutOff()) {                // under load, the clients' traffic crowds out the election
            from = win.timeout();
            replay = replay(from, to);
        }
        return view(replay, from, to).title("n" + win.server() + " wins the election of term " + win.term())
                .at(event -> event.kind() == Kind.FIRE && event.time() == win.timeout());
    }

    private Replayer.Result replay(long from, long to) {
        if (from < 0 || from >= to) throw new IllegalArgumentException("a window must begin at 0 or later, and before its end");
        if (from >= survey.length()) {
            throw new IllegalArgumentException(("the recording ends at " + Times.text(survey.length()) + ". " + survey.gap()).strip());
        }
        Replayer.Result replay = Replayer.trace(survey, from, to);
        if (!replay.difference().isEmpty()) throw new IllegalStateException("Cannot tell what happened. " + replay.difference());
        return replay;
    }

    private ClusterView view(Replayer.Result replay, long from, long to) {
        long end = replay.isCutOff() ? Math.max(from + 1, replay.trace().events().getLast().time()) : Math.min(to, survey.length());
        String note = replay.isCutOff() ? "; the rest of the window has too many events"
                : to > end && !survey.gap().isEmpty() ? ". " + survey.gap() : "";
        return describe(replay.trace(), from, end).subtitle(span(from, end) + note)
                .replayedBy(() -> Replayer.trace(survey, from, to));
    }

    private static ClusterView describe(Trace trace, long from, long to) {
        ClusterView view = Lab.view(trace).clients("clients").between(Duration.ofNanos(from), Duration.ofNanos(to));
        // The guessed rows would show the store's bookkeeping. A learner may have renamed these fields.
        String[] rows = Stream.of("votedFor", "commitIndex", "data")
                .filter(field -> trace.changes().values().stream().anyMatch(fields -> fields.containsKey(field))).toArray(String[]::new);
        return (rows.length == 0 ? view : view.rows(rows)).subtitle(span(from, to));
    }

    private static String span(long from, long to) {
        return "a real run, from " + Times.text(from) + " to " + Times.text(to);
    }

    private long answered() {
        return history().operations().stream().filter(Operation::isOk).count();
    }

    @Override public String text() {
        List<Election> elections = elections();
        var lines = new ArrayList<String>();
        lines.add("A real run of " + Times.text(survey.length()) + ", with " + Plural.of(answered(), "answered call")
                + " and " + Plural.of(elections.size(), "election") + (elections.size() > LISTED ? ", ending with these." : "."));
        for (int i = Math.max(0, elections.size() - LISTED); i < elections.size(); i++) {
            Survey.Win win = survey.wins().get(i);
            String cause = win.crash() < win.time() ? ", after the leader " + elections.get(i - 1).leader() + " had gone down" : "";
            lines.add("  election " + (i + 1) + ": " + elections.get(i) + cause);
        }
        survey.failures().stream().limit(LISTED).forEach(lines::add);
        if (!survey.gap().isEmpty()) lines.add(survey.gap());
        if (isRunning) lines.add("The service is still running; this is its run so far.");
        return String.join("\n", lines);
    }

    @Override public String toString() {
        return text();
    }
}
