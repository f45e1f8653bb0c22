package distsys.exercise.consensus;

import distsys.algo.consensus.Ballot;
import distsys.algo.consensus.Voter;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.MessageName;
import distsys.run.Settings;
import distsys.run.explore.Label;
import distsys.run.explore.State;
import distsys.run.explore.StateSpace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Turns an adversary's moves into message delays, so that the simulator can show its game against the voters. */
final class Replay {

    private static final int VOTERS = 3, MOVE_MS = 10;

    /** By voter and step, when it cast that vote, in ms. */
    private final List<List<Integer>> cast = new ArrayList<>();
    /** When each vote that the adversary chose arrives, in ms. */
    private final Map<MessageName, Integer> chosen = new HashMap<>();
    private int now;

    /** Takes the index of each move, from the start of {@link Protocols#voters}. All must lead to bivalent configurations. */
    Replay(List<Integer> moves) {
        for (int i = 0; i < VOTERS; i++) cast.add(new ArrayList<>(List.of(0)));
        StateSpace<Voter> space = Protocols.spaceOfVoters();
        int at = 0;
        for (int move : moves) {
            StateSpace.Edge edge = space.steps(at).get(move);
            deliver(edge.label(), space.state(at), space.state(edge.to()));
            at = edge.to();
        }
    }

    private void deliver(Label label, State<Voter> before, State<Voter> after) {
        now += MOVE_MS;
        int to = label.node().index(), other = (to + 1) % VOTERS;
        // Configurations that differ only in their round are merged, so only differences between steps are meaningful.
        int step = Integer.parseInt(label.payload().replaceAll(".*step=(\\d+).*", "$1"));
        int nth = cast.get(to).size() + step - before.node(to).step();
        chosen.put(new MessageName("Vote", label.from().index(), to, nth), now);
        int advance = lead(after.node(to), after.node(other)) - lead(before.node(to), before.node(other));
        for (int i = 0; i < advance; i++) cast.get(to).add(now);
    }

    private static int lead(Ballot voter, Ballot other) {
        return voter.step() - other.step();
    }

    /** A network on which voters with inputs 0, 1, 1 make these moves. The run ends after the last one. */
    Settings network(Settings calm) {
        var delays = new ArrayList<Fault>();
        for (int from = 0; from < VOTERS; from++) {
            for (int step = 0; step < cast.get(from).size(); step++) {
                for (int to = 0; to < VOTERS; to++) if (to != from) delays.add(delay(from, to, step));
            }
        }
        return calm.withLatency(Distribution.constant(Duration.ofMillis(1))).withFaults(delays)
                .withUntil(Duration.ofMillis(now + MOVE_MS - 1));
    }

    /** A vote that was never chosen arrives once it is too late to count, or else after the run. */
    private Fault delay(int from, int to, int step) {
        var vote = new MessageName("Vote", from, to, step + 1);
        int sent = cast.get(from).get(step);
        int tooLate = step + 1 < cast.get(to).size() ? cast.get(to).get(step + 1) : now + MOVE_MS;
        int arrival = chosen.getOrDefault(vote, Math.max(sent, tooLate) + MOVE_MS / 2);
        return new Fault.DelayOne(vote, Duration.ofMillis(arrival - sent - 1));
    }
}
