package distsys.see.touch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.run.tape.Replay;
import distsys.see.html.Scripts;
import distsys.see.touch.Experiment.Result;
import distsys.see.view.CodePane;
import distsys.see.view.View;
import java.util.List;

/** Answers for a cluster view: with a film to the questions of {@link Touchable}, and with a recording if the reader wants the code. */
public final class ChangeableView implements Responders.Responder {

    private final View view;
    private final Experiment experiment;
    private final Branches branches;
    private final String java;

    /**
     * @param experiment null if the run cannot be changed
     * @param java       the calls that precede those of the changes; null if the run cannot be made in a cell
     */
    public ChangeableView(View view, Experiment experiment, String java) {
        this.view = view;
        this.experiment = experiment;
        this.java = java;
        branches = new Branches(experiment, true);
    }

    /** Makes it known, and returns the output's HTML. {@code identity} tells it from other runs, and is the same in every build. */
    public String offer(String identity) {
        String name = Responders.nameInCell("view", identity);
        Responders.register(name, this);
        return Responders.element(name, experiment == null ? "" : "change this run", view.html());
    }

    /** Makes it known, for an {@link #element} with the same identity. */
    public void register(String identity) {
        Responders.register(Responders.name("view", identity), this);
    }

    /** A view that can be changed if a run with this identity has been registered. */
    public static String element(String identity, View view) {
        return Responders.element(Responders.name("view", identity), "", view.html());
    }

    @Override public ObjectNode hello() {
        Result first = experiment == null ? null : branches.branch(List.of()).result();
        boolean isChangeable = first != null && Touchable.refusal(first.trace()).isEmpty();
        if (!isChangeable && !view.hasCode()) return null;
        return Responders.object().put("hasCode", view.hasCode()).put("isChangeable", isChangeable)
                .put("script", Scripts.ofControls("", "live/elements", "touch/asking", "touch/view"));
    }

    private static ObjectNode code(JsonNode question, String code) {
        ObjectNode answer = Responders.object().put("code", code);
        return question.path("script").asBoolean() ? answer.put("script", CodePane.script()) : answer;
    }

    @Override public ObjectNode answer(JsonNode question) {
        boolean wantsCode = question.has("code");
        if (wantsCode && !view.hasCode()) throw new IllegalArgumentException("the source of these nodes is not known");
        if (wantsCode && question.path("changes").isEmpty()) return code(question, view.code());
        if (experiment == null) throw new IllegalArgumentException("this run cannot be changed");
        Branches.Branch branch = branches.branch(Branches.changes(question));
        if (branch.faults().isEmpty()) throw new IllegalArgumentException("the run does not send this message when it is repeated");
        Result result = branch.result();
        View changed = view.changed(result.trace(), result.failure(), result.culprit());
        if (wantsCode) return code(question, changed.code(Replay.of(result.trace(), () -> experiment.run(branch.faults(), false))));
        if (question.has("still")) return Responders.object().put("html", changed.still());
        ObjectNode answer = Responders.object().put("film", changed.film()).put("title", changed.title())
                .put("subtitle", changed.subtitle()).put("failure", result.failure()).put("isCutShort", result.isCutShort())
                .put("java", java == null ? "" : java + branch.java() + ".view()");
        ArrayNode claims = answer.putArray("claims");
        result.claims().forEach((name, holds) -> claims.addArray().add(name).add(holds));
        return answer;
    }
}
