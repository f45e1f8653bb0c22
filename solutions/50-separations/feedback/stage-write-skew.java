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
            default -> "";
        };
    }
}
