package distsys.exercise.hat;

import distsys.algo.hat.AtomicServer;
import distsys.algo.hat.Write;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong answers to 53-atomic-view. */
@Mutants(value = "53-atomic-view", shows = "a cut")
final class AtomicViewMutants {

    private AtomicViewMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends AtomicServer {
        final Map<Integer, Map<String, Write>> here = new TreeMap<>();
        final Map<Integer, Set<NodeId>> complete = new TreeMap<>();
        final Map<String, Write> shown = new TreeMap<>();

        @Override protected void arrived(Write write) {
            var writes = here.computeIfAbsent(write.transaction(), _ -> new TreeMap<>());
            writes.put(write.key(), write);
            if (writes.size() == write.keys().size()) tellAll(write.transaction());
        }

        @Override protected void complete(int transaction, NodeId server) {
            var have = complete.computeIfAbsent(transaction, _ -> new TreeSet<>());
            have.add(server);
            if (have.size() == enough()) show(transaction);
        }

        int enough() {
            return servers().size();
        }

        void show(int transaction) {
            for (Write w : here.getOrDefault(transaction, Map.of()).values()) show(w);
        }

        void show(Write write) {
            Write before = shown.get(write.key());
            if (before == null || before.transaction() < write.transaction()) shown.put(write.key(), write);
        }

        boolean isOld(String key, int atLeast) {
            return atLeast > 0 && (!shown.containsKey(key) || shown.get(key).transaction() < atLeast);
        }

        /** What is here of this transaction, shown or not; null if nothing is. */
        Write of(int transaction, String key) {
            return here.getOrDefault(transaction, Map.of()).get(key);
        }

        @Override protected void read(NodeId reader, String key, int atLeast) {
            answer(reader, key, isOld(key, atLeast) && of(atLeast, key) != null ? of(atLeast, key) : shown.get(key));
        }
    }

    @Mutant(value = "shows each write when it comes", fails = "whole", hints = {
            "The reader had seen one write of this transaction. Which server showed it, and what did the others have then?",
            "Show nothing when a write arrives. Wait until every server has said that it has the whole transaction."})
    static final class AsItComes extends Base {
        @Override protected void arrived(Write write) {
            super.arrived(write);
            show(write);
        }
    }

    @Mutant(value = "shows a transaction when it has all of it, whatever the others have", fails = "whole", hints = {
            "The first server had the whole transaction. Did the second one have it, too?",
            "The reader may ask any server next. Show a transaction only when complete(…) has named every server."})
    static final class WholeHere extends Base {
        @Override protected void arrived(Write write) {
            super.arrived(write);
            if (here.get(write.transaction()).size() == write.keys().size()) show(write.transaction());
        }
    }

    @Mutant(value = "forgets which keys belong together: says that it has all after one write", fails = "whole", hints = {
            "A server said that it had the whole transaction. How many of its writes had arrived there?",
            "Call tellAll only when as many writes are here as write.keys() has."})
    static final class NoSiblings extends Base {
        @Override protected void arrived(Write write) {
            here.computeIfAbsent(write.transaction(), _ -> new TreeMap<>()).put(write.key(), write);
            tellAll(write.transaction());
        }
    }

    @Mutant(value = "is content with all servers but one", fails = "whole", hints = {
            "Which server had not yet said that it has the whole transaction?",
            "servers() includes yours, and complete(…) tells you about your own call, too. Wait for as many as there are in servers()."})
    static final class AllButOne extends Base {
        @Override int enough() {
            return Math.max(1, servers().size() - 1);
        }
    }

    @Mutant(value = "shows what all have, and nothing else to those who know more", fails = "whole", hints = {
            "The server that was asked had the write, and did not show it. What does atLeast say about the other servers?",
            "If atLeast is newer than what you show, all servers have that transaction. Give this reader its write of the key from here."})
    static final class IgnoresAtLeast extends Base {
        @Override protected void read(NodeId reader, String key, int atLeast) {
            answer(reader, key, shown.get(key));
        }
    }

    @Mutant(value = "gives the newest write it has to those who know more", fails = "whole", hints = {
            "The reader needed one transaction, and your server gave it a later one. Do all servers have that, too?",
            "Give it the write of the transaction atLeast, not the newest one that has arrived."})
    static final class Newest extends Base {
        @Override protected void read(NodeId reader, String key, int atLeast) {
            Write newest = shown.get(key);
            for (var writes : here.values()) if (isOld(key, atLeast) && writes.containsKey(key)) newest = writes.get(key);
            answer(reader, key, newest);
        }
    }

