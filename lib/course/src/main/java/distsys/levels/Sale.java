package distsys.levels;

import static distsys.Lab.explore;

import distsys.Exploration;
import distsys.GameLevel;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.play.NodeCard;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Lesson 41's sale: two-phase commit between a shop and two banks (Gray and Lamport, 2006, section 3.1). */
final class Sale {

    enum Outcome { COMMIT, ABORT }
    record Prepare() {}
    record Vote(boolean yes) {}
    record Decision(Outcome outcome) {}
    record Timeout() {}

    private static final String STORY = "A shop and two banks must all commit a sale, or all abort it. Committing takes two yes votes. ";

    abstract static class Party extends Node<Object> {
        /** Null until this node has committed or aborted. */
        Outcome outcome;
    }

    static class Shop extends Party {
        final Collection<NodeId> yes = emptyTally();

        @Override protected void start() {
            if (disk().read("begun", false)) {
                restart();
                return;
            }
            disk().write("begun", true);
            disk().sync();
            broadcast(new Prepare());
            after(ms(50), new Timeout());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Vote m) on(from, m);
            if (message instanceof Timeout m) on(m);
        }

        Collection<NodeId> emptyTally() {
            return new TreeSet<>();
        }

        void decide(Outcome result) {
            save(result);
            broadcast(new Decision(result));
        }

        void restart() {
            outcome = disk().read("outcome", null);
            if (outcome != null) return;
            decide(Outcome.ABORT);
        }

        void on(NodeId bank, Vote m) {
            if (outcome != null) return;
            if (m.yes()) yes.add(bank);
            else decide(Outcome.ABORT);
            if (yes.size() < 2) return;
            decide(Outcome.COMMIT);
        }

        void on(Timeout m) {
            if (outcome != null) return;
            decide(Outcome.ABORT);
        }

        void save(Outcome result) {
            disk().write("outcome", result);
            disk().sync();
            outcome = result;
            cancel(new Timeout());
        }
    }

    static final class VoteList extends Shop {
        @Override Collection<NodeId> emptyTally() {
            return new ArrayList<>();
        }
    }

    static final class TellsFirst extends Shop {
        @Override void decide(Outcome result) {
            broadcast(new Decision(result));
            save(result);
        }
    }

    static final class TellsAbortFirst extends Shop {
        @Override void decide(Outcome result) {
            if (result == Outcome.ABORT) {
                broadcast(new Decision(result));
                save(result);
                return;
            }
            save(result);
            broadcast(new Decision(result));
        }
    }

    static final class Bank extends Party {
        final boolean canCommit;
        boolean hasVoted;

        Bank(boolean canCommit) {
            this.canCommit = canCommit;
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Prepare m) on(from, m);
            if (message instanceof Decision m) on(from, m);
        }

        void on(NodeId shop, Prepare m) {
            if (outcome != null) return;
            if (!canCommit) outcome = Outcome.ABORT;
            hasVoted = true;
            send(shop, new Vote(canCommit));
        }

        void on(NodeId shop, Decision m) {
            if (outcome != null) return;
            outcome = canCommit ? m.outcome()
                                : Outcome.ABORT;
        }
    }

    private Sale() {}

    static GameLevel<?> voteList() {
        return level(overdrawn(VoteList::new), overdrawn(Shop::new)).code("emptyTally", "on")
                .story(STORY + "The buyer has no money at bankA, so that bank will vote no. Someone makes the shop keep the yes votes "
                        + "in a list instead of a set.")
                .smallPrint("Crashes are left out.")
                .nudge("What can a list hold that a set cannot?")
                .reasons("Only one of the banks ever votes yes.", "A single no makes the shop abort.", "Both banks get the same decision.")
                .moral("The shop counted two yes votes, but both came from bankB. Any message can arrive twice, so count the voters, "
                        + "not the messages.");
    }

    static GameLevel<?> tellsFirst() {
        return crashLevel(TellsFirst::new, "each decision")
                .reasons("A commit still needs a yes from both banks.", "A bank obeys only the first decision it gets.",
                        "The shop saves right after it announces.")
                .moral("The shop announced a commit, forgot it in the crash, and aborted. A crash erases memory, but not the messages "
                        + "in flight. Save first, then announce.");
    }

    static GameLevel<?> tellsAbortFirst() {
        return crashLevel(TellsAbortFirst::new, "an abort")
                .reasons("A restart never changes an announced decision.", "The shop never aborts once both banks vote yes.",
                        "A bank obeys only the first decision it gets.")
                .impossible(1, "A commit is saved before it is announced, so it survives any crash. An announced abort can be forgotten, "
                        + "but the restarted shop then aborts again, before it looks at any vote. So the shop only ever announces one "
                        + "outcome, and the banks follow it. Databases use this to skip a disk sync: it is called presumed abort.");
    }

    private static GameLevel<Node<?>> crashLevel(Supplier<Shop> changed, String announcedEarly) {
        return level(crashing(changed), crashing(Shop::new)).crashing("shop").code("decide", "restart", "on")
                .story(STORY + "The shop aborts if it times out, or restarts with no saved decision. Disks are slow, so someone makes it "
                        + "announce " + announcedEarly + " before saving it.")
                .smallPrint("Only the shop can crash, even halfway through a step. The banks do not ask for a missing decision.")
                .nudge("The shop can crash halfway through a step. What has it sent by then, and what will it decide after the restart?");
    }

    private static GameLevel<Node<?>> level(Exploration<Node<?>> changed, Exploration<Node<?>> original) {
        return changed.play().original(original).goal("Can one of them commit while another aborts?").cards(Sale::describe)
                .label(Timeout.class, "gray", _ -> "Time out")
                .label(Prepare.class, "orange", _ -> "ready?")
                .label(Vote.class, "blue", m -> m.yes() ? "yes" : null)
                .label(Vote.class, "gray", _ -> "no")
                .label(Decision.class, "green", m -> m.outcome() == Outcome.COMMIT ? "commit" : null)
                .label(Decision.class, "gray", _ -> "abort");
    }

    private static Exploration<Node<?>> overdrawn(Supplier<Shop> shop) {
        return model(shop, false).timeouts(1).duplicates(1);
    }

    private static Exploration<Node<?>> crashing(Supplier<Shop> shop) {
        return model(shop, true).timeouts(1).crashes(1).restarts(1);
    }

    private static Exploration<Node<?>> model(Supplier<Shop> shop, boolean buyerCanPay) {
        return explore(1, () -> new Bank(buyerCanPay)).with(1, shop).with(1, () -> new Bank(true)).names("bankA", "shop", "bankB")
                .always("all or nothing", s -> {
                    List<Outcome> outcomes = s.nodes().stream().map(node -> ((Party) node).outcome).toList();
                    return !(outcomes.contains(Outcome.COMMIT) && outcomes.contains(Outcome.ABORT));
                });
    }

    private static void describe(Node<?> node, NodeCard card) {
        switch (((Party) node).outcome) {
            case null -> card.status("waiting", "gray");
            case COMMIT -> card.status("committed", "green");
            case ABORT -> card.status("aborted", "gray");
        }
        if (node instanceof Bank bank) {
            String vote = bank.canCommit ? "yes" : "no";
            card.row("can commit", vote).row("voted", bank.hasVoted ? vote : null);
        }
        if (node instanceof Shop shop) {
            Object saved = card.saved("outcome");
            card.row("yes from", shop.yes).row("disk", saved == null ? null : saved == Outcome.COMMIT ? "commit" : "abort");
        }
    }
}
