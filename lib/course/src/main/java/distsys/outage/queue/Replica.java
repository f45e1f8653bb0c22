package distsys.outage.queue;

import distsys.algo.oncall.BrokerSoftware;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.Timetable;
import distsys.outage.queue.Customers.Confirmed;
import distsys.outage.queue.Customers.LookUp;
import distsys.outage.queue.Customers.Place;
import distsys.outage.queue.Customers.Result;
import distsys.outage.queue.Variant.Trigger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One copy of the log of orders. There are no elections: the leader stays the leader until the operator promotes another replica. */
final class Replica extends Service {

    static final List<String> NAMES = List.of("log-1", "log-2", "log-3");
    static final String FIRST_LEADER = NAMES.getFirst();
    private static final long RESTART = 4_000, SYNC = 50;
    /** Periodic syncs are counted from this moment, so that the dashboard shows one before the trigger. */
    private static final long SYNC_ORIGIN = 10_000;
    /** The bits that a disk fault flips. They include the sign, so the result is never a real order. */
    private static final int GARBLE = 0xA5A5A5A5;

    record Append(int index, int order, int confirmed) {}
    record Ack(int entries) {}
    /** A follower asks for the leader's whole log, and gets a {@link Snapshot}. */
    record Join() {}
    record Snapshot(List<Integer> log) {}
    record Merge(List<Integer> orders) {}
    private enum Timer { SYNCED, TRIGGER }

    private final transient BrokerSoftware software;
    private final transient Variant variant;
    private final transient List<Integer> log = new ArrayList<>();
    /** On the leader: how many entries each replica has acknowledged. */
    private final transient Map<String, Integer> acks = new TreeMap<>();
    private transient String lastStop = "";
    private transient boolean isSyncDue, isFollowing, isDiskBroken;
    /** How many entries this replica knows to be confirmed. */
    private transient int confirmed;
    private String leader = FIRST_LEADER;
    private int written, synced;

    Replica(Site<BrokerSoftware> site, Variant variant) {
        super(site);
        software = site.software();
        this.variant = variant;
    }

    String leader() {
        return leader;
    }

    List<Integer> entries() {
        return log;
    }

    private boolean isLeader() {
        return leader.equals(name());
    }

    @Override protected void begin() {
        if (time() > 0) recover();
        else if (variant.victims().contains(name())) after(ms(variant.millis()), Timer.TRIGGER);
        isSyncDue = false;
        connect();
    }

    private void recover() {
        int intact = (int) log.stream().takeWhile(order -> order >= 0).count();
        int kept = Math.clamp(software.keeps(log.size(), intact), 0, log.size());
        if (kept < log.size()) truncate(kept);
        note("INFO loaded " + synced + " entries from disk and " + (written - synced) + " from the operating system's memory; "
                + "reason for the last stop: " + lastStop);
        if (isDiskBroken) note("ERROR cannot write to disk sda");
        if (isLeader()) send(node(Shop.NAME), new Shop.LeaderRestarted());
    }

