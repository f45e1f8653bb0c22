package distsys.exercise.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.algo.consensus.Ballot;
import distsys.algo.consensus.Voter;
import distsys.model.NodeId;
import distsys.run.Settings;
import distsys.run.sim.Simulation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class AdversaryReplayTest {

    @Test void theSimulationEndsInTheConfigurationThatTheGameReached() {
        var space = Protocols.spaceOfVoters();
        var protocol = Protocols.voters();
        var random = new Random(1);
        var ids = List.of(NodeId.of(0), NodeId.of(1), NodeId.of(2));
        List<Supplier<Voter>> voters = Collections.nCopies(3, () -> new Voter(0, 1, 1));
        for (int game = 0; game < 20; game++) {
            var moves = new ArrayList<Integer>();
            int state = 0;
            for (var at = protocol.at(0); moves.size() < 12; ) {
                int move = random.nextInt(at.moves().size());
                var next = protocol.at(at.moves().get(move).to());
                if (next.decided() >= 0) continue;
                moves.add(move);
                at = next;
                state = space.steps(state).get(move).to();
            }
            var run = Simulation.<Voter>among(3, 3, new Replay(moves).network(Settings.DEFAULT), ids, voters, () -> false).run();
            assertEquals(words(space.state(state).nodes()), words(run.nodes()), moves.toString());
        }
    }

    private static List<String> words(List<Voter> voters) {
        return voters.stream().map(voter -> voter.words(Ballot.slowest(voters))).toList();
    }
}
