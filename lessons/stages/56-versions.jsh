//: stages of 56-versions: replace siblings

class MyVersions implements Versions {
    final String server;
    List<Version> versions = List.of();
    int number;                                    // of this server's latest write  //: before reference

    MyVersions(String server) { this.server = server; }

    @Override public void write(Object value, Seen seen) {
        number++;                                        //: before reference
        versions = List.of(new Version(value, server, number, seen));  //: before siblings
        //: from siblings before reference
        var kept = new ArrayList<>(versions);
        kept.removeIf(old -> seen.of(old.server()) >= old.number());
        kept.add(new Version(value, server, number, seen));
        versions = List.copyOf(kept);
        //: always
    }

    @Override public void merge(List<Version> theirs) {
        throw new UnsupportedOperationException("not written yet");  //: before reference
    }

    @Override public List<Version> versions() { return versions; }
}
