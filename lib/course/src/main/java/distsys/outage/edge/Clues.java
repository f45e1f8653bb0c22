package distsys.outage.edge;

import distsys.outage.RoutineLog;
import java.util.List;

/** The evidence that rules out each wrong answer, and the routine log lines around it. */
final class Clues {

    static final List<RoutineLog> ROUTINE = List.of(
            new RoutineLog("proxy", 3, List.of(),
                    "INFO page cache: expired # entries", "INFO renewed # certificates", "INFO closed # idle connections"),
            new RoutineLog("db", 3, List.of(),
                    "INFO merged # data parts", "INFO table statistics refreshed in # ms"),
            new RoutineLog("builder", 2, List.of(),
                    "INFO signing key checked in # ms"));

    private Clues() {}

    static String against(Variant variant, String key) {
        String eager = Proxy.NETWORKS.get(variant.eager()), replica = Replica.nameOf(variant.suspect().first());
        String change = variant.suspect().change() == Variant.Change.GRANTS ? "771, the permissions" : "772, the import";
        return switch (key) {
            case "attack", "disguises" -> "The extra traffic on " + eager + " always had the same fingerprint, which the traces show "
                    + "belongs to users who were retrying after errors.";
            case "crowd" -> "The users' request numbers in the traces rise by a steady eight per second, so no more users came during a "
                    + "wave.";
            case "grants", "import" -> variant.isAttack()
                    ? "The files' traces show 60 rows from every replica, before and after the change."
                    : "Before the alert, the large files came only from " + replica + ", which had logged only change " + change + ".";
            case "release" -> "Release 58 was 40 minutes old, and the proxies ran it without trouble between the waves.";
            case "balance" -> "“Processor load” rose and fell on all three proxies together.";
            case "cost" -> variant.isAttack()
                    ? "Every file had the same size, and the work per request in the traces did not grow."
                    : "With a large file, requests were not slow. The traces show them failing immediately with error 500.";
            case "delay" -> "Each wave began when a large file was published, not when a new fingerprint appeared.";
            case "limit" -> variant.isAttack()
                    ? "Every file had the same size, and no proxy returned error 500."
                    : "The proxies still served some requests with a large file, at four times the work. They shed the rest with error "
                    + "503.";
            case "locks" -> "Until the alert, a file was published every 10 s, but a wave came only about every 30 s.";
            case "expiry" -> variant.isAttack()
                    ? "Each wave came with a flood from one new fingerprint, and the work per request did not grow."
                    : "The first wave began with a file from " + replica + ", and ended with the next file.";
            case "leak" -> "No proxy logged a restart before the alert, and none has a gap in its metrics until then.";
            case "retries" -> "The first wave ended soon after the next file was published, although users were retrying at the time.";
            case "rotation" -> "The files' traces show the same number of rows, 60, from all three replicas.";
            default -> throw new IllegalArgumentException("there is no option " + key);
        };
    }
}
