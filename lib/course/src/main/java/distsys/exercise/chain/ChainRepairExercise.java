package distsys.exercise.chain;

import static distsys.exercise.chain.ChainRun.is;
import static distsys.exercise.chain.ChainRun.number;
import static distsys.judge.grade.Violation.broken;

import distsys.algo.chain.ChainServer;
import distsys.exercise.chain.Script.Call;
import distsys.judge.check.Linearizable;
import distsys.judge.check.Ruling;
import distsys.judge.check.Verdict;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.NodeId;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.History;
import distsys.trace.Kind;
import distsys.trace.Operation;
import distsys.trace.Times;
import distsys.trace.type.Register;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** The repair of a chain. Van Renesse and Schneider, "Chain replication for supporting high throughput and availability", 2004, §3.1. */
@Asks(id = "59b-chain-repair", title = "59b · repair the chain", type = ChainServer.class, answer = "MyServer",
        explanation = "Every server has all that the servers after it have, and keeps whatever the tail may lack. So a repair only has to "
                + "repeat what a crashed server may have swallowed: updates going down, acknowledgements going up, and replies. "
                + "Sequence numbers make the repetition harmless.",
        visible = @Runs(seeds = 18, length = 8, nodes = {3, 4, 4}), submission = @Runs(seeds = 180, length = 12, nodes = {2, 3, 4, 5, 4}))
@Stage(id = "new-chain", title = "A new head", in = ChainRepairStages.class, seeds = 2, checks = {"newHead"},
        task = "The head crashes while no write is in progress, so nothing is lost. Make `onUpdate` apply the update, and make "
                + "`repair` adopt the new chain.",
        calls = {"apply(update): stores an update, and forwards it or, at the tail, replies",
                "chain: the list that isHead(), isTail(), predecessor() and successor() consult"})
@Stage(id = "lost-updates", title = "Lost updates", in = ChainRepairStages.class, seeds = 2, checks = {"fillsGap"},
        task = "A middle server crashes, and updates are lost with it. In `repair`, send your successor, if you have one, every "
                + "update that it may have missed, oldest first. Keep them until they are acknowledged.",
        calls = {"sent: the updates that you have forwarded and that are not yet acknowledged",
                "send(successor(), update): forwards an update"})
@Stage(id = "duplicates", title = "Duplicates", in = ChainRepairStages.class, seeds = 2, checks = {"appliesOnce"},
        task = "An update can now arrive twice, and overwrite a newer value. Apply each only once. Go by its number, not its "
                + "sender, which may have learned of a new chain before you.",
        calls = {"update.seq(), last: the number of this update, and of the last one that you applied"})
@Stage(id = "new-tail", title = "A new tail", in = ChainRepairStages.class, seeds = 2, checks = {"newTail"},
        task = "The tail crashes before it has replied. When a server becomes the tail, everything in its sent list is "
                + "committed. Reply to those clients, and acknowledge the updates.",
        calls = {"reply(update): replies to the update's client",
                "acknowledge(seq): removes the updates up to seq from sent, and tells your predecessor"})
@Stage(id = "lost-acks", title = "Lost acknowledgements", in = ChainRepairStages.class, seeds = 2, checks = {"repeatsAck"},
        task = "An `Ack` can be lost with a server too, so a sent list never drains. In every repair, acknowledge again all that "
                + "you know the tail has, and no more. Several servers may now crash.")
public final class ChainRepairExercise implements Exercise {

    private static void onEachRun(Trials<ChainServer> trials, BiConsumer<Trial<ChainServer>, ChainRun> property) {
        // The given code alone serves the writes that reach the last server directly, which shows nothing about the answer.
        trials.untestedIf("no server forwarded an update that it had received, or replied to its client");
        // With hundreds of pending updates, recording the servers' fields would take most of the time.
        trials.andOnce(trial -> Script.rare(trial.draws(1)).forEach(script ->
                        property.accept(trial, new ChainRun(trial, script, trial.settings().withKeep(Settings.KEEP, false)))))
                .each(trial -> {
                    ChainRun run = trial.once("run", () -> new ChainRun(trial, script(trial), trial.settings()));
                    if (run.passesOnAnUpdate()) trial.tested();
                    property.accept(trial, run);
                });
    }

    private static Script script(Trial<ChainServer> trial) {
        if (trial.size() < 4 || trial.draws(2).chance(0.5)) return Script.mixed(trial.draws(1), trial.size(), trial.length());
        return Script.cascade(trial.draws(1), trial.size(), trial.length());
    }

