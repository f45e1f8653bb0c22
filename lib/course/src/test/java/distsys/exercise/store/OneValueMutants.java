package distsys.exercise.store;

import distsys.algo.store.OneValue.Read;
import distsys.algo.store.OneValue.ReadOk;
import distsys.algo.store.OneValue.Remove;
import distsys.algo.store.OneValue.Write;
import distsys.algo.store.OneValue.WriteOk;
import distsys.algo.swim.Memberlist;
import distsys.algo.swim.Options;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/** Wrong databases with one value. */
@Mutants(value = "34-one-value", shows = "a removal that a server misses")
final class OneValueMutants {

    private OneValueMutants() {}

    record Version(long generation, Integer value) {}
    record Tick() {}

    /** A right answer, with the seams at which the mutants differ. */
    abstract static class Base extends Node<Object> {
        Version now = new Version(0, null);

        @Override protected void start() {
            after(seconds(1), new Tick());
        }

        @Override protected void receive(NodeId from, Object msg) {
            switch (msg) {
                case Write(int number, int value) -> {
                    write(value);
                    written(from, number);
                }
                case Remove(int number) -> {
                    remove();
                    written(from, number);
                }
                case Read(int number) -> send(from, new ReadOk(number, value()));
                case Version theirs -> hear(from, theirs);
                case Tick tick -> {
                    tell();
                    after(seconds(1), tick);
                }
                default -> { }
            }
        }

        long next() {
            return now.generation() + 1;
        }

        void write(int value) {
            now = new Version(next(), value);
        }

        void remove() {
            now = new Version(next(), null);
        }

        void written(NodeId client, int number) {
            send(client, new WriteOk(number));
        }

        Integer value() {
            return now.value();
        }

        void hear(NodeId from, Version theirs) {
            if (isAfter(theirs)) adopt(theirs);
        }

        boolean isAfter(Version theirs) {
            if (theirs.generation() != now.generation()) return theirs.generation() > now.generation();
            return theirs.value() != null && (now.value() == null || theirs.value() > now.value());
        }

        void adopt(Version theirs) {
            now = theirs;
        }

        /** Whom it may tell. */
        List<NodeId> known() {
            var others = new ArrayList<>(group());
            others.remove(id());
            return others;
        }

        void tell() {
            List<NodeId> others = known();
            for (int i = 0; i < 2 && !others.isEmpty(); i++) send(others.remove(random().nextInt(others.size())), now);
        }
    }

    @Mutant(value = "keeps its own value if the other is of the same generation, as in the program that the lesson reads",
            fails = "together", hints = {
            "Two servers are both in generation 4, with different values. Each tells the other. What does your server do?",
            "Of two versions with the same generation one must win, and the same one on every server: the greater value, for example."})
    static final class KeepsItsOwn extends Base {
        @Override boolean isAfter(Version theirs) {
            return theirs.generation() > now.generation();
        }
    }

    @Mutant(value = "takes the generation from its clock: a write by a slow clock is lost though it came last", fails = "turns", hints = {
            "The clocks of two servers are up to a minute apart. Which of two writes has the later time on it?",
            "Do not take the generation from a clock. Count: one more than the generation that this server has."})
    static final class WallClock extends Base {
        @Override long next() {
            return now().toNanos();
        }
    }

    @Mutant(value = "takes over the value, but not its generation", fails = "turns", hints = {
            "A server hears of generation 3 and takes the value. In which generation is it now, and what if a client writes there next?",
            "Take over the whole version: the value and its generation."})
    static final class ForgetsTheGeneration extends Base {
        @Override void adopt(Version theirs) {
            now = new Version(now.generation(), theirs.value());
        }
    }

    @Mutant(value = "tells no other server: each has a value of its own", fails = "turns", hints = {
            "A client writes at one server. Which message tells the others?",
            "Every second, send your version to one or two other servers."})
    static final class Mute extends Base {
        @Override void tell() { }
    }

    @Mutant(value = "tells only those it has heard from in the last ten seconds: after a partition both sides wait for each other",
            fails = "cut", hints = {
            "A server could not be reached for 20 s. Which server speaks first when it can be reached again?",
            "Choose among all of group(), not among the servers that you have heard from lately."})
    static final class CallsItsFriends extends Base {
        private final TreeMap<NodeId, Integer> friends = new TreeMap<>();