    @Mutant(value = "waits until what is asked for is shown here, too", fails = "answers", hints = {
            "What was your server waiting for when it was asked?",
            "Do not keep the question for later. The write of transaction atLeast is already here: answer with that."})
    static final class Waits extends Base {
        private record Question(NodeId reader, String key, int atLeast) {}

        private final List<Question> open = new ArrayList<>();

        @Override protected void read(NodeId reader, String key, int atLeast) {
            if (isOld(key, atLeast)) open.add(new Question(reader, key, atLeast));
            else answer(reader, key, shown.get(key));
        }

        @Override void show(int transaction) {
            super.show(transaction);
            for (Question q : List.copyOf(open)) {
                if (isOld(q.key, q.atLeast)) continue;
                open.remove(q);
                answer(q.reader, q.key, shown.get(q.key));
            }
        }
    }

    @Mutant(value = "says nothing of a key while a write of it is on the way to others", fails = "answers", hints = {
            "Your server kept a read waiting because of a write that was not everywhere yet. How long can that take if the network is cut?",
            "Until the new write is everywhere, answer with the old one."})
    static final class Locks extends Base {
        @Override protected void read(NodeId reader, String key, int atLeast) {
            boolean locked = here.keySet().stream().anyMatch(t -> of(t, key) != null
                    && complete.getOrDefault(t, Set.of()).size() < servers().size());
            if (!locked) super.read(reader, key, atLeast);
        }
    }

    @Mutant(value = "does not answer where it has nothing", fails = "answers", hints = {
            "What does your server know of this key, and what did it answer?",
            "A key without a write is answered, too: answer(reader, key, null)."})
    static final class SilentIfEmpty extends Base {
        @Override protected void read(NodeId reader, String key, int atLeast) {
            if (shown.containsKey(key)) super.read(reader, key, atLeast);
        }
    }

    @Mutant(value = "forgets who has a transaction of which nothing has come yet", fails = "shows", hints = {
            "All messages have arrived. In which order did this server get the writes, and the others' word that they have them?",
            "complete(…) may come before the first write of that transaction. Remember it even then."})
    static final class ForgetsEarly extends Base {
        @Override protected void complete(int transaction, NodeId server) {
            if (here.containsKey(transaction)) super.complete(transaction, server);
        }
    }

    @Mutant(value = "writes an older transaction over a later one", fails = "shows", hints = {
            "Two transactions wrote this key. Which one became complete last, and which one is the later one?",
            "Replace a write that is shown only if its transaction has a smaller number."})
    static final class LastToCome extends Base {
        @Override void show(Write write) {
            shown.put(write.key(), write);
        }
    }

    @Mutant(value = "waits for a transaction with every number", fails = "shows", hints = {
            "Your server has the whole transaction, and so have all others. Which one is it still waiting for?",
            "Transaction numbers may be left out, and need not begin with 1. Show each transaction as soon as every server has it."})
    static final class InSequence extends Base {
        private int next = 1;

        @Override void show(int transaction) {
            while (complete.getOrDefault(next, Set.of()).size() == enough()) super.show(next++);
        }
    }

    @Mutant(value = "leaves an older transaction out whole if one of its keys has a later write", fails = "shows", hints = {
            "The transaction wrote several keys. Was there a later write of each of them?",
            "Compare key by key: an older transaction may still have the latest write of one of its keys."})
    static final class AllOrNothing extends Base {
        @Override void show(int transaction) {
            boolean late = here.get(transaction).values().stream()
                    .anyMatch(w -> shown.containsKey(w.key()) && shown.get(w.key()).transaction() > transaction);
            if (!late) super.show(transaction);
        }
    }

    @Mutant(value = "waits for one word more than there are servers", fails = "shows", hints = {
            "Every server had the whole transaction. What kept your server from showing its write?",
            "complete(…) is called once for each server, including yours. As many as there are in servers() is enough.",
            "Check how you compare keys, too: two equal strings need not be the same object."})
    static final class OneTooMany extends Base {
        @Override int enough() {
            return servers().size() + 1;
        }
    }

    @Mutant(value = "goes on after it has answered", fails = "answers", hints = {
            "How often did your server call answer(…) for this read?",
            "Return after the first answer(…), or use else."})
    static final class AnswersTwice extends Base {
        @Override protected void read(NodeId reader, String key, int atLeast) {
            if (isOld(key, atLeast)) answer(reader, key, of(atLeast, key));
            answer(reader, key, shown.get(key));
        }
    }

