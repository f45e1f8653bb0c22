package distsys.outage.chat;

import distsys.outage.Counter;
import distsys.outage.RoutineLog;
import distsys.outage.chat.Variant.Weakness;
import java.util.List;

/** The evidence that rules out each wrong answer, and the routine log lines around it. */
final class Clues {

    static final List<RoutineLog> ROUTINE = List.of(
            new RoutineLog("cache", 2, List.of(Counter.RECEIVE_ERRORS),
                    "INFO slab statistics collected in # ms", "INFO expiry sweep took # ms"),
            new RoutineLog("db", 3, List.of(),
                    "INFO checkpoint wrote # pages", "INFO table statistics refreshed in # ms", "INFO deadlock check: none found"),
            new RoutineLog("web", 4, List.of(),
                    "INFO served # static files", "INFO emoji index refreshed in # ms", "INFO closed # idle connections"),
            new RoutineLog("manager", 2, List.of(),
                    "INFO service catalogue saved in # ms"));

    private Clues() {}

    static String against(Variant variant, String key) {
        String cache = Cache.nameOf(variant.cache());
        boolean isSpare = variant.weakness() == Weakness.SPARE;
        return switch (key) {
            case "power" -> "While its heartbeats were missing, " + cache + " kept logging and reporting metrics, so its host had power.";
            case "release" -> "Release 207 was 40 minutes old. The hit rate stayed high until the manager moved " + cache + ", and one "
                    + "cache stayed full.";
            case "rollout", "scan" -> "The log shows the " + key + " only on database hosts. It was the " + variant.job().key + " that "
                    + "reached " + cache + " just before its heartbeats stopped.";
            case "traffic", "retries" -> "The “received” line of “Start-ups per second” stayed flat, at just over three.";
            case "expiry" -> "Until the alert, one cache stayed almost full. The other two emptied all at once, when the manager moved "
                    + "them.";
            case "scatter" -> "In the traces, the shards' queries add up to the number of channels that the caches missed, not to three "
                    + "times that number.";
            case "shard" -> "Before the alert, “Database time per channel queried” was the same on all three shards.";
            case "skew" -> variant.weakness() == Weakness.SHARD
                    ? "The traces show similar numbers of channels going to each shard. One shard took three times as long per channel."
                    : "“Database utilization” was similar on all three shards.";
            case "spare", "heartbeats" -> "The traces show all three caches answering promptly, and start-ups waiting for the database. "
                    + "No cache's total of receive_errors rose.";
            case "evictions" -> "At the alert, the chart of the caches showed that the two that were moved were far from full.";
            case "locks" -> isSpare
                    ? "The failed traces timed out waiting for " + cache + ", before any query was sent."
                    : "The database had no time to spare: utilization reached 100%, while the time per channel did not change.";
            case "misses" -> "“Database utilization” was well below 100%. The failed traces timed out waiting for " + cache + ", not for "
                    + "the database.";
            default -> throw new IllegalArgumentException("there is no option " + key);
        };
    }
}
