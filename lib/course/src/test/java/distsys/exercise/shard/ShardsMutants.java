package distsys.exercise.shard;

import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.Append;
import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.ClientReply;
import distsys.algo.replica.Calls.Done;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Put;
import distsys.algo.replica.Calls.Value;
import distsys.algo.shard.Config;
import distsys.algo.shard.Parcel;
import distsys.algo.shard.Shards;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong answers to 61-shards. */
@Mutants(value = "61-shards", shows = {"a request that came twice", "shards that move"}, mechanical = false, seeds = 400)
final class ShardsMutants {

    private static final String REPEATED = "A request arrived again much later. Did your group still know that it had been carried out?";
    private static final String FOREVER = "Keep the last number and answer of every client, however many there are and however old it is.";

    private ShardsMutants() {}

    record Content(Map<String, String> data, Map<NodeId, ClientReply> last) {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base implements Shards {
        final int me;
        final Map<Integer, Map<String, String>> data = new TreeMap<>();
        final Map<Integer, Map<NodeId, ClientReply>> last = new TreeMap<>();
        final Map<Integer, Parcel> leaving = new TreeMap<>();
        final Set<Integer> coming = new TreeSet<>();
        Config config = Config.NONE;

        Base(int me) {
            this.me = me;
        }

        @Override public void configure(Config next) {
            for (int shard = 0; shard < Config.SHARDS; shard++) {
                int was = config.owner(shard), will = next.owner(shard);
                if (was == will) continue;
                if (will == me) arrive(shard, was);
                if (was == me) leave(shard, will, next.number());
            }
            config = next;
        }

        void arrive(int shard, int was) {
            if (was == 0) open(shard, new Content(Map.of(), Map.of())); else coming.add(shard);
        }

        void leave(int shard, int will, int number) {
            leaving.put(shard, new Parcel(number, shard, me, will,
                    new Content(Map.copyOf(data.remove(shard)), Map.copyOf(last.remove(shard)))));
        }

        void open(int shard, Content content) {
            data.put(shard, new TreeMap<>(content.data()));
            last.put(shard, new TreeMap<>(content.last()));
        }

        @Override public Answer request(NodeId client, int number, Call what) {
            int shard = Config.shard(what instanceof Get get ? get.key() : what instanceof Put put ? put.key() : ((Append) what).key());
            if (!data.containsKey(shard)) return null;
            ClientReply before = last.get(shard).get(client);
            if (before == null || before.number() < number) {
                last.get(shard).put(client, new ClientReply(number, carryOut(data.get(shard), what)));
            }
            return last.get(shard).get(client).answer();
        }

        static Answer carryOut(Map<String, String> data, Call what) {
            return switch (what) {
                case Put(String key, String value) -> {
                    data.put(key, value);
                    yield new Done();
                }
                case Append(String key, String text) -> {
                    data.merge(key, text, String::concat);
                    yield new Done();
                }
                case Get(String key) -> new Value(data.getOrDefault(key, ""));
            };
        }

        @Override public List<Parcel> parcels() {
            return List.copyOf(leaving.values());
        }

        @Override public boolean receive(Parcel parcel) {
            if (parcel.config() > config.number()) return false;
            if (parcel.config() == config.number() && coming.remove(parcel.shard())) open(parcel.shard(), (Content) parcel.content());
            return true;
        }

        @Override public void delivered(int number, int shard) {
            if (number == config.number()) leaving.remove(shard);
        }

        @Override public boolean isSettled() {
            return coming.isEmpty() && leaving.isEmpty();
        }
    }

    @Mutant(value = "has no table of answers: what arrives twice is carried out twice", fails = "serves", hints = {
            "The request arrived twice. How often was it carried out?",
            "Remember the number and answer of each client's last request, as in lesson 60. If the number comes again, return the answer."})
    static final class HasNoTable extends Base {
        HasNoTable(int me) { super(me); }

        @Override public Answer request(NodeId client, int number, Call what) {
            last.values().forEach(Map::clear);
            return super.request(client, number, what);
        }
    }

    @Mutant(value = "carries out an old request again that arrives after newer ones", fails = "serves", hints = {
            "An old request arrived once more, after a newer one of the same client. What did your group do?",
            "Carry out a request only if its number is greater than that of the client's last request, not just different."})
    static final class RepeatsOld extends Base {
        RepeatsOld(int me) { super(me); }

