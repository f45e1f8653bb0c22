package distsys.exercise.paxos;

import static java.time.Duration.ofMillis;

import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import java.time.Duration;
import java.util.List;

/** A short scripted run for a stage. Times are in ms. A message takes 2, so an attempt sends Accept after 4 and ends after 8. */
enum Scene {
    /** The run ends before n1 proposes. */
    ALONE(3, Scene.RIVAL - 1),
    /** n0 is down, so n1 is the only proposer. */
    OTHER_ALONE(3, Scene.RETRY - 1),
    /** Two servers are down, and the reply that completes each majority is slow. */
    BARE_MAJORITY(5, Scene.RETRY - 1),
    /** Exactly half of the servers reply quickly. */
    EVEN(4, Scene.RETRY - 1),
    /** n1 proposes after n0 has finished. */
    IN_TURN(3, Scene.RETRY - 1),
    /** Only the second of n1's three promises reports the chosen value. */
    ONE_WITNESS(5, Scene.RETRY - 1),
    /** n1 hears of a vote after it has sent Accept. */
    LATE_REPORT(3, Scene.RETRY - 1),
    /** n0's Accept reaches n2 between n1's two phases. */
    LATE_ACCEPT(3, Scene.RETRY - 1),
    /** Both of n0's phases reach n2 between n1's. */
    LATE_PREPARE(3, Scene.RETRY - 1),
    /** n2 misses n1's Prepare, and gets n0's Accept after n1's. */
    MISSED_PREPARE(3, Scene.RETRY - 1),
    /** n0's first Accept is lost; n1 collects promises and is gone. */
    OUTBID(3),
    /** n0 has promised n1's ballot before it proposes, and n2 has not. */
    RIVAL_FIRST(3),
    /** n0's retry hears of three votes. The highest is neither the first, the last nor the most common. */
    THREE_VOTES(5),
    /** A promise for the first attempt arrives during the second. */
    OLD_PROMISE(3),
    /** Each of two attempts is accepted by a different minority. */
    SCATTERED(5),
    /** The same, but an acceptance of the first arrives during the second. */
    OLD_ACCEPTANCE(5),
    /** Copies of the quick replies arrive before the one that completes a majority. */
    DUPLICATES(5),
    /** In these four, n2 restarts, and is the only server in both majorities. */
    CRASH_AFTER_VOTE(3), CRASH_IN_VOTE(3), CRASH_AFTER_PROMISE(3), CRASH_IN_PROMISE(3),
    /** n0 restarts before it receives its own Prepare. */
    PROPOSER_CRASH(3);

    /** A member draws the times of its attempts. With this seed, they are those below. */
    private static final long SEED = 2367;
    /** When n0 proposes, when n1 does, and when n0 tries again. The early stages' runs end before that retry. */
    private static final int FIRST = 2, RIVAL = 22, RETRY = 66;
    /** With this seed, n1's Prepare reaches n0 before n0 proposes. */
    private static final long RIVAL_FIRST_SEED = 1;

    final int servers;
    final Duration end;

    Scene(int servers) {
        this(servers, Synod.END.toMillis());
    }

    Scene(int servers, long end) {
        this.servers = servers;
        this.end = ofMillis(end);
    }

    Settings applyTo(Settings settings) {
        return settings.withSeed(this == RIVAL_FIRST ? RIVAL_FIRST_SEED : SEED)
                .withLatency(Distribution.constant(ofMillis(2))).withFaults(faults()).withUntil(end);
    }

