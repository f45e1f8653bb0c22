package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;

import distsys.Run;
import distsys.algo.raft.Raft;
import distsys.algo.raft.Role;
import distsys.room.Readings;
import distsys.see.Grid;
import distsys.see.Shown;
import distsys.see.StateGraph;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The pictures of "The reading room". */
public final class ReadingRoomFigures {

    private ReadingRoomFigures() {}

    /** Two seconds of Raft, in which every message takes this many milliseconds. */
    public static Run<Raft> elections(int delay) {
        return cluster(3, Raft::new).latency(constant(ms(delay))).run(seconds(2));
    }

    /** Whether some server was the leader at some time. */
    public static boolean hasLeader(Run<Raft> run) {
        return run.spans("role").stream().anyMatch(span -> span.is(Role.LEADER));
    }

    /** Each server's role and term in those two seconds. */
    public static Shown electionPicture(int delay) {
        var run = elections(delay);
        return run.timeline("role", "currentTerm")
                .title("With messages that take " + delay + " ms, Raft elects "
                        + (hasLeader(run) ? "a leader" : "no leader in this run"));
    }

    /** How one of the field's problems leads to the next. */
    public static StateGraph<String> twoRoads() {
        return StateGraph.from("step 1:\nreplicas", idea -> new TreeMap<>(leadsTo(idea)))
                .label(idea -> idea).goesOn(idea -> true)
                .title("Replicas either agree before they answer, or reconcile afterwards")
                .subtitle("two roads through the field, and what each costs");
    }

    private static Map<String, String> leadsTo(String idea) {
        return switch (idea) {
            case "step 1:\nreplicas" -> Map.of(
                    "keep equal", "step 2:\none order\nof writes",
                    "let differ", "step 7:\nanswer\nlocally");
            case "step 2:\none order\nof writes" -> Map.of("needs", "step 3:\nconsensus");
            case "step 3:\nconsensus" -> Map.of(
                    "safety", "step 5:\nmajorities",
                    "liveness", "step 4:\ntimeouts\n(FLP)");
            case "step 5:\nmajorities" -> Map.of("cost", "step 6:\nwaiting\n(CAP)");
            case "step 7:\nanswer\nlocally" -> Map.of(
                    "cost", "stale\nreads",
                    "risk", "conflicting\nwrites");
            case "conflicting\nwrites" -> Map.of("need", "a rule\nto merge");
            default -> Map.of();
        };
    }

    /** The shortest texts of these lessons that fit into some minutes, except those read. */
    public static List<Readings.Reading> fitting(int minutes, List<String> lessons,
            List<String> read) {
        var unread = Readings.all().stream()
                .filter(text -> lessons.contains(text.lesson()) && !read.contains(text.title()))
                .sorted(Comparator.comparing(Readings.Reading::minutes)).toList();
        var chosen = new ArrayList<Readings.Reading>();
        int left = minutes;
        for (var text : unread) {
            if (text.minutes() > left) break;
            left -= text.minutes();
            chosen.add(text);
        }
        return chosen;
    }

    /** The same as a table, or a sentence if there is none. */
    public static Object evening(int minutes, List<String> lessons, List<String> read) {
        var texts = fitting(minutes, lessons, read);
        if (texts.isEmpty()) return "No unread text from these lessons is that short.";
        var table = Grid.of("What you can read in " + minutes + " minutes",
                        "unread texts from your lessons, shortest first")
                .heads("title", List.of("minutes", "address"));
        for (var text : texts) {
            table = table.row(text.title(),
                    List.of(Grid.Cell.of("" + text.minutes()), Grid.Cell.link(text.address())));
        }
        return table;
    }
}
