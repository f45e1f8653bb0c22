class MyVersions implements Versions {
    final String server;
    List<Version> versions = List.of();

    MyVersions(String server) { this.server = server; }

    @Override public void write(Object value, Seen seen) {
        int number = Seen.of(versions).of(server) + 1;
        merge(List.of(new Version(value, server, number, seen)));
    }

    @Override public void merge(List<Version> theirs) {
        var all = new ArrayList<>(versions);
        for (Version version : theirs) if (!all.contains(version)) all.add(version);
        versions = all.stream().filter(a -> all.stream().noneMatch(b -> b.seen().of(a.server()) >= a.number())).toList();
    }

    @Override public List<Version> versions() { return versions; }
}
