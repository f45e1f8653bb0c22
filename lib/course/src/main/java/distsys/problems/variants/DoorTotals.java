package distsys.problems.variants;

import static distsys.Lab.explore;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/** Lesson 33's G-counter (Shapiro and others, 2011, section 3.1.2), and what may count twice. */
final class DoorTotals {

    record Enter(String door) {}
    record Visitor() {}
    record Gossip() {}
    record Totals(List<Integer> totals) {}
    record Report(int ownTotal, int shown) {}
    record AskForMyTotal() {}
    record YourTotal(int total) {}

    private static final List<String> DOORS = List.of("north", "south", "east");

    private static final Baseline MUSEUM = new Baseline(
            "A museum has two or more doors, each with a server that counts the visitors who "
                    + "enter there. Departures are not counted.",
            List.of("Each server keeps one total per door, at first 0, and shows their sum.",
                    "When a visitor enters, that door’s server adds 1 to its own total.",
                    "From time to time, a server sends all its totals to some of the others. For "
                            + "each door, the receiver keeps the greater total.",
                    "A server syncs every change to disk before it shows or sends it, and loads "
                            + "its state after a restart."),
            "Messages between servers may be delayed, reordered, duplicated or lost. Servers may "
                    + "crash and restart, and disks survive. A door is closed while its server is "
                    + "down.",
            "No server ever shows more than the number of visitors who have entered the museum "
                    + "so far.");

    /** The last node. It keeps the true count, which no crash of a server may erase. */
    static final class Street extends Node<Object> {
        int entered;

