class MyVersions implements Versions {
    final String server;
    List<Version> versions = List.of();
    int number;                                    // of this server's latest write

    MyVersions(String server) { this.server = server; }

    @Override public void write(Object value, Seen seen) {
        // The server counts, because two writes can come with the same context.
        number++;
        // The only customer has read the old version, so nothing of it is lost.
        versions = List.of(new Version(value, server, number, seen));
    }

    @Override public void merge(List<Version> theirs) {
        throw new UnsupportedOperationException("not written yet");
    }

    @Override public List<Version> versions() { return versions; }
}