    @Order(1)
    @Property(kind = Property.Kind.SAFETY, points = 3, rules = {
            @Rule(value = "The history is linearizable", mutant = "RepliesEarly"),
            @Rule(value = "A write's reply carries the value written", mutant = "RepliesCurrentValue"),
            @Rule(value = "No acknowledged write is lost", mutant = "RollsBack"),
            @Rule(value = "A crashed server's messages may still arrive, however late", mutant = "TakesRepeats"),
            @Rule(value = "Reads continue during a repair", mutant = "TakesRepeatsOfTheLiving")},
            hints = {
                "Find the replies that the report lists. Which server sent each, and which updates had it applied, in what order?",
                "Every server applies each update once, in order and without gaps, and only the tail replies. After a crash an update "
                        + "can be missing, or arrive twice.",
                "In onUpdate, apply an update only if its seq is greater than last. In repair, set chain and keep your data. Then "
                        + "resend sent to your successor, oldest first, or, if you are the tail, call reply(…) for each update in it."})
    @DisplayName("The history is linearizable, so no acknowledged write is lost")
    void linearizable(Trials<ChainServer> trials) {
        onEachRun(trials.ifNever("did a client read a value that had been written"), ChainRepairExercise::requireLinearizable);
    }

    static void requireLinearizable(Trial<ChainServer> trial, ChainRun run) {
        var byKey = new TreeMap<String, List<Operation>>();
        for (Call call : run.script.calls) {
            Event reply = run.replied.get(call.number());
            if (reply == null && !call.writes()) continue;
            if (reply != null && call.writes() && number(reply, "value") != call.number()) {
                throw broken("write-reply-wrong-value", "A write's reply has the wrong value.", reply.from() + " sent " + reply.payload()
                        + ", but that request wrote " + call.number() + "." + run.crashesBy(reply.time())).upTo(run.trace, reply);
            }
            if (!call.writes() && number(reply, "value") != 0) trial.acted();
            byKey.computeIfAbsent(call.key(), _ -> new ArrayList<>()).add(operation(call, run.asked.get(call.number()), reply));
        }
        byKey.forEach((key, operations) -> {
            Ruling ruling = Linearizable.of(new Register(false)).check(History.of(operations));
            if (ruling.verdict() != Verdict.FAIL) return;
            long time = ruling.part().stream().mapToLong(Operation::returnedAt).max().orElseThrow();
            String lines = ruling.part().stream().map(o -> "\n" + ruling.line(o).replace("Process ", "")).collect(Collectors.joining());
            throw broken("not-linearizable",
                    "The history of key " + key + " is not linearizable.", "No order of these requests explains the replies."
                    + run.crashesBy(time) + lines).upTo(run.trace, run.trace.lastBy(time));
        });
    }

    /** Each request is a process of its own, because a client does not wait for one reply before it sends the next request. */
    private static Operation operation(Call call, Event asked, Event reply) {
        String process = "request " + call.number();
        if (reply == null) return Operation.pending(process, "write", (long) call.number(), asked.time());
        if (call.writes()) return Operation.ok(process, "write", (long) call.number(), null, asked.time(), reply.time());
        long value = number(reply, "value");
        return Operation.ok(process, "read", null, value == 0 ? null : value, asked.time(), reply.time());
    }

