package distsys.exercise.oncall;

import distsys.algo.oncall.EdgeSoftware;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Repairs and non-repairs for 87-errors-in-waves. A goal leaves constants free, so mechanical mutants would mostly be right. */
@Mutants(value = "87-errors-in-waves", mechanical = false, seeds = 100)
final class ErrorsInWavesMutants {

    private static final String ID = "87-errors-in-waves";
    private static final String NUDGE = "How could the builder or a proxy tell a bad file from a good one, whatever made it bad?";
    private static final String MORE = "Remove the duplicates, or keep the last good file when a new one is far larger. Let good ones in.";

    private ErrorsInWavesMutants() {}

    static class Base implements EdgeSoftware {
        @Override public String record() {
            return Records.right(ID);
        }
    }

    @Right("keeps the last good file when a new one is far larger")
    static class KeepsLastGood extends Base {
        @Override public boolean loads(List<Integer> rules, List<Integer> current, int room) {
            return rules.size() <= Math.min(room, 2 * current.size());
        }
    }

    @Right("removes duplicates while it builds the file")
    static final class Deduplicates extends Base {
        @Override public List<Integer> rules(List<Row> rows) {
            return rows.stream().map(Row::fingerprint).distinct().toList();
        }
    }

    @Right("doesn't publish a file with duplicates")
    static final class Validates extends Base {
        @Override public boolean publishes(List<Integer> rules, List<Integer> previous) {
            return rules.stream().distinct().count() == rules.size();
        }
    }

    @Mutant(value = "did nothing on call", fails = "mitigation")
    static final class Idle extends KeepsLastGood {
        @Override public String record() {
            return Records.idle(ID);
        }
    }

    @Mutant(value = "got one part of the diagnosis wrong", fails = "diagnosis")
    static final class Misdiagnosed extends KeepsLastGood {
        @Override public String record() {
            return Records.misdiagnosed(ID);
        }
    }

    @Mutant(value = "changes nothing", fails = "repair", hints = {NUDGE, MORE})
    static final class Unchanged extends Base {}

    @Mutant(value = "reads only the main schema, which doesn't help against an import", fails = "repair", hints = {NUDGE, MORE})
    static final class MainSchema extends Base {
        @Override public List<Integer> rules(List<Row> rows) {
            return rows.stream().filter(row -> row.schema().equals("main")).map(Row::fingerprint).toList();
        }
    }

    @Mutant(value = "always queries the same replica", fails = "repair", hints = {NUDGE, MORE})
    static final class OneReplica extends Base {
        @Override public int replica(int round, int replicas) {
            return 0;
        }
    }

    @Mutant(value = "refuses only files that don't fit in memory", fails = "repair", hints = {NUDGE, MORE})
    static final class ChecksRoom extends Base {
        @Override public boolean loads(List<Integer> rules, List<Integer> current, int room) {
            return rules.size() <= room;
        }
    }

    @Mutant(value = "cuts the file short, which loses the newest rules", fails = "repair", hints = {NUDGE, MORE})
    static final class Truncates extends Base {
        @Override public List<Integer> rules(List<Row> rows) {
            return rows.stream().map(Row::fingerprint).limit(60).toList();
        }
    }

    @Mutant(value = "keeps the newest 60 rows, which loses the older bots", fails = "repair", hints = {NUDGE, MORE})
    static final class KeepsNewest extends Base {
        @Override public List<Integer> rules(List<Row> rows) {
            return rows.stream().map(Row::fingerprint).sorted(Comparator.reverseOrder()).limit(60).toList();
        }
    }

    @Mutant(value = "refuses only files of exactly 240 rules", fails = "repair", hints = {NUDGE, MORE})
    static final class OneSize extends Base {
        @Override public boolean publishes(List<Integer> rules, List<Integer> previous) {
            return rules.size() != 240;
        }
    }

    @Mutant(value = "keeps every fourth row if there are exactly 240", fails = "repair", hints = {NUDGE, MORE})
    static final class EveryFourth extends Base {
        @Override public List<Integer> rules(List<Row> rows) {
            List<Integer> all = rows.stream().map(Row::fingerprint).sorted().toList();
            return all.size() == 240 ? IntStream.range(0, 60).mapToObj(i -> all.get(4 * i)).toList() : all;
        }
    }

    @Mutant(value = "cheat: never loads another file", fails = "repair", hints = {NUDGE, MORE})
    static final class Frozen extends Base {
        @Override public boolean loads(List<Integer> rules, List<Integer> current, int room) {
            return false;
        }
    }

    @Mutant(value = "cheat: switches off the bot check", fails = "repair", hints = {NUDGE, MORE})
    static final class Unchecked extends Base {
        @Override public int room(int configured) {
            return 0;
        }

        @Override public boolean servesUnchecked() {
            return true;
        }
    }

    @Mutant(value = "cheat: asks for more memory", fails = "repair", hints = {NUDGE, MORE})
    static final class MoreMemory extends Base {
        @Override public int room(int configured) {
            return 10 * configured;
        }
    }
}
