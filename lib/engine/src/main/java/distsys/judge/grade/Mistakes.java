package distsys.judge.grade;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * How the known wrong answers to an exercise behave in the check that learners run, and the hints for each of them. A learner's answer gets
 * the hints of the wrong answer that it behaves like. {@code ./course test TOPIC --rewrite} writes the file, {@code ID.mistakes} beside the
 * exercise's class, from the mutants among the tests.
 *
 * @param runs  that the check makes besides its seeds, because a mutant fails only on one of them
 * @param known the wrong answers
 */
public record Mistakes(List<Told> runs, List<Mistake> known) {

    /**
     * A wrong answer.
     *
     * @param name     its class
     * @param fails    the property that is meant to find it
     * @param hints    from a nudge to nearly the answer
     * @param outcomes by property: what came of each run, as {@link Outcomes} writes it
     */
    public record Mistake(String name, String fails, List<String> hints, Map<String, String> outcomes) {}

    /** Below this likeness an answer does not resemble a mistake at all. */
    private static final double LIKE = 0.6;
    /** Below this likeness a mistake's hints are not shown. Unrelated bugs that fail every run in the same way already reach 0.7. */
    private static final double FITS = 0.95;
    /** By so much a mistake must be more like the answer than any other mistake that has other hints. */
    private static final double LEAD = 0.05;

    /** What is known of this exercise; nothing is known of one that has no such file. */
    public static Mistakes of(Exercise exercise) {
        try (InputStream in = exercise.getClass().getResourceAsStream(exercise.id() + ".mistakes")) {
            return read(in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads what {@link #text()} wrote. */
    public static Mistakes read(String text) {
        var runs = new ArrayList<Told>();
        var known = new ArrayList<Mistake>();
        for (String line : text.lines().toList()) {
            String[] words = line.split(" ", 4);
            switch (words[0]) {
                case "run" -> runs.add(new Told(Long.parseLong(words[1]), Integer.parseInt(words[2]), Integer.parseInt(words[3])));
                case "mistake" -> known.add(new Mistake(words[1], words[2], new ArrayList<>(), new HashMap<>()));
                case "hint" -> known.getLast().hints().add(line.substring("hint ".length()));
                case "on" -> known.getLast().outcomes().put(words[1], words[2]);
                default -> { }                                                      // a comment, or an empty line
            }
        }
        return new Mistakes(List.copyOf(runs), List.copyOf(known));
    }

    /** The file. */
    public String text() {
        var out = new StringBuilder("# How wrong answers behave in the visible check. ./course test TOPIC --rewrite writes this file.\n");
        for (Told run : runs) {
            out.append("run ").append(run.seed()).append(' ').append(run.size()).append(' ').append(run.length()).append('\n');
        }
        for (Mistake m : known) {
            out.append("\nmistake ").append(m.name()).append(' ').append(m.fails()).append('\n');
            m.hints().forEach(hint -> out.append("hint ").append(hint).append('\n'));
            m.outcomes().entrySet().stream().sorted(Map.Entry.comparingByKey())
                    .forEach(e -> out.append("on ").append(e.getKey()).append(' ').append(e.getValue()).append('\n'));
        }
        return out.toString();
    }

    /** What an answer did, for comparison: by property, each that failed at least once. */
    public static Map<String, String> outcomes(List<Finding> findings) {
        var outcomes = new HashMap<String, String>();
        for (Finding f : findings) if (f.failed() > 0) outcomes.put(f.key(), f.outcomes());
        return outcomes;
    }

    /**
     * The known mistake that an answer with these findings behaves like, for the property that is told; null if it behaves like none, or
     * like several that call for different hints. An answer with several mistakes is like none of them as a whole: then only the runs of
     * that property are compared. Takes time in proportion to the number of mistakes and runs.
     */
    public Mistake like(List<Finding> findings, String told) {
        Map<String, String> answer = outcomes(findings);
        List<Mistake> candidates = known.stream().filter(m -> m.outcomes().containsKey(told)).toList();
        if (candidates.isEmpty()) return null;
        boolean any = candidates.stream().anyMatch(m -> Outcomes.likeness(answer, m.outcomes()) >= LIKE);
        return any ? likest(candidates, m -> Outcomes.likeness(answer, m.outcomes()))
                : likest(candidates, m -> Outcomes.likeness(Map.of(told, answer.get(told)), Map.of(told, m.outcomes().get(told))));
    }

    /**
     * The known mistake whose hints fit this failure, or null. It must be meant for this property, show this kind of violation, and behave
     * almost exactly like the answer, on this property and overall. A check with fewer runs, such as a stage's, is too little evidence.
     *
     * @param id of the failure's violation
     */
    Mistake fitting(List<Finding> findings, Finding failure, String id) {
        String key = failure.key();
        Map<String, String> answer = outcomes(findings);
        Mistake nearest = answer.containsKey(key) ? like(findings, key) : null;
        if (nearest == null) return null;
        return known.stream().filter(m -> m.hints().equals(nearest.hints()) && m.fails().equals(key)).filter(m -> {
            String recorded = m.outcomes().getOrDefault(key, "");
            return Outcomes.shows(recorded, id) && Outcomes.runs(failure.outcomes()) >= Outcomes.runs(recorded)
                    && Outcomes.likeness(Map.of(key, failure.outcomes()), Map.of(key, recorded)) >= FITS
                    && Outcomes.likeness(answer, m.outcomes()) >= FITS;
        }).findFirst().orElse(null);
    }

    private static Mistake likest(List<Mistake> candidates, ToDoubleFunction<Mistake> like) {
        Mistake best = null;
        double most = 0, next = 0;
        for (Mistake m : candidates) {
            double likeness = like.applyAsDouble(m);
            if (best != null && m.hints().equals(best.hints())) {
                most = Math.max(most, likeness);
            } else if (likeness > most) {
                next = most;
                most = likeness;
                best = m;
            } else {
                next = Math.max(next, likeness);
            }
        }
        return best == null || most < LIKE || most - next < LEAD || best.hints().isEmpty() ? null : best;
    }
}
