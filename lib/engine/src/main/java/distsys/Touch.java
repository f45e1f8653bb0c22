package distsys;

import distsys.model.Copyable;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.see.Shown;
import distsys.see.SpaceTime;
import distsys.see.touch.Experiment;
import distsys.see.touch.Touchable;
import distsys.see.view.Vocabulary;
import distsys.trace.Canon;
import distsys.trace.Event;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A run's diagram in which a reader can lose, delay and duplicate messages, and crash, pause and isolate nodes. Each change runs the
 * program again with the same seed, and the picture shows what differs. Without a kernel it is the ordinary diagram. Each method gives a
 * new one: {@code run.touch().check("all or nothing", r -> !torn(r.nodes()))}.
 *
 * <p>Each change makes a branch, which the reader can name and return to. A run can have up to 50
 * changes. A change remembers its message as "the second {@code Vote} from bankB to shop", so it
 * stays with that message when other changes renumber the events. If a sender crashes in the middle
 * of a handler that had more to send or sync, it loses the writes that it has not synced.
 *
 * <p>A changed run that does not end is stopped after twice as many deliveries and timers as the
 * original had, or after 500 if that is more.
 *
 * <p>In an {@linkplain Exploration#touch explorer's counterexample}, a step counts as one
 * millisecond. Each message and timer takes as many steps as it did there, and a new message takes
 * one. Whatever was still pending at the end comes afterwards, and so do new timers. Such a run is
 * stopped after twice the counterexample's length plus 60 events.
 *
 * @param <N> the class of the run's nodes
 */
public final class Touch<N extends Node<?>> extends Copyable<Touch<N>> implements Shown {

    private final Run<N> run;
    private final String java;
    private SpaceTime picture, labelled;
    private UnaryOperator<String> words = UnaryOperator.identity();
    private boolean hasLabels;
    private String title = "";
    private Duration from = Duration.ZERO, to = Duration.ZERO;
    private Set<String> hidden = Set.of();
    private List<String> fields = List.of();
    private Map<String, Predicate<Run<N>>> checks = Map.of();
    private Map<String, Function<Run<N>, ?>> measures = Map.of();

    /** @param java the calls that lead from what has {@code touch()} to the run */
    Touch(Run<N> run, SpaceTime picture, String java) {
        String refusal = Touchable.refusal(run.trace());
        if (!refusal.isEmpty()) throw new IllegalArgumentException(refusal);
        this.run = run;
        this.picture = picture;
        this.java = java;
    }

    @Override protected void clearCaches() {
        labelled = null;
    }

    /** What the reader should look for. It stays when the run is changed, so a question suits better than a finding. */
    public Touch<N> title(String question) {
        return with(t -> {
            t.title = question;
            t.picture = picture.title(question);
        });
    }

    /** The part that is in view at first. */
    public Touch<N> between(Duration begin, Duration end) {
        return with(t -> {
            t.picture = picture.between(begin, end);
            t.from = begin;
            t.to = end;
        });
    }

    /**
     * Leaves messages and timers of these types out of the picture, such as {@code "Heartbeat"}.
     * They still happen. {@code "LogLine"} hides what nodes say.
     */
    public Touch<N> hide(String... types) {
        var all = new TreeSet<>(hidden);
        all.addAll(List.of(types));
        return with(t -> {
            t.hidden = all;
            t.picture = picture.without(e -> all.contains(e.type()));
        });
    }

    /**
     * Labels the arrows of these messages, as {@link ClusterView#label} does: {@code label("Reply", "reads {value}")}. The first label that
     * matches is used, in changed runs too.
     *
     * @throws IllegalArgumentException if the type or a field is misspelled
     */
    public Touch<N> label(String messages, String template) {
        return saying(new Vocabulary(run.trace(), ClusterView.declared(run.nodes())).label(messages, template));
    }

    /** Labels the messages that have no label yet. {@code label} is given the message's text, such as {@code Vote(step=0, value=1)}. */
    public Touch<N> saying(UnaryOperator<String> label) {
        return with(t -> {
            t.hasLabels = true;
            t.words = message -> {
                String earlier = words.apply(message);
                return earlier.equals(message) ? label.apply(message) : earlier;
            };
        });
    }

    /** Labels are applied last, because {@link #hide} needs the messages' types. */
    private SpaceTime labelled() {
        if (labelled == null) labelled = hasLabels ? picture.saying(words) : picture.withArguments();
        return labelled;
    }

    /**
     * Shows the final values of these fields below the picture. Otherwise it shows all that a change has affected.
     *
     * @throws IllegalArgumentException if no node has one of them, naming the fields there are
     */
    public Touch<N> fields(String... names) {
        return with(t -> {
            t.picture = picture.fields(names);
            t.fields = List.of(names);
        });
    }

    /** Says of each run, once it has ended, whether this holds. What the cluster claims with {@code always} is shown without it. */
    public Touch<N> check(String claim, Predicate<Run<N>> holds) {
        return with(t -> t.checks = ClusterView.and(checks, claim, holds));
    }

    /** Shows this value of each run below the picture: {@code measure("messages", r -> r.sent())}. */
    public Touch<N> measure(String name, Function<Run<N>, ?> value) {
        return with(t -> t.measures = ClusterView.and(measures, name, value));
    }

    private Experiment.Result repeat(List<Fault> changes, boolean withFields) {
        Run<N> changed = run.changed(changes, withFields);
        Map<String, Boolean> claims = changed.claims();
        checks.forEach((claim, holds) -> claims.put(claim, asked(changed, holds::test, _ -> null)));
        var values = new LinkedHashMap<String, String>();
        measures.forEach((name, value) -> values.put(name, asked(changed, r -> String.valueOf(value.apply(r)), String::valueOf)));
        Map<String, String> states = Experiment.states(changed.trace(), index -> fieldsOf(changed, index));
        if (!fields.isEmpty()) {
            states.forEach((label, value) -> {
                if (label.contains(": ") && fields.contains(label.substring(label.indexOf(": ") + 2))) values.put(label, value);
            });
            states.keySet().removeIf(label -> label.contains(": "));
        }
        return new Experiment.Result(changed.trace(), changed.failure(), Event.NONE, changed.isCutShort(), claims, values, states);
    }

    /** After a change, what a check takes for granted may be missing; the picture is worth showing all the same. */
    private <T> T asked(Run<N> of, Function<Run<N>, T> question, Function<RuntimeException, T> otherwise) {
        try {
            return question.apply(of);
        } catch (RuntimeException e) {
            return otherwise.apply(e);
        }
    }

    private Map<String, String> fieldsOf(Run<N> of, int index) {
        return index >= of.nodes().size() || of.node(index) == null ? Map.of() : asked(of, r -> Canon.fields(r.node(index)), _ -> Map.of());
    }

    @Override public String text() {
        return labelled().text();
    }

    @Override public String html() {
        if (picture.isBlank()) return picture.html();
        List<String> classes = run.nodes().stream().map(node -> node == null ? "" : node.getClass().getSimpleName()).toList();
        var look = new Touchable.Look(title, from.toNanos(), to.toNanos(), hidden, java, "");
        return new Touchable(this::repeat, look, words).offer(text() + checks.keySet() + measures.keySet() + classes, labelled().html());
    }

    @Override public String svg() {
        return labelled().svg();
    }

    @Override public byte[] png() {
        return labelled().png();
    }

    @Override public String toString() {
        return text();
    }
}
