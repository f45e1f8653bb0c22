package distsys.kernel;

/**
 * A sentence for each JDK method that the exercises commonly need. JShell reads the JDK's own
 * comments from src.zip, which a tab does not have. A sentence must be true of every overload.
 */
final class JdkMethods {

    private JdkMethods() {
    }

    /** Empty if we have none. {@code type} is as JShell prints it: qualified unless it is imported. */
    static String sentence(String type, String method) {
        return switch (type.replaceFirst("^java\\.(lang|util|time)\\.", "")) {
            case "Map", "AbstractMap", "HashMap", "LinkedHashMap", "SortedMap", "NavigableMap", "TreeMap" -> ofMap(method);
            case "Set", "AbstractSet", "HashSet", "LinkedHashSet", "SortedSet", "NavigableSet", "TreeSet" -> ofSet(method);
            case "List", "AbstractList", "ArrayList", "LinkedList" -> ofList(method);
            case "Collection", "AbstractCollection", "Deque", "ArrayDeque" -> ofCollection(method);
            case "Duration" -> ofDuration(method);
            case "Math" -> ofMath(method);
            default -> "";
        };
    }

    private static String ofMap(String method) {
        return switch (method) {
            case "get" -> "Returns the key's value, or null if there is none.";
            case "getOrDefault" -> "Returns the key's value, or the second argument if there is none; it stores nothing.";
            case "containsKey" -> "Says whether the map has this key.";
            case "put" -> "Stores the value under the key, and returns the previous value, or null if there was none.";
            case "putIfAbsent" -> "Stores the value unless the key has one, and returns the previous value, or null if there was none.";
            case "computeIfAbsent" -> "Returns the key's value; if there is none, it first calls the function and stores the result.";
            case "merge" -> "Stores the given value if the key has none; otherwise it stores function(old value, given value).";
            case "remove" -> "Removes the key's entry; if you also pass a value, it does so only if the key has that value.";
            case "keySet" -> "Returns a view of the keys: removing one from it removes its entry from the map.";
            case "values" -> "Returns a view of the values: removing one from it removes its entry from the map.";
            case "headMap" -> "Returns a view of the entries below this key; pass true to include the key itself.";
            case "tailMap" -> "Returns a view of the entries from this key upwards; pass false to leave out the key itself.";
            default -> ofCollection(method);
        };
    }

    private static String ofSet(String method) {
        return method.equals("add") ? "Adds the value and returns whether it was new." : ofCollection(method);
    }

    private static String ofList(String method) {
        return switch (method) {
            case "add" -> "Appends the element, or inserts it at the index if you pass one.";
            case "get" -> "Returns the element at this index, counting from 0.";
            case "remove" -> "Removes one element: an int argument is its index, and an object is the value to look for.";
            case "subList" -> "Returns a view, not a copy, from the first index up to but not including the second.";
            default -> ofCollection(method);
        };
    }

    private static String ofCollection(String method) {
        return switch (method) {
            case "addAll" -> "Adds every element of the given collection, and returns whether this one changed.";
            case "removeAll" -> "Removes every element that the given collection contains.";
            case "removeIf" -> "Removes every element that passes the test.";
            case "contains" -> "Says whether the collection has this element.";
            case "containsAll" -> "Says whether this collection has every element of the given one.";
            case "clear" -> "Removes everything; on a view, it removes those elements from the original too.";
            case "copyOf" -> "Returns an immutable copy, which stays the same when you add to or remove from the original.";
            default -> "";
        };
    }

    private static String ofDuration(String method) {
        return switch (method) {
            case "plus" -> "Returns the sum, and leaves this duration unchanged.";
            case "minus" -> "Returns the difference, and leaves this duration unchanged.";
            case "multipliedBy" -> "Returns the product, and leaves this duration unchanged.";
            case "compareTo" -> "The result is negative if this duration is shorter, 0 if they are equal, and positive if it is longer.";
            case "toMillis" -> "Returns the duration in whole milliseconds, dropping any fraction.";
            default -> "";
        };
    }

    private static String ofMath(String method) {
        return switch (method) {
            case "max" -> "Returns the larger of two numbers.";
            case "min" -> "Returns the smaller of two numbers.";
            default -> "";
        };
    }
}
