package distsys.exercise.gfs;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.gfs.Chunk;
import distsys.algo.gfs.Data;
import distsys.algo.gfs.Primary;
import distsys.algo.gfs.Primary.Append;
import distsys.algo.gfs.Primary.Done;
import distsys.algo.gfs.Primary.Failed;
import distsys.algo.gfs.Primary.Lease;
import distsys.algo.gfs.Primary.NextChunk;
import distsys.exercise.gfs.Appends.Wrote;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Scripted runs, for the stages and for rare cases. n1 is the primary, every message takes 1 ms, and an append has one right answer. */
final class Drill {

    private static final int MASTER = 0, PRIMARY = 1, SLOW = 3;
    /** More appends than a table of 1,024 has room for. */
    private static final int BACKLOG = 1_100;
    private static final Duration DELAY = Duration.ofMinutes(20), INSTANT = Duration.ofNanos(1_000);

    private record Order(Duration at, Object message) {}
    private record Expected(Duration at, Append append, Object answer) {}
    private record Heard(Duration at, Object answer) {}

    /** Sends the primary each message at its time, and notes the answers. */
    private static final class Sender extends Node<Object> {
        private record Due(int order) {}

        private final transient List<Order> orders;
        private final transient Map<Data, List<Heard>> heard = new HashMap<>();

        Sender(List<Order> orders) {
            this.orders = orders;
        }

