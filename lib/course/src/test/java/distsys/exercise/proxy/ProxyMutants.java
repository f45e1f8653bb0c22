package distsys.exercise.proxy;

import distsys.algo.proxy.Forwarder;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong answers to 10-proxy. */
@Mutants(value = "10-proxy", shows = "a store that fails")
final class ProxyMutants {

    private ProxyMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends Forwarder {
        final Map<String, List<NodeId>> waiting = new TreeMap<>();

        @Override protected void asked(NodeId reader, String key) {
            boolean first = !waiting.containsKey(name(key));
            waiting.computeIfAbsent(name(key), _ -> new ArrayList<>()).add(reader);
            if (first) fetch(key);
        }

        String name(String key) {
            return key;
        }

        @Override protected void fetched(String key, String value) {
            for (NodeId reader : waiting.remove(name(key))) answer(reader, key, value);
        }
    }

    @Mutant(value = "asks the store for everybody", fails = "once", hints = {
            "Two readers want the same picture. How many requests does the store need?",
            "Call fetch(key) only if no reader is waiting for this key yet."})
    static final class AsksForAll extends Base {
        @Override protected void asked(NodeId reader, String key) {
            waiting.computeIfAbsent(key, _ -> new ArrayList<>()).add(reader);
            fetch(key);
        }

        @Override protected void fetched(String key, String value) {
            if (waiting.containsKey(key)) super.fetched(key, value);
        }
    }

    @Mutant(value = "has one list for all keys", fails = "right", hints = {
            "The reader got an answer for a key that it had not asked for. What does your list say about the key?",
            "Keep a list of readers for each key."})
    static final class OneList extends Base {
        @Override String name(String key) {
            return "all";
        }
    }

    @Mutant(value = "answers only the first who asked", fails = "all", hints = {
            "Several readers were waiting for the same picture. How many of them did you answer?",
            "In fetched(…), loop over all the readers in the list."})
    static final class OnlyFirst extends Base {
        @Override protected void fetched(String key, String value) {
            answer(waiting.remove(key).getFirst(), key, value);
        }
    }

    @Mutant(value = "leaves the list there when it is answered: who comes later joins it, and waits", fails = "all", hints = {
            "The reader asked just after the store's response had arrived. Does your proxy still think that a request is in flight?",
            "Remove the key from the map when the response arrives: an empty list is still a list."})
    static final class StaleList extends Base {
        @Override protected void fetched(String key, String value) {
            for (NodeId reader : waiting.get(key)) answer(reader, key, value);
            waiting.get(key).clear();
        }
    }

    @Mutant(value = "says nothing when the store has failed", fails = "all", hints = {
            "What does your proxy do if value is null?",
            "Tell all the readers that are waiting: answer(reader, key, null)."})
    static final class Silent extends Base {
        @Override protected void fetched(String key, String value) {
            if (value != null) super.fetched(key, value); else waiting.remove(key);
        }
    }

    @Mutant(value = "asks again until the store succeeds, and tells nobody of the failure", fails = "all", hints = {
            "The store has failed, and the readers are still waiting. Who decides whether to try again?",
            "Do not call fetch(key) in fetched(…). Tell the readers with answer(reader, key, null); they can ask again."})
    static final class TriesAgain extends Base {
        @Override protected void fetched(String key, String value) {
            if (value == null) fetch(key); else super.fetched(key, value);
        }
    }

    @Mutant(value = "remembers one key for each reader", fails = "all", hints = {
            "This reader was waiting for two pictures at the same time. What does your proxy remember about it?",
            "Keep a list of readers for each key, not one key for each reader."})
    static final class OneKeyEach extends Forwarder {
        private final Map<NodeId, String> wants = new TreeMap<>();
        private final Set<String> open = new TreeSet<>();

        @Override protected void asked(NodeId reader, String key) {
            wants.put(reader, key);
            if (open.add(key)) fetch(key);
        }

        @Override protected void fetched(String key, String value) {
            open.remove(key);
            for (NodeId reader : List.copyOf(wants.keySet())) if (wants.remove(reader, key)) answer(reader, key, value);
        }
    }

    @Mutant(value = "keeps the pictures", fails = "right", hints = {
            "The proxy answered without asking the store. Where did it get the picture?",
            "This proxy is no cache: forget the value as soon as the readers that are waiting have it."})
    static final class Caches extends Base {
        private final Map<String, String> pictures = new TreeMap<>();

        @Override protected void asked(NodeId reader, String key) {
            if (pictures.containsKey(key)) answer(reader, key, pictures.get(key)); else super.asked(reader, key);
        }

        @Override protected void fetched(String key, String value) {
            if (value != null) pictures.put(key, value);
            super.fetched(key, value);
        }
    }

    @Mutant(value = "remembers a failure, and tells it to all who come later", fails = "right", hints = {
            "The store failed for an earlier reader. What does that tell you about the next request?",
            "Do not remember a failure: for a reader that comes later, ask the store again."})
    static final class Poisoned extends Base {
        private final Set<String> bad = new TreeSet<>();

        @Override protected void asked(NodeId reader, String key) {
            if (bad.contains(key)) answer(reader, key, null); else super.asked(reader, key);
        }

        @Override protected void fetched(String key, String value) {
            if (value == null) bad.add(key);
            super.fetched(key, value);
        }
    }

    @Mutant(value = "lets at most a thousand readers wait for a key", fails = "all", hints = {
            "How many readers were waiting for this key? Which of them got no answer?",
            "Every reader must get an answer, so the list of waiting readers has no limit."})
    static final class ShortList extends Base {
        @Override protected void asked(NodeId reader, String key) {
            if (waiting.getOrDefault(key, List.of()).size() < 1_000) super.asked(reader, key);
        }
    }

    @Mutant(value = "takes keys that differ only in case for the same", fails = "right", hints = {
            "Compare this key with the others that were asked for. Can your table tell them apart?",
            "Use the key exactly as it is."})
    static final class IgnoresCase extends Base {
        @Override String name(String key) {
            return key.toLowerCase(Locale.ROOT);
        }
    }

    @Mutant(value = "stops asking the store after twenty failures in a row", fails = "right", hints = {
            "The store had failed many times. Did your proxy ask it for this reader?",
            "Ask the store again for each reader that comes later, however often it has failed."})
    static final class Breaker extends Base {
        private int failures;

        @Override protected void asked(NodeId reader, String key) {
            if (failures >= 20) answer(reader, key, null); else super.asked(reader, key);
        }

        @Override protected void fetched(String key, String value) {
            failures = value == null ? failures + 1 : 0;
            super.fetched(key, value);
        }
    }

    @Mutant(value = "asks again if the store has not responded within a minute", fails = "once", hints = {
            "Look at the time between the two requests. Had the store responded to the first?",
            "A request is in flight until fetched(…) is called, however long that takes."})
    static final class Impatient extends Base {
        private final Map<String, Long> since = new TreeMap<>();

        @Override protected void asked(NodeId reader, String key) {
            if (!waiting.containsKey(key)) since.put(key, now().toSeconds());
            else if (now().toSeconds() - since.get(key) > 60) fetch(key);
            super.asked(reader, key);
        }

        @Override protected void fetched(String key, String value) {
            if (waiting.containsKey(key)) super.fetched(key, value);
        }
    }
}
