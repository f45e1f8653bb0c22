package distsys.exercise.crdt;

import distsys.algo.crdt.Asked.Add;
import distsys.algo.crdt.Asked.AddOk;
import distsys.algo.crdt.Asked.Read;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong global counters; most of these mistakes were made in somebody's program before. */
@Mutants(value = "33-global-counter", shows = "a crash after an answer")
final class GlobalCounterMutants {

    private GlobalCounterMutants() {}

    /** Some of the totals, as they travel. What is taken away stands under its own key. */
    record Totals(Map<String, Long> by) {
        Totals {
            by = Collections.unmodifiableMap(new TreeMap<>(by));
        }
    }

    @Mutant(value = "adds up the totals that it hears", fails = "sum", hints = {
            "A server's new total arrives, and it contains the old one. What does your server do with both?",
            "Of two totals of the same server, keep the greater one. Do not add them up."})
    static final class MergesBySum extends BaseCounter {
        @Override void take(String who, long total) {
            if (total > totals.getOrDefault(who, 0L)) totals.merge(who, total, Long::sum);
        }
    }

    @Mutant(value = "shares one number: the last write wins", fails = "sum", hints = {
            "Two clients add at the same moment, at different servers. Both servers write their sum into the same number: what is left of "
                    + "the first one?",
            "Keep a total for each server. Only the server itself raises it, and the value is the sum of all."})
    static final class LastWriterWins extends BaseCounter {
        @Override void add(int delta) {
            long writes = totals.getOrDefault("writes", 0L) + 1;
            learn(new Totals(Map.of("writes", writes, "value", totals.getOrDefault("value", 0L) + delta)));
        }

        @Override long value() {
            return totals.getOrDefault("value", 0L);
        }

        @Override void learn(Totals news) {
            if (news.by().getOrDefault("writes", 0L) <= totals.getOrDefault("writes", 0L)) return;
            totals = new TreeMap<>(news.by());
            save();
            tell(news);
        }
    }

    @Mutant(value = "is replica number 0, like every server that starts alone: 1 + 1 merges to 1", fails = "sum", hints = {
            "Two servers have each added something. Under which name does your map keep each total?",
            "Use id() as the name: two servers that share one lose the smaller total."})
    static final class NumberedByArrival extends BaseCounter {
        @Override String key(int delta) {
            return (delta < 0 ? "-" : "+") + "0";
        }
    }

    @Mutant(value = "spreads what was done, not what it came to: gossip brings it several times, and it counts each time",
            fails = "sum", hints = {
            "Gossip brings the same message several times. What does the second one do?",
            "Spread the new total of the server, not the amount that was added: a total may arrive again, an amount may not."})
    static final class SpreadsOperations extends BaseCounter {
        private record Added(int delta) {}

        @Override void add(int delta) {
            super.add(delta);
            spread(new Added(delta));
        }

        @Override void tell(Totals news) { }

        @Override protected void hear(NodeId from, Object msg) {
            if (msg instanceof Added(int delta)) take(key(delta), totals.getOrDefault(key(delta), 0L) + Math.abs(delta));
            else super.hear(from, msg);
        }
    }

    /** Gathers news and sends it together, every second. */
    abstract static class Gathers extends BaseCounter {
        private record Tell() {}

        Map<String, Long> pending = new TreeMap<>();

        @Override protected void begin() {
            after(seconds(1), new Tell());
        }

        @Override void tell(Totals news) {
            pending.putAll(news.by());
        }

        @Override protected void hear(NodeId from, Object msg) {
            if (!(msg instanceof Tell)) {
                super.hear(from, msg);
                return;
            }
            if (!pending.isEmpty()) spread(new Totals(pending));
            pending.clear();
            after(seconds(1), new Tell());
        }
    }

    @Mutant(value = "clears the news that it has gathered when others' news arrives, and exchanges only that", fails = "sum", hints = {
            "A server never learns of an addition. If gossip misses it, does localState(…) contain it, and does merge(…) take it in?",
            "News has arrived from another server. What has become of the news that this server has not sent yet?",
            "Forget an addition that you have gathered only after you have spread it, and let localState(…) return the whole counter."})
    static final class ClearsItsDelta extends Gathers {
        @Override protected void hear(NodeId from, Object msg) {
            if (msg instanceof Totals) pending.clear();
            super.hear(from, msg);
        }