    @Order(2)
    @Property(kind = Property.Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "A write gets its reply although a middle server crashes", mutant = "NoResend"),
            @Rule(value = "A write gets its reply although the tail crashes", mutant = "SilentTail"),
            @Rule(value = "A new head continues the numbering", mutant = "CountsAgain"),
            @Rule(value = "A write that a survivor has forwarded gets its reply", mutant = "NewHeadForgets"),
            @Rule(value = "A server may crash during a repair", mutant = "ForgetsAfterResend"),
            @Rule(value = "Servers learn of a new chain at different times", mutant = "OnlyFromPredecessor"),
            @Rule(value = "One NewChain may remove several servers", mutant = "OneChangeAtATime"),
            @Rule(value = "Up to 300 updates may be pending", mutant = "ResendsSome")},
            hints = {
                "Follow the request down the chain. Where does it stop, and which survivor still has it in sent?",
                "Clients never retry, so a repair must repeat what a crashed server swallowed. Servers learn of the new chain at "
                        + "different times, and both neighbours may change at once.",
                "In repair, set chain first. Then, for each update in sent, reply if you are the tail, or else send it to successor(); "
                        + "keep it until it is acknowledged. In onUpdate, apply every new seq, from any sender."})
    @DisplayName("Every request that a surviving server has taken on gets its reply")
    void replies(Trials<ChainServer> trials) {
        onEachRun(trials, ChainRepairExercise::requireReplies);
    }

    static void requireReplies(Trial<ChainServer> trial, ChainRun run) {
        if (run.script.survivors().size() == 1) trial.saw("a single survivor");
        if (run.script.survivors().size() < run.script.servers - 1) trial.saw("several crashes");
        int[] heard = new int[run.script.servers];                  // how many announcements have reached each server
        for (Event e : run.trace.events()) {
            if (!e.isMessage() || e.node() == null || !run.script.survivors().contains(e.node())) continue;
            if (is(e, Kind.DELIVER, "NewChain") && e.from().index() == run.script.servers) heard[e.node().index()]++;
            List<NodeId> chain = run.script.announcements.get(heard[e.node().index()]).chain();
            boolean takesOn = is(e, Kind.SEND, "Update") || is(e, Kind.DELIVER, "Write") && chain.getFirst().equals(e.node())
                    || is(e, Kind.DELIVER, "Read") && chain.getLast().equals(e.node());
            if (!takesOn || run.replied.containsKey(number(e, "request"))) continue;
            throw broken("client-gets-no-reply", "A client gets no reply.",
                    e.node() + (e.kind() == Kind.SEND ? " sent " : " received ") + e.payload() + " at "
                    + Times.text(e.time()) + " and never crashed, but no reply to that request reached the client."
                    + run.crashesBy(Long.MAX_VALUE)).in(run.trace, e);
        }
    }

    @Order(3)
    @Property(kind = Property.Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Ack(n) is sent only when updates 1 to n have reached every running server", mutant = "AcksWhatItHas"),
            @Rule(value = "That also holds for an update that arrives twice", mutant = "AcksRepeats")},
            hints = {
                "Look at the marked Ack. Where did its number come from, and why does the server in the report lack that update?",
                "Ack(n) says that the tail has all updates from 1 to n. Having applied an update yourself, or receiving it twice, "
                        + "doesn't prove that.",
                "Only the tail may acknowledge last. Any other server repeats at most the highest Ack that it has received. In repair, "
                        + "resend all of sent in order, so that the tail has no gaps."})
    @DisplayName("A server acknowledges only updates that have reached every running server")
    void honest(Trials<ChainServer> trials) {
        onEachRun(trials.ifNever("did a server send an Ack"), ChainRepairExercise::requireHonestAcks);
    }

    static void requireHonestAcks(Trial<ChainServer> trial, ChainRun run) {
        var running = new ArrayList<>(run.script.announcements.getFirst().chain());
        List<BitSet> got = Stream.generate(BitSet::new).limit(run.script.servers).toList();
        for (Event e : run.trace.events()) {
            if (e.kind() == Kind.CRASH) running.remove(e.node());
            if (is(e, Kind.DELIVER, "Update") && number(e, "seq") > 0) got.get(e.node().index()).set(number(e, "seq"));
            if (!is(e, Kind.SEND, "Ack")) continue;
            trial.acted();
            for (NodeId server : running.subList(1, running.size())) {          // the first may have made its updates itself
                int missing = got.get(server.index()).nextClearBit(1);
                if (missing > number(e, "seq")) continue;
                throw broken("acknowledgement-comes-too-early", "An acknowledgement comes too early.",
                        e.node() + " sent " + e.payload() + " at " + Times.text(e.time())
                        + ", but update " + missing + " had not reached " + server + "." + run.crashesBy(e.time())).upTo(run.trace, e);
            }
        }
    }

    @Order(4)
    @Property(kind = Property.Kind.BUDGET, points = 2, rules = {
            @Rule(value = "Every forwarded update is acknowledged, although a middle server crashes", mutant = "NoAckAgain"),
            @Rule(value = "Every forwarded update is acknowledged, although the tail crashes", mutant = "NewTailNoAck"),
            @Rule(value = "A server that has received Ack(n) sends no update up to n again", mutant = "ResendsEverything")},
            hints = {
                "Follow the update in the report down to the tail, and its Ack back up. Where does that break off, or why is the update "
                        + "sent again?",
                "A crashed server can swallow an Ack as well as an update. And no server is left to acknowledge what a new tail had "
                        + "forwarded.",
                "In repair, set chain and resend only what is still in sent. Then call acknowledge(…): with last if you are the tail, "
                        + "otherwise with the highest seq that has left sent."})
    @DisplayName("Sent lists drain: every forwarded update is acknowledged, and then never sent again")
    void drains(Trials<ChainServer> trials) {
        onEachRun(trials.ifNever("did a server forward an update"), ChainRepairExercise::requireDrained);
    }

    static void requireDrained(Trial<ChainServer> trial, ChainRun run) {
        int[] acked = new int[run.script.servers];
        var furthest = new TreeMap<NodeId, Event>();                // the update with the highest number that each server has sent
        for (Event e : run.trace.events()) {
            if (is(e, Kind.DELIVER, "Ack")) acked[e.node().index()] = Math.max(acked[e.node().index()], number(e, "seq"));
            if (!is(e, Kind.SEND, "Update")) continue;
            trial.acted();
            furthest.merge(e.node(), e, (before, now) -> number(now, "seq") > number(before, "seq") ? now : before);
            if (number(e, "seq") > acked[e.node().index()]) continue;
            throw broken("acknowledged-update-sent-again", "An acknowledged update is sent again.",
                    e.node() + " sent update " + number(e, "seq") + " at "
                    + Times.text(e.time()) + ", although it had received Ack(" + acked[e.node().index()] + ")."
                    + run.crashesBy(e.time())).upTo(run.trace, e);
        }
        furthest.forEach((server, e) -> {
            boolean isExcused = !run.script.survivors().contains(server) || server.equals(run.script.survivors().getLast());
            if (isExcused || acked[server.index()] >= number(e, "seq")) return;
            throw broken("sent-list-never-drains", "A sent list never drains.",
                    server + " forwarded update " + number(e, "seq") + " at " + Times.text(e.time())
                    + ", and no Ack for it ever came back." + run.crashesBy(Long.MAX_VALUE)).in(run.trace, e);
        });
    }
}
