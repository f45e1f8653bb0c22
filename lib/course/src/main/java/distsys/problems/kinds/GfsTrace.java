package distsys.problems.kinds;

import distsys.problems.kinds.GfsAttempt.Fate;
import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.problem.Typed;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Trace what GFS's readers see after failed appends. The replicas come from
 * {@link distsys.algo.gfs.Chunkserver} in the simulator (Ghemawat et al. 2003, §2.7, §3.1, §3.3).
 */
public final class GfsTrace implements Generator<GfsTrace.Trace> {

    /** Asks what the secondary {@code asked} holds, and what can be read once a reader has seen D there. */
    record Trace(List<GfsAttempt> attempts, int asked) {}

    private static final int FAILURES = 3;

    @Override public Trace draw(Random random) {
        List<GfsAttempt> failures = GfsAttempt.shuffledFailures(random, Fate.values()).subList(0, FAILURES);
        return new Trace(GfsAttempt.randomRun(failures, random), Lists.pick(List.of(2, 3), random));
    }

    @Override public Optional<Problem> pose(Trace trace) {
        if (trace.attempts().stream().noneMatch(attempt -> attempt.fate().refuser == trace.asked())) return Optional.empty();
        var replicas = GfsReplicas.after(trace.attempts());
        Typed contents = contents(trace, replicas), counts = counts(trace.asked(), replicas);
        if (!contents.defeatsMistakes() || !counts.defeatsMistakes()) return Optional.empty();
        return Optional.of(new Problem()
                .tell(GfsAttempt.SETTING + "Each record takes one offset. "
                        + "The primary writes first, and if its own disk refuses, it forwards nothing and uses no offset.")
                .show(Figure.steps(trace.attempts().stream().map(GfsAttempt::words).toList()))
                .ask(contents).ask(counts));
    }

    private static Typed contents(Trace trace, GfsReplicas replicas) {
        String server = "cs" + trace.asked();
        List<GfsAttempt> written = trace.attempts().stream().filter(attempt -> attempt.fate() != Fate.CS1_REFUSES).toList();
        return Typed.sequence("What does " + server + " hold now, from offset 0 on? Write a letter or “gap” for each offset.",
                        replicas.blocks(trace.asked()))
                .words(List.of("A", "B", "C", "D", GfsReplicas.GAP))
                .mistake(replicas.records(trace.asked()), server + " must write at the primary’s offsets, so a refusal leaves a gap.")
                .mistake(replicas.blocks(1), "That is what cs1 holds. GFS never fills in what " + server + "’s disk refused.")
                .mistake(written.stream().filter(GfsAttempt::isDone).map(GfsAttempt::name).toList(),
                        "Those are only the last attempts. GFS undoes nothing, and treats a retry as a new append.")
                .positions(at -> "cs1 gives offset " + at + " to attempt " + (trace.attempts().indexOf(written.get(at)) + 1)
                        + ". Does " + server + " write that one?")
                .explained("Work out cs1 first: every attempt that it writes takes the next offset.",
                        "Nothing is undone or filtered out, so cs1 holds " + String.join(" ", replicas.blocks(1)) + ". " + server
                                + " uses the same offsets, with a gap wherever its own disk refused.");
    }

    private static Typed counts(int seenOn, GfsReplicas replicas) {
        int other = seenOn == 2 ? 3 : 2;
        int primary = replicas.records(1).size(), seen = replicas.records(seenOn).size(), unseen = replicas.records(other).size();
        String before = "Before D, cs1 has %d records, cs2 has %d and cs3 has %d. "
                .formatted(primary, replicas.records(2).size(), replicas.records(3).size());
        return Typed.set("Next, a client appends D, and two reads happen during its first attempt. Ann sees D on cs" + seenOn
                        + ", and then Bob reads the whole chunk from any one replica. He counts the records, including duplicates "
                        + "but not gaps. Which counts can he get?",
                        List.of(primary + 1, seen + 1, unseen, unseen + 1))
                .mistake(List.of(primary + 1, seen + 1, unseen + 1), "Ann has seen D, but it may not have reached cs" + other + " yet.")
                .mistake(List.of(primary, primary + 1, seen, seen + 1, unseen, unseen + 1),
                        "Not every replica can lack D. Ann has seen it on cs" + seenOn + ", and cs1 wrote it before forwarding it.")
                .mistake(List.of(primary, seen, unseen), "A replica shows D as soon as it has written it, as Ann’s read proves.")
                .mistake(List.of(primary + 1), "That is cs1’s count, but Bob may also read from a secondary.")
                .explained(before + "Which of them must have D by now, and which may?",
                        before + "D is on cs" + seenOn + ", and so also on cs1, which writes first. cs" + other
                                + " may or may not have it yet, so Bob can miss a record that Ann has already seen.");
    }
}
