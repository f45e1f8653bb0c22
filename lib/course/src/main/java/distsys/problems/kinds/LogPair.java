package distsys.problems.kinds;

import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Two logs that may or may not be able to exist together in a Raft cluster of five. */
record LogPair(TermLog first, TermLog second) {

    private static final int LAST_TERM = 5;

    enum Flaw { NONE, FALLING_TERM, NO_LOG_MATCHING, TWO_STARTS }

    /** The logs always conflict, so that "they differ" is no reason. */
    static LogPair draw(Flaw flaw, Random random) {
        return Stream.generate(() -> new LogPair(drawLog(random), drawLog(random)))
                .filter(pair -> pair.first.conflictsWith(pair.second) && pair.flaw() == flaw).findFirst().orElseThrow();
    }

    private static TermLog drawLog(Random random) {
        IntStream later = random.ints(random.nextInt(2, 5), 1, LAST_TERM + 1);
        return new TermLog(IntStream.concat(IntStream.of(1), random.nextInt(4) == 0 ? later : later.sorted()).boxed().toList());
    }

    /**
     * Tries to produce the logs on real servers. The other three stay empty and so vote for anyone, which
     * lets each term be led by the server that has more entries from it.
     */
    boolean arises() {
        var cluster = new DrivenRaft(5);
        for (int term = 1; term <= LAST_TERM; term++) {
            int inFirst = Collections.frequency(first.terms(), term), inSecond = Collections.frequency(second.terms(), term);
            int leader = inFirst >= inSecond ? 0 : 1, inBoth = Math.min(inFirst, inSecond);
            cluster.campaign(leader);
            cluster.append(inBoth);
            if (inBoth > 0) cluster.copyTo(1 - leader);
            cluster.append(Math.abs(inFirst - inSecond));
        }
        return cluster.logs().subList(0, 2).equals(List.of(first, second));
    }

    String reason() {
        int shared = first.shared(second);
        return this + switch (flaw()) {
            case NONE -> (" can arise. The two servers share their entries up to index %d. Each wrote its other entries as a leader, "
                    + "elected by the remaining three servers, and copied them to no one.").formatted(shared);
            case FALLING_TERM -> " cannot arise. Terms never decrease along a log, but in [%s] they do."
                    .formatted(falls(first) ? first : second);
            case NO_LOG_MATCHING -> (" cannot arise. They have the same term at index %d, so by log matching they cannot differ "
                    + "at index %d.").formatted(laterMatch().orElseThrow(), shared + 1);
            case TWO_STARTS -> (" cannot arise. Term %d had only one leader, and both logs must equal that leader’s up to their "
                    + "entries from that term. But they differ at index %d.").formatted(termInBothTails().orElseThrow(), shared + 1);
        };
    }

    private Flaw flaw() {
        if (falls(first) || falls(second)) return Flaw.FALLING_TERM;
        if (laterMatch().isPresent()) return Flaw.NO_LOG_MATCHING;
        return termInBothTails().isPresent() ? Flaw.TWO_STARTS : Flaw.NONE;
    }

    private static boolean falls(TermLog log) {
        return IntStream.range(1, log.length()).anyMatch(index -> log.termAt(index) > log.termAt(index + 1));
    }

    private OptionalInt laterMatch() {
        return IntStream.rangeClosed(first.shared(second) + 1, Math.min(first.length(), second.length()))
                .filter(index -> first.termAt(index) == second.termAt(index)).findFirst();
    }

    private OptionalInt termInBothTails() {
        int shared = first.shared(second);
        return IntStream.rangeClosed(1, LAST_TERM)
                .filter(term -> first.terms().lastIndexOf(term) >= shared && second.terms().lastIndexOf(term) >= shared).findFirst();
    }

    @Override public String toString() {
        return "[" + first + "] and [" + second + "]";
    }
}
