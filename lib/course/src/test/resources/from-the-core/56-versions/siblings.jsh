class MyVersions implements Versions {
    final String server;
    List<Version> versions = List.of();
    int number = 0;

    MyVersions(String server) { this.server = server; }

    @Override public void write(Object value, Seen seen) {
        number++;
        List<Version> kept = new ArrayList<>();
        for (Version v : versions) {
            if (seen.of(v.server()) < v.number()) kept.add(v);
        }
        kept.add(new Version(value, server, number, seen));
        versions = kept;
    }

    @Override public void merge(List<Version> theirs) {
        throw new UnsupportedOperationException("not written yet");
    }

    @Override public List<Version> versions() { return versions; }
}
