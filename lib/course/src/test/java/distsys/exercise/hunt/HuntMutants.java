package distsys.exercise.hunt;

import distsys.algo.hunt.Hunter;
import distsys.algo.hunt.Plan;
import distsys.algo.hunt.Stay;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import java.util.List;
import java.util.stream.Collectors;

/** Wrong answers to 71-hunt. A changed number in a plan is another right plan, so none is made by a machine. */
@Mutants(value = "71-hunt", shows = {}, mechanical = false)
final class HuntMutants {

    private static final String ALARM = "Go through this run by hand. Which of your conditions fails, and does a promise demand it?";
    private static final String ONLY = "No promise says by how much a token grows, how many stays there are, or how long they last.";
    private static final String MISSED = "Go through your keeps(…) with this run by hand. Which condition should have failed?";
    private static final String APART = "Each stay, including the last, must begin after the one before it has ended.";
    private static final String GROW = "Each token, including the last, must be greater than the one before it, whichever client had that.";
    private static final String WAITS = "The third promise is kept only if waiting is empty.";
    private static final String PLANS = "Compare your plans with the table in the text. What never happens in them, or only in one way?";

    private HuntMutants() {}

    /** Right, in parts of which each mutant lacks one. */
    abstract static class Base implements Hunter {
        @Override public Plan plan(int run) {
            int at = 20 + 7 * run;
            return switch (run % 4) {
                case 0 -> Plan.clients(4);
                case 1 -> Plan.clients(4).duplication(0.3);
                case 2 -> Plan.clients(4).serverCrashes(at, at + 20);
                default -> Plan.clients(4).clientCrashes(1, at).clientCrashes(2, at + 50);
            };
        }

        @Override public boolean keeps(List<Stay> stays, List<String> waiting) {
            return waiting.isEmpty() && areApart(stays) && grow(stays);
        }

        boolean areApart(List<Stay> stays) {
            for (Stay a : stays) for (Stay b : stays) if (a != b && a.from() <= b.from() && b.from() < a.to()) return false;
            return true;
        }

        boolean grow(List<Stay> stays) {
            for (int i = 1; i < stays.size(); i++) if (stays.get(i).token() <= stays.get(i - 1).token()) return false;
            return true;
        }
    }

    @Mutant(value = "calls all servers faulty", fails = "right", hints = {
            ALARM,
            ONLY})
    static final class Suspicious extends Base {
        @Override public boolean keeps(List<Stay> stays, List<String> waiting) {
            return false;
        }
    }

    @Mutant(value = "wants tokens that grow by one", fails = "right", hints = {
            ALARM,
            ONLY})
    static final class ByOne extends Base {
        @Override boolean grow(List<Stay> stays) {
            for (int i = 1; i < stays.size(); i++) if (stays.get(i).token() != stays.get(i - 1).token() + 1) return false;
            return true;
        }
    }

    @Mutant(value = "has one client", fails = "a", hints = {
            PLANS,
            "Nothing needs to go wrong for this fault, but clients must compete for the lock. Use three or more."})
    static final class Alone extends Base {
        @Override public Plan plan(int run) {
            return run % 2 == 0 ? Plan.clients(1) : Plan.clients(1).serverCrashes(100 + run, 150 + run);
        }
    }

    @Mutant(value = "does not check whether stays overlap", fails = "notices", hints = {
            MISSED,
            APART})
    static final class LooksAway extends Base {
        @Override boolean areApart(List<Stay> stays) {
            return true;
        }
    }

    @Mutant(value = "lets no message arrive twice", fails = "b", hints = {
            PLANS,
            "Let many messages arrive twice, with several clients."})
    static final class Once extends Base {
        @Override public Plan plan(int run) {
            return run % 4 == 1 ? Plan.clients(4) : super.plan(run);
        }
    }

    @Mutant(value = "does not look at tokens", fails = "notices", hints = {
            MISSED,
            GROW})
    static final class NoTokens extends Base {
        @Override boolean grow(List<Stay> stays) {
            return true;
        }
    }

    @Mutant(value = "lets the server be away for long", fails = "d", hints = {
            PLANS,
            "Crash the server while a client has the lock, and bring it back before the lease is over. Vary the time."})
    static final class LongAway extends Base {
        @Override public Plan plan(int run) {
            return run % 4 == 2 ? Plan.clients(4).serverCrashes(20 + 7 * run, 320 + 7 * run) : super.plan(run);
        }
    }

    @Mutant(value = "lets nothing crash and nothing be lost", fails = "c", hints = {
            PLANS,
            "Crash the server in some runs and a client in others, at a different time in each run."})
    static final class Mild extends Base {
        @Override public Plan plan(int run) {
            return run % 2 == 0 ? Plan.clients(4) : Plan.clients(4).duplication(0.3);
        }
    }

    @Mutant(value = "does not check whether a client still waits", fails = "e", hints = {
            MISSED,
            WAITS})
    static final class Patient extends Base {
        @Override public boolean keeps(List<Stay> stays, List<String> waiting) {
            return areApart(stays) && grow(stays);
        }
    }

    @Mutant(value = "lets one client wait forever", fails = "notices", hints = {
            MISSED,
            WAITS})
    static final class OneMayWait extends Base {
        @Override public boolean keeps(List<Stay> stays, List<String> waiting) {
            return waiting.size() <= 1 && areApart(stays) && grow(stays);
        }
    }

    @Mutant(value = "sees an overlap only if one stay is inside another", fails = "notices", hints = {
            MISSED,
            APART})
    static final class SeesNestedOnly extends Base {
        @Override boolean areApart(List<Stay> stays) {
            for (int i = 1; i < stays.size(); i++) if (stays.get(i).to() < stays.get(i - 1).to()) return false;
            return true;
        }
    }

    @Mutant(value = "accepts the same token twice", fails = "notices", hints = {
            MISSED,
            GROW})
    static final class AllowsEqual extends Base {
        @Override boolean grow(List<Stay> stays) {
            for (int i = 1; i < stays.size(); i++) if (stays.get(i).token() < stays.get(i - 1).token()) return false;
            return true;
        }
    }

    @Mutant(value = "compares only the tokens of the same client", fails = "notices", hints = {
            MISSED,
            GROW})
    static final class OwnTokens extends Base {
        @Override boolean grow(List<Stay> stays) {
            return stays.stream().collect(Collectors.groupingBy(Stay::client)).values().stream().allMatch(super::grow);
        }
    }

    @Mutant(value = "does not look at the last stay", fails = "notices", hints = {
            MISSED,
            APART})
    static final class SkipsLast extends Base {
        @Override public boolean keeps(List<Stay> stays, List<String> waiting) {
            return super.keeps(stays.isEmpty() ? stays : stays.subList(0, stays.size() - 1), waiting);
        }
    }

    @Mutant(value = "tolerates an overlap of a hundredth of a millisecond", fails = "notices", hints = {
            MISSED,
            APART})
    static final class Tolerant extends Base {
        @Override boolean areApart(List<Stay> stays) {
            for (int i = 1; i < stays.size(); i++) if (stays.get(i).from() + 0.01 < stays.get(i - 1).to()) return false;
            return true;
        }
    }

    @Mutant(value = "looks at the first twenty stays only", fails = "notices", hints = {
            MISSED,
            APART})
    static final class FirstTwenty extends Base {
        @Override public boolean keeps(List<Stay> stays, List<String> waiting) {
            return super.keeps(stays.subList(0, Math.min(20, stays.size())), waiting);
        }
    }
}
