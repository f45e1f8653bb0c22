package distsys.algo.corpus;

import distsys.model.NodeId;
import distsys.trace.Canon;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The rows of {@link ValueContract}'s table. All are records, because some encoders take nothing
 * else at the top. They are below {@code distsys.algo}, since only such records reach a submission.
 */
public final class ValueCorpus {

    public static final NodeId NODE = NodeId.of(1);

    public enum Colour { RED }

    public record Empty() {}

    public record Numbers(int small, long large, double fraction, boolean flag) {}

    public record Words(String text, NodeId node, Duration time, Colour colour) {}

    public record Letter(char character) {}

    public record Containers(List<Long> list, Set<String> set, Map<String, Integer> map) {}

    public record Nested(Numbers inner, List<Empty> more) {}

    public record Maybe(Optional<String> text) {}

    public record Grid(int[][] cells) {}

    public record Flags(Boolean[] flags) {}

    public record Line(Queue<Integer> queue) {}

    public record Members(Set<Integer> set) {}

    public record Sorted(SortedSet<Integer> set) {}

    public record Index(SortedMap<Integer, String> map) {}

    public record Holder(Object content) {}

    /** Its comparator is a lambda that captures it. */
    public static final class Board {
        final Map<Integer, Integer> score = new HashMap<>();
        final TreeSet<Integer> order = new TreeSet<>(Comparator.comparing(key -> score.get(key)));

        void add(int key) {
            score.put(key, -key);
            order.add(key);
        }
    }

    /** The same with an anonymous class, in a heap. */
    public static final class Agenda {
        final Map<Integer, Integer> due = new TreeMap<>();
        final PriorityQueue<Integer> next = new PriorityQueue<>(new Comparator<>() {
            @Override public int compare(Integer one, Integer other) {
                return due.get(one) - due.get(other);
            }
        });

        void add(int key) {
            due.put(key, -key);
            next.add(key);
        }
    }

    public static final class Counter {
        int count;
        final IntSupplier reader = () -> count;
    }

    public static final class Journal {
        final List<Integer> lines = new ArrayList<>();
        final List<Integer> view = Collections.unmodifiableList(lines);
    }

    public static final class Registry {
        final Map<Integer, String> names = new TreeMap<>();
        final Set<Integer> keys = names.keySet();
    }

    private ValueCorpus() {}

    /** @param n from 1 on, varies the content */
    static ValueSample sample(String row, int n) {
        var numbers = new Numbers(Integer.MIN_VALUE + n, Long.MAX_VALUE, 0.1, true);
        List<Integer> some = List.of(n + 20, n, n + 10);
        return switch (row) {
            case "empty record" -> fixed(Empty::new);
            case "numbers" -> fixed(() -> numbers);
            case "small long" -> fixed(() -> new Numbers(0, n, 2, false));
            case "words" -> fixed(() -> new Words("“q\" \\ \n| 😀", NODE,
                    Duration.ofNanos(1_000_000 + n), Colour.RED));
            case "nulls" -> fixed(() -> new Words(null, null, null, null));
            case "char" -> fixed(() -> new Letter('é'));
            case "empty collections" -> fixed(() -> new Containers(List.of(), Set.of(), Map.of()));
            case "nested records" -> fixed(() -> new Nested(numbers, List.of(new Empty())));
            case "optional" -> fixed(() -> new Maybe(Optional.of("a" + n)));
            case "collections" -> ValueSample.of(
                    () -> new Containers(new ArrayList<>(List.of(1L, (long) n)),
                            new TreeSet<>(Set.of("a", "c")), new TreeMap<>(Map.of("k", n))),
                    Object::toString, all -> {
                        all.list.add(0L);
                        all.set.add("b");
                        all.map.put("j", 0);
                    });
            case "int[][]" -> ValueSample.of(() -> new Grid(new int[][] {{n, 2}, {}}),
                    grid -> Arrays.deepToString(grid.cells), grid -> grid.cells[0][1]++);
            case "Boolean[]" -> ValueSample.of(() -> new Flags(new Boolean[] {true, null}),
                    all -> Arrays.toString(all.flags), all -> all.flags[0] ^= true);
            case "linked list" -> queue(LinkedList::new, some);
            case "deque" -> queue(ArrayDeque::new, some);
            case "heap" -> queue(PriorityQueue::new, some);
            case "stack" -> queue(() -> Collections.asLifoQueue(new ArrayDeque<>()), some);
            case "wrapped sorted set" -> ValueSample.of(
                    () -> new Members(Collections.synchronizedSet(new TreeSet<>(some))),
                    Members::set, members -> members.set.add(n + members.set.size()));
            case "reverse order" -> sorted(Comparator.reverseOrder(), some);
            case "lambda comparator" -> sorted((one, other) -> other - one, some);
            case "captured number" -> sorted(
                    Comparator.<Integer>comparingInt(key -> key * n).reversed(), some);
            case "map's comparator" -> ValueSample.of(() -> {
                var map = new TreeMap<Integer, String>(Comparator.reverseOrder());
                some.forEach(key -> map.put(key, "v"));
                return new Index(map);
            }, Index::map, index -> index.map.put(n + index.map.size(), "w"));
            default -> referringToItself(row, some);
        };
    }

    private static ValueSample referringToItself(String row, List<Integer> some) {
        ValueSample content = switch (row) {
            case "comparator of owner" -> ValueSample.of(() -> {
                var board = new Board();
                some.forEach(board::add);
                return board;
            }, board -> board.order, board -> board.add(board.order.first() + 1));
            case "inner comparator" -> ValueSample.of(() -> {
                var agenda = new Agenda();
                some.forEach(agenda::add);
                return agenda;
            }, agenda -> agenda.next.peek(), agenda -> agenda.add(agenda.next.peek() + 1));
            case "lambda of owner" -> ValueSample.of(Counter::new,
                    counter -> counter.reader.getAsInt(), counter -> counter.count++);
            case "view of own list" -> ValueSample.of(Journal::new,
                    journal -> journal.view, journal -> journal.lines.addAll(some));
            case "keys of own map" -> ValueSample.of(Registry::new,
                    all -> all.keys, all -> all.names.put(all.names.size(), "a"));
            case "thread" -> ValueSample.of(() -> new Thread("idle"),
                    Thread::getName, thread -> thread.setName(thread.getName() + "!"));
            default -> throw new IllegalArgumentException(row);
        };
        return ValueSample.of(() -> new Holder(content.make().get()),
                holder -> content.look().apply(holder.content),
                holder -> content.change().accept(holder.content));
    }

    private static ValueSample fixed(Supplier<Record> make) {
        return ValueSample.of(make, value -> List.of(value.equals(make.get()), Canon.text(value)),
                _ -> { });
    }

    private static ValueSample queue(Supplier<Queue<Integer>> empty, List<Integer> some) {
        return ValueSample.of(() -> {
            var line = new Line(empty.get());
            line.queue.addAll(some);
            return line;
        }, line -> List.of(line.queue.element(), line.queue.size(), new TreeSet<>(line.queue)),
                line -> line.queue.add(line.queue.remove() + 5));
    }

    private static ValueSample sorted(Comparator<Integer> order, List<Integer> some) {
        return ValueSample.of(() -> {
            var sorted = new Sorted(new TreeSet<>(order));
            sorted.set.addAll(some);
            return sorted;
        }, Sorted::set, sorted -> sorted.set.add(sorted.set.first() + 1));
    }
}
