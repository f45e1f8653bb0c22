class MyOrderer extends Orderer {
    final Set<String> open = new TreeSet<>(), done = new TreeSet<>();
    final Map<Integer, String> places = new TreeMap<>();
    int next = 1;                                                           // the place that is delivered next

    @Override protected void wanted(String text) {
        tellOthers(text);
        told(text);
    }

    @Override protected void told(String text) {
        if (done.contains(text)) return;
        open.add(text);
        propose(next, text);
    }

    @Override protected void decided(int place, String text) {
        places.put(place, text);
        while (places.containsKey(next)) {
            String now = places.get(next++);
            open.remove(now);
            if (done.add(now)) deliver(now);
        }
        if (!open.isEmpty()) propose(next, open.iterator().next());
    }
}
