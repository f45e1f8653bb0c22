package distsys.problems.variants;

import static distsys.Lab.explore;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import distsys.Exploration;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Paxos for a single value, as wrap-up 49u states it (Lamport, 2001, section 2.2). */
final class PaxosBallots {

    record Ask(int ballot) {}
    record Answer(int ballot, Proposal lastAccepted) {}
    record Proposal(int ballot, String value) {}

    private static final int SERVERS = 5;
    private static final int MAJORITY = 3;
    private static final Proposal COFFEE = new Proposal(1, "coffee");
    private static final Proposal TEA = new Proposal(2, "tea");

    private static final Baseline PAXOS = new Baseline(
            "Five servers use Paxos to choose one value. Proposers, which are separate nodes, may "
                    + "make attempts at any time. Each attempt has a unique positive number, its "
                    + "ballot. Each server keeps a ballot called its promise, which is 0 at first.",
            List.of("A proposer sends Ask, with its ballot, to all five servers.",
                    "A server ignores an Ask if its promise is higher. Otherwise it raises its "
                            + "promise to that ballot, and answers with the ballot and a report: "
                            + "the proposal that it accepted most recently, if any, with that "
                            + "proposal’s ballot.",
                    "Once three servers have answered for its ballot, the proposer sends one "
                            + "proposal to all five: the reported value with the highest ballot, "
                            + "or its own value if none was reported.",
                    "A server ignores a proposal if its promise is higher than the proposal’s "
                            + "ballot. Otherwise it accepts the proposal, and raises its promise "
                            + "to that ballot.",
                    "A value is chosen, for good, once three servers have accepted it in the "
                            + "same ballot."),
            "Messages may be delayed, reordered, duplicated or lost. A node that crashes stays "
                    + "down.",
            "No two different values are ever chosen.");

    static class Acceptor extends Node<Object> {
        int promise;
        /** It reports only the last one; the claim reads them all. */
        final List<Proposal> accepted = new ArrayList<>();

        /** Puts it in the middle of a story. */
        Acceptor with(int promise, Proposal... accepted) {
            this.promise = promise;
            this.accepted.addAll(List.of(accepted));
            return this;
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Ask(int ballot) && ballot >= promise) {
                promise = ballot;
                send(from, new Answer(ballot, accepted.isEmpty() ? null : accepted.getLast()));
            }
            if (message instanceof Proposal proposal && proposal.ballot() >= promise) {
                accept(proposal);
            }
        }

        void accept(Proposal proposal) {
            promise = proposal.ballot();
            note(proposal);
        }

