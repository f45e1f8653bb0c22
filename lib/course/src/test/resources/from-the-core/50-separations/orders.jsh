class MySeparations implements Separations {
    public String history(String keeps, String breaks) {
        return switch (keeps) {
            case "serializable" -> "a: write x 1\nb: read x nothing";
            case "read-committed" -> "a: read x nothing, write x 1 | b: read x nothing, write x 2";
            case "snapshot-isolation" -> "a: read x nothing, write y 1 | b: read y nothing, write x 1";
            case "sequential" -> "a: write x 1\nb: read x nothing";
            case "causal" -> "a: write x 1 | b: write y 1\na: read y nothing | b: read x nothing";
            case "pram" -> "a: write x 1\nb: read x 1\nb: write y 2\nc: read y 2\nc: read x nothing";
            default -> "";
        };
    }
}
