package distsys.trace.copy;

import distsys.model.Context;
import distsys.model.Disk;
import distsys.model.DiskFiles;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.trace.Canon;
import distsys.trace.Immutable;
import distsys.trace.records.RecordType;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Copies everything in a value that can change, through records, arrays, collections and the fields of other classes, and shares the rest.
 * A part that occurs twice in the original occurs twice in the copy, and collections keep their order.
 * If a copy would behave differently, as it would with a comparator that still reads the original, the whole value is shared instead.
 */
public final class DeepCopy {

    /** Levels of nesting. The stack's own limit depends on what the JIT has compiled, so it must not decide what is copied. */
    private static final int MAX_DEPTH = 200;
    /** Objects below this level are finished later, which leaves room for the collections in their fields. */
    private static final int DEFERRED_DEPTH = MAX_DEPTH / 2;

    private final Map<Object, Object> copies = new IdentityHashMap<>();
    /** Deferred objects, whose copies still hold the originals' parts. */
    private final Queue<Object> unfinished = new ArrayDeque<>(0);
    /** The copies of hash tables that have been handed out a second time. Few values have any. */
    private Map<Object, Object> metAgain;
    private final List<Object> views = new ArrayList<>(0);
    /** The views that must be put over a copy of what they show. Only a first pass can find them. */
    private final Map<Object, JdkViews.Link> tiedViews;
    /** The classes of the parts that the copy shares although they may change. */
    private final List<Class<?>> shared = new ArrayList<>(0);
    /** Whether a collection's comparator can reach something that changes. */
    private boolean sharesChangingOrder;
    private int depth;

    /** Gives up on the whole value. */
    @SuppressWarnings("serial")
    private static final class Unfaithful extends RuntimeException {
        final Class<?> part;

        Unfaithful(Class<?> part) {
            super(null, null, false, false);
            this.part = part;
        }
    }

    private DeepCopy(Map<Object, JdkViews.Link> tiedViews) {
        this.tiedViews = tiedViews;
    }

    /** The same as {@link #of(Object, Consumer)}, for a value that has been copied before, or whose parts are all known to be copyable. */
    public static <T> T of(T value) {
        return of(value, _ -> { });
    }

    /**
     * A copy, or the value itself if nothing in it can change. Takes linear time.
     *
     * @param uncopyable is given the class of a part that might change but cannot be copied, {@code Comparator} for such an ordering,
     *                   or {@link JdkViews} for a view that would no longer show another part. The result is then the value itself,
     *                   unless that part cannot depend on the rest, and so is shared alone
     */
    @SuppressWarnings("unchecked")
    public static <T> T of(T value, Consumer<Class<?>> uncopyable) {
        DeepCopy copier;
        Object copy;
        try {
            if (Immutable.is(value)) return value;
            if (value.getClass() == TreeMap.class && value instanceof TreeMap<?, ?> map && isFlat(map)) return (T) map.clone();
            if (value.getClass() == ArrayList.class && value instanceof ArrayList<?> list && isFlat(list)) return (T) list.clone();
            copier = new DeepCopy(Map.of());
            copy = copier.copyAll(value);
            Map<Object, JdkViews.Link> tied = JdkViews.tied(copier.views, copier.copies);
            if (LooseViews.anyShowsAnotherPart(copier.copies, tied.keySet())) throw new Unfaithful(JdkViews.class);
            if (!tied.isEmpty()) copy = new DeepCopy(tied).copyAll(value);
        } catch (StackOverflowError | RuntimeException problem) {       // also from the program's hashCode, equals or compareTo
            uncopyable.accept(problem instanceof Unfaithful unfaithful ? unfaithful.part : value.getClass());
            return value;
        }
        copier.shared.forEach(uncopyable);
        return (T) copy;
    }

