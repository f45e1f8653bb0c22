package distsys.run.search;

import distsys.run.FaultModel;
import distsys.run.FaultModel.Failure;

/** What a {@link Chain} can do next. */
enum Move {
    /** Cuts one node off, in one direction or both. */
    ISOLATE(Failure.LOSS),
    /** Replaces the previous split. */
    SPLIT(Failure.LOSS),
    /** Cuts one link. */
    CUT(Failure.LOSS),
    DROP(Failure.LOSS),
    HOLD(Failure.DELAY),
    REPEAT(Failure.DUPLICATION),
    CRASH(Failure.CRASH),
    /** One node, or all, crash and restart immediately. */
    REBOOT(Failure.CRASH),
    CRASH_INSIDE(Failure.CRASH_IN_HANDLER),
    PAUSE(Failure.PAUSE),
    /** Holds back the timers of one node, or of all but one. */
    STALL(Failure.PAUSE),
    /** Cues a burst of requests. */
    REQUESTS(null),
    /** Ends all faults so far. */
    HEAL(null);

    private final Failure failure;

    Move(Failure failure) {
        this.failure = failure;
    }

    boolean isFault() {
        return failure != null;
    }

    boolean isAllowedBy(FaultModel model) {
        if (failure == null) return this == HEAL || model.client() >= 0;
        boolean hasVictim = switch (failure) {
            case LOSS, DELAY, DUPLICATION -> model.network().size() > 1;
            case CRASH, CRASH_IN_HANDLER, PAUSE -> !model.mortal().isEmpty();
        };
        return hasVictim && model.failures().contains(failure);
    }
}
