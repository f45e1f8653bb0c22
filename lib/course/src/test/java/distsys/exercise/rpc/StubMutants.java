package distsys.exercise.rpc;

import distsys.algo.rpc.Stub;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Wrong answers to 13-once. */
@Mutants(value = "13-once", shows = "a copy whose answer has been received")
final class StubMutants {

    private StubMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base implements Stub {
        final Map<String, TreeMap<Integer, Object>> answers = new TreeMap<>();
        final Map<String, Integer> forgotten = new TreeMap<>();

        @Override public Object handle(String client, int number, int heard, Supplier<Object> work) {
            var mine = answers.computeIfAbsent(name(client), _ -> new TreeMap<>());
            forgotten.merge(name(client), upTo(heard, number), this::later);
            forget(mine, forgotten.get(name(client)));
            if (isOld(number, forgotten.get(name(client)))) return null;
            return answer(mine, number, work);
        }

        Object answer(TreeMap<Integer, Object> mine, int number, Supplier<Object> work) {
            if (!mine.containsKey(number)) mine.put(number, work.get());
            return mine.get(number);
        }

        int later(int before, int heard) {
            return Math.max(before, heard);
        }

        String name(String client) {
            return client;
        }

        int upTo(int heard, int number) {
            return heard;
        }

        void forget(TreeMap<Integer, Object> mine, int upTo) {
            mine.headMap(upTo, true).clear();
        }

        boolean isOld(int number, int last) {
            return number <= last;
        }

        @Override public int remembered() {
            return answers.values().stream().mapToInt(TreeMap::size).sum();
        }
    }

    @Mutant(value = "looks at the number only, not at who asks", fails = "same", hints = {
            "Two clients sent a request with the same number. Is it the same request?",
            "Each client counts for itself: keep a table of answers for each client."})
    static final class NumberOnly extends Base {
        @Override String name(String client) {
            return "anybody";
        }
    }

    @Mutant(value = "has no table", fails = "once", hints = {
            "The same request arrived twice. How can your stub know that it has already carried it out?",
            "Store the answer under the client and the number, and call work.get() only if there is none yet."})
    static final class NoTable extends Base {
        @Override public Object handle(String client, int number, int heard, Supplier<Object> work) {
            return work.get();
        }
    }

    @Mutant(value = "does a late copy again whose answer is forgotten", fails = "same", hints = {
            "This copy is late: its client received the answer long ago. How can you tell, although the answer is forgotten?",
            "Remember for each client the greatest heard of all its copies. A request up to that number has been carried out."})
    static final class Forgetful extends Base {
        @Override boolean isOld(int number, int last) {
            return false;
        }
    }

    @Mutant(value = "does a request again if its answer was null", fails = "once", hints = {
            "Which answer did this request get the first time?",
            "get(…) and computeIfAbsent(…) take a stored null for no entry. Ask containsKey(number)."})
    static final class NullAgain extends Base {
        @Override Object answer(TreeMap<Integer, Object> mine, int number, Supplier<Object> work) {
            return mine.computeIfAbsent(number, _ -> work.get());
        }
    }

    @Mutant(value = "believes the last copy, not the greatest heard", fails = "same", hints = {
            "This copy is late: its client received the answer long ago. How can you tell, although the answer is forgotten?",
            "Remember for each client the greatest heard of all its copies. A request up to that number has been carried out."})
    static final class LastHeard extends Base {
        @Override int later(int before, int heard) {
            return heard;
        }
    }

    @Mutant(value = "puts client and number together to one text", fails = "same", hints = {
            "This request got the answer to another one. Under which keys does your table hold the two?",
            "\"Bob2\" + 1 equals \"Bob\" + 21. Use a table for each client, or a record with both."})
    static final class OneText implements Stub {
        private final Map<String, Object> answers = new TreeMap<>();
        private final Map<String, Integer> forgotten = new TreeMap<>();

        @Override public Object handle(String client, int number, int heard, Supplier<Object> work) {
            int before = forgotten.getOrDefault(client, 0);
            for (int old = before + 1; old <= heard; old++) answers.remove(client + old);
            forgotten.put(client, Math.max(before, heard));
            if (number <= forgotten.get(client)) return null;
            if (!answers.containsKey(client + number)) answers.put(client + number, work.get());
            return answers.get(client + number);
        }

        @Override public int remembered() {
            return answers.size();
        }
    }

    @Mutant(value = "keeps the last answer that was received, and gives it to a late copy", fails = "same", hints = {
            "The client has received this answer. What does the text ask you to return?",
            "Return null up to the greatest heard, that number included. headMap(heard) leaves it out; headMap(heard, true) does not."})
    static final class AnswersLate extends Base {
        @Override void forget(TreeMap<Integer, Object> mine, int upTo) {
            mine.headMap(upTo).clear();
        }

        @Override boolean isOld(int number, int last) {
            return number < last;
        }
    }

