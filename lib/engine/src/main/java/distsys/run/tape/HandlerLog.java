package distsys.run.tape;

import java.util.ArrayList;
import java.util.List;

/** The visits of one handler. Beyond the first ones they are only counted, so that a second replay knows where the last ones begin. */
final class HandlerLog {

    private static final int HEAD = 1_000, TAIL = 200;

    /** The number of its event, or of its call. */
    final long number;
    final List<Pass> passes = new ArrayList<>();
    private final long tailAfter;
    private long visits, omitted;
    private int gapAt;
    private boolean recording = true, tooDeep, stopped;

    /** @param expected its visits in an earlier replay; null if unknown */
    HandlerLog(long number, Long expected) {
        this.number = number;
        tailAfter = expected == null ? Long.MAX_VALUE : expected - TAIL;
    }

    void countVisit() {
        visits++;
        recording = !stopped && (visits <= HEAD || visits > tailAfter);
        if (recording) return;
        omitted++;
        gapAt = passes.size();
    }

    void tooDeep() {
        if (omitted() == 0) gapAt = passes.size();
        tooDeep = true;
    }

    /** Records no more, because the tape is full. */
    void stop() {
        stopped = true;
        recording = false;
    }

    boolean isRecording() {
        return recording;
    }

    boolean isLong() {
        return visits > HEAD;
    }

    long visits() {
        return visits;
    }

    int gapAt() {
        return gapAt;
    }

    long omitted() {
        return tooDeep ? -1 : omitted;
    }
}
