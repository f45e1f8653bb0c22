class MyCart implements Cart {
    final Map<String, Change> changes = new TreeMap<>();                    // by id

    @Override public void hear(Change change) {
        changes.put(change.id(), change);
    }

    @Override public List<Change> known() {
        return List.copyOf(changes.values());
    }

    @Override public Map<String, Integer> contents() {
        var contents = new TreeMap<String, Integer>();
        for (Change change : changes.values()) contents.merge(change.item(), change.count(), Integer::sum);
        contents.values().removeIf(count -> count < 1);
        return contents;
    }
}
