package distsys.exercise.gfs;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.gfs.Chunk;
import distsys.algo.gfs.Primary;
import distsys.algo.gfs.Primary.Done;
import distsys.algo.gfs.Primary.Failed;
import distsys.algo.gfs.Primary.NextChunk;
import distsys.exercise.gfs.Appends.Answer;
import distsys.exercise.gfs.Appends.Attempt;
import distsys.exercise.gfs.Appends.Wrote;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.NodeId;
import distsys.see.Shown;
import distsys.see.SpaceTime;
import distsys.see.view.Description;
import distsys.see.view.MessagePattern;
import distsys.see.view.Template;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * What the primary of a chunk does when a client wants a record appended.
 *
 * <p>Ghemawat, Gobioff and Leung, "The Google File System", 2003, §3.3.
 */
@Asks(id = "20-append", title = "20 · the primary of a record append", type = Primary.class, answer = "MyPrimary",
        explanation = "A record that failed is neither removed nor repaired: the client sends it again, and it goes to the end once "
                + "more. So a primary needs no memory of what went wrong, and the file has gaps and duplicates. What is left open: a "
                + "secondary that never answers. Then the client gives up after a while and asks the master, which chooses another "
                + "primary.",
        visible = @Runs(seeds = 40, length = 10, nodes = {1, 2, 3}), submission = @Runs(seeds = 400, length = 14, nodes = {1, 2, 3, 5}))
@Stage(id = "append", title = "Append everywhere", in = AppendStages.class, seeds = 1, checks = {"waitsForBoth", "twoChunks"},
        task = "In `append`, write the record at the end of your replica, forward it, and remember it in `open`. In `stored`, send the "
                + "client `Done` once both secondaries have answered. Several appends can be in progress.",
        calls = {"length(chunk): how many blocks your replica has",
                "put(chunk, offset, data): writes to your replica",
                "forward(chunk, offset, data): tells both secondaries to write; each answer calls stored with the Mutation returned here",
                "send(client, new Done(data, offset)): reports success"},
        rules = {@Rule(value = "The record goes to the end of your replica", mutant = "AtTheStart"),
                @Rule(value = "It is forwarded to the secondaries", mutant = "NeverForwards"),
                @Rule(value = "Done waits for both secondaries", mutant = "Majority"),
                @Rule(value = "Several appends can be in progress", mutant = "OneOpen"),
                @Rule(value = "They can be in different chunks", mutant = "BySerial")})
@Stage(id = "disk-errors", title = "A disk refuses", in = AppendStages.class, seeds = 1,
        checks = {"secondaryRefuses", "primaryRefuses", "retries"},
        task = "Any of the three disks may refuse a write. Then answer `Failed` instead of `Done`, exactly once. Undo nothing, and treat "
                + "a retry like a new record.",
        calls = {"put(chunk, offset, data): returns false if your disk refuses",
                "stored(mutation, ok): ok is false if that secondary refused",
                "send(client, new Failed(data)): tells the client to retry"},
        rules = {@Rule(value = "If your own disk refuses, the answer is Failed", mutant = "IgnoresOwnDisk"),
                @Rule(value = "If a secondary's disk refuses, the answer is Failed", mutant = "Silent"),
                @Rule(value = "That holds even if the other secondary succeeds afterwards", mutant = "ForgetsRefusal"),
                @Rule(value = "The client is answered exactly once", mutant = "FailsTwice"),
                @Rule(value = "Nothing is undone", mutant = "Reuses"),
                @Rule(value = "A retry is treated like a new record", mutant = "SamePlace"),
                @Rule(value = "That holds if the first attempt succeeded", mutant = "Remembers"),
                @Rule(value = "It holds while the first attempt is in progress", mutant = "IgnoresRepeat")})
