class MyTablet extends Tablet {
    final Map<String, Version> memory = new TreeMap<>();                    // the newest version of each key in the log

    @Override protected void recover() {
        for (Version version : files().<Version>read("log")) if (version != null) memory.put(version.key(), version);
    }

    @Override protected void write(Version version) {
        files().append("log", version);
        files().sync();
        memory.put(version.key(), version);
    }

    /** The newest version of each key, in memory or in any file. */
    Map<String, Version> newest() {
        var all = new TreeMap<String, Version>();
        for (String file : files().names()) {                               // "log" comes before "table …", but memory has the same, and comes last
            for (Version version : files().<Version>read(file)) if (version != null) all.put(version.key(), version);
        }
        all.putAll(memory);
        return all;
    }

    @Override protected Version read(String key) { return newest().get(key); }

    /** Puts these versions into a new file, and then deletes the old ones. */
    void replace(List<String> old, Collection<Version> versions) {
        String table = "table %015d".formatted(now().toNanos());            // so many digits that sorting puts the oldest first
        for (Version version : versions) files().append(table, version);
        files().sync();                                                     // now all is there twice
        for (String file : old) files().delete(file);
        files().sync();
        memory.clear();
    }

    @Override protected void minor() {
        replace(List.of("log"), memory.values());
    }

    @Override protected void major() {
        var old = new ArrayList<>(files().names());
        old.remove("log");
        old.add("log");                                                     // the newest goes last: a tombstone after what it hides
        replace(old, newest().values().stream().filter(version -> !version.deletes()).toList());
    }
}
