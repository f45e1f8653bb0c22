class Index implements Job<String> {
    public List<Pair<String>> map(String name, String text) {
        return Stream.of(text.split(" ")).map(word -> new Pair<>(word, name)).toList();
    }

    public List<String> reduce(String word, List<String> documents) {
        var names = new TreeSet<>(documents);
        if (names.size() < 2) return List.of();
        return new ArrayList<>(names);
    }

    public List<String> combine(String word, List<String> documents) {
        throw new UnsupportedOperationException("not written yet");
    }

    public int partition(String word, int parts) {
        throw new UnsupportedOperationException("not written yet");
    }
}
