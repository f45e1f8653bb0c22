package distsys.problems.variants;

import static distsys.Lab.explore;

import distsys.Exploration;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Lesson 41's two-phase commit, with participants that ask each other (Bernstein, Hadzilacos and
 * Goodman, 1987, section 7.4).
 */
final class CooperativeCommit {

    enum Status { NOTHING, PREPARED, COMMITTED, ABORTED }

    record Prepare() {}
    record Yes() {}
    record No() {}
    record Commit() {}
    record Abort() {}
    record Question() {}
    record InDoubt() {}
    record Timeout() {}

    private static final NodeId COORDINATOR = NodeId.of(0);

    private static final Baseline COMMIT = new Baseline(
            "A coordinator and two or more participants run two-phase commit for one transaction.",
            List.of("The coordinator sends Prepare. On receiving it, a participant with nothing "
                            + "on its disk either saves “prepared” and votes yes, or aborts and "
                            + "votes no. Any other participant votes no if it has aborted, and "
                            + "otherwise yes.",
                    "An undecided coordinator commits once every participant has voted yes. It "
                            + "aborts after a no, a timeout or a restart. It sends its outcome to "
                            + "the participants, which adopt it.",
                    "A prepared participant without an outcome is in doubt. Whenever it times "
                            + "out, it asks all other nodes, and it adopts any outcome that it "
                            + "is told.",
                    "A node that is asked answers with its outcome, if it has one. A participant "
                            + "in doubt answers “in doubt”. One with nothing on its disk aborts, "
                            + "and answers “abort”. An undecided coordinator stays silent.",
                    "A node commits or aborts by saving that outcome, and never changes it. It "
                            + "always saves before it sends."),
            "Messages may be delayed, reordered, duplicated or lost. Any node may crash, and "
                    + "restart with what it has saved.",
            "No node commits while another aborts.");

    abstract static class Member extends Node<Object> {
        Status status = Status.NOTHING;

        boolean hasOutcome() {
            return status == Status.COMMITTED || status == Status.ABORTED;
        }

        Object outcome() {
            return status == Status.COMMITTED ? new Commit() : new Abort();
        }

        void save(Status next) {
            status = next;
            disk().write("status", next);
            disk().sync();
        }

        void finish(Status outcome) {
            save(outcome);
            cancel(new Timeout());
        }
    }

    static class Coordinator extends Member {
        final TreeSet<NodeId> yes = new TreeSet<>();

        @Override protected void start() {
            status = disk().read("status", Status.NOTHING);
            if (hasOutcome()) return;
            if (disk().read("begun", false)) {
                onTimeoutOrRestart();
                return;
            }
            // Only so that a restart can be told from the first start.
            disk().write("begun", true);
            disk().sync();
            askForVotes();
        }

        @Override protected void receive(NodeId from, Object message) {
            if (hasOutcome()) {
                if (message instanceof Question) send(from, outcome());
                return;
            }
            if (message instanceof Timeout) onTimeoutOrRestart();
            if (message instanceof No) decide(Status.ABORTED);
            if (message instanceof Yes) {
                yes.add(from);
                if (yes.size() == peers().size()) decide(Status.COMMITTED);
            }
        }

        void onTimeoutOrRestart() {
            decide(Status.ABORTED);
        }

        void askForVotes() {
            broadcast(new Prepare());
            after(ms(50), new Timeout());
        }

        private void decide(Status outcome) {
            finish(outcome);
            yes.clear();
            broadcast(outcome());
        }
    }

    static class Participant extends Member {
        @Override protected void start() {
            status = disk().read("status", Status.NOTHING);
            if (status == Status.PREPARED) after(ms(100), new Timeout());
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Prepare _ -> vote();
                case Question _ -> answer(from);
                case Commit _ when !hasOutcome() -> finish(Status.COMMITTED);
                case Abort _ when !hasOutcome() -> finish(Status.ABORTED);
                case Timeout _ -> {
                    broadcast(new Question());
                    after(ms(100), new Timeout());
                }
                default -> {}
            }
        }

        private void vote() {
            if (status == Status.NOTHING) {
                boolean canDoItsPart = random().nextInt(2) == 0;
                if (canDoItsPart) prepare();
                else finish(Status.ABORTED);
            }
            send(COORDINATOR, status == Status.ABORTED ? new No() : new Yes());
        }

        void prepare() {
            save(Status.PREPARED);
            after(ms(100), new Timeout());
        }

