package distsys.problems.variants;

import static distsys.Lab.explore;

import distsys.Exploration;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Lesson 31's incarnation numbers (Das, Gupta and Motivala, 2002, section 4.2). */
final class Refutation {

    record PingTimesOut() {}
    record Ping() {}
    record Ack() {}
    record Suspect(int incarnation) {}
    record Alive(int incarnation) {}
    /** X's own “alive”. Only the claim reads which suspicion it answers. */
    record Answer(int alive, int toSuspect) {}

    private static final int WATCHERS = 2;
    private static final int BLOCK = 10;
    private static final String NUMBER = "incarnation";

    private static final Baseline SWIM = new Baseline(
            "In SWIM, several nodes ping a member X, which sends acks. We leave out the step from "
                    + "suspect to dead.",
            List.of("Each node holds a belief about X, at first “alive, 0”. It replaces its belief "
                            + "with any update that ranks higher: “alive, 0” < “suspect, 0” < "
                            + "“alive, 1” < “suspect, 1”, and so on. It sends each new belief as "
                            + "an update to all others, including X.",
                    "If a node believes “alive, n” when one of its pings times out, it changes "
                            + "its belief to “suspect, n”. It goes on pinging X.",
                    "X has an incarnation number, at first 0. When it receives “suspect, n”, it "
                            + "adds 1 to its number, unless that is already above n. Either way, "
                            + "it answers by sending all nodes “alive” with its number. It ignores "
                            + "other updates.",
                    "X syncs its number to disk before sending it, and loads it after a restart."),
            "Messages may be delayed, reordered, duplicated or lost. X may crash and restart at "
                    + "any time, and its disk survives. No other node crashes.",
            "After a node has handled X’s answer to “suspect, n”, its belief is never "
                    + "“suspect, n”.");

    static class Watcher extends Node<Object> {
        int incarnation;
        boolean suspects;
        /** Only the claim reads it. */
        final TreeSet<Integer> answered = new TreeSet<>();

        Watcher(int incarnation) {
            this.incarnation = incarnation;
        }

        @Override protected void start() {
            // One accuser keeps the search small. The other node still passes on late copies.
            if (id().index() == 0) after(ms(50), new PingTimesOut());
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case PingTimesOut() -> {
                    learn(incarnation, true);
                    pingAgain();
                    after(ms(50), message);
                }
                case Suspect(int number) -> learn(number, true);
                case Alive(int number) -> learn(number, false);
                case Answer(int number, int toSuspect) -> {
                    answered.add(toSuspect);
                    learn(number, false);
                }
                default -> {}
            }
        }

        /** An ack changes no belief here, so the search can do without pings. */
        void pingAgain() {}

        void learn(int number, boolean suspicion) {
            boolean ranksHigher = number > incarnation
                    || number == incarnation && suspicion && !suspects;
            if (!ranksHigher) return;
            incarnation = number;
            suspects = suspicion;
            broadcast(suspicion ? new Suspect(number) : new Alive(number));
        }

