class MySeparations implements Separations {
    public String history(String keeps, String breaks) {
        return switch (keeps) {
            // The order b, a explains the read, but contradicts real time.
            case "serializable" -> """
                    a: write x 1
                    b: read x nothing
                    """;
            default -> "";
        };
    }
}