        @Override protected Totals localState(boolean join) {
            return new Totals(pending);
        }
    }

    @Mutant(value = "keeps what is taken away in the same map: of the totals 5 and 3 the greater wins", fails = "signed", hints = {
            "Add 5, then add −2. Which of the two totals, 5 and 3, is the greater one, and which the later one?",
            "Keep two totals for each server that only grow: one for what was added, one for what was taken away."})
    static final class OneMapForBoth extends BaseCounter {
        @Override String key(int delta) {
            return "+" + id().name();
        }

        @Override void add(int delta) {
            long total = totals.getOrDefault(key(delta), 0L) + delta;
            totals.put(key(delta), total);
            save();
            tell(new Totals(Map.of(key(delta), total)));
        }
    }

    @Mutant(value = "only spreads: what gossip said during a cut is never said again", fails = "cut", hints = {
            "spread(…) repeats news a few times and then forgets it. What if the link was cut just then?",
            "localState(…) is what another server gets now and then, and merge(…) is where it arrives there: return the whole counter."})
    static final class OnlySpreads extends BaseCounter {
        @Override protected Totals localState(boolean join) {
            return null;
        }
    }

    @Mutant(value = "replaces its counter by the other’s in an exchange", fails = "cut", hints = {
            "After the partition two servers exchange their counters. What is left of the one that merge(…) finds?",
            "In merge(…), combine both counters as you do with news: the greater total for each server."})
    static final class ReplacesInExchange extends BaseCounter {
        @Override protected void merge(Totals theirs, boolean join) {
            totals = new TreeMap<>(theirs.by());
            save();
        }
    }

    @Mutant(value = "keeps its total in memory only, and begins again at 0 under its old name", fails = "crash", hints = {
            "A server adds 7, answers its client and crashes. Where is the 7 when the server comes back under its old name?",
            "Call disk().write(…) and disk().sync() before AddOk, and disk().read(…) in begin()."})
    static final class Forgets extends BaseCounter {
        @Override void save() { }
    }

    @Mutant(value = "says AddOk first, and writes the sum down then", fails = "crash", hints = {
            "The server crashed between two lines of your method. The client had its AddOk; what was on the disk?",
            "Write and sync first, and send AddOk last."})
    static final class SaysFirst extends BaseCounter {
        @Override protected void hear(NodeId from, Object msg) {
            if (msg instanceof Add(int number, int delta)) {
                send(from, new AddOk(number));
                add(delta);
            } else {
                super.hear(from, msg);
            }
        }
    }

    @Mutant(value = "spreads nothing while it considers all others dead, and exchanges only what it has spread", fails = "crash", hints = {
            "This server took an addition while it considered all others dead. What does it tell them when they are back?",
            "localState(…) returns everything that this server has counted, whether or not it has been spread."})
    static final class SilentWhenAlone extends BaseCounter {
        private final Map<String, Long> told = new TreeMap<>();

        @Override void tell(Totals news) {
            if (alive().size() == 1) return;
            told.putAll(news.by());
            spread(news);
        }

        @Override protected Totals localState(boolean join) {
            return new Totals(told);
        }
    }

    @Mutant(value = "counts, and never tells a client so: nothing was acknowledged that could be lost", fails = "crash", hints = {
            "The addition is counted, and its client still waits. Which message does it wait for?",
            "When the addition is on the disk, send the client AddOk with the number of its request."})
    static final class NeverSaysSo extends BaseCounter {
        @Override protected void hear(NodeId from, Object msg) {
            if (msg instanceof Add(_, int delta)) add(delta); else super.hear(from, msg);
        }
    }

    @Mutant(value = "passes on whatever it hears, known or not", fails = "quiet", hints = {
            "A server that hears news spreads it. When does that end?",
            "If a message changes nothing here, it is not news: do not spread it."})
    static final class PassesOnForEver extends BaseCounter {
        @Override protected void hear(NodeId from, Object msg) {
            super.hear(from, msg);
            if (msg instanceof Totals news) tell(news);
        }
    }

    @Mutant(value = "never spreads anything, and waits for push-pull", fails = "sum", hints = {
            "The counters are right, but late. How often do two servers exchange their whole counters, and what is faster?",
            "Call spread(…) with each addition, and with each piece of news from another server."})
    static final class OnlyExchanges extends BaseCounter {
        @Override void tell(Totals news) { }
    }

