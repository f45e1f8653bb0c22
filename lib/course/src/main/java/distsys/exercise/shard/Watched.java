package distsys.exercise.shard;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.Call;
import distsys.algo.shard.Config;
import distsys.algo.shard.Parcel;
import distsys.algo.shard.Shards;
import distsys.model.NodeId;
import distsys.trace.Canon;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A learner's group, and a look at each of its parcels: whether it goes to a group, and whether its content stays what it was. */
final class Watched implements Shards {

    /** What all groups of a run have sent, and the first parcel that has changed since; null if none has. */
    static final class Sent {
        private final Map<String, String> contents = new TreeMap<>();
        String changed;

        private void look(Parcel parcel) {
            String now = text(parcel.content());
            String before = contents.putIfAbsent(parcel.config() + " " + parcel.shard() + " " + parcel.from(), now);
            if (before == null || before.equals(now) || changed != null) return;
            changed = "Group " + parcel.from() + " sent shard " + parcel.shard() + " to group " + parcel.to() + " in configuration "
                    + parcel.config() + ". At first the parcel contained " + before + ", and later " + now + ".";
        }

        /** Of an object that has no text nothing is known. */
        private static String text(Object content) {
            try {
                return Canon.text(content);
            } catch (IllegalArgumentException unwritable) {
                return "";
            }
        }
    }

    private final Shards shards;
    private final List<Integer> groups;
    private final Sent sent;

    Watched(Shards shards, List<Integer> groups, Sent sent) {
        this.shards = shards;
        this.groups = groups;
        this.sent = sent;
    }

    @Override public List<Parcel> parcels() {
        List<Parcel> all = shards.parcels();
        if (all == null) throw broken("no-list-parcels", "There is no list of parcels.", "parcels() returned null, not an empty list.");
        for (Parcel parcel : all) {
            if (parcel == null || !groups.contains(parcel.to()) || !groups.contains(parcel.from())) {
                throw broken("parcel-wrong-address", "A parcel has a wrong address.",
                        "parcels() returned " + (parcel == null ? "null in its list"
                        : "one from group "
                        + parcel.from() + " to group " + parcel.to()) + ". The groups are " + groups + ".");
            }
            sent.look(parcel);
        }
        return all;
    }

    @Override public boolean receive(Parcel parcel) {
        sent.look(parcel);
        return shards.receive(parcel);
    }

    @Override public void configure(Config next) {
        shards.configure(next);
    }

    @Override public Answer request(NodeId client, int number, Call what) {
        return shards.request(client, number, what);
    }

    @Override public void delivered(int config, int shard) {
        shards.delivered(config, shard);
    }

    @Override public boolean isSettled() {
        return shards.isSettled();
    }
}
