package distsys.exercise.locking;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.locking.Shard;
import distsys.exercise.locking.Watch.Topic;
import distsys.judge.check.Verdict;
import distsys.judge.check.txn.Isolation;
import distsys.judge.check.txn.MicroOp;
import distsys.judge.check.txn.Model;
import distsys.judge.check.txn.Transaction;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.LearnersFault;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.see.view.Description;
import distsys.see.view.MessagePattern;
import distsys.see.view.Template;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** A shard with strict two-phase locking and wound-wait. Rosenkrantz, Stearns and Lewis, TODS 3(2), 1978. */
@Asks(id = "50c-wound-wait", title = "50c · a shard with wound-wait", type = Shard.class, answer = "MyShard",
        explanation = "Locks that are held until the decision make the history serializable. An attempt waits only for older ones, or for "
                + "prepared ones, which wait for no lock. So there is no cycle of waiting, and no shard has to look beyond its own locks.",
        visible = @Runs(seeds = 10, length = 3, nodes = 2), submission = @Runs(seeds = 150, length = 3, nodes = 2))
@Stage(id = "one-at-a-time", title = "No conflicts", in = WoundWaitStages.class, seeds = 1,
        checks = {"inTurn"},
        task = "Transactions take turns, so you need no locks yet. Delete `start()`'s stub. In `receive`, answer `Read` with the "
                + "committed value and `Prepare` with `Prepared`. Apply the prepared writes on `Commit`; drop them on `Abort`.",
        calls = {"case Read(Txn txn, String key, boolean forUpdate) ->: matches a message in switch (msg), which also needs a default",
                "send(txn.client(), new Value(txn, key, value)): answers a Read",
                "send(txn.client(), new Prepared(txn)): votes yes",
                "request.txn(), request.writes(): a Prepare's attempt and its list of Write(key, value); Commit and Abort have txn() "
                        + "too",
                "disk().write(\"value \" + key, value), disk().read(\"value \" + key, 0L): stores and reads a value, 0 at first"})
@Stage(id = "wait", title = "Lock and wait", in = WoundWaitStages.class, seeds = 1,
        checks = {"waits", "queues"},
        task = "Every granted read holds a lock until `Commit` or `Abort`. A read waits while it conflicts with a lock or with an "
                + "older waiting read. After every message, grant all the reads that you can, oldest first.",
        calls = {"read.conflictsWith(other): whether two attempts want the same key, at least one of them for update",
                "txn.isOlderThan(other): compares ages; in these runs c0 is the oldest",
                "List.copyOf(waiting.values()): a copy, oldest first, to loop over while you change waiting",
                "locks.removeIf(lock -> lock.txn().equals(txn)): releases an attempt's locks"})
@Stage(id = "wound", title = "Wound", in = WoundWaitStages.class, seeds = 1,
        checks = {"wounds", "sparesPrepared"},
        task = "Waiting can deadlock. Let a read wound every younger holder of a conflicting lock, unless that holder is prepared. "
                + "Release all the victim's locks, drop its waiting read, and send it `Aborted`.",
        calls = {"send(victim.client(), new Aborted(victim)): tells the victim's client, which then sends Abort",
                "prepared.containsKey(txn): whether this shard has voted yes for the attempt"})
@Stage(id = "late-requests", title = "Late requests", in = WoundWaitStages.class, seeds = 1,
        checks = {"staysAborted"},
        task = "A request can arrive after its attempt was wounded, and an `Abort` can overtake a `Read`. Remember every aborted "
                + "attempt, even an unknown one. Drop its waiting read, grant it nothing more, and never vote yes for it.",
        calls = {"aborted.add(txn), aborted.contains(txn): remembers and recognizes an aborted attempt",
                "send(txn.client(), new Aborted(txn)): in reply to a Prepare, votes no"})
@Stage(id = "crashes", title = "Crashes", in = WoundWaitStages.class, seeds = 2,
        checks = {"durable", "lostLock"},
        task = "A crash empties the fields. Sync committed values and every change to `prepared`. In `start()`, restore the prepared "
                + "attempts and their locks. Other locks are lost, so vote yes only if every read in the `Prepare` is still locked.",
        calls = {"disk().write(\"prepared\", new TreeMap<>(prepared)): writes a copy of the map",
                "disk().sync(): makes all writes so far survive a crash",
                "disk().read(\"prepared\", Map.<Txn, Prepare>of()): the saved map, or an empty one",
                "request.reads(): all the reads that a Prepare's attempt has made at this shard"})
public final class WoundWaitExercise implements Exercise {

    private static final List<String> KEYS = List.of("x", "y", "z", "w"), ON_ONE_SHARD = List.of("x", "z", "v");

    private record Business(Trace trace, List<Customer> customers, List<Watch> shards) {}

