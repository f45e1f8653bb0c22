package distsys.outage.settings;

import distsys.outage.Tally;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks Raft's safety rules without asking the software. The servers of a run all write to it, and never read it. */
final class Audit {

    private final Tally tally;
    private final Map<Integer, String> leaders = new HashMap<>();
    private final BitSet acknowledged = new BitSet();

    Audit(Tally tally) {
        this.tally = tally;
    }

    void elected(String server, int term, int votes, int servers) {
        String rival = leaders.put(term, server);
        if (rival != null) tally.breach(rival + " and " + server + " were both leaders in term " + term + ".");
        if (2 * votes <= servers) tally.breach(server + " became the leader without the votes of a majority.");
    }

    void acknowledged(String server, int request, int copies, int servers) {
        acknowledged.set(request);
        if (2 * copies <= servers) tally.breach(server + " acknowledged a write before a majority had stored it.");
    }

    /** How many acknowledged writes are missing from the most up-to-date log, which the others will come to match. */
    int lost(List<Log> logs) {
        Comparator<Log> upToDate = Comparator.<Log>comparingInt(log -> log.end().term()).thenComparingInt(log -> log.end().length());
        var missing = (BitSet) acknowledged.clone();
        logs.stream().max(upToDate).orElseThrow().entries().forEach(entry -> missing.clear(entry.request()));
        return missing.cardinality();
    }
}
