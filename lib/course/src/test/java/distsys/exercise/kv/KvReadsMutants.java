package distsys.exercise.kv;

import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.ClientReply;
import distsys.algo.replica.Calls.Get;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Stores whose reads are stale, or never come. */
@Mutants(value = "60-kv-reads", mechanical = false, seeds = 100)
final class KvReadsMutants {

    private static final String STALE = "Which server answered this read, and how could it be sure that it had every acknowledged write?";
    private static final String LOG = "Treat a Get like a write: propose it, and read the value when that very command is applied.";
    private static final String WAITS = "The client keeps sending the same request. What is the leader waiting for before it replies?";

    private KvReadsMutants() {}

    @Mutant(value = "reads from the leader's memory", fails = "linearizable", hints = {
            STALE,
            "A leader that is cut off does not know that it has been replaced.",
            LOG})
    static class ReadsFromMemory extends RightStore {
        @Override void want(Wanted wanted) {
            super.want(wanted);
            if (waiting.containsValue(wanted) && wanted.what() instanceof Get get) {
                send(wanted.client(), new ClientReply(wanted.number(), carryOut(get)));
            }
        }
    }

    @Mutant(value = "lets every server answer reads", fails = "linearizable", hints = {
            STALE,
            "A follower learns of a commit later than the client does.",
            LOG})
    static class ReadsFromFollowers extends RightStore {
        @Override void want(Wanted wanted) {
            if (wanted.what() instanceof Get) send(wanted.client(), new ClientReply(wanted.number(), carryOut(wanted.what())));
            else super.want(wanted);
        }
    }

    @Mutant(value = "answers a read when its index is applied, whatever is committed there", fails = "linearizable", hints = {
            STALE,
            "A deposed leader's entry can be replaced by one that was committed long before the read began.",
            LOG})
    static class ReadsForAnother extends RightStore {
        @Override void answer(Wanted asked, Wanted done) {
            if (asked == null) return;
            var answer = asked.what() instanceof Get ? carryOut(asked.what()) : last.get(done.client()).answer();
            send(asked.client(), new ClientReply(asked.number(), answer));
        }
    }

    @Mutant(value = "answers a read when the next write is committed", fails = "answered", hints = {
            WAITS,
            "There may never be another write.",
            LOG})
    static class WaitsForAWrite extends RightStore {
        final List<Wanted> reads = new ArrayList<>();

        @Override void want(Wanted wanted) {
            if (wanted.what() instanceof Get) reads.add(wanted);
            else super.want(wanted);
        }

        @Override protected void applied(int index, Object command) {
            super.applied(index, command);
            if (!(command instanceof Wanted)) return;
            for (Wanted read : reads) send(read.client(), new ClientReply(read.number(), carryOut(read.what())));
            reads.clear();
        }
    }

    @Mutant(value = "does not answer a read of a key that has no value", fails = "answered", hints = {
            WAITS,
            "A Get of a key that has no value is answered, too, with Value(\"\")."})
    static class SaysNothingOfNothing extends RightStore {
        @Override void reply(Wanted done) {
            if (!(done.what() instanceof Get(String key)) || data.containsKey(key)) super.reply(done);
        }
    }

    @Mutant(value = "reads from the leader's memory if its whole log is applied", fails = "linearizable", hints = {
            STALE,
            "A leader that is cut off does not know that it has been replaced.",
            LOG})
    static class ReadsWhenIdle extends RightStore {
        int applied;

        @Override void want(Wanted wanted) {
            super.want(wanted);
            if (wanted.what() instanceof Get get && wanted.equals(waiting.get(applied + 1))) {
                send(wanted.client(), new ClientReply(wanted.number(), carryOut(get)));
            }
        }

        @Override protected void applied(int index, Object command) {
            applied = index;
            super.applied(index, command);
        }
    }

    @Mutant(value = "reads from the leader's memory for 100 ms after a commit", fails = "linearizable", hints = {
            STALE,
            "A recent commit proves little: the messages behind it may have been in flight since before the last election.",
            LOG})
    static class TrustsItsClock extends RightStore {
        Duration until = Duration.ZERO;

        @Override void want(Wanted wanted) {
            super.want(wanted);
            if (wanted.what() instanceof Get get && waiting.containsValue(wanted) && now().compareTo(until) < 0) {
                send(wanted.client(), new ClientReply(wanted.number(), carryOut(get)));
            }
        }