    /** As the directory of a disk's files is, which is copied at every read. */
    private static boolean isFlat(TreeMap<?, ?> map) {
        if (map.comparator() != null) return false;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (!(entry.getKey() instanceof String) || !Immutable.is(entry.getValue())) return false;
        }
        return true;
    }

    /** As a log is, which may be copied at every append. */
    private static boolean isFlat(ArrayList<?> list) {
        return list.size() >= Immutable.MANY && Immutable.fixedPrefix(list.toArray()) == list.size();
    }

    private Object copyAll(Object value) {
        Object copy = copy(value);
        for (Object next = unfinished.poll(); next != null; next = unfinished.poll()) copyFields(next, copies.get(next));
        if (sharesChangingOrder) {
            // Unless its collection is the only mutable part, the comparator may be reading the original of another.
            long mutable = copies.keySet().stream().filter(part -> copies.get(part) != part && !(part instanceof Record)).count();
            if (mutable > 1) throw new Unfaithful(Comparator.class);
            shared.add(Comparator.class);
        }
        return copy;
    }

    private Object copy(Object value) {
        if (value == null || Immutable.type(value.getClass())) return value;
        Object known = copies.get(value);
        if (known instanceof HashMap<?, ?> || known instanceof HashSet<?>) {
            if (metAgain == null) metAgain = new IdentityHashMap<>();
            metAgain.put(known, value);
        }
        if (known != null) return known;
        depth++;
        JdkViews.Link link = tiedViews.isEmpty() ? null : tiedViews.get(value);
        Object copy = link == null ? byKind(value) : link.over() == null ? giveUp(value) : link.over().apply(copy(link.shown()));
        depth--;
        return remember(value, copy);
    }

    private Object byKind(Object value) {
        Class<?> type = value.getClass();
        boolean isPlain = !type.isArray() && !type.isRecord() && Layout.of(type).jdkBase() == Object.class && type != Object.class;
        return switch (value) {
            case Enum<?> _, Canon.Abbreviated _ -> value;
            // These are a node's connection to the engine, not data: a write to a copied disk would be lost.
            case Disk _, DiskFiles _, Context _ -> value;
            case RandomGenerator _, Draws _ -> shareAlone(value);
            case Node<?> _ -> giveUp(value);
            case Object _ when type.isHidden() -> shareCode(value);
            case Object _ when isPlain -> object(value);
            case Object _ when depth > MAX_DEPTH -> Immutable.is(value) ? value : giveUp(value);
            case Record whole -> record(whole);
            case Collection<?> elements when JdkValues.isOfJdk(type) -> collection(elements);
            case Map<?, ?> entries when JdkValues.isOfJdk(type) -> map(entries);
            default -> type.isArray() ? array(value) : JdkValues.isOfJdk(type) ? ofJdk(value) : subclass(value);
        };
    }

    private <T> T remember(Object original, T copy) {
        copies.put(original, copy);
        return copy;
    }

    private Object shareAlone(Object value) {
        shared.add(value.getClass());
        return value;
    }

    /** Never returns. A part that we cannot look into may refer to the rest, and would then tie the copy to its original. */
    private static Object giveUp(Object part) {
        throw new Unfaithful(part.getClass());
    }

    private static Object shareCode(Object code) {
        if (Captures.areFixed(code)) return code;
        throw new Unfaithful(code instanceof Comparator<?> ? Comparator.class : code.getClass());
    }

    /** An element's {@code compareTo} may read a part that has not been copied yet. */
    private static void requireSameOrder(Object original, Collection<?> copy, List<Object> elements) {
        if (Ordering.isSorted(original) && !areSame(copy, elements)) giveUp(original);
    }

    /** Reads the fields, since an accessor may return something else. Only the constructor can set them. */
    private Object record(Record value) {
        Layout layout = Layout.of(value.getClass());
        if (!layout.isReadable()) return giveUp(value);
        var components = new Object[layout.fields().size()];
        boolean isSame = true;
        for (int i = 0; i < components.length; i++) {
            Object component = Layout.get(layout.fields().get(i), value);
            components[i] = copy(component);
            isSame &= components[i] == component;
        }
        try {
            if (isSame) return value;
            Object copy = RecordType.of(value.getClass()).make(components);
            return isFaithful(value, copy, components) ? copy : giveUp(value);
        } catch (InvocationTargetException refused) {
            if (refused.getCause() instanceof Error error && !(error instanceof AssertionError)) throw error;     // such as the stop button
            return giveUp(value);
        }
    }

    /** A constructor may copy its arguments, but one that adds to them or changes them would alter the value on every write and read. */
    private boolean isFaithful(Record original, Object copy, Object[] arguments) {
        List<Field> fields = Layout.of(original.getClass()).fields();
        for (int i = 0; i < arguments.length; i++) {
            Object part = Layout.get(fields.get(i), original), made = Layout.get(fields.get(i), copy);
            boolean isAsGiven = Objects.deepEquals(made, arguments[i]) && isIntact(part, arguments[i]);
            if (!isAsGiven && !haveSameContent(part, made)) return false;
        }
        return true;
    }

    /** Compares only the outermost collection or array, since this runs for nearly every record that is copied. */
    private boolean isIntact(Object original, Object copy) {
        if (original == copy || Immutable.type(original.getClass())) return true;
        if (JdkValues.isImmutableCollection(original)) return true;
        if (size(original) != size(copy)) return false;
        return switch (original) {
            case Collection<?> elements -> areSame((Collection<?>) copy, copiesOf(elements));
            case Map<?, ?> entries -> areSame(((Map<?, ?>) copy).keySet(), copiesOf(entries.keySet()))
                    && areSame(((Map<?, ?>) copy).values(), copiesOf(entries.values()));
            case Object[] array -> areSame(Arrays.asList((Object[]) copy), copiesOf(Arrays.asList(array)));
            default -> !original.getClass().isArray() || Objects.deepEquals(original, copy);
        };
    }

    /** For classes without {@code equals}, such as {@code ArrayDeque}. */
    private static boolean haveSameContent(Object one, Object other) {
        if (one instanceof CharSequence text) return other != null && text.toString().equals(other.toString());
        try {
            return Canon.text(one).equals(Canon.text(other));
        } catch (IllegalArgumentException _) {                                  // it has no text
            return false;
        }
    }

    private static int size(Object value) {
        return value instanceof Collection<?> elements ? elements.size() : value instanceof Map<?, ?> entries ? entries.size() : 0;
    }

    private Object object(Object value) {
        Layout layout = Layout.of(value.getClass());
        if (layout.fields().isEmpty()) return value;
        if (!layout.isReadable()) return giveUp(value);
        Object copy = remember(value, layout.blank());
        // In a cycle, the copy may be hashed or compared before it is finished.
        for (Field field : layout.fields()) Layout.set(field, copy, Layout.get(field, value));
        if (depth > DEFERRED_DEPTH) {
            unfinished.add(value);
            return copy;
        }
        return copyFields(value, copy) && layout.isFinal() ? value : copy;
    }

    /** A program's subclass of a JDK collection. Its overriding methods must not run, since they may change what the original holds. */
    @SuppressWarnings("unchecked")
    private Object subclass(Object value) {
        Layout layout = Layout.of(value.getClass());
        Set<String> overridden = layout.overridden();
        // LinkedList.clone() calls add(…) while the clone's fields still refer to the original's objects.
        boolean cloningRunsItsCode = overridden.contains("clone") || value instanceof LinkedList && overridden.contains("add");
        Object copy = layout.isReadable() && !cloningRunsItsCode ? JdkValues.cloneOf(value) : null;
        if (copy == null) return giveUp(value);
        sharesChangingOrder |= !Captures.areFixed(Ordering.comparator(value));
        remember(value, copy);
        copyFields(value, copy);
        if (value instanceof Map<?, ?> entries) {
            List<Object> keys = copiesOf(entries.keySet()), values = copiesOf(entries.values());
            if (areSame(entries.keySet(), keys) && areSame(entries.values(), values)) return copy;
            if (overridden.isEmpty()) {
                ((Map<?, ?>) copy).clear();
                return fill((Map<Object, Object>) copy, keys, values);
            }
        } else {
            List<Object> elements = copiesOf((Collection<?>) value);
            if (areSame((Collection<?>) value, elements)) return copy;
            if (overridden.isEmpty()) {
                ((Collection<?>) copy).clear();
                ((Collection<Object>) copy).addAll(elements);
                return copy;
            }
        }
        return giveUp(value);
    }

    /** Returns whether the copy's fields all hold the same objects as the original's. */
    private boolean copyFields(Object original, Object copy) {
        boolean isSame = true;
        for (Field field : Layout.of(original.getClass()).fields()) {
            Object part = Layout.get(field, original);
            Object copied = Layout.isData(field, part) ? copy(part) : part;
            Layout.set(field, copy, copied);
            isSame &= copied == part;
        }
        return isSame;
    }

    private Object array(Object array) {
        int length = Array.getLength(array);
        Object copy = remember(array, Array.newInstance(array.getClass().componentType(), length));
        if (copy instanceof Object[] elements) {
            for (int i = 0; i < length; i++) elements[i] = copy(((Object[]) array)[i]);
        } else {
            System.arraycopy(array, 0, copy, 0, length);
        }
        return copy;
    }

    private Object collection(Collection<?> original) {
        if (JdkValues.isImmutableCollection(original)) {
            List<Object> elements = copiesOf(original);
            if (areSame(original, elements)) return original;
            return original instanceof Set ? Set.copyOf(elements) : elements.stream().toList();         // toList() allows null
        }
        Collection<Object> copy = JdkValues.emptyLike(original);
        begin(original, copy);
        List<Object> elements = copiesOf(original);
        copy.addAll(Ordering.isStack(original) ? elements.reversed() : elements);
        if (copy.size() != original.size()) return giveUp(original);            // a view of a set that compares by identity
        requireSameOrder(original, copy, elements);
        if (copy.getClass() == HashSet.class && !areSame(copy, elements)) return instead(copy, new LinkedHashSet<>(elements));
        return copy;
    }

    private Object map(Map<?, ?> original) {
        boolean isImmutable = JdkValues.isImmutableCollection(original);
        Map<Object, Object> copy = isImmutable ? new HashMap<>() : JdkValues.emptyLike(original);
        if (!isImmutable) begin(original, copy);
        List<Object> keys = copiesOf(original.keySet());
        List<Object> values = copiesOf(original.values());
        if (isImmutable && areSame(original.keySet(), keys) && areSame(original.values(), values)) return original;
        fill(copy, keys, values);
        if (copy.size() != original.size()) return giveUp(original);
        if (isImmutable) return Map.copyOf(copy);
        requireSameOrder(original, copy.keySet(), keys);
        // A hash table's order depends on its capacity, which the copy does not keep.
        if (copy.getClass() != HashMap.class || areSame(copy.keySet(), keys)) return copy;
        return instead(copy, fill(new LinkedHashMap<>(), keys, values));
    }

    /** An element that refers back to its table would keep the discarded one. */
    private Object instead(Object discarded, Object replacement) {
        return metAgain != null && metAgain.containsKey(discarded) ? giveUp(discarded) : replacement;
    }

    /** @param empty the collection or map that will be filled; null if we know of none */
    private void begin(Object original, Object empty) {
        if (empty == null) giveUp(original);
        sharesChangingOrder |= !Captures.areFixed(Ordering.comparator(original));
        if (JdkValues.isView(original.getClass())) views.add(original);
        remember(original, empty);
    }

    private Object ofJdk(Object value) {
        return switch (value) {
            case Comparator<?> _ -> shareCode(value);
            case Optional<?> optional -> Immutable.is(optional) ? optional : optional.map(this::copy);
            case AtomicReference<?> reference -> new AtomicReference<>(copy(reference.get()));
            case AbstractMap.SimpleImmutableEntry<?, ?> entry ->
                    new AbstractMap.SimpleImmutableEntry<>(copy(entry.getKey()), copy(entry.getValue()));
            case Map.Entry<?, ?> entry -> new AbstractMap.SimpleEntry<>(copy(entry.getKey()), copy(entry.getValue()));
            default -> JdkValues.copyOfLeaf(value).orElseGet(() -> giveUp(value));
        };
    }

    private List<Object> copiesOf(Collection<?> originals) {
        if (originals.getClass() == ArrayList.class && originals.size() >= Immutable.MANY) {
            Object[] elements = originals.toArray();
            int fixed = Immutable.fixedPrefix(elements);
            Object[] copied = fixed == elements.length ? elements : elements.clone();
            for (int i = fixed; i < copied.length; i++) copied[i] = copy(copied[i]);
            return Arrays.asList(copied);
        }
        var all = new ArrayList<Object>(originals.size());
        for (Object original : originals) all.add(copy(original));
        return all;
    }

    private static Map<Object, Object> fill(Map<Object, Object> map, List<Object> keys, List<Object> values) {
        for (int i = 0; i < keys.size(); i++) map.put(keys.get(i), values.get(i));
        return map;
    }

    /** Whether both hold the very same objects, in the same order. */
    private static boolean areSame(Collection<?> some, List<Object> others) {
        int i = 0;
        for (Object one : some) if (one != others.get(i++)) return false;
        return i == others.size();
    }
}
