package distsys.outage.chat;

import distsys.model.NodeId;
import distsys.outage.Site;
import distsys.outage.Users;
import java.util.List;
import java.util.stream.IntStream;

/** People who open the app. They check what they get, so no software can pass off an incomplete response as a success. */
final class Clients extends Users {

    static final String NAME = "users";
    /** One for each pair of a cache and a shard. With so few users, an uneven spread would decide outcomes by luck. */
    private static final int CHANNELS = Cache.COUNT * Shard.COUNT;

    Clients(Site<?> site) {
        super(site, 300, Web.TIMEOUT + 100);
    }

    @Override protected void issue(int request) {
        List<Integer> channels = IntStream.range(0, CHANNELS).mapToObj(i -> i + CHANNELS * random().nextInt(Channel.COUNT / CHANNELS))
                .toList();
        send(node(Web.NAME), new Web.Open(request, channels));
    }

    @Override protected void hear(NodeId from, Object message) {
        if (message instanceof Web.Failed(int request, int status)) finish(request, false, "error " + status);
        if (message instanceof Web.Loaded(int request, List<Channel> channels)) {
            boolean isComplete = channels.stream().filter(channel -> channel.members() == Channel.EVERYONE).count() == CHANNELS;
            if (!isComplete) tally().breach("The app loaded with channels or members missing.");
            finish(request, isComplete, isComplete ? "ok" : "incomplete");
        }
    }
}