    private void connect() {
        acks.clear();
        isFollowing = false;
        if (isLeader()) tellFollowers(new Snapshot(List.copyOf(log)));
        else send(node(leader), new Join());
        wrote();
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case LookUp(int request, int order) -> {
                boolean isFound = log.contains(order);
                measure("missing", name(), isFound ? 0 : 1);
                trace(request, "lookup of order " + order + (isFound ? ": found" : ": not found"));
                send(from, new Result(request, isFound));
            }
            case Place(int order) when isLeader() -> {
                tellFollowers(new Append(log.size(), order, confirmed));
                append(order);
            }
            case Append(int index, int order, int count) when isFollowing && index == log.size() -> {
                confirmed = count;
                append(order);
            }
            case Ack(int entries) when isLeader() -> count(from.name(), entries);
            case Join() when isLeader() -> send(from, new Snapshot(List.copyOf(log)));
            case Snapshot(List<Integer> theirs) when from.name().equals(leader) -> follow(theirs);
            case Merge(List<Integer> orders) when isLeader() -> {
                List<Integer> lacking = orders.stream().distinct().filter(order -> !log.contains(order)).toList();
                log.addAll(lacking);
                note("INFO merged " + lacking.size() + " entries from " + from.name());
                connect();
            }
            case Timer.SYNCED -> {
                isSyncDue = false;
                if (!isDiskBroken) synced = log.size();
                acknowledge();
            }
            case Timer.TRIGGER -> fail();
            default -> { }                                  // meant for a role that this replica doesn't have
        }
    }

    private void append(int order) {
        log.add(order);
        trace(order, "wrote order " + order + " as entry " + log.size() + "; entries on disk: " + synced);
        wrote();
    }

    /** Must be called after every change to the log. */
    private void wrote() {
        written = log.size();
        if (!isSyncDue && synced < written) {
            long interval = Math.clamp(software.syncInterval(), 1, 1_000L * Timetable.END);
            after(ms(Math.floorMod(SYNC_ORIGIN - time(), interval) + SYNC), Timer.SYNCED);
            isSyncDue = true;
        }
        acknowledge();
    }

    private void acknowledge() {
        int entries = Math.clamp(software.acknowledged(written, synced), 0, written);
        if (isLeader()) count(name(), entries);
        else if (isFollowing) send(node(leader), new Ack(entries));
    }

    private void count(String replica, int entries) {
        acks.put(replica, entries);
        while (confirmed < log.size() && acks.values().stream().filter(acked -> acked > confirmed).count() >= software.quorum()) {
            send(node(Shop.NAME), new Confirmed(log.get(confirmed++)));
        }
    }

    /** Entries that were never confirmed can safely give way to the leader's. */
    private void follow(List<Integer> theirs) {
        int same = 0;
        while (same < log.size() && same < theirs.size() && log.get(same).equals(theirs.get(same))) same++;
        if (same < confirmed && !software.overwrites()) {
            isFollowing = false;
            note("ERROR not following " + leader + ": our logs differ from entry " + (same + 1) + " on, where I have orders "
                    + log.subList(same, Math.min(same + 3, log.size())) + " and so on");
            return;
        }
        truncate(same);
        log.addAll(theirs.subList(same, theirs.size()));
        if (!isFollowing) note("INFO following " + leader + " with " + log.size() + " entries");
        isFollowing = true;
        wrote();
    }

    private void truncate(int size) {
        log.subList(size, log.size()).clear();
        written = size;
        synced = Math.min(synced, size);
        confirmed = Math.min(confirmed, size);
    }

    /** Unsynced entries are in the operating system's memory, so they survive a restart of the process but not of the machine. */
    private void fail() {
        isDiskBroken = variant.trigger() == Trigger.DISK;
        if (isDiskBroken) log.subList(0, synced).replaceAll(order -> order ^ GARBLE);
        else truncate(synced);
        stop(switch (variant.trigger()) {
            case POWER -> "no input voltage";
            case KERNEL -> "kernel panic";
            case DISK -> "I/O error on disk sda";
        });
    }

    private void stop(String reason) {
        lastStop = reason;
        reboot(RESTART);
    }

    private void tellFollowers(Object message) {
        NAMES.stream().filter(other -> !other.equals(name())).forEach(other -> send(node(other), message));
    }

    private void trace(int request, String text) {
        String trace = traceOf(Customers.NAME, request);
        if (trace != null) span(trace, time(), text);
    }

    @Override protected void gauges() {
        measure("written", name(), written);
        measure("synced", name(), synced);
        measure("missing", name(), 0);
    }

    @Override protected void obey(Action action) {
        if (action.verb().equals("promote")) {
            leader = action.target();
            if (isLeader()) note("INFO now the leader");
            connect();
        } else if (action.is("restart", name())) {
            stop("restart");
        } else if (action.is("replace-disk", name())) {
            isDiskBroken = false;
            stop("disk replacement");
        } else if (action.is("merge", name())) {
            send(node(leader), new Merge(List.copyOf(log)));
        } else if (action.is("rebuild", name()) && isLeader()) {
            refuse("WARN rebuild refused: this replica is the leader");
        } else if (action.is("rebuild", name()) && isDiskBroken) {
            refuse("ERROR rebuild refused: cannot write to disk sda");
        } else if (action.is("rebuild", name())) {
            truncate(0);
            stop("rebuild");
        }
    }
}
