package distsys.outage.settings;

import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.settings.Variant.Trigger;

/** Forwards the servers' packets. It also carries a backup, which comes in bursts that the packets must wait behind. */
final class Switch extends Service {

    /** A burst begins once per cycle. */
    private static final long CYCLE = 2_300, SMALL_BURST = 30, LARGE_BURST = 1_000;
    /** The scheduler starts a cancelled backup again after this long. */
    private static final long RETRY = 5_000;

    /** The number keeps the timers of equal packets apart. */
    private record Queued(int number, Packet packet) {}
    private enum Timer { SELF_TEST, RETRY_BACKUP }

    private final transient Variant variant;
    private final transient int rank;
    /** How many halves of the backup pass through here. */
    private transient int halves = 1;
    private transient int queued;
    private transient boolean isBackupCancelled, isSchedulerPaused;
    private int dropped;

    Switch(Site<?> site, Variant variant, int rank) {
        super(site);
        this.variant = variant;
        this.rank = rank;
    }

    static String nameOf(int rank) {
        return "sw-" + (char) ('a' + rank);
    }

    @Override protected void begin() {
        after(seconds(50 + rank), Timer.SELF_TEST);
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case Packet packet -> admit(packet);
            case Queued(_, Packet packet) -> forward(packet);
            case Timer.RETRY_BACKUP -> retryBackup();
            default -> note("INFO self-test passed: all links up" + (variant.decoy() % 2 == rank ? ", fan 2 running fast" : ""));
        }
    }

    private void retryBackup() {
        if (isSchedulerPaused) return;
        isBackupCancelled = false;
        if (halves > 0) note("INFO new connection from the backup job");
    }

    private void admit(Packet packet) {
        measure("packets", name() + " in", 1);
        int to = packet.route().to();
        if (isSaturated() || variant.strikes(Trigger.SWITCH, time()) && to == variant.victim() && rank == variant.usualSwitch(to)) {
            dropped++;
            return;
        }
        long wait = restOfBurst();
        measure("delay", name(), wait);
        if (wait == 0) forward(packet);
        else after(ms(wait), new Queued(queued++, packet));
    }

    /** A large backup needs both switches. If one has to carry it all, its queue never has room. */
    private boolean isSaturated() {
        return halves == 2 && !isBackupCancelled && variant.strikes(Trigger.BACKUP, time());
    }

    private long restOfBurst() {
        long elapsed = time() - 1_000L * variant.second();
        if (elapsed < 0 || isBackupCancelled) return 0;
        return Math.max(0, halves * (variant.strikes(Trigger.BACKUP, time()) ? LARGE_BURST : SMALL_BURST) - elapsed % CYCLE);
    }

    private void forward(Packet packet) {
        measure("packets", name() + " out", 1);
        send(node(Host.nameOf(packet.route().to())), packet);
    }

    @Override protected void gauges() {
        measure("packets", name() + " in", 0);
        measure("packets", name() + " out", 0);
        measure("delay", name(), isSaturated() ? CYCLE : 0);
        if (isSaturated()) note("WARN queue full; discarding packets");
    }

    @Override protected void obey(Action action) {
        switch (action.verb()) {
            case "drain" -> halves = action.target().equals(name()) ? 0 : 2;
            case "undrain" -> halves = 1;
            case "pause-scheduler" -> isSchedulerPaused = true;
            case "cancel-backup" -> {
                isBackupCancelled = true;
                after(ms(RETRY), Timer.RETRY_BACKUP);
            }
            default -> { }
        }
    }
}
