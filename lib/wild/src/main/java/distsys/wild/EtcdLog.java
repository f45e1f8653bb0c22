package distsys.wild;

import distsys.wild.Said.Word;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the lines of etcd's log that say who leads, who wants to, and whom others follow. Members stand there by numbers, and each tells
 * its own with its first line.
 */
final class EtcdLog {

    /** The log is a line of JSON for each message. */
    private static final Pattern MESSAGE = Pattern.compile("\"msg\":\"((?:[^\"\\\\]|\\\\.)*)\"");

    // etcd-io/etcd 3.4, raft/raft.go: becomeFollower, becomePreCandidate, becomeCandidate, becomeLeader
    private static final Pattern BECOMES = Pattern.compile("([0-9a-f]+) became (follower|pre-candidate|candidate|leader) at term (\\d+)");
    // raft/raft.go, stepLeader: no majority has answered for an election timeout
    private static final Pattern STEPS_DOWN = Pattern.compile("[0-9a-f]+ stepped down to follower since quorum is not active");
    // raft/node.go, run
    private static final Pattern FOLLOWS = Pattern.compile("raft\\.node: ([0-9a-f]+) (?:elected leader|changed leader from [0-9a-f]+ to) "
            + "([0-9a-f]+) at term (\\d+)");

    private final List<String> names;
    private final Map<String, String> byNumber = new ConcurrentHashMap<>();

    EtcdLog(List<String> names) {
        this.names = names;
    }

    /** The member with this number, as etcd's answers write it, in decimal; null if it is nobody's. */
    String name(String number) {
        return number.isEmpty() ? null : byNumber.get(Long.toHexString(Long.parseUnsignedLong(number)));
    }

    /** What the line says about an election; null if nothing. */
    Said read(int member, String line) {
        Matcher message = MESSAGE.matcher(line);
        if (!message.find()) return null;
        String said = message.group(1);
        Matcher becomes = BECOMES.matcher(said), follows = FOLLOWS.matcher(said);
        if (becomes.matches()) {
            byNumber.put(becomes.group(1), names.get(member));
            String term = "term " + becomes.group(3);
            return switch (becomes.group(2)) {
                case "leader" -> new Said(Word.LEADS, term, said);
                case "candidate" -> new Said(Word.CAMPAIGNS, term, said);
                case "pre-candidate" -> new Said(Word.ASKS, "term " + (Integer.parseInt(becomes.group(3)) + 1), said);
                default -> new Said(Word.ALIVE, names.get(member), said);
            };
        }
        if (follows.matches()) {
            String leader = byNumber.getOrDefault(follows.group(2), "?");
            return leader.equals(names.get(member)) ? null : new Said(Word.FOLLOWS, leader + " in term " + follows.group(3), said);
        }
        return STEPS_DOWN.matcher(said).matches() ? new Said(Word.STEPS_DOWN, "", said) : null;
    }
}
