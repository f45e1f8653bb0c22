package distsys.algo.oncall;

import java.util.List;

/** The code of the website. The manager, the web server and each database server have their own instance. Times are in milliseconds. */
public interface WebsiteSoftware extends Handover {

    /** A replica's latest heartbeat. Its region is "east", where the web server is, or "west". {@code writes} is its log's length. */
    record Replica(String name, String region, int writes, boolean isInMaintenance) {}

    /** Manager: whether to replace the primary. It asks once per second for as long as the primary is silent. */
    default boolean isDead(long silence) {
        return silence > 3_000;
    }

    /** Manager: the name of the replica to promote, or "" to wait. The list has those that it can reach, with the east first. */
    default String successor(List<Replica> reachable) {
        Replica best = null;
        for (Replica one : reachable) {
            if (!one.isInMaintenance() && (best == null || one.writes() > best.writes())) best = one;
        }
        return best == null ? "" : best.name();
    }

    /** Primary: how many replicas must have a write before it is acknowledged. With 0, the log is shipped once per second. */
    default int copies() {
        return 0;
    }

    /** Replica whose log has diverged: whether to have the primary repeat the {@code stranded} writes, which the primary lacks. */
    default boolean replays(int stranded) {
        return false;
    }

    /** Replica whose log has diverged: whether to drop the part that differs, with any stranded writes, and resume replication. */
    default boolean discards(int stranded) {
        return false;
    }

    /** Web server: how many of a page's queries to send per round trip. */
    default int batch(int queries) {
        return 1;
    }

    /** Web server: how long it works on a page before it gives up. */
    default long deadline() {
        return 400;
    }

    /** Web server: whether to tell the user that the post is saved. {@code isCommitted} is whether the primary has acknowledged it. */
    default boolean reportsSaved(boolean isCommitted) {
        return isCommitted;
    }
}
