package distsys.trace;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * The text of one value as it was at one instant, in pieces. Looked at again, a value that changed in one place gives new pieces for
 * that place and shares the others with before: so a log that grows for a whole run costs what was added to it, not its square.
 *
 * <p>All pieces together read as {@link Canon#unmarked} of the value.
 */
abstract sealed class Part {

    /** Thrown for a value that contains itself: only {@link Canon} writes those. */
    static final class Tangled extends RuntimeException {
        private static final long serialVersionUID = 1;

        Tangled() {
            super("contains itself", null, false, false);
        }
    }

    /** How many characters {@link #write} adds. */
    int length;

    abstract void write(Rope.Builder out);

    /** Whether {@code value} surely reads as it did, found without writing or keeping anything. */
    boolean isStill(Object value) {
        return false;
    }

    /** This, if {@code value} reads as it did; else what it reads now. @param around the values that {@code value} stands in */
    Part again(Object value, List<Object> around) {
        return of(value, around);
    }

    @Override public final String toString() {
        var out = new Rope.Builder(length);
        write(out);
        return out.toString();
    }

    Rope rope() {
        var out = new Rope.Builder(length);
        write(out);
        return out.unjoined();
    }

    static Part of(Object value, List<Object> around) {
        if (Immutable.is(value)) return new Whole(value, true);
        if (isRow(value)) return Row.of(value, around);
        if (value instanceof Record || Canon.isPlain(value)) return new Fields(value, around);
        return new Whole(value, false);
    }

    /** Whether its elements stand in an order of their own, which {@link Canon} writes as it is. */
    private static boolean isRow(Object value) {
        return switch (value) {
            case java.util.SortedMap<?, ?> m -> true;
            case java.util.SortedSet<?> s -> true;
            case java.util.Set<?> s -> false;
            case java.util.PriorityQueue<?> q -> false;
            case Collection<?> c -> true;
            default -> false;
        };
    }

    private static void enter(Object value, List<Object> around) {
        for (Object outer : around) if (outer == value) throw new Tangled();
        around.add(value);
    }

    /** A value that is written in one piece. */
    static final class Whole extends Part {

        /** What was read last; of a value that can change it says nothing. */
        private Object value;
        private final boolean immutable;
        private final String text;

        Whole(Object value, boolean immutable) {
            this.value = immutable ? value : null;
            this.immutable = immutable;
            text = Canon.unmarked(value);
            length = text.length();
        }

        @Override boolean isStill(Object now) {
            return immutable && (now == value || value != null && now != null && now.getClass() == value.getClass()
                    && Immutable.isLeaf(now.getClass()) && now.equals(value));
        }

        @Override Part again(Object now, List<Object> around) {
            if (isStill(now)) return this;
            // A long value that is replaced, as by List.copyOf(log), is likely to be replaced by a similar one again.
            if (length >= Rope.LONG && now != null && isRow(now)) return Row.of(now, around);
            if (length >= Rope.LONG && now instanceof Record && !(now instanceof Canon.Abbreviated)
                    && !Immutable.isLeaf(now.getClass())) {
                return new Fields(now, around);
            }
            Part next = of(now, around);
            if (!(next instanceof Whole w) || !w.text.equals(text)) return next;
            if (immutable && w.immutable) value = now;
            return immutable == w.immutable ? this : w;
        }

        @Override void write(Rope.Builder out) {
            out.append(text);
        }
    }

    /** A key with its value in a map. */
    private static final class Pair extends Part {

        private final Part key, value;

        Pair(Part key, Part value) {
            this.key = key;
            this.value = value;
            length = key.length + 2 + value.length;
        }

        static Pair of(Map.Entry<?, ?> e, List<Object> around) {
            return new Pair(Part.of(e.getKey(), around), Part.of(e.getValue(), around));
        }

        @Override boolean isStill(Object now) {
            var e = (Map.Entry<?, ?>) now;
            return key.isStill(e.getKey()) && value.isStill(e.getValue());
        }

        @Override Part again(Object now, List<Object> around) {
            var e = (Map.Entry<?, ?>) now;
            Part k = key.again(e.getKey(), around), v = value.again(e.getValue(), around);
            return k == key && v == value ? this : new Pair(k, v);
        }

        @Override void write(Rope.Builder out) {
            key.write(out);
            out.append(": ");
            value.write(out);
        }
    }

    /** A collection in its order, or a map in the order of its keys: pieces in blocks, of which a change replaces some. */
    private static final class Row extends Part {

        private static final int BLOCK = 32;
        private static final Row NO_LIST = new Row(Kind.LIST), NO_SET = new Row(Kind.SET), NO_MAP = new Row(Kind.MAP);

        private enum Kind { LIST, SET, MAP }

        private final Kind kind;
        private final int size;
        private final Part[][] blocks;
        /**
         * The elements of a list, to find quickly how far it is as it was; in place of one that can change, null. Only the last Row has
         * them.
         */
        private Object[] elements;
        /** Of this Row or of an earlier one; null until a long one has been written. */
        private Rendering rendering;

        /** @param ends where each block ends in the text */
        private record Rendering(int size, Part[][] blocks, int[] ends, Rope text) {}

        private Row(Kind kind) {
            this.kind = kind;
            size = 0;
            blocks = new Part[0][];
            length = 2;
        }

        static Row of(Object value, List<Object> around) {
            return new Row(value instanceof Map ? NO_MAP : value instanceof java.util.Set ? NO_SET : NO_LIST, 0, value, around);
        }

        private boolean isOfKind(Object value) {
            return isRow(value) && kind == (value instanceof Map ? Kind.MAP : value instanceof java.util.Set ? Kind.SET : Kind.LIST);
        }

        private static Collection<?> elements(Object value) {
            return value instanceof Map<?, ?> m ? m.entrySet() : (Collection<?>) value;
        }

        /**
         * Reads {@code value}, whose first {@code same} elements are still those of {@code before}; of the others it takes what still
         * stands there.
         */
        private Row(Row before, int same, Object value, List<Object> around) {
            kind = before.kind;
            if (before.length >= Rope.LONG) rendering = before.rendering;
            enter(value, around);
            size = elements(value).size();
            blocks = Arrays.copyOf(before.blocks, (size + BLOCK - 1) / BLOCK);
            length = before.length + 2 * (Math.max(size, 1) - Math.max(before.size, 1));
            for (int i = same; i < before.size; i++) length -= before.at(i).length;
            if (indexed(value) instanceof List<?> list) {
                elements = before.elements == null ? new Object[size] : before.elements;
                if (elements.length < size) elements = Arrays.copyOf(elements, size + size / 2);
                before.elements = null;
                for (int at = same, old = same; at < size; at++) old = read(before, at, old, list.get(at), around);
            } else {
                int at = 0, old = same;
                for (Object element : elements(value)) {
                    if (at >= same) old = read(before, at, old, element, around);
                    at++;
                }
            }
            around.removeLast();
        }

        /**
         * Reads the element at {@code at}; {@code old} is the first of before that has not been found again yet.
         *
         * @return the next of those
         */
        private int read(Row before, int at, int old, Object element, List<Object> around) {
            // What was taken out stood before what comes now; what was put in has nothing before it.
            int found = before.isStill(old, element) ? old : before.isStill(old + 1, element) ? old + 1 : -1;
            Part part = found >= 0 ? before.at(found) : at < before.size ? before.at(at).again(element, around)
                    : element instanceof Map.Entry<?, ?> e ? Pair.of(e, around) : Part.of(element, around);
            put(before, at, part);
            if (elements != null) elements[at] = part instanceof Whole w && w.immutable ? element : null;
            length += part.length;
            return found >= 0 ? found + 1 : old;
        }

        private void put(Row before, int at, Part part) {
            int block = at / BLOCK, place = at % BLOCK, room = Math.min(BLOCK, size - block * BLOCK);
            Part[] earlier = block < before.blocks.length ? before.blocks[block] : null;
            if (blocks[block] == null) blocks[block] = new Part[room];
            else if (blocks[block].length != room) blocks[block] = Arrays.copyOf(blocks[block], room);
            if (blocks[block][place] == part) return;
            if (blocks[block] == earlier) blocks[block] = earlier.clone();
            blocks[block][place] = part;
        }

        private Part at(int i) {
            return blocks[i / BLOCK][i % BLOCK];
        }

        private boolean isStill(int at, Object element) {
            return at < size && at(at).isStill(element);
        }

        @Override boolean isStill(Object now) {
            if (!isOfKind(now)) return false;
            if (elements != null && indexed(now) instanceof List<?> list) return list.size() == size && same(list) == size;
            if (size != elements(now).size()) return false;
            int at = 0;
            for (Object element : elements(now)) if (!at(at++).isStill(element)) return false;
            return true;
        }

        @Override Part again(Object now, List<Object> around) {
            if (!isOfKind(now)) return Part.of(now, around);
            List<?> list = elements == null ? null : indexed(now);
            int same = list == null ? 0 : same(list);
            if (list == null ? isStill(now) : same == size && list.size() == size) return this;
            Object[] mine = elements;
            var next = new Row(this, same, now, around);
            if (next.size != size || !Arrays.equals(next.blocks, blocks)) return next;
            elements = mine;
            return this;
        }

        /** The value if it is one of the JDK's lists that are arrays, or else null. */
        private static List<?> indexed(Object value) {
            return value instanceof ArrayList || value instanceof List && Immutable.isFixedCollection(value) ? (List<?>) value : null;
        }

        /** How many elements at the beginning are the very same, and cannot change. */
        private int same(List<?> list) {
            int most = Math.min(size, list.size());
            for (int i = 0; i < most; i++) if (elements[i] == null || elements[i] != list.get(i)) return i;
            return most;
        }

        @Override void write(Rope.Builder out) {
            out.append(kind == Kind.LIST ? '[' : '{');
            if (length < Rope.LONG) {
                for (int block = 0; block < blocks.length; block++) write(block, out);
            } else {
                if (rendering == null || rendering.blocks != blocks) rendering = rendered(rendering);
                out.append(rendering.text, 0, rendering.text.length());
            }
            out.append(kind == Kind.LIST ? ']' : '}');
        }

        private void write(int block, Rope.Builder out) {
            for (int i = block * BLOCK; i < Math.min(size, (block + 1) * BLOCK); i++) {
                if (i > 0) out.append(", ");
                at(i).write(out);
            }
        }

        /** Takes each stretch of blocks that have stayed from the earlier text. */
        private Rendering rendered(Rendering earlier) {
            var out = new Rope.Builder(0);
            int[] ends = new int[blocks.length];
            // Only full blocks: a row that is cut short keeps its last block as it was.
            int known = earlier == null ? 0 : Math.min(size, earlier.size) / BLOCK;
            for (int block = 0; block < blocks.length;) {
                int first = block, from = first == 0 || first >= known ? 0 : earlier.ends[first - 1], shift = out.length() - from;
                for (; block < known && blocks[block] == earlier.blocks[block]; block++) ends[block] = earlier.ends[block] + shift;
                if (block > first) {
                    out.append(earlier.text, from, earlier.ends[block - 1]);
                } else {
                    write(block, out);
                    ends[block++] = out.length();
                }
            }
            return new Rendering(size, blocks, ends, out.rope());
        }
    }

    /** A record or an object with its parts by name. */
    private static final class Fields extends Part {

        private final Class<?> type;
        private final Part[] parts;

        Fields(Object value, List<Object> around) {
            this(value, null, around);
        }

        private Fields(Object value, Part[] before, List<Object> around) {
            type = value.getClass();
            enter(value, around);
            Object[] values = Canon.parts(value);
            parts = new Part[values.length];
            for (int i = 0; i < parts.length; i++) parts[i] = before == null ? of(values[i], around) : before[i].again(values[i], around);
            around.removeLast();
            length = Canon.name(type).length();
            List<String> names = Canon.names(type);
            for (int i = 0; i < parts.length; i++) length += (i == 0 ? 1 : 2) + names.get(i).length() + 1 + parts[i].length;
            if (parts.length > 0) length++;
        }

        @Override Part again(Object now, List<Object> around) {
            if (now == null || now.getClass() != type || length < Rope.LONG && Immutable.is(now)) return of(now, around);
            var next = new Fields(now, parts, around);
            return Arrays.equals(next.parts, parts) ? this : next;
        }

        @Override void write(Rope.Builder out) {
            List<String> names = Canon.names(type);
            out.append(Canon.name(type));
            for (int i = 0; i < parts.length; i++) {
                out.append(i == 0 ? "(" : ", ").append(names.get(i)).append('=');
                parts[i].write(out);
            }
            if (parts.length > 0) out.append(')');
        }
    }

    /** A text that somebody else wrote. */
    static final class Written extends Part {

        private final String text;

        Written(String text) {
            this.text = text;
            length = text.length();
        }

        @Override void write(Rope.Builder out) {
            out.append(text);
        }
    }

    /** A long text, which shares most of its characters with the value before it. */
    static final class Shared extends Part {

        private final Rope text;
        /** About how many characters it takes in a file. */
        final int size;

        Shared(Rope text, Edit edit) {
            this.text = text;
            length = text.length();
            size = edit.size();
        }

        @Override Rope rope() {
            return text;
        }

        @Override void write(Rope.Builder out) {
            out.append(text, 0, length);
        }
    }

    /** What stands under one key of a disk: the value that was written last, and the one that a crash would leave. */
    static final class Stored extends Part {

        /** Null if it is synced, or if there is none. */
        final Part late, safe;

        Stored(Part late, Part safe) {
            this.late = late;
            this.safe = safe;
            int below = safe == null ? 0 : "; durable ".length() + safe.length;
            length = late == null ? safe.length : late.length + " (not synced)".length() + below;
        }

        boolean isSame(Stored other) {
            return other != null && other.late == late && other.safe == safe;
        }

        @Override void write(Rope.Builder out) {
            if (late == null) {
                safe.write(out);
                return;
            }
            late.write(out);
            out.append(" (not synced");
            if (safe != null) {
                out.append("; durable ");
                safe.write(out);
            }
            out.append(')');
        }
    }
}