    @Mutant(value = "compares keys with ==", fails = "shows", hints = {
            "Every server had the whole transaction. What kept your server from showing its write?",
            "complete(…) is called once for each server, including yours. As many as there are in servers() is enough.",
            "Check how you compare keys, too: two equal strings need not be the same object."})
    static final class KeysByIdentity extends Base {
        @Override protected void read(NodeId reader, String key, int atLeast) {
            if (isOld(key, atLeast)) super.read(reader, key, atLeast);
            else answer(reader, key, shown.values().stream().filter(w -> w.key() == key).findAny().orElse(null));
        }
    }

    @Mutant(value = "notes the servers that have a transaction in the bits of a long", fails = "whole", hints = {
            "How many servers does this run have? Had all of them said that they have the transaction?",
            "There can be any number of servers. Collect them in a set, and wait until it is as large as servers()."})
    static final class CountsInBits extends Base {
        private final Map<Integer, Long> bits = new TreeMap<>();

        @Override protected void complete(int transaction, NodeId server) {
            long all = 0;
            for (NodeId one : servers()) all |= 1L << one.index();
            if (bits.merge(transaction, 1L << server.index(), (a, b) -> a | b) == all) show(transaction);
        }
    }

    @Mutant(value = "stops waiting for the other servers after a minute", fails = "whole", hints = {
            "Your server had waited for a long time. Did the other server have the whole transaction by then?",
            "A server can be out of reach for any length of time. Show a transaction only when complete(…) has named every server."})
    static final class WaitsAMinute extends Base {
        private final Map<Integer, Duration> since = new TreeMap<>();

        @Override protected void complete(int transaction, NodeId server) {
            if (server.equals(id())) since.put(transaction, now());
            super.complete(transaction, server);
        }

        @Override protected void read(NodeId reader, String key, int atLeast) {
            since.forEach((transaction, at) -> {
                if (now().minus(at).compareTo(seconds(60)) > 0) show(transaction);
            });
            super.read(reader, key, atLeast);
        }
    }

    @Mutant(value = "compares the numbers of writes and keys as objects", fails = "shows", hints = {
            "How many keys does the transaction have? Did your server call tellAll for it?",
            "A transaction can write any number of keys. == between two Integer objects is reliable only up to 127: compare int values."})
    static final class ComparesBoxes extends Base {
        @SuppressWarnings("NumberEquality")
        @Override protected void arrived(Write write) {
            var writes = here.computeIfAbsent(write.transaction(), _ -> new TreeMap<>());
            writes.put(write.key(), write);
            Integer have = writes.size(), need = write.keys().size();
            if (have == need) tellAll(write.transaction());
        }
    }

    @Mutant(value = "keeps the writes of only a hundred transactions", fails = "shows", hints = {
            "Many transactions were incomplete at the same time. Does your server still have the writes of the oldest?",
            "Each write arrives only once. Keep it until its transaction is shown, however many are waiting."})
    static final class KeepsAHundred extends Base {
        @Override protected void arrived(Write write) {
            super.arrived(write);
            if (here.size() > 100) here.remove(here.keySet().iterator().next());
        }
    }

    @Mutant(value = "keeps the writes of only 256 transactions", fails = "shows", hints = {
            "Many transactions were incomplete at the same time. Does your server still have the writes of the oldest?",
            "Each write arrives only once. Keep it until its transaction is shown, however many are waiting."})
    static final class Keeps256 extends Base {
        @Override protected void arrived(Write write) {
            super.arrived(write);
            if (here.size() > 256) here.remove(here.keySet().iterator().next());
        }
    }

    @Mutant(value = "shows a transaction only when it hears from another server", fails = "shows", hints = {
            "How many servers does this run have? Which call would make your server show the transaction?",
            "Your own call of tellAll may be the last one, or the only one. In complete(…), treat it like those of the other servers."})
    static final class NeedsAnother extends Base {
        @Override int enough() {
            return Math.max(2, servers().size());
        }
    }

    @Right("keeps nothing but what it was told, and works out each answer from that")
    static final class Lazy extends Base {
        @Override void show(int transaction) {}

        @Override protected void read(NodeId reader, String key, int atLeast) {
            Write latest = null;
            for (int t : here.keySet()) {
                Write write = of(t, key);
                if (write == null) continue;
                if (t == atLeast || write.keys().size() == 1 || complete.getOrDefault(t, Set.of()).size() == enough()) latest = write;
            }
            answer(reader, key, latest);
        }
    }
}
