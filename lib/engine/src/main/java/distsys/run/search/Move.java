package distsys.run.search;

import distsys.run.FaultModel;
import distsys.run.FaultModel.Failure;
import java.util.Collections;
import java.util.List;

/** What a {@link Chain} can do next. */
enum Move {
    /** Replaces the previous split. */
    SPLIT(Failure.LOSS, Failure.DELAY),
    /** Cuts one node off, in one direction or both. */
    ISOLATE(Failure.LOSS, Failure.DELAY),
    /** Cuts one link. */
    CUT(Failure.LOSS, Failure.DELAY),
    DROP(Failure.LOSS),
    HOLD(Failure.DELAY),
    /** Holds one message, which later ones overtake. */
    HOLD_FIRST(Failure.DELAY),
    REPEAT(Failure.DUPLICATION),
    CRASH(Failure.CRASH),
    /** One node, or all, crash and restart immediately. */
    REBOOT(Failure.CRASH),
    CRASH_INSIDE(Failure.CRASH_IN_HANDLER),
    /** A crash just before a sync that follows a send or another sync. */
    CRASH_BEFORE_SYNC(Failure.CRASH_IN_HANDLER),
    PAUSE(Failure.PAUSE),
    /** Holds back the timers of one node, or of several, which then fire at the same instant. */
    STALL(Failure.PAUSE),
    /** Cues a burst of requests. */
    REQUESTS,
    /** Ends all faults so far. */
    HEAL;

    /** One of these must be in the model. */
    private final List<Failure> failures;

    Move(Failure... failures) {
        this.failures = List.of(failures);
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