@Stage(id = "padding", title = "Padding", in = AppendStages.class, seeds = 1, checks = "pads",
        task = "If a record does not fit, fill any remaining space with padding on all three replicas. Answer `NextChunk` immediately, "
                + "even if a disk refuses. In `stored`, ignore the answers to padding.",
        calls = {"Chunk.BLOCKS, data.blocks(): the size of a full chunk, and of the record",
                "Data.padding(n): n empty blocks to put and forward; n must be at least 1",
                "send(client, new NextChunk(data)): tells the client to retry in the next chunk"},
        rules = {@Rule(value = "Only a record that does not fit gets NextChunk", mutant = "OffByOne"),
                @Rule(value = "The remaining space is filled with padding", mutant = "Truncates"),
                @Rule(value = "All three replicas are padded", mutant = "PadsAlone"),
                @Rule(value = "NextChunk is sent immediately", mutant = "WaitsForPadding"),
                @Rule(value = "It is sent even if a disk refuses", mutant = "PaddingFails"),
                @Rule(value = "The answers to padding are ignored", mutant = "ExpectsOpen")})
@Stage(id = "lease", title = "The lease", in = AppendStages.class, seeds = 1, checks = "stopsWithLease",
        task = "If you hold no lease when a request arrives, write nothing, forward nothing and answer `Failed`, even if the chunk is "
                + "full. An append that began under the lease finishes as usual.",
        calls = "leads(chunk): whether you hold a valid lease on this chunk",
        rules = {@Rule(value = "Without a lease, nothing is written and the answer is Failed", mutant = "ForEver"),
                @Rule(value = "Nothing is forwarded either", mutant = "ForwardsAnyway"),
                @Rule(value = "That holds even if the chunk is full", mutant = "RoomFirst"),
                @Rule(value = "An append that began under the lease finishes as usual", mutant = "LeaseAgain")})
public final class AppendExercise implements Exercise {

    private static final String WROTE = "did your primary write anything";

    @Override public Search<?, ?> search() {
        return Search.of(Appends::searched).steps(60_000).checking("answers", AppendExercise::answered)
                .checking("everywhere", AppendExercise::onAllReplicas).checking("end", AppendExercise::atTheEnd)
                .checking("fills", AppendExercise::padded).checking("lease", AppendExercise::underLease);
    }

    @Override public Description view() {
        var chunk = new Description.LogStrip(Template.of("{disk.chunk 0.blocks}"), null, null);
        var rows = List.of(new Description.Row("open appends", Template.of("{open.size}")));
        var roles = Map.of("n0", "master", "n1", "chunkserver", "n2", "chunkserver", "n3", "chunkserver", "n4", "client");
        var labels = List.of(label("Append", "append {data.name}"), label("Put", "write at {offset}"),
                label("Stored", "{ok?stored:refused}"), label("Done", "Done, at {offset}"), label("Failed", "Failed"),
                label("NextChunk", "NextChunk"), label("Here", "heartbeat"), label("Alive", "heartbeat"));
        var routine = List.of(MessagePattern.of("Here"), MessagePattern.of("Alive"));
        var messages = new Description.Messages(labels, List.of(), routine, List.of(), List.of(MessagePattern.of("Over")));
        return new Description(null, "n0 is the master, and n1 the first primary. The cards show chunk 0; a dot is a gap or padding.",
                new Description.Cards(null, null, chunk, rows), messages,
                new Description.Places(List.of(), Map.of(), List.of(), roles), Description.NONE.focus(), List.of());
    }

    private static Description.Rule label(String message, String words) {
        return new Description.Rule(MessagePattern.of(message), Template.of(words));
    }

