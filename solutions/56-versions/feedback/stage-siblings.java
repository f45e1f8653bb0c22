class MyVersions implements Versions {
    final String server;
    List<Version> versions = List.of();
    int number;                                    // of this server's latest write

    MyVersions(String server) { this.server = server; }

    @Override public void write(Object value, Seen seen) {
        // The server counts, because two writes can come with the same context.
        number++;
        var kept = new ArrayList<>(versions);
        // A writer can replace only what it had seen; the rest stay as siblings.
        // Numbers are per server, so look up the old version's server.
        kept.removeIf(old -> seen.of(old.server()) >= old.number());
        kept.add(new Version(value, server, number, seen));
        versions = List.copyOf(kept);
    }

    @Override public void merge(List<Version> theirs) {
        throw new UnsupportedOperationException("not written yet");
    }

    @Override public List<Version> versions() { return versions; }
}
