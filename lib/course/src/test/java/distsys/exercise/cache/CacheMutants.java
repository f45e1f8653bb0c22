package distsys.exercise.cache;

import distsys.algo.cache.Asked;
import distsys.algo.cache.Asked.Get;
import distsys.algo.cache.Asked.GetOk;
import distsys.algo.cache.Asked.Put;
import distsys.algo.cache.Asked.PutOk;
import distsys.algo.hashing.Ring;
import distsys.algo.swim.Memberlist;
import distsys.algo.swim.Options;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.Keyed;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong distributed caches. */
@Mutants(value = "34-cache", seeds = 200)
final class CacheMutants {

    private CacheMutants() {}

    record Entry(int value, int stamp) {}
    record Passed(NodeId client, Asked request) {}
    record Yours(String key, Entry entry) {}
    record Tidy() {}

    /** A right answer with a map of its own, and the seams at which the mutants differ. */
    abstract static class Base extends Memberlist<Object, Integer> {
        final LinkedHashMap<String, Entry> entries = new LinkedHashMap<>();
        Ring ring;
        int latest;

        Base() {
            this(Options.MEMBERLIST.withReconnect(seconds(5)));
        }

        Base(Options options) {
            super(options);
        }

        @Override protected void begin() {
            changed();
            after(seconds(1), new Tidy());
        }

        @Override protected void joined(NodeId who) {
            changed();
        }

        @Override protected void left(NodeId who) {
            changed();
        }

        void changed() {
            ring = Ring.of(alive(), 100, Ring.random(1));
        }

        NodeId owner(String key) {
            return ring.owner(Keyed.mix(key.hashCode()));
        }

        @Override protected void hear(NodeId from, Object msg) {
            switch (msg) {
                case Asked asked -> {
                    if (owner(asked.key()).equals(id())) answer(from, asked); else pass(from, asked);
                }
                case Passed(NodeId client, Asked asked) -> answer(client, asked);
                case Yours(String key, Entry theirs) -> {
                    latest = Math.max(latest, theirs.stamp());
                    if (isNewer(theirs, entries.get(key))) keep(key, theirs);
                }
                case Tidy tidy -> {
                    tidy();
                    after(seconds(1), tidy);
                }
                default -> { }
            }
        }

        /** @param mine null if there is none */
        boolean isNewer(Entry theirs, Entry mine) {
            return mine == null || theirs.stamp() > mine.stamp();
        }

        void pass(NodeId client, Asked asked) {
            send(owner(asked.key()), new Passed(client, asked));
        }

        void answer(NodeId client, Asked asked) {
            switch (asked) {
                case Put(int number, String key, int value) -> {
                    keep(key, new Entry(value, ++latest));
                    send(client, new PutOk(number));
                }
                case Get(int number, String key) ->
                        send(client, new GetOk(number, entries.containsKey(key) ? entries.get(key).value() : null));
            }
        }

        /** If there is no room, the entry goes that was written first. */
        void keep(String key, Entry entry) {
            entries.remove(key);
            entries.put(key, entry);
            if (entries.size() > Filled.ROOM) entries.remove(entries.firstEntry().getKey());
        }

        void tidy() {
            for (String key : List.copyOf(entries.keySet())) if (!owner(key).equals(id())) handOver(key);
        }

        void handOver(String key) {
            send(owner(key), new Yours(key, entries.remove(key)));
        }

        @Override protected Integer localState(boolean join) {
            return latest;
        }

        @Override protected void merge(Integer theirs, boolean join) {
            latest = Math.max(latest, theirs);
        }
    }

    @Mutant(value = "numbers members in the order in which it has heard of them, itself first: each has a different owner for a key",
            fails = "routes", hints = {
            "Ask two members for the owner of the same key. Do they name the same member?",
            "The owner may depend only on the key and on which members are alive, not on the order in which a member has heard of them. "
                    + "Ring does that."})
    static final class OrderOfArrival extends Base {
        @Override NodeId owner(String key) {
            var heard = new ArrayList<>(alive());
            heard.remove(id());
            heard.addFirst(id());
            return heard.get(Math.floorMod(key.hashCode(), heard.size()));
        }

        @Override void handOver(String key) { }
    }

    @Mutant(value = "does not ask the others: each member is a cache of its own", fails = "routes", hints = {
            "A client puts a value at one member and asks another one. How could that one know the value?",
            "Pass a request on to the owner of its key, and let the owner answer."})
    static final class Alone extends Base {
        @Override NodeId owner(String key) {
            return id();
        }
    }