    @Mutant(value = "adds up in an int", fails = "sum", hints = {
            "Look at the value: it is wrong by about 4 billion. Which type does your code add up in?",
            "The sum of many int values may need a long."})
    static final class SumsInInt extends BaseCounter {
        @Override long value() {
            return (int) super.value();
        }
    }

    @Mutant(value = "answers only if the addition has changed something", fails = "signed", hints = {
            "A client added 0. Which line of your code keeps it from getting its AddOk?",
            "Every Add is answered. Whether it is news only decides whether you spread it."})
    static final class AnswersOnlyNews extends BaseCounter {
        private int delta;

        @Override void add(int delta) {
            this.delta = delta;
            super.add(delta);
        }

        @Override void added(NodeId client, int number) {
            if (delta != 0) super.added(client, number);
        }
    }

    @Mutant(value = "answers when another server has the addition, too", fails = "cut", hints = {
            "The client waits. Which message does your server wait for, and what if no other server can be reached?",
            "Send AddOk as soon as the addition is on this server's own disk."})
    static final class WaitsForOthers extends BaseCounter {
        private record Keep(NodeId client, int number, Totals totals) {}
        private record Kept(NodeId client, int number) {}

        @Override void added(NodeId client, int number) {
            for (NodeId other : members()) if (!other.equals(id())) send(other, new Keep(client, number, new Totals(totals)));
        }

        @Override protected void hear(NodeId from, Object msg) {
            switch (msg) {
                case Keep(NodeId client, int number, Totals theirs) -> {
                    learn(theirs);
                    send(from, new Kept(client, number));
                }
                case Kept(NodeId client, int number) -> send(client, new AddOk(number));
                default -> super.hear(from, msg);
            }
        }
    }

    @Mutant(value = "writes and never syncs", fails = "crash", hints = {
            "The server had written the addition to its disk, and it was lost in the crash. What was missing?",
            "Call disk().sync() after disk().write(…), and before you send AddOk."})
    static final class NeverSyncs extends BaseCounter {
        @Override void save() {
            disk().write("totals", Map.copyOf(totals));
        }
    }

    @Mutant(value = "tells another server every second what it has", fails = "quiet", hints = {
            "All servers know everything, and yours still sends its counter every second. What for?",
            "spread(…) and push-pull already reach every server. You need no timer of your own."})
    static final class TellsEverySecond extends BaseCounter {
        private record Again() {}

        @Override protected void begin() {
            after(seconds(1), new Again());
        }

        @Override protected void hear(NodeId from, Object msg) {
            if (!(msg instanceof Again)) {
                super.hear(from, msg);
                return;
            }
            send(anyPeer(), new Totals(totals));
            after(seconds(1), new Again());
        }
    }

    @Mutant(value = "spreads only its own additions", fails = "sum", hints = {
            "Some servers have not heard of the addition. The first server sends it only a few times: which others could pass it on?",
            "A server that hears of an addition for the first time calls spread(…), too."})
    static final class KeepsNewsToItself extends BaseCounter {
        @Override void tell(Totals news) {
            if (news.by().keySet().stream().allMatch(key -> key.substring(1).equals(id().name()))) spread(news);
        }
    }

    @Mutant(value = "writes the latest news to its disk, in place of the whole counter", fails = "crash", hints = {
            "The server came back with only a part of what it had acknowledged. What exactly was on its disk?",
            "A write replaces what the key held before. Write the whole counter, not the latest news."})
    static final class SavesOnlyNews extends BaseCounter {
        @Override void save() { }

        @Override void tell(Totals news) {
            disk().write("totals", Map.copyOf(news.by()));
            disk().sync();
            spread(news);
        }
    }

    @Mutant(value = "spreads every state that an exchange brings", fails = "quiet", hints = {
            "All servers know everything, and one still sends an update. What happened at that server just before?",
            "Treat what merge(…) gets like any other update: spread it only if it changes your counter."})
    static final class SpreadsAllItMerges extends BaseCounter {
        @Override protected void merge(Totals theirs, boolean join) {
            learn(theirs);
            spread(theirs);
        }
    }

