package distsys.see.view;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a check knows about a failure, beyond the trace.
 *
 * @param answer    the simple name of the learner's class, or {@link #EVERY_NODE}
 * @param inherited the names of the fields that it has from the library
 * @param headline  what went wrong
 * @param isAtEvent whether it went wrong at the view's violation; otherwise that is only the last chance that a node had
 * @param causes    the numbers of the events that the story must have, each with a remark, which may be empty
 * @param overdue   null unless a deadline was missed
 * @param calls     those made to the answer during the run, in order; none if the answer is a node
 */
public record Evidence(String answer, Set<String> inherited, String headline, boolean isAtEvent, Map<Long, String> causes,
                       Overdue overdue, List<Call> calls) {

    /** As the answer: the steps of all nodes are told in full. */
    public static final String EVERY_NODE = "*";

    /**
     * A stretch of time in which something should have happened.
     *
     * @param from    in nanoseconds, as is {@code until}
     * @param missing such as {@code no server was promoted}
     */
    public record Overdue(long from, long until, String missing) {}

    /**
     * One call of a method or constructor of the answer. Values are canonical texts.
     *
     * @param number counts all calls of a trial, from 1
     * @param event  the number of the simulation's latest event at that moment
     * @param object counts the answer's objects in the order of their creation, from 0
     * @param result empty if the method returns nothing; null if it threw
     * @param before the object's fields by name, as is {@code after}
     */
    public record Call(long number, long event, int object, String method, List<String> arguments, String result,
                       Map<String, String> before, Map<String, String> after) {

        boolean writes() {
            return !before.equals(after);
        }

        boolean isConstructor() {
            return method.startsWith("new ");
        }

        String invocation() {
            return method + "(" + String.join(", ", arguments.stream().map(ValueText::of).toList()) + ")";
        }

        List<String> changes() {
            return after.keySet().stream().flatMap(field -> ValueText.changes(field, before.get(field), after.get(field)).stream())
                    .toList();
        }
    }
}
