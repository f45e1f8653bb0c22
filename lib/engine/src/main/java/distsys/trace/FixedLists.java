package distsys.trace;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** The last few long lists of immutable elements. Forgetting one costs time, and nothing else. */
final class FixedLists {

    /** The first {@code count} elements are immutable. */
    private record Known(WeakReference<Object[]> elements, int count) {}

    private static final AtomicReferenceArray<Known> LISTS = new AtomicReferenceArray<>(16);
    private static final AtomicInteger NEXT = new AtomicInteger();

    private FixedLists() {}

    /** How many of these, from the first on, are the very elements of a known list. */
    static int sharedPrefix(Object[] elements) {
        int slot = slotOf(elements);
        Known known = slot < 0 ? null : LISTS.get(slot);
        Object[] theirs = known == null ? null : known.elements.get();
        int most = theirs == null ? 0 : Math.min(known.count, elements.length), same = 0;
        while (same < most && theirs[same] == elements[same]) same++;
        return same;
    }

    static void remember(Object[] elements, int count) {
        int slot = slotOf(elements);
        LISTS.set(slot >= 0 ? slot : Math.floorMod(NEXT.getAndIncrement(), LISTS.length()),
                new Known(new WeakReference<>(elements), count));
    }

    /** Replicas may share their first entries, but then they also share most of the others. */
    private static int slotOf(Object[] elements) {
        for (int slot = 0; slot < LISTS.length(); slot++) {
            Object[] theirs = LISTS.get(slot) == null ? null : LISTS.get(slot).elements.get();
            if (theirs != null && theirs[0] == elements[0] && theirs[1] == elements[1]) return slot;
        }
        return -1;
    }
}
