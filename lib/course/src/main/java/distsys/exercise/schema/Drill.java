package distsys.exercise.schema;

import static distsys.exercise.schema.SchemaExercise.words;
import static distsys.judge.grade.Violation.broken;

import distsys.algo.schema.SharedSchema;
import distsys.algo.schema.SharedSchema.Define;
import distsys.algo.schema.SharedSchema.Definition;
import distsys.algo.schema.SharedSchema.Known;
import distsys.algo.schema.SharedSchema.Look;
import distsys.algo.swim.Messages.Exchange;
import distsys.algo.swim.Messages.Gossip;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Trial;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Scripted runs for what the random ones don't reach. The client also plays another server, to bring news that would take long to make. */
final class Drill {

    /** Each is the last before a number that is longer as text, or that a byte, a short or a float cannot hold. */
    private static final List<Integer> VERSIONS = List.of(9, 127, 999, 32_767, 65_535, 1 << 24, 2_000_000_000);
    /** Servers whose numbers are equal modulo a power of two, or begin or end with the same digit. */
    private static final List<Integer> RIVALS = List.of(0, 1, 10, 11, 32);
    /** More than a limit of 1,024 tables allows. */
    private static final int MANY = 1_100;

    private Drill() {}

    /** Large versions are learned in both ways, and a client then defines the table again. */
    static void nextVersion(Trial<SharedSchema> trial) {
        var questions = new ArrayList<Question>();
        var right = new ArrayList<Definition>();
        for (int version : VERSIONS) {
            // The names differ only in case.
            for (String table : List.of("t" + version, "T" + version)) {
                var heard = new Definition(table, "id", version, NodeId.of(1));
                questions.add(new Question(ms(10), 0, new Definition(table, "first", 2, NodeId.of(1))));
                questions.add(new Question(ms(20), 0, table.startsWith("t") ? heard : exchange(List.of(heard), false)));
                right.add(new Definition(table, version == VERSIONS.getFirst() ? "" : "id, price", version + 1, NodeId.of(0)));
                questions.add(new Question(ms(30), 0, new Define(table, right.getLast().columns())));
            }
        }
        questions.add(new Question(ms(40), 0, new Look()));
        Interview run = run(trial, 2, ms(50), questions);
        Map<String, Definition> known = known(run, 0);
        for (Definition next : right) {
            if (next.equals(known.get(next.table()))) continue;
            throw broken("definition-not-next-version", "A definition does not have the next version.",
                    "n0 learned of version " + (next.version() - 1) + " of "
                    + next.table() + (next.table().startsWith("t") ? " by gossip" : " by push-pull") + ". Then a client asked it for \""
                    + next.columns() + "\".").expected(words(next), words(known.get(next.table()))).in(run.trace());
        }
    }

    /** In a large cluster, two servers hear the same rival definitions in opposite orders, one by gossip and one by push-pull. */
    static void ties(Trial<SharedSchema> trial) {
        var rivals = new ArrayList<Definition>();
        for (int one : RIVALS) {
            for (int other : RIVALS.subList(RIVALS.indexOf(one) + 1, RIVALS.size())) {
                for (int version : new int[] {1, 1_000}) {
                    // Aa and BB have the same hash code.
                    for (String columns : List.of("Aa", "BB")) {
                        String table = "t" + rivals.size() / 2;
                        rivals.add(new Definition(table, "Aa", version, NodeId.of(one)));
                        rivals.add(new Definition(table, columns, version, NodeId.of(other)));
                    }
                }
            }
        }
        var questions = new ArrayList<>(List.of(new Question(ms(10), 2, new Gossip(List.copyOf(rivals)))));
        // One server's state has each table only once.
        for (int half = 0; half < 2; half++) {
            int which = 1 - half;
            List<Definition> state = IntStream.range(0, rivals.size() / 2).mapToObj(table -> rivals.get(2 * table + which)).toList();
            questions.add(new Question(ms(10 + half), 3, exchange(state, false)));
        }
        for (int server : List.of(2, 3)) questions.add(new Question(ms(12), server, new Look()));
        Interview run = run(trial, RIVALS.getLast() + 1, ms(20), questions);
        Map<String, Definition> first = known(run, 2), second = known(run, 3);
        for (int i = 0; i < rivals.size(); i += 2) {
            List<Definition> both = rivals.subList(i, i + 2);
            Definition one = first.get(both.getFirst().table()), other = second.get(both.getFirst().table());
            if (one == null || other == null || one.equals(other) && both.contains(one)) continue;
            throw broken("two-servers-disagree", "Two servers disagree.",
                    "n2 heard by gossip of " + words(both.getFirst()) + ", and then of "
                    + words(both.getLast()) + ". n3 got the same two by push-pull, in the opposite order.")
                    .expected("the same one of the two on both servers", words(one) + " and " + words(other)).in(run.trace());
        }
    }

