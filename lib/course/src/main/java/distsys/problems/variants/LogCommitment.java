package distsys.problems.variants;

import static distsys.Lab.explore;

import distsys.Exploration;
import distsys.algo.raft.Role;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Lesson 45's commit rule and election restriction (Ongaro and Ousterhout, 2014, sections 5.3 and
 * 5.4). An entry is just its term, which identifies it together with its index.
 */
final class LogCommitment {

    sealed interface Message {
        int term();
    }

    record RequestVote(int term, int lastTerm, int length) implements Message {}
    record Vote(int term) implements Message {}
    /** Carries the whole log, so the consistency check, at index 0, always passes. */
    record AppendEntries(int term, List<Integer> entries, int commitIndex) implements Message {}
    record Ack(int term, int index) implements Message {}
    record Timeout() {}
    record Write() {}

    private static final Baseline LOG = new Baseline(
            "Three Raft servers keep a log. Each entry carries the term in which it was created.",
            List.of("Every message carries its sender’s term. A server ignores messages from "
                            + "earlier terms. On seeing a later term, it adopts it and becomes a "
                            + "follower.",
                    "A non-leader that times out starts the next term, votes for itself and asks "
                            + "for votes. With two votes in that term, it becomes the leader. A "
                            + "server votes at most once per term, and only for a candidate whose "
                            + "log is at least as up to date as its own: compare last terms, then "
                            + "lengths.",
                    "A leader only appends to its log, and sends its entries to the followers. A "
                            + "follower accepts them only if it has the preceding entry, with the "
                            + "same index and term. If one of its entries has the same index as a "
                            + "new one but a different term, it deletes that entry and all that "
                            + "follow; it never deletes any others. It acknowledges its log up to "
                            + "the message’s last entry.",
                    "A leader commits an entry from its own term, and with it all earlier "
                            + "entries, once a follower has acknowledged it in that term. Its "
                            + "later messages carry its commit index, which a follower adopts "
                            + "up to the index that it acknowledges."),
            "Messages may be delayed, reordered, duplicated or lost, and timeouts may come at any "
                    + "time. A server that crashes stays down.",
            "If the leader of term t commits an entry, every leader of a term after t has that "
                    + "entry.");

    static class Server extends Node<Object> {
        Role role = Role.FOLLOWER;
        int term;
        boolean hasVoted = true;
        final List<Integer> log = new ArrayList<>();
        int commitIndex;
        final TreeMap<NodeId, Integer> matchIndex = new TreeMap<>();
        /** What it has committed as the leader of each term. Only the claim reads it. */
        final TreeMap<Integer, List<Integer>> committedInTerm = new TreeMap<>();

        /** Puts it in the middle of a story. */
        Server as(Role role, int term, Integer... entries) {
            this.role = role;
            this.term = term;
            log.addAll(List.of(entries));
            return this;
        }

        @Override protected void start() {
            if (role == Role.LEADER) replicate();
            else after(ms(150), new Timeout());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Message m) {
                if (m.term() < term) return;
                if (m.term() > term) adopt(m.term());
            }
            switch (message) {
                case Timeout _ -> campaign();
                case RequestVote request -> vote(from, request);
                case Vote _ when role == Role.CANDIDATE -> lead();
                case Write _ -> {
                    log.add(term);
                    replicate();
                }
                case AppendEntries request -> accept(from, request);
                case Ack ack when role == Role.LEADER -> count(from, ack.index());
                default -> {}
            }
        }

        private void adopt(int later) {
            if (role == Role.LEADER) {
                cancel(new Write());
                after(ms(150), new Timeout());
            }
            role = Role.FOLLOWER;
            term = later;
            hasVoted = false;
            matchIndex.clear();
        }

        private void campaign() {
            role = Role.CANDIDATE;
            term++;
            hasVoted = true;
            broadcast(new RequestVote(term, termAt(log.size()), log.size()));
            after(ms(150), new Timeout());
        }

        private void vote(NodeId candidate, RequestVote request) {
            int length = comparedLength();
            boolean isUpToDate = request.lastTerm() == termAt(length)
                    ? request.length() >= length
                    : request.lastTerm() > termAt(length);
            if (hasVoted || !isUpToDate) return;
            hasVoted = true;
            send(candidate, new Vote(term));
        }

        private void lead() {
            role = Role.LEADER;
            cancel(new Timeout());
            // A timer stands in for a client, so that the search tries it with and without.
            after(ms(10), new Write());
            replicate();
        }

        private void replicate() {
            broadcast(new AppendEntries(term, List.copyOf(log), commitIndex));
        }

        private void accept(NodeId leader, AppendEntries request) {
            role = Role.FOLLOWER;
            List<Integer> entries = request.entries();
            for (int index = 1; index <= entries.size(); index++) {
                int entry = entries.get(index - 1);
                if (index <= log.size() && termAt(index) == entry) continue;
                log.subList(index - 1, log.size()).clear();
                log.add(entry);
            }
            commitIndex = Math.max(commitIndex, Math.min(request.commitIndex(), entries.size()));
            send(leader, new Ack(term, entries.size()));
        }