        @Override public Answer request(NodeId client, int number, Call what) {
            last.values().forEach(table -> table.computeIfPresent(client, (_, before) -> before.number() > number ? null : before));
            return super.request(client, number, what);
        }
    }

    @Mutant(value = "remembers one last request, whichever client it is from", fails = "serves", hints = {
            "Two clients asked. Look at the numbers of their requests.",
            "Each client counts its own requests: keep the last number and answer of every client."})
    static final class ForgetsWhoAsks extends Base {
        ForgetsWhoAsks(int me) { super(me); }

        @Override public Answer request(NodeId client, int number, Call what) {
            return super.request(new NodeId(0, "anyone"), number, what);
        }
    }

    @Mutant(value = "waits for a parcel from no group", fails = "serves", hints = {
            "Which group had this shard before? Who should send a parcel?",
            "If owner(shard) was 0, no parcel will arrive: start with an empty shard."})
    static final class WaitsForNoGroup extends Base {
        WaitsForNoGroup(int me) { super(me); }

        @Override void arrive(int shard, int was) {
            coming.add(shard);
        }
    }

    @Mutant(value = "serves whatever it is asked for", fails = "serves", hints = {
            "Which group has the shard of this key, according to the configuration?",
            "Return null if Config.shard(key) is not one of the shards that you have now."})
    static final class ServesAll extends Base {
        ServesAll(int me) { super(me); }

        @Override public Answer request(NodeId client, int number, Call what) {
            for (int shard = 0; shard < Config.SHARDS; shard++) if (!data.containsKey(shard)) open(shard, new Content(Map.of(), Map.of()));
            return super.request(client, number, what);
        }
    }

    @Mutant(value = "serves a shard until the other group has it", fails = "one", hints = {
            "The old group still answered after the new configuration. Is that answer in the parcel?",
            "Stop serving the shard in configure(…): take its data out, and put it into the parcel."})
    static final class ServesOn extends Base {
        ServesOn(int me) { super(me); }

        @Override void leave(int shard, int will, int number) {
            var content = new Content(Map.copyOf(data.get(shard)), Map.copyOf(last.get(shard)));
            leaving.put(shard, new Parcel(number, shard, me, will, content));
        }

        @Override public void delivered(int number, int shard) {
            if (number == config.number() && leaving.remove(shard) != null) {
                data.remove(shard);
                last.remove(shard);
            }
        }
    }

    @Mutant(value = "serves a new shard immediately, and adds the parcel when it arrives", fails = "one", hints = {
            "The new group answered before the parcel arrived. What could it know by then?",
            "Serve a shard that another group had only once receive(…) has got its parcel."})
    static final class ServesAtOnce extends Base {
        ServesAtOnce(int me) { super(me); }

        @Override void arrive(int shard, int was) {
            open(shard, new Content(Map.of(), Map.of()));
            if (was > 0) coming.add(shard);
        }

        @Override public boolean receive(Parcel parcel) {
            if (parcel.config() == config.number() && coming.remove(parcel.shard())) {
                var content = (Content) parcel.content();
                content.data().forEach((key, value) -> data.get(parcel.shard()).merge(key, value, (mine, theirs) -> theirs + mine));
            }
            return parcel.config() <= config.number();
        }
    }

    @Mutant(value = "leaves the table of answers behind", fails = "once", hints = {
            "A request was answered by the old group, the answer was lost, and the client asked the new group. How can that one know?",
            "Put the last answers to the clients into the parcel, not only the data."})
    static final class NoTableInParcel extends Base {
        NoTableInParcel(int me) { super(me); }

        @Override void open(int shard, Content content) {
            super.open(shard, new Content(content.data(), Map.of()));
        }
    }

    @Mutant(value = "goes on writing into the maps that came in a parcel", fails = "once", hints = {
            "The parcel contains maps. Which group writes into them now?",
            "The parcel may be sent again, so its content must stay as it is. Copy the maps before you write into them."})
    static final class SharesContent extends Base {
        SharesContent(int me) { super(me); }

        @Override void leave(int shard, int will, int number) {
            leaving.put(shard, new Parcel(number, shard, me, will, new Content(data.remove(shard), last.remove(shard))));
        }

