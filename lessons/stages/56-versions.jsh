//: stages of 56-versions: replace siblings

class MyVersions implements Versions {
    final String server;
    List<Version> versions = List.of();
    int number;                                    // of this server's latest write  //: before reference

    MyVersions(String server) { this.server = server; }

    @Override public void write(Object value, Seen seen) {
        // The server counts, because two writes can come with the same context.  //: before reference
        number++;                                        //: before reference
        // The only customer has read the old version, so nothing of it is lost.  //: before siblings
        versions = List.of(new Version(value, server, number, seen));  //: before siblings
        //: from siblings before reference
        var kept = new ArrayList<>(versions);
        // A writer can replace only what it had seen; the rest stay as siblings.
        // Numbers are per server, so look up the old version's server.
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
