package distsys.exercise.dynamo;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.dynamo.Seen;
import distsys.algo.dynamo.Version;
import distsys.algo.dynamo.Versions;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link VersionsExercise}. A short {@link Story} judges the answer; a similar run lets the learner watch. */
final class VersionsStages {

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "What does `versions` return after each `write`? Look at the values, and then at their numbers.",
            "A write replaces the version that its writer had read, and gets this server's next number, starting at 1.",
            "Count the writes in a field. In `write`, assign a new list to `versions`, with the new `Version` and without the one seen."})
    @DisplayName("Each write replaces the version that was read before it")
    void inTurn(Trials<Versions> trials) {
        trials.each(trial -> {
            var story = new Story(trial, 1, false);
            for (int i = 0; i < 3; i++) {
                story.read(0, 0);
                story.write(0, 0);
            }
            show(trial, 1, List.of(new Plan(0, List.of("book", "lamp", "tea"))));
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "In the report, what had each customer seen when it called `write`?",
            "A version stays until a writer has seen it. Two writes can have the same context, so the number cannot come from there.",
            "Count the writes in a field. Keep an old version if its number is greater than `seen.of` its server, and add the new one."})
    @DisplayName("Two writes through one server become siblings")
    void overlapping(Trials<Versions> trials) {
        trials.each(trial -> conflict(trial, 1));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Which versions did the server have before the last `merge` or `write`, and what had the incoming ones' writers seen?",
            "It does not matter which list a version comes from. It stays, once, unless another version's writer had seen its dot.",
            "Join both lists without duplicates. Drop a version if its number is at most another version's `seen().of` its server."})
    @DisplayName("Two servers exchange conflicting writes, and both keep both")
    void apart(Trials<Versions> trials) {
        trials.each(trial -> conflict(trial, 2));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Compare the `seen` that `write` was given with the one in the new version.",
            "Other servers will use a version's context to tell which versions it has replaced.",
            "Pass `seen` unchanged as the last argument of `new Version(…)`."})
    @DisplayName("A version keeps the context of its write")
    void keepsContext(Trials<Versions> trials) {
        trials.each(trial -> {
            Versions kept = trial.make("n0");
            Seen context = Seen.NONE.with("n0", 1);
            kept.write("v1", Seen.NONE);
            kept.write("v2", context);
            long write = trial.lastCall();
            for (Version version : VersionsExercise.checked(kept.versions())) {
                if (!"v2".equals(version.value()) || version.seen().equals(context)) continue;
                throw broken("version-wrong-context", "A version has the wrong context.",
                        "The seen() of v2 is not what write(…) was given.")
                        .expected(context, version.seen()).becauseOfCall(write, "The new version's seen() differs from this argument.");
            }
        });
    }

    /** Only a merge can bring another server's version, so the second stage cannot test its rule on one. */
    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Look at the last call in the table. Which server is each old version from, and what had the writer seen of that server?",
            "Stage 2's rule still holds: a write removes exactly the versions that its writer had seen. They can now be from other "
                    + "servers, each of which numbers only its own writes.",
            "Compare `old.number()` with `seen.of(old.server())`: the version's server, not this one. For the new version's number, "
                    + "count only the writes on this server."})
    @DisplayName("Stage 2's rule holds for other servers' versions: a write removes exactly what its writer had seen")
    void writesAfterMerge(Trials<Versions> trials) {
        trials.each(trial -> {
            var story = new Story(trial, 2, false);
            story.write(1, 1);
            story.tell(1, 0);
            story.read(0, 0);
            story.write(0, 0);
        });
    }

    private static void conflict(Trial<Versions> trial, int servers) {
        int last = servers - 1;
        var story = new Story(trial, servers, false);
        story.write(0, 0);
        story.write(1, last);
        if (servers > 1) {
            story.tell(0, last);
            story.tell(last, 0);
        }
        story.read(0, 0);
        story.write(0, 0);
        if (servers > 1) story.tell(0, last);
        show(trial, servers, List.of(new Plan(0, List.of("lamp")), new Plan(last, List.of("tea"))));
    }

    private static void show(Trial<Versions> trial, int servers, List<Plan> plans) {
        var nodes = new ArrayList<Supplier<Node<Object>>>();
        for (int i = 0; i < servers; i++) {
            String name = "n" + i;
            nodes.add(() -> new Replica(trial.make(name), servers));
        }
        for (Plan plan : plans) nodes.add(() -> new Customer(plan));
        trial.run(trial.settings(), nodes);
    }

    /** What a customer writes, and through which server. */
    private record Plan(int server, List<String> values) {}

    record Put(String value, Seen context) {}
    record Get() {}
    record GetOk(List<Version> versions) {}
    record Store(List<Version> versions) {}
    record Wake() {}

    private static final class Replica extends Node<Object> {
        private final transient Versions kept;
        private final int servers;
        /** Shown on the node's card. */
        String first = "", sibling = "";

        Replica(Versions kept, int servers) {
            this.kept = kept;
            this.servers = servers;
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Put put) kept.write(put.value(), put.context());
            if (msg instanceof Store store) kept.merge(store.versions());
            List<Version> versions = VersionsExercise.checked(kept.versions());
            first = describe(versions, 0);
            sibling = describe(versions, 1);
            if (msg instanceof Get) send(from, new GetOk(versions));
            if (msg instanceof Put) {
                for (NodeId other : members().subList(0, servers)) if (!other.equals(id())) send(other, new Store(versions));
            }
        }

        private static String describe(List<Version> versions, int index) {
            if (index >= versions.size()) return "";
            Version version = versions.get(index);
            return version.value() + " (" + version.server() + " #" + version.number() + ")";
        }
    }

    /** Writes each value with the context of its latest read, and reads after each write. */
    private static final class Customer extends Node<Object> implements ClientNode {
        private final Plan plan;
        private int written;

        Customer(Plan plan) {
            this.plan = plan;
        }

        @Override protected void start() {
            write(Seen.NONE);
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof GetOk(List<Version> found)) {
                log("reads " + found.stream().map(Version::value).toList());
                if (written < plan.values().size()) write(Seen.of(found));
            } else {
                send(members().get(plan.server()), new Get());
            }
        }

        private void write(Seen context) {
            send(members().get(plan.server()), new Put(plan.values().get(written), context));
            written++;
            after(ms(100), new Wake());
        }
    }
}
