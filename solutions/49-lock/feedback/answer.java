class MyLocker extends Locker {
    String mine;                                                            // the name of this client's entry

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
        String before = null;
        for (String name : names) if (name.compareTo(mine) < 0 && (before == null || name.compareTo(before) > 0)) before = name;
        if (before == null) enter(); else watch(before);
    }

    @Override protected void gone(String name) {
        list();
    }
}
