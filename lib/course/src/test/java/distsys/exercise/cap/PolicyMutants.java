package distsys.exercise.cap;

import distsys.algo.cap.Op;
import distsys.algo.cap.Policy;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.model.NodeId;
import java.util.List;
import java.util.TreeSet;

/** The policy of lesson 01, and wrong ones. */
@Mutants(value = "01-policy", shows = {
        "a replica that is down", "a cut from the start", "two halves", "writes on both sides", "a minority that is asked",
        "a replica alone"})
final class PolicyMutants {

    private PolicyMutants() {}

    /** A right answer, with the seams at which the mutants differ. */
    abstract static class Base implements Policy {
        final List<NodeId> members;

        Base(List<NodeId> members) {
            this.members = members;
        }

        boolean browse(List<NodeId> reachable) {
            return true;
        }

        boolean read(List<NodeId> reachable) {
            return enough(reachable);
        }

        boolean write(List<NodeId> reachable) {
            return enough(reachable);
        }

        boolean enough(List<NodeId> reachable) {
            return 2 * reachable.size() > members.size();
        }

        @Override public boolean mayServe(Op op, List<NodeId> reachable) {
            return switch (op) {
                case BROWSE -> browse(reachable);
                case READ -> read(reachable);
                case WRITE -> write(reachable);
            };
        }
    }

    @Mutant(value = "takes the majority of those it reaches, not of all members", fails = "oneSideWrites", hints = {
            "Each side of the partition took its own number of replicas for enough. Enough of how many?",
            "Compare reachable.size() with members.size(): members lists all replicas, and does not shrink when some are unreachable."})
    static final class MajorityOfReachable extends Base {
        MajorityOfReachable(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            return reachable.size() > reachable.size() / 2;
        }
    }

    @Mutant(value = "considers only those replicas members that it has ever reached", fails = "oneSideWrites", hints = {
            "A replica that is cut off from the start has never reached the others. Are they members all the same?",
            "Do not collect members: the list that the constructor got has all of them."})
    static final class MajorityOfSeen extends Base {
        private final TreeSet<NodeId> seen = new TreeSet<>();

        MajorityOfSeen(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            seen.addAll(reachable);
            return 2 * reachable.size() > seen.size();
        }
    }

    @Mutant(value = "half is enough", fails = "oneSideWrites", hints = {
            "Four replicas, two on each side of the partition. What does your rule say on each side?",
            "Exactly half is not more than half: use > instead of >=."})
    static final class HalfIsEnough extends Base {
        HalfIsEnough(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            return 2 * reachable.size() >= members.size();
        }
    }

    @Mutant(value = "rounds the half down", fails = "oneSideWrites", hints = {
            "Which groups were allowed to serve? Write down the smallest for 3, for 4 and for 5 members.",
            "reachable already includes this replica, and in Java 5 / 2 is 2. Try 2 * reachable.size() > members.size()."})
    static final class RoundsDown extends Base {
        RoundsDown(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            return reachable.size() >= members.size() / 2;
        }
    }

    @Mutant(value = "counts itself twice", fails = "oneSideWrites", hints = {
            "Which groups were allowed to serve? Write down the smallest for 3, for 4 and for 5 members.",
            "reachable already includes this replica, and in Java 5 / 2 is 2. Try 2 * reachable.size() > members.size()."})
    static final class CountsItselfTwice extends Base {
        CountsItselfTwice(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            return 2 * (reachable.size() + 1) > members.size();
        }
    }

    @Mutant(value = "always serves", fails = "oneSideWrites", hints = {
            "Each side of the partition took its own number of replicas for enough. Enough of how many?",
            "Compare reachable.size() with members.size(): members lists all replicas, and does not shrink when some are unreachable."})
    static final class AlwaysServes extends Base {
        AlwaysServes(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            return true;
        }
    }