        @Override protected void start() {
            for (int i = 0; i < orders.size(); i++) after(orders.get(i).at, new Due(i));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Due(int order)) send(members().get(PRIMARY), orders.get(order).message);
            else heard.computeIfAbsent(Appends.named(message), _ -> new ArrayList<>()).add(new Heard(now(), message));
        }
    }

    private final List<Order> leases = new ArrayList<>();
    private final List<Expected> expected = new ArrayList<>();
    private Map<Data, List<Heard>> heard;
    private Trace trace;
    /** When a record is sent for the second time. Answers from then on belong to that attempt. */
    private final Map<Data, Duration> retries = new HashMap<>();

    /** A secondary has all the records, but its answers are late, so that very many appends stay in progress for very long. */
    static void backlog(Trial<Primary> trial) {
        var drill = new Drill();
        for (int i = 0; i < BACKLOG; i++) {
            int chunk = i / Chunk.BLOCKS, offset = i % Chunk.BLOCKS;
            if (offset == 0) drill.lease(ms(1), chunk, 1, 0);
            // The last one comes just before the answers, for a primary that clears out old entries when it adds one.
            drill.done(i < BACKLOG - 1 ? ms(10 + i) : DELAY, chunk, 1, offset);
        }
        drill.run(trial, DELAY.plusSeconds(3), lag(SLOW, PRIMARY, ms(2_000), DELAY));
        drill.mustAnswer("No disk refused, but the answers of n3 to " + (BACKLOG - 1) + " records were " + text(DELAY) + " late.");
    }

    /** A lease expires and is granted again while a record of the first one is still in progress. Serial numbers then start again. */
    static void renewal(Trial<Primary> trial) {
        var drill = new Drill();
        drill.lease(ms(1), 0, 1, 20);
        drill.done(ms(10), 0, 3, 0);
        drill.failed(ms(30), 0, 4);
        drill.lease(ms(40), 0, 2, 0);
        drill.done(ms(50), 0, 5, 3);
        drill.run(trial, ms(1_000), lag(SLOW, PRIMARY, ms(20), ms(100)));
        drill.mustAnswer("The lease expired at 22 ms, and n1 got a new one at 41 ms. One answer of n3 was 100 ms late.");
    }

    /** However long a secondary takes, Done waits for it. */
    static void slowSecondary(Trial<Primary> trial) {
        var drill = new Drill();
        drill.lease(ms(1), 0, 1, 0);
        drill.done(ms(10), 0, 3, 0);
        drill.done(DELAY.minusSeconds(1), 0, 4, 3);
        drill.run(trial, DELAY.plusSeconds(1), lag(PRIMARY, SLOW, ms(20), DELAY));
        for (Expected each : drill.expected) {
            for (Heard heard : drill.answers(each)) {
                if (!(heard.answer instanceof Done) || heard.at.compareTo(DELAY) > 0) continue;
                var wrong = broken("done-comes-too-early", "Done comes too early.",
                        "The client heard " + heard.answer + " at " + text(heard.at) + ". But the first "
                        + "record took " + text(DELAY) + " to reach n3, which had written nothing yet.").in(drill.trace)
                        .expected("Done after n3 has written", "Done before that");
                throw drill.story(each).answered(wrong, 1, "n3 had not written the record yet.");
            }
        }
    }

    /** Records of extreme sizes, and padding in a chunk in which a disk has refused something before. */
    static void sizes(Trial<Primary> trial) {
        var drill = new Drill();
        int[][] pairs = {{Chunk.BLOCKS, 1}, {Chunk.BLOCKS - 1, 2}, {1, Chunk.BLOCKS}, {Chunk.BLOCKS / 2 + 1, Chunk.BLOCKS / 2}};
        for (int chunk = 0; chunk < pairs.length; chunk++) {
            drill.done(ms(10), chunk, pairs[chunk][0], 0);
            drill.nextChunk(ms(20), chunk, pairs[chunk][1]);
            drill.nextChunk(ms(30), chunk, 1);
        }
        int secondaryRefuses = pairs.length, primaryRefuses = pairs.length + 1;
        drill.failed(ms(50), secondaryRefuses, 60);
        drill.nextChunk(ms(70), secondaryRefuses, 5);
        drill.done(ms(80), primaryRefuses, 60, 0);
        drill.nextChunk(ms(100), primaryRefuses, 5);
        drill.nextChunk(ms(120), primaryRefuses, 6);
        for (int chunk = 0; chunk <= primaryRefuses; chunk++) drill.lease(ms(1), chunk, 1, 0);
        drill.run(trial, ms(1_000), new Fault.DiskFull(ms(45), ms(60), SLOW), new Fault.DiskFull(ms(95), ms(110), PRIMARY));
        String disks = "The disk of n3 refused to write from 45 to 60 ms, and that of n1 from 95 to 110 ms.";
        drill.mustAnswer(disks, NextChunk.class);
        drill.mustBePadded(disks);
    }

    void mustBePadded(String circumstances) {
        List<Wrote> writes = Appends.writes(trace);
        for (Expected each : expected) {
            if (!(each.answer instanceof NextChunk)) continue;
            for (NodeId replica : trace.nodes().subList(PRIMARY, SLOW + 1)) {
                Chunk chunk = Chunk.EMPTY;
                for (Wrote w : writes) {
                    if (w.node().equals(replica) && w.chunk() == each.append.chunk()) chunk = chunk.with(w.offset(), w.data());
                }
                if (chunk.length() == Chunk.BLOCKS && !chunk.blocks().contains(each.append.data().name())) continue;
                String has = chunk.length() < Chunk.BLOCKS ? "only " + chunk.length() + " blocks" : "a part of the record";
                var wrong = broken("replica-not-padded", "A replica was not padded.",
                        asked(each) + " It did not fit. At the end " + replica + " has " + has
                        + " in that chunk. " + circumstances).in(trace)
                        .expected("padding up to block " + Chunk.BLOCKS, has);
                throw story(each).answered(wrong, 1, "The record did not fit, and " + replica + " was left with " + has + ".");
            }
        }
    }

    /** Each chunk has a lease of its own, which holds up to its last microsecond and no longer. */
    static void expiry(Trial<Primary> trial) {
        var drill = new Drill();
        drill.lease(ms(1), 0, 1, 0);
        drill.lease(ms(1), 1, 1, 20);
        drill.done(ms(10), 0, 1, 0);
        drill.failed(ms(11), 2, 1);
        drill.done(ms(21).minus(INSTANT), 1, 60, 0);
        drill.failed(ms(21).plus(INSTANT), 1, 1);
        drill.done(ms(30), 0, 1, 1);
        drill.failed(ms(31), 1, 5);
        drill.run(trial, ms(1_000));
        String leases = "n1 had the lease of chunk 0 throughout, that of chunk 1 for what was sent before 21 ms, and none of chunk 2.";
        drill.mustAnswer(leases, Failed.class);
        for (Wrote w : Appends.writes(drill.trace)) {
            if (drill.expected.stream().anyMatch(each -> each.answer.equals(new Done(w.data(), w.offset())))) continue;
            var wrong = broken("something-written-without-lease", "Something was written without a lease.",
                    w.node() + " wrote " + w.data().name() + " to chunk " + w.chunk()
                    + ". " + leases).upTo(drill.trace, w.event())
                    .expected("no write", "a write at " + w.node());
            throw AppendStory.withoutLease(wrong, drill.trace, w);
        }
    }

    void lease(Duration at, int chunk, int version, int millis) {
        leases.add(new Order(at, new Lease(chunk, version, List.of(NodeId.of(2), NodeId.of(SLOW)), millis)));
    }

    void done(Duration at, int chunk, int blocks, int offset) {
        expected.add(new Expected(at, new Append(chunk, next(blocks)), new Done(next(blocks), offset)));
    }

    void failed(Duration at, int chunk, int blocks) {
        expected.add(new Expected(at, new Append(chunk, next(blocks)), new Failed(next(blocks))));
    }

    void nextChunk(Duration at, int chunk, int blocks) {
        expected.add(new Expected(at, new Append(chunk, next(blocks)), new NextChunk(next(blocks))));
    }

    /** Sends the previous record again, which must now succeed. */
    void retry(Duration at, int offset) {
        Append append = expected.getLast().append;
        retries.put(append.data(), at);
        expected.add(new Expected(at, append, new Done(append.data(), offset)));
    }

    private Data next(int blocks) {
        return new Data("r" + (expected.size() + 1), blocks);
    }

    void run(Trial<Primary> trial, Duration until, Fault... faults) {
        List<Order> appends = expected.stream().map(each -> new Order(each.at, each.append)).toList();
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(Collections.nCopies(3, trial.nodes()));
        nodes.add(MASTER, () -> new Sender(leases));
        nodes.add(() -> new Sender(appends));
        // Reading the fields after each event would take time in proportion to the backlog.
        Settings settings = trial.settings().withLatency(Distribution.constant(ms(1))).withFaults(List.of(faults)).withUntil(until)
                .withEvents(Settings.KEEP).withKeep(Settings.KEEP, expected.size() < BACKLOG);
        var outcome = trial.<Node<?>>run(settings, nodes);
        trace = outcome.trace();
        heard = ((Sender) outcome.nodes().getLast()).heard;
    }

    void mustAnswer(String circumstances) {
        mustAnswer(circumstances, Object.class);
    }

    /** @param tested the kind of answer that the drill is about; the other appends only prepare for those */
    private void mustAnswer(String circumstances, Class<?> tested) {
        for (Expected each : expected) {
            List<Object> answers = answers(each).stream().map(Heard::answer).toList();
            if (answers.equals(List.of(each.answer))) continue;
            var wrong = broken(answers.isEmpty() ? "client-waits-forever" : "answer-wrong",
                    answers.isEmpty() ? "A client waits forever." : "The answer is wrong.",
                    asked(each) + " " + circumstances)
                    .expected(each.answer, answers.isEmpty() ? "no answer" : answers).in(trace);
            wrong = story(each).answered(wrong, answers.size(), "The client expected one answer: " + words(each.answer) + ".");
            boolean isTested = tested.isInstance(each.answer) || answers.stream().anyMatch(tested::isInstance);
            throw isTested ? wrong : wrong.against("answers", "everywhere", "end");
        }
    }

    private List<Heard> answers(Expected each) {
        List<Heard> all = heard.getOrDefault(each.append.data(), List.of());
        Duration retry = retries.get(each.append.data());
        if (retry == null) return all;
        return all.stream().filter(one -> (one.at.compareTo(retry) >= 0) == each.at.equals(retry)).toList();
    }

    /** Every Done left the primary only after all replicas had written the record at its offset. */
    void mustBeStored() {
        List<Wrote> writes = Appends.writes(trace);
        for (Expected each : expected) {
            for (Heard one : answers(each)) {
                if (!(one.answer instanceof Done(Data data, int offset))) continue;
                long sent = one.at.minusMillis(1).toNanos();
                List<NodeId> holders = writes.stream().filter(w -> w.chunk() == each.append.chunk() && w.offset() == offset
                        && w.data().equals(data) && w.event().time() <= sent).map(Wrote::node).toList();
                for (NodeId replica : trace.nodes().subList(PRIMARY, SLOW + 1)) {
                    if (holders.contains(replica)) continue;
                    var wrong = broken("primary-said-done", "The primary said Done, but a replica lacks the record.",
                            "At " + Times.text(sent) + " n1 said that "
                            + data.name() + " is at offset " + offset + ", but " + replica + " had not written it there.")
                            .upTo(trace, trace.lastBy(one.at.toNanos()))
                            .expected("the record on all three replicas", "no record on " + replica);
                    throw story(each).answered(wrong, answers(each).indexOf(one) + 1,
                            replica + " did not have " + data.name() + " at offset " + offset + " at this point.");
                }
            }
        }
    }

    /** Every NextChunk reached the client within one round trip. */
    void mustNotWaitForPadding() {
        for (Expected each : expected) {
            for (Heard one : answers(each)) {
                if (!(one.answer instanceof NextChunk) || one.at.compareTo(each.at.plusMillis(2)) <= 0) continue;
                var wrong = broken("next-chunk-comes-late", "NextChunk comes late.",
                        asked(each) + " It did not fit, but n1 did not answer immediately.")
                        .upTo(trace, trace.lastBy(one.at.toNanos()))
                        .expected("NextChunk by " + text(each.at.plusMillis(2)), text(one.at));
                throw story(each).answered(wrong, 1, "This answer was due when the request arrived.");
            }
        }
    }

    private AppendStory story(Expected each) {
        return new AppendStory(trace, each.append.chunk(), each.append.data(), each.at);
    }

    private static String words(Object answer) {
        return answer instanceof Done done ? "Done at offset " + done.offset() : answer.getClass().getSimpleName();
    }

    private static String asked(Expected each) {
        return "At " + text(each.at) + " a client asked n1 to append " + each.append.data() + " to chunk " + each.append.chunk() + ".";
    }

    static Fault lag(int from, int to, Duration until, Duration by) {
        return new Fault.Lag(Duration.ZERO, until, List.of(from), List.of(to), by);
    }

    static Duration ms(long millis) {
        return Duration.ofMillis(millis);
    }

    private static String text(Duration time) {
        return Times.text(time.toNanos());
    }
}