    @Mutant(value = "has no end: it holds whatever it is given", fails = "bounded", hints = {
            "A client put twice as many keys as there is room for. How many of them does each member still hold?",
            "Keep the entries in Lru(20), or remove one whenever there are more than 20."})
    static final class Unbounded extends Base {
        @Override void keep(String key, Entry entry) {
            entries.put(key, entry);
        }
    }

    @Mutant(value = "makes room for a client's entry, but not for one that it is handed", fails = "bounded", hints = {
            "One member has more than 20 entries. In which places does your code add an entry, and does each of them make room?",
            "An entry that another member hands over needs room, too. Keep all entries in one Lru(20)."})
    static final class HandedWithoutLimit extends Base {
        @Override protected void hear(NodeId from, Object msg) {
            if (msg instanceof Yours(String key, Entry theirs) && !entries.containsKey(key)) entries.put(key, theirs);
            super.hear(from, msg);
        }
    }

    @Mutant(value = "takes nothing new when it is full", fails = "bounded", hints = {
            "The members are full, and a client puts one more key. Which entry makes room for it?",
            "When there is no room, remove an old entry, such as the least recently used one, and keep the new one."})
    static final class Full extends Base {
        @Override void keep(String key, Entry entry) {
            if (entries.containsKey(key) || entries.size() < Filled.ROOM) entries.put(key, entry);
        }
    }

    @Mutant(value = "makes its ring once, and passes requests on to the dead", fails = "crash", hints = {
            "A member has crashed, and a client puts a key that it owned. To which member do you pass the request?",
            "Make a new ring of alive() in joined(…) and left(…)."})
    static final class StaleRing extends Base {
        @Override void changed() {
            if (ring == null) super.changed();
        }
    }

    @Mutant(value = "has a stale ring, says that nothing is there if no owner answers, and remembers that", fails = "crash", hints = {
            "A member has crashed, and a client puts a key that it owned. To which member do you pass the request?",
            "Make a new ring of alive() in joined(…) and left(…)."})
    static final class TellsAbsent extends Base {
        private final TreeSet<String> absent = new TreeSet<>();

        @Override void changed() {
            if (ring == null) super.changed();
        }

        @Override void pass(NodeId client, Asked asked) {
            if (status(owner(asked.key())).isGone()) absent.add(asked.key());
            if (!absent.contains(asked.key())) super.pass(client, asked);
            else send(client, asked instanceof Put ? new PutOk(((Put) asked).number()) : new GetOk(((Get) asked).number(), null));
        }
    }

    @Mutant(value = "hands nothing over: a member that comes back has none of its keys", fails = "join", hints = {
            "Follow the key in the report. Which members hold an entry for it before its owner changes, and which ones afterwards?",
            "Every second or so, send each entry that you do not own to its owner, and remove it here."})
    static final class HandsNothingOver extends Base {
        @Override void handOver(String key) { }
    }

    @Mutant(value = "hands over a copy and keeps its own: after a partition a key has two values",
            fails = "old", hints = {
            "This value was replaced long ago. Which member still had it, and why did that member answer now?",
            "Remove an entry when you hand it over: a copy that is left behind answers when its holder owns the key again."})
    static final class KeepsBoth extends Base {
        private final TreeSet<String> told = new TreeSet<>();

        @Override void changed() {
            super.changed();
            told.clear();
        }

        @Override void handOver(String key) {
            if (told.add(key)) send(owner(key), new Yours(key, entries.get(key)));
        }
    }

    @Mutant(value = "keeps the value that a key had first", fails = "routes", hints = {
            "The key had a value, and a client put another one. Which of the two is in your map now?",
            "Put replaces the entry that is there."})
    static final class KeepsTheFirst extends Base {
        @Override void answer(NodeId client, Asked asked) {
            if (asked instanceof Put(int number, String key, int _) && entries.containsKey(key)) send(client, new PutOk(number));
            else super.answer(client, asked);
        }
    }

    @Mutant(value = "does not answer if there is no value", fails = "routes", hints = {
            "A client asked for a key that has never been put. What does it hear?",
            "If there is no entry, answer GetOk(number, null)."})
    static final class SilentIfAbsent extends Base {
        @Override void answer(NodeId client, Asked asked) {
            if (asked instanceof Put || entries.containsKey(asked.key())) super.answer(client, asked);
        }
    }

