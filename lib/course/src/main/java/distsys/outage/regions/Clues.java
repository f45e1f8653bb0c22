package distsys.outage.regions;

import distsys.outage.Counter;
import distsys.outage.RoutineLog;
import distsys.outage.regions.Variant.Weakness;
import java.util.List;

/** The evidence that rules out each wrong answer, and the routine log lines around it. */
final class Clues {

    static final List<RoutineLog> ROUTINE = List.of(
            new RoutineLog("east", 3, List.of(Counter.LINK_DOWN_SECONDS, Counter.FROZEN_SECONDS),
                    "INFO checkpoint wrote # pages", "INFO purged # old row versions", "INFO table statistics refreshed in # ms"),
            new RoutineLog("west", 3, List.of(Counter.LINK_DOWN_SECONDS, Counter.FROZEN_SECONDS),
                    "INFO checkpoint wrote # pages", "INFO purged # old row versions", "INFO table statistics refreshed in # ms"),
            new RoutineLog("web", 5, List.of(),
                    "INFO served # static files", "INFO expired # sessions", "INFO template cache refreshed in # ms"),
            new RoutineLog("manager", 3, List.of(),
                    "INFO topology saved in # ms"));

    private Clues() {}

    static String against(Variant variant, String key) {
        String first = variant.first(), standby = variant.standby();
        String instead = switch (variant.trigger()) {
            case CRASH -> "It logged “started” when it came back";
            case FREEZE -> "Its total for frozen rose by " + variant.seconds() + " s";
            case NETWORK -> "Its total for link_down rose by " + variant.seconds() + " s";
        };
        return switch (key) {
            case "crash" -> "Before the alert, " + first + " logged no restart. " + instead + ".";
            case "freeze" -> "In the totals that " + first + " logged, frozen did not move. " + instead + ".";
            case "network" -> "In the totals that " + first + " logged, link_down did not move. " + instead + ".";
            case "deployment" -> "Release 977 was 40 minutes old, and web logged no restart before the alert.";
            case "traffic", "retries" -> "The request numbers in the traces rise at the same rate before and after the failover.";
            case "index" -> "The slow queries ran on west, not on " + standby + ", and the traces show them examining only 12 rows.";
            case "lag" -> "Before the failover, the chart of writes that a replica lacks shows " + standby + " level with west.";
            case "link" -> "At the failover, the manager logged a current status for " + standby + ". Only " + first + " had missed its "
                    + "heartbeats.";
            case "maintenance" -> variant.weakness() == Weakness.LINK
                    ? "The manager logged no mode for " + standby + " at the failover: it had no heartbeat from either eastern server."
                    : "At the failover, the manager logged mode=1 for " + standby + ", which its config line defines as in service.";
            case "release" -> "The traces show 3 to 10 queries per page throughout. What rose was the time per query.";
            case "distance" -> "The new primary, " + standby + ", was in the east, like the web server. The traces show the time being "
                    + "spent inside the database.";
            case "flapping" -> "The manager logged only one promotion before the alert.";
            case "scans" -> "The traces show queries examining 12 rows both before and after the failover.";
            case "workers" -> "In the traces, web sends a page's first query as soon as the page arrives. The wait is in “Response time "
                    + "per query”.";
            default -> throw new IllegalArgumentException("there is no option " + key);
        };
    }
}
