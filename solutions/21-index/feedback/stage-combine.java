class Index implements Job<String> {
    public List<Pair<String>> map(String name, String text) {
        // The word is the key, so all of its documents meet in one call of reduce.
        return Arrays.stream(text.split(" "))
                .map(word -> new Pair<>(word, name)).toList();
    }

    public List<String> reduce(String word, List<String> documents) {
        // Names come in any order, once per occurrence. Count documents, not values.
        var each = new TreeSet<>(documents);       // sorted, without duplicates
        return each.size() > 1 ? List.copyOf(each) : List.of();
    }

    public List<String> combine(String word, List<String> documents) {
        // Unlike reduce, keep a single name: another document may have the word.
        return List.copyOf(new TreeSet<>(documents));
    }

    public int partition(String word, int parts) {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }
}
