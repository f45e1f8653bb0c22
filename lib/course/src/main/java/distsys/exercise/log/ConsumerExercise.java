package distsys.exercise.log;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.log.Done;
import distsys.algo.log.Entry;
import distsys.algo.log.LogConsumer;
import distsys.exercise.log.Duty.Said;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trials;
import distsys.trace.Event;
import distsys.trace.Times;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Read partitions of a log as a member of a group, so that no message is left out whoever crashes.
 *
 * <p>Kreps, Narkhede, Rao, "Kafka", 2011, §3.2 and §3.3.
 */
@Asks(id = "25-consumer", title = "25 · the consumer", type = LogConsumer.class, answer = "MyConsumer",
        explanation = "Work first, then commit: so after a crash a few messages are processed again, and none is left out. Finish, "
                + "commit, then release: so the next owner begins where you stopped, and does not work beside you. What is left open: "
                + "work that must not be done twice. It has to recognize a message that it knows; partition and offset are a name for "
                + "it.",
        visible = @Runs(seeds = 40, length = 6, nodes = {2, 3}), submission = @Runs(seeds = 400, length = 10, nodes = {2, 3, 4}))
public final class ConsumerExercise implements Exercise {

    /** So long after its last batch, in nanoseconds, a consumer may keep what it is asked for. */
    private static final long SLACK = 50_000_000;

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "A consumer asks for more when a batch is done", mutant = "OneBatch"),
            @Rule(value = "No message is left out, even if a partition comes back", mutant = "KnowsIt"),
            @Rule(value = "The response to a poll may come much later", mutant = "Stale")},
            hints = {
                "Follow this partition's polls and commits. Did its consumer stop, or skip the message?",
                "Each partition needs a loop of poll, process and commit. It restarts with every assignment, and a new owner waits "
                        + "for the release.",
                "Poll from the given offset in assigned(…), and process the batch in polled(…). When done(…) has none left, commit "
                        + "message.next() and poll from there, or release if you were asked to."})
    @DisplayName("Eventually every message is processed, whichever consumer crashes")
    void finishes(Trials<LogConsumer> trials) {
        trials.each(trial -> Shift.each(trial, shift -> {
            for (int p = 0; p < shift.partitions(); p++) {
                for (Entry message : shift.messages(p)) {
                    if (shift.isDone(p, message, shift.last())) continue;
                    throw broken("message-never-processed", "A message was never processed.",
                            "In partition " + p + " " + what(message) + ". By "
                            + Times.text(shift.last().time()) + " no consumer had processed it.").in(shift.trace());
                }
            }
        }));
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "commit records that everything before the offset is done", mutant = "CommitsFirst"),
            @Rule(value = "Of a batch, only some messages may be done", mutant = "CommitsEarly")},
            hints = {
                "Stop at the marked commit. For which messages had done(…) been called?",
                "A commit says that everything before its offset is finished. process(…) only starts the work.",
                "Begin at the assigned offset. Commit only in done(…), with next() of the message that has just been finished."})
    @DisplayName("What is committed has been processed")
    void commitsDone(Trials<LogConsumer> trials) {
        trials.ifNever("did your consumer commit an offset").each(trial -> Shift.each(trial, shift -> {
            for (Duty duty : shift.duties()) {
                for (Said commit : duty.commits) {
                    trial.acted();
                    for (Entry message : shift.messages(duty.partition)) {
                        if (message.offset() >= commit.offset() || shift.isDone(duty.partition, message, commit.event())) continue;
                        throw broken("message-can-lost", "A message can be lost.",
                                duty.name() + " committed " + commit.offset() + " at " + at(commit.event())
                                + ". But " + what(message) + ", and no consumer had processed it.").upTo(shift.trace(), commit.event());
                    }
                }
            }
        }));
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Everything before the offset that comes with a partition is done: begin there", mutant = "OwnPlace"),
            @Rule(value = "message.next() is the offset at which the next message begins", mutant = "Counts"),
            @Rule(value = "An offset is a long", mutant = "IntOffsets")},
            hints = {
                "Find the poll that fetched the marked message. Where did its offset come from?",
                "Another consumer may have moved on since you last had the partition. And offsets do not count up by one.",
                "Poll from the offset that assigned(…) gives you. Process each batch once, and when it is finished, poll from its last "
                        + "message's next(), as a long."})
    @DisplayName("Each consumer begins at the offset that it is given, and continues from there without gaps or repetitions")
    void inOrder(Trials<LogConsumer> trials) {
        trials.ifNever("did your consumer process a message").each(trial -> Shift.each(trial, shift -> {
            for (Duty duty : shift.duties()) {
                if (duty.crashed != null) trial.saw("a crash");
                long next = duty.offset;
                for (Done did : duty.done) {
                    trial.acted();
                    if (did.message().offset() != next) {
                        throw broken("consumer-lost-place", "A consumer lost its place.",
                                duty.name() + " had to continue at " + next + ". But it processed "
                                + did.message().offset() + " to " + did.message().next() + ", until " + at(did.event()) + ".")
                                .expected(next, did.message().offset()).upTo(shift.trace(), did.event());
                    }
                    next = did.message().next();
                }
            }
        }));
    }

    @Order(4)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "Before you poll again, commit everything you have finished", mutant = "CommitsInTheEnd"),
            @Rule(value = "Before you release a partition, commit everything you have finished", mutant = "ReleasesFirst")},
            hints = {
                "At the marked step, compare the last commit with the end of the last finished message.",
                "The next owner repeats all work after the last commit. The offset to commit is that of the next message to process.",
                "When left is 0 in done(…), commit message.next() first, and only then poll or release."})
    @DisplayName("Before a consumer polls again or releases a partition, it commits everything it has finished")
    void commitsAll(Trials<LogConsumer> trials) {
        trials.ifNever("did your consumer process a message and poll again").each(trial -> Shift.each(trial, shift -> {
            for (Duty duty : shift.duties()) {
                for (Said poll : duty.polls) {
                    if (duty.position(poll.event()) == duty.offset) continue;
                    trial.acted();
                    hasCommitted(shift, duty, poll.event(), "polled again");
                }
                if (duty.released != null) hasCommitted(shift, duty, duty.released, "released the partition");
            }
        }));
    }

    private static void hasCommitted(Shift shift, Duty duty, Event event, String what) {
        long position = duty.position(event), committed = duty.committed(event);
        if (position == committed) return;
        throw broken("work-will-done-twice", "Work will be done twice.",
                duty.name() + " " + what + " at " + at(event) + ". It had processed everything before "
                + position + ", but the last commit was " + committed + ".").expected(position, committed).upTo(shift.trace(), event);
    }

    @Order(5)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Before you release a partition, finish what you have given to process", mutant = "AtOnce"),
            @Rule(value = "This holds for any number of partitions", mutant = "Bits"),
            @Rule(value = "When you are asked for a partition, do not wait for another batch", mutant = "OneMore"),
            @Rule(value = "Once you are asked for a partition, do not poll it again", mutant = "PollsFirst"),
            @Rule(value = "After the release, do not poll", mutant = "ReadsOn"),
            @Rule(value = "Release only partitions that you are asked for", mutant = "StaysLeaving"),
            @Rule(value = "A request from before a crash no longer counts", mutant = "LeavingOnDisk")},
            hints = {
                "Was this consumer asked for the partition, and was it processing a batch then? What did it do next?",
                "Release only on request, as soon as no batch is in progress. Do not wait for a poll's response, and do not poll again.",
                "Track batches in working. In revoked(…), release an idle partition, and add a busy one to leaving. When its batch ends, "
                        + "commit, remove it from both sets and release it."})
    @DisplayName("Asked for a partition, a consumer finishes its work, releases the partition, and leaves it alone")
    void handsOver(Trials<LogConsumer> trials) {
        trials.each(trial -> Shift.each(trial, shift -> {
            for (Duty duty : shift.duties()) {
                if (duty.released != null && duty.asked == null) {
                    throw broken("partition-released-no-reason", "A partition was released for no reason.",
                            duty.name() + " released it at " + at(duty.released)
                            + ", and had not been asked for it.").upTo(shift.trace(), duty.begins, duty.released);
                }
                if (duty.released != null) leavesAlone(shift, duty);
                if (duty.asked == null) continue;
                long last = duty.asked.time();
                for (Done did : duty.done) last = Math.max(last, did.event().time());
                trial.saw(last > duty.asked.time() ? "asked while it works" : "asked while it waits");
                boolean stays = duty.released == null;
                if (stays ? duty.crashed != null : duty.released.time() <= last + SLACK) {
                    pollsNoMore(shift, duty);
                    continue;
                }
                Event end = stays ? shift.last() : duty.released;
                throw broken("partition-not-given-back", "A partition was not given back.",
                        duty.name() + " was asked for it at " + at(duty.asked) + " and "
                        + (stays ? "never released it." : "did not release it until " + at(end) + ".")
                        + (last > duty.asked.time() ? "" : " It was not processing anything.")).upTo(shift.trace(), end);
            }
        }));
    }

    private static void pollsNoMore(Shift shift, Duty duty) {
        for (Said poll : duty.polls) {
            if (poll.event().seq() < duty.asked.seq()) continue;
            throw broken("consumer-polls-partition-give-up", "A consumer polls a partition that it has to give up.",
                    duty.name() + " was asked for it at " + at(duty.asked)
                    + ", and polled it again at " + at(poll.event()) + ".").upTo(shift.trace(), duty.asked, poll.event());
        }
    }

    private static void leavesAlone(Shift shift, Duty duty) {
        for (Said poll : duty.polls) {
            if (poll.event().seq() < duty.released.seq()) continue;
            throw broken("consumer-reads-partition-released", "A consumer reads a partition that it has released.",
                    duty.name() + " released it at " + at(duty.released)
                    + ", and polled it again at " + at(poll.event()) + ".").upTo(shift.trace(), duty.released, poll.event());
        }
        for (Done did : duty.done) {
            if (did.event().seq() < duty.released.seq()) continue;
            throw broken("two-consumers-had-one-partition", "Two consumers had one partition.",
                    duty.name() + " released it at " + at(duty.released)
                    + ", but it was still working on "
                    + did.message().offset() + " to " + did.message().next() + ", until " + at(did.event()) + ".")
                    .upTo(shift.trace(), duty.released, did.event());
        }
    }

    private static String what(Entry message) {
        return "there is a message at " + message.offset() + " to " + message.next();
    }

    private static String at(Event event) {
        return Times.text(event.time());
    }
}
