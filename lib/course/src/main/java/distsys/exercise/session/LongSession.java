package distsys.exercise.session;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.session.Guarantee;
import distsys.algo.session.Need;
import distsys.algo.session.Session;
import distsys.exercise.session.Reads.Read;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A session that is called without a simulation, so that it can last for years and see large numbers and thousands of responses. */
final class LongSession {

    /** Longer than any list of recent responses that a session is likely to keep. */
    private static final int STALE = 2_100;
    private static final List<Duration> AGES = List.of(Duration.ZERO, Duration.ofNanos(1), Duration.ofNanos(1_500_700),
            Duration.ofMillis(2_500), Duration.ofSeconds(90), Duration.ofHours(2), Duration.ofDays(30), Duration.ofDays(4_000));
    private static final List<Duration> PAUSES = List.of(Duration.ZERO, Duration.ofNanos(1), Duration.ofMillis(3), Duration.ofSeconds(7),
            Duration.ofMinutes(20), Duration.ofDays(30));
    /** Where a byte, a short and a float run out, and nearly where an int does. */
    private static final List<Integer> VERSIONS = List.of(0, 120, 32_760, 1 << 24, Integer.MAX_VALUE - 100);

    private final Session session;
    private final Draws draws;
    private final List<Read> reads = new ArrayList<>();
    private Duration now = Duration.ofNanos(1);
    private int latest, wrote, seen;

    private LongSession(Trial<Session> trial) {
        session = trial.make();
        draws = trial.draws(1);
        askForEach();
        for (int version : VERSIONS) {
            latest = Math.max(latest, version);
            for (int i = 0; i < 12; i++) {
                for (int writes = draws.nextInt(3); writes > 0; writes--) write();
                latest += draws.nextInt(3);
                now = now.plus(draws.pick(PAUSES));
                askForEach();
            }
        }
        write();
        latest++;
        read(Guarantee.STRONG, Duration.ZERO);
        for (int i = 0; i < STALE; i++) read(Guarantee.EVENTUAL, Duration.ZERO);
        read(Guarantee.MONOTONIC_READS, Duration.ZERO);
        askForEach();
    }

    /** The session never asks for too little with this guarantee. */
    static void asksForEnough(Trial<Session> trial, Guarantee guarantee) {
        List<Read> reads = new LongSession(trial).reads;
        for (int i = 0; i < reads.size(); i++) {
            Read read = reads.get(i);
            if (read.guarantee() == guarantee && read.isTooLittle()) throw wrong("little", i, read, read.least());
        }
    }

    /** It never asks for too much. */
    static void isModest(Trial<Session> trial) {
        List<Read> reads = new LongSession(trial).reads;
        for (int i = 0; i < reads.size(); i++) {
            Read read = reads.get(i);
            if (read.need() == null || read.need().since() == null) {
                throw broken("no-need", "No need.", story(i, read) + " Your session returned " + read.need() + ".");
            }
            if (read.isTooMuch()) throw wrong("much", i, read, read.most());
        }
    }

    private void write() {
        latest++;
        wrote = latest;
        session.wrote(wrote);
    }

    private void askForEach() {
        for (Guarantee guarantee : draws.shuffled(List.of(Guarantee.values()))) read(guarantee, draws.pick(AGES));
    }

    private void read(Guarantee guarantee, Duration oldest) {
        int version = switch (guarantee) {
            case STRONG, BOUNDED_STALENESS -> latest;
            case MONOTONIC_READS -> seen;
            case READ_MY_WRITES -> wrote;
            case CONSISTENT_PREFIX, EVENTUAL -> draws.chance(0.2) ? 0 : Math.max(0, latest - 2 - draws.nextInt(10_000));
        };
        reads.add(new Read(guarantee, now, now, oldest, session.need(guarantee, now, oldest), wrote, seen, version));
        seen = Math.max(seen, version);
        session.read(version);
    }

    private static Violation wrong(String amount, int index, Read read, Need right) {
        return broken("wrong-demand",
                "It asks for too " + amount + " with " + read.guarantee() + ".", story(index, read) + " Your session asked for "
                + text(read.need()) + ".").expected(text(right), text(read.need()));
    }

    private static String story(int index, Read read) {
        return "Read number " + (index + 1) + " of a long session was made at " + Times.exact(read.asked().toNanos()) + " with "
                + read.guarantee() + " and an oldest of " + Times.exact(read.oldest().toNanos()) + ". " + read.past();
    }

    /** With every digit, because the mistake may be a single nanosecond. */
    private static String text(Need need) {
        return "Need(" + need.version() + ", " + (need.since().isPositive() ? Times.exact(need.since().toNanos()) : "0 ms") + ")";
    }
}
