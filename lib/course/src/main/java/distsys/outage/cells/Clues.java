package distsys.outage.cells;

import distsys.outage.Counter;
import distsys.outage.RoutineLog;
import distsys.outage.cells.Variant.Weakness;
import java.util.List;

/** The evidence that rules out each wrong answer, and the routine log lines around it. */
final class Clues {

    static final List<RoutineLog> ROUTINE = List.of(
            new RoutineLog("meta", 3, List.of(Counter.GC_SECONDS, Counter.LINK_DOWN_SECONDS),
                    "INFO minor GC took # ms", "INFO membership snapshot saved in # ms", "INFO disk check passed in # ms"),
            new RoutineLog("s", 1, List.of(),
                    "INFO compaction finished: # files merged", "INFO scrubbed # blocks, all intact", "INFO minor GC took # ms",
                    "INFO expired # tombstones"));

    private Clues() {}

    static String against(Variant variant, String key) {
        String meta = "meta-" + variant.cell();
        return switch (key) {
            case "deployment" -> "Release 412 was 25 minutes old, and no storage server logged a restart before the alert.";
            case "disk" -> "No disk error was logged, and " + meta + " went back to work on its own after " + variant.seconds() + " s.";
            case "gc" -> "Both metadata services stalled together. In their logged totals, link_down rose by " + variant.seconds() + " s, "
                    + "and gc did not move.";
            case "network" -> "Only " + meta + " stalled. In its logged totals, gc rose by " + variant.seconds() + " s, and link_down did "
                    + "not move.";
            case "traffic", "users" -> "The request numbers in the traces rise by two per second in each cell throughout. Only renewals "
                    + "multiplied, and servers send those.";
            case "clocks" -> "The ntp lines in the log show offsets of less than a millisecond.";
            case "connections" -> "No trace shows a renewal that could not get a connection. Renewals reached the queue of " + meta + " "
                    + "and waited there.";
            case "host" -> variant.weakness() == Weakness.LISTS
                    ? "The traces show both services taking 1 ms per kB. The difference was that " + meta + " sent 200 kB instead of 50."
                    : "Before the alert, “Processor time per renewal” was about 50 ms on both metadata services.";
            case "lists" -> "The renewal traces show responses of 50 kB in both cells.";
            case "timeout" -> "The servers' warnings show that they waited a full second, at least five times as long as the work for a "
                    + "renewal.";
            case "crashes" -> "No storage server logged a restart before the alert. The traces show them running, and refusing users for "
                    + "lack of a lease.";
            case "exhaustion" -> "There was no time to spare: " + meta + " answered renewals as fast as it could, and its queue still "
                    + "stayed long.";
            case "retries" -> "The queue of " + meta + " was almost empty at the alert. The traces show renewals being dropped before "
                    + "they reached it.";
            case "trigger" -> "The stall ended after " + variant.seconds() + " s. From then on, the totals that " + meta + " logged stood "
                    + "still, and it answered some renewals again.";
            default -> throw new IllegalArgumentException("there is no option " + key);
        };
    }
}
