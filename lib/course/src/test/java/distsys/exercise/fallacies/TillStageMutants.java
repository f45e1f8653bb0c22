package distsys.exercise.fallacies;

import distsys.algo.fallacies.Report.Book;
import distsys.algo.fallacies.Report.Sale;
import java.util.List;

/** Wrong tills that only the stages' rules name. */
final class TillStageMutants {

    private TillStageMutants() {}

    /** Only its question to the registry sets the alarm. */
    static final class OneAlarm extends TillMutants.Base {
        OneAlarm(String secret, List<Integer> euros) {
            super(secret, euros);
        }

        @Override void report() {
            var next = open.entrySet().stream().limit(most).map(e -> new Sale(e.getKey(), amount(e.getValue()))).toList();
            if (!next.isEmpty()) send(gate, new Book(version, next));
        }
    }
}
