package distsys.exercise.mapreduce;

import distsys.algo.mapreduce.Job;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks: the requirements of {@link IndexExercise} on three short documents, followed by a {@link Shuffle} to watch. */
final class IndexStages {

    private static final Map<String, String> DOCUMENTS = new TreeMap<>(Map.of("atlas", "ant ten", "diary", "tea ant tea",
            "poems", "bee tea bee"));

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow one word by hand. Which pairs should `map` return for it, and which values does `reduce` then get?",
            "The key is what must come together: the word. The value is the document's name. A word that occurs twice in one "
                    + "document gives `reduce` that name twice, but is still in only one document.",
            "In `map`, split the text at spaces and return `new Pair<>(word, name)` for each word. In `reduce`, put the names "
                    + "in a `TreeSet`; return them as a list if there are at least two, and otherwise `List.of()`."})
    @DisplayName("The index of three short documents is right")
    void smallIndex(Trials<Job<String>> trials) {
        trials.each(trial -> {
            IndexExercise.index(trial, DOCUMENTS);
            Shuffle.run(trial, DOCUMENTS, Shuffle.Step.MAP);
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "The diary contains “tea” twice. What does `combine` get for that word, and what does the reduce task need to "
                    + "know?",
            "A combiner sees only one document. It may remove duplicates, but cannot know whether other documents have the "
                    + "word.",
            "Return each distinct name once from `combine`, even if there is only one. Leave words out only in `reduce`."})
    @DisplayName("With the combiner, their index is the same and no pair is sent twice")
    void smallCombined(Trials<Job<String>> trials) {
        trials.each(trial -> {
            IndexExercise.combined(trial, DOCUMENTS);
            Shuffle.run(trial, DOCUMENTS, Shuffle.Step.COMBINE);
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "With two parts, which numbers may `partition` return?",
            "The result must be between 0 and `parts - 1`, and depend only on the first letter and on `parts`.",
            "A `char` is a number that is never negative. Take the word's first one modulo `parts`."})
    @DisplayName("Each of their words goes to a part that exists")
    void smallPartitioned(Trials<Job<String>> trials) {
        trials.each(trial -> {
            for (String word : String.join(" ", DOCUMENTS.values()).split(" ")) IndexExercise.part(trial.make(), word, Shuffle.PARTS);
            Shuffle.run(trial, DOCUMENTS, Shuffle.Step.PARTITION);
        });
    }
}
