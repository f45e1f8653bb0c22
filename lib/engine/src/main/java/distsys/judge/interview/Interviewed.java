package distsys.judge.interview;

import distsys.judge.grade.Exercise;
import distsys.judge.grade.Told;
import distsys.judge.grade.Trial;
import distsys.trace.Event;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The last required part of a lab whose answers can be the subject of an interview. */
public interface Interviewed extends Exercise {

    /** The settings of this lab's interview. */
    Plan<?> interviewPlan();

    /**
     * Where to look for questions, and what to tell the student.
     *
     * @param faults        what may go wrong, and what the library's calls do; code is in backticks
     * @param guarantees    the safety properties that a run may break, a sentence each, by the id
     *                      of their violation. A check also fails for lesser reasons
     * @param withoutFaults fails if the answer goes wrong, or does not work, in a run without any
     * @param sizes         of the clusters in that run, which are taken in turn
     * @param isMilestone   chooses the events that a key's story should have, such as elections
     * @param isOffTopic    chooses what students are told to ignore; a key's run must not contain it
     * @param topics        a change belongs to the first one in whose runs it does harm
     */
    record Plan<T>(String faults, SortedMap<String, String> guarantees,
                   Consumer<Trial<T>> withoutFaults, List<Integer> sizes,
                   Predicate<Event> isMilestone, Predicate<Event> isOffTopic,
                   List<Topic<T>> topics) {}

    /**
     * Some of a lab's rules.
     *
     * @param questions how many to ask. They differ in method, and if possible in what goes wrong
     * @param likely    changes whose code has these words are tried first, which only saves time
     * @param scenarios each throws a violation if it finds one
     * @param runs      on which each scenario is tried
     */
    record Topic<T>(String title, int questions, Pattern likely,
                    List<Consumer<Trial<T>>> scenarios, List<Told> runs) {}
}
