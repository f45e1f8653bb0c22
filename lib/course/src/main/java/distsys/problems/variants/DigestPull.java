package distsys.problems.variants;

import static distsys.Lab.explore;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Lesson 30's anti-entropy by pull (Demers and others, 1987, section 1.3), and how small its digest
 * can be. One number per writer is the idea of van Renesse and others, 2008, section 3.2.
 */
final class DigestPull {

    /** The writer is a site's name, and the later letter wins a tie. */
    record Item(String key, String value, int number, String writer) {
        boolean isNewerThan(Item other) {
            if (other == null) return true;
            if (number != other.number) return number > other.number;
            return writer.compareTo(other.writer) > 0;
        }
    }

    record Call(String partner) {}
    record Write(String key, String value) {}
    record Digest(List<Item> versions) {}
    record PerWriter(List<Integer> highest) {}
    record Above(int number) {}
    /** Only the claim reads {@code held}, which is all that the partner held when it replied. */
    record Reply(List<Item> items, List<Item> held) {}

    private static final List<String> SITES = List.of("A", "B", "C");

    private static final Baseline PULL = new Baseline(
            "Three sites replicate many keys by anti-entropy. All start empty.",
            List.of("A site holds at most one item per key: a value or a death certificate, with "
                            + "a version. Certificates are kept forever.",
                    "Any site may write or delete any key. The version names the writer, and its "
                            + "number is one above the highest that this site holds for any key, "
                            + "or 1. The higher number is newer, and the writer’s name breaks a "
                            + "tie.",
                    "At any time, a site may send any partner a digest of its keys and their "
                            + "versions. The partner replies with all its items that are newer or "
                            + "missing from the digest.",
                    "The reply is one message, even if it is empty. In one step, the caller keeps "
                            + "each item in it, unless it holds a newer one for that key."),
            "Messages may be delayed, reordered, duplicated or lost. No site crashes.",
            "Once a site has handled a reply, it holds every item that the partner held when it "
                    + "replied, or a newer one for the same key.");

    static class Site extends Node<Object> {
        final TreeMap<String, Item> items = new TreeMap<>();
        /** Only the claim reads it. */
        boolean leftBehind;

        @Override protected void start() {
            // The story begins after these writes, which keeps the runs short.
            if (name().equals("B")) {
                write("x", "milk");
                write("x", "deleted");
                after(ms(50), new Write("y", "jam"));
            }
            if (name().equals("C")) write("y", "tea");
            for (String site : SITES) {
                if (!site.equals(name())) after(ms(50), new Call(site));
            }
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Write(String key, String value) -> write(key, value);
                case Call(String site) -> {
                    NodeId partner = members().get(SITES.indexOf(site));
                    send(partner, digestFor(partner));
                    after(ms(50), message);
                }
                case Reply reply -> onReply(from, reply);
                default -> send(from, new Reply(
                        items.values().stream().filter(item -> wants(message, item)).toList(),
                        List.copyOf(items.values())));
            }
        }

        Object digestFor(NodeId partner) {
            return new Digest(List.copyOf(items.values()));
        }

        void onReply(NodeId partner, Reply reply) {
            for (Item item : reply.items()) {
                if (lacks(item)) items.put(item.key(), item);
            }
            leftBehind |= reply.held().stream().anyMatch(this::lacks);
        }

        static int highest(List<Item> some) {
            return some.stream().mapToInt(Item::number).max().orElse(0);
        }

        private static boolean wants(Object digest, Item item) {
            return switch (digest) {
                case Digest(List<Item> versions) -> versions.stream()
                        .filter(theirs -> theirs.key().equals(item.key()))
                        .allMatch(item::isNewerThan);
                case PerWriter(List<Integer> highest) ->
                        item.number() > highest.get(SITES.indexOf(item.writer()));
                case Above(int number) -> item.number() > number;
                default -> throw new IllegalArgumentException("Not a digest: " + digest);
            };
        }