    private static void onEachRun(Trials<Shard> trials, BiConsumer<Trial<Shard>, Business> property) {
        trials.andOnce(trial -> {
            // Long queues, and customers that sit on their locks for longer than an answer's timeout would last.
            property.accept(trial, trial.once("sluggish", () -> run(trial, 8, KEYS.subList(0, 3), List.of(), Duration.ofHours(1))));
            // Victims that hold one key of a shard and wait for another.
            property.accept(trial, trial.once("crowded", () -> run(trial, 8, ON_ONE_SHARD, List.of(), Duration.ofMillis(20))));
        }).ifNever("did a transaction commit").each(trial -> {
            Business run = trial.once("drawn", () -> drawn(trial));
            if (run.customers().stream().anyMatch(customer -> !customer.done.isEmpty())) trial.acted();
            property.accept(trial, run);
        });
    }

    private static Business drawn(Trial<Shard> trial) {
        Keyed draws = trial.draws(1);
        var crashes = new ArrayList<Fault.Crash>();
        for (int left = draws.nextInt(4) * 3, at = 0; left > 0; left--) {
            at += 40 + draws.nextInt(60);
            crashes.add(new Fault.Crash(Duration.ofMillis(at), Duration.ofMillis(at + 12), draws.nextInt(Customer.SHARDS)));
        }
        return run(trial, 3 + draws.nextInt(3), KEYS.subList(0, 2 + draws.nextInt(3)), crashes, Duration.ofMillis(70));
    }

    private static Business run(Trial<Shard> trial, int customers, List<String> keys, List<Fault.Crash> crashes, Duration pause) {
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(Collections.nCopies(Customer.SHARDS, trial.nodes()));
        for (int i = 0; i < customers; i++) nodes.add(() -> new Customer(keys, crashes, trial.length(), pause));
        Settings settings = trial.settings().withUntil(Duration.ofDays(365)).withFaults(List.copyOf(crashes))
                .withLatency(Distribution.uniform(Duration.ofMillis(1), Customer.SLOWEST_MESSAGE));
        try {
            var outcome = trial.<Node<?>>run(Customer.SHARDS, settings, nodes);
            return new Business(outcome.trace(), outcome.nodes().stream().skip(Customer.SHARDS).map(Customer.class::cast).toList(),
                    watches(outcome.trace()));
        } catch (LearnersFault fault) {
            // A shard that has wounded a prepared attempt tends to throw at its Commit.
            if (fault.reason() == LearnersFault.Reason.THROWN && fault.trace() != null) {
                watches(fault.trace()).forEach(Watch::judgePromises);
            }
            throw fault;
        }
    }

    private static List<Watch> watches(Trace trace) {
        return trace.nodes().stream().limit(Customer.SHARDS).map(shard -> new Watch(trace, shard, Customer.SHARDS)).toList();
    }

