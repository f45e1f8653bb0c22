package distsys.algo.hat;

import distsys.algo.hat.AtomicServer.Holds;
import distsys.algo.hat.AtomicServer.Read;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Looks at pages: each page has several keys, and each key may come from another server. Who has seen one write of a transaction asks for
 * the others of that transaction, or later ones, and reads again what turns out to be too old.
 */
public final class PageReader extends Node<Object> {

    /** Time to look. */
    public record Look() {}

    /** No answer came in time. */
    public record GiveUp(int question) {}

    /**
     * A question and its answer.
     *
     * @param atLeast  of this transaction's writes or later ones: it has seen another write of it, {@code because}
     * @param because  null if it asked for nothing in particular
     * @param answered null if no answer came in time
     */
    public record Seen(NodeId reader, NodeId server, String key, int atLeast, Write because, Duration asked, Duration answered,
                       Write write) {
        /** Whether it shows that the page does not fit together. */
        public boolean isTorn() {
            return answered != null && (write == null ? 0 : write.transaction()) < atLeast;
        }
    }

    private final transient Duration first, patience;
    private final transient List<String> keys;
    private final transient int pages;
    private final int servers;
    private final List<Seen> seen = new ArrayList<>();
    /** The page so far, by key; and which keys have been read. */
    private final Map<String, Write> page = new TreeMap<>();
    private final List<String> known = new ArrayList<>();
    private int question, done;
    private boolean waits;
    private Duration asked;
    private NodeId server;
    private String key;

    /**
     * @param servers  how many of the first nodes are servers
     * @param keys     what is on a page
     * @param pages    how many it looks at
     * @param first    when it begins
     * @param patience after so long it gives up, and goes on with the next page
     */
    public PageReader(int servers, List<String> keys, int pages, Duration first, Duration patience) {
        this.servers = servers;
        this.keys = List.copyOf(keys);
        this.pages = pages;
        this.first = first;
        this.patience = patience;
    }

    /** All questions so far, in their order. */
    public List<Seen> seen() {
        return seen;
    }

    @Override protected void start() {
        after(first, new Look());
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Look() -> next();
            case Holds(String which, Write write) -> {
                if (!waits || !from.equals(server) || !which.equals(key)) return;                   // too late: it was given up
                note(now(), write);
                page.put(key, write);
                known.add(key);
                if (seen.getLast().isTorn()) turn(); else next();
            }
            case GiveUp(int which) -> {
                if (!waits || which != question) return;
                note(null, null);
                turn();
            }
            default -> throw new IllegalArgumentException("a reader does not understand " + message);
        }
    }

    private void note(Duration answered, Write write) {
        waits = false;
        cancel(new GiveUp(question));
        Write because = because(key);
        seen.add(new Seen(id(), server, key, because == null ? 0 : because.transaction(), because, asked, answered, write));
    }

    /** Reads what is missing or too old; if all fits together it turns the page. */
    private void next() {
        var wanted = new ArrayList<String>();
        for (String k : keys) {
            Write because = because(k);
            boolean isOld = because != null && (page.get(k) == null || page.get(k).transaction() < because.transaction());
            if (!known.contains(k) || isOld) wanted.add(k);
        }
        if (wanted.isEmpty()) {
            turn();
            return;
        }
        key = random().pick(wanted);
        server = members().get(random().nextInt(servers));
        asked = now();
        waits = true;
        Write because = because(key);
        send(server, new Read(key, because == null ? 0 : because.transaction()));
        after(patience, new GiveUp(++question));
    }

    /** The latest write on this page whose transaction wrote this key, too. */
    private Write because(String of) {
        Write latest = null;
        for (Write w : page.values()) {
            if (w == null || w.key().equals(of) || !w.keys().contains(of)) continue;
            if (latest == null || latest.transaction() < w.transaction()) latest = w;
        }
        return latest;
    }

    private void turn() {
        page.clear();
        known.clear();
        if (++done < pages) after(random().delay(Duration.ofMillis(1), Duration.ofMillis(30)), new Look());
    }
}