        @Override void reply(Wanted done) {
            until = now().plusMillis(100);
            super.reply(done);
        }
    }

    @Mutant(value = "reads when the request arrives, and replies when it is committed", fails = "linearizable", hints = {
            STALE,
            "A new leader has every acknowledged write in its log, but may not have applied it yet.",
            LOG})
    static class ReadsTooEarly extends RightStore {
        final Map<Wanted, Answer> read = new HashMap<>();

        @Override void want(Wanted wanted) {
            super.want(wanted);
            if (wanted.what() instanceof Get get) read.put(wanted, carryOut(get));
        }

        @Override void reply(Wanted done) {
            if (read.containsKey(done)) send(done.client(), new ClientReply(done.number(), read.get(done)));
            else super.reply(done);
        }
    }

    @Mutant(value = "reads from memory if it has already proposed this request", fails = "linearizable", hints = {
            STALE,
            "A leader that is cut off does not know that it has been replaced.",
            LOG})
    static class ReadsRepeats extends RightStore {
        @Override void want(Wanted wanted) {
            if (wanted.what() instanceof Get get && waiting.containsValue(wanted)) {
                send(wanted.client(), new ClientReply(wanted.number(), carryOut(get)));
            } else {
                super.want(wanted);
            }
        }
    }

    @Mutant(value = "answers all open reads when any read is applied", fails = "linearizable", hints = {
            STALE,
            "A deposed leader's entry can be replaced by one that was committed long before the read began.",
            LOG})
    static class ReadsAlong extends RightStore {
        final List<Wanted> reads = new ArrayList<>();

        @Override void want(Wanted wanted) {
            super.want(wanted);
            if (wanted.what() instanceof Get && waiting.containsValue(wanted)) reads.add(wanted);
        }

        @Override void answer(Wanted asked, Wanted done) {
            super.answer(asked, done);
            if (!(done.what() instanceof Get)) return;
            for (Wanted read : reads) send(read.client(), new ClientReply(read.number(), carryOut(read.what())));
            reads.clear();
        }
    }

    @Mutant(value = "answers all open reads when a read that it has proposed itself is applied", fails = "linearizable", hints = {
            STALE,
            "Acknowledgements can be slow. They show that a majority followed this leader when they were sent, not that it still does.",
            LOG})
    static class OneReadFreesAll extends ReadsAlong {
        @Override void answer(Wanted asked, Wanted done) {
            if (done.equals(asked)) super.answer(asked, done);
        }
    }

    @Mutant(value = "lets a read wait for a barrier that was proposed up to a second before it arrived", fails = "linearizable", hints = {
            STALE,
            "Acknowledgements can be slow. They show that a majority followed this leader when they were sent, not that it still does.",
            LOG})
    static class JoinsABarrier extends RightStore {
        record Barrier(NodeId server, Duration proposed) {}

        final List<Wanted> reads = new ArrayList<>();
        Barrier open;

        @Override void want(Wanted wanted) {
            if (!(wanted.what() instanceof Get)) {
                super.want(wanted);
                return;
            }
            if (open == null || now().minus(open.proposed()).compareTo(seconds(1)) > 0) {
                reads.clear();
                open = new Barrier(id(), now());
                if (propose(open) == 0) open = null;
            }
            if (open == null) send(wanted.client(), new NotLeader(wanted.number()));
            else reads.add(wanted);
        }

        @Override protected void applied(int index, Object command) {
            super.applied(index, command);
            if (!command.equals(open)) return;
            for (Wanted read : reads) send(read.client(), new ClientReply(read.number(), carryOut(read.what())));
            open = null;
        }
    }

    @Mutant(value = "reads from memory if a read has waited for a minute", fails = "linearizable", hints = {
            STALE,
            "A leader that is cut off does not know that it has been replaced.",
            LOG})
    static class LosesPatience extends RightStore {
        final Map<Wanted, Duration> since = new HashMap<>();

        @Override void want(Wanted wanted) {
            super.want(wanted);
            if (!(wanted.what() instanceof Get get) || !waiting.containsValue(wanted)) return;
            if (now().minus(since.computeIfAbsent(wanted, _ -> now())).compareTo(seconds(60)) > 0) {
                send(wanted.client(), new ClientReply(wanted.number(), carryOut(get)));
            }
        }
    }
}
