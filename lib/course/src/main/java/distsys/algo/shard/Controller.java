package distsys.algo.shard;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Says which groups there are, has the shards divided among them, and tells the groups. */
public final class Controller extends Node<Object> {

    /** From this time on there are these groups. */
    public record Change(Duration at, Set<Integer> groups) {
        public Change {
            groups = Collections.unmodifiableSet(new TreeSet<>(groups));           // a balance may go through them, in one order
        }
    }

    private record Tick() {}

    private final Layout layout;
    private final transient Balance balance;
    private final List<Change> changes;
    private final List<Config> configs = new ArrayList<>(List.of(Config.NONE));

    /** @param changes in the order in which they happen */
    public Controller(Layout layout, Balance balance, List<Change> changes) {
        this.layout = layout;
        this.balance = balance;
        this.changes = List.copyOf(changes);
    }

    /** All configurations so far, from that before the first group on. */
    public List<Config> configs() {
        return List.copyOf(configs);
    }

    @Override protected void start() {
        for (Change change : changes) after(change.at(), change);
        after(ms(20), new Tick());
    }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Change(Duration _, Set<Integer> groups) -> {
                Config last = configs.getLast();
                configs.add(new Config(last.number() + 1, balance.assign(last.owner(), groups)));
            }
            case Tick() -> {
                for (int group = 1; group <= layout.groups(); group++) {
                    for (NodeId server : layout.servers(group, members())) send(server, new Office.Latest(configs.getLast().number()));
                }
                after(ms(50), new Tick());
            }
            case Office.Which(int number) -> send(from, configs.get(number));
            default -> { }
        }
    }
}
