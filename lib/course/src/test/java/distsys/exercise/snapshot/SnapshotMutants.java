package distsys.exercise.snapshot;

import distsys.algo.snapshot.Branch;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.model.NodeId;
import java.util.TreeSet;

/** Wrong answers to 16-snapshot. */
@Mutants(value = "16-snapshot", shows = {"money in flight", "several requests for a snapshot"})
final class SnapshotMutants {

    private SnapshotMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends Branch {
        boolean recorded;
        final TreeSet<NodeId> open = new TreeSet<>();

        @Override protected void begin() {
            if (!recorded) record();
        }

        void record() {
            recorded = true;
            keepBalance();
            open.addAll(others());
            sendMarkers();
        }

        @Override protected void marker(NodeId from) {
            if (!recorded) record();
            close(from);
        }

        void close(NodeId from) {
            if (open.remove(from) && open.isEmpty()) finish();
        }

        @Override protected void money(NodeId from, int crowns) {
            if (open.contains(from)) keepUnderWay(from, crowns);
        }
    }

    @Mutant(value = "puts in its own crowns, and nothing that was on its way", fails = "total", hints = {
            "Some crowns had left one branch and not yet reached the other. Who records them?",
            "Once a branch has recorded its balance, record the money from each other branch until that branch's marker arrives."})
    static final class OnlyBalances extends Base {
        @Override protected void money(NodeId from, int crowns) {}
    }

    @Mutant(value = "puts its crowns in with the next money, not with the marker", fails = "exact", hints = {
            "Between the first marker and keepBalance(), money arrived or left. To which side of the snapshot does it belong?",
            "Call keepBalance() and sendMarkers() immediately, in begin() or in marker(from), before anything else can happen."})
    static final class Later extends Base {
        private boolean waits;

        @Override void record() {
            recorded = true;
            open.addAll(others());
            sendMarkers();
            waits = true;
            if (id().index() == 0) money(id(), 0);
        }

        @Override protected void money(NodeId from, int crowns) {
            if (waits) keepBalance(); else super.money(from, crowns);
            waits = false;
        }

        @Override void close(NodeId from) {
            super.close(from);
            if (open.isEmpty() && waits) money(from, 0);
        }
    }

    @Mutant(value = "stops to listen to all channels with the first marker", fails = "total", hints = {
            "A marker came from one branch. What can still be in flight from the others?",
            "Once a branch has recorded its balance, record the money from each other branch until that branch's marker arrives."})
    static final class ClosesAll extends Base {
        @Override protected void money(NodeId from, int crowns) {
            if (open.size() == others().size()) keepUnderWay(from, crowns);
        }
    }

    @Mutant(value = "takes money that comes after the marker, too", fails = "exact", hints = {
            "This money was sent after its sender had recorded its balance. How can the receiver see that?",
            "A branch's marker closes the channel from that branch: do not record what arrives from it afterwards, even if other "
                    + "channels are still open."})
    static final class NeverCloses extends Base {
        @Override protected void money(NodeId from, int crowns) {
            if (!open.isEmpty()) keepUnderWay(from, crowns);
        }
    }

    @Mutant(value = "forgets the channel from the last branch", fails = "total", hints = {
            "From which branch is the missing money? What does your code do with the channel from it?",
            "Once a branch has recorded its balance, record the money from each other branch until that branch's marker arrives."})
    static final class ForgetsOne extends Base {
        @Override protected void money(NodeId from, int crowns) {
            if (from.index() < others().size()) super.money(from, crowns);
        }
    }

    @Mutant(value = "records anew whenever it is asked", fails = "exact", hints = {
            "This branch was asked for a snapshot when it had already begun one. What did begin() do then?",
            "Begin with a look at whether this branch has recorded its balance. If it has, begin() does nothing: it is the same "
                    + "snapshot."})
    static final class BeginsAgain extends Base {
        @Override protected void begin() {
            record();
        }
    }

    @Mutant(value = "says that it is ready with the first marker, and goes on recording", fails = "ends", hints = {
            "One marker has arrived. From which branches could money still be in flight?",
            "Call finish() when a marker has arrived from every other branch, not before."})
    static final class ReadyEarly extends Base {
        private boolean ready;

        @Override void close(NodeId from) {
            open.remove(from);
            if (!ready) finish();
            ready = true;
        }
    }

    @Mutant(value = "puts its crowns in again with each marker", fails = "exact", hints = {
            "How often did this branch record its balance? Which of the numbers belongs to the snapshot?",
            "Only the first marker makes a branch record its balance, and only if it has not done so yet."})
    static final class Again extends Base {
        @Override protected void marker(NodeId from) {
            if (recorded) keepBalance();
            super.marker(from);
        }
    }

    @Mutant(value = "the one that begins waits for no marker from whom it has told first", fails = "ends", hints = {
            "Markers have arrived from all the other branches. Which line calls finish() then?",
            "After each marker, check whether it was the last one that was missing. If so, call finish(), once."})
    static final class NeverReady extends Base {
        @Override void close(NodeId from) {
            open.remove(from);
        }

        @Override protected void money(NodeId from, int crowns) {
            super.money(from, crowns);
            if (recorded && open.isEmpty() && others().size() > 2) finish();
        }
    }

    @Mutant(value = "answers each marker with markers", fails = "markers", hints = {
            "This branch had sent its markers already. What made it send more?",
            "A branch sends markers only once, right after it has recorded its balance. Later markers are not answered."})
    static final class AnswersAll extends Base {
        private int sent;

        @Override protected void marker(NodeId from) {
            super.marker(from);
            if (sent++ < 5) sendMarkers();
        }
    }

    @Mutant(value = "records no money after the first minute", fails = "exact", hints = {
            "Look at when the missing money arrived. Was its channel still open?",
            "A channel can be slow for any length of time. Record its money until its marker arrives."})
    static final class StopsListening extends Base {
        @Override protected void money(NodeId from, int crowns) {
            if (now().toMinutes() < 1) super.money(from, crowns);
        }
    }

    @Mutant(value = "keeps the open channels in the bits of a long", fails = "ends", hints = {
            "How many branches are there? Whose marker had not arrived?",
            "There can be more branches than a long has bits. Keep the open channels in a set."})
    static final class Bits extends Base {
        @Override void close(NodeId from) {
            if (open.removeIf(id -> id.index() % Long.SIZE == from.index() % Long.SIZE) && open.isEmpty()) finish();
        }
    }

    @Mutant(value = "takes a late request for a new snapshot", fails = "ends", hints = {
            "The branch was asked again after it had finished. What did it do then?",
            "All requests belong to the same snapshot. A branch that has recorded its balance ignores them, even after finish()."})
    static final class StartsOver extends Base {
        @Override protected void begin() {
            if (!recorded || open.isEmpty() && now().toSeconds() > 0) record();
        }
    }
}