        @Override protected void start() {
            for (NodeId other : super.known()) friends.put(other, 10);
            super.start();
        }

        @Override void hear(NodeId from, Version theirs) {
            friends.put(from, 10);
            super.hear(from, theirs);
        }

        @Override List<NodeId> known() {
            friends.replaceAll((_, left) -> left - 1);
            friends.values().removeIf(left -> left <= 0);
            return new ArrayList<>(friends.keySet());
        }
    }

    @Mutant(value = "removes the generation with the value: a server that still has it brings it back", fails = "removed", hints = {
            "One server has removed the value, and another one has not heard of it yet. What does that one send, and why does it win?",
            "A removal is a version, too: without a value, but with the next generation."})
    static final class ForgetsThatItIsGone extends Base {
        @Override void remove() {
            now = new Version(0, null);
        }
    }

    @Mutant(value = "passes on immediately what it hears, and a removal is always news to it", fails = "quiet", hints = {
            "A server passes on what it hears. When does that end?",
            "A removal that this server already knows is not news."})
    static final class PassesOnForEver extends Base {
        @Override void hear(NodeId from, Version theirs) {
            boolean isNews = isAfter(theirs) || theirs.value() == null && theirs.generation() > 0
                    && theirs.generation() >= now.generation();
            super.hear(from, theirs);
            if (isNews) for (NodeId other : known()) if (!other.equals(from)) send(other, now);
        }
    }

    @Mutant(value = "answers when it has told another server", fails = "turns", hints = {
            "How long does the client wait for its WriteOk, and what does your server wait for?",
            "Send WriteOk as soon as this server has the value. The others hear of it later."})
    static final class AnswersLater extends Base {
        private record Waits(NodeId client, int number) {}

        private final List<Waits> waiting = new ArrayList<>();

        @Override void written(NodeId client, int number) {
            waiting.add(new Waits(client, number));
        }

        @Override void tell() {
            super.tell();
            for (Waits w : waiting) send(w.client(), new WriteOk(w.number()));
            waiting.clear();
        }
    }

    @Mutant(value = "takes 0 for no value", fails = "turns", hints = {
            "A client wrote 0. What does your server say when it is asked for the value?",
            "Any int can be a value. Only null means that there is none, so keep an Integer."})
    static final class ZeroIsNone extends Base {
        @Override Integer value() {
            return now.value() == null || now.value() == 0 ? null : now.value();
        }
    }

    @Mutant(value = "remembers that the value was removed, and never forgets it", fails = "turns", hints = {
            "The value was removed, and then a client wrote a new one. Why does the old removal still count?",
            "The next write begins a new generation, like any other: it replaces the removal."})
    static final class RemovedForever extends Base {
        private static final long GONE = Long.MAX_VALUE;

        @Override void write(int value) {
            if (now.generation() < GONE) super.write(value);
        }

        @Override void remove() {
            now = new Version(GONE, null);
        }
    }

    @Mutant(value = "compares two versions of one generation only if both have a value", fails = "together", hints = {
            "At the same moment one server wrote a value and another one removed it. Which of the two does each server keep?",
            "Your rule for equal generations must also choose between a value and none, in the same way on every server."})
    static final class ComparesOnlyValues extends Base {
        @Override boolean isAfter(Version theirs) {
            if (theirs.generation() != now.generation()) return theirs.generation() > now.generation();
            return theirs.value() != null && now.value() != null && theirs.value() > now.value();
        }
    }

    @Mutant(value = "tells all others every second", fails = "quiet", hints = {
            "How many messages does your server send every second, and how many would it be with a hundred servers?",
            "Tell one or two others, chosen at random: the news spreads all the same."})
    static final class TellsAll extends Base {
        @Override void tell() {
            for (NodeId other : known()) send(other, now);
        }
    }

    @Mutant(value = "takes the other’s value if it is of the same generation", fails = "together", hints = {
            "Two servers are in the same generation, with different values, and each tells the other. Do they ever agree, or do they swap?",
            "Of two versions with the same generation one must win, and the same one on every server: the greater value, for example."})
    static final class TakesTheirs extends Base {
        @Override boolean isAfter(Version theirs) {
            return theirs.generation() >= now.generation();
        }
    }