        @Override protected void start() {
            // The search may crash any node. A run in which it picks this one proves nothing.
            if (disk().read("started", false)) {
                entered = Integer.MAX_VALUE;
                return;
            }
            disk().write("started", true);
            disk().sync();
            for (String door : DOORS.subList(0, size() - 1)) after(ms(50), new Enter(door));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof Enter(String door))) return;
            entered++;
            send(members().get(DOORS.indexOf(door)), new Visitor());
            after(ms(50), message);
        }
    }

    static class Door extends Node<Object> {
        final List<Integer> totals = new ArrayList<>();

        @Override protected void start() {
            totals.addAll(Collections.nCopies(size() - 1, 0));
            recover();
            after(ms(50), new Gossip());
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Visitor() -> {
                    count();
                    save();
                }
                case Gossip() -> {
                    otherDoors().forEach(door -> send(door, news()));
                    after(ms(50), message);
                }
                default -> hear(from, message);
            }
        }

        void count() {
            addToOwnTotal(1);
        }

        Object news() {
            return new Totals(List.copyOf(totals));
        }

        void hear(NodeId from, Object message) {
            if (!(message instanceof Totals(List<Integer> theirs))) return;
            for (int door = 0; door < totals.size(); door++) merge(door, theirs.get(door));
            save();
        }

        void merge(int door, int total) {
            totals.set(door, Math.max(totals.get(door), total));
        }

        void recover() {
            Collections.copy(totals, disk().read("totals", List.<Integer>of()));
        }

        void save() {
            disk().write("totals", List.copyOf(totals));
            disk().sync();
        }

        int shows() {
            return sum();
        }

        final List<NodeId> otherDoors() {
            return peers().stream().filter(peer -> peer.index() < totals.size()).toList();
        }

        final int sum() {
            return totals.stream().mapToInt(Integer::intValue).sum();
        }

        final void addToOwnTotal(int visitors) {
            totals.set(id().index(), totals.get(id().index()) + visitors);
        }
    }

    static final class Diskless extends Door {
        boolean waiting = true;

        @Override void recover() {
            send(otherDoors().getFirst(), new AskForMyTotal());
        }

        @Override void save() {}

        @Override void hear(NodeId from, Object message) {
            switch (message) {
                case AskForMyTotal() -> send(from, new YourTotal(totals.get(from.index())));
                case YourTotal(int total) when waiting -> {
                    waiting = false;
                    addToOwnTotal(total);
                }
                case Totals(List<Integer> theirs) -> {
                    for (NodeId door : otherDoors()) merge(door.index(), theirs.get(door.index()));
                }
                default -> {}
            }
        }
    }

    static class Reporting extends Door {
        int shown;

        @Override void count() {
            super.count();
            shown++;
        }

        @Override Object news() {
            return new Report(totals.get(id().index()), shown);
        }

        @Override void hear(NodeId from, Object message) {
            if (!(message instanceof Report(int total, int theirs))) return;
            merge(from.index(), total);
            shown = Math.max(shown, Math.max(sum(), theirs));
            save();
        }

        @Override void recover() {
            super.recover();
            shown = disk().read("shown", 0);
        }

        @Override void save() {
            disk().write("shown", shown);
            super.save();
        }

        @Override int shows() {
            return shown;
        }
    }

    /** Treats the growth of another door's total as it treats a visitor of its own. */
    static final class AddingGrowth extends Reporting {
        @Override void merge(int door, int total) {
            shown += Math.max(0, total - totals.get(door));
            super.merge(door, total);
        }
    }

    private DoorTotals() {}

    static Variant noDisk() {
        return Variant.unsafe("door-without-disk", MUSEUM,
                "Disks wear out, so a colleague drops rule 4. Whenever a server starts, it sets "
                        + "all totals to 0, and asks another server what total it has for this "
                        + "door. So that visitors need not wait, the starting server follows rules "
                        + "1 to 3 straight away, except that rule 3 never changes its own total. "
                        + "When the first answer arrives, it adds that number to its own total, "
                        + "and it ignores any further answers.",
                "One visitor has entered, but north shows 2.",
                "Adding is right only if the answer includes none of the visitors that the "
                        + "server has counted since it started. But its new total can overtake "
                        + "its request, and then comes back in the answer. This can happen after "
                        + "a restart, or, as here, at the very first start.",
                List.of("A server starts, and counts a visitor before it has an answer.",
                        "Its new total reaches the other server before that one answers, so the "
                                + "answer includes the visitor.",
                        "The server adds the answer to its total, and shows more visitors than "
                                + "have entered."),
                search(2, Diskless::new), search(2, Door::new));
    }

    static Variant twoNumbers() {
        return Variant.safe("two-number-gossip", MUSEUM,
                "Messages grow with the number of doors. A colleague has a server send only its "
                        + "own total and the number that it shows. That number is now a separate "
                        + "part of its state, at first 0, and rule 2 adds 1 to it as well as to "
                        + "the total. A receiver keeps the greater total for the sender’s door. "
                        + "It then shows the greatest of three numbers: the one that it showed, "
                        + "the one that the sender showed, and the sum of its totals.",
                "A door’s total rises only when a visitor enters there, and other servers only "
                        + "copy it, so no sum of totals exceeds the true count. The invariant is "
                        + "that no shown number does either, whether it is at a server, on a disk "
                        + "or in a message. A visitor adds 1 to one shown number, but also to the "
                        + "true count. A receiver picks one of three numbers, each of which is at "
                        + "most the true count, and a restart only loads an earlier number. Since "
                        + "the true count never falls, late and duplicate messages do no harm.",
                List.of("No copy of a total exceeds its door’s visitors, so no sum of totals "
                                + "exceeds the true count.",
                        "A visitor raises a shown number by 1, and the true count too.",
                        "A receiver only picks among numbers that were at most the true count, "
                                + "which never falls, so by induction none exceeds it."),
                search(3, Reporting::new), search(3, AddingGrowth::new));
    }

    /** No visitor may be duplicated, so duplicates come from gossiping the same state again. */
    private static VariantSearch search(int doors, Supplier<Door> door) {
        List<String> names = new ArrayList<>(DOORS.subList(0, doors));
        names.add("street");
        return VariantSearch.explored(() -> explore(doors, door).with(1, Street::new)
                .names(names.toArray(String[]::new)).timeouts(3).crashes(1).restarts(1)
                .always("never too many", s -> {
                    int entered = ((Street) s.node(doors)).entered;
                    return s.nodes().stream()
                            .noneMatch(node -> node instanceof Door d && d.shows() > entered);
                }));
    }
}
