package distsys.see.problem;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * "Is it still safe?", which is answered with a run or an argument in the student's own words. No
 * program can mark that: on paper a person does, and on a screen the learner does.
 */
public final class Argued extends Part {

    private static final String SAFE = "It is still safe.", UNSAFE = "It is not safe.";

    private final String reasoning;
    private final Figure run;
    private final List<String> rubric;

    /**
     * @param reasoning why it is safe, or why it is not
     * @param run       one that breaks the guarantee; null if there is none
     * @param rubric    what a full answer shows, each worth the same
     */
    public Argued(String reasoning, Figure run, List<String> rubric) {
        super("Is it still safe?");
        this.reasoning = reasoning;
        this.run = run;
        this.rubric = List.copyOf(rubric);
    }

    @Override public List<String> answer() {
        return List.of(run == null ? SAFE : UNSAFE);
    }

    @Override String explanation() {
        return reasoning;
    }

    @Override List<String> offered() {
        return List.of();
    }

    @Override String instruction() {
        return "Give a run that breaks the guarantee, or argue why none exists.";
    }

    @Override public String partialCredit() {
        return "For a proposed change, the right verdict with an incomplete run or argument can "
                + "earn some points, but a verdict alone earns none.";
    }

    @Override int weight() {
        return rubric.size();
    }

    @Override void describe(ObjectNode part) {
        part.put("form", "argument").put("run", runHtml());
        List.of(SAFE, UNSAFE).forEach(part.putArray("verdicts")::add);
        rubric.forEach(part.putArray("rubric")::add);
    }

    String runHtml() {
        return run == null ? "" : run.html();
    }

    String runText() {
        return run == null ? "" : run.text();
    }

    List<String> rubric() {
        return rubric;
    }
}
