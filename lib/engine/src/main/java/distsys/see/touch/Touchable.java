package distsys.see.touch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.SpaceTime;
import distsys.see.cast.CastRun;
import distsys.see.cast.Casting;
import distsys.see.cast.Hints;
import distsys.see.html.Scripts;
import distsys.see.spacetime.FaultsJson;
import distsys.see.text.Json;
import distsys.see.touch.Branches.Branch;
import distsys.see.touch.Experiment.Result;
import distsys.trace.Event;
import distsys.trace.Plural;
import distsys.trace.Trace;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Answers for one run that a reader can change. A question lists all changes since the run as it was, so no answer depends on another. */
public final class Touchable implements Responders.Responder {

    /** Beyond these, an answer would take too long to wait for, and the picture could not be read. */
    public static final int MOST_EVENTS = 20_000, MOST_NODES = 100;
    private static final int MOST_ROWS = 12, LONGEST_VALUE = 200;

    /**
     * How the run is presented.
     *
     * @param from   where the picture begins, in nanoseconds
     * @param to     where it ends; not after {@code from} if the page should choose
     * @param hidden types of messages and timers that are not drawn
     * @param java   the calls that precede those of the changes; null if the run cannot be made in a cell
     * @param opener the label of a button that opens it; empty if it is open from the start, in place of the output's picture
     */
    public record Look(String title, long from, long to, Set<String> hidden, String java, String opener) {}

    private final Experiment experiment;
    private final Look look;
    private final Branches branches;
    private final UnaryOperator<String> words;

    public Touchable(Experiment experiment, Look look) {
        this(experiment, look, UnaryOperator.identity());
    }

    /** @param words gives a message's label, or the message itself if it has none */
    public Touchable(Experiment experiment, Look look, UnaryOperator<String> words) {
        this.words = words;
        this.experiment = experiment;
        this.look = look;
        branches = new Branches(experiment, false);
    }

    /** Why this run is too large to touch; empty if it is not. */
    public static String refusal(Trace trace) {
        if (trace.nodes().size() > MOST_NODES) {
            return "a run to touch has at most " + MOST_NODES + " nodes, and this one has " + Plural.number(trace.nodes().size());
        }
        return trace.total() <= MOST_EVENTS ? "" : "a run to touch has at most " + Plural.number(MOST_EVENTS) + " events, and this one has "
                + Plural.number(trace.total()) + "; end it earlier";
    }

    /** Makes it known, and returns the output's HTML. {@code identity} tells it from other runs, and is the same in every build. */
    public String offer(String identity, String picture) {
        String name = Responders.nameInCell("touch", identity);
        Responders.register(name, this);
        return Responders.element(name, "change this run", picture);
    }

    /** Makes it known, for an {@link #opener} with the same identity. */
    public void register(String identity) {
        Responders.register(name(identity), this);
    }

    /** An empty element, in which a button appears if a run with this identity has been registered. */
    public static String opener(String identity) {
        return Responders.element(name(identity), "", "");
    }

    private static String name(String identity) {
        return Responders.name("touch", identity);
    }

    @Override public ObjectNode hello() {
        Result first = branches.branch(List.of()).result();
        if (first == null || !refusal(first.trace()).isEmpty()) return null;
        ObjectNode hello = Responders.object().put("script", Scripts.ofTouch()).put("title", look.title()).put("from", look.from())
                .put("to", look.to()).put("opener", look.opener());
        return hello.set("run", described(List.of()));
    }

    @Override public ObjectNode answer(JsonNode question) {
        List<Fault> changes = Branches.changes(question);
        if (!question.has("steps")) return described(changes);
        return Responders.object().put("html", SpaceTime.of(experiment.run(branches.branch(changes).faults(), true).trace()).html());
    }

    private ObjectNode described(List<Fault> changes) {
        Branch branch = branches.branch(changes);
        Result now = branch.result(), before = branches.parent(changes).result();
        Difference difference = Difference.of(beginning(before.trace()), beginning(now.trace()), look.hidden());
        ObjectNode run = Responders.object().put("trace", difference.both().toText()).put("fates", difference.fates())
                .put("failure", now.failure()).put("culprit", now.culprit()).put("isIdle", branch.isIdle())
                .put("measures", both(before.measures(), now.measures()).size())
                .put("isCutShort", now.isCutShort() || now.trace().total() > 2 * MOST_EVENTS)
                .put("java", look.java() == null || changes.isEmpty() ? "" : look.java() + branch.java() + ".touch()");
        Trace both = difference.both();
        var cast = new CastRun(both, Casting.of(now.trace(), both.nodes().stream().map(NodeId::name).toList(), Hints.NONE));
        run.put("cast", Json.of(cast.json(both.nodes(), both.events()))).put("faults", FaultsJson.of(now.trace(), both));
        // Labels travel beside the trace, because a change names its message by the real type.
        ArrayNode labels = run.putArray("labels");
        difference.both().events().stream().filter(Event::isMessage).map(Event::payload).distinct().forEach(message -> {
            String label = words.apply(message);
            if (!label.equals(message)) labels.addArray().add(message).add(label);
        });
        ArrayNode claims = run.putArray("claims"), rows = run.putArray("rows");
        now.claims().forEach((name, holds) -> claims.addArray().add(name).add(holds));
        for (String name : both(before.measures(), now.measures())) row(rows, name, before.measures(), now.measures());
        int more = 0;
        for (String name : now.states().keySet()) {
            if (!before.states().containsKey(name) || Objects.equals(before.states().get(name), now.states().get(name))) continue;
            if (rows.size() < now.measures().size() + MOST_ROWS) row(rows, name, before.states(), now.states());
            else more++;
        }
        return run.put("moreRows", more);
    }

    private static Set<String> both(Map<String, String> one, Map<String, String> other) {
        var names = new LinkedHashSet<>(one.keySet());
        names.addAll(other.keySet());
        return names;
    }

    private static void row(ArrayNode rows, String name, Map<String, String> before, Map<String, String> now) {
        String was = before.getOrDefault(name, "–"), is = now.getOrDefault(name, "–");
        rows.addArray().add(name).add(cut(was)).add(cut(is)).add(!was.equals(is));
    }

    private static String cut(String value) {
        return value.length() <= LONGEST_VALUE ? value : value.substring(0, value.offsetByCodePoints(LONGEST_VALUE, -1)) + "…";
    }

    /** A change can make a run much longer than it was. */
    private static Trace beginning(Trace trace) {
        return trace.events().size() <= 2 * MOST_EVENTS ? trace
                : new Trace(trace.settings(), trace.nodes(), trace.events().subList(0, 2 * MOST_EVENTS), Map.of(), trace.digest(),
                        trace.total());
    }
}
