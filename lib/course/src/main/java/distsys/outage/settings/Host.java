package distsys.outage.settings;

import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.settings.Packet.Hello;
import distsys.outage.settings.Packet.Route;
import distsys.outage.settings.Variant.Trigger;
import java.util.List;
import java.util.stream.IntStream;

/** The machine under a {@link Server}: its connection to a switch, and its firewall. Both are set up afresh when it starts. */
abstract class Host extends Service {

    static final int SERVERS = 3;
    private static final int OLD_POLICY = 87, NEW_POLICY = 88, NONE = -1;
    private static final long RESTART = 8_000;

    private enum Timer { LOAD_POLICY }

    final transient int rank;
    final transient List<Integer> others;
    private final transient Variant variant;
    /** The switch through which each server receives, as far as this one knows. */
    private final transient int[] via;
    private transient int drained = NONE, policy = OLD_POLICY, published = NEW_POLICY;

    Host(Site<?> site, Variant variant, int rank) {
        super(site);
        this.variant = variant;
        this.rank = rank;
        others = IntStream.range(0, SERVERS).filter(server -> server != rank).boxed().toList();
        via = IntStream.range(0, SERVERS).map(variant::usualSwitch).toArray();
    }

    static String nameOf(int rank) {
        return "kv-" + (rank + 1);
    }

    /** Gets timers, users' requests, and the packets that pass the firewall. */
    abstract void deliver(NodeId from, Object message);

    @Override protected void begin() {
        via[rank] = drained == NONE ? variant.usualSwitch(rank) : 1 - drained;
        note("INFO connected to " + Switch.nameOf(via[rank]));
        if (time() > 0) {
            loadPolicy();
            for (int other : others) transmit(new Hello(to(other)));
        } else if (variant.trigger() == Trigger.FIREWALL) {
            if (rank == variant.victim()) after(seconds(variant.second()), Timer.LOAD_POLICY);
        } else if (rank == variant.decoy()) {
            after(seconds(variant.second() - 9), Timer.LOAD_POLICY);
        }
    }

    private void loadPolicy() {
        policy = published;
        note("INFO loaded firewall policy " + policy);
    }

    final Route to(int server) {
        return new Route(rank, server, via[rank]);
    }

    final void transmit(Packet packet) {
        send(node(Switch.nameOf(via[packet.route().to()])), packet);
    }

    @Override protected final void handle(NodeId from, Object message) {
        if (message instanceof Packet packet) {
            if (policy == NEW_POLICY && variant.strikes(Trigger.FIREWALL, time())) return;
            measure("received", name(), 1);
            via[packet.route().from()] = packet.route().replyVia();
        }
        if (message == Timer.LOAD_POLICY) loadPolicy();
        else deliver(from, message);
    }

    @Override protected void gauges() {
        measure("received", name(), 0);
    }

    @Override protected void obey(Action action) {
        if (action.is("restart", name())) reboot(RESTART);
        if (action.is("rollback", "firewall")) published = OLD_POLICY;
        if (action.is("undrain", "")) drained = NONE;
        if (action.verb().equals("drain")) drained = action.target().equals(Switch.nameOf(0)) ? 0 : 1;
    }
}
