package distsys.trace.lazy;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/** An unmodifiable list whose elements are completed when they are first read. */
public abstract class LazyList<E> extends AbstractList<E> implements RandomAccess {

    /** The same elements, which may be incomplete. Reading them costs nothing. */
    protected abstract List<E> outline();

    /** The outline of a lazy list; any other list is its own. */
    public static <E> List<E> outline(List<E> list) {
        return list instanceof LazyList<E> lazy ? lazy.outline() : list;
    }
}
