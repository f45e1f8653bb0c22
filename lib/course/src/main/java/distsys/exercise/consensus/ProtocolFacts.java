package distsys.exercise.consensus;

import distsys.algo.consensus.Protocol;
import distsys.algo.consensus.Protocol.Move;
import distsys.trace.Plural;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/** Remarks for the table of an adversary's calls, whose numbers mean nothing without the protocol. */
final class ProtocolFacts {

    /** A longer list loses its middle. */
    private static final int MOST = 8;

    private ProtocolFacts() {}

    /** For each value, a shortest path to its decision, or that there is none. */
    static String decisions(Protocol protocol, int start) {
        return decision(protocol, start, 0) + " " + decision(protocol, start, 1);
    }

    private static String decision(Protocol protocol, int start, int value) {
        if (protocol.at(start).decided() == value) return value + " is decided in c" + start + " itself.";
        var previous = new HashMap<Integer, Integer>();
        previous.put(start, start);
        var open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            int c = open.removeFirst();
            if (protocol.at(c).decided() == value) {
                var path = new ArrayList<String>();
                for (int at = c; at != start; at = previous.get(at)) path.add("c" + at);
                return value + " is decided after " + Plural.of(path.size(), "move") + ": c" + start + " → "
                        + shortened(path.reversed(), " → ") + ".";
            }
            for (Move move : protocol.at(c).moves()) {
                if (previous.putIfAbsent(move.to(), c) == null) open.add(move.to());
            }
        }
        return "No path from c" + start + " decides " + value + ".";
    }

    /** The valence after each move from this configuration. */
    static String moves(Protocol protocol, int c) {
        int[] truth = Protocols.truth(protocol);
        var moves = new ArrayList<String>();
        for (Move move : protocol.at(c).moves()) {
            moves.add(AdversaryExercise.values(truth[move.to()]) + " after move " + moves.size());
        }
        String decided = protocol.at(c).decided() < 0 ? "" : protocol.at(c).decided() + " is decided in c" + c + ". ";
        return decided + (moves.isEmpty() ? "There are no moves." : "The valence is " + shortened(moves, "; ") + ".");
    }

    /** Whether a process that was passed over could have moved here. */
    static String chance(Protocol protocol, int[] truth, int c, int process) {
        List<Move> moves = protocol.at(c).moves();
        for (int i = 0; i < moves.size(); i++) {
            if (moves.get(i).process() == process && truth[moves.get(i).to()] == AdversaryExercise.BOTH) {
                return "Move " + i + ", of process " + process + ", would have kept both values possible.";
            }
        }
        return "Process " + process + " had no move that keeps both values possible.";
    }

    private static String shortened(List<String> parts, String separator) {
        if (parts.size() <= MOST) return String.join(separator, parts);
        return String.join(separator, parts.get(0), parts.get(1), "…", parts.getLast());
    }
}
