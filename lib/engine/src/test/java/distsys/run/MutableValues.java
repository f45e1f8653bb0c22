package distsys.run;

import distsys.model.Draws;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Random values with mutable parts at every depth, and everything that a node could do to them. */
public final class MutableValues {

    /** Which kinds of value an engine accepts on its disk. Each includes the ones before it. */
    public enum Kinds {
        /** What can be encoded for another process. */ PORTABLE(7),
        /** What the explorer can compare. */ COMPARABLE(14),
        ALL(19);

        private final int count;

        Kinds(int count) {
            this.count = count;
        }
    }

    record Pair(Object left, Object right) {}

    static final class Box {
        Object content;
        int changes;
    }

    /** A view, with the list through which its owner can still change it. */
    static final class Window {
        final List<Object> view;
        final transient List<Object> behind;

        Window(List<Object> view, List<Object> behind) {
            this.view = view;
            this.behind = behind;
        }
    }

    private MutableValues() {}

    public static Object draw(Draws draws, Kinds kinds, int depth) {
        if (depth == 0) return draws.chance(0.5) ? (Object) draws.nextInt(100) : "text " + draws.nextInt(100);
        Object left = draw(draws, kinds, depth - 1);
        Object right = draw(draws, kinds, draws.nextInt(depth));
        var both = new ArrayList<>(List.of(left, right));
        return switch (draws.nextInt(kinds.count)) {
            case 0 -> new Pair(left, right);
            case 1 -> both;
            case 2 -> List.of(left, right);
            case 3 -> new TreeMap<>(Map.of("a", left, "b", right));
            case 4 -> new HashMap<>(new TreeMap<>(Map.of("a", left, "b", right)));
            case 5 -> new Pair(new TreeSet<>(List.of(1, 2)), left);
            case 6 -> new Pair(new HashSet<>(List.of(1, 2)), Map.of("a", left));
            case 7 -> new LinkedList<>(both);
            case 8 -> new ArrayDeque<>(both);
            case 9 -> both.toArray();
            case 10 -> Optional.of(left);
            case 11 -> new Pair(new int[] {1, 2}, left);
            case 12 -> new Pair(new AtomicInteger(), BitSet.valueOf(new long[] {5}));
            case 13 -> box(left);
            case 14 -> new Window(Collections.unmodifiableList(both), both);
            // A box is in no other list. A shared Integer may be, and then the disk refuses the view.
            case 15 -> new Pair(new ArrayList<>(List.of(box(left), right)).subList(0, 1), 0);
            case 16 -> new Window(both.reversed(), both);
            case 17 -> new ConcurrentHashMap<>(Map.of("a", left));
            default -> new Pair(ByteBuffer.allocate(2), left);
        };
    }

    private static Box box(Object content) {
        var box = new Box();
        box.content = content;
        return box;
    }

    /** Changes every part that can be changed. */
    @SuppressWarnings("unchecked")
    public static void change(Object value) {
        switch (value) {
            case Pair(Object left, Object right) -> List.of(left, right).forEach(MutableValues::change);
            case Box box -> {
                change(box.content);
                box.changes++;
            }
            case Window window -> {
                window.view.forEach(MutableValues::change);
                window.behind.set(0, "changed");
            }
            case Collection<?> elements -> {
                elements.forEach(MutableValues::change);
                unlessImmutable(() -> ((Collection<Object>) elements).add(elements.size() + 100));
            }
            case Map<?, ?> map -> {
                map.values().forEach(MutableValues::change);
                unlessImmutable(() -> ((Map<Object, Object>) map).put("key " + map.size(), 0));
            }
            case Object[] elements -> {
                change(elements[1]);
                elements[0] = "changed";
            }
            case Optional<?> optional -> optional.ifPresent(MutableValues::change);
            case int[] numbers -> numbers[0]++;
            case AtomicInteger number -> number.incrementAndGet();
            case BitSet bits -> bits.set(bits.length());
            case ByteBuffer bytes -> bytes.put(0, (byte) (bytes.get(0) + 1));
            default -> { }
        }
    }

    private static void unlessImmutable(Runnable change) {
        try {
            change.run();
        } catch (UnsupportedOperationException immutable) {
            // Its elements have been changed all the same.
        }
    }
}
