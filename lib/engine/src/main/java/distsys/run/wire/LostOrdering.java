package distsys.run.wire;

import distsys.run.Prints;
import distsys.trace.Canon;
import distsys.trace.copy.Ordering;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An encoder writes a collection's elements, but not the code that orders them. */
public final class LostOrdering {

    private static final Set<String> SAID = ConcurrentHashMap.newKeySet();

    private LostOrdering() {}

    /**
     * Warns once if this collection or map has such code. It is not refused, since a program that
     * only reads its elements is correct.
     *
     * @param carrier the sentence's subject, such as {@code "a message to another process"}
     */
    public static void warn(Object collection, String carrier) {
        if (!Ordering.isCustom(collection)) return;
        String name = Canon.name(collection.getClass());
        String sentence = carrier + " keeps the elements of your " + name + ", but not its rule"
                + " for ordering them; use a List, or a TreeSet or TreeMap in natural order.";
        if (SAID.add(sentence)) Prints.note("ordering", name, sentence);
    }
}
