package distsys.room;

import distsys.see.StateGraph;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Which lesson builds on which. */
public final class Lessons {

    /** @param needs the numbers of the lessons that it builds on */
    record Lesson(String number, String title, List<String> needs) {}

    /** All others need it. */
    private static final String FIRST = "00";
    private static final int WIDTH = 11;
    /** A picture has room for no more. */
    private static final int MOST = 40;

    private static final Map<String, Lesson> ALL = Readings.lines("lessons.txt").map(line -> line.split("\t", -1))
            .map(part -> new Lesson(part[0], part[1], part[2].isEmpty() ? List.of() : List.of(part[2].split(" "))))
            .collect(Collectors.toMap(Lesson::number, lesson -> lesson, (a, b) -> a, TreeMap::new));

    private Lessons() {}

    /**
     * What must be known for this lesson, back to the first, as a picture. Each lesson is drawn before all that need it. A graph places
     * its states by their shortest path, so only the arrows on longest paths are drawn.
     *
     * @param number such as {@code "58"}
     * @throws IllegalArgumentException if there is no such lesson
     */
    public static StateGraph<String> before(String number) {
        known(number);
        return StateGraph.from(number, lesson -> ways(direct(lesson).stream().filter(needed -> !needed.equals(FIRST))
                        .filter(needed -> longestPath(number, needed) == longestPath(number, lesson) + 1).toList()))
                .label(Lessons::label).goesOn(lesson -> true).reversed()
                .title("What lesson " + number + " builds on")
                .subtitle("an arrow leads to a lesson that needs it; all of them need lesson " + FIRST);
    }

    /** The lessons that build on this one, directly or not; only the first of them if a picture has no room for all. */
    public static StateGraph<String> after(String number) {
        known(number);
        boolean all = ALL.keySet().stream().filter(lesson -> leadsTo(lesson, number)).count() <= MOST;
        return StateGraph.from(number, lesson -> all || lesson.equals(number) ? ways(next(lesson)) : Map.of()).label(Lessons::label)
                .goesOn(lesson -> true).title("What builds on lesson " + number).subtitle("an arrow leads to a lesson that needs it");
    }

    /** The number of steps in the longest chain of prerequisites from a lesson back to one that it builds on. */
    private static int longestPath(String number, String earlier) {
        return ALL.get(number).needs().stream().filter(needed -> leadsTo(needed, earlier))
                .mapToInt(needed -> 1 + longestPath(needed, earlier)).max().orElse(0);
    }

    private static List<String> next(String number) {
        return ALL.keySet().stream().filter(lesson -> direct(lesson).contains(number)).toList();
    }

    private static void known(String number) {
        if (!ALL.containsKey(number)) {
            throw new IllegalArgumentException("there is no lesson " + number + "; there is " + String.join(", ", ALL.keySet()));
        }
    }

    /** What a lesson needs, without what one of these needs, too: the picture has a way to it all the same. */
    private static List<String> direct(String number) {
        List<String> needs = ALL.get(number).needs();
        return needs.stream().filter(lesson -> needs.stream().noneMatch(other -> !other.equals(lesson) && leadsTo(other, lesson))).toList();
    }

    private static boolean leadsTo(String number, String lesson) {
        return number.equals(lesson) || ALL.get(number).needs().stream().anyMatch(needed -> leadsTo(needed, lesson));
    }

    /** The number, and the title in short lines. */
    private static String label(String number) {
        return number + "\n" + ALL.get(number).title().replaceAll("(.{1," + WIDTH + "})(?: +|$)", "$1\n").strip();
    }

    /** The picture writes a name on each way; these have none, and differ in length only. */
    private static Map<String, String> ways(List<String> lessons) {
        var ways = new LinkedHashMap<String, String>();
        for (String lesson : lessons) ways.put(" ".repeat(ways.size() + 1), lesson);
        return ways;
    }
}
