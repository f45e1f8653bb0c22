package distsys.algo.dynamo;

import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * Keeps some keys, and sees to requests for them: asks all N servers of the key, and answers when R of them have answered a read or W have
 * stored a write. DeCandia et al. 2007, sections 4.5 and 4.6.
 *
 * <p>Who does not answer in time is replaced by the next server on the ring, which keeps the write with a hint whose it is, and hands it
 * off later. If there is none left, the one that took the write keeps the hint. When a read has heard everybody, those that were behind are
 * told.
 */
public final class Server extends Node<Server.Msg> {

    /** What servers hear. */
    public sealed interface Msg {}

    /** Which versions has {@code key}? {@code number} is the customer's, for the answer. */
    public record Get(int number, String key) implements Msg {}

    /** Let {@code key} have this value, in the place of all that was {@code seen}. */
    public record Put(int number, String key, Object value, Seen seen) implements Msg {}

    /** These versions, more than one if customers wrote without having seen each other's. */
    public record GetOk(int number, List<Version> versions) {
        public GetOk {
            versions = List.copyOf(versions);
        }

        /** What the customer has seen now; it belongs into the next {@link Put}. */
        public Seen seen() {
            return Seen.of(versions);
        }
    }

    /** It is written, as this version. */
    public record PutOk(int number, Version version) {}

    /** This server does not keep the key; those do. */
    public record NotHere(int number, List<String> home) {}

    /** Keep this; if {@code home} is not null, for that server. */
    record Copy(int work, String key, List<Version> versions, NodeId home) implements Msg {}
    record CopyOk(int work) implements Msg {}
    record Fetch(int work, String key) implements Msg {}
    record Have(int work, List<Version> versions) implements Msg {}

    /** Some server should have answered by now. */
    private record Late(int work) implements Msg {}
    private record HandOff() implements Msg {}

    /** What was kept for a server that could not be reached. */
    record Hint(NodeId home, String key, List<Version> versions) {}

    /** A request that this server sees to. */
    private static final class Work {
        final NodeId customer;
        final int number;
        final String key;
        final Version written;                                          // null for a read
        final TreeMap<NodeId, List<Version>> heard = new TreeMap<>();
        boolean answered, late;

        Work(NodeId customer, int number, String key, Version written) {
            this.customer = customer;
            this.number = number;
            this.key = key;
            this.written = written;
        }
    }

    private static final String HINTS = "hints", LIVES = "lives";
    /** After a restart the numbers begin elsewhere, so that no late answer is taken for another one's. */
    private static final int NUMBERS = 1_000_000;

    private final int n, r, w;
    private final TreeMap<Integer, Work> works = new TreeMap<>();
    private final TreeMap<Integer, Hint> handing = new TreeMap<>();
    private int last;

    /**
     * One of at least {@code n} servers.
     *
     * @param n how many keep a key
     * @param r how many must have answered a read
     * @param w how many must have stored a write
     */
    public Server(int n, int r, int w) {
        if (r < 1 || w < 1 || r > n || w > n) {
            throw new IllegalArgumentException("R and W are between 1 and N, not (" + n + "," + r + "," + w + ")");
        }
        this.n = n;
        this.r = r;
        this.w = w;
    }

    /** The servers of a key in the order of the ring: first those that keep it, then those that stand in for them. */
    public static List<NodeId> ring(String key, List<NodeId> servers) {
        int start = Math.floorMod(Keyed.mix(key.hashCode()), servers.size());
        var ring = new ArrayList<>(servers.subList(start, servers.size()));
        ring.addAll(servers.subList(0, start));
        return ring;
    }

    /** The versions of a key that this server keeps; none if it keeps them for another one only. */
    public List<Version> versions(String key) {
        return here(key).versions();
    }

    private List<NodeId> homes(String key) {
        if (n > group().size()) throw new IllegalArgumentException("N is " + n + ", but there are only " + group().size() + " servers");
        return ring(key, group()).subList(0, n);
    }

