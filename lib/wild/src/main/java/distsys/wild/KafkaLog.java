package distsys.wild;

import distsys.wild.Said.Word;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads what Kafka's controller writes of brokers, and of who leads a partition and who is in sync. Brokers stand there by numbers: n1 is
 * broker 1.
 */
final class KafkaLog {

    private static final Pattern BEFORE = Pattern.compile("^[A-Z]+ \\S+ - (\\[[^]]*] ?)?");

    // Kafka 4.3.1, core, kafka/server/KafkaBroker.scala, STARTED_MESSAGE
    private static final Pattern STARTED = Pattern.compile("Kafka Server started");
    // metadata, org/apache/kafka/controller: ReplicationControlManager.java, and BrokerHeartbeatManager.java, calculateNextBrokerState
    private static final Pattern SILENT = Pattern.compile("Fencing broker (\\d+) .*because its session has timed out.*");
    private static final Pattern BACK = Pattern.compile("The request from broker (\\d+) to unfence has been granted.*");
    // metadata, org/apache/kafka/metadata/PartitionRegistration.java, maybeLogPartitionChange and diff
    private static final Pattern CHANGE = Pattern.compile("(?:UNCLEAN )?partition change for (\\S+)-\\d+ .*");
    private static final Pattern LEADER = Pattern.compile("\\bleader: -?\\d+ -> (-?\\d+)");
    private static final Pattern IN_SYNC = Pattern.compile("\\bisr: \\[[^]]*] -> \\[([^]]*)]");

    private final List<String> names;
    private final Map<String, String> held = new LinkedHashMap<>();

    /** @param names the controller's, then the brokers' */
    KafkaLog(List<String> names) {
        this.names = names;
    }

    /** The broker with this number. */
    String name(String number) {
        return names.get(Integer.parseInt(number));
    }

    /** Whom the controller holds for what. */
    synchronized Map<String, String> held() {
        return new LinkedHashMap<>(held);
    }

    /** What the line says; null if nothing that matters here. */
    synchronized Said read(int member, String line) {
        String said = BEFORE.matcher(line).replaceFirst("");
        if (STARTED.matcher(said).matches()) return new Said(Word.READY, null, said);
        if (member > 0) return null;
        Matcher found = SILENT.matcher(said);
        if (found.matches()) return hold(found.group(1), Word.DEAD, said);
        found = BACK.matcher(said);
        if (found.matches()) return hold(found.group(1), Word.ALIVE, said);
        found = CHANGE.matcher(said);
        if (!found.matches()) return null;
        String change = change(said);
        return change.isEmpty() ? null : Said.news("says of " + found.group(1), change, said);
    }

    /** {@code n2 leads; in sync: n2 n3}, or the half of it that has changed. */
    private String change(String said) {
        Matcher leader = LEADER.matcher(said), inSync = IN_SYNC.matcher(said);
        var change = new StringJoiner("; ");
        if (leader.find()) change.add((leader.group(1).equals("-1") ? "nobody" : name(leader.group(1))) + " leads");
        if (inSync.find()) {
            change.add(Stream.of(inSync.group(1).split(", ")).sorted().map(this::name).collect(Collectors.joining(" ", "in sync: ", "")));
        }
        return change.toString();
    }

    private Said hold(String number, Word word, String said) {
        held.put(name(number), word == Word.ALIVE ? "alive" : "dead");
        return new Said(word, name(number), said);
    }
}
