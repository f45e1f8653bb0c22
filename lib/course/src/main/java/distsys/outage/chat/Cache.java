package distsys.outage.chat;

import distsys.algo.oncall.ChatSoftware;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Counter;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.Site.Mode;
import distsys.outage.chat.Variant.Job;
import distsys.outage.chat.Variant.Weakness;
import distsys.trace.Plural;
import java.util.List;
import java.util.TreeMap;

/** Keeps a third of the channels in memory. The node stands for whichever host has that role, and for the host's agent. */
final class Cache extends Service {

    static final int COUNT = 3;
    static final long HEARTBEAT = 1_000;
    private static final long SILENCE = 5_000, DAY = 86_400_000;
    /** In the look-alike, this host is the faulty one. */
    private static final int FIRST_SPARE = COUNT + 1;
    /** The share of lookups that a faulty host loses. */
    private static final double LOST = 0.85;

    record Get(int request, List<Integer> channels) {}
    record Got(int request, List<Channel> hits) {}
    record Put(List<Channel> channels) {}
    record Move(int host) {}
    private record Entry(Channel channel, long expires) {}
    private enum Timer { BEAT, VISIT }

    private final transient ChatSoftware software;
    private final transient Variant variant;
    private final transient Mode mode;
    private final transient int index;
    private final transient TreeMap<Integer, Entry> memory = new TreeMap<>();
    private transient long lifetime, silentUntil;
    private transient boolean isDead, isFaulty;
    private int host, entries;

    Cache(Site<ChatSoftware> site, Variant variant, int index) {
        super(site);
        software = site.software();
        mode = site.mode();
        this.variant = variant;
        this.index = index;
        host = index + 1;
    }

    static String nameOf(int index) {
        return "cache-" + (index + 1);
    }

    @Override protected void begin() {
        lifetime = Math.clamp(software.lifetime(), 1, DAY);
        // It has been running for a long time, so its entries are of all ages.
        for (int id = 0; id < Channel.COUNT; id++) {
            if (Channel.cacheOf(id) == index) keep(new Channel(id, Channel.EVERYONE), 1 + random().nextInt((int) lifetime));
        }
        after(ms(HEARTBEAT), Timer.BEAT);
        if (mode == Mode.HEALTHY) return;
        if (index == variant.cache()) after(seconds(variant.second()), Timer.VISIT);
        if (index == variant.nextCache()) after(seconds(variant.second() + Job.BETWEEN_HOSTS), Timer.VISIT);
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case Get get when !isDead && !(isFaulty && random().chance(LOST)) -> serve(from, get);
            case Get _ when !isDead -> increase(Counter.RECEIVE_ERRORS, 1);
            case Put(List<Channel> channels) -> channels.forEach(channel -> keep(channel, lifetime));
            case Move(int spare) -> {
                isFaulty = variant.weakness() == Weakness.SPARE && spare == FIRST_SPARE;
                host = spare;
                isDead = false;
                silentUntil = 0;
                memory.clear();
            }
            case Timer.BEAT -> {
                if (!isDead && time() >= silentUntil) send(node(Manager.NAME), new Manager.Heartbeat(index));
                after(ms(HEARTBEAT), Timer.BEAT);
            }
            case Timer.VISIT -> visit();
            default -> { }                                  // a lookup that was lost
        }
        entries = memory.size();
    }

    private void keep(Channel channel, long millis) {
        memory.put(channel.id(), new Entry(channel, time() + millis));
    }

    private void serve(NodeId web, Get get) {
        List<Channel> hits = get.channels().stream().map(memory::get).filter(entry -> entry != null && entry.expires() > time())
                .map(Entry::channel).toList();
        measure("caches", "hit rate", 100.0 * hits.size() / get.channels().size());
        String trace = traceOf(Clients.NAME, get.request());
        if (trace != null) span(trace, time(), "had " + hits.size() + " of " + get.channels().size() + " channels");
        send(web, new Got(get.request(), hits));
    }

    /** The job works through the spare hosts too, so its next batch reaches this cache again. */
    private void visit() {
        if (mode == Mode.INCIDENT || variant.isEndless()) after(seconds(variant.betweenBatches()), Timer.VISIT);
        if (isFaulty) return;                               // or the job would cure the look-alike by accident
        note(variant.job().logLine);
        silentUntil = time() + SILENCE;
        isDead = variant.isFatal();
    }

    @Override protected void gauges() {
        memory.values().removeIf(entry -> entry.expires() <= time());
        measure("caches", name(), 100.0 * memory.size() * COUNT / Channel.COUNT);
    }

    @Override protected void obey(Action action) {
        if (action.is("pause", variant.job().key)) cancel(Timer.VISIT);
        int before = memory.size();
        if (action.is("restart", "caches")) {
            memory.clear();
            note("WARN cache process restarted, and lost " + Plural.of(before, "channel"));
        }
        if (action.is("add-capacity", "caches")) {
            memory.values().removeIf(_ -> random().chance(0.5));
            note("WARN keys redistributed: " + Plural.of(before - memory.size(), "channel") + " no longer cached");
        }
    }
}
