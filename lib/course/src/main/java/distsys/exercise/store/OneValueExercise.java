package distsys.exercise.store;

import static distsys.judge.grade.Violation.broken;

import distsys.exercise.store.Written.World;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write the database with one value: J. Martin, "Building a simple, distributed one-value database with Hashicorp Serf", 2017.
 *
 * <p>What is asked of replicas that tell each other what they have: that eventually they have the same.
 */
@Asks(id = "34-one-value", title = "34 · the one-value database", type = Node.class, answer = "MyValue",
        explanation = "Any two versions must have an order, the same one on every server: then it does not matter which way news travels, "
                + "and all end up with the greatest. A generation alone does not order two writes at the same moment. With a rule for "
                + "these, all agree, and still one of the two writes is lost: a server that answers without asking the others cannot "
                + "prevent that.",
        visible = @Runs(seeds = 16, length = 3, nodes = {3, 4, 5}), submission = @Runs(seeds = 90, length = 4, nodes = {3, 4, 5, 7}))
public final class OneValueExercise implements Exercise {

    /** Two others a second, and membership's own messages for answers that build on it. */
    private static final int BUDGET = 8;
    private static final String BACK = "A removed value is back.";

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "Every request is answered immediately", mutant = "AnswersLater"),
            @Rule(value = "If each write had reached every server before the next one, all show the one written last",
                    mutant = "ForgetsTheGeneration"),
            @Rule(value = "Fifteen seconds are enough, even among a hundred servers", mutant = "TellsItsNeighbour"),
            @Rule(value = "They are enough for all of the hundred, not just for most", mutant = "TellsRarely"),
            @Rule(value = "Clocks may be a minute apart", mutant = "WallClock"),
            @Rule(value = "There may be any number of writes", mutant = "CountsInAByte"),
            @Rule(value = "There may be a single server", mutant = "NeedsAnother"),
            @Rule(value = "null means that there is no value, and 0 is a value", mutant = "ZeroIsNone"),
            @Rule(value = "A value can be written again after it was removed", mutant = "RemovedForever")},
            hints = {
                "Follow the last write. Was it answered, which generation did it get, and where did it stop spreading?",
                "A server answers immediately and gossips afterwards. A write must outrank all that its server has seen, without "
                        + "relying on clocks.",
                "Give each Write and Remove the next generation. Every second, send your Version to two random other servers, or as "
                        + "many as there are, and set the timer again. Adopt a Version that is after yours."})
    @DisplayName("If each write has reached every server before the next one, all show the last one after 15 seconds")
    void turns(Trials<Node<?>> trials) {
        trials.andOnce(trial -> {
            var run = Written.of(trial, World.HUNDRED);
            run.mostShowLast();
            if (run.isClose()) Stragglers.areRare(trial);
            Extremes.turns(trial);
        }).each(trial -> Written.of(trial, World.TURNS).showLast("last-write-not-everywhere", "The last write is not everywhere."));
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "After two writes at the same moment, all servers show the same one of the two", mutant = "KeepsItsOwn"),
            @Rule(value = "The two may be any ints", mutant = "Subtracts"),
            @Rule(value = "One of the two may be a removal", mutant = "ComparesOnlyValues")},
            hints = {
                "Call isAfter(…) on the two versions, both ways round. Does exactly one win, and does it reach every server?",
                "Concurrent writes can have the same generation. All servers must break that tie in the same way.",
                "Compare generations first, then values, without subtracting them. Give null a fixed place in that order, and keep "
                        + "gossiping the winner."})
    @DisplayName("After two writes at the same moment, all servers show the same one of the two")
    void together(Trials<Node<?>> trials) {
        trials.andOnce(trial -> {
            Written.of(trial, World.SMALLEST).agree();
            Written.of(trial, World.LARGEST).agree();
            Extremes.together(trial);
        }).each(trial -> Written.of(trial, World.TOGETHER).agree());
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "When a partition has healed, all servers agree again", mutant = "CallsItsFriends"),
            @Rule(value = "They agree even if both sides have made the same number of writes", mutant = "RepairsByGeneration"),
            @Rule(value = "They agree however many writes one side has made", mutant = "DistrustsJumps"),
            @Rule(value = "A partition may last for minutes", mutant = "FallsSilent")},
            hints = {
                "Look at the messages after the partition heals. Do versions cross between the two sides, and what does the receiver do "
                        + "with them?",
                "Messages sent across a partition are lost, so gossip must go on even when nothing is new. Any two versions need an "
                        + "order.",
                "On every Tick, forever, send your Version to two servers drawn afresh from the whole group. Adopt any higher "
                        + "generation, and break ties by value."})
    @DisplayName("When a partition has healed, all servers agree on the last value of one side")
    void cut(Trials<Node<?>> trials) {
        trials.andOnce(trial -> {
            Written.of(trial, World.EVEN_CUT).agree();
            Written.of(trial, World.LONG_CUT).agree();
            Extremes.cuts(trial);
        }).each(trial -> Written.of(trial, World.CUT).agree());
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A removed value stays removed, even if a server was cut off when it was removed",
                    mutant = "ForgetsThatItIsGone"),
            @Rule(value = "It stays removed however long that server was cut off", mutant = "RemovalExpires"),
            @Rule(value = "That may be for more than a quarter of an hour", mutant = "RemovalExpiresLate")},
            hints = {
                "Compare what a server stores after Remove with the version on a server that missed it. Which wins when they meet?",
                "A removal is a write too. It leaves a tombstone, which must outrank the old value however late that returns.",
                "On Remove, store a Version with the next generation and a null value. Gossip and compare it like any other, and never "
                        + "let it expire."})
    @DisplayName("A removed value stays removed, even if a server was cut off in the meantime")
    void removed(Trials<Node<?>> trials) {
        trials.andOnce(trial -> {
            Written.of(trial, World.LONG_REMOVED).showLast("removed-value-back", BACK);
            Extremes.removed(trial, "removed-value-back", BACK);
        }).each(trial -> {
            var run = Written.of(trial, World.REMOVED);
            if (run.isHealed()) trial.saw("a removal that a server misses");
            run.showLast("removed-value-back", BACK);
        });
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 1, rules = {
            @Rule(value = "When nothing is new, a server sends at most 8 messages a second", mutant = "PassesOnForEver"),
            @Rule(value = "That holds beyond a hundred servers", mutant = "TellsAShare"),
            @Rule(value = "That holds for any number of servers", mutant = "TellsAll")},
            hints = {
                "Look at one second long after the last write. What causes each message, and how many timers are running?",
                "A server gossips at a fixed rate to a fixed number of others, however large the group is.",
                "Start one Tick in start(), and renew it every second. Send your Version only then, to two random servers. Do not "
                        + "answer or forward a Version when it arrives."})
    @DisplayName("When nothing is new, a server sends at most " + BUDGET + " messages a second, however many servers there are")
    void quiet(Trials<Node<?>> trials) {
        var sent = new LongSummaryStatistics();
        trials.ifNever("did your server send another one anything").andOnce(trial -> {
            keepsBudget(Written.of(trial, World.MANY), sent);
            keepsBudget(Written.of(trial, World.HUNDRED), sent);
            Extremes.quiet(trial, BUDGET);
        }).each(trial -> {
            var run = Written.of(trial, World.REMOVED);
            if (run.isShared()) trial.acted();
            keepsBudget(run, sent);
            keepsBudget(Written.of(trial, World.TOGETHER), sent);
        });
        if (sent.getCount() > 0) {
            trials.note("Messages a second from your busiest server: " + sent.getMax() + "; the limit is " + BUDGET + ".");
        }
    }

    private static void keepsBudget(Written run, LongSummaryStatistics sent) {
        run.ends();
        long[] rates = run.rates();
        for (int server = 0; server < run.size(); server++) {
            long rate = rates[server];
            sent.accept(rate);
            if (rate <= BUDGET) continue;
            throw broken("too-much-sent", "Too much is sent.", "Nothing has been new for ten seconds, and n" + server + " of " + run.size()
                    + " servers still sends " + rate + " messages a second.").expected("at most " + BUDGET, rate).in(run.trace());
        }
    }
}
