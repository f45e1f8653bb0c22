package distsys.algo.shard;

import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.ClientReply;
import distsys.algo.replica.Calls.ClientRequest;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** What a server does around its {@link Shards}: it makes commands of messages, and sends what comes of them. */
final class Office {

    /** A client's request, as the servers agree on it. */
    record Wanted(NodeId client, int number, Call what) {}

    /** There is a configuration with this number. The controller says so all the time, and so keeps the groups going. */
    record Latest(int number) {}

    /** Which configuration has this number? */
    record Which(int number) {}

    /** A parcel has arrived. */
    record Taken(int config, int shard) {}

    private final Layout layout;
    private final Shards shards;
    private final List<NodeId> members;
    private final BiConsumer<NodeId, Object> send;
    private final Supplier<Duration> now;
    private final int group;
    private final List<Served> served = new ArrayList<>();
    private Config config = Config.NONE;

    Office(int group, Layout layout, Shards shards, List<NodeId> members, BiConsumer<NodeId, Object> send, Supplier<Duration> now) {
        this.group = group;
        this.layout = layout;
        this.shards = shards;
        this.members = members;
        this.send = send;
        this.now = now;
    }

    /** What the servers must agree on because of this message; null if nothing. */
    Object command(NodeId from, Object message) {
        return switch (message) {
            case ClientRequest(int number, Call what) -> new Wanted(from, number, what);
            case Config next when next.number() == config.number() + 1 && shards.isSettled() -> next;
            case Parcel parcel -> parcel;
            case Taken taken -> taken;
            case Latest(int number) -> {
                if (number > config.number()) send.accept(from, new Which(config.number() + 1));
                for (Parcel p : List.copyOf(shards.parcels())) for (NodeId server : layout.servers(p.to(), members)) send.accept(server, p);
                yield null;
            }
            default -> null;
        };
    }

    /** The servers have agreed on this. */
    void apply(Object command) {
        switch (command) {
            case Wanted(NodeId client, int number, Call what) -> {
                Answer answer = shards.request(client, number, what);
                if (answer != null) served.add(new Served(now.get(), Config.shard(key(what)), group, config.number()));
                send.accept(client, answer == null ? new NotHere(number, config) : new ClientReply(number, answer));
            }
            case Config next when next.number() == config.number() + 1 && shards.isSettled() -> {
                config = next;
                shards.configure(next);
            }
            case Parcel p -> {
                if (!shards.receive(p)) return;
                for (NodeId server : layout.servers(p.from(), members)) send.accept(server, new Taken(p.config(), p.shard()));
            }
            case Taken(int number, int shard) -> shards.delivered(number, shard);
            default -> { }                                                  // a configuration that came twice
        }
    }

    /** Which of its requests this group has answered. */
    List<Served> served() {
        return List.copyOf(served);
    }

    static String key(Call what) {
        return switch (what) {
            case distsys.algo.replica.Calls.Put put -> put.key();
            case distsys.algo.replica.Calls.Append append -> append.key();
            case distsys.algo.replica.Calls.Get get -> get.key();
        };
    }
}
