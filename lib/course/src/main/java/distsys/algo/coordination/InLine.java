package distsys.algo.coordination;

import java.util.List;

/** Makes an entry, and waits until the one before it is gone. Hunt and others 2010, section 2.4, "Simple Locks without Herd Effect". */
public class InLine extends Locker {

    private String mine;

    @Override protected void lock() {
        create();
    }

    @Override protected void unlock() {
        remove(mine);
        mine = null;
    }

    @Override protected void created(String name) {
        mine = name;
        list();
    }

    @Override protected void listed(List<String> names) {
        if (mine == null) return;
        List<String> before = names.stream().filter(name -> name.compareTo(mine) < 0).sorted().toList();
        if (before.isEmpty()) enter(); else watch(watched(before));
    }

    /** Which of the entries before its own a client watches. */
    protected String watched(List<String> before) {
        return before.getLast();
    }

    /** Who was before may have given up without ever having the lock: so look again. */
    @Override protected void gone(String name) {
        list();
    }
}
