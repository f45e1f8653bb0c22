package distsys.exercise.locking;

import distsys.algo.locking.Shard.Read;
import distsys.algo.locking.Txn;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Rebuilds one shard's lock table from its messages. It judges when a handler has returned, so the order of replies within one is free. */
final class Watch {

    enum Topic { VALUES, LOCKS, PRIORITY }

    private static final class Attempt {
        final Txn txn;
        final List<Read> locks = new ArrayList<>();
        List<MessageText> writes = List.of();
        Read waiting;
        boolean prepared, aborted;
        boolean optional;               // the shard may forget it: it was unprepared in a crash, or its Abort is in flight
        boolean spoiled;                // it has lost a lock, so it must never be prepared
        boolean refused;                // the shard has voted no, and may keep its locks until the Abort arrives

        Attempt(Txn txn) {
            this.txn = txn;
        }

        boolean holdsAgainst(Read read) {
            return locks.stream().anyMatch(read::conflictsWith);
        }

        boolean waitsAgainst(Read read) {
            return waiting != null && waiting.conflictsWith(read);
        }

        boolean mayDelay(Read read) {
            return txn.isOlderThan(read.txn()) ? holdsAgainst(read) || waitsAgainst(read) : prepared && holdsAgainst(read);
        }

        boolean isFirm() {
            return !aborted && !optional;
        }
    }

    private final Trace trace;
    private final NodeId shard;
    private final Map<Topic, Violation> found = new LinkedHashMap<>();
    /** By the text of the Txn. The open ones hold locks or wait, as far as the shard can know. */
    private final Map<String, Attempt> all = new HashMap<>(), open = new LinkedHashMap<>();
    private final Map<String, Long> values = new HashMap<>();
    private final List<Runnable> later = new ArrayList<>();         // judged when the handler has returned
    private Violation brokenPromise;
    private Event last;
    private Attempt voting;                                         // the one whose Prepare is being handled

    /** The first {@code shards} nodes of the trace are shards, and the others are clients. */
    Watch(Trace trace, NodeId shard, int shards) {
        this.trace = trace;
        this.shard = shard;
        for (Event e : trace.events()) {
            boolean isRequest = shard.equals(e.to()) && e.from() != null && e.from().index() >= shards;
            if (e.kind() == Kind.FAIL) return;                      // the handler was cut short, so it cannot be judged
            if (e.kind().runsHandler() || e.kind() == Kind.CRASH) settle();
            if (e.kind() == Kind.CRASH && shard.equals(e.node())) crash();
            if (e.kind() == Kind.SEND && isRequest && e.type().equals("Abort")) attempt(e.message(), e.from()).optional = true;
            if (e.kind() == Kind.DELIVER && isRequest) received(e);
            if (e.kind() == Kind.SEND && shard.equals(e.from())) sent(e);
        }
        settle();
    }

    void judge(Topic topic) {
        if (found.containsKey(topic)) throw found.get(topic);
    }

    /** Throws the first violation of any topic: later ones are often only its consequences. */
    void judgeAll() {
        if (!found.isEmpty()) throw found.values().iterator().next();
    }

    /** Throws if the shard aborted a prepared attempt. The damage shows only later, at a step that is itself correct. */
    void judgePromises() {
        if (brokenPromise != null) throw brokenPromise.against("locks");
    }

    static String name(Txn txn) {
        return txn.client() + "'s attempt (born=" + txn.born() + ", start=" + txn.start() + ")";
    }

    private Attempt attempt(MessageText message, NodeId client) {
        MessageText txn = message.part("txn");
        return all.computeIfAbsent(message.text("txn"), _ -> new Attempt(new Txn(client, txn.number("born"), txn.number("start"))));
    }

    private void received(Event e) {
        last = e;
        MessageText message = e.message();
        Attempt attempt = attempt(message, e.from());
        voting = e.type().equals("Prepare") ? attempt : null;
        switch (e.type()) {
            case "Read" -> {
                attempt.waiting = new Read(attempt.txn, message.text("key"), message.text("forUpdate").equals("true"));
                if (!attempt.aborted) open.put(message.text("txn"), attempt);
            }
            case "Prepare" -> attempt.writes = message.parts("writes");
            case "Commit" -> {
                for (MessageText write : attempt.writes) values.put(write.text("key"), write.number("value"));
                open.remove(message.text("txn"));
            }
            default -> {
                attempt.aborted = true;
                attempt.prepared = false;
                open.remove(message.text("txn"));
            }
        }
    }

    private void sent(Event e) {
        MessageText message = e.message();
        Attempt attempt = message.has("txn") ? all.get(message.text("txn")) : null;
        if (attempt == null || !attempt.txn.client().equals(e.to())) return;
        last = e;
        switch (e.type()) {
            case "Value" -> granted(attempt, message);
            case "Aborted" -> aborted(attempt);
            case "Prepared" -> {
                String deed = "voted yes for " + name(attempt.txn) + ", which had been aborted, or had lost a lock in a crash.";
                if (attempt.aborted || attempt.spoiled) {
                    report(Topic.LOCKS, "attempt-without-locks-prepared", "An attempt without its locks was prepared.", deed);
                }
                attempt.prepared = true;
            }
            default -> { }
        }
    }

