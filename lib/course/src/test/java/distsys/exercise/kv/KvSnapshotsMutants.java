package distsys.exercise.kv;

import distsys.algo.replica.Calls.Done;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Stores that lose something in a snapshot, or put too much into it. */
@Mutants(value = "60-kv-snapshots", mechanical = false, seeds = 100)
final class KvSnapshotsMutants {

    private static final String DIFFERS = "Compare a server after restore(…) with the one that took the snapshot. What is different?";
    private static final String GROWS = "Which part of your snapshot grows with every request?";
    private static final String OWN_RAFT = "On a Raft of your own, the log grows until you override compact(…): lab 46, part D.";

    private KvSnapshotsMutants() {}

    @Mutant(value = "leaves the last replies out of its snapshot", fails = "kept", hints = {
            DIFFERS,
            "A client repeats a request that is in the snapshot. Put each client's last number and reply into it, too."})
    static class ForgetsWhomItAnswered extends RightStore {
        @Override protected Object snapshot() {
            return new All(Map.copyOf(data), Map.of());
        }
    }

    @Mutant(value = "restores the last replies, but not the data", fails = "kept", hints = {
            DIFFERS,
            "The log before a snapshot is gone. restore(…) must bring back all keys and values."})
    static class ForgetsTheData extends RightStore {
        @Override protected void restore(Object snapshot) {
            last.putAll(((All) snapshot).last());
        }
    }

    @Mutant(value = "takes over a snapshot only if it has no data yet", fails = "kept", hints = {
            DIFFERS,
            "restore(…) is also called on a server that has fallen behind. Replace everything that it has."})
    static class RestoresOnce extends RightStore {
        @Override protected void restore(Object snapshot) {
            if (data.isEmpty()) super.restore(snapshot);
        }
    }

    @Mutant(value = "returns its own maps, which change with the next command", fails = "kept", hints = {
            "What happens to a snapshot when the next command is applied?",
            "Copy your maps, both in snapshot() and in restore(…)."})
    static class GivesItsOwnMaps extends RightStore {
        @Override protected Object snapshot() {
            return new All(data, last);
        }
    }

    @Mutant(value = "keeps every reply that it has ever sent", fails = "small", hints = {
            GROWS,
            "A client has one open request at a time, so its last reply is enough.",
            OWN_RAFT})
    static class KeepsAllAnswers extends RightStore {
        record More(All all, List<Last> answers) {}

        final List<Last> answers = new ArrayList<>();

        @Override protected void applied(int index, Object command) {
            super.applied(index, command);
            if (command instanceof Wanted wanted) answers.add(last.get(wanted.client()));
        }

        @Override protected Object snapshot() {
            return new More((All) super.snapshot(), List.copyOf(answers));
        }

        @Override protected void restore(Object snapshot) {
            More more = (More) snapshot;
            super.restore(more.all());
            answers.clear();
            answers.addAll(more.answers());
        }
    }

    @Mutant(value = "puts all commands into its snapshot, and executes them again", fails = "small", hints = {
            GROWS,
            "A snapshot holds the state that the commands have led to, not the commands.",
            OWN_RAFT})
    static class KeepsAllCommands extends RightStore {
        final List<Object> commands = new ArrayList<>();

        @Override protected void applied(int index, Object command) {
            commands.add(command);
            super.applied(index, command);
        }

        @Override protected Object snapshot() {
            return List.copyOf(commands);
        }

        @Override protected void restore(Object snapshot) {
            super.restore(new All(Map.of(), Map.<NodeId, Last>of()));
            commands.clear();
            for (Object command : (List<?>) snapshot) applied(0, command);
        }
    }

    @Mutant(value = "has no snapshot", fails = "small", hints = {
            "What does your snapshot() return?",
            "Override snapshot() and restore(…). A record with copies of your maps will do."})
    static class HasNone extends RightStore {
        @Override protected Object snapshot() {
            return null;
        }
    }

    @Mutant(value = "keeps its own older replies when it takes over a snapshot", fails = "kept", hints = {
            DIFFERS,
            "restore(…) is also called on a server that has fallen behind. Replace everything that it has."})
    static class KeepsOlderAnswers extends RightStore {
        @Override protected void restore(Object snapshot) {
            data.putAll(((All) snapshot).data());
            ((All) snapshot).last().forEach(last::putIfAbsent);
        }

        @Override void answer(Wanted asked, Wanted done) {
            reply(done);
        }
    }

    @Mutant(value = "restores the numbers of the last requests, but not their answers", fails = "kept", hints = {
            DIFFERS,
            "A client's last request may have been a Get. If it is repeated, the client still needs a Value."})
    static class ForgetsTheAnswers extends RightStore {
        @Override protected void restore(Object snapshot) {
            super.restore(snapshot);
            last.replaceAll((_, one) -> new Last(one.number(), new Done()));
        }
    }

    @Mutant(value = "separates values by commas, and so cuts a value that contains one", fails = "kept", hints = {
            DIFFERS,
            "A value can contain any character. Keep the data as a map, not as one text with separators."})
    static class JoinsTexts extends RightStore {
        @Override protected void restore(Object snapshot) {
            super.restore(snapshot);
            data.replaceAll((_, value) -> value.split(",", -1)[0]);
        }
    }

    @Mutant(value = "keeps the reply to every Get", fails = "small", hints = {
            GROWS,
            "A client has one open request at a time, so its last reply is enough, for a Get too.",
            OWN_RAFT})
    static class KeepsAllReads extends KeepsAllAnswers {
        @Override protected void applied(int index, Object command) {
            super.applied(index, command);
            answers.removeIf(one -> one.answer() instanceof Done);
        }
    }

    @Mutant(value = "separates values by a character that it takes to be rare", fails = "kept", hints = {
            DIFFERS,
            "A value can contain any character. Keep the data as a map, not as one text with separators."})
    static class TrustsARareCharacter extends RightStore {
        @Override protected void restore(Object snapshot) {
            super.restore(snapshot);
            data.replaceAll((_, value) -> value.split("\0", -1)[0]);
        }
    }

    @Mutant(value = "encodes its values in one byte per character", fails = "kept", hints = {
            DIFFERS,
            "A value can contain any character. Keep the data as a map, not as one text with separators."})
    static class OneBytePerCharacter extends RightStore {
        @Override protected void restore(Object snapshot) {
            super.restore(snapshot);
            data.replaceAll((_, value) -> value.replaceAll("[^\\x00-\\xFF]", "?"));
        }
    }

    @Mutant(value = "puts the replies of only a hundred clients into its snapshot", fails = "kept", hints = {
            DIFFERS,
            "Any client may repeat its last request at any later time. Put the last reply of every client into the snapshot."})
    static class AHundredReplies extends RightStore {
        @Override protected Object snapshot() {
            var some = new TreeMap<>(last);
            while (some.size() > 100) some.pollFirstEntry();
            return new All(Map.copyOf(data), Map.copyOf(some));
        }
    }
}
