package distsys.algo.shard;

import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.Append;
import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.ClientReply;
import distsys.algo.replica.Calls.ClientRequest;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Value;
import distsys.algo.replica.Replica.NotLeader;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * Writes 1, 2, 3, … behind each other into a key of its own, one after the other, and reads it when {@code last} is written. It asks the
 * group that has the key as far as it knows, one server after the other, always under the same number, until one answers.
 */
public final class Buyer extends Node<Object> implements ClientNode {

    private record Next() {}
    private record Again(int number) {}

    private final Layout layout;
    private final String key;
    private final int last;
    private final Duration pause;
    private Config config = Config.NONE;
    private Call asked;
    private int number, tries;
    private String read;

    /**
     * @param last  how many numbers it writes
     * @param pause on average, before each
     */
    public Buyer(Layout layout, String key, int last, Duration pause) {
        this.layout = layout;
        this.key = key;
        this.last = last;
        this.pause = pause;
    }

    /** How many of its requests were answered. */
    public int answered() {
        return asked == null ? number : number - 1;
    }

    /** What its key had in the end; null if that was not answered. */
    public String read() {
        return read;
    }

    /** What its key must have in the end. */
    public String expected() {
        var all = new StringBuilder();
        for (int i = 1; i <= last; i++) all.append(i).append(' ');
        return all.toString();
    }

    @Override protected void start() {
        after(ms(100).plus(random().exponential(pause)), new Next());
    }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Next() -> {
                number++;
                asked = number > last ? new Get(key) : new Append(key, number + " ");
                ask();
            }
            case Again(int which) when asked != null && which == number -> {
                tries++;
                ask();
            }
            case ClientReply(int which, Answer answer) when asked != null && which == number -> {
                asked = null;
                cancel(new Again(number));
                if (answer instanceof Value(String value)) read = value;
                if (number <= last) after(pause.isZero() ? pause : random().exponential(pause), new Next());
            }
            case NotHere(int which, Config theirs) when asked != null && which == number -> {
                if (theirs.number() > config.number()) config = theirs;
                after(ms(15), new Again(number));
            }
            case NotLeader(int which) when asked != null && which == number -> after(ms(5), new Again(number));
            default -> { }                                                  // the answer to a request that was sent again
        }
    }

    private void ask() {
        int group = config.owner(Config.shard(key));
        List<NodeId> servers = layout.servers(group == 0 ? 1 : group, members());
        send(servers.get(tries % servers.size()), new ClientRequest(number, asked));
        after(ms(150), new Again(number));
    }
}