    @Mutant(value = "ignores news that would leave its value as it is", fails = "cut", hints = {
            "A server missed the additions 5 and -5, and an exchange brought both at once. What did your server do with them?",
            "Two counters can differ and show the same value. Ask includes(news), or compare the counters themselves."})
    static final class ComparesValues extends BaseCounter {
        @Override protected void merge(Totals theirs, boolean join) {
            var before = new TreeMap<>(totals);
            long shown = value();
            theirs.by().forEach(this::take);
            boolean changes = value() != shown;
            totals = before;
            if (changes) learn(theirs);
        }
    }

    @Mutant(value = "takes an addition for a duplicate if it has seen the number of the request", fails = "sum", hints = {
            "Three clients have each added something. Which of these additions does your server count?",
            "Each client numbers its own requests, so a number does not identify an addition. Keep a total for each server instead."})
    static final class SkipsKnownNumbers extends BaseCounter {
        private final Set<Integer> numbers = new TreeSet<>();

        @Override protected void hear(NodeId from, Object msg) {
            if (msg instanceof Add(int number, _) && !numbers.add(number)) added(from, number); else super.hear(from, msg);
        }
    }

    @Mutant(value = "has room for 32 servers", fails = "sum", hints = {
            "There are many servers in this run. Does each of them have a total of its own in your counter?",
            "Do not assume how many servers there are. Keep each total under the whole id() of its server."})
    static final class ThirtyTwoServers extends BaseCounter {
        @Override String key(int delta) {
            return (delta < 0 ? "-" : "+") + id().index() % 32;
        }
    }

    @Mutant(value = "remembers the value that it has shown until its own next addition", fails = "sum", hints = {
            "This server was read before. What has it heard from the others since, and does its answer include that?",
            "Work out the value from the totals for each Read."})
    static final class RemembersItsAnswer extends BaseCounter {
        private Long shown;

        @Override void add(int delta) {
            shown = null;
            super.add(delta);
        }

        @Override long value() {
            if (shown == null) shown = super.value();
            return shown;
        }
    }

    @Mutant(value = "negates a negative amount as an int", fails = "signed", hints = {
            "The amount was the smallest int. What is its negative, as an int?",
            "-delta and Math.abs(delta) overflow for Integer.MIN_VALUE. Convert to long first."})
    static final class NegatesInInt extends BaseCounter {
        @Override long size(int delta) {
            return Math.abs(delta);
        }
    }

    @Mutant(value = "sends its new total to the others before it is on the disk", fails = "crash", hints = {
            "The server crashed in the middle of an addition. What had the others heard by then, and what was on its disk?",
            "Sync before you send anything. Otherwise the others hold a total that the server has forgotten, which hides later additions."})
    static final class TellsBeforeItSyncs extends BaseCounter {
        @Override void add(int delta) {
            for (NodeId other : alive()) if (!other.equals(id())) send(other, totalWith(delta));
            super.add(delta);
        }
    }

    @Mutant(value = "exchanges its state only for five minutes after it has changed", fails = "crash", hints = {
            "A server was down for a long time. What did the others tell it when it came back?",
            "A server cannot know how long another one is away. Let localState(…) always return the whole counter."})
    static final class ExchangesOnlyRecent extends BaseCounter {
        private long changed;

        @Override void save() {
            changed = now().toSeconds();
            super.save();
        }

        @Override protected Totals localState(boolean join) {
            return now().toSeconds() - changed < 300 ? super.localState(join) : null;
        }
    }

    @Mutant(value = "spreads its counter whenever a client reads it", fails = "quiet", hints = {
            "All servers know everything, and one still sends an update. What happened at that server just before?",
            "A Read changes nothing, so there is nothing to spread."})
    static final class SpreadsWhenRead extends BaseCounter {
        @Override protected void hear(NodeId from, Object msg) {
            super.hear(from, msg);
            if (msg instanceof Read) spread(new Totals(totals));
        }
    }

    @Right("keeps every addition under an id of its own, and spreads and exchanges these")
    static final class KeepsOperations extends BaseCounter {
        @Override String key(int delta) {
            return super.key(delta) + "/" + totals.keySet().stream().filter(key -> key.startsWith(id().name() + "/", 1)).count();
        }
    }

    @Right("sends each new total straight to all others, once it is on the disk")
    static final class TellsAll extends BaseCounter {
        @Override void add(int delta) {
            Totals news = totalWith(delta);
            super.add(delta);
            for (NodeId other : group()) if (!other.equals(id())) send(other, news);
        }

        @Override void tell(Totals news) { }
    }
}