    @Mutant(value = "begins with an empty map when a member has left", fails = "crash", hints = {
            "One member has crashed. Why are entries gone that another member held?",
            "In left(…), make a new ring and leave your entries alone."})
    static final class ClearsOnChange extends Base {
        @Override protected void left(NodeId who) {
            super.left(who);
            entries.clear();
        }
    }

    @Mutant(value = "takes whatever it is handed, even for a newer value of its own", fails = "join", hints = {
            "A client gave the member a new value, and then another member handed it the old one. Which of the two is newer?",
            "The entry with the higher stamp stays, so compare the stamps. And take a new stamp from latest, not from the entry: a member "
                    + "that has just come back has no entries."})
    static final class TakesWhatItIsHanded extends Base {
        @Override boolean isNewer(Entry theirs, Entry mine) {
            return true;
        }
    }

    @Mutant(value = "never calls the dead, so the two sides of a partition never meet again", fails = "old", hints = {
            "The partition has healed. Which members does each side consider alive?",
            "Keep the constructor with withReconnect(seconds(5)): without it, no member ever calls one that it considers dead."})
    static final class StaysApart extends Base {
        StaysApart() {
            super(Options.MEMBERLIST);
        }
    }

    @Mutant(value = "hands entries over when a member joins, and never again", fails = "old", hints = {
            "For some seconds members disagree about which ones are alive. What becomes of an entry that was put or handed over in that "
                    + "time?",
            "Do not rely on joined(…) alone: look every second for entries that you do not own, and hand them over."})
    static final class HandsOverOnce extends Base {
        @Override protected void joined(NodeId who) {
            super.joined(who);
            super.tidy();
        }

        @Override void tidy() { }
    }

    @Mutant(value = "counts stamps per key, so that a member that has just come back begins at 1", fails = "join", hints = {
            "A client gave the member a new value, and then another member handed it the old one. Which of the two is newer?",
            "The entry with the higher stamp stays, so compare the stamps. And take a new stamp from latest, not from the entry: a member "
                    + "that has just come back has no entries."})
    static final class CountsPerKey extends Base {
        @Override void answer(NodeId client, Asked asked) {
            if (asked instanceof Put) latest = entries.containsKey(asked.key()) ? entries.get(asked.key()).stamp() : 0;
            super.answer(client, asked);
        }
    }

    @Mutant(value = "keeps a put at the member that was asked, and hands it over later", fails = "routes", hints = {
            "A client had its PutOk, and asked for the key a moment later. Which member had the new value at that time?",
            "Pass a Put on to the owner, like a Get. Send PutOk only when the owner has the value."})
    static final class PutsWhereItIsAsked extends Base {
        @Override void pass(NodeId client, Asked asked) {
            if (asked instanceof Put) answer(client, asked); else super.pass(client, asked);
        }
    }

    @Mutant(value = "takes the hash modulo the number of members, and hands nothing over while one is dead", fails = "crash", hints = {
            "A member that is alive held this entry. Who owned its key before the crash, and who owns it now?",
            "On a ring, only the keys of the crashed member get a new owner. With any other rule, hand over the entries that move."})
    static final class Modulo extends Base {
        @Override NodeId owner(String key) {
            return alive().get(Math.floorMod(key.hashCode(), alive().size()));
        }

        @Override void tidy() {
            if (alive().size() == group().size()) super.tidy();
        }
    }

    @Mutant(value = "remembers which client is waiting by the number of the request alone", fails = "routes", hints = {
            "A client has no answer. Follow its request: how does the member that answers know which client asked?",
            "Two clients may use the same number. Pass the client on with the request, as Passed does."})
    static final class RemembersByNumber extends Base {
        private final TreeMap<Integer, NodeId> waiting = new TreeMap<>();

        @Override void pass(NodeId client, Asked asked) {
            if (asked instanceof Put put) waiting.put(put.number(), client);
            super.pass(asked instanceof Put ? id() : client, asked);
        }

        @Override protected void hear(NodeId from, Object msg) {
            if (msg instanceof PutOk(int number) && waiting.containsKey(number)) send(waiting.remove(number), msg);
            else super.hear(from, msg);
        }
    }

