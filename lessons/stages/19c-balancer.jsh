//: stages of 19c-balancer: two-choices eject readmit slow-start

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
        usable.removeIf(s -> errors[s] >= 3);            //: from eject before readmit
        usable.removeIf(s -> now < backAt.getOrDefault(s, 0L));  //: from readmit before slow-start
        int warmUpMs = 4_000;                            //: from slow-start before reference
        //: from slow-start
        usable.removeIf(s -> backAt.containsKey(s)
                && now - backAt.get(s) <= random.nextInt(warmUpMs));
        //: from eject before reference
        if (usable.isEmpty()) usable.addAll(all);
        //: always
        Collections.shuffle(usable, random);
        int best = Collections.min(usable.subList(0, Math.min(2, usable.size())),
                Comparator.comparing(s -> latest.queues().get(s) + open[s]));
        open[best]++;
        return best;
    }
    @Override public void succeeded(long now, int server, long took) {
        open[server]--;
        errors[server] = 0;                              //: from eject
    }
    @Override public void failed(long now, int server) {
        open[server]--;
        errors[server]++;                                //: from eject before readmit
        //: from readmit
        errors[server]++;                  // stays high, so one more ejects again
        if (errors[server] >= 3) backAt.put(server, now + 500);
        //: always
    }
    @Override public void timedOut(long now, int server) {
        failed(now, server);
    }
}