        private boolean lacks(Item item) {
            return item.isNewerThan(items.get(item.key()));
        }

        private void write(String key, String value) {
            items.put(key, new Item(key, value, highest(List.copyOf(items.values())) + 1, name()));
        }

        private String name() {
            return SITES.get(id().index());
        }
    }

    static final class NumberPerPartner extends Site {
        final TreeMap<NodeId, Integer> received = new TreeMap<>();

        @Override Object digestFor(NodeId partner) {
            return new Above(received.getOrDefault(partner, 0));
        }

        @Override void onReply(NodeId partner, Reply reply) {
            super.onReply(partner, reply);
            received.merge(partner, highest(reply.items()), Math::max);
        }
    }

    static final class NumberPerWriter extends Site {
        @Override Object digestFor(NodeId partner) {
            List<Integer> numbers = new ArrayList<>();
            for (String site : SITES) {
                numbers.add(highest(
                        items.values().stream().filter(i -> i.writer().equals(site)).toList()));
            }
            return new PerWriter(List.copyOf(numbers));
        }
    }

    private DigestPull() {}

    static Variant numberPerPartner() {
        return Variant.unsafe("number-per-partner", PULL,
                "Digests grow with the number of keys. A colleague has each site remember, for "
                        + "each partner, the highest version number in any reply from that "
                        + "partner, or 0 at first. The site sends this number in place of the "
                        + "digest, and the partner replies with all its items that have a higher "
                        + "number.",
                "A has handled B’s reply, but lacks y, which B held when it replied.",
                "Before the first step, B has written x and deleted it, so it holds a certificate "
                        + "with number 2. C has written y, with number 1, and no site has made a "
                        + "call yet. A site’s own writes get rising numbers, but the items that "
                        + "it fetches from others can have any number. B fetches y after it has "
                        + "sent number 2 to A, so it never sends y to A. (In the steps, “held” "
                        + "is what the partner held when it replied. The caller does not see it.)",
                List.of("A caller gets a reply from a partner, and remembers a number from it.",
                        "After replying, that partner gets an item from the third site whose "
                                + "number is no higher, and which is news to the caller.",
                        "The caller asks that partner again, and the reply leaves the item out."),
                search(NumberPerPartner::new), search(Site::new));
    }

    static Variant numberPerWriter() {
        return Variant.safe("number-per-writer", PULL,
                "Digests grow with the number of keys. A colleague has the digest list just one "
                        + "number for each of the three sites: the highest among the caller’s "
                        + "current items that were written by that site, or 0 if there are none. "
                        + "The partner replies with all its items that have a higher number than "
                        + "the digest gives for their writer.",
                "Say that a site covers an item if it holds that item or a newer one for the key; "
                        + "once it does, it always will. Each writer’s numbers rise, because the "
                        + "highest number that a site holds never falls. The invariant is that a "
                        + "site that holds an item covers all earlier items by the same writer. A "
                        + "write preserves this, because a site covers all that it has written. If "
                        + "a reply leaves an item out, the caller held that item or a later one by "
                        + "the same writer, so it covers the item already. After the reply, the "
                        + "caller therefore covers all that the partner held, which is the "
                        + "guarantee. So it also covers all that the partner covered, which "
                        + "preserves the invariant for the items that it has just taken.",
                List.of("The invariant: a site that holds an item also holds every earlier item by "
                                + "that writer, or a newer one for the same key.",
                        "So an item that a reply leaves out is no news to the caller.",
                        "The invariant lasts, because each writer’s numbers rise, and a reply "
                                + "brings all that the caller lacks in one step."),
                search(NumberPerWriter::new), search(NumberPerPartner::new));
    }

    private static VariantSearch search(Supplier<Site> site) {
        return VariantSearch.explored(() -> explore(SITES.size(), site)
                .names(SITES.toArray(String[]::new)).timeouts(4).duplicates(1)
                .always("caught up", s -> s.nodes().stream().noneMatch(node -> node.leftBehind)));
    }
}
