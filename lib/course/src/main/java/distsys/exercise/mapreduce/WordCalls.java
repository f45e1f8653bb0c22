package distsys.exercise.mapreduce;

import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** The calls that handled each word, so that a wrong entry of the index can be followed from map to reduce. */
final class WordCalls {

    /** A table has room for map and combine on three documents, and for reduce. */
    private static final int MOST = 7;

    private record Call(long number, String method, int values) {}

    private final Trial<?> trial;
    private final Map<String, List<Call>> byWord = new HashMap<>();

    WordCalls(Trial<?> trial) {
        this.trial = trial;
    }

    /** Notes the latest call, which was map, under the words of its text and those that it returned. */
    void mapped(String text, Map<String, List<String>> values) {
        if (!trial.isIllustrated()) return;
        var words = new HashSet<>(List.of(text.split(" ")));
        words.addAll(values.keySet());
        for (String word : words) returned("map", word, values.getOrDefault(word, List.of()));
    }

    /** Notes the latest call, but only in a repeat for display: the verdict does not need it. */
    void returned(String method, String word, List<String> values) {
        if (!trial.isIllustrated()) return;
        byWord.computeIfAbsent(word, _ -> new ArrayList<>()).add(new Call(trial.lastCall(), method, values.size()));
    }

    Violation explain(Violation wrong, String word, List<String> expected) {
        List<Call> calls = byWord.getOrDefault(word, List.of());
        if (calls.isEmpty()) return wrong;
        Violation told = wrong;
        for (Call call : calls.subList(Math.max(0, calls.size() - MOST), calls.size())) {
            String values = call.values == 1 ? "1 value" : call.values + " values";
            told = told.becauseOfCall(call.number, "For “" + word + "”, " + call.method + " returned " + values + ".");
        }
        String entry = expected.size() > MOST ? expected.size() + " names" : expected.toString();
        return told.becauseOfCall(calls.getLast().number,
                expected.isEmpty() ? "That word is in fewer than two documents." : "Its entry in the index should have " + entry + ".");
    }
}
