package distsys.algo.hat;

import distsys.algo.store.Step;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A server of registers that does whole transactions, at once and alone. Each keeps a log of the transactions that it did itself, and tells
 * the others all logs that it has. Of two writes of one key the one with the later stamp counts, on every server the same one.
 *
 * <p>A place in all logs together, a number for each, says what somebody knows (a version vector).
 */
public final class Replica extends Node<Replica.Msg> {

    /** What a server lets its clients see. */
    public enum Rule {
        /** All that it has. */ WHAT_IT_HAS,
        /** What it knows that all servers have (Bailis et al., §5.1.3). */ WHAT_ALL_HAVE,
        /** What the first server has: the others pass questions on. */ WHAT_THE_FIRST_HAS
    }

    /** What servers hear. */
    public sealed interface Msg permits Ask, PassedOn, State, Tick {}

    /** A client wants these steps done, all or none. */
    public record Ask(int ticket, List<Step> steps, Past past) implements Msg {
        public Ask {
            steps = List.copyOf(steps);
        }
    }

    /** Another server was asked this. */
    public record PassedOn(NodeId client, Ask ask) implements Msg {}

    /** All logs that a server has. */
    public record State(List<List<Done>> logs) implements Msg {}

    /** Time to tell the others. */
    public record Tick() implements Msg {}

    /**
     * What a client carries from server to server.
     *
     * @param seen  it was shown all before this place
     * @param after what it does now comes after this place: what it has seen or done itself
     * @param stamp the latest that it knows of
     */
    public record Past(List<Integer> seen, List<Integer> after, int stamp) {
        /** Of a client that comes for the first time. */
        static Past none(int servers) {
            var zero = Collections.nCopies(servers, 0);
            return new Past(zero, zero, 0);
        }
    }

    /** A transaction that has written something. */
    public record Done(int stamp, int server, Map<String, Object> writes, List<Integer> after) {
        boolean isBefore(Done other) {
            return stamp != other.stamp ? stamp < other.stamp : server < other.server;
        }
    }

    private final List<List<Done>> logs = new ArrayList<>();
    /** By server, how much it had of each log when it was last heard. */
    private final List<List<Integer>> known = new ArrayList<>();
    private final int servers;
    private final Rule rule;
    private int stamp;
    /** The place up to which all servers had everything when that was last looked for. */
    private List<Integer> settled;

    /** One of this many servers, which are the first nodes. */
    public Replica(int servers, Rule rule) {
        this.servers = servers;
        this.rule = rule;
        settled = Collections.nCopies(servers, 0);
        for (int i = 0; i < servers; i++) {
            logs.add(List.of());
            known.add(Collections.nCopies(servers, 0));
        }
    }

    @Override protected void start() {
        if (rule != Rule.WHAT_THE_FIRST_HAS) after(ms(20), new Tick());
    }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Ask ask when rule == Rule.WHAT_THE_FIRST_HAS && id().index() > 0 -> send(members().getFirst(), new PassedOn(from, ask));
            case Ask ask -> answer(from, ask);
            case PassedOn(NodeId client, Ask ask) -> answer(client, ask);
            case State(List<List<Done>> theirs) -> {
                for (int s = 0; s < servers; s++) {
                    if (theirs.get(s).size() > logs.get(s).size()) logs.set(s, theirs.get(s));
                    if (!theirs.get(s).isEmpty()) stamp = Math.max(stamp, theirs.get(s).getLast().stamp);
                }
                known.set(from.index(), most(known.get(from.index()), ends(theirs)));
            }
            case Tick() -> {
                for (NodeId s : members().subList(0, servers)) if (!s.equals(id())) send(s, new State(List.copyOf(logs)));
                after(ms(20), new Tick());
            }
        }
    }

    private void answer(NodeId client, Ask ask) {
        List<Integer> shown = rule == Rule.WHAT_ALL_HAVE ? most(everywhere(), ask.past().seen()) : ends(logs);
        var writes = new TreeMap<String, Object>();
        var steps = new ArrayList<Step>();
        for (Step s : ask.steps()) {
            Map<String, Object> found = values(s, shown);
            writes.forEach((key, value) -> { if (s.concerns(key)) found.put(key, value); });
            steps.add(s.seeing(s.isSearch() ? Collections.unmodifiableMap(found) : found.get(s.key())));
            if (!s.isRead()) writes.put(s.key(), s.value());
        }
        List<Integer> after = most(ask.past().after(), shown);
        stamp = Math.max(stamp, ask.past().stamp());
        if (!writes.isEmpty()) {
            int me = id().index();
            var log = new ArrayList<>(logs.get(me));
            log.add(new Done(++stamp, me, Collections.unmodifiableMap(writes), after));
            logs.set(me, List.copyOf(log));
            after = most(after, ends(logs, me));
        }
        send(client, new Visitor.Answer(ask.ticket(), steps, new Past(shown, after, stamp)));
    }

    /** All values that this server has, by key, in the order in which they count. */
    public Map<String, List<Object>> versions() {
        var all = new ArrayList<Done>();
        for (List<Done> log : logs) all.addAll(log);
        all.sort((a, b) -> a.isBefore(b) ? -1 : b.isBefore(a) ? 1 : 0);
        var out = new TreeMap<String, List<Object>>();
        for (Done d : all) d.writes.forEach((key, value) -> out.computeIfAbsent(key, _ -> new ArrayList<>()).add(value));
        return out;
    }

    /** The latest values among what is shown, of all keys that this step is about. */
    private Map<String, Object> values(Step step, List<Integer> shown) {
        var latest = new TreeMap<String, Done>();
        for (int s = 0; s < servers; s++) {
            for (Done d : logs.get(s).subList(0, shown.get(s))) {
                for (String key : d.writes.keySet()) if (step.concerns(key)) latest.merge(key, d, (a, b) -> a.isBefore(b) ? b : a);
            }
        }
        var out = new TreeMap<String, Object>();
        latest.forEach((key, done) -> out.put(key, done.writes.get(key)));
        return out;
    }

    /** The place up to which all servers have everything, and with it everything that came before. */
    private List<Integer> everywhere() {
        known.set(id().index(), ends(logs));
        var all = new ArrayList<>(ends(logs));
        for (List<Integer> one : known) for (int s = 0; s < servers; s++) all.set(s, Math.min(all.get(s), one.get(s)));
        for (boolean more = true; more;) {
            more = false;
            for (int s = 0; s < servers; s++) {
                for (int i = settled.get(s); i < all.get(s); i++) {
                    if (most(logs.get(s).get(i).after, all).equals(all)) continue;
                    all.set(s, i);                                  // its client had done something before that is not everywhere
                    more = true;
                }
            }
        }
        settled = List.copyOf(all);
        return settled;
    }

    private static List<Integer> ends(List<List<Done>> logs) {
        return logs.stream().map(List::size).toList();
    }

    /** The end of one log, and nothing of the others. */
    private static List<Integer> ends(List<List<Done>> logs, int only) {
        var out = new ArrayList<>(Collections.nCopies(logs.size(), 0));
        out.set(only, logs.get(only).size());
        return out;
    }

    private static List<Integer> most(List<Integer> a, List<Integer> b) {
        var out = new ArrayList<Integer>();
        for (int i = 0; i < a.size(); i++) out.add(Math.max(a.get(i), b.get(i)));
        return List.copyOf(out);
    }
}
