package distsys.judge.check;

import distsys.trace.Operation;
import distsys.trace.type.DataType;
import distsys.trace.type.ValueSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/**
 * Judges the parts of a history in rounds: none may take more of the budget than a share that grows from round to round. So a part that is
 * hard to judge does not keep the others from being judged, and one that fails ends it all.
 */
final class Parts {

    private static final long FIRST_SHARE = 10_000, GROWTH = 8;

    /** So many parts are named in a sentence. */
    private static final int MOST_NAMES = 3;

    private final DataType type;
    private final Budget budget;
    private final int all;
    /** Those not decided. */
    private List<Part> open = new ArrayList<>();

    Parts(List<List<Operation>> parts, DataType type, Budget budget) {
        this.type = type;
        this.budget = budget;
        all = parts.size();
        for (List<Operation> part : parts) open.add(Part.unknown(part, null));
    }

    /** The first failure, or whether all pass. */
    Part judge(BiFunction<List<Operation>, Budget, Part> judge) {
        for (long share = Math.min(FIRST_SHARE, budget.whole() / (2L * all + 1) + 1); !open.isEmpty() && budget.more(); share *= GROWTH) {
            long most = all == 1 ? budget.whole() : share;
            var still = new ArrayList<Part>();
            for (Part part : open) {
                Part found = budget.share(most, some -> judge.apply(part.culprits(), some));
                if (found.verdict() == Verdict.FAIL) return found;
                if (found.verdict() == Verdict.UNKNOWN) still.add(found.further(part));
            }
            open = still;
            if (most >= budget.whole()) break;
        }
        return open.isEmpty() ? Part.pass() : open.getFirst();
    }

    /** What is known although not all parts were decided, and what would help. */
    String known() {
        var text = new StringBuilder("Not known: the search gave up " + budget.limit() + ".");
        if (all > 1) {
            text.append(String.format(Locale.ROOT, " Judged: %,d of %,d %s, all linearizable.", all - open.size(), all,
                    type instanceof ValueSet ? "values" : "keys"));
        }
        boolean twice = false;
        for (Part part : open) twice |= writesTwice(part.culprits());
        for (Part part : open.subList(0, Math.min(MOST_NAMES, open.size()))) text.append(' ').append(known(part));
        if (open.size() > MOST_NAMES) text.append(String.format(Locale.ROOT, " And so on for %,d more.", open.size() - MOST_NAMES));
        return text + " What helps: " + (twice ? "values written only once, " : "")
                + "fewer calls at a time, a shorter history; in a notebook also a larger budget(…).";
    }

    private String known(Part part) {
        Operation next = part.stuck();
        int size = part.culprits().size();
        long before = next == null ? 0 : part.culprits().stream().filter(o -> o.end() < next.end()).count();
        String of = all > 1 ? "Of " + DataType.text(type.part(part.culprits().getFirst())) + ", " : "";
        if (before == 0) return String.format(Locale.ROOT, "%s%s of %,d operations is judged.", of, of.isEmpty() ? "None" : "none", size);
        return String.format(Locale.ROOT, "%s%s %,d of %,d operations that returned before the %s of process %s (%s) are linearizable.", of,
                of.isEmpty() ? "The" : "the", before, size, next.f(), next.process(), Sentences.when(next));
    }

    private boolean writesTwice(List<Operation> part) {
        var written = new HashSet<Object>();
        for (Operation o : part) if (!type.onlyLooks(o) && o.input() != null && !written.add(o.input())) return true;
        return false;
    }
}
