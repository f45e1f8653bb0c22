package distsys.exercise.commit;

import static java.time.Duration.ofMillis;

import distsys.run.Distribution;
import distsys.run.Fault;
import java.util.List;
import java.util.stream.IntStream;

/** A short run for a stage, with faults at fixed times, aimed at the coordinator or at the last participant. */
enum Scene {
    SMOOTH, IMPOSSIBLE_PART, LOST_VOTE, LATE_VOTE, LOST_DECISION, LOST_ANSWERS, COORDINATOR_RESTARTS, PARTICIPANT_RESTARTS,
    /** A copy of Prepare arrives after the decision. */
    LATE_COPIES,
    /** A vote arrives after the first questions, but before the usual timeout of the coordinator. */
    SLOW_VOTE,
    /** A participant crashes between its record and its vote, in whichever order they come. */
    CRASH_WHILE_VOTING,
    /** The yes votes arrive twice before the last participant's no. */
    REPEATED_VOTES,
    /** The coordinator is gone, and one participant has missed its decision. */
    OTHERS_KNOW,
    /** The coordinator is gone, and one participant has missed its Prepare. */
    ONE_HAS_NOT_VOTED;

    /** The times of the faults rely on this: Prepare arrives at 13 to 14 ms, the votes at 16 to 18, and the decision at 19 to 22. */
    static final Distribution LATENCY = Distribution.uniform(ofMillis(3), ofMillis(4));

    List<Fault> faults(int participants) {
        List<Integer> coordinator = List.of(0), last = List.of(participants);
        return switch (this) {
            case SMOOTH, IMPOSSIBLE_PART, LATE_COPIES -> List.of();
            case REPEATED_VOTES -> List.of(new Fault.Weather(ofMillis(12), ofMillis(15), 0, 0.9, ofMillis(0)),
                    new Fault.Lag(ofMillis(12), ofMillis(15), last, coordinator, ofMillis(2)));
            case LOST_VOTE -> List.of(cut(12, 19, last, coordinator));
            case LATE_VOTE -> List.of(new Fault.Lag(ofMillis(12), ofMillis(15), last, coordinator, ofMillis(850)));
            case SLOW_VOTE -> List.of(new Fault.Lag(ofMillis(12), ofMillis(15), last, coordinator, ofMillis(70)));
            case CRASH_WHILE_VOTING -> List.of(new Fault.CrashInside(ofMillis(8), ofMillis(40), participants, 1));
            case LOST_DECISION -> List.of(cut(15, 23, coordinator, last));
            case LOST_ANSWERS -> List.of(cut(15, 850, IntStream.range(0, participants).boxed().toList(), last));
            case COORDINATOR_RESTARTS -> List.of(new Fault.Crash(ofMillis(15), ofMillis(40), 0));
            case PARTICIPANT_RESTARTS -> List.of(new Fault.Crash(ofMillis(15), ofMillis(40), participants));
            case OTHERS_KNOW -> List.of(cut(15, 28, coordinator, last), new Fault.Crash(ofMillis(23), null, 0));
            case ONE_HAS_NOT_VOTED -> List.of(cut(9, 20, coordinator, last), new Fault.Crash(ofMillis(15), null, 0));
        };
    }

    private static Fault cut(int atMillis, int untilMillis, List<Integer> from, List<Integer> to) {
        return new Fault.Cut(ofMillis(atMillis), ofMillis(untilMillis), from, to, true);
    }
}
