package distsys.wild.figures;

import static distsys.Lab.check;
import static distsys.Lab.cluster;
import static distsys.Lab.linearizable;
import static distsys.Lab.ms;
import static distsys.Lab.register;
import static distsys.Lab.seconds;

import distsys.Checked;
import distsys.Cluster;
import distsys.ClusterView;
import distsys.Run;
import distsys.judge.check.Ruling;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.Shown;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Operation;
import distsys.wild.RaftServer;
import distsys.wild.Release;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The pictures of "A real bug, from a seed". */
public final class RealBugFigures {

    private static final Pattern HITS = Pattern.compile(": ([\\d,]+) of ");

    private RealBugFigures() {}

    /** The checker's verdict on seed 20 of MicroRaft 0.5. */
    public static Checked overwrittenValueIsRead() {
        var run = cluster(4, Release.of("io.microraft:microraft:0.5").servers().voters(3))
                .client("writer", RaftServer.writer(seconds(20)))
                .client("reader", RaftServer.reader(seconds(20)))
                .randomSplits(seconds(16)).seed(20).run(seconds(20));
        return check(run.history(), linearizable(register()));
    }

    /** Each result on a line of its own. */
    public static String lines(Object... results) {
        return Stream.of(results).map(String::valueOf).collect(Collectors.joining("\n"));
    }

    /** The hits of each count in a result. It reads text, because a recording keeps only that. */
    public static List<Integer> counts(String result) {
        return HITS.matcher(result).results()
                .map(hits -> Integer.valueOf(hits.group(1).replace(",", ""))).toList();
    }

    /** The option of the prediction that these two counts bear out. */
    public static String betterPlan(Shown result) {
        var hits = counts(result.text());
        if (hits.getFirst() > hits.getLast()) return "faults of every kind";
        return hits.getFirst() < hits.getLast() ? "only splits" : "neither";
    }

    /** The read that the checker blames. */
    public static Operation staleRead(Run<?> run) {
        return ((Ruling) check(run.history(), linearizable(register())).judgement()).culprit();
    }

    private static String answeredBy(Run<?> run, Operation read) {
        return run.trace().ofKind(Kind.DELIVER).stream()
                .filter(e -> e.time() == read.returnedAt())
                .filter(e -> e.node().name().equals(read.process()))
                .findFirst().orElseThrow().from().name();
    }

    /** The roles and values in a shrunk run, from its split to its stale read. */
    public static Shown overview(Run<?> whole, Run<?> small) {
        var read = staleRead(small);
        String old = answeredBy(small, read);
        long split = small.trace().ofKind(Kind.CUT).stream().mapToLong(Event::time).min().orElse(0);
        Duration end = Duration.ofNanos(small.trace().end()).plusMillis(200);
        Predicate<Event> answers = e -> e.kind() == Kind.SEND && e.time() >= read.calledAt()
                && e.to().name().equals(read.process()) && e.node().name().equals(old);
        return small.timeline("role", "value").between(Duration.ofNanos(split), end)
                .tone("good", "leader").tone("wait", "candidate")
                .violation(answers, "stale read: " + read.output())
                .title("At %.1f s, %s answers a read with the old value %s"
                        .formatted(read.returnedAt() / 1e9, old, read.output()))
                .subtitle("roles and values; shrunk from %,d events to %,d"
                        .formatted(whole.events().size(), small.events().size()));
    }

    /** The messages of one read. */
    public static ClusterView oneRead(Run<?> run, Operation read) {
        String old = answeredBy(run, read);
        var others = run.spans("role").stream().map(span -> span.node().name())
                .filter(name -> !name.equals(old)).distinct().sorted().toList();
        return run.view().colour("role").badge("term {term}").rows("value").timers()
                .tiers("reader writer", old + " " + others.getFirst(),
                        String.join(" ", others.subList(1, others.size()).reversed()))
                .label("ClientRequest Read", "read")
                .label("ClientRequest Write", "write {operation.value}")
                .label("ClientReply", "value {reply.value} | ok")
                .label("AppendEntries", "heartbeat").label("AppendEntriesReply", "ack")
                .between(Duration.ofNanos(read.calledAt()), Duration.ofNanos(read.returnedAt()))
                .request("ClientRequest Read", -1)
                .subtitle("one read in the shrunk run; a learner has no vote").diagram();
    }

    private static boolean carries(Event e, String field, String type) {
        return e.message().has(field) && e.message().part(field).type().equals(type);
    }

    /** Whether a read reaches an old leader after a newer one has acknowledged a write. */
    public static boolean atRisk(Run<?> run) {
        // For each server, the last term in which it sent a heartbeat, and the term of the last
        // acknowledged write when a read reached it.
        var led = new HashMap<NodeId, Long>();
        var owed = new HashMap<NodeId, Long>();
        long acknowledged = 0;
        for (Event e : run.events()) {
            if (e.is(Kind.DELIVER, "ClientRequest") && carries(e, "operation", "Read")) {
                owed.put(e.node(), acknowledged);
            }
            if (e.is(Kind.SEND, "ClientReply") && carries(e, "reply", "Ok")) {
                acknowledged = Math.max(acknowledged, led.getOrDefault(e.node(), 0L));
            }
            if (e.is(Kind.SEND, "AppendEntries")) {
                long term = e.message().number("term");
                led.put(e.node(), term);
                if (term < owed.getOrDefault(e.node(), 0L)) return true;
            }
        }
        return false;
    }

    private static List<Long> committed(Run<?> run) {
        return run.nodesOf(RaftServer.class).stream().map(server -> server.committed).toList();
    }

    /** Whether some server has committed fewer entries than another. */
    public static boolean stranded(Run<?> run) {
        return committed(run).stream().distinct().count() > 1;
    }

    private static String verdict(Run<?> old, Run<?> fixed) {
        if (stranded(old)) {
            return stranded(fixed)
                    ? "Not yet: 0.9 is behind too. Do the faults and writes end in time?"
                    : "Solved: a server is left behind on 0.7, but not on 0.9";
        }
        // Naming the fault keeps a recording from being taken for the verdict on an edited cell.
        String tried = old.faults().isEmpty() ? "Without faults"
                : "After the fault at " + old.faults().getFirst().at().toMillis() + " ms";
        return tried + ", every server catches up";
    }

    /** Runs the scenario on MicroRaft 0.7 and 0.9, and draws the first 14 s on 0.7. */
    public static Shown judge(Function<String, Cluster<Node<?>>> scenario) {
        Run<?> old = scenario.apply("0.7").run(seconds(30)).orThrow();
        Run<?> fixed = scenario.apply("0.9").run(seconds(30)).orThrow();
        return old.timeline("role", "committed").between(ms(0), seconds(14))
                .title(verdict(old, fixed))
                .subtitle("entries committed at 30 s: %s on 0.7, %s on 0.9"
                        .formatted(committed(old), committed(fixed)));
    }
}
