// Only records each server's latest reply, and decides in look(). It keeps a deadline, and repeats its promotion.
import distsys.algo.failover.Controller;

class DecidesInLook extends Controller {
    final int[] epochs = new int[3], ends = new int[3];
    java.time.Duration deadline = PATIENCE;
    int primary;
    int leading = 1;   // the primary's epoch
    int target = 1;    // greater than that during a failover

    @Override protected void alive(NodeId server) {
        if (servers().indexOf(server) == primary) deadline = now().plus(PATIENCE);
    }

    @Override protected void look() {
        if (target == leading && now().compareTo(deadline) > 0) target++;
        if (target > leading) failOver((primary + 1) % 3, (primary + 2) % 3);
        if (target == leading && leading > 1) promote(servers().get(primary), leading);
    }

    void failOver(int one, int other) {
        if (epochs[one] == target && epochs[other] == target) {
            primary = ends[one] >= ends[other] ? one : other;
            leading = target;
            deadline = now().plus(PATIENCE);
        } else {
            fence(servers().get(one), target);
            fence(servers().get(other), target);
        }
    }

    @Override protected void fenced(NodeId server, int of, int end) {
        int index = servers().indexOf(server);
        if (of > epochs[index]) {
            epochs[index] = of;
            ends[index] = end;
        }
    }
}
