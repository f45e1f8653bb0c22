package distsys.outage.endpoint;

import distsys.outage.Counter;
import distsys.outage.RoutineLog;
import distsys.outage.endpoint.Variant.Trigger;
import java.util.List;

/** The evidence that rules out each wrong answer, and the routine log lines around it. */
final class Clues {

    static final List<RoutineLog> ROUTINE = List.of(
            new RoutineLog("enactor", 2, List.of(Counter.GC_SECONDS, Counter.RETRANSMITS),
                    "INFO credentials file checked in # ms"),
            new RoutineLog("dns", 4, List.of(),
                    "INFO signed # records in other zones", "INFO zone journal compacted in # ms"),
            new RoutineLog("balancers", 4, List.of(),
                    "INFO access log uploaded in # ms", "INFO expired # TLS sessions"),
            new RoutineLog("planner", 3, List.of(),
                    "INFO capacity weights read in # ms", "INFO minor GC took # ms"));

    private Clues() {}

    static String against(Variant variant, String key) {
        String enactor = variant.enactor();
        boolean isFirewall = variant.trigger() == Trigger.FIREWALL;
        return switch (key) {
            case "firewall" -> "No health check timed out before the alert, and the newest plan always had four addresses.";
            case "gc" -> variant.trigger() == Trigger.NETWORK
                    ? "The trace of the late update shows that " + enactor + " prepared it in 200 ms. The delay came after sending, and "
                    + "its total of retransmits rose."
                    : "Every update was prepared in 200 ms, and no enactor's gc total rose.";
            case "network" -> variant.trigger() == Trigger.GC
                    ? "The trace of the late update shows that " + enactor + " lost the time before sending it. Its gc total rose, and "
                    + "its retransmits did not."
                    : "Every update was answered within milliseconds, and no enactor's total of retransmits rose.";
            case "throttling" -> "“Failed updates” stayed at zero, and no update's trace says “throttled”.";
            case "traffic", "capacity", "retries" -> "“Load on the balancers” was about 40% before the failures, and fell when they "
                    + "began.";
            case "caching" -> "The traces show a fresh DNS lookup for each connection.";
            case "clean-up" -> "“Failed updates” stayed at zero, so no clean-up followed a failed update.";
            case "order" -> "In “Plan number”, the record's line stopped rising, but never went down.";
            case "retirement" -> "In the failed traces, DNS answered with 0 addresses, so those clients never tried a balancer.";
            case "crashes" -> "In “Plan number”, the newest plan kept rising, and the planner logged no restart before the alert.";
            case "locks" -> isFirewall
                    ? "The enactors were not waiting: each logged a validation error for every new plan."
                    : "The enactors were not waiting: they read the record, and logged that they could not compute changes against its "
                    + "plan.";
            case "missing" -> "At the alert, the record still had four addresses, so its plan existed. It was the newest plan that had "
                    + "none.";
            case "unusable" -> "“Addresses” shows four in the newest plan. It was the record that had none.";
            default -> throw new IllegalArgumentException("there is no option " + key);
        };
    }
}
