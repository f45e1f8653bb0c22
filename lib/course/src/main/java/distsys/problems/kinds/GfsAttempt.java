package distsys.problems.kinds;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** One attempt to append a record of one block to a chunk whose primary is cs1. */
record GfsAttempt(String name, Fate fate) {

    enum Fate {
        DONE(0, "the client receives “done”"),
        REPLY_LOST(0, "the “done” is lost"),
        CS1_REFUSES(1, "only cs1’s disk refuses"),
        CS2_REFUSES(2, "only cs2’s disk refuses"),
        CS3_REFUSES(3, "only cs3’s disk refuses");

        /** The number of the chunkserver whose disk refuses, or 0. */
        final int refuser;
        final String words;

        Fate(int refuser, String words) {
            this.refuser = refuser;
            this.words = words;
        }
    }

    static final List<String> NAMES = List.of("A", "B", "C");
    static final String SETTING = "A GFS chunk starts empty and never fills up. Its primary is always cs1, and its "
            + "secondaries are cs2 and cs3. Three clients append one record each, A, B and C, and retry until they receive “done”. "
            + "The attempts don’t overlap. ";

    static List<GfsAttempt> shuffledFailures(Random random, Fate... fates) {
        var failures = new ArrayList<GfsAttempt>();
        for (String name : NAMES) {
            for (Fate fate : fates) failures.add(new GfsAttempt(name, fate));
        }
        failures.removeIf(GfsAttempt::isDone);
        return Lists.shuffled(failures, random);
    }

    /** Puts each record's success somewhere after its last failure. */
    static List<GfsAttempt> randomRun(List<GfsAttempt> failures, Random random) {
        var run = new ArrayList<>(failures);
        for (String name : NAMES) {
            int earliest = run.stream().map(GfsAttempt::name).toList().lastIndexOf(name) + 1;
            run.add(random.nextInt(earliest, run.size() + 1), new GfsAttempt(name, Fate.DONE));
        }
        return run;
    }

    boolean isDone() {
        return fate == Fate.DONE;
    }

    String words() {
        return "Append " + name + ": " + fate.words;
    }
}