    @Mutant(value = "counts the clients, not the answers", fails = "forgets", hints = {
            "How many answers are in your tables now, and what does remembered() return?",
            "Add up the sizes of all the clients' tables."})
    static final class CountsClients extends Base {
        @Override public int remembered() {
            return answers.size();
        }
    }

    @Mutant(value = "takes a request for old when a later one has come", fails = "same", hints = {
            "A later request has overtaken this one. Has this one been carried out?",
            "Only heard tells you which requests are finished, not the greatest number that has arrived."})
    static final class LaterWins extends Base {
        @Override int upTo(int heard, int number) {
            return number - 1;
        }
    }

    @Mutant(value = "answers only the first copy", fails = "same", hints = {
            "The answer was lost, so the client asked again. What does it get the second time?",
            "Return the stored answer to every copy."})
    static final class FirstOnly extends Base {
        @Override public Object handle(String client, int number, int heard, Supplier<Object> work) {
            boolean known = answers.containsKey(client) && answers.get(client).containsKey(number);
            Object answer = super.handle(client, number, heard, work);
            return known ? null : answer;
        }
    }

    @Mutant(value = "forgets nothing", fails = "forgets", hints = {
            "Which answers will the client never ask for again?",
            "Delete the client's answers up to heard: mine.headMap(heard, true).clear()."})
    static final class Keeps extends Base {
        @Override void forget(TreeMap<Integer, Object> mine, int upTo) {}
    }

    @Mutant(value = "keeps the answer to request heard itself", fails = "forgets", hints = {
            "Which answers will the client never ask for again?",
            "Delete the client's answers up to heard, that number included: mine.headMap(heard, true).clear()."})
    static final class KeepsOne extends Base {
        @Override void forget(TreeMap<Integer, Object> mine, int upTo) {
            mine.headMap(upTo).clear();
        }
    }

    @Mutant(value = "keeps only the latest hundred answers of a client", fails = "once", hints = {
            "This request has arrived before. Why did your stub not find its answer?",
            "Only heard tells you that an answer may go. Until then, keep it, however many others there are."})
    static final class Latest extends Base {
        @Override void forget(TreeMap<Integer, Object> mine, int upTo) {
            super.forget(mine, upTo);
            if (mine.size() > 100) mine.pollFirstEntry();
        }
    }

    @Mutant(value = "compares the names of clients with ==", fails = "once", hints = {
            "The same request arrived twice. How can your stub know that it has already carried it out?",
            "Equal names, or equal Integers, need not be the same object. Compare them with equals(…), or use them as keys of a map."})
    static final class SameObject extends Base {
        private final Map<String, String> names = new IdentityHashMap<>();

        @Override String name(String client) {
            return names.computeIfAbsent(client, _ -> client + " " + names.size());
        }
    }

    @Mutant(value = "knows only the latest thousand clients", fails = "once", hints = {
            "Many other clients asked between the two copies. What did your stub still know about this one?",
            "A copy can arrive at any time. Never drop a client; forget only what heard allows."})
    static final class FewClients extends Base {
        private final LinkedHashSet<String> clients = new LinkedHashSet<>();

        @Override public Object handle(String client, int number, int heard, Supplier<Object> work) {
            clients.addLast(client);
            if (clients.size() > 1_000) answers.remove(clients.removeFirst());
            return super.handle(client, number, heard, work);
        }
    }

    @Mutant(value = "tells clients apart by the hash codes of their names", fails = "same", hints = {
            "Whose answer did this client get? Can your table tell the two names apart?",
            "Different names can have the same hash code. Use the name itself as the key."})
    static final class ByHashCode extends Base {
        @Override String name(String client) {
            return String.valueOf(client.hashCode());
        }
    }

    @Mutant(value = "forgets at most 500 answers per call", fails = "forgets", hints = {
            "How far did heard move with the last request, and how many answers did your stub drop?",
            "Forget all the answers up to heard right away, however many there are."})
    static final class ForgetsSlowly extends Base {
        @Override void forget(TreeMap<Integer, Object> mine, int upTo) {
            for (int i = 0; i < 500 && !mine.headMap(upTo, true).isEmpty(); i++) mine.pollFirstEntry();
        }
    }

    // These break one rule of a stage each.

    static final class ForgetsOnlyHeard extends Base {
        @Override void forget(TreeMap<Integer, Object> mine, int upTo) {
            mine.remove(upTo);
        }
    }

    static final class ForgetsForAll extends Base {
        @Override void forget(TreeMap<Integer, Object> mine, int upTo) {
            answers.values().forEach(theirs -> super.forget(theirs, upTo));
        }
    }

    static final class StoresLate extends Base {
        @Override public Object handle(String client, int number, int heard, Supplier<Object> work) {
            Object answer = super.handle(client, number, heard, work);
            answers.get(client).put(number, answer);
            return answer;
        }
    }

    static final class RefusesLate extends Base {
        @Override public Object handle(String client, int number, int heard, Supplier<Object> work) {
            Object answer = super.handle(client, number, heard, work);
            return number <= forgotten.get(client) ? "too late" : answer;
        }
    }
}
