package distsys.run.search;

import distsys.run.FaultModel;
import distsys.run.FaultModel.Failure;
import java.util.Collections;
import java.util.List;

/** What a {@link Chain} can do next, and how often each {@link Tactic} does it. */
enum Move {
    /** Replaces the previous split. */
    SPLIT(6, 40, Failure.LOSS, Failure.DELAY),
    /** Cuts one node off, in one direction or both. */
    ISOLATE(5, 5, Failure.LOSS, Failure.DELAY),
    /** Cuts one link. */
    CUT(3, 2, Failure.LOSS, Failure.DELAY),
    DROP(5, 2, Failure.LOSS),
    HOLD(6, 5, Failure.DELAY),
    /** Holds one message, which later ones overtake. */
    HOLD_FIRST(6, 6, Failure.DELAY),
    REPEAT(6, 4, Failure.DUPLICATION),
    CRASH(7, 6, Failure.CRASH),
    /** One node, or all, crash and restart immediately. */
    REBOOT(4, 22, Failure.CRASH),
    CRASH_INSIDE(10, 4, Failure.CRASH_IN_HANDLER),
    /** A crash just before a sync that follows a send or another sync. */
    CRASH_BEFORE_SYNC(8, 5, Failure.CRASH_IN_HANDLER),
    PAUSE(3, 3, Failure.PAUSE),
    /** Holds back the timers of one node, or of several, which then fire at the same instant. */
    STALL(5, 4, Failure.PAUSE),
    /** Cues a burst of requests. */
    REQUESTS(8, 4),
    /** Ends all faults so far. */
    HEAL(1, 2);

    private final int inSkirmish, inSiege;
    /** One of these must be in the model. */
    private final List<Failure> failures;

    Move(int inSkirmish, int inSiege, Failure... failures) {
        this.inSkirmish = inSkirmish;
        this.inSiege = inSiege;
        this.failures = List.of(failures);
    }

    int weight(Tactic tactic) {
        return tactic == Tactic.SIEGE ? inSiege : inSkirmish;
    }

    boolean isFault() {
        return !failures.isEmpty();
    }

    boolean isAllowedBy(FaultModel model) {
        if (!isFault()) return this == HEAL || model.client() >= 0;
        boolean hasVictim = switch (failures.getFirst()) {
            case LOSS, DELAY, DUPLICATION -> model.network().size() > 1;
            case CRASH, CRASH_IN_HANDLER, PAUSE -> !model.mortal().isEmpty();
        };
        return hasVictim && !Collections.disjoint(failures, model.failures());
    }
}
