class MyVersions implements Versions {
    final String server;
    List<Version> versions = List.of();
    int number = 0;

    MyVersions(String server) { this.server = server; }

    @Override public void write(Object value, Seen seen) {
        number++;
        versions = List.of(new Version(value, server, number, seen));
    }

    @Override public void merge(List<Version> theirs) {
        throw new UnsupportedOperationException("not written yet");
    }

    @Override public List<Version> versions() { return versions; }
}