        final void note(Proposal proposal) {
            // Without repeats, so that duplicates cannot make the list grow forever.
            accepted.remove(proposal);
            accepted.add(proposal);
        }
    }

    /** The proposer of ballot 3. */
    static class Proposer extends Node<Object> {
        private static final int BALLOT = 3;
        final TreeMap<NodeId, Proposal> reports = new TreeMap<>();
        boolean hasProposed;

        @Override protected void start() {
            for (int server = 0; server < SERVERS; server++) {
                send(NodeId.of(server), new Ask(BALLOT));
            }
        }

        @Override protected void receive(NodeId from, Object message) {
            if (hasProposed || !(message instanceof Answer answer)) return;
            reports.put(from, answer.lastAccepted());
            if (reports.size() < MAJORITY) return;
            List<Proposal> reported = reports.values().stream().filter(Objects::nonNull).toList();
            String value = reported.stream().max(preference(reported)).map(Proposal::value)
                    .orElse("juice");
            hasProposed = true;
            reports.clear();
            for (int server = 0; server < SERVERS; server++) {
                send(NodeId.of(server), new Proposal(BALLOT, value));
            }
        }

        Comparator<Proposal> preference(List<Proposal> reported) {
            return Comparator.comparingInt(Proposal::ballot);
        }
    }

    /** The proposer of ballot 1, whose three answers reported nothing. */
    static final class SlowProposer extends Node<Object> {
        @Override protected void start() {
            for (int server = 0; server < SERVERS; server++) send(NodeId.of(server), COFFEE);
        }

        @Override protected void receive(NodeId from, Object message) {}
    }

    static final class MostReported extends Proposer {
        @Override Comparator<Proposal> preference(List<Proposal> reported) {
            Map<String, Long> counts = reported.stream()
                    .collect(groupingBy(Proposal::value, counting()));
            return Comparator.<Proposal, Long>comparing(p -> counts.get(p.value()))
                    .thenComparing(super.preference(reported));
        }
    }

    static final class KeepsPromise extends Acceptor {
        @Override void accept(Proposal proposal) {
            note(proposal);
        }
    }

    private PaxosBallots() {}

    static Variant mostReported() {
        return Variant.unsafe("most-reported-value", PAXOS,
                "A colleague wants proposers to finish the attempt that has got furthest, and "
                        + "changes rule 3. The proposer takes the value that occurs most often in "
                        + "its three answers, not counting those that report nothing. Only in a "
                        + "tie does the highest ballot decide. If no value was reported, it still "
                        + "takes its own.",
                "Tea was chosen in ballot 2, and coffee in ballot 3.",
                "At the start, two attempts are over. Ballot 1 was answered by S1, S2 and S3, and "
                        + "only S1 and S2 accepted its coffee. Ballot 2 was answered by S3, S4 "
                        + "and S5, which reported nothing, and all three accepted its tea, so tea "
                        + "is chosen. Now P3 tries ballot 3. Its three answers must include a "
                        + "server that has accepted tea, but one such server is all that is "
                        + "certain, and the two others can outnumber it.",
                List.of("Two servers accept one value, which is not enough to choose it.",
                        "The other three choose a different value, in a higher ballot whose "
                                + "answers allow it to propose that value.",
                        "A still higher ballot hears from the first two servers and a third, "
                                + "so it proposes the first value, which is then chosen too."),
                afterTwoBallots(MostReported::new), afterTwoBallots(Proposer::new));
    }

    static Variant promiseOnlyWhenAsked() {
        return Variant.unsafe("promise-only-when-asked", PAXOS,
                "Rules 2 and 4 both raise the promise. A colleague points out that a proposal is "
                        + "sent only after a majority has promised its ballot, and simplifies "
                        + "rule 4. A server still ignores a proposal if its promise is higher, "
                        + "and accepts it otherwise, but accepting leaves its promise as it is.",
                "Tea was chosen in ballot 2, and coffee in ballot 3.",
                "At the start, S1, S2 and S3 have answered ballot 1, and P1 is about to propose "
                        + "coffee. Meanwhile S3, S4 and S5 have answered ballot 2, and S1, S4 and "
                        + "S5 have accepted its tea, so tea is chosen. Ballot 2’s Ask never "
                        + "reached S1, so its promise is still 1. It can therefore "
                        + "accept the older proposal after the newer one, and then it no longer "
                        + "reports tea. Ballot 3, from P3, depends on S1 to learn of the tea. The "
                        + "change would be safe if a server reported the accepted proposal with "
                        + "the highest ballot instead.",
                List.of("A value is chosen with the help of a server that has not answered that "
                                + "ballot, and so still has a lower promise.",
                        "That server then accepts a late proposal from a lower ballot, and "
                                + "reports that one instead.",
                        "A higher ballot therefore misses the chosen value, proposes a different "
                                + "one, and gets that chosen too."),
                withLateProposal(KeepsPromise::new), withLateProposal(Acceptor::new));
    }

    private static VariantSearch afterTwoBallots(Supplier<Proposer> proposer) {
        return search(() -> explore(2, () -> new Acceptor().with(1, COFFEE))
                .with(3, () -> new Acceptor().with(2, TEA)).with(1, proposer)
                .names("S1", "S2", "S3", "S4", "S5", "P3"));
    }

    private static VariantSearch withLateProposal(Supplier<Acceptor> server) {
        return search(() -> explore(1, () -> {
            // S1 accepts tea by its own rule 4, which decides what its promise is.
            Acceptor first = server.get().with(1);
            first.accept(TEA);
            return first;
        }).with(1, () -> server.get().with(1)).with(1, () -> server.get().with(2))
                .with(2, () -> server.get().with(2, TEA))
                .with(1, SlowProposer::new).with(1, Proposer::new)
                .names("S1", "S2", "S3", "S4", "S5", "P1", "P3"));
    }

    /** It needs no crashes: a node that stays down is one at which nothing more arrives. */
    private static VariantSearch search(Supplier<Exploration<Node<?>>> nodes) {
        return VariantSearch.explored(() -> nodes.get().duplicating()
                .ignoring((node, _) -> node instanceof Proposer proposer && proposer.hasProposed)
                .always("one value", s -> chosenValues(s.nodes()) <= 1));
    }

    private static long chosenValues(List<Node<?>> nodes) {
        Map<Proposal, Long> copies = nodes.subList(0, SERVERS).stream()
                .flatMap(server -> ((Acceptor) server).accepted.stream())
                .collect(groupingBy(proposal -> proposal, counting()));
        return copies.keySet().stream().filter(proposal -> copies.get(proposal) >= MAJORITY)
                .map(Proposal::value).distinct().count();
    }
}
