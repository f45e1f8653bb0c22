package distsys.problems.variants;

import distsys.problems.kinds.Generator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** All proposed changes, by unit of the main route. */
public final class Variants {

    private Variants() {}

    /** The first is the one that the unit's wrap-up opens with. Neighbours differ in protocol. */
    public static Generator<?>[] forms(int unit) {
        return of(unit).toArray(Generator<?>[]::new);
    }

    /** The id of one of those forms. */
    public static String idOf(Generator<?> form) {
        return ((Variant) form).id();
    }

    /** Its verdict. */
    public static boolean isSafe(Generator<?> form) {
        return ((Variant) form).isSafe();
    }

    /**
     * All but the first and those with these ids, with a list for each protocol. Two of one list
     * would hint at each other.
     */
    public static List<List<Generator<?>>> forExams(int unit, List<String> excluded) {
        var byProtocol = new LinkedHashMap<Baseline, List<Generator<?>>>();
        for (Variant variant : of(unit).stream().skip(1).toList()) {
            if (excluded.contains(variant.id())) continue;
            byProtocol.computeIfAbsent(variant.baseline(), _ -> new ArrayList<>()).add(variant);
        }
        return List.copyOf(byProtocol.values());
    }

    /** The first is unsafe, so that a wrap-up shows a run. The other verdicts follow no order. */
    static List<Variant> of(int unit) {
        return switch (unit) {
            case 1 -> List.of(DurableStamps.hundredthEvent(), RequestFilter.highestOnly(),
                    MajorityStore.nearbyReplica(), RequestFilter.busyBank(),
                    DurableStamps.wallClock(), MajorityStore.recoverFromPeers());
            case 2 -> List.of(AppendOffsets.offsetTakenBack(), RepeatedTasks.latestMapFile(),
                    FencedTakeover.directHandover(), AppendOffsets.offsetPerRecord(),
                    FencedTakeover.alwaysReplies(), RepeatedTasks.outputInPlace());
            case 3 -> List.of(DigestPull.numberPerPartner(), DoorTotals.twoNumbers(),
                    Refutation.ackClears(), DoorTotals.noDisk(), DigestPull.numberPerWriter(),
                    Refutation.everyTenth());
            case 4 -> List.of(LogCommitment.committedPart(), PaxosBallots.mostReported(),
                    TermElection.yieldingCandidate(), CooperativeCommit.readOnly(),
                    LogCommitment.allCopies(), CooperativeCommit.allInDoubt(),
                    PaxosBallots.promiseOnlyWhenAsked(), TermElection.ownVoteAfterRestart());
            case 5 -> List.of(MajorityRegister.equalValue(), WaitedTimestamps.clientTimestamp(),
                    ValidatedCommit.oneTest(), WaitedTimestamps.middle(),
                    MajorityRegister.copyInQuery(), ValidatedCommit.unreadWrites());
            default -> throw new IllegalArgumentException("There is no unit " + unit + ".");
        };
    }
}
