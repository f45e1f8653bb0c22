package distsys.outage.members;

import distsys.outage.RoutineLog;
import distsys.outage.members.Variant.Weakness;
import java.util.List;

/** The evidence that rules out each wrong answer, and the routine log lines around it. */
final class Clues {

    static final List<RoutineLog> ROUTINE = List.of(
            new RoutineLog("m", 4, List.of(),
                    "INFO disk check passed in # ms", "INFO minor GC took # ms", "INFO released # free pages"),
            new RoutineLog("gateway", 5, List.of(),
                    "INFO closed # idle connections", "INFO access log uploaded in # ms", "INFO expired # TLS sessions"));

    private Clues() {}

    static String against(Variant variant, String key) {
        String slow = Replica.nameOf(variant.slow());
        boolean isGateway = variant.weakness() == Weakness.PROBES;
        String direction = variant.weakness() == Weakness.DATA ? "high" : "low";
        return switch (key) {
            case "deployment" -> "Release 58 was 25 minutes old. “Memory in use” climbed on each member just before it was killed.";
            case "disk" -> "No member logged a disk error. The wrong reads began only after processes had been killed.";
            case "memory" -> "“Memory in use” stayed near 40%. The kills followed the deployment of release 58.";
            case "partition" -> "A partition kills no process, but all three members logged that theirs had ended with signal 9.";
            case "power" -> "The members went down one after another, and each logged signal 9, which only a running operating system can "
                    + "send.";
            case "data", "index" -> isGateway
                    ? "In the traces, every value from a member was right. The wrong ones came from the gateway's cache."
                    : "In the traces, the members' wrong values were too " + direction + ". This order of writes would cause the opposite "
                    + "error.";
            case "duplicates" -> "All members apply the same log, so all would have counted too high. The traces show at least one whose "
                    + "values stayed right.";
            case "probes" -> "The gateway logged that " + slow + " was responding again, so it had kept probing.";
            case "sync" -> "“Last log index” never fell, and the traces show at least one member that had every acknowledged increment.";
            case "cache" -> "By the alert, all three members were answering reads again, and the traces show wrong values coming from a "
                    + "member.";
            case "crashes" -> "Each member logged signal 9 only once.";
            case "divergence" -> "In the traces, no member gave a wrong value. The gateway's cache did, while " + slow + " answered no "
                    + "reads.";
            case "lag" -> "By the alert, the three lines of “Applied index” had come together again.";
            case "leaders" -> "Until the alert, “Is the leader” was 1 for only one member.";
            default -> throw new IllegalArgumentException("there is no option " + key);
        };
    }
}
