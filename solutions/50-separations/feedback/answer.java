class MySeparations implements Separations {
    public String history(String keeps, String breaks) {
        return switch (keeps + ", not " + breaks) {
            case "sequential, not linearizable" -> "a: write x 1\nb: read x nothing\nb: read x 1";
            case "causal, not sequential" -> "a: write x 1\nb: write x 2\nc: read x 1\nc: read x 2\nd: read x 2\nd: read x 1";
            case "pram, not causal" -> "a: write x 1\nb: read x 1\nb: write y 2\nc: read y 2\nc: read x nothing";
            case "monotonic-reads, not pram" -> "a: write x 1\na: write y 2\nb: read y 2\nb: read x nothing";
            case "read-your-writes, not monotonic-reads" -> "a: write x 1\nb: read x 1\nb: read x nothing";
            case "serializable, not strict-serializable" -> "a: append x 1\nb: read x []";
            case "snapshot-isolation, not serializable" -> "a: read x [], append y 1 | b: read y [], append x 2\nc: read x [2], read y [1]";
            case "read-committed, not snapshot-isolation" -> "a: append x 1, append y 2 | b: read x [], read y [2]";
            default -> "";
        };
    }
}