    @Override protected void start() {
        int lives = disk().read(LIVES, 0);
        last = lives * NUMBERS;
        disk().write(LIVES, lives + 1);
        disk().sync();
        if (!hints().isEmpty()) after(ms(200), new HandOff());
    }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Get(int number, String key) -> begin(new Work(from, number, key, null));
            case Put put -> put(from, put);
            case Fetch(int work, String key) -> send(from, new Have(work, known(key).versions()));
            case Copy(int work, String key, List<Version> versions, NodeId home) -> {
                if (home == null) keep(key, versions); else hint(new Hint(home, key, versions));
                send(from, new CopyOk(work));
            }
            case Have(int work, List<Version> versions) -> heard(work, from, versions);
            case CopyOk(int work) -> {
                if (handing.containsKey(work)) handedOff(handing.remove(work)); else heard(work, from, List.of());
            }
            case Late(int work) -> late(work);
            case HandOff() -> handOff();
        }
    }

    private void put(NodeId customer, Put put) {
        List<NodeId> home = homes(put.key());
        if (!home.contains(id())) {
            send(customer, new NotHere(put.number(), home.stream().map(NodeId::name).toList()));
            return;
        }
        var here = here(put.key());
        here.write(put.value(), put.seen());
        keep(put.key(), here.versions());
        Version written = here.versions().stream().filter(v -> v.server().equals(id().name()))
                .max(Comparator.comparing(Version::number)).orElseThrow();
        begin(new Work(customer, put.number(), put.key(), written));
    }

    private void begin(Work work) {
        works.put(++last, work);
        int number = last;
        for (NodeId server : homes(work.key)) if (!server.equals(id())) ask(number, server, null);
        after(ms(50), new Late(number));
        if (homes(work.key).contains(id())) heard(number, id(), here(work.key).versions());
    }

    private void ask(int number, NodeId server, NodeId home) {
        Work work = works.get(number);
        send(server, work.written == null ? new Fetch(number, work.key) : new Copy(number, work.key, here(work.key).versions(), home));
    }

    private void heard(int number, NodeId server, List<Version> versions) {
        Work work = works.get(number);
        if (work == null) return;                                       // all that was needed is done
        work.heard.put(server, versions);
        if (!work.answered && work.heard.size() >= (work.written == null ? r : w)) {
            work.answered = true;
            send(work.customer, work.written == null ? new GetOk(work.number, merged(work).versions())
                    : new PutOk(work.number, work.written));
        }
        if (work.answered && work.heard.size() >= n) end(number);
    }

    /** The next servers on the ring stand in for those that are silent. If they are silent, too, the request gets no answer. */
    private void late(int number) {
        Work work = works.get(number);
        if (work == null) return;
        List<NodeId> ring = ring(work.key, group());
        int next = n;
        for (NodeId home : ring.subList(0, n)) {
            if (work.heard.containsKey(home)) continue;
            if (!work.late && next < ring.size()) ask(number, ring.get(next++), home);
            else if (work.written != null) hint(new Hint(home, work.key, here(work.key).versions()));
        }
        if (work.late) end(number); else after(ms(50), new Late(number));
        work.late = true;
    }

    private void end(int number) {
        Work work = works.remove(number);
        cancel(new Late(number));
        if (work.written != null) return;
        List<Version> merged = merged(work).versions();
        for (NodeId server : homes(work.key)) {
            if (work.heard.containsKey(server) && !work.heard.get(server).containsAll(merged)) {
                if (server.equals(id())) keep(work.key, merged); else send(server, new Copy(0, work.key, merged, null));
            }
        }
    }

    private Siblings merged(Work work) {
        var all = new Siblings(id().name(), List.of());
        work.heard.values().forEach(all::merge);
        return all;
    }

    private Siblings here(String key) {
        return new Siblings(id().name(), disk().read("key " + key, List.of()));
    }

    /** What this server has, also for others. */
    private Siblings known(String key) {
        var known = here(key);
        for (Hint hint : hints()) if (hint.key().equals(key)) known.merge(hint.versions());
        return known;
    }

    private void keep(String key, List<Version> versions) {
        var here = here(key);
        here.merge(versions);
        disk().write("key " + key, here.versions());
        disk().sync();
    }

    private List<Hint> hints() {
        return disk().read(HINTS, List.of());
    }

    private void hint(Hint hint) {
        var all = new ArrayList<>(hints());
        if (all.isEmpty()) after(ms(200), new HandOff());
        all.add(hint);
        disk().write(HINTS, List.copyOf(all));
        disk().sync();
    }

    private void handOff() {
        handing.clear();
        for (Hint hint : hints()) {
            handing.put(++last, hint);
            send(hint.home(), new Copy(last, hint.key(), hint.versions(), null));
        }
        if (!handing.isEmpty()) after(ms(200), new HandOff());
    }

    private void handedOff(Hint hint) {
        var left = new ArrayList<>(hints());
        left.remove(hint);
        disk().write(HINTS, List.copyOf(left));
        disk().sync();
    }
}
