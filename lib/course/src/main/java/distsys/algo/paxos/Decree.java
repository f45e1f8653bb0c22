package distsys.algo.paxos;

import distsys.model.NodeId;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Single-decree Paxos, in steps that can be replaced to see what they are for. "Paxos made simple", §2.2. */
public class Decree extends Member {

    private Ballot mine;
    private String wish, asked;
    private final TreeMap<NodeId, Vote> promises = new TreeMap<>();
    private final Set<NodeId> accepts = new TreeSet<>();

    @Override protected void propose(String value) {
        wish = value;
        Ballot last = promisedBallot();
        mine = new Ballot(last == null ? 1 : last.round() + 1, id());
        save("promised", mine);                                             // §2.5: or a crash would have it used twice
        asked = null;
        promises.clear();
        accepts.clear();
        tellAll(new Prepare(mine));
    }

    private Ballot promisedBallot() {
        return saved("promised", null);
    }

    @Override protected void prepare(NodeId from, Ballot ballot) {
        if (!ballot.isBefore(promisedBallot())) {
            save("promised", ballot);
            send(from, new Promise(ballot, saved("vote", null)));
        }
    }

    @Override protected void promised(NodeId from, Ballot ballot, Vote last) {
        if (!ballot.equals(mine) || asked != null) return;
        promises.put(from, last);
        if (promises.size() < majority()) return;
        asked = value(wish, promises.values().stream().filter(Objects::nonNull).toList());
        tellAll(new Accept(mine, asked));
    }

    /** What to ask for: the value of the latest vote that a majority knows of; one's own wish only if there is none. P2c of the paper. */
    protected String value(String wish, java.util.List<Vote> votes) {
        return votes.stream().max((a, b) -> a.ballot().compareTo(b.ballot())).map(Vote::value).orElse(wish);
    }

    @Override protected void accept(NodeId from, Ballot ballot, String value) {
        if (heeds(ballot, promisedBallot())) {
            save("promised", ballot);
            save("vote", new Vote(ballot, value));
            send(from, new Accepted(ballot));
        }
    }

    /** Whether an acceptor that has promised this accepts in that ballot. */
    protected boolean heeds(Ballot ballot, Ballot promised) {
        return !ballot.isBefore(promised);
    }

    @Override protected void accepted(NodeId from, Ballot ballot) {
        if (!ballot.equals(mine)) return;
        accepts.add(from);
        if (accepts.size() == enough()) chosen(asked);
    }

    /** How many acceptors make a choice. */
    protected int enough() {
        return majority();
    }
}