    @Override public Shown picture(Trace failing, List<Description.Mark> marks) {
        // Rows of blocks show one chunk. An answer that throws has no marks; the line that threw says more than a picture.
        if (marks.isEmpty() || Appends.writes(failing).stream().anyMatch(w -> w.chunk() != 0)) return null;
        return SpaceTime.of(failing).story().logs("disk.chunk 0").asBlocks().replies("Done", "Failed")
                .at(Duration.ofNanos(failing.events().getLast().time())).subtitle("chunk 0 on the three chunkservers");
    }

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "Each append gets exactly one answer", mutant = "Twice"),
            @Rule(value = "Done(data, offset) when all three have the record, whatever else is being written", mutant = "OneByOne"),
            @Rule(value = "This holds however many appends are in progress", mutant = "Bounded"),
            @Rule(value = "It holds for a record of an earlier lease, too", mutant = "NoVersion"),
            @Rule(value = "The lease decides when the request arrives, not when the others answer", mutant = "LeaseAgain"),
            @Rule(value = "A second attempt is answered even if the first is still in progress", mutant = "IgnoresRepeat"),
            @Rule(value = "There is one answer even if both other disks refuse", mutant = "FailsTwice"),
            @Rule(value = "Failed(data) if one of the disks refused", mutant = "Silent")},
            hints = {
                "Follow this attempt through append(…) and stored(…). Where is its client answered, and how often?",
                "Each attempt gets one answer, and many can be in progress. Failed is only for no lease on arrival, or a write that "
                        + "was refused.",
                "Keep an Open under the Mutation that forward(…) returns. On the second stored(…), remove it and send Done if both were "
                        + "ok, else Failed. All other paths of append(…) answer immediately."})
    @DisplayName("Each append gets one answer: Done if the record fits and all disks write")
    void answers(Trials<Primary> trials) {
        trials.andOnce(trial -> {
            answered(trial, Appends.overlapping(trial));
            Drill.renewal(trial);
            Drill.backlog(trial);
        }).each(trial -> answered(trial, Appends.of(trial)));
    }

    static void answered(Trial<Primary> trial, Appends run) {
        if (trial.size() > 1) trial.saw("several clients");
        for (Attempt a : run.attempts) {
            if (a.answers().size() != 1) {
                boolean none = a.answers().isEmpty();
                var wrong = broken(none ? "client-waits-forever" : "client-got-two-answers",
                        none ? "A client waits forever." : "A client got two answers.",
                        a.client() + " asked " + a.primary()
                        + " at " + Times.text(a.at()) + " to append " + a.data().name() + (none ? ", and never got an answer."
                        : ", and got " + a.answers().getFirst().message() + ", then " + a.answers().get(1).message() + "."))
                        .upTo(run.trace, run.trace.lastBy((none ? run.settled(a.at().plus(Appends.SOON)) : a.answers().get(1).at())
                        .toNanos()))
                        .expected("one answer", a.answers().size());
                throw new AppendStory(run.trace, a).answered(wrong, none ? 0 : 2, "");
            }
            Answer answer = a.answers().getFirst();
            if (!a.data().equals(Appends.named(answer.message()))) {
                var wrong = broken("answer-names-another-record", "An answer names another record.",
                        a.client() + " asked " + a.primary() + " at " + Times.text(a.at())
                        + " to append " + a.data().name() + ", and got " + answer.message() + ".")
                        .expected(a.data(), Appends.named(answer.message())).upTo(run.trace, run.trace.lastBy(answer.at().toNanos()));
                throw new AppendStory(run.trace, a).tell(wrong);
            }
            if (!(answer.message() instanceof Failed)) continue;
            boolean led = run.leads(a.primary(), a.chunk(), run.came(a));
            trial.saw(led ? "a disk that refuses" : "a primary without a lease");
            if (!led || run.refuses(null, a.at(), answer.at()) || run.isSuperseded(a, answer.at())) continue;
            var wrong = broken("append-failed-no-reason", "An append failed for no reason.",
                    a.client() + " asked " + a.primary() + " at " + Times.text(a.at())
                    + " to append " + a.data().name() + ". It had the lease when the request arrived, and no disk refused to write, "
                    + "but the answer was Failed.")
                    .upTo(run.trace, run.trace.lastBy(answer.at().toNanos()))
                    .expected("Done or NextChunk", "Failed");
            throw new AppendStory(run.trace, a).answered(wrong, 1, "No disk had refused this record.");
        }
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "The record goes to the same place on the two others, and the answer waits for both", mutant = "Majority"),
            @Rule(value = "The answer waits however long a secondary takes", mutant = "StopsWaiting"),
            @Rule(value = "An answer to one attempt says nothing about another attempt", mutant = "Mixed")},
            hints = {
                "Compare the three replicas at the offset that Done names. Which had confirmed this attempt?",
                "Done promises that all three replicas hold the record at one offset, for good. A majority is not enough.",
                "Read length(chunk) once, and use it for put(…), forward(…) and Done. Send Done only if put succeeded and both "
                        + "secondaries said ok for that very Mutation."})
    @DisplayName("Done means: all three replicas have the record at that offset, and keep it")
    void everywhere(Trials<Primary> trials) {
        trials.ifNever("did your primary say Done").andOnce(Drill::slowSecondary).each(trial -> onAllReplicas(trial, Appends.of(trial)));
    }

    private static void onAllReplicas(Trial<Primary> trial, Appends run) {
        for (Attempt a : run.attempts) {
            for (Answer answer : a.answers()) {
                if (!(answer.message() instanceof Done(var data, int offset))) continue;
                trial.acted();
                Duration sent = run.sent(a, answer);
                for (NodeId replica : run.replicas()) {
                    boolean had = has(run, replica, a, offset, sent);
                    Duration wrong = had ? run.lost(replica, a, offset) : sent;
                    if (had && has(run, replica, a, offset, run.end)) continue;
                    var missing = broken("record-missing-where-should", "A record is missing where it should be.",
                            a.primary() + " said at " + Times.text(sent) + " that "
                            + data.name() + " is at block " + offset + " of chunk " + a.chunk() + ". " + (had
                            ? replica + " had it there then, and lost it: something else was written over it."
                            : replica + " did not have it there.")).upTo(run.trace, run.trace.lastBy(wrong.toNanos()))
                            .expected("the record on all three replicas", "no record on " + replica);
                    throw new AppendStory(run.trace, a).tell(missing).because(run.trace.lastBy(wrong.toNanos()),
                            replica + (had ? " no longer had " : " did not have ") + data.name() + " at offset " + offset + ".");
                }
            }
        }
    }

    private static boolean has(Appends run, NodeId replica, Attempt a, int offset, Duration time) {
        return run.at(replica, a.chunk(), time).from(offset, a.data().blocks())
                .equals(Collections.nCopies(a.data().blocks(), a.data().name()));
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A record goes to the end of your replica", mutant = "Reuses"),
            @Rule(value = "A second attempt is treated like any other record, even if the first one succeeded", mutant = "Remembers")},
            hints = {
                "Compare the offset that your primary used with the length of its replica at that moment.",
                "Record append is at-least-once: a retry is appended like a new record, and gaps are never reused.",
                "Take the offset from length(chunk) in every call of append(…). Do not look up earlier attempts."})
    @DisplayName("Whatever the primary writes goes to the end of its replica, even a second attempt")
    void end(Trials<Primary> trials) {
        trials.ifNever(WROTE).andOnce(trial -> atTheEnd(trial, Appends.overlapping(trial)))
                .each(trial -> atTheEnd(trial, Appends.of(trial)));
    }

    private static void atTheEnd(Trial<Primary> trial, Appends run) {
        for (Wrote w : run.writes) {
            if (!w.orders()) continue;
            trial.acted();
            if (w.offset() == w.length()) continue;
            var wrong = broken("record-not-go-end", "A record does not go to the end.",
                    w.node() + " wrote " + w.data().name() + " at block " + w.offset()
                    + " of chunk " + w.chunk() + ", and its replica had " + w.length() + " blocks.").upTo(run.trace, w.event())
                    .expected("offset " + w.length(), "offset " + w.offset());
            throw AppendStory.misplaced(wrong, run, w);
        }
        for (Attempt a : run.attempts) {
            if (a.answers().isEmpty() || !(a.answers().getFirst().message() instanceof Done(_, int offset))) continue;
            Duration sent = run.sent(a, a.answers().getFirst());
            if (!has(run, a.primary(), a, offset, a.at()) || run.appended(a, offset, sent)) continue;
            var wrong = broken("nothing-appended", "Nothing was appended.",
                    a.client() + " asked " + a.primary() + " at " + Times.text(a.at()) + " to append "
                    + a.data().name() + ". The answer was Done, at block " + offset + " of chunk " + a.chunk()
                    + ", but there it had been before, and " + a.primary() + " wrote nothing.")
                    .upTo(run.trace, run.trace.lastBy(sent.toNanos()))
                    .expected("a new copy at the end", "the old offset");
            throw new AppendStory(run.trace, a).answered(wrong, 1, "Nothing was written there for this attempt.");
        }
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "NextChunk(data) is only for a record that does not fit", mutant = "OffByOne"),
            @Rule(value = "A record fits if there is room for it, however large it is", mutant = "OnlySmall"),
            @Rule(value = "The rest of the chunk holds padding, not a part of the record", mutant = "Truncates"),
            @Rule(value = "The rest of the chunk is padded on all three replicas", mutant = "PadsAlone"),
            @Rule(value = "The answer is NextChunk(data) even if a disk refuses the padding", mutant = "PaddingFails"),
            @Rule(value = "NextChunk(data) does not wait for the others", mutant = "WaitsForPadding")},
            hints = {
                "Compare the record's blocks with the room left in the chunk. What was written, and when was the client answered?",
                "A record that fits, even exactly, is appended. Otherwise all replicas are padded, and the client moves on without "
                        + "waiting.",
                "If data.blocks() exceeds Chunk.BLOCKS - length(chunk), put and forward Data.padding for any room left. Send NextChunk "
                        + "immediately, whatever the disks say."})
    @DisplayName("NextChunk is the immediate answer if a record does not fit, and all three replicas are padded to the end")
    void fills(Trials<Primary> trials) {
        trials.ifNever("did your primary say NextChunk").andOnce(Drill::sizes).each(trial -> padded(trial, Appends.of(trial)));
    }

    private static void padded(Trial<Primary> trial, Appends run) {
        for (Attempt a : run.attempts) {
            if (!a.answers().isEmpty() && a.answers().getFirst().message() instanceof Failed) hadRoom(run, a);
            if (a.answers().isEmpty() || !(a.answers().getFirst().message() instanceof NextChunk)) continue;
            trial.acted();
            trial.saw("a record that does not fit");
            Duration sent = run.sent(a, a.answers().getFirst()), came = run.came(a);
            if (sent.compareTo(came) > 0) {
                var wrong = broken("next-chunk-comes-late", "NextChunk comes late.",
                        a.primary() + " received " + a.data().name() + " at " + Times.text(came)
                        + ", and did not say NextChunk until " + Times.text(sent) + ".")
                        .upTo(run.trace, run.trace.lastBy(sent.toNanos()))
                        .expected("NextChunk at " + Times.text(came), Times.text(sent));
                throw new AppendStory(run.trace, a).tell(wrong);
            }
            int before = run.at(a.primary(), a.chunk(), sent.minusNanos(1)).length();
            if (before + a.data().blocks() <= Chunk.BLOCKS) {
                var wrong = broken("room", "There was room.",
                        a.data().name() + " has " + a.data().blocks() + " blocks, and " + a.primary() + " had "
                        + before + " of " + Chunk.BLOCKS + " blocks in chunk " + a.chunk() + ". It said NextChunk.")
                        .upTo(run.trace, run.trace.lastBy(sent.toNanos()))
                        .expected("an append", "NextChunk");
                throw new AppendStory(run.trace, a).tell(wrong);
            }
            for (NodeId replica : run.replicas()) {
                int length = run.at(replica, a.chunk(), run.settled(sent)).length();
                if (length == Chunk.BLOCKS || run.refuses(replica, Duration.ZERO, run.settled(sent))) continue;
                if (run.hasRefused(replica, a.chunk())) continue;
                if (run.refuses(a.primary(), Duration.ZERO, sent)) continue;        // then it may leave the others alone, too
                var wrong = broken("replica-not-padded", "A replica was not padded.",
                        a.primary() + " said NextChunk at " + Times.text(sent) + ". After its messages had arrived, "
                        + replica + " had " + length + " blocks in chunk " + a.chunk() + ".")
                        .expected(Chunk.BLOCKS, length).upTo(run.trace, run.trace.lastBy(run.settled(sent).toNanos()));
                throw new AppendStory(run.trace, a).answered(wrong, 1, replica + " was left with " + length + " blocks.");
            }
        }
    }

    /** A primary with a lease says Failed only of a record that fits. */
    private static void hadRoom(Appends run, Attempt a) {
        Duration came = run.came(a);
        int before = run.at(a.primary(), a.chunk(), came.minusNanos(1)).length();
        if (before + a.data().blocks() <= Chunk.BLOCKS || !run.leads(a.primary(), a.chunk(), came)) return;
        var wrong = broken("client-not-sent-next-chunk", "The client was not sent to the next chunk.",
                a.data().name() + " has " + a.data().blocks() + " blocks, and "
                + a.primary() + ", which had the lease, had " + before + " of " + Chunk.BLOCKS + " blocks in chunk " + a.chunk() + ".")
                .expected("NextChunk", "Failed").upTo(run.trace, run.trace.lastBy(a.answers().getFirst().at().toNanos()));
        throw new AppendStory(run.trace, a).answered(wrong, 1, "The record did not fit.");
    }

    @Order(5)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "If the lease has expired, nothing is written", mutant = "ForEver"),
            @Rule(value = "Nor are the secondaries told to write", mutant = "ForwardsAnyway"),
            @Rule(value = "If the lease has expired, the answer is Failed(data), even if the chunk is full", mutant = "RoomFirst")},
            hints = {
                "Did this chunkserver hold the lease when the request arrived? What did it write or send?",
                "Only the lease holder may decide anything about a chunk, even that it is full.",
                "Test leads(chunk) first in every append(…). If it is false, send Failed and return, without put(…) or forward(…)."})
    @DisplayName("Without a lease nothing is written, and the answer is Failed")
    void lease(Trials<Primary> trials) {
        trials.ifNever(WROTE).andOnce(Drill::expiry).each(trial -> underLease(trial, Appends.of(trial)));
    }

    private static void underLease(Trial<Primary> trial, Appends run) {
        for (Wrote w : run.writes) {
            if (!w.orders()) continue;
            trial.acted();
            Duration time = Duration.ofNanos(w.event().time());
            if (!run.follows(w.node(), w.chunk(), time)) continue;
            var wrong = broken("chunkserver-without-lease-wrote", "A chunkserver without a lease wrote.",
                    w.node() + " wrote " + w.data().name() + " at " + Times.text(time)
                    + ", when it held no lease on chunk " + w.chunk() + ".").upTo(run.trace, w.event())
                    .expected("no write", "a write at " + w.node());
            throw AppendStory.withoutLease(wrong, run.trace, w);
        }
        for (Attempt a : run.attempts) {
            if (a.answers().isEmpty() || !(a.answers().getFirst().message() instanceof NextChunk)) continue;
            Duration sent = run.sent(a, a.answers().getFirst());
            if (!run.follows(a.primary(), a.chunk(), sent)) continue;
            var wrong = broken("chunkserver-without-lease-decided", "A chunkserver without a lease decided.",
                    a.primary() + " said NextChunk at " + Times.text(sent)
                    + " without a lease.").expected("Failed", "NextChunk").upTo(run.trace, run.trace.lastBy(sent.toNanos()));
            throw new AppendStory(run.trace, a).tell(wrong);
        }
    }
}
