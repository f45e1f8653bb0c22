package distsys.outage.chat;

import distsys.algo.oncall.ChatSoftware;
import distsys.algo.oncall.ChatSoftware.Query;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.trace.Plural;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Serves start-ups: it asks the caches for the user's channels, asks the database for the rest, and puts those in the caches. */
final class Web extends Service {

    static final String NAME = "web";
    static final long TIMEOUT = 2_000;
    private static final long RESTART = 8_000, BETWEEN_WARNINGS = 30_000;
    /** Enough to ask every shard for every channel separately. */
    private static final int MOST_QUERIES = 27;

    record Open(int request, List<Integer> channels) {}
    record Loaded(int request, List<Channel> channels) {}
    record Failed(int request, int status) {}
    private record Late(int request) {}

    /** It outlives its timeout while queries are outstanding, because their results may still be stored. */
    private static final class StartUp {
        final Open open;
        final long began;
        final TreeMap<Integer, Channel> found = new TreeMap<>();
        /** The caches that have not answered yet. */
        final TreeSet<String> awaited = new TreeSet<>(IntStream.range(0, Cache.COUNT).mapToObj(Cache::nameOf).toList());
        List<Integer> missing = List.of();
        int queries;
        boolean isAnswered;

        StartUp(Open open, long began) {
            this.open = open;
            this.began = began;
        }

        void add(List<Channel> parts) {
            parts.forEach(part -> found.merge(part.id(), part, (a, b) -> new Channel(a.id(), a.members() | b.members())));
        }
    }

    private final transient ChatSoftware software;
    private final transient boolean isShardedByUser;
    private final transient TreeMap<Integer, StartUp> startUps = new TreeMap<>();
    private transient int credit;
    private transient long quietUntil;
    private int throttle = 100;

    Web(Site<ChatSoftware> site, Variant variant) {
        super(site);
        software = site.software();
        isShardedByUser = variant.isShardedByUser();
    }

    @Override protected void begin() {
        startUps.clear();
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case Open open -> admit(new StartUp(open, time()));
            case Cache.Got(int request, List<Channel> hits) when startUps.containsKey(request) -> {
                StartUp startUp = startUps.get(request);
                startUp.add(hits);
                startUp.awaited.remove(from.name());
                if (startUp.awaited.isEmpty()) query(startUp);
            }
            case Shard.Rows(int request, List<Channel> rows) when startUps.containsKey(request) -> {
                StartUp startUp = startUps.get(request);
                startUp.add(rows);
                if (--startUp.queries == 0) complete(startUp);
            }
            case Shard.Dropped(int request) when startUps.containsKey(request) -> giveUp(startUps.remove(request), 503, "query dropped");
            case Late(int request) when startUps.containsKey(request) -> timeOut(startUps.get(request));
            default -> { }                                  // the start-up is over
        }
    }

    private void admit(StartUp startUp) {
        int request = startUp.open.request();
        measure("requests", "received", 1);
        credit += throttle;
        if (credit < 100) {
            respond(startUp, new Failed(request, 429), "throttled");
            return;
        }
        credit -= 100;
        measure("requests", "admitted", 1);
        startUps.put(request, startUp);
        after(ms(TIMEOUT), new Late(request));
        for (int cache = 0; cache < Cache.COUNT; cache++) {
            send(node(Cache.nameOf(cache)), new Cache.Get(request, share(cache, startUp.open.channels())));
        }
    }

    private static List<Integer> share(int cache, List<Integer> channels) {
        return channels.stream().filter(id -> Channel.cacheOf(id) == cache).toList();
    }

    private void query(StartUp startUp) {
        startUp.missing = startUp.open.channels().stream().filter(id -> !startUp.found.containsKey(id)).toList();
        if (!startUp.missing.isEmpty()) {
            if (!software.mayQuery((int) startUps.values().stream().filter(other -> other.queries > 0 && !other.isAnswered).count())) {
                giveUp(startUps.remove(startUp.open.request()), 503, "rejected");
                return;
            }
            List<Query> queries = software.queries(startUp.missing, isShardedByUser);
            if (queries != null) queries.stream().filter(Objects::nonNull).limit(MOST_QUERIES).forEach(query -> ask(startUp, query));
        }
        if (startUp.queries == 0) complete(startUp);
    }

    private void ask(StartUp startUp, Query query) {
        if (query.channels() == null || query.shard() < 0 || query.shard() >= Shard.COUNT) return;
        List<Integer> channels = startUp.missing.stream().filter(query.channels()::contains).toList();
        if (channels.isEmpty()) return;
        startUp.queries++;
        send(node(Shard.nameOf(query.shard())), new Shard.Select(startUp.open.request(), channels, startUp.began + TIMEOUT));
    }

    private void complete(StartUp startUp) {
        startUps.remove(startUp.open.request());
        List<Integer> fetched = startUp.missing.stream().filter(startUp.found::containsKey).toList();
        boolean stores = !fetched.isEmpty() && software.stores(startUp.isAnswered);
        for (int cache = 0; stores && cache < Cache.COUNT; cache++) {
            List<Channel> channels = share(cache, fetched).stream().map(startUp.found::get).toList();
            if (!channels.isEmpty()) send(node(Cache.nameOf(cache)), new Cache.Put(channels));
        }
        respond(startUp, loaded(startUp), stores ? "loaded, and stored " + Plural.of(fetched.size(), "channel") : "loaded");
    }

    private void timeOut(StartUp startUp) {
        if (!startUp.awaited.isEmpty()) startUps.remove(startUp.open.request());
        if (time() >= quietUntil) {
            note("WARN start-ups are timing out after " + TIMEOUT + " ms");
            quietUntil = time() + BETWEEN_WARNINGS;
        }
        giveUp(startUp, 504, "timed out waiting for " + (startUp.awaited.isEmpty() ? "the database" : String.join(", ", startUp.awaited)));
    }

    private void giveUp(StartUp startUp, int status, String reason) {
        if (startUp.isAnswered) return;
        boolean loads = software.loadsWith(startUp.found.size(), startUp.open.channels().size());
        respond(startUp, loads ? loaded(startUp) : new Failed(startUp.open.request(), status), reason);
    }

    private static Loaded loaded(StartUp startUp) {
        return new Loaded(startUp.open.request(), List.copyOf(startUp.found.values()));
    }

    private void respond(StartUp startUp, Object response, String outcome) {
        if (startUp.isAnswered) return;
        startUp.isAnswered = true;
        String trace = traceOf(Clients.NAME, startUp.open.request());
        if (trace != null) span(trace, startUp.began, outcome);
        send(node(Clients.NAME), response);
    }

    @Override protected void obey(Action action) {
        if (action.is("rollback", NAME)) reboot(RESTART);
        if (action.verb().equals("throttle")) {
            throttle = Integer.parseInt(action.target());
            note("INFO admitting " + throttle + "% of start-ups");
        }
    }
}
