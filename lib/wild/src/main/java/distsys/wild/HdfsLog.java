package distsys.wild;

import distsys.wild.Said.Word;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads what HDFS's namenode writes of datanodes and of their replicas. Datanodes stand there by their ports. What is ordinary, such as a
 * replica that has just been written, is passed over.
 */
final class HdfsLog {

    private static final String NODE = "127\\.0\\.0\\.1:(\\d+)", BLOCK = "(blk_\\d+)\\S*";
    private static final Pattern BEFORE = Pattern.compile("^[A-Z]+ \\S+ - ");

    // Hadoop 3.5.0, hadoop-hdfs, org/apache/hadoop/hdfs: server/namenode/NameNode.java, startCommonServices
    private static final Pattern UP = Pattern.compile("NameNode RPC up at: .*");
    // server/datanode/BPServiceActor.java, register
    private static final Pattern FOUND = Pattern.compile("Block pool .* successfully registered with NN.*");
    // server/blockmanagement/DatanodeManager.java, registerDatanode and removeDeadDatanode
    private static final Pattern JOINS = Pattern.compile("BLOCK\\* registerDatanode: from DatanodeRegistration\\(" + NODE + ".*");
    private static final Pattern SILENT = Pattern.compile("BLOCK\\* removeDeadDatanode: lost heartbeat from " + NODE + ".*");
    // server/blockmanagement/BlockManager.java, computeReconstructionWorkForBlocks and addStoredBlock
    private static final Pattern ASKS = Pattern.compile("BLOCK\\* ask \\[?" + NODE + "\\]? to replicate " + BLOCK
            + " to datanode\\(s\\) " + NODE + ".*");
    private static final Pattern STORED = Pattern.compile("BLOCK\\* addStoredBlock: " + NODE + " is added to " + BLOCK + ".*");
    // server/blockmanagement/CorruptReplicasMap.java, addToCorruptReplicasMap
    private static final Pattern DAMAGED = Pattern.compile("BLOCK NameSystem\\.addToCorruptReplicasMap: " + BLOCK
            + " added as corrupt on " + NODE + ".*");

    private final List<String> names;
    private final List<Integer> ports;
    private final Map<String, String> held = new LinkedHashMap<>();
    private final Set<String> awaited = ConcurrentHashMap.newKeySet();

    HdfsLog(List<String> names, List<Integer> ports) {
        this.names = names;
        this.ports = ports;
    }

    /** The member at this port. */
    String name(String port) {
        int number = ports.indexOf(Integer.valueOf(port));
        return number < 0 ? "?" : names.get(number);
    }

    /** Whom the namenode holds for what. */
    synchronized Map<String, String> held() {
        return new LinkedHashMap<>(held);
    }

    /** What the line says; null if nothing that matters here. */
    synchronized Said read(int member, String line) {
        String said = BEFORE.matcher(line).replaceFirst("");
        if (member > 0) return FOUND.matcher(said).matches() ? new Said(Word.READY, null, said) : null;
        if (UP.matcher(said).matches()) return new Said(Word.ALIVE, names.getFirst(), said);
        Matcher found = JOINS.matcher(said);
        if (found.matches()) return hold(found.group(1), Word.ALIVE, said);
        found = SILENT.matcher(said);
        if (found.matches()) return hold(found.group(1), Word.DEAD, said);
        found = ASKS.matcher(said);
        if (found.matches()) {
            awaited.add(found.group(2) + " " + found.group(3));
            return Said.news("asks " + name(found.group(1)) + " to copy", found.group(2) + " to " + name(found.group(3)), said);
        }
        found = STORED.matcher(said);
        if (found.matches() && awaited.remove(found.group(2) + " " + found.group(1))) {
            return Said.news("hears of a new replica", found.group(2) + " on " + name(found.group(1)), said);
        }
        found = DAMAGED.matcher(said);
        return found.matches() ? Said.news("hears of a damaged replica", found.group(1) + " on " + name(found.group(2)), said) : null;
    }

    private Said hold(String port, Word word, String said) {
        held.put(name(port), word == Word.ALIVE ? "alive" : "dead");
        return new Said(word, name(port), said.replaceFirst(", datanodeUuid=.*", ", …"));
    }
}
