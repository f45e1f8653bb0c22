package distsys.wild;

import distsys.algo.raft.Role;
import distsys.model.NodeId;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Plural;
import distsys.trace.Trace;
import distsys.wild.Said.Word;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * What the members' logs said and what was done to them, in one order. A line stands here only if it changed what its member holds
 * another for: who suspects somebody anew every second has said it once.
 */
final class Chronicle {

    /**
     * A row of the log.
     *
     * @param nanos since the cluster was complete
     * @param does  in a word: {@code suspects}, {@code is killed}
     * @param whom  a member, or empty
     * @param line  as the program wrote it; empty for what was done to it
     */
    record Row(long nanos, String who, String does, String whom, String line) {}

    /** What a member holds another for, as the course's own protocols write it, so that the same pictures can draw it. */
    private record Belief(Word status, NodeId by) {}

    /** What a member was last in an election, as the course's own Raft writes it. */
    private record Standing(Role role, String term, String line) {
        Map<String, String> fields() {
            return Map.of("role", role.name(), "term", term);
        }
    }

    private static final String FIELD = "beliefs", DEAD = "declares dead", LEADS = "leads";
    static final String KILLED = "is killed", RESTARTED = "starts again";
    static final String PAUSED = "is paused", RESUMED = "goes on", CUT = "is cut off", HEALED = "is whole again";
    /** What may make others hold a member for dead, and what ends it. */
    private static final Map<String, String> ENDS = Map.of(KILLED, RESTARTED, PAUSED, RESUMED, CUT, HEALED);

    private final List<NodeId> members = new ArrayList<>();
    private final List<TreeSet<String>> known = new ArrayList<>();
    private final List<SortedMap<NodeId, Belief>> beliefs = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private final Map<Long, Map<String, String>> changes = new TreeMap<>();
    private final SortedMap<NodeId, Standing> standings = new TreeMap<>();
    /** Who led last. */
    private Row leads;
    private final LongSupplier clock;
    private boolean complete, abandoned;
    private long began;

    /** @param clock counts nanoseconds, like {@link System#nanoTime()} */
    Chronicle(List<String> names, LongSupplier clock) {
        this.clock = clock;
        for (String name : names) {
            members.add(new NodeId(members.size(), name));
            known.add(new TreeSet<>(List.of(name)));
            beliefs.add(new TreeMap<>());
        }
    }

    /** A line of a member's log, which has just come. */
    synchronized void hear(int member, Said said) {
        String line = said.line();
        long now = clock.getAsLong();
        NodeId who = members.get(member);
        if (said.word().isOfRaft()) elect(who, said, now);
        if (!complete) {
            if (said.word() == Word.READY) members.forEach(m -> known.get(member).add(m.name()));
            else if (said.word() == Word.ALIVE) known.get(member).add(said.about());
            // A member that leads or follows has found the others, and a majority of them has answered.
            else if (said.word() == Word.LEADS || said.word() == Word.FOLLOWS) members.forEach(m -> known.get(member).add(m.name()));
            complete = known.stream().allMatch(some -> some.size() == members.size());
            if (complete) begin(now);
        } else if (said.word() == Word.NEWS) {
            rows.add(new Row(now - began, who.name(), said.does(), said.about(), line));
            add(Kind.LOG, who, line, now);
        } else if (said.word() == Word.REFUTED) {
            rows.add(new Row(now - began, who.name(), "refutes", "", line));
            add(Kind.LOG, who, line, now);
            for (NodeId other : members) believeAgain(other, who, now);
        } else if (!said.word().isOfRaft() && said.word() != Word.READY) {
            named(said.about()).ifPresent(whom -> believe(who, said.word(), whom, line, now));
        }
        notifyAll();
    }

    private Optional<NodeId> named(String name) {
        return members.stream().filter(m -> m.name().equals(name)).findAny();
    }

    private void begin(long now) {
        began = now;
        for (NodeId member : members) change(member, add(Kind.START, member, "", now));
        if (leads == null) return;
        rows.add(new Row(0, leads.who(), leads.does(), leads.whom(), leads.line()));
        standings.forEach((who, as) -> changes.put(add(Kind.LOG, who, as.line, now), as.fields()));
    }

    /** An election goes on. What is said of the first one, before the cluster is complete, is kept for its beginning. */
    private void elect(NodeId who, Said said, long now) {
        String does = switch (said.word()) {
            case LEADS -> LEADS;
            case CAMPAIGNS -> "stands for election in";
            case ASKS -> "asks who would vote for it in";
            case FOLLOWS -> "follows";
            case STEPS_DOWN -> "hears no majority, and steps down";
            case SUSPECT, DEAD, LEFT, ALIVE, REFUTED, READY, NEWS -> throw new IllegalArgumentException(said.line());
        };
        Role role = said.word() == Word.LEADS ? Role.LEADER : said.word() == Word.CAMPAIGNS ? Role.CANDIDATE : Role.FOLLOWER;
        String term = said.about().isEmpty() ? standings.get(who).term : said.about().replaceFirst(".*term ", "");
        var standing = new Standing(role, term, said.line());
        standings.put(who, standing);
        var row = new Row(now - began, who.name(), does, said.about(), said.line());
        if (said.word() == Word.LEADS) leads = row;
        if (!complete) return;
        rows.add(row);
        changes.put(add(Kind.LOG, who, said.line(), now), standing.fields());
    }