        @Override void open(int shard, Content content) {
            boolean isNew = content.data().isEmpty() && content.last().isEmpty();
            data.put(shard, isNew ? new TreeMap<>() : content.data());
            last.put(shard, isNew ? new TreeMap<>() : content.last());
        }
    }

    @Mutant(value = "takes a parcel again that arrives again, over what was written since", fails = "once", hints = {
            "The parcel arrived twice. What was written in between?",
            "Take a parcel only while you wait for its shard. Then return true, but change nothing."})
    static final class TakesAgain extends Base {
        TakesAgain(int me) { super(me); }

        @Override public boolean receive(Parcel parcel) {
            if (parcel.config() != config.number()) return parcel.config() < config.number();
            coming.remove(parcel.shard());
            open(parcel.shard(), (Content) parcel.content());
            return true;
        }
    }

    @Mutant(value = "takes a parcel of an earlier configuration for the one it waits for", fails = "once", hints = {
            "Which configuration does the parcel belong to, and which one is the group in?",
            "Take a parcel only if parcel.config() is the number of your configuration. For an older one return true, and change nothing."})
    static final class TakesOld extends Base {
        TakesOld(int me) { super(me); }

        @Override public boolean receive(Parcel parcel) {
            if (parcel.config() > config.number()) return false;
            if (coming.remove(parcel.shard())) open(parcel.shard(), (Content) parcel.content());
            return true;
        }
    }

    @Mutant(value = "sends each parcel once", fails = "arrives", hints = {
            "The parcel was lost. Which group still has the shard?",
            "Keep each parcel in parcels() until delivered(…) is called for it."})
    static final class SendsOnce extends Base {
        SendsOnce(int me) { super(me); }

        @Override public List<Parcel> parcels() {
            List<Parcel> all = super.parcels();
            leaving.clear();
            return all;
        }
    }

    @Mutant(value = "confirms a parcel that is early, and does not take it", fails = "arrives", hints = {
            "A parcel arrived before the configuration that moves it. Did your group keep it?",
            "Return false for a parcel of a later configuration: it is sent again. true means that its sender may forget it."})
    static final class ConfirmsEarly extends Base {
        ConfirmsEarly(int me) { super(me); }

        @Override public boolean receive(Parcel parcel) {
            super.receive(parcel);
            return true;
        }
    }

    @Mutant(value = "confirms a parcel only the first time", fails = "arrives", hints = {
            "Your group has the parcel, but its true was lost. What does it return when the parcel comes again?",
            "Return true for every parcel that you have already taken, and for older ones."})
    static final class ConfirmsOnce extends Base {
        ConfirmsOnce(int me) { super(me); }

        @Override public boolean receive(Parcel parcel) {
            if (parcel.config() != config.number() || !coming.remove(parcel.shard())) return false;
            open(parcel.shard(), (Content) parcel.content());
            return true;
        }
    }

    @Mutant(value = "forgets a parcel when an older one for the same shard is confirmed", fails = "arrives", hints = {
            "delivered(…) was called late. Which parcel was it about, and which one did your group forget?",
            "Compare the number in delivered(…) with that of the parcel before you remove it."})
    static final class ForgetsTooMuch extends Base {
        ForgetsTooMuch(int me) { super(me); }

        @Override public void delivered(int number, int shard) {
            leaving.remove(shard);
        }
    }

    @Mutant(value = "goes on to the next configuration before its own shards have arrived", fails = "arrives", hints = {
            "A shard was still on its way to your group when the next configuration came. What became of it?",
            "isSettled() is true only if no shard is coming any more."})
    static final class Hasty extends Base {
        Hasty(int me) { super(me); }

        @Override public boolean isSettled() {
            return leaving.isEmpty();
        }

        @Override void leave(int shard, int will, int number) {
            if (data.containsKey(shard)) super.leave(shard, will, number);
        }
    }

    @Mutant(value = "carries out every copy of a Put", fails = "serves", hints = {
            "An old request arrived once more, after other writes to its key. What did your group do?",
            "A late copy of a Put overwrites what was written since. Skip repeats of a Put as you do those of an Append."})
    static final class RepeatsPuts extends Base {
        RepeatsPuts(int me) { super(me); }