        private void count(NodeId follower, int index) {
            if (index <= commitIndex) return;
            matchIndex.merge(follower, index, Math::max);
            long copies = 1 + matchIndex.values().stream().filter(i -> i >= index).count();
            if (termAt(index) != term && !commitsInherited(copies)) return;
            commitIndex = index;
            committedInTerm.put(term, List.copyOf(log.subList(0, index)));
            replicate();
        }

        private int termAt(int index) {
            return index == 0 ? 0 : log.get(index - 1);
        }

        /** How much of its log a voter compares with the candidate’s. */
        int comparedLength() {
            return log.size();
        }

        boolean commitsInherited(long copies) {
            return false;
        }
    }

    static final class CommittedPart extends Server {
        @Override int comparedLength() {
            return commitIndex;
        }
    }

    static final class AllCopies extends Server {
        @Override boolean commitsInherited(long copies) {
            return copies == size();
        }
    }

    static final class MostCopies extends Server {
        @Override boolean commitsInherited(long copies) {
            return copies > size() / 2;
        }
    }

    private LogCommitment() {}

    static Variant committedPart() {
        return Variant.unsafe("compare-committed-part", LOG,
                "Elections drag on when voters refuse a candidate over entries that were never "
                        + "committed, and that Raft is free to overwrite. A colleague changes "
                        + "rule 2: a voter compares the candidate’s whole log with only the part "
                        + "of its own log up to its commit index.",
                "S3 leads term 2 without the entry that S1 committed in term 1.",
                "At the start, S1 has won term 1 with all votes, and has appended one entry. The "
                        + "other logs are empty. (The steps show each entry as its term.) An entry "
                        + "is committed before the followers hear that it is. In between, a "
                        + "follower holds the entry beyond its commit index, so it no longer "
                        + "refuses a candidate that lacks it.",
                List.of("A leader commits an entry that one follower has acknowledged and the "
                                + "third server lacks.",
                        "The third server asks for votes in a later term, and the request reaches "
                                + "a server that has the entry, but whose commit index does not "
                                + "cover it yet.",
                        "That server leaves the entry out of the comparison and grants its vote, "
                                + "so the third server wins without the entry."),
                afterOneWrite(CommittedPart::new), afterOneWrite(Server::new));
    }

    static Variant allCopies() {
        return Variant.safe("inherited-on-all", LOG,
                "After an election, entries from earlier terms stay uncommitted until a client "
                        + "writes again. A colleague adds to rule 4: a leader also commits an "
                        + "entry from an earlier term, and with it all earlier entries, once both "
                        + "followers have acknowledged it in the leader’s term. It needs no entry "
                        + "from its own term for this.",
                "Say that the leader of term t commits entry E by the new rule. Then each of the "
                        + "three servers had E, and by log matching all entries before it, while "
                        + "it was in term t, and from then on it ignores leaders of earlier "
                        + "terms. The leader of term t has E, so only a leader of a later term "
                        + "that lacks E could make a server delete it. Take the first such leader "
                        + "to be elected. It had E before it left term t, and no leader could "
                        + "have made it delete E since, so it has E after all. Elections and logs "
                        + "are unchanged, so Raft’s usual argument still covers entries committed "
                        + "by the old rule.",
                List.of("Every server, and so every possible winner of a later term, had the "
                                + "entry while it was in the committing leader’s term.",
                        "A server deletes the entry only for a leader that lacks it, and it now "
                                + "ignores leaders of earlier terms.",
                        "So there can be no first later leader that lacks the entry, however the "
                                + "voters compare logs."),
                afterTwoLeaders(AllCopies::new), afterTwoLeaders(MostCopies::new));
    }

    private static VariantSearch afterOneWrite(Supplier<Server> server) {
        return search(() -> explore(1, () -> server.get().as(Role.LEADER, 1, 1))
                .with(2, () -> server.get().as(Role.FOLLOWER, 1)));
    }

    /** Figure 8 with three servers: S2 elected S1 and then S3, and each appended an entry. */
    private static VariantSearch afterTwoLeaders(Supplier<Server> server) {
        return search(() -> explore(1, () -> server.get().as(Role.FOLLOWER, 2, 1))
                .with(1, () -> server.get().as(Role.FOLLOWER, 2))
                .with(1, () -> server.get().as(Role.LEADER, 2, 2)));
    }

    /** It needs no crashes: a server that stays down is one at which nothing more arrives. */
    private static VariantSearch search(Supplier<Exploration<Node<?>>> servers) {
        return VariantSearch.explored(() -> servers.get().names("S1", "S2", "S3")
                .timeouts(2).duplicating()
                .ignoring((node, message) ->
                        message instanceof Message m && m.term() < ((Server) node).term)
                .always("leader completeness", s -> {
                    List<Server> all = s.nodes().stream().map(Server.class::cast).toList();
                    return all.stream().filter(server -> server.role == Role.LEADER)
                            .allMatch(leader -> hasAllCommitted(leader, all));
                }));
    }

    private static boolean hasAllCommitted(Server leader, List<Server> servers) {
        return servers.stream()
                .flatMap(server -> server.committedInTerm.headMap(leader.term).values().stream())
                .allMatch(entries -> entries.size() <= leader.log.size()
                        && entries.equals(leader.log.subList(0, entries.size())));
    }
}