    private void believe(NodeId who, Word word, NodeId whom, String line, long now) {
        SortedMap<NodeId, Belief> own = beliefs.get(who.index());
        Word before = own.containsKey(whom) ? own.get(whom).status : Word.ALIVE;
        if (whom.equals(who)) return;                                       // it heard what others say of it, and will refute
        // memberlist, state.go, suspectNode: only who is held for alive can come under suspicion.
        if (word == before || word == Word.SUSPECT && before != Word.ALIVE) return;
        if (word == Word.ALIVE) own.remove(whom);
        else own.put(whom, new Belief(word, word == Word.SUSPECT ? who : first(word, whom, who)));
        String does = switch (word) {
            case SUSPECT -> "suspects";
            case DEAD -> DEAD;
            case LEFT -> "sees the departure of";
            case ALIVE -> "declares alive";
            case REFUTED, READY, NEWS, LEADS, CAMPAIGNS, ASKS, FOLLOWS, STEPS_DOWN -> throw new IllegalArgumentException(line);
        };
        rows.add(new Row(now - began, who.name(), does, whom.name(), line));
        change(who, add(Kind.LOG, who, line, now));
    }

    /** Whose log first said so: the others have most likely heard it. */
    private NodeId first(Word word, NodeId whom, NodeId otherwise) {
        return beliefs.stream().map(b -> b.get(whom)).filter(b -> b != null && b.status == word).map(Belief::by)
                .findFirst().orElse(otherwise);
    }

    /** Who only suspected a member that now refutes will hear of it; when, its log does not say. */
    private void believeAgain(NodeId who, NodeId whom, long now) {
        Belief before = beliefs.get(who.index()).get(whom);
        if (before == null || before.status != Word.SUSPECT) return;
        beliefs.get(who.index()).remove(whom);
        change(who, add(Kind.LOG, who, "(" + whom.name() + " refutes; the log does not say when this member learns that)", now));
    }

    /** Something was done to these members: {@code does} says what, {@code payload} what stands in the trace. */
    synchronized void happen(Kind kind, List<String> names, String does, String payload) {
        long now = clock.getAsLong();
        for (String name : names) rows.add(new Row(now - began, name, does, "", ""));
        add(kind, kind.atNode() ? named(names.getFirst()).orElseThrow() : null, payload, now);
    }

    private long add(Kind kind, NodeId node, String text, long now) {
        long seq = events.size(), time = now - began;
        String payload = kind == Kind.LOG ? Canon.text(new LogLine(Duration.ofNanos(time), text)) : text;
        events.add(new Event(seq, time, node, kind, Event.NONE, null, null, payload));
        return seq;
    }

    private void change(NodeId member, long event) {
        changes.put(event, Map.of(FIELD, Canon.text(beliefs.get(member.index()))));
    }

    /** A member has ended: if the cluster is not complete yet, it will not be. */
    synchronized void abandon() {
        abandoned = true;
        notifyAll();
    }

    /** Waits until every member knows every other; false if that takes too long, or cannot be any more. */
    synchronized boolean isComplete(Duration patience) throws InterruptedException {
        await(() -> complete || abandoned, patience);
        return complete;
    }

    /** Waits until something is so that only a log line can make so; false if that takes too long. */
    synchronized boolean await(BooleanSupplier condition, Duration patience) throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        while (!condition.getAsBoolean()) {
            long left = end - System.nanoTime();
            if (left <= 0) return false;
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return true;
    }

    synchronized List<Row> rows() {
        return List.copyOf(rows);
    }

    /** What came of the last fault, in a sentence; empty if there was none. */
    synchronized String finding() {
        int last = rows.size() - 1;
        while (last >= 0 && !ENDS.containsKey(rows.get(last).does)) last--;
        if (last < 0) return "";
        Row fault = rows.get(last);
        List<Row> since = rows.subList(last, rows.size()).stream().takeWhile(r -> !r.does.equals(ENDS.get(fault.does))).toList();
        List<Row> verdicts = since.stream().filter(r -> r.does.equals(DEAD) && r.whom.equals(fault.who)).toList();
        long judges = verdicts.stream().map(Row::who).distinct().count();
        if (leads != null) return fault.who + " " + fault.does + "; " + succession(fault);
        // ZooKeeper's log has no terms, so its election arrives as plain news.
        Row elected = since.stream().filter(r -> r.does.equals(LEADS)).findFirst().orElse(null);
        if (elected != null) {
            return fault.who + " " + fault.does + "; " + elected.who + " leads " + seconds(elected.nanos - fault.nanos) + " later";
        }
        if (judges == 0) return fault.who + " " + fault.does + "; no member has declared it dead since";
        return fault.who + " " + fault.does + "; " + Plural.of(judges, "member") + " declared it dead, the first "
                + seconds(verdicts.getFirst().nanos - fault.nanos) + " later";
    }

    /** Who has led since this fault. */
    private String succession(Row fault) {
        Row next = rows.stream().skip(rows.indexOf(fault)).filter(r -> r.does.equals(LEADS)).findFirst().orElse(null);
        if (next != null) return next.who + " leads " + next.whom + ", " + seconds(next.nanos - fault.nanos) + " later";
        return leads.who.equals(fault.who) ? "no member has been elected since" : leads.who + " leads " + leads.whom + " as before";
    }

    /** To a hundredth of a second: a log line takes some milliseconds to come. */
    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.2f s", nanos / 1e9);
    }

    /** The same as a run: faults, lines, and a field {@code beliefs} that says who holds whom for suspect or dead. */
    synchronized Trace trace(String title) {
        return new Trace(Map.of("engine", title), members, events, changes, 0, events.size());
    }
}
