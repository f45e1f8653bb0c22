package distsys.exercise.placement;

import distsys.algo.raft.Raft;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/** Wrong ways to share a round. There are no mechanical mutants, because half of the answer's class is given to the learner. */
@Mutants(value = "47-reads", mechanical = false)
final class SharedReadsMutants {

    private SharedReadsMutants() {}

    abstract static class Base extends Node<Raft.Msg> {
        final List<NodeId> thisRound = new ArrayList<>(), nextRound = new ArrayList<>();
        boolean running;
        int round;

        void read(NodeId client) {
            nextRound.add(client);
            if (!running) startRound();
        }

        void confirmed() {
            answerAll();
            if (!nextRound.isEmpty()) startRound();
        }

        void admit() {
            thisRound.addAll(nextRound);
            nextRound.clear();
        }

        void startRound() {
            admit();
            running = true;
            round++;
            broadcast(new Raft.ConfirmLeader(1, round));
        }

        void answerAll() {
            for (NodeId client : thisRound) send(client, new Raft.Value("old"));
            thisRound.clear();
        }

        @Override protected void receive(NodeId from, Raft.Msg msg) {
            if (msg instanceof Raft.Get) read(from);
            if (!running || !msg.equals(new Raft.LeaderConfirmed(1, round))) return;
            running = false;
            confirmed();
        }
    }

    @Mutant(value = "lets a read join the running round", fails = "fresh", hints = {
            "Was the confirmation sent before or after the stale read began?",
            "A read that arrives during a round must wait for the next one."})
    static final class JoinsTheRound extends Base {
        @Override void read(NodeId client) {
            super.read(client);
            admit();
        }
    }

    @Mutant(value = "answers when the round starts", fails = "fresh", hints = {
            "Had any server confirmed this read's round when n0 answered?",
            "startRound() only sends the requests. Answer when that round has been confirmed."})
    static final class AnswersFirst extends Base {
        @Override void startRound() {
            super.startRound();
            answerAll();
        }
    }

    @Mutant(value = "starts a round only when a read arrives", fails = "answered", hints = {
            "The read arrived during a round. What starts the next one?",
            "If reads are still waiting at the end of confirmed(), start a round for them."})
    static final class NoNextRound extends Base {
        @Override void confirmed() {
            answerAll();
        }
    }

    @Mutant(value = "keeps the clients that it has answered", fails = "answered", hints = {
            "Which list is the client in after its first answer?",
            "Remove a client from your lists when you answer it."})
    static final class KeepsClients extends Base {
        @Override void answerAll() {
            for (NodeId client : thisRound) send(client, new Raft.Value("old"));
        }
    }

    @Mutant(value = "serves one read per round", fails = "answered", hints = {
            "How many reads were waiting when the round began, and how many did it serve?",
            "One round serves all the reads that arrived before it began."})
    static final class OnePerRound extends Base {
        @Override void admit() {
            thisRound.add(nextRound.removeFirst());
        }
    }

    @Mutant(value = "starts a new round for every read", fails = "shared", hints = {
            "What happens to the running round when another read arrives?",
            "If every read replaces the round, a busy leader never finishes one. Let the read wait."})
    static final class Restarts extends Base {
        @Override void read(NodeId client) {
            nextRound.add(client);
            startRound();
        }
    }

    @Right("keeps rounds going even when no read is waiting")
    static final class NeverRests extends Base {
        @Override void confirmed() {
            answerAll();
            startRound();
        }
    }
}
