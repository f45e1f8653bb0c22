class MyVersions implements Versions {
    final String server;
    List<Version> versions = List.of();

    MyVersions(String server) { this.server = server; }

    @Override public void write(Object value, Seen seen) {
        // Two writes can have the same context, so the number cannot come from there.
        // Seen.of(versions) also covers our writes that have been replaced.
        int number = Seen.of(versions).of(server) + 1;
        // A new version replaces old ones by the same rule as one that arrives.
        merge(List.of(new Version(value, server, number, seen)));
    }

    @Override public void merge(List<Version> theirs) {
        var all = new ArrayList<>(versions);
        // The same list may arrive twice.
        for (Version version : theirs) if (!all.contains(version)) all.add(version);
        // a is replaced if the writer of any b had seen it. Filter both sides: theirs
        // may replace ours, but may also be old news. What is left are siblings.
        versions = all.stream().filter(a -> all.stream().noneMatch(b -> b.seen().of(a.server()) >= a.number())).toList();
    }

    @Override public List<Version> versions() { return versions; }
}
