package distsys.exercise.failover;

import distsys.algo.failover.Server.Beat;
import distsys.algo.failover.Server.Fence;
import distsys.algo.failover.Server.Fenced;
import distsys.algo.failover.Server.Promote;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;

/** A server without a log: it draws its ends, its silences, and the fate of its replies. */
final class StandInServer extends Node<Object> {

    /**
     * The probabilities of trouble in one run.
     *
     * @param silence that a backup falls silent after a heartbeat; a primary often does anyway
     * @param loss    that a fence gets no reply
     * @param delay   that a reply is late
     * @param calm    from then on nothing is lost or late
     * @param victim  is gone for good from then on; null if no server is
     */
    record Habits(double silence, double loss, double delay, Duration calm, NodeId victim) {}

    private record Tick() {}

    private static final double PRIMARY_SILENCE = 0.3;
    /** In milliseconds. The shortest kind may stay within PATIENCE. */
    private static final List<Integer> LONGEST_SILENCES = List.of(300, 600, 1_200);

    private final transient Habits habits;
    /** The pictures read these three, as they do a real server's. */
    private int epoch = 1, followed = 1;
    private boolean primary = id().index() == 1;
    private int end;
    private Duration silentUntil = Duration.ZERO;
    /** Whether the silence also stops fences, and not only heartbeats. */
    private boolean isCutOff;

    StandInServer(Habits habits) {
        this.habits = habits;
    }

    @Override protected void start() {
        after(random().delay(ms(1), ms(50)), new Tick());
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Tick tick -> {
                if (!isGone()) after(ms(50), tick);
                if (!isSilent()) beat();
            }
            case Fence fence -> {
                if (!(isSilent() && isCutOff) && !isGone() && obeys(fence.epoch())) reply();
            }
            case Fenced late when from.equals(id()) -> tell(late);
            case Promote promote -> {
                if (!obeys(promote.epoch())) return;
                primary = true;
                followed = epoch;
            }
            default -> { }
        }
    }

    private void beat() {
        tell(new Beat());
        if (!happens(primary ? PRIMARY_SILENCE : habits.silence())) return;
        silentUntil = now().plus(random().delay(ms(200), ms(random().pick(LONGEST_SILENCES))));
        isCutOff = random().chance(0.7);
    }

    private void reply() {
        if (happens(habits.loss())) return;
        var reply = new Fenced(epoch, end);
        if (!happens(habits.delay())) tell(reply);
        else after(random().delay(ms(50), ms(Service.SLOWEST_REPLY)), reply);
    }

    /** A log stops growing when its server is fenced, and no backup is ahead of its primary. */
    private boolean obeys(int heard) {
        if (heard > epoch) {
            end = 10 * heard + (primary ? 3 : random().nextInt(4));
            epoch = heard;
            primary = false;
        }
        return heard == epoch;
    }

    private boolean isCalm() {
        return now().compareTo(habits.calm()) >= 0;
    }

    private boolean isGone() {
        return isCalm() && id().equals(habits.victim());
    }

    private boolean isSilent() {
        return isCalm() ? isGone() : now().compareTo(silentUntil) < 0;
    }

    private boolean happens(double probability) {
        return !isCalm() && random().chance(probability);
    }

    private void tell(Object message) {
        send(members().getFirst(), message);
    }
}
