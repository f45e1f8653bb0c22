class MySeparations implements Separations {
    public String history(String keeps, String breaks) {
        return switch (keeps) {
            // The order b, a explains the read, but contradicts real time.
            case "serializable" -> """
                    a: write x 1
                    b: read x nothing
                    """;
            // b sees only committed data, but no snapshot has half of a's writes.
            case "read-committed" -> """
                    a: write x 1, write y 2 | b: read x nothing, read y 2
                    """;
            // Write skew: the writes do not conflict, so both commit. In a serial
            // order, one of the two would have seen the other.
            case "snapshot-isolation" -> """
                    a: read x nothing, write y 1 | b: read y nothing, write x 2
                    """;
            // c sees an effect without its cause. PRAM allows that, because the
            // two writes come from different clients.
            case "pram" -> """
                    a: write x 1
                    b: read x 1
                    b: write y 2
                    c: read y 2
                    c: read x nothing
                    """;
            // Neither write depends on the other, so clients may disagree about
            // their order. No single order explains all the reads.
            case "causal" -> """
                    a: write x 1 | b: write y 2
                    a: read y nothing | b: read x nothing
                    """;
            // The stale read can be ordered first, but only against real time.
            case "sequential" -> """
                    a: write x 1
                    b: read x nothing
                    """;
            // A single read cannot go back, but PRAM includes a's own writes.
            case "monotonic-reads" -> """
                    a: write x 1
                    a: read x nothing
                    """;
            // b goes back in time, but has no writes of its own to miss.
            case "read-your-writes" -> """
                    a: write x 1
                    b: read x 1
                    b: read x nothing
                    """;
            default -> "";
        };
    }
}
