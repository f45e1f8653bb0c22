class MyPicker implements Picker {
    final int servers;
    final Random random;
    final int[] open, errors;              // per server; change these as you like
    final Map<Integer, Long> backAt = new TreeMap<>();

    MyPicker(int servers, long seed) {
        this.servers = servers;
        random = new Random(seed);
        open = new int[servers];
        errors = new int[servers];
    }
    @Override public int pick(long now, Loads latest) {
        var all = IntStream.range(0, servers).boxed().toList();
        var usable = new ArrayList<>(all);
        usable.removeIf(s -> now < backAt.getOrDefault(s, 0L));
        if (usable.isEmpty()) usable.addAll(all);
        Collections.shuffle(usable, random);
        int best = Collections.min(usable.subList(0, Math.min(2, usable.size())),
                Comparator.comparing(s -> latest.queues().get(s) + open[s]));
        open[best]++;
        return best;
    }
    @Override public void succeeded(long now, int server, long took) {
        open[server]--;
        errors[server] = 0;
    }
    @Override public void failed(long now, int server) {
        open[server]--;
        errors[server]++;                  // stays high, so one more ejects again
        if (errors[server] >= 3) backAt.put(server, now + 500);
    }
    @Override public void timedOut(long now, int server) {
        failed(now, server);
    }
}
