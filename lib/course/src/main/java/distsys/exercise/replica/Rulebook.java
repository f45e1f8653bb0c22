package distsys.exercise.replica;

import distsys.exercise.Find;
import distsys.judge.grade.Violation;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Finds the step that broke one of the lab's rules, which is often several elections before the harm shows. It reads the skeleton's fields
 * and messages, and finds nothing in other designs, so no points may depend on it.
 *
 * <p>Only the run that is shown has its fields, and its verdict must equal that of the run without them. So a breach goes into the story,
 * and into a verdict only if the run is {@linkplain Play#recorded recorded}. An answer that passes gets {@link RuleNotes}.
 */
final class Rulebook {

    /** The others depend on how a list holds the log, or forbid a refusal that a right Raft may give. */
    private static final Set<Integer> CERTAIN_LOG_RULES = Set.of(6, 9);

    private Rulebook() {}

    /** In the order of the run, up to the event with this number. Minor ones only cost time, so they would distract a story. */
    static List<Breach> breaches(Seen run, long last, boolean withMinor) {
        var found = new ArrayList<Breach>();
        if (run.trace().changes().isEmpty()) return found;
        List<Turn> turns = Turn.all(run);
        var minor = new MinorRules(turns, found::add);
        var elections = new ElectionRules(run, false, found::add);
        var logs = new LogRules(run, found::add);
        var disks = new DiskRules(found::add);
        for (Turn turn : turns) {
            if (turn.trigger().seq() > last || hasOtherIndexes(turn)) break;
            disks.check(turn);
            if (!isReadable(turn)) continue;
            elections.check(turn);
            logs.check(turn);
            if (withMinor) minor.check(turn);
        }
        return found;
    }

    /**
     * The breaches that we can hold against an answer that passes, which is more likely to have an unusual design than a bug. So there are
     * none if it has messages of its own, and its use of timers is judged by all runs together.
     */
    static List<Breach> certainBreaches(List<Seen> runs) {
        var found = new ArrayList<Breach>();
        if (runs.stream().flatMap(run -> run.sent(Duration.ZERO).stream()).anyMatch(Rpc::hasOtherType)) return found;
        List<List<Turn>> turns = runs.stream().map(Turn::all).toList();
        List<Turn> all = turns.stream().flatMap(List::stream).toList();
        var minor = new MinorRules(all, found::add);
        boolean ticks = all.stream().anyMatch(ElectionRules::isTick);
        for (int i = 0; i < runs.size(); i++) {
            var elections = new ElectionRules(runs.get(i), ticks, found::add);
            var logs = new LogRules(runs.get(i), breach -> {
                if (CERTAIN_LOG_RULES.contains(breach.rule())) found.add(breach);
            });
            var terms = new SentTerms(found::add);
            for (Turn turn : turns.get(i)) {
                terms.check(turn);
                if (!isReadable(turn)) continue;
                elections.check(turn);
                logs.check(turn);
                minor.check(turn);
            }
        }
        return found;
    }

    /** An interrupted handler may have done only half of its work. */
    private static boolean isReadable(Turn turn) {
        return !turn.has(Kind.CRASH) && turn.before().term() != Fields.UNKNOWN;
    }

    /** Whether indexes count from 0, or the list begins at an offset that we cannot read. */
    private static boolean hasOtherIndexes(Turn turn) {
        Rpc request = turn.sent("RequestVote");
        if (request != Rpc.OTHER && request.number("lastLogIndex") == Fields.UNKNOWN) return true;
        // A placeholder of term 0 makes the list unreadable, but with a snapshot's term it would look like an entry.
        if (turn.after().number("snapshotIndex") > 0) return turn.before() != Fields.NONE && !turn.before().hasLog();
        return turn.installs() || turn.compacts() && turn.after().lastIndex() < turn.committed();
    }

    /** Adds the first breach to the story, since later ones may only follow from it. */
    static Violation explain(Violation violation, Seen run, long last) {
        List<Breach> all = run.isFromThePaper() ? List.of() : breaches(run, last, false);
        if (all.isEmpty()) return DiskRules.withLastInterruption(violation, run, last);
        Breach first = all.getFirst();
        // The first time may have done no harm.
        Breach latest = Find.last(all, one -> one.rule() == first.rule());
        Violation told = first.addTo(violation);
        return latest.at().equals(first.at()) ? told : told.because(latest.at(), "Rule " + first.rule() + " again: " + latest.fact() + ".");
    }

    /** Ends a remark. The rules' numbers are the lesson's, which a learner who works from the paper has not read. */
    static String see(int rule, Seen run) {
        return run.isFromThePaper() ? "." : " (see rule " + rule + ").";
    }

    /** Fails a stage if a recorded run breaks one of these rules, even though no harm has come of it yet. */
    static void require(Seen run, Integer... rules) {
        for (Breach breach : breaches(run, Long.MAX_VALUE, true)) {
            if (!List.of(rules).contains(breach.rule())) continue;
            String detail = "At %s %s.".formatted(Claims.at(breach.at()), breach.fact());
            throw breach.addTo(Violation.broken("rule-broken",
                    "A server breaks rule " + breach.rule() + ".", detail).upTo(run.trace(), breach.at()));
        }
    }
}
