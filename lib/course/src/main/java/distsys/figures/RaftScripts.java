package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;

import distsys.Cluster;
import distsys.Run;
import distsys.model.Node;
import distsys.see.blocks.Row;
import distsys.see.canvas.Tone;
import distsys.see.interactive.LogSteps;
import distsys.see.interactive.Scenarios;
import distsys.see.scene.Caption;
import distsys.trace.Kind;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The pictures of the Raft lab in which a script takes the place of the timers. The lesson hands in
 * its solution, with the timers switched off and a handler for the cues.
 */
public final class RaftScripts {

    /** In milliseconds: long enough for all the messages that one cue causes. */
    private static final int BEAT = 20;

    private RaftScripts() {}

    /** A cue: start in this term, with entries of these terms. */
    public record Hold(int term, List<Integer> terms) {}

    /** A cue: the election timer fires. */
    public record Campaign() {}

    /** A cue: a leader appends an entry, but does not send it yet. */
    public record Write() {}

    /** A cue: a leader sends AppendEntries to the server with this index. */
    public record Send(int to) {}

    /** Each step is a server and its cue, such as "S1 send S2", "S1 hold 3 1 1" or "S1 crash". */
    private static Run<?> play(Supplier<? extends Node<?>> server, int size, String script) {
        List<String> steps = List.of(script.split("; "));
        Cluster<Node<?>> all = cluster(size, server).latency(constant(ms(1)))
                .names(IntStream.rangeClosed(1, size).mapToObj(i -> "S" + i).toArray(String[]::new))
                .client("script", client -> {
                    for (String step : steps) {
                        for (Object cue : cues(step)) client.tell(client.node(indexOf(step)), cue);
                        client.pause(ms(BEAT));
                    }
                });
        for (int i = 0; i < steps.size(); i++) {
            String step = steps.get(i);
            if (!step.endsWith("crash")) continue;
            int back = steps.indexOf(step.replace("crash", "restart"));
            all = back > i ? all.crash(indexOf(step), ms(BEAT * i), ms(BEAT * back))
                    : all.crash(indexOf(step), ms(BEAT * i));
        }
        return all.run(ms(BEAT * steps.size()));
    }

    private static int indexOf(String server) {
        return server.charAt(1) - '1';
    }

    private static List<?> cues(String step) {
        String[] word = step.split(" ");
        return switch (word[1]) {
            case "hold" -> List.of(new Hold(Integer.parseInt(word[2]),
                    Stream.of(word).skip(3).map(Integer::valueOf).toList()));
            case "campaign" -> List.of(new Campaign());
            case "write" -> List.of(new Write());
            case "send" -> Stream.of(word).skip(2).map(to -> new Send(indexOf(to))).toList();
            default -> List.of();
        };
    }

    /** The steps after each server's first cue, which only sets the scene. */
    private static LabLogs watch(Run<?> run) {
        long ready = run.trace().ofKind(Kind.DELIVER, "Hold").getLast().seq();
        var logs = new LabLogs();
        logs.replay(run, e -> e.seq() > ready);
        return logs;
    }

    /** A new leader repairs one follower, whose log is wrong, too short, or right. */
    public static Scenarios repair(Supplier<? extends Node<?>> server) {
        return Scenarios.of("S2’s log").add("has wrong entries", repairOf(server, " 1 1 2 2 2"))
                .add("is too short", repairOf(server, " 1"))
                .add("is up to date", repairOf(server, " 1 1 3"))
                .title("The leader counts S2 only once it accepts")
                .subtitle("S1 wins term 4 and appends an entry; S3 is slow. "
                        + "Step through the messages, and watch the markers move.");
    }

    private static LogSteps repairOf(Supplier<? extends Node<?>> server, String terms) {
        Run<?> run = play(server, 3, "S1 hold 3 1 1 3; S2 hold 3" + terms
                + "; S3 hold 3 1 1 3; S1 campaign; S1 write; S1 send S2; S1 send S2");
        LabLogs logs = watch(run);
        long refusals = run.trace().ofKind(Kind.SEND, "Appended").stream()
                .filter(e -> e.message().text("success").equals("false")).count();
        String reason = "S2 refused " + (refusals == 0 ? "nothing" : refusals + " message")
                + ", and has applied " + logs.server("S2").applied() + " entries.";
        boolean areEqual = logs.rows().get(0).blocks().equals(logs.rows().get(1).blocks());
        return logs.ending(areEqual ? Caption.good("The two logs are equal.", reason)
                : Caption.bad("The logs still differ.", reason), logs.rows(), 2);
    }

    /** Figure 8 of the paper, without and with the second half of the commit rule. */
    public static Scenarios figureEight(Supplier<? extends Node<?>> countsAny,
                                        Supplier<? extends Node<?>> correct) {
        return Scenarios.of("S1 counts copies")
                .add("of any entry", figureEight(countsAny, ""))
                .add("only of its own term’s", figureEight(correct, ""))
                .add("of its own term’s, and adds one", figureEight(correct, "S1 write; "))
                .title("S1’s entry 2 reaches a majority. Is it safe?")
                .subtitle("S1 and S5 take turns to lead and crash. Choose a rule; you see how the "
                        + "run ends. Press Play, and watch index 2.");
    }

    /** Each comeback takes two campaigns, because the votes of the first one's term are taken. */
    private static LogSteps figureEight(Supplier<? extends Node<?>> server, String inTermFour) {
        LabLogs logs = watch(play(server, 5, "S1 hold 1 1; S2 hold 1 1; S3 hold 1 1; S4 hold 1 1; "
                + "S5 hold 1 1; S1 campaign; S1 write; S1 send S2; S1 crash; "
                + "S5 campaign; S5 write; S5 crash; S1 restart; S1 campaign; S1 campaign; "
                + inTermFour + "S1 send S2 S3; S1 crash; "
                + "S5 restart; S5 campaign; S5 campaign; S5 send S2 S3 S4"));
        boolean wasApplied = logs.server("S1").applied() >= 2;
        boolean isKept = logs.server("S2").log().get(1).number("term") == 2;
        List<Row> rows = logs.rows();
        if (isKept) {
            return logs.ending(Caption.good("Committed, and safe.", "A majority has S1’s entry of "
                    + "term 4, so S5, whose log ends in term 3, cannot win."), rows);
        }
        if (!wasApplied) {
            return logs.ending(Caption.good("Overwritten, but never committed.",
                    "S1 did not commit its old entry, so S5 breaks no promise."), rows);
        }
        rows.set(0, rows.getFirst().noting("applied an entry that is gone", Tone.HARM));
        return logs.ending(Caption.bad("Committed, and then overwritten.", "S1 applied entry 2 "
                + "when S2 and S3 had it too. But S5’s log ended in a later term, so they voted "
                + "for S5."), rows);
    }
}