    @Mutant(value = "tells only the next server, once a second", fails = "turns", hints = {
            "How many more servers know the value after each second? How long does that take with a hundred servers?",
            "Tell servers that are chosen at random: then the number that know grows exponentially."})
    static final class TellsItsNeighbour extends Base {
        @Override void tell() {
            send(group().get((id().index() + 1) % group().size()), now);
        }
    }

    @Mutant(value = "tells all others every two seconds", fails = "quiet", hints = {
            "How many messages does your server send every second, and how many would it be with a hundred servers?",
            "Tell one or two others, chosen at random: the news spreads all the same."})
    static final class TellsAllLessOften extends Base {
        private int ticks;

        @Override void tell() {
            ticks++;
            if (ticks % 2 == 0) for (NodeId other : known()) send(other, now);
        }
    }

    @Mutant(value = "compares a removal as if it were the value 0", fails = "together", hints = {
            "At the same moment one server wrote a value and another one removed it. Which of the two does each server keep?",
            "Any int can be a value, so none of them can stand for a removal. Treat null as a case of its own."})
    static final class RemovalIsZero extends Base {
        @Override boolean isAfter(Version theirs) {
            if (theirs.generation() != now.generation()) return theirs.generation() > now.generation();
            return (theirs.value() == null ? 0 : theirs.value()) > (now.value() == null ? 0 : now.value());
        }
    }

    @Mutant(value = "stops telling a version after a minute", fails = "cut", hints = {
            "The partition lasted five minutes. What do your servers send each other after it has healed?",
            "A server cannot know that all others have its version. Keep telling one or two of them every second."})
    static final class FallsSilent extends Base {
        private Version told;
        private int rounds;

        @Override void tell() {
            rounds = now.equals(told) ? rounds + 1 : 0;
            told = now;
            if (rounds < 60) super.tell();
        }
    }

    @Mutant(value = "forgets a removal after two minutes", fails = "removed", hints = {
            "A server was cut off for minutes, and still has the old value. What do the others remember of the removal by then?",
            "Keep the version of a removal until a write replaces it: you cannot know how long another server is away."})
    static class RemovalExpires extends Base {
        private long expired;
        private int age;

        int keptFor() {
            return 120;
        }

        @Override void hear(NodeId from, Version theirs) {
            if (theirs.value() != null || theirs.generation() > expired) super.hear(from, theirs);
        }

        @Override void tell() {
            age = now.value() == null && now.generation() > 0 ? age + 1 : 0;
            if (age > keptFor()) {
                expired = now.generation();
                now = new Version(0, null);
            }
            super.tell();
        }
    }

    @Mutant(value = "tells one server every 1.5 s", fails = "turns", hints = {
            "How many more servers know the value after each second? How long does that take with a hundred servers?",
            "The last few servers take the longest to reach. Tell two random servers every second: the budget allows that."})
    static final class TellsRarely extends Base {
        @Override protected void start() {
            after(ms(1 + random().nextInt(250)), new Tick());
        }

        @Override protected void receive(NodeId from, Object msg) {
            super.receive(from, msg);
            if (msg instanceof Tick) after(ms(1_500), msg);
        }

        @Override void tell() {
            send(random().pick(known()), now);
        }
    }

    @Mutant(value = "compares a removal as if it were the smallest int", fails = "together", hints = {
            "At the same moment one server wrote a value and another one removed it. Which of the two does each server keep?",
            "Any int can be a value, so none of them can stand for a removal. Treat null as a case of its own."})
    static final class RemovalIsSmallest extends Base {
        @Override boolean isAfter(Version theirs) {
            if (theirs.generation() != now.generation()) return theirs.generation() > now.generation();
            return theirs.value() != null && theirs.value() > (now.value() == null ? Integer.MIN_VALUE : now.value());
        }
    }

