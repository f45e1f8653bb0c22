class MyCounter extends WordCounter {
    final Map<String, Page> pages = new TreeMap<>();                        // by URL: the newest version
    final Map<String, Integer> counts = new TreeMap<>();                    // by word: how often it is there
    final Set<String> tickets = new TreeSet<>();                            // of the deltas that are in the counts

    @Override protected void crawled(Page page) {
        Page old = pages.getOrDefault(page.url(), new Page(page.url(), 0, ""));
        if (page.version() <= old.version()) return;
        pages.put(page.url(), page);
        var words = new TreeSet<>(old.words().keySet());                    // also those that are no longer there
        words.addAll(page.words().keySet());
        for (String word : words) {
            int by = page.times(word) - old.times(word);
            if (by != 0) tell(word, by, page.url() + " " + page.version() + " " + word);
        }
    }

    @Override protected void told(Delta delta) {
        if (tickets.add(delta.ticket())) counts.merge(delta.word(), delta.by(), Integer::sum);
    }

    @Override protected int count(String word) {
        return counts.getOrDefault(word, 0);
    }
}
