class Index implements Job<String> {
    public List<Pair<String>> map(String name, String text) {
        return Arrays.stream(text.split(" "))
                .map(word -> new Pair<>(word, name)).toList();
    }

    public List<String> reduce(String word, List<String> documents) {
        var each = new TreeSet<>(documents);       // sorted, without duplicates
        return each.size() > 1 ? List.copyOf(each) : List.of();
    }

    public List<String> combine(String word, List<String> documents) {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    public int partition(String word, int parts) {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }
}
