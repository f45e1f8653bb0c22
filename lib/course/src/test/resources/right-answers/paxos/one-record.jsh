// Saves the acceptor's state as one record, counts its rounds separately, and keeps only the highest vote that it has heard of.
import distsys.algo.paxos.*;

class OneRecord extends Member {
    record State(Ballot promised, Vote vote) {}
    enum Phase { IDLE, PREPARING, ACCEPTING }

    State state = saved("state", new State(null, null));
    int round = saved("round", 0);
    Phase phase = Phase.IDLE;
    Ballot current, highest;
    String proposal;
    final Set<NodeId> replied = new TreeSet<>();

    @Override protected void propose(String value) {
        if (state.promised() != null) round = Math.max(round, state.promised().round());
        round++;
        save("round", round);
        current = new Ballot(round, id());
        highest = null;
        proposal = value;
        phase = Phase.PREPARING;
        replied.clear();
        tellAll(new Prepare(current));
    }

    @Override protected void prepare(NodeId from, Ballot ballot) {
        if (state.promised() == null || state.promised().isBefore(ballot)) {
            state = new State(ballot, state.vote());
            save("state", state);
            send(from, new Promise(ballot, state.vote()));
        }
    }

    @Override protected void promised(NodeId from, Ballot ballot, Vote last) {
        if (phase != Phase.PREPARING || ballot.compareTo(current) != 0) return;
        if (last != null && (highest == null || highest.isBefore(last.ballot()))) {
            highest = last.ballot();
            proposal = last.value();
        }
        replied.add(from);
        if (replied.size() >= majority()) {
            phase = Phase.ACCEPTING;
            replied.clear();
            tellAll(new Accept(current, proposal));
        }
    }

    @Override protected void accept(NodeId from, Ballot ballot, String value) {
        if (state.promised() == null || ballot.compareTo(state.promised()) >= 0) {
            state = new State(ballot, new Vote(ballot, value));
            save("state", state);
            send(from, new Accepted(ballot));
        }
    }

    @Override protected void accepted(NodeId from, Ballot ballot) {
        if (phase != Phase.ACCEPTING || ballot.compareTo(current) != 0) return;
        replied.add(from);
        if (replied.size() >= majority()) {
            phase = Phase.IDLE;
            chosen(proposal);
        }
    }
}
