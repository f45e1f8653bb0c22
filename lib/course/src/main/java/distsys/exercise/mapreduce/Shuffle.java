package distsys.exercise.mapreduce;

import distsys.algo.mapreduce.Job;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.view.Description;
import distsys.see.view.MessagePattern;
import distsys.see.view.Template;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A small run of a learner's job, with one node per task and no master, so that the picture shows only the pairs. */
final class Shuffle {

    /** The last step of a map task that the learner has written. Later ones behave like the defaults in {@link Job}. */
    enum Step { MAP, COMBINE, PARTITION }

    private record Values(String word, List<String> values) {}

    private record Reduce() {}

    static final int PARTS = 2;

    static final Description VIEW = new Description(null, "Each map task has one document, and each reduce task builds one part.",
            new Description.Cards(null, null, null, List.of(row("name", "{name}"), row("text", "{text}"), row("words", "{received.keys}"),
                    row("index", "{index}"))),
            new Description.Messages(List.of(new Description.Rule(MessagePattern.of("Values"), Template.of("{word}: {values}"))),
                    List.of(), List.of(), List.of(), List.of()),
            new Description.Places(List.of(List.of("Mapper"), List.of("Reducer")), Map.of(), List.of(),
                    Map.of("Mapper", "map task", "Reducer", "reduce task")),
            Description.NONE.focus(), List.of());

    private Shuffle() {}

    private static Description.Row row(String label, String value) {
        return new Description.Row(label, Template.of(value));
    }

    static void run(Trial<Job<String>> trial, Map<String, String> documents, Step written) {
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        documents.forEach((name, text) -> nodes.add(() -> new Mapper(trial.make(), name, text, written)));
        for (int part = 0; part < PARTS; part++) nodes.add(() -> new Reducer(trial.make()));
        trial.run(trial.settings(), nodes);
    }

    private static final class Mapper extends Node<Object> {
        private final transient Job<String> job;
        private final transient Step written;
        private final String name, text;

        Mapper(Job<String> job, String name, String text, Step written) {
            this.job = job;
            this.name = name;
            this.text = text;
            this.written = written;
        }

        @Override protected void start() {
            IndexExercise.byWord(job.map(name, text)).forEach((word, all) -> {
                int part = Math.floorMod(written == Step.PARTITION ? job.partition(word, PARTS) : word.hashCode(), PARTS);
                List<String> values = written == Step.MAP ? all : job.combine(word, all);
                send(members().get(size() - PARTS + part), new Values(word, List.copyOf(values)));
            });
        }

        @Override protected void receive(NodeId from, Object message) {}
    }

    private static final class Reducer extends Node<Object> {
        /** Longer than any message takes. */
        private static final Duration ALL_MAPPED = Duration.ofSeconds(1);

        private final transient Job<String> job;
        private final Map<String, List<String>> received = new TreeMap<>(), index = new TreeMap<>();

        Reducer(Job<String> job) {
            this.job = job;
        }

        @Override protected void start() {
            after(ALL_MAPPED, new Reduce());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Values(String word, List<String> values)) {
                received.computeIfAbsent(word, _ -> new ArrayList<>()).addAll(values);
                return;
            }
            received.forEach((word, values) -> index.put(word, List.copyOf(job.reduce(word, new ArrayList<>(values)))));
            index.values().removeIf(List::isEmpty);
        }
    }
}
