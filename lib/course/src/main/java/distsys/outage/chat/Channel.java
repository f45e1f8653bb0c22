package distsys.outage.chat;

/** @param members one bit for each third of the channel's members, so that a list that lacks some can be recognized */
record Channel(int id, int members) {

    static final int COUNT = 450, EVERYONE = (1 << Shard.COUNT) - 1;

    /** Independent of the shard, which is {@code id % 3}, so that an empty cache loads all shards alike. */
    static int cacheOf(int id) {
        return id / Shard.COUNT % Cache.COUNT;
    }
}