    @Mutant(value = "leaves only the member that crashed last out of its ring", fails = "crash", hints = {
            "A member has crashed, and a client puts a key that it owned. To which member do you pass the request?",
            "More than one member may be dead. Make a new ring of alive() in joined(…) and left(…)."})
    static final class DropsOnlyTheLast extends Base {
        @Override protected void left(NodeId who) {
            ring = Ring.of(group().stream().filter(member -> !member.equals(who)).toList(), 100, Ring.random(1));
        }
    }

    @Mutant(value = "repeats the answer that it has passed on for a key, for a second", fails = "routes", hints = {
            "This member was asked for the key shortly before, and then a client put a new value at another one. Who answered this time?",
            "Only the owner knows whether a value is still the latest. Pass every Get on to it, and keep no copy of the answer."})
    static final class RemembersAnswers extends Base {
        private record Waiting(NodeId client, String key) {}
        private record Recent(Integer value, long until) {}

        private final TreeMap<Integer, Waiting> waiting = new TreeMap<>();
        private final TreeMap<String, Recent> recent = new TreeMap<>();

        @Override void pass(NodeId client, Asked asked) {
            if (!(asked instanceof Get(int number, String key))) {
                recent.remove(asked.key());
                super.pass(client, asked);
            } else if (recent.get(key) instanceof Recent(Integer value, long until) && now().toMillis() < until) {
                send(client, new GetOk(number, value));
            } else {
                waiting.put(number, new Waiting(client, key));
                super.pass(id(), asked);
            }
        }

        @Override protected void hear(NodeId from, Object msg) {
            if (msg instanceof GetOk(int number, Integer value) && waiting.remove(number) instanceof Waiting(NodeId client, String key)) {
                recent.put(key, new Recent(value, now().toMillis() + 1_000));
                send(client, msg);
            } else {
                super.hear(from, msg);
            }
        }
    }

    @Mutant(value = "takes keys with the same hash code for one", fails = "routes", hints = {
            "The client got the value of another key, or lost its own to one. How does your member tell keys apart?",
            "Different keys may have the same hash code. Use the hash to find the owner, and the whole key to find the entry."})
    static final class KeepsHashes extends Base {
        @Override void keep(String key, Entry entry) {
            entries.replaceAll((other, old) -> other.hashCode() == key.hashCode() ? entry : old);
            super.keep(key, entry);
        }
    }

    @Mutant(value = "drops its entries when none has been written for ten minutes", fails = "routes", hints = {
            "There was room for this entry, and no member has crashed. Why is it gone?",
            "Entries do not expire. Remove one only to make room, or to hand it over."})
    static final class EntriesExpire extends Base {
        private long written;

        @Override void keep(String key, Entry entry) {
            written = now().toSeconds();
            super.keep(key, entry);
        }

        @Override void tidy() {
            if (now().toSeconds() - written > 600) entries.clear();
            super.tidy();
        }
    }

    @Mutant(value = "makes room when it is full even if the key is there already", fails = "bounded", hints = {
            "The member was full, and a client put a key that it already had. How many entries did it need room for?",
            "Put the entry first, and evict one only if there are then more than 20. Lru does that."})
    static final class EvictsTwo extends Base {
        @Override void keep(String key, Entry entry) {
            if (entries.size() == Filled.ROOM) entries.pollFirstEntry();
            super.keep(key, entry);
        }
    }

    @Mutant(value = "never hands a key over a second time", fails = "join", hints = {
            "A member has come back for the second time. What does the other one still remember from the first time?",
            "Hand over every entry that you do not own, whether or not you have handed over its key before."})
    static final class HandsEachKeyOverOnce extends Base {
        private final TreeSet<String> handed = new TreeSet<>();

        @Override void handOver(String key) {
            if (handed.add(key)) super.handOver(key); else entries.remove(key);
        }
    }

    @Mutant(value = "tells a newcomer its highest stamp in a byte", fails = "join", hints = {
            "Very many values were put while the member was away. Which stamp did its first new value get?",
            "Stamps must never wrap around or stop growing. Keep them in an int or a long, wherever they go."})
    static final class StampsStop extends Base {
        @Override protected Integer localState(boolean join) {
            return latest & 0xFF;
        }
    }

    @Right("needs no stamps: a member keeps the entry that it has, and takes a handed one only if it has none")
    static final class KeepsItsOwn extends Base {
        @Override boolean isNewer(Entry theirs, Entry mine) {
            return mine == null;
        }
    }
}
