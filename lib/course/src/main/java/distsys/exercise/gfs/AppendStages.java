package distsys.exercise.gfs;

import static distsys.exercise.gfs.Drill.lag;
import static distsys.exercise.gfs.Drill.ms;

import distsys.algo.gfs.Primary;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.run.Fault;
import java.util.Arrays;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks. The random runs of {@link AppendExercise} mix all difficulties; each {@link Drill} here has only one. */
final class AppendStages {

    /** n1 holds the lease of chunk 0 throughout. */
    private static Drill leased() {
        var drill = new Drill();
        drill.lease(ms(1), 0, 1, 0);
        return drill;
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow one record through `append` and `stored`. Which replicas have it when its client is answered, if it ever is?",
            "A record goes to the same offset on all three replicas. `stored` is called twice for it, once per secondary, and only the "
                    + "second call may send `Done`. Count separately for each `Mutation`.",
            "In `append`, read `length(chunk)` before you `put`, and save `new Open(client, data, offset, 2, true)` under the result of "
                    + "`forward`. In `stored`, replace it with one whose `missing` is one less. At 0, remove it and answer."})
    @DisplayName("Overlapping appends each get Done, once all three replicas have the record")
    void waitsForBoth(Trials<Primary> trials) {
        trials.each(trial -> {
            Drill drill = leased();
            drill.done(ms(10), 0, 1, 0);
            drill.done(ms(11), 0, 2, 1);
            drill.done(ms(25), 0, 1, 3);
            drill.run(trial, ms(100), lag(1, 3, ms(20), ms(6)));
            drill.mustBeStored();
            drill.mustAnswer("Nothing failed, but the first two records were slow to reach n3.");
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Two records for different chunks are in progress. What does `open` hold after the second arrives?",
            "Each chunk has its own length and its own serial numbers.",
            "Take the offset from `length(chunk)`, and use the whole `Mutation` as the key in `open`."})
    @DisplayName("Appends to different chunks can be in progress together")
    void twoChunks(Trials<Primary> trials) {
        trials.each(trial -> {
            Drill drill = leased();
            drill.lease(ms(1), 1, 1, 0);
            drill.done(ms(10), 0, 1, 0);
            drill.done(ms(11), 1, 2, 0);
            drill.run(trial, ms(100));
            drill.mustAnswer("Nothing failed, but appends to two chunks overlapped.");
            drill.mustBeStored();
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Look at the two answers that `stored` gets for this record. Which said `ok`, and what was the client told?",
            "One refusal fails the attempt, whether it comes first or second. Two refusals still get only one answer. A retry goes to "
                    + "the end of the replica, like a new record.",
            "In `stored`, give the new `Open` the old one's `ok() && ok`. When no answer is missing, send `Done` if that is true, and "
                    + "otherwise `Failed`."})
    @DisplayName("If a secondary's disk refuses, the client gets one Failed, and its retry is appended")
    void secondaryRefuses(Trials<Primary> trials) {
        trials.each(trial -> {
            for (int[] disks : new int[][] {{3}, {2}, {2, 3}}) {
                Drill drill = leased();
                drill.done(ms(10), 0, 1, 0);
                drill.failed(ms(20), 0, 1);
                drill.retry(ms(30), 2);
                drill.run(trial, ms(100), Arrays.stream(disks).mapToObj(n -> new Fault.DiskFull(ms(18), ms(28), n)).toArray(Fault[]::new));
                drill.mustBeStored();
                drill.mustAnswer((disks.length == 1 ? "n" + disks[0] : "n2 and n3") + " could not write from 18 to 28 ms.");
            }
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "The primary's own disk refuses this record. What does `append` do with the result of `put`?",
            "`Done` promises that all three replicas have the record, including yours.",
            "If `put` returns false for a record, send `new Failed(data)` and return."})
    @DisplayName("If the primary's own disk refuses, the client gets one Failed")
    void primaryRefuses(Trials<Primary> trials) {
        trials.each(trial -> {
            Drill drill = leased();
            drill.done(ms(10), 0, 1, 0);
            drill.failed(ms(20), 0, 1);
            drill.retry(ms(30), 1);
            drill.run(trial, ms(100), new Fault.DiskFull(ms(18), ms(28), 1));
            drill.mustBeStored();
            drill.mustAnswer("n1 could not write from 18 to 28 ms.");
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "The client sends the same record twice. What does `append` do the second time?",
            "Every attempt gets its own offset and its own answer, whatever became of the previous one.",
            "Don't look for earlier attempts in `append`. Keep each attempt in `open` under its own `Mutation`."})
    @DisplayName("A retry is treated like a new record, even if the first attempt has not failed")
    void retries(Trials<Primary> trials) {
        trials.each(trial -> {
            Drill drill = leased();
            drill.done(ms(10), 0, 1, 0);
            drill.retry(ms(20), 1);
            drill.run(trial, ms(100));
            drill.mustAnswer("The client sent this record twice, as if the first answer had been lost.");
            AppendExercise.answered(trial, Appends.overlapping(trial));
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Compare the record's size with the room left in the chunk. What does `append` write, and what does `stored` do afterwards?",
            "A record that fits, even exactly, is appended. Otherwise all replicas are padded, unless the chunk is already full, and "
                    + "the client moves on without waiting.",
            "Let `left = Chunk.BLOCKS - offset`. If `data.blocks() > left`, put and forward `Data.padding(left)` when `left > 0`, and "
                    + "send `NextChunk` in any case. In `stored`, return if `open` has no such mutation."})
    @DisplayName("A record that does not fit gets NextChunk, and all three replicas are padded")
    void pads(Trials<Primary> trials) {
        trials.each(trial -> {
            Drill drill = leased();
            drill.done(ms(10), 0, 62, 0);
            drill.nextChunk(ms(20), 0, 5);
            drill.nextChunk(ms(30), 0, 1);
            drill.run(trial, ms(100));
            String room = "The first record left room for 2 blocks.";
            drill.mustAnswer(room);
            drill.mustBePadded(room);
            drill.mustNotWaitForPadding();
            Drill.sizes(trial);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Did n1 hold the lease when this request arrived? What did it write or send?",
            "Only the lease holder may decide anything about a chunk, even that it is full. What counts is when the request arrives.",
            "Begin `append` by testing `leads(chunk)`. If it is false, send `new Failed(data)` and return. Don't test it in `stored`."})
    @DisplayName("Once the lease has expired, new appends get Failed")
    void stopsWithLease(Trials<Primary> trials) {
        trials.each(trial -> {
            var drill = new Drill();
            drill.lease(ms(1), 0, 1, 20);
            drill.done(ms(10), 0, 1, 0);
            drill.done(ms(20), 0, 1, 1);
            drill.failed(ms(30), 0, 1);
            drill.run(trial, ms(100));
            drill.mustAnswer("The lease of n1 expired at 22 ms.");
            Drill.expiry(trial);
        });
    }
}
