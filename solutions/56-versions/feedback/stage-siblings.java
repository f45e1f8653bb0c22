class MyVersions implements Versions {
    final String server;
    List<Version> versions = List.of();
    int number;                                    // of this server's latest write

    MyVersions(String server) { this.server = server; }

    @Override public void write(Object value, Seen seen) {
        number++;
        var kept = new ArrayList<>(versions);
        kept.removeIf(old -> seen.of(old.server()) >= old.number());
        kept.add(new Version(value, server, number, seen));
        versions = List.copyOf(kept);
    }

    @Override public void merge(List<Version> theirs) {
        throw new UnsupportedOperationException("not written yet");
    }

    @Override public List<Version> versions() { return versions; }
}
