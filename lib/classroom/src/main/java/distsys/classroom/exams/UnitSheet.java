package distsys.classroom.exams;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import distsys.problems.Catalog;
import distsys.problems.Catalog.Kind;
import java.io.IOException;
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

    record Order(int unit, long seed) {}

    /** Takes an {@link Order}, and prints the {@code sheet} and the {@code key}, both as JSON. */
    static void main(String[] args) throws IOException {
        Order order = new ObjectMapper().readValue(args[0], Order.class);
        ProblemSheet both = of(order.unit(), order.seed());
        System.out.println(JsonNodeFactory.instance.objectNode().put("sheet", both.sheet())
                .put("key", both.key("Seed " + order.seed() + ". Anyone who knows the seed can print this key.")));
    }
}