    private List<Fault> faults() {
        return switch (this) {
            // Promises that arrive in the same instant would blur the steps of a story, so n2's comes a little later.
            case ALONE, IN_TURN -> List.of(late(FIRST, 0, 2, 1));
            case OTHER_ALONE -> List.of(gone(0));
            case EVEN -> List.of(gone(1), late(FIRST, 0, 3, 8), late(FIRST + 12, 0, 3, 8));
            case BARE_MAJORITY -> List.of(gone(1), gone(4), late(FIRST, 0, 3, 8), late(FIRST + 12, 0, 3, 8));
            case ONE_WITNESS -> List.of(apart(0, 1, 4), apart(1, 2), late(RIVAL, 1, 4, 1));
            case LATE_REPORT -> List.of(lost(FIRST + 4, 0, 1, 2), late(RIVAL, 1, 0, 1));
            case LATE_ACCEPT -> List.of(apart(0, 1), acceptArrives(RIVAL + 5));
            case LATE_PREPARE -> List.of(apart(0, 1), late(FIRST, 0, 2, RIVAL - FIRST + 1), late(RIVAL + 4, 1, 2, 6));
            case MISSED_PREPARE -> List.of(lost(FIRST + 4, 0, 1), lost(RIVAL, 1, 2), acceptArrives(RIVAL + 7));
            case OUTBID -> List.of(late(FIRST, 0, 2, 1), lost(FIRST + 4, 0, 1, 2), new Fault.Crash(ofMillis(RIVAL + 3), null, 1));
            case RIVAL_FIRST -> List.of(apart(1, 2), new Fault.Cut(Duration.ZERO, Synod.END, List.of(0), List.of(1), true));
            case THREE_VOTES -> List.of(apart(0, 1, 3), apart(1, 4), lost(FIRST + 4, 0, 2), late(RETRY, 0, 4, 1));
            case OLD_PROMISE -> List.of(gone(1), late(FIRST + 2, 2, 0, RETRY - FIRST + 1), late(RETRY, 0, 2, 8));
            case SCATTERED -> List.of(gone(1), lost(FIRST + 4, 0, 3, 4), lost(RETRY + 4, 0, 2, 4));
            case OLD_ACCEPTANCE -> List.of(gone(1), lost(FIRST + 4, 0, 3, 4), lost(RETRY + 4, 0, 2, 4),
                    late(FIRST + 6, 2, 0, RETRY - FIRST + 1));
            case DUPLICATES -> List.of(gone(1), gone(4), late(FIRST, 0, 3, 8), late(FIRST + 12, 0, 3, 8),
                    new Fault.Weather(Duration.ZERO, ofMillis(RETRY), 0, 1, Duration.ZERO));
            case CRASH_AFTER_VOTE -> List.of(apart(0, 1), new Fault.Crash(ofMillis(FIRST + 10), ofMillis(RIVAL - 2), 2));
            case CRASH_IN_VOTE -> List.of(apart(0, 1), new Fault.CrashInside(ofMillis(FIRST + 5), ofMillis(RIVAL - 2), 2, 1));
            case CRASH_AFTER_PROMISE -> List.of(apart(0, 1), acceptArrives(RIVAL + 5),
                    new Fault.Crash(ofMillis(RIVAL + 3), ofMillis(RIVAL + 4), 2));
            case CRASH_IN_PROMISE -> List.of(apart(0, 1), acceptArrives(RIVAL + 5),
                    new Fault.CrashInside(ofMillis(RIVAL), ofMillis(RIVAL + 4), 2, 1));
            case PROPOSER_CRASH -> List.of(gone(1), new Fault.CrashInside(ofMillis(FIRST - 1), ofMillis(FIRST + 5), 0, 2));
        };
    }

    private static Fault gone(int server) {
        return new Fault.Crash(Duration.ofNanos(1), null, server);
    }

    private static Fault apart(int server, Integer... others) {
        return new Fault.Cut(Duration.ZERO, Synod.END, List.of(server), List.of(others), false);
    }

    private static Fault lost(int sent, int from, Integer... to) {
        return new Fault.Cut(ofMillis(sent - 1), ofMillis(sent + 1), List.of(from), List.of(to), true);
    }

    private static Fault late(int sent, int from, int to, int by) {
        return new Fault.Lag(ofMillis(sent - 1), ofMillis(sent + 1), List.of(from), List.of(to), ofMillis(by));
    }

    /** Delays n0's first Accept to n2. */
    private static Fault acceptArrives(int at) {
        return late(FIRST + 4, 0, 2, at - (FIRST + 6));
    }
}