        private void answer(NodeId asker) {
            if (status == Status.NOTHING) finish(Status.ABORTED);
            send(asker, hasOutcome() ? outcome() : new InDoubt());
        }
    }

    static final class Reader extends Participant {
        @Override protected void receive(NodeId from, Object message) {
            boolean isOutcome = message instanceof Commit || message instanceof Abort;
            if (!isOutcome) super.receive(from, message);
        }

        @Override void prepare() {}
    }

    static final class Resending extends Coordinator {
        @Override void onTimeoutOrRestart() {
            askForVotes();
        }
    }

    static class Inferring extends Participant {
        final TreeSet<NodeId> inDoubt = new TreeSet<>();

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof InDoubt && status == Status.PREPARED) {
                inDoubt.add(from);
                if (inDoubt.size() >= answersNeeded()) finish(Status.COMMITTED);
            } else {
                super.receive(from, message);
            }
            if (hasOutcome()) inDoubt.clear();
        }

        int answersNeeded() {
            return peers().size() - 1;
        }
    }

    static final class Hasty extends Inferring {
        @Override int answersNeeded() {
            return 1;
        }
    }

    private CooperativeCommit() {}

    static Variant readOnly() {
        return Variant.unsafe("read-only-participant", COMMIT,
                "Often one participant only reads. It has nothing to commit or undo, so the "
                        + "guarantee needs to hold only among the other nodes. To spare it the "
                        + "disk writes, a colleague has it vote yes without saving “prepared”, "
                        + "and ignore the coordinator’s outcome. It follows the rules in all "
                        + "other respects.",
                "The coordinator has committed, and A has aborted.",
                "Rule 4 takes an empty disk as proof that the participant has not voted yes, so "
                        + "that the coordinator cannot have committed. That is no longer true. "
                        + "Below, B only reads. It votes yes, and later tells A, which is in "
                        + "doubt, to abort. No crash is needed.",
                List.of("All participants vote yes, the reader without saving anything, and the "
                                + "coordinator commits.",
                        "A participant in doubt asks the reader, and the question arrives after "
                                + "the reader has voted.",
                        "The reader finds nothing on its disk and answers “abort”, which the "
                                + "other adopts before it hears of the commit."),
                search(Coordinator::new, Participant::new, Reader::new),
                search(Coordinator::new, Participant::new, Participant::new));
    }

    static Variant allInDoubt() {
        return Variant.safe("all-in-doubt", COMMIT,
                "Participants hold their locks for as long as the coordinator is down. A "
                        + "colleague lets a participant in doubt commit once every other "
                        + "participant has answered “in doubt”, however old those answers are. "
                        + "Also, after a timeout or a restart, an undecided coordinator now sends "
                        + "Prepare again instead of aborting. It still aborts after a no.",
                "The first node to commit has a yes from every participant, or is itself "
                        + "prepared and has “in doubt” from all the others. Either way, every "
                        + "participant has saved “prepared”. The coordinator and the prepared "
                        + "participants now abort only after hearing from a node that has "
                        + "aborted, so the first node to abort is a participant that has never "
                        + "prepared. It saves its abort, so it never prepares later either. A "
                        + "commit thus needs every participant to prepare, and an abort needs "
                        + "one that never does, so no run has both.",
                List.of("Any commit, by the old rule or the new one, means that every participant "
                                + "has saved “prepared”.",
                        "The coordinator no longer aborts on its own, so every abort goes back "
                                + "to a participant that aborted without having prepared.",
                        "That participant’s abort is on its disk, so it never prepares, and the "
                                + "two cases exclude each other."),
                search(Resending::new, Inferring::new, Inferring::new)
                        .or(withThree(Inferring::new)),
                search(Coordinator::new, Inferring::new, Inferring::new)
                        .and(withThree(Hasty::new)));
    }

    private static VariantSearch search(Supplier<Coordinator> coordinator,
            Supplier<Participant> a, Supplier<Participant> b) {
        return oneOutcome(() -> explore(1, coordinator).with(1, a).with(1, b)
                .names("coordinator", "A", "B").timeouts(2).duplicating().crashes(1).restarts(1));
    }

    /** With two participants, one answer is all of them. Three leave no room for faults. */
    private static VariantSearch withThree(Supplier<Participant> participant) {
        return oneOutcome(() -> explore(1, Resending::new).with(3, participant).timeouts(1));
    }

    private static VariantSearch oneOutcome(Supplier<Exploration<?>> model) {
        return VariantSearch.explored(() -> model.get().always("one outcome", s -> {
            // From the disks, since a node that is down has an outcome too.
            List<Object> saved = IntStream.range(0, s.size())
                    .filter(node -> !(s.node(node) instanceof Reader))
                    .mapToObj(node -> s.onDisk(node, "status")).toList();
            return !(saved.contains(Status.COMMITTED) && saved.contains(Status.ABORTED));
        }));
    }
}
