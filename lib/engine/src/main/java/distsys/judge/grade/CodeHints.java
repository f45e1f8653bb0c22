package distsys.judge.grade;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Hints for code that throws, loops or does what no node may do. They go by the message of the {@link LearnersFault}, which is all that a
 * {@link Finding} keeps of it.
 */
final class CodeHints {

    private record Cause(Pattern message, List<String> hints) {
        Cause(String message, String... hints) {
            this(Pattern.compile(message), List.of(hints));
        }
    }

    private static final List<Cause> CAUSES = List.of(
            new Cause("^Your record has no diagnosis",
                    "Nothing is graded before you have made a diagnosis. Make one in the lesson, then paste your new record here."),
            new Cause("NullPointerException",
                    "Something on the line that threw is null. Which value is it, and where should it have been set?",
                    "A field is null until you assign it, and a method may return null, as a map's get(key) does for a missing key. "
                            + "Using a null Boolean as a condition, or a null Integer as a number, throws too.",
                    "Initialize collections where you declare them. Handle a missing value with getOrDefault(…) or a test for null."),
            new Cause("OutOfBoundsException|NoSuchElementException",
                    "Your code asked for an element that isn't there. Print the size, and the index if any, before the line that threw.",
                    "Positions run from 0 to size() - 1. If the position is one too high, it may count from 1. If it is negative, the "
                            + "element may have been removed, such as a log entry that a snapshot has replaced: test for that case first.",
                    "An empty collection has no first or last element. Which message or state makes your code look there?"),
            new Cause("ConcurrentModificationException",
                    "A collection changed while your code was iterating over it. Look in the loop, and in the methods that it calls.",
                    "Loop over a copy, such as new ArrayList<>(items), or remove elements with removeIf(…)."),
            new Cause("ClassCastException",
                    "A value is not of the type that your code expects. The message names both types.",
                    "Test with instanceof before you cast. A TreeSet or TreeMap needs a Comparator unless its keys are Comparable."),
            new Cause("cannot be changed",
                    "Where does the collection come from? Those from List.of(…), copyOf(…), nCopies(…) and toList() are immutable.",
                    "Copy it with new ArrayList<>(list), new TreeSet<>(set) or new TreeMap<>(map), and change the copy. "
                            + "If it came from a field, store the copy in that field."),
            new Cause("a loop in it|does far too much|more memory",
                    "Look at each loop that this call reaches. What ends it, and does every iteration get closer to that?",
                    "No message arrives and no simulated time passes while your method runs, so a loop cannot wait for either. "
                            + "If all your loops do end, look for work that they repeat."),
            new Cause("calls itself|StackOverflowError",
                    "Which method calls itself, directly or through another method?",
                    "A recursion needs a base case that every call gets closer to. To call the method that you override, use super."),
            new Cause(" sleeps |starts a thread",
                    "The simulator calls your code for one event at a time. Nothing else happens until your method returns.",
                    "Remove the sleep or the thread. To act later, set a timer, return, and continue when the timer fires."),
            new Cause("` is static",
                    "All instances of your class share a static field, in all runs. Real machines share no memory.",
                    "Remove static from every field whose value or contents change."));

    private static final List<String> OTHER = List.of(
            "Your code failed before the property could be checked. Find the call that the message names: which case was it handling?",
            "Print that call's arguments and your fields with System.out.println(…), and check again. The report shows the output. "
                    + "Which value does your code not expect?");

    private CodeHints() {}

    static List<String> of(String message) {
        return CAUSES.stream().filter(cause -> cause.message().matcher(message).find()).findFirst().map(Cause::hints).orElse(OTHER);
    }
}
