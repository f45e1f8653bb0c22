class MyBalance implements Balance {
    @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
        if (groups.isEmpty()) return Collections.nCopies(owner.size(), 0);
        var next = new ArrayList<>(owner);
        next.replaceAll(group -> groups.contains(group) ? group : 0);
        var counts = new TreeMap<Integer, Integer>();
        for (int group : groups) counts.put(group, Collections.frequency(next, group));
        while (true) {
            int poor = Collections.min(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
            int rich = Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
            int from = next.contains(0) ? 0 : rich;
            if (from == rich && counts.get(rich) - counts.get(poor) <= 1) return next;
            next.set(next.indexOf(from), poor);
            counts.merge(poor, 1, Integer::sum);
            if (from == rich) counts.merge(rich, -1, Integer::sum);
        }
    }
}
