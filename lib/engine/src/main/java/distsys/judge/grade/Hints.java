package distsys.judge.grade;

import distsys.judge.grade.Mistakes.Mistake;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the hints for a failed property. A wrong hint costs a learner more than a general one, so in doubt the general one wins. */
final class Hints {

    private static final String NOT_WRITTEN = "The check reached a method that is not written yet. Replace its line "
            + "throw new UnsupportedOperationException(…) with your code. Start with the simplest case, then check again.";
    private static final String IDLE = "Your code never did what this property is about, so there was nothing to check. "
            + "The report says what is missing. Get that working without faults first.";
    private static final List<String> NOT_RUN = List.of(
            "The check could not run your class. The message at the top of the report says why.",
            "Keep the skeleton's class declaration and constructor, and run the cell until it compiles. Then check again.");

    private Hints() {}

    /**
     * All hints for a failed finding, from a nudge to nearly the answer. Never empty.
     *
     * @param findings all findings of the same check
     */
    static List<String> of(Exercise exercise, List<Finding> findings, Finding finding) {
        if (finding.headline().isEmpty()) return NOT_RUN;
        if (finding.headline().equals(Finding.CODE_FAILED)) return CodeHints.of(finding.detail());
        if (finding.got().equals(Finding.BLOCKED)) return blocked(exercise, findings, finding);
        List<String> general = ofProperty(exercise, finding);
        if (finding.headline().equals(Finding.NO_ANSWER)) {
            // A property's first hint points into a run that violates it, and there is no such run yet.
            return join(List.of(finding.detail().startsWith(Finding.IDLE) ? IDLE : NOT_WRITTEN),
                    general.subList(general.size() > 1 ? 1 : 0, general.size()));
        }
        Mistake known = Mistakes.of(exercise).fitting(findings, finding);
        // Different bugs can behave alike, so the last hint is always one that holds for any answer.
        return known == null ? general : join(known.hints(), List.of(general.getLast()));
    }

    /** The run on screen violates another property, so this property's hints would not fit it. */
    private static List<String> blocked(Exercise exercise, List<Finding> findings, Finding finding) {
        String first = "Another mistake stopped this run before the property could be checked. ";
        return findings.stream().filter(f -> f.headline().equals(finding.headline()) && !f.got().equals(Finding.BLOCKED)).findFirst()
                .map(cause -> join(List.of(first + "Fix “" + cause.sentence() + "” first; the next hints are for that."),
                        of(exercise, findings, cause)))
                .orElse(List.of(first + "Fix the other failed properties first, then check again."));
    }

    private static List<String> ofProperty(Exercise exercise, Finding finding) {
        Property property = Grader.method(exercise, finding.key()).getAnnotation(Property.class);
        if (property.hints().length > 0) return List.of(property.hints());
        String look = finding.trace() == null ? "Work through the case in the report by hand, then follow your code on the same input."
                : switch (finding.kind()) {
                    case SAFETY, GOAL -> "Step backward from the failure. Which is the first step where a node does what you didn't intend?";
                    case LIVENESS -> "Find the last step that made progress. What is the node waiting for, and who would send it?";
                    case BUDGET -> "Step through the run. Which work is repeated, or tells a node what it already knows?";
                };
        List<String> rules = Stream.of(property.rules()).map(Rule::value).toList();
        return List.of(look, "Find the lines of your code that ensure this: “"
                + (rules.isEmpty() ? finding.sentence() : String.join("”, “", rules)) + "”. Do they cover the case in the report?");
    }

    private static List<String> join(List<String> first, List<String> then) {
        return Stream.concat(first.stream(), then.stream()).distinct().toList();
    }
}