    /** A server that restarts immediately has forgotten its own definitions, too. */
    static void ownTables(Trial<SharedSchema> trial) {
        var questions = List.of(new Question(ms(500), 0, new Define("orders", "id")), new Question(ms(25_000), 0, new Look()),
                new Question(ms(25_100), 0, new Define("orders", "id, price")), new Question(ms(25_200), 0, new Look()));
        Interview run = run(trial, 3, ms(25_300), questions, new Fault.Crash(ms(8_000), ms(8_002), 0));
        List<Known> looks = run.answers().stream().map(Interview.Answer::said).filter(Known.class::isInstance).map(Known.class::cast)
                .toList();
        for (int i = 0; i < looks.size(); i++) {
            var right = new Definition("orders", i == 0 ? "id" : "id, price", i + 1, NodeId.of(0));
            List<Definition> tables = looks.get(i).tables();
            if (tables.equals(List.of(right))) continue;
            throw broken("restarted-server-not-caught-up", "A restarted server has not caught up.",
                    "n0 defined orders, and restarted at 8 s. It was asked for its tables "
                    + (i == 0 ? "17 s later." : "17 s later, after a client had defined orders again."))
                    .expected(words(right), words(tables.isEmpty() ? null : tables.getFirst())).in(run.trace());
        }
    }

    /** However many tables a server has, and however old they are, push-pull passes on all of them. */
    static void manyTables(Trial<SharedSchema> trial) {
        List<Definition> all = tables(MANY);
        Duration day = Duration.ofDays(1);
        // The pauses skip a day without simulating its pings.
        var questions = List.of(new Question(ms(10), 0, exchange(all, false)),
                new Question(day.plusMillis(10), 0, new Exchange(List.of(), null, false, false)));
        Interview run = run(trial, 2, day.plusMillis(25), questions, new Fault.Pause(ms(20), day.plusMillis(9), 0),
                new Fault.Crash(ms(12), null, 1));
        for (var answer : run.answers()) {
            if (!(answer.said() instanceof Exchange reply)) continue;
            var missing = new HashSet<>(all);
            if (reply.application() instanceof List<?> state) state.forEach(missing::remove);
            if (missing.isEmpty()) continue;
            throw broken("push-pull-leaves-out", "Push-pull leaves out some tables.",
                    "n0 got " + MANY + " tables by push-pull. A day later, its own state lacked "
                    + missing.size() + " of them.").expected(MANY + " tables", MANY - missing.size()).upTo(run.trace(), answer.heard());
        }
    }

    /** Many definitions with large versions arrive again, long after the gossip about them has ended. */
    static void staleNews(Trial<SharedSchema> trial) {
        List<Definition> all = tables(130);
        Duration again = ms(20_000);
        var questions = new ArrayList<Question>();
        for (int server = 0; server < 2; server++) questions.add(new Question(ms(10), server, new Gossip(List.copyOf(all))));
        questions.add(new Question(again, 0, new Gossip(List.copyOf(tables(all.size())))));
        questions.add(new Question(again, 1, exchange(tables(all.size()), true)));
        Interview run = run(trial, 2, again.plusSeconds(1), questions);
        for (Event sent : run.sent(again)) {
            if (!Defining.isNews(sent)) continue;
            throw broken("old-news-still-passed", "Old news is still passed on.",
                    "Both servers had known " + all.size() + " definitions of version 1000 for 20 s "
                    + "when the same ones arrived again. At " + Times.text(sent.time()) + " " + sent.node() + " sends gossip about them.")
                    .in(run.trace(), sent);
        }
    }

    private static List<Definition> tables(int count) {
        return IntStream.range(0, count).mapToObj(i -> new Definition("t" + i, "id", 1_000, NodeId.of(1))).toList();
    }

    /** The second half of a push-pull, to which the server does not reply. */
    private static Exchange exchange(List<Definition> state, boolean join) {
        return new Exchange(List.of(), state, join, true);
    }

    private static Interview run(Trial<SharedSchema> trial, int servers, Duration until, List<Question> questions, Fault... faults) {
        // Reading the fields after each event would take time in proportion to the number of tables.
        return new Interview(trial, servers, trial.settings().withLatency(Distribution.constant(ms(1))).withFaults(List.of(faults))
                .withUntil(until).withKeep(Settings.KEEP, false), questions);
    }

    private static Map<String, Definition> known(Interview run, int server) {
        var known = new HashMap<String, Definition>();
        for (var answer : run.answers()) {
            if (answer.from().index() == server && answer.said() instanceof Known(var all)) all.forEach(d -> known.put(d.table(), d));
        }
        return known;
    }

    private static Duration ms(long millis) {
        return Duration.ofMillis(millis);
    }
}
