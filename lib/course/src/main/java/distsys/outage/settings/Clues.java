package distsys.outage.settings;

import distsys.outage.RoutineLog;
import distsys.outage.settings.Variant.Trigger;
import distsys.outage.settings.Variant.Weakness;
import java.util.List;

/** The evidence that rules out each wrong answer, and the routine log lines around it. */
final class Clues {

    static final List<RoutineLog> ROUTINE = List.of(
            new RoutineLog("kv", 4, List.of(),
                    "INFO write-ahead log verified in # ms", "INFO minor GC took # ms", "INFO compacted # old revisions",
                    "INFO firewall: blocked # probes of unused ports"),
            new RoutineLog("sw", 4, List.of(),
                    "INFO aged out # MAC addresses", "INFO SNMP poll answered in # ms", "INFO port #: optical power in range"));

    private Clues() {}

    static String against(Variant variant, String key) {
        String victim = Host.nameOf(variant.victim()), faulty = Switch.nameOf(variant.usualSwitch(variant.victim()));
        boolean isBackup = variant.trigger() == Trigger.BACKUP, isTenure = variant.weakness() == Weakness.TENURE;
        return switch (key) {
            case "backup", "delays" -> "Until the alert, no packet waited more than 30 ms in a switch's queue. Only " + victim + " "
                    + "stopped receiving messages.";
            case "crash" -> "No server logged a restart before the alert, and none has a gap in its metrics until then.";
            case "firewall" -> isBackup
                    ? "All three servers kept receiving messages, including the one that loaded policy 88."
                    : "The packets vanished before they reached a server's firewall: fewer came out of " + faulty + " than went in.";
            case "switch" -> "Until the alert, each switch's “out” line kept up with its “in” line, so neither was losing packets.";
            case "traffic", "retries" -> "The request numbers in the traces rise at a steady rate, and no write tried a server twice.";
            case "deposal", "campaigns" -> isTenure
                    ? "The term stayed at 1 until the alert: nobody called an election."
                    : "The log shows different servers missing heartbeats and calling elections, and all three kept receiving messages.";
            case "lockstep" -> isTenure
                    ? "No election timeout expired before the alert: the term stayed at 1."
                    : "The “no heartbeat” warnings show waits of different lengths, and elections did produce leaders.";
            case "tenure", "heartbeats" -> "The term kept rising, and the log shows servers calling elections and leaders stepping down.";
            case "timeout" -> isTenure
                    ? "A short timeout would cause elections, but the term stayed at 1 until the alert."
                    : "The first warning from " + victim + " came after at least 1.5 s without a heartbeat, as designed.";
            case "unanimity" -> isTenure
                    ? "The leader, " + victim + ", received no messages at all, so it lacked even a majority."
                    : "The traces show writes failing for lack of a leader. Between elections, writes still succeeded.";
            case "catch-up" -> isTenure
                    ? "The leader, " + victim + ", received nothing from any follower, and still sent four heartbeats a second."
                    : "The traces show writes being refused by servers that were not the leader, rather than queuing at a busy one.";
            default -> throw new IllegalArgumentException("there is no option " + key);
        };
    }
}