    private void granted(Attempt attempt, MessageText reply) {
        Read read = attempt.waiting;
        if (attempt.aborted || read == null || !read.key().equals(reply.text("key"))) {
            report(Topic.LOCKS, "lock-granted-attempt-not-waiting", "A lock was granted to an attempt that was not waiting.",
                    "sent a Value to " + name(attempt.txn)
                    + (attempt.aborted ? ", which had already been aborted." : ", which had no unanswered Read of that key."));
            return;
        }
        long committed = values.getOrDefault(read.key(), 0L);
        if (reply.number("value") != committed) {
            report(Topic.VALUES, "read-returned-wrong-value", "A read returned the wrong value.",
                    "told " + name(attempt.txn) + " that " + read.key() + " is "
                    + reply.number("value") + ". The last committed value is " + committed + ".");
        }
        boolean isNew = attempt.locks.stream().noneMatch(lock -> lock.key().equals(read.key()) && (lock.forUpdate() || !read.forUpdate()));
        for (Attempt other : open.values()) {
            boolean holds = other.holdsAgainst(read), isOvertaken = isNew && other.waitsAgainst(read) && other.txn.isOlderThan(read.txn());
            if (holds || isOvertaken) later.add(() -> judgeGrant(read, other, holds));
        }
        attempt.waiting = null;
        attempt.locks.add(read);
    }

    private void judgeGrant(Read read, Attempt other, boolean holds) {
        other.spoiled |= holds;
        if (!other.isFirm()) return;
        String deed = "granted " + read.key() + " to " + name(read.txn()) + " while " + name(other.txn);
        String why = other.prepared ? "It was prepared, and awaited its decision." : "It had not ended, nor been sent Aborted.";
        if (holds) {
            report(Topic.LOCKS, "two-attempts-hold-conflicting-locks", "Two attempts hold conflicting locks.",
                    deed + " held a conflicting lock. " + why);
        } else {
            report(Topic.PRIORITY, "older-attempt-overtaken", "An older attempt was overtaken.",
                    deed + ", which is older, was waiting for a conflicting lock.");
        }
    }

    private void aborted(Attempt victim) {
        List<Read> wanted = Stream.concat(victim.locks.stream(), Stream.ofNullable(victim.waiting)).toList();
        // A younger reader of what an older attempt already holds has to wait: that is no reason to abort it.
        boolean inTheWay = open.values().stream().filter(other -> other.txn.isOlderThan(victim.txn))
                .anyMatch(other -> wanted.stream().anyMatch(other::waitsAgainst) || victim.locks.stream().anyMatch(other::holdsAgainst));
        String deed = "aborted " + name(victim.txn) + ", although ";
        if (victim.isFirm() && victim.prepared && brokenPromise == null) {
            brokenPromise = violation("prepared-attempt-aborted", "A prepared attempt was aborted.", deed + "it had voted yes for it.");
            found.putIfAbsent(Topic.LOCKS, brokenPromise);
        }
        if (victim.isFirm() && !inTheWay) {
            report(Topic.PRIORITY, "abort-needless", "An abort was needless.", deed + "it was in no older attempt's way.");
        }
        victim.aborted = true;
        victim.refused = victim == voting;
    }

    private void crash() {
        for (Attempt attempt : all.values()) {
            if (attempt.prepared) continue;
            attempt.spoiled |= attempt.aborted;                     // the shard may forget a wound, as long as it votes no
            attempt.aborted = false;
            attempt.optional = true;
            attempt.waiting = null;
        }
    }

    private void settle() {
        if (last == null) return;
        while (!later.isEmpty()) later.removeFirst().run();
        open.values().removeIf(attempt -> attempt.aborted && !attempt.refused);
        for (Attempt attempt : open.values()) {
            Read read = attempt.waiting;
            if (read == null || attempt.optional || open.values().stream().anyMatch(other -> other.mayDelay(read))) continue;
            String why = open.values().stream().filter(other -> other.isFirm() && other.holdsAgainst(read)).findFirst()
                    .map(holder -> ", instead of wounding " + name(holder.txn) + ", which is younger and not prepared.")
                    .orElse(", although no older or prepared attempt was in its way.");
            report(Topic.PRIORITY, "read-waits-without-need", "A read waits without need.",
                    "left " + name(attempt.txn) + " waiting for " + read.key() + why);
        }
        last = null;
    }

    private void report(Topic topic, String id, String headline, String deed) {
        found.computeIfAbsent(topic, _ -> violation(id, headline, deed));
    }

    private Violation violation(String id, String headline, String deed) {
        return Violation.broken(id, headline, "At " + Times.text(last.time()) + " shard " + shard + " " + deed).upTo(trace, last);
    }
}