    @Mutant(value = "tells all others of a write, and later repairs only what has a lower generation", fails = "cut", hints = {
            "Each side of the partition has made one write. What do your servers compare when they can reach each other again?",
            "Two versions of one generation may differ. Use the same rule for them wherever versions meet."})
    static final class RepairsByGeneration extends Base {
        private record Fresh(Version version) {}

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Fresh(Version theirs)) super.hear(from, theirs); else super.receive(from, msg);
        }

        @Override void written(NodeId client, int number) {
            super.written(client, number);
            for (NodeId other : known()) send(other, new Fresh(now));
        }

        @Override void hear(NodeId from, Version theirs) {
            if (theirs.generation() > now.generation()) adopt(theirs);
        }
    }

    @Mutant(value = "forgets a removal after a quarter of an hour", fails = "removed", hints = {
            "A server was cut off for minutes, and still has the old value. What do the others remember of the removal by then?",
            "Keep the version of a removal until a write replaces it: you cannot know how long another server is away."})
    static final class RemovalExpiresLate extends RemovalExpires {
        @Override int keptFor() {
            return 900;
        }
    }

    @Mutant(value = "counts generations in a byte", fails = "turns", hints = {
            "This write came after many others. Which generation did it get?",
            "Generations must never wrap around or stop growing. Count them in an int or a long."})
    static final class CountsInAByte extends Base {
        @Override long next() {
            return (byte) super.next();
        }
    }

    @Mutant(value = "picks another server even if there is none", fails = "turns", hints = {
            "How many servers are there in this run? Whom does yours try to tell?",
            "A server may be the only one. Send nothing if there is no other."})
    static final class NeedsAnother extends Base {
        @Override void tell() {
            for (int i = 0; i < 2; i++) send(random().pick(known()), now);
        }
    }

    @Mutant(value = "compares two values by subtracting them", fails = "together", hints = {
            "Put the two values of the report into your rule, in both orders. Does exactly one of them win?",
            "The difference of two ints can overflow. Compare them with > or Integer.compare(…)."})
    static final class Subtracts extends Base {
        @Override boolean isAfter(Version theirs) {
            boolean isTie = theirs.generation() == now.generation() && theirs.value() != null && now.value() != null;
            return isTie ? theirs.value() - now.value() > 0 : super.isAfter(theirs);
        }
    }

    @Mutant(value = "ignores a version that is more than a hundred generations ahead", fails = "cut", hints = {
            "One side of the partition took very many writes. What does the other side do with its version?",
            "A server may have missed any number of writes. Take over a later version, however far ahead it is."})
    static final class DistrustsJumps extends Base {
        @Override boolean isAfter(Version theirs) {
            return super.isAfter(theirs) && theirs.generation() <= now.generation() + 100;
        }
    }

    @Mutant(value = "tells one in twenty servers every second", fails = "quiet", hints = {
            "How many messages does your server send every second, and how does that grow with the number of servers?",
            "Tell a fixed number of others, such as two: the news spreads all the same."})
    static final class TellsAShare extends Base {
        @Override void tell() {
            for (int told = 0; told < Math.max(2, group().size() / 20); told += 2) super.tell();
        }
    }

    @Right("uses its whole budget, and also tells all others of a write immediately")
    static final class Eager extends Base {
        @Override void written(NodeId client, int number) {
            super.written(client, number);
            for (NodeId other : known()) send(other, now);
        }

        @Override void tell() {
            for (int i = 0; i < 4; i++) super.tell();
        }
    }

    @Right("builds on membership: it spreads news immediately, and exchanges states every five seconds")
    static final class OnMembership extends Memberlist<Object, Version> {
        private static final Comparator<Version> ORDER = Comparator.comparingLong(Version::generation)
                .thenComparing(version -> String.valueOf(version.value()));

        private Version now = new Version(0, null);

        OnMembership() {
            super(Options.MEMBERLIST.withReconnect(seconds(5)).withExchange(seconds(5)));
        }

        @Override protected void hear(NodeId from, Object msg) {
            switch (msg) {
                case Write(int number, int value) -> write(from, number, value);
                case Remove(int number) -> write(from, number, null);
                case Read(int number) -> send(from, new ReadOk(number, now.value()));
                case Version theirs -> merge(theirs, false);
                default -> { }
            }
        }

        private void write(NodeId client, int number, Integer value) {
            merge(new Version(now.generation() + 1, value), false);
            send(client, new WriteOk(number));
        }

        @Override protected Version localState(boolean join) {
            return now;
        }

        @Override protected void merge(Version theirs, boolean join) {
            if (ORDER.compare(theirs, now) <= 0) return;
            now = theirs;
            spread(theirs);
        }
    }
}
