class MyShards implements Shards {
    final int me;
    Config config = Config.NONE;

    MyShards(int me) { this.me = me; }

    /** A shard's data, and its sessions: the latest reply to each client. */
    record Shard(Map<String, String> data, Map<NodeId, ClientReply> last) {
        Shard copy() { return new Shard(new TreeMap<>(data), new TreeMap<>(last)); }
    }

    final Map<Integer, Shard> here = new TreeMap<>();
    final Set<Integer> coming = new TreeSet<>();
    final Map<Integer, Parcel> leaving = new TreeMap<>();

    @Override public void configure(Config next) {
        for (int shard = 0; shard < Config.SHARDS; shard++) {
            int was = config.owner(shard), will = next.owner(shard);
            if (was == will) continue;
            if (was == me) leaving.put(shard, new Parcel(next.number(), shard, me, will, here.remove(shard)));
            if (will == me && was == 0) here.put(shard, new Shard(new TreeMap<>(), new TreeMap<>()));
            if (will == me && was != 0) coming.add(shard);
        }
        config = next;
    }

    @Override public Answer request(NodeId client, int number, Call what) {
        Shard shard = here.get(Config.shard(switch (what) {
            case Put(String key, String _) -> key;
            case Append(String key, String _) -> key;
            case Get(String key) -> key;
        }));
        if (shard == null) return null;
        ClientReply before = shard.last().get(client);
        if (before == null || before.number() < number) shard.last().put(client, new ClientReply(number, carryOut(shard.data(), what)));
        return shard.last().get(client).answer();
    }

    Answer carryOut(Map<String, String> data, Call what) {
        return switch (what) {
            case Put(String key, String value) -> { data.put(key, value); yield new Done(); }
            case Append(String key, String text) -> { data.merge(key, text, String::concat); yield new Done(); }
            case Get(String key) -> new Value(data.getOrDefault(key, ""));
        };
    }

    @Override public List<Parcel> parcels() {
        return List.copyOf(leaving.values());
    }

    @Override public boolean receive(Parcel parcel) {
        if (parcel.config() > config.number()) return false;                // this group does not know that configuration yet
        if (parcel.config() == config.number() && coming.remove(parcel.shard())) here.put(parcel.shard(), ((Shard) parcel.content()).copy());
        return true;
    }

    @Override public void delivered(int number, int shard) {
        if (number == config.number()) leaving.remove(shard);
    }

    @Override public boolean isSettled() {
        return coming.isEmpty() && leaving.isEmpty();
    }
}
