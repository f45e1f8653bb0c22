class MySeparations implements Separations {
    public String history(String keeps, String breaks) {
        return switch (keeps) {
            case "serializable" -> "a: write x 1\nb: read x nothing";
            default -> "";
        };
    }
}