    @Mutant(value = "goes on serving once it has reached a majority", fails = "oneSideWrites", hints = {
            "The replica reached a majority earlier. Whom can it reach now?",
            "Decide each request by the reachable of this call alone: keep no memory of earlier ones."})
    static final class Confident extends Base {
        private boolean could;

        Confident(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            could |= super.enough(reachable);
            return could;
        }
    }

    @Mutant(value = "writes anywhere, because a write need not know the old value", fails = "oneSideWrites", hints = {
            "A replica without a majority acknowledged a WRITE. What is being written on the other side in the meantime?",
            "WRITE needs a majority just as READ does."})
    static final class WritesAnywhere extends Base {
        WritesAnywhere(List<NodeId> members) {
            super(members);
        }

        @Override boolean write(List<NodeId> reachable) {
            return true;
        }
    }

    @Mutant(value = "reads on the minority side, and calls that current", fails = "noOldRead", hints = {
            "The reader was told a stale value. Where was the new one written, and could this replica reach that side?",
            "READ needs a majority just as WRITE does. Only BROWSE can do without."})
    static final class ReadsAnywhere extends Base {
        ReadsAnywhere(List<NodeId> members) {
            super(members);
        }

        @Override boolean read(List<NodeId> reachable) {
            return true;
        }
    }

    @Mutant(value = "takes a READ for a BROWSE where another can be asked", fails = "noOldRead", hints = {
            "Two replicas agreed on a stale value. How many could have the new one?",
            "A second replica is not enough for a READ: it needs more than half of all members."})
    static final class TwoAgree extends Base {
        TwoAgree(List<NodeId> members) {
            super(members);
        }

        @Override boolean read(List<NodeId> reachable) {
            return reachable.size() >= 2;
        }
    }

    @Mutant(value = "reads with exactly half, because the other half cannot write", fails = "othersRefuse", hints = {
            "This replica reached exactly half of all members, and served a READ. Which column of the table is that?",
            "READ follows the same rule as WRITE: more than half, or refuse."})
    static final class HalfReads extends Base {
        HalfReads(List<NodeId> members) {
            super(members);
        }

        @Override boolean read(List<NodeId> reachable) {
            return reachable.size() >= members.size() - reachable.size();
        }
    }

    @Mutant(value = "lets the last member break a tie: safe, but not the rule", fails = "othersRefuse", hints = {
            "This replica reached exactly half of all members. Which column of the table is that?",
            "No single member decides between two halves: both refuse."})
    static final class TieBreaker extends Base {
        TieBreaker(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            int votes = 2 * reachable.size() + (reachable.contains(members.getLast()) ? 1 : 0);
            return votes > members.size();
        }
    }

    @Mutant(value = "waits for all", fails = "majorityServes", hints = {
            "One replica may be down for good. When would yours serve again?",
            "More than half of all members is enough."})
    static final class AllOrNothing extends Base {
        AllOrNothing(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            return reachable.size() == members.size();
        }
    }

    @Mutant(value = "asks for one more than a majority", fails = "majorityServes", hints = {
            "A replica refused although it reached a majority. What is the smallest majority of 3, of 4 and of 5 members?",
            "reachable already includes this replica. Try 2 * reachable.size() > members.size()."})
    static final class OneMore extends Base {
        OneMore(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            return reachable.size() > members.size() / 2 + 1;
        }
    }

    @Mutant(value = "does not count itself", fails = "majorityServes", hints = {
            "A replica refused although it reached a majority. What is the smallest majority of 3, of 4 and of 5 members?",
            "reachable already includes this replica. Try 2 * reachable.size() > members.size()."})
    static final class ForgetsItself extends Base {
        ForgetsItself(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            return 2 * (reachable.size() - 1) > members.size();
        }
    }

    @Mutant(value = "knows five replicas by heart", fails = "majorityServes", hints = {
            "How many members are there in this run? Which number in your rule does not depend on that?",
            "Compute the majority from members.size()."})
    static final class Five extends Base {
        Five(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            return reachable.size() >= 3 && super.enough(reachable);
        }
    }

