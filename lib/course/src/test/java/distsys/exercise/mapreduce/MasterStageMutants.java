package distsys.exercise.mapreduce;

import distsys.algo.mapreduce.Protocol.Done;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.Objects;

/** Wrong answers to 22-master that each break one rule of a stage. */
final class MasterStageMutants {

    private MasterStageMutants() {}

    static final class RejectsHeartbeats extends BaseMaster {
        @Override void alive(NodeId worker) {
            throw new IllegalArgumentException("unexpected message");
        }
    }

    static final class NamesByWorker extends BaseMaster {
        @Override String file(int part) {
            return "file-" + part + "-" + free.first();
        }
    }

    static final class KeepsTaskOnRestart extends BaseMaster {
        @Override void started(NodeId worker) {
            mapped.values().removeIf(worker::equals);
            alive(worker);
        }
    }

    static final class KeepsMapsOnRestart extends BaseMaster {
        @Override void started(NodeId worker) {
            done(worker);
            alive(worker);
        }
    }

    static final class DoneOnlyIfBusy extends BaseMaster {
        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Done) Objects.requireNonNull(busy.get(from), "the sender has no task");
            super.receive(from, message);
        }
    }

    static final class FailedOnlyIfBusy extends BaseMaster {
        @Override void failed(NodeId worker) {
            Objects.requireNonNull(busy.get(worker), "the sender has no task");
            super.failed(worker);
        }
    }

    static final class Eager extends BaseMaster {
        @Override Duration patience() {
            return seconds(55);
        }
    }

    static final class NoFile extends BaseMaster {
        @Override String file(int part) {
            return null;
        }
    }
}
