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
        List<Version> all = new ArrayList<>(versions);
        all.addAll(theirs);
        List<Version> kept = new ArrayList<>();
        for (Version v : all) {
            boolean replaced = false;
            for (Version other : all) {
                if (other.seen().of(v.server()) >= v.number()) replaced = true;
            }
            if (!replaced && !kept.contains(v)) kept.add(v);
        }
        versions = kept;
    }

    @Override public List<Version> versions() { return versions; }
}
