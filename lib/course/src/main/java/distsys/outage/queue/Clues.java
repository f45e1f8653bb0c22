package distsys.outage.queue;

import distsys.outage.queue.Variant.Trigger;

/** The evidence that rules out each wrong answer. */
final class Clues {

    private Clues() {}

    static String against(Variant variant, String key) {
        String odd = variant.odd(), stopped = String.join(" and ", variant.victims());
        String reason = variant.trigger() == Trigger.DISK ? "an I/O error" : variant.trigger() == Trigger.POWER ? "no input voltage"
                : "a kernel panic";
        return switch (key) {
            case "deployment" -> "The shop's release was 20 minutes old. Before the alert, only " + stopped + " logged a restart.";
            case "disk", "kernel", "power" -> "The log gives another reason why " + stopped + " stopped: " + reason + ".";
            case "network" -> "A partition restarts nothing, but the log shows that " + stopped + " restarted, and gives the reason: "
                    + reason + ".";
            case "checksums" -> "The orders in the error from " + odd + " have ordinary numbers. The other two logs became shorter, not "
                    + "garbled.";
            case "quorum" -> "The traces of confirmed orders show a follower writing each one before the confirmation.";
            case "retention" -> variant.trigger() == Trigger.DISK
                    ? "“Entries in the log” never fell before the alert."
                    : "The logs shrank only at the restart, and still agreed on their oldest entries.";
            case "sync" -> "That risk existed, but nothing in memory was lost: “Entries in the log” did not fall when " + odd + " "
                    + "restarted.";
            case "votes" -> "Until the alert, every follower's log named log-1 as the leader.";
            case "cache" -> "The traces show failed lookups reaching a replica, which answered “not found”.";
            case "crashes" -> "No replica logged more than one restart before the alert.";
            case "follower" -> "The leader did not have every order: its line in “Entries in the log” fell when it restarted.";
            case "leader" -> "Until the alert, “Lookups that found nothing” stayed at zero for log-1. It rose only for " + odd + ".";
            case "overload" -> "The traces show lookups failing within milliseconds with error 404. The replicas answered, but lacked the "
                    + "order.";
            default -> throw new IllegalArgumentException("there is no option " + key);
        };
    }
}