        @Override public Answer request(NodeId client, int number, Call what) {
            Answer answer = super.request(client, number, what);
            return answer != null && what instanceof Put put ? carryOut(data.get(Config.shard(put.key())), put) : answer;
        }
    }

    @Mutant(value = "starts with empty shards only in configuration 1", fails = "serves", hints = {
            "Which group had this shard before? Who should send a parcel?",
            "If owner(shard) was 0, no parcel will arrive: start with an empty shard."})
    static final class StartsOnlyOnce extends Base {
        StartsOnlyOnce(int me) { super(me); }

        @Override void arrive(int shard, int was) {
            if (config.number() == 0) super.arrive(shard, was); else coming.add(shard);
        }
    }

    @Mutant(value = "hands over the numbers of the last requests, but not their answers", fails = "once", hints = {
            "The old group had answered this request. What does the new group know about that answer?",
            "A client's last request may have been a Get. Put the answer into the parcel, not only the number."})
    static final class OnlyNumbersInParcel extends Base {
        OnlyNumbersInParcel(int me) { super(me); }

        @Override void open(int shard, Content content) {
            super.open(shard, content);
            last.get(shard).replaceAll((_, reply) -> new ClientReply(reply.number(), new Done()));
        }
    }

    @Mutant(value = "clears its table of answers after a hundred configurations", fails = "once", hints = {REPEATED, FOREVER})
    static final class ClearsItsTable extends Base {
        ClearsItsTable(int me) { super(me); }

        @Override void open(int shard, Content content) {
            super.open(shard, config.number() == 102 ? new Content(content.data(), Map.of()) : content);
        }
    }

    @Mutant(value = "keeps the last answers of only a thousand clients", fails = "once", hints = {REPEATED, FOREVER})
    static final class AThousandClients extends Base {
        AThousandClients(int me) { super(me); }

        @Override void open(int shard, Content content) {
            var table = new TreeMap<>(content.last());
            while (table.size() > 1_000) table.pollLastEntry();
            super.open(shard, new Content(content.data(), table));
        }
    }

    @Mutant(value = "keeps the number of a request in 16 bits", fails = "once", hints = {
            "Look at the numbers of the requests in this run. What does your code assume about them?",
            "The number of a request can be large. Keep it as an int, and compare int values."})
    static final class ShortNumbers extends Base {
        ShortNumbers(int me) { super(me); }

        @Override public Answer request(NodeId client, int number, Call what) {
            return super.request(client, (short) number, what);
        }
    }

    @Mutant(value = "gives a parcel up after a thousand tries", fails = "arrives", hints = {
            "The parcel was lost. Which group still has the shard?",
            "Keep each parcel in parcels() until delivered(…) is called for it."})
    static final class GivesUp extends Base {
        private int tries;

        GivesUp(int me) { super(me); }

        @Override public List<Parcel> parcels() {
            tries = leaving.isEmpty() ? 0 : tries + 1;
            if (tries > 1_000) leaving.clear();
            return super.parcels();
        }
    }

    @Mutant(value = "compares the numbers of configurations as objects", fails = "arrives", hints = {
            "Look at the numbers of the configuration and of the groups. How does your code compare them?",
            "== between two Integer objects is reliable only up to 127. Compare int values, or use equals(…)."})
    static final class ComparesBoxes extends Base {
        ComparesBoxes(int me) { super(me); }

        @SuppressWarnings("NumberEquality")
        @Override public void delivered(int number, int shard) {
            Integer theirs = number, mine = config.number();
            if (theirs == mine) leaving.remove(shard);
        }
    }

    @Right("keeps early parcels, and goes on to the next configuration while its own parcels are still on their way")
    static final class GoesAhead extends Base {
        private final List<Parcel> early = new ArrayList<>(), sent = new ArrayList<>();

        GoesAhead(int me) { super(me); }

        @Override public void configure(Config next) {
            super.configure(next);
            sent.addAll(leaving.values());
            leaving.clear();
            early.removeIf(super::receive);
        }

        @Override public List<Parcel> parcels() {
            return List.copyOf(sent);
        }

        @Override public boolean receive(Parcel parcel) {
            if (!super.receive(parcel)) early.add(parcel);
            return true;
        }

        @Override public void delivered(int number, int shard) {
            sent.removeIf(parcel -> parcel.config() == number && parcel.shard() == shard);
        }
    }
}
