package distsys.problems;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import distsys.problems.Catalog.Kind;
import distsys.see.problem.ProblemSheet;
import java.util.List;

/** The problem sheet of a unit: tools/course/teaching/sheet.py. */
final class UnitSheet {

    private static final int MOST_OF_A_KIND = 2;

    private UnitSheet() {}

    /** @param seed not negative */
    static ProblemSheet of(int unit, long seed) {
        List<Kind> kinds = Catalog.ALL.stream().filter(kind -> kind.unit() == unit).toList();
        // Lessons show their answers, and their seeds are not negative. A proposed change is the same for every seed.
        return new ProblemSheet("Problems for unit " + unit, 0, kinds.stream()
                .flatMap(kind -> kind.deal(~seed, Math.min(MOST_OF_A_KIND, kind.forms().length)).problems().stream()
                        .map(problem -> new ProblemSheet.Entry(kind.id(), kind.title(), problem, 0)))
                .toList());
    }

    /** Prints the {@code sheet} and the {@code key} as JSON. The arguments are the unit and the seed. */
    static void main(String[] args) {
        ProblemSheet both = of(Integer.parseInt(args[0]), Long.parseLong(args[1]));
        System.out.println(JsonNodeFactory.instance.objectNode().put("sheet", both.sheet())
                .put("key", both.key("Seed " + args[1] + ". Anyone who knows the seed can print this key.")));
    }
}