        boolean holdsAnsweredSuspicion() {
            return suspects && answered.contains(incarnation);
        }
    }

    static final class Vouching extends Watcher {
        Vouching() {
            super(0);
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Ack && suspects) learn(incarnation + 1, false);
            else super.receive(from, message);
        }

        @Override void pingAgain() {
            send(members().getLast(), new Ping());
        }
    }

    static class Member extends Node<Object> {
        int incarnation;

        @Override protected void start() {
            incarnation = disk().read(NUMBER, 0);
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Ping) send(from, new Ack());
            if (!(message instanceof Suspect(int number))) return;
            if (incarnation <= number) {
                incarnation++;
                save();
            }
            broadcast(new Answer(incarnation, number));
        }

        void save() {
            disk().write(NUMBER, incarnation);
            disk().sync();
        }
    }

    /** It begins just below a multiple of ten, so that a short run can get past one. */
    static class SavingRarely extends Member {
        @Override protected void start() {
            int stored = disk().read(NUMBER, -1);
            incarnation = stored < 0 ? 0 : stored + jump();
            super.save();
            if (stored < 0) incarnation = BLOCK - 1;
        }

        int jump() {
            return BLOCK;
        }

        @Override void save() {
            if (incarnation % BLOCK == 0) super.save();
        }
    }

    static final class NotJumping extends SavingRarely {
        @Override int jump() {
            return 0;
        }
    }

    static final class SavingOnlyAtRestart extends SavingRarely {
        @Override void save() {}
    }

    private Refutation() {}

    static Variant ackClears() {
        return Variant.unsafe("ack-clears-suspicion", SWIM,
                "A suspicion can take a long time to reach X. A colleague points out that an ack "
                        + "is a sign of life too: if a node believes “suspect, n” when it gets an "
                        + "ack from X, it changes its belief to “alive, n + 1”, and spreads that "
                        + "as usual.",
                "A has handled X’s answer to “suspect, 1”, and still believes “suspect, 1”.",
                "Adding 1 is enough only as long as no update carries a number above X’s own. "
                        + "Now A moves to incarnation 1 while X, which has not received "
                        + "“suspect, 0”, is still in incarnation 0. So X answers “suspect, 1” with "
                        + "“alive, 1”, which ranks lower. (The run leaves out the pings that time "
                        + "out.)",
                List.of("A node clears a suspicion after an ack, and so gets ahead of X’s number, "
                                + "because X has not received that suspicion.",
                        "A new suspicion carries the higher number, and reaches X.",
                        "X adds only 1, so its answer ranks below that suspicion, which a node "
                                + "believes even after the answer."),
                search(Vouching::new, Member::new), search(() -> new Watcher(0), Member::new));
    }

    static Variant everyTenth() {
        return Variant.safe("every-tenth-incarnation", SWIM,
                "A suspected member is often overloaded, and the sync delays its answer. A "
                        + "colleague has X sync its number only when it becomes a multiple of 10. "
                        + "In that case, X still syncs before it sends the number. The disk holds "
                        + "0 at first. After a restart, X takes the stored number plus 10, and "
                        + "syncs that before it handles any message.",
                "Every number that X has sent is below the stored number plus 10, because X syncs "
                        + "each multiple of 10 before it sends it. So after a restart, X is above "
                        + "every number that it has sent. The other nodes only copy numbers, so no "
                        + "update carries a number above X’s current one. When X receives "
                        + "“suspect, n”, its number is therefore at least n, and its answer "
                        + "carries at least n + 1. That answer ranks above the suspicion, and a "
                        + "node’s belief never falls in rank.",
                List.of("A restart never takes X below a number that it has sent, since all of "
                                + "those are below the stored number plus 10.",
                        "The others only copy numbers, so no suspicion is above X’s number, and "
                                + "X’s answer ranks above the suspicion.",
                        "A belief never falls in rank, so no late copy brings the suspicion back."),
                search(() -> new Watcher(BLOCK - 1), SavingRarely::new)
                        .or(pastTen(SavingRarely::new)),
                search(() -> new Watcher(BLOCK - 1), NotJumping::new)
                        .and(pastTen(SavingOnlyAtRestart::new)));
    }

    /**
     * It takes three suspicions to reach “suspect, 11”, which X cannot refute if it restarts at 10.
     * That leaves room for only one watcher.
     */
    private static VariantSearch pastTen(Supplier<Member> member) {
        return refuted(() -> explore(1, () -> new Watcher(BLOCK - 1)).with(1, member).timeouts(3));
    }

    private static VariantSearch search(Supplier<Watcher> watcher, Supplier<Member> member) {
        return refuted(() -> explore(WATCHERS, watcher).with(1, member).names("A", "B", "X")
                .timeouts(2));
    }

    private static VariantSearch refuted(Supplier<Exploration<?>> model) {
        return VariantSearch.explored(() -> model.get().crashes(1).restarts(1)
                .always("refuted for good", s -> s.nodes().stream().noneMatch(
                        node -> node instanceof Watcher w && w.holdsAnsweredSuspicion())));
    }
}
