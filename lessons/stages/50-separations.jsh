//: stages of 50-separations: real-time snapshots write-skew orders sessions

class MySeparations implements Separations {
    public String history(String keeps, String breaks) {
        //: before reference
        return switch (keeps) {
            case "serializable" -> """
                    a: write x 1
                    b: read x nothing
                    """;
            //: from snapshots before reference
            case "read-committed" -> """
                    a: write x 1, write y 2 | b: read x nothing, read y 2
                    """;
            //: from write-skew before reference
            case "snapshot-isolation" -> """
                    a: read x nothing, write y 1 | b: read y nothing, write x 2
                    """;
            //: from orders before reference
            case "pram" -> """
                    a: write x 1
                    b: read x 1
                    b: write y 2
                    c: read y 2
                    c: read x nothing
                    """;
            case "causal" -> """
                    a: write x 1 | b: write y 2
                    a: read y nothing | b: read x nothing
                    """;
            case "sequential" -> """
                    a: write x 1
                    b: read x nothing
                    """;
            //: from sessions before reference
            case "monotonic-reads" -> """
                    a: write x 1
                    a: read x nothing
                    """;
            case "read-your-writes" -> """
                    a: write x 1
                    b: read x 1
                    b: read x nothing
                    """;
            //: always
            default -> "";
        };
    }
}
