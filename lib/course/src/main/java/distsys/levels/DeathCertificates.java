package distsys.levels;

import static distsys.Lab.explore;

import distsys.Exploration;
import distsys.GameLevel;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.play.NodeCard;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Deleting one item from three sites, by direct mail and push gossip (Demers and others, 1987, section 2). */
final class DeathCertificates {

    /** In the order of their versions. */
    enum Item { NOTHING, TEA, CERTIFICATE }
    record Round() {}
    record Gossip(Item item) {}
    record Delete() {}
    record Certificate() {}
    record Stored() {}
    record Discard() {}

    private static final NodeId DELETER = NodeId.of(1);

    static class Site extends Node<Object> {
        Item item = Item.TEA;
        final Set<NodeId> confirmed = new TreeSet<>();

        @Override protected void start() {
            after(ms(1_000), id().equals(DELETER) ? new Delete() : new Round());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Round m) on(m);
            if (message instanceof Gossip m) on(m);
            if (message instanceof Delete m) on(m);
            if (message instanceof Certificate m) on(from, m);
            if (message instanceof Stored m) on(from, m);
            if (message instanceof Discard m) on(m);
        }

        void on(Round m) {
            broadcast(new Gossip(item));
            after(ms(1_000), new Round());
        }

        void on(Gossip m) {
            // NOTHING < TEA < CERTIFICATE
            if (m.item().compareTo(item) > 0) {
                item = m.item();
            }
        }

        void on(Delete m) {
            item = Item.CERTIFICATE;
            broadcast(new Certificate());
        }

        void on(NodeId from, Certificate m) {
            item = Item.CERTIFICATE;
            send(from, new Stored());
        }

        void on(NodeId from, Stored m) {
            confirmed.add(from);
        }

        void on(Discard m) {
            item = Item.NOTHING;
        }
    }

    static final class Tidy extends Site {
        @Override void on(NodeId from, Stored m) {
            confirmed.add(from);
            if (confirmed.size() < 2) return;
            item = Item.NOTHING;
            broadcast(new Discard());
        }
    }

    private DeathCertificates() {}

    static GameLevel<?> tidyUp() {
        return model(Tidy::new).play().original(model(Site::new)).actions(Delete.class)
                .story("Three sites hold “tea”, and gossip to repair each other's copies. Deleting “tea” leaves a death certificate, "
                        + "a note that overrides it. Certificates take up space, so someone discards them, but only once every site has "
                        + "confirmed that it has one.")
                .goal("Can all three sites hold “tea” again after it is deleted?")
                .smallPrint("Only n1 deletes. Only n0 and n2 gossip, each to both other sites, which costs a timeout.")
                .nudge("Once all have confirmed, no site holds “tea”. Is a site the only place where it can be?")
                .reasons("Every site deletes “tea” before any discards.", "A certificate always overrides the old value.",
                        "A site gossips only what it currently holds.")
                .moral("Every site had deleted “tea”, but a copy was still in the network, and no certificate was left to stop it. A "
                        + "certificate must outlast every old copy, including those in delayed messages.")
                .code("on").cards(DeathCertificates::describe)
                .label(Round.class, "gray", _ -> "Gossip")
                .label(Delete.class, "gray", _ -> "Delete tea")
                .label(Gossip.class, "blue", m -> nameOf(m.item()) + " | gossip")
                .label(Certificate.class, "orange", _ -> "certificate | please confirm")
                .label(Stored.class, "green", _ -> "confirmed")
                .label(Discard.class, "violet", _ -> "discard it");
    }

    private static Exploration<Site> model(Supplier<Site> site) {
        return explore(3, site).timeouts(2).sometimes("resurrected everywhere",
                s -> !s.node(DELETER.index()).confirmed.isEmpty() && s.nodes().stream().allMatch(node -> node.item == Item.TEA));
    }

    private static String nameOf(Item item) {
        return switch (item) {
            case NOTHING -> "nothing";
            case TEA -> "tea";
            case CERTIFICATE -> "certificate";
        };
    }

    private static void describe(Site site, NodeCard card) {
        switch (site.item) {
            case NOTHING -> card.status("empty", "gray");
            case TEA -> card.status("has it", "blue");
            case CERTIFICATE -> card.status("deleted", "orange");
        }
        card.row("holds", nameOf(site.item));
        if (card.name().equals(DELETER.toString())) card.row("confirmed", site.confirmed);
    }
}