    @Override public Description view() {
        var labels = List.of(new Description.Rule(MessagePattern.of("Read"), Template.of("Read {key} {forUpdate?for update} | Read {key}")),
                new Description.Rule(MessagePattern.of("Value"), Template.of("Value {key} = {value}")));
        Description plain = Description.NONE;
        return new Description(null, null, plain.cards(), new Description.Messages(labels, List.of(), List.of(), List.of(), null),
                plain.places(), plain.focus(), List.of());
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "Every read takes a lock", mutant = "NoReadLocks"),
            @Rule(value = "Writes take effect only on Commit", mutant = "WritesAtPrepare"),
            @Rule(value = "Committed values survive a crash", mutant = "CommitNotSynced")}, hints = {
            "Follow the key in question back through the run. Who locked it, who committed a write to it, and did the shard "
                    + "crash in between?",
            "A read returns the value that is committed when its lock is granted, and that lock lasts until the decision. "
                    + "Writes take effect on Commit only, and neither a wound nor a crash may lose those of a prepared attempt.",
            "Lock on every read, and look up the value when you grant it. Vote yes only if "
                    + "`locks.containsAll(request.reads())`; save that `Prepare` and never wound it. On `Commit`, write its values and "
                    + "sync before you serve waiting reads."})
    @DisplayName("The committed transactions are serializable, and every read returns the last committed value")
    void serializable(Trials<Shard> trials) {
        onEachRun(trials, (_, run) -> {
            try {
                serializable(run);
            } catch (Violation symptom) {
                run.shards().forEach(Watch::judgePromises);
                throw symptom;
            }
        });
    }

    private static void serializable(Business run) {
        run.shards().forEach(shard -> shard.judge(Topic.VALUES));
        var history = new ArrayList<Transaction>();
        for (List<MicroOp> steps : run.customers().stream().flatMap(customer -> customer.done.stream()).toList()) {
            int i = history.size();                                 // all overlap: serializability does not ask when they ran
            history.add(Transaction.ok(i, "attempt " + i, i, 1_000 + i, steps.toArray(MicroOp[]::new)));
        }
        Isolation isolation = Isolation.of(history);
        if (isolation.verdict(Model.SERIALIZABLE) != Verdict.FAIL) return;
        throw broken("history-not-serializable", "The history is not serializable.",
                isolation.shows(Model.SERIALIZABLE).why()).in(run.trace());
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Locks are held until the attempt ends", mutant = "ReleasesAtPrepare"),
            @Rule(value = "A prepared attempt is never wounded", mutant = "WoundsPrepared"),
            @Rule(value = "The client of a wounded attempt is told", mutant = "WoundsSilently"),
            @Rule(value = "A prepared attempt keeps its locks in a crash", mutant = "ForgetsPreparedLocks"),
            @Rule(value = "An attempt that has lost a lock is not prepared", mutant = "AnyLockWillDo"),
            @Rule(value = "An aborted attempt is granted nothing", mutant = "GrantsAfterAbort")}, hints = {
            "Step back from the marked message. Was each attempt that the verdict names waiting, holding a lock, prepared or "
                    + "aborted?",
            "A lock ends only with Commit, Abort, or a wound that the client is told about. A prepared attempt loses its locks "
                    + "to neither a wound nor a crash. An attempt that was aborted gets no lock, and one that has lost a lock gets no "
                    + "yes vote.",
            "Grant a read once, if no lock conflicts with it and its attempt is not in `aborted`. Wound only attempts outside "
                    + "`prepared`: send `Aborted`, and drop their waiting reads. Vote yes only if `locks.containsAll(request.reads())`. "
                    + "Sync `prepared`, and restore its locks in `start()`."})
    @DisplayName("Attempts never hold conflicting locks; a prepared one keeps its locks, and an aborted one gets none")
    void locks(Trials<Shard> trials) {
        onEachRun(trials, (_, run) -> run.shards().forEach(shard -> shard.judge(Topic.LOCKS)));
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "There is no deadlock", mutant = "NeverWounds"),
            @Rule(value = "All shards agree on which attempt is older", mutant = "AgeByArrival"),
            @Rule(value = "An attempt that has ended stays ended after a crash", mutant = "AbortNotSaved")}, hints = {
            "Find the stuck client's last request. Which attempt is in its way, if any, and what would ever remove that one?",
            "The oldest transaction must always get through: it wounds younger, unprepared holders, and its requests are "
                    + "answered. An attempt that has ended must leave no lock behind, even after a late Read or a restart.",
            "After every message, serve all of `waiting`, oldest first, and wound by `isOlderThan`. Answer every `Prepare`. On "
                    + "`Commit` and `Abort`, remove the attempt from `locks`, `waiting` and `prepared`, and sync that. Ignore reads of "
                    + "attempts in `aborted`."})
    @DisplayName("Every transaction eventually commits")
    void commits(Trials<Shard> trials) {
        onEachRun(trials, (trial, run) -> {
            for (Customer customer : run.customers()) {
                if (customer.done.size() == trial.length()) continue;
                String why = customer.txn == null ? "One client stopped after attempt " + customer.attempts + " of the same transaction."
                        : "When the run ended, " + Watch.name(customer.txn) + " was still waiting for a reply from a shard.";
                throw broken("transaction-never-commits", "A transaction never commits.", why).in(run.trace());
            }
        });
    }

    @Order(4)
    @Property(kind = Kind.GOAL, points = 2, rules = {
            @Rule(value = "Shared locks do not conflict", mutant = "AllExclusive"),
            @Rule(value = "A younger attempt waits, and is not aborted for asking", mutant = "WaitDie"),
            @Rule(value = "It waits for as long as it takes", mutant = "TimesOut"),
            @Rule(value = "A retry keeps its age", mutant = "RetryIsYoung"),
            @Rule(value = "No read overtakes an older one with which it conflicts", mutant = "Overtakes")}, hints = {
            "At the marked step, list the attempts that hold or want the key, oldest first: a smaller `born` is older. Whose "
                    + "turn is it?",
            "A read waits only for a conflicting lock of an older or prepared attempt, or behind an older conflicting read; "
                    + "otherwise it is granted at once. An attempt is wounded only if it is in an older one's way.",
            "After every message, go through `waiting`, oldest first. For each read, wound the younger, unprepared holders "
                    + "that conflict with it. Then grant it, unless a lock or an older waiting read conflicts. Use `conflictsWith` and "
                    + "`isOlderThan`, and no timers."})
    @DisplayName("Older attempts go first, and no attempt waits or is aborted without need")
    void priority(Trials<Shard> trials) {
        onEachRun(trials, (_, run) -> run.shards().forEach(shard -> shard.judge(Topic.PRIORITY)));
    }
}
