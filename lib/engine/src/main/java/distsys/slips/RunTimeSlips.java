package distsys.slips;

import distsys.run.world.Blame;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says how to fix the exceptions that newcomers to Java meet most often. */
public final class RunTimeSlips {

    /** The JVM names what was null only in its message: https://openjdk.org/jeps/358. */
    private static final Pattern NULL = Pattern.compile("because (the return value of )?\"([^\"(]+)(\\(.*\\))?\" is null");
    private static final Pattern WHEN_NULL =
            Pattern.compile("(?:^|[;.] )[Nn]ull ((?:while|if|until|unless|as long as) .+?)(?:[;.] |\\.?$)");
    private static final Pattern NEGATIVE = Pattern.compile("-\\d+");

    private RunTimeSlips() {}

    /** A sentence without its period, or an empty string if there is no advice for an exception of this class and message. */
    public static String advice(String className, String message) {
        return switch (className.replaceFirst("^java\\.(lang|util)\\.", "")) {
            case "NullPointerException" -> forNull(message);
            case "UnsupportedOperationException" -> !message.isEmpty() ? ""
                    : "The results of List.of, Map.of, toList() and peers() are immutable: change a copy, such as new ArrayList<>(list)";
            case "ConcurrentModificationException" ->
                    "The collection changed while a loop went over it: use removeIf(…), or loop over a copy, such as List.copyOf(items)";
            case "IndexOutOfBoundsException", "ArrayIndexOutOfBoundsException", "StringIndexOutOfBoundsException" -> forIndex(message);
            case "NoSuchElementException" -> "There was no element to take: test isEmpty() first";
            case "ClassCastException" -> message.contains("java.lang.Comparable")
                    ? "A TreeSet or TreeMap must sort its keys: give it a Comparator, or use a LinkedHashSet or LinkedHashMap" : "";
            default -> "";
        };
    }

    private static String forIndex(String message) {
        Matcher negative = NEGATIVE.matcher(message);
        if (!negative.find()) {
            return "Positions run from 0 to the size minus 1, so subtract 1 if you count from 1. A list grows only with add(…), "
                    + "and its remove(int) takes an index";
        }
        return negative.group().equals("-1")
                ? "Java has no negative indexes: use getLast() for a list's last element, and test isEmpty() first"
                : "That position lies before the first element. If earlier elements have been removed, handle that case before you read";
    }

    private static String forNull(String message) {
        Matcher cause = NULL.matcher(message);
        if (!cause.find()) return "A value on this line is null: give it a value, or test for null first";
        String path = cause.group(2), name = path.substring(path.lastIndexOf('.') + 1);
        if (path.endsWith("Map.get")) {
            return "get returns null for a missing key: put it into the map beforehand, or use getOrDefault(key, …) if it may be absent";
        }
        if (cause.group(1) == null) return "Give " + name + " a value before this line, or test " + name + " != null first";
        String call = name + ("()".equals(cause.group(3)) ? "()" : "(…)");
        Matcher documented = WHEN_NULL.matcher(Blame.comment(path.replaceFirst("\\.[^.]*$", ""), name));
        String when = documented.find() ? documented.group(1) : "while it has no value to return";
        return call + " is null " + when + ": test " + call + " == null first";
    }
}