    @Mutant(value = "can do without one replica, however many there are", fails = "majorityServes", hints = {
            "A replica refused although it reached a majority. How many of five may be missing, and how many of seven?",
            "More than half of all members is enough: 2 * reachable.size() > members.size()."})
    static final class AllButOne extends Base {
        AllButOne(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            return reachable.size() >= members.size() - 1;
        }
    }

    @Mutant(value = "two are a majority, as of three", fails = "oneSideWrites", hints = {
            "How many members are there in this run? Which number in your rule does not depend on that?",
            "Compute the majority from members.size()."})
    static final class Two extends Base {
        Two(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            return reachable.size() >= 2;
        }
    }

    @Mutant(value = "a majority must include the first replica", fails = "majorityServes", hints = {
            "Which replica was missing whenever yours refused? It may be down for good.",
            "Any majority will do: only the number counts, not who is in it."})
    static final class Primary extends Base {
        Primary(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            return reachable.contains(members.getFirst()) && super.enough(reachable);
        }
    }

    @Mutant(value = "once refused, always refused", fails = "majorityServes", hints = {
            "The partition has healed, and the replica still refuses. What does it remember?",
            "Decide each request by the reachable of this call alone: keep no memory of earlier ones."})
    static final class Sulks extends Base {
        private boolean refused;

        Sulks(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            refused |= !super.enough(reachable);
            return !refused;
        }
    }

    @Mutant(value = "lets nobody browse without a majority", fails = "browseAlways", hints = {
            "A customer who only browses was refused. May the answer be stale?",
            "BROWSE is served everywhere, so return true for it before you count."})
    static final class StrictBrowsing extends Base {
        StrictBrowsing(List<NodeId> members) {
            super(members);
        }

        @Override boolean browse(List<NodeId> reachable) {
            return enough(reachable);
        }
    }

    @Mutant(value = "lets nobody browse at a replica alone", fails = "browseAlways", hints = {
            "This replica reaches no other, and has a value of its own. Is that enough for BROWSE?",
            "BROWSE is served everywhere, even by a replica that is alone."})
    static final class LonelyBrowsing extends Base {
        LonelyBrowsing(List<NodeId> members) {
            super(members);
        }

        @Override boolean browse(List<NodeId> reachable) {
            return reachable.size() > 1;
        }
    }

    @Mutant(value = "never serves alone, even if it is the only member", fails = "majorityServes", hints = {
            "How many members does this cluster have, and how many are more than half of them?",
            "2 * reachable.size() > members.size() holds for every size, so no size needs a special case."})
    static final class NeverAlone extends Base {
        NeverAlone(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            return reachable.size() > 1 && super.enough(reachable);
        }
    }

    @Mutant(value = "takes four replicas for a majority of any cluster", fails = "othersRefuse", hints = {
            "How many members does this cluster have, and how many are more than half of them?",
            "2 * reachable.size() > members.size() holds for every size, so no size needs a special case."})
    static final class AtMostFour extends Base {
        AtMostFour(List<NodeId> members) {
            super(members);
        }

        @Override boolean enough(List<NodeId> reachable) {
            return reachable.size() >= 4 || super.enough(reachable);
        }
    }

    @Mutant(value = "stops serving BROWSE after a hundred of them without a majority", fails = "browseAlways", hints = {
            "This replica has served the same request before. What has changed in your policy since then?",
            "BROWSE is served however long a partition lasts. The policy needs no field except members."})
    static final class TiresOfBrowsing extends Base {
        private int stale;

        TiresOfBrowsing(List<NodeId> members) {
            super(members);
        }

        @Override boolean browse(List<NodeId> reachable) {
            stale = enough(reachable) ? 0 : stale + 1;
            return stale <= 100;
        }
    }
}
