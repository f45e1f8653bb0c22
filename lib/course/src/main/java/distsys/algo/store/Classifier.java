package distsys.algo.store;

import java.time.Duration;
import java.util.List;

/** Sorts a store by what its clients saw: Abadi, "Consistency tradeoffs in modern distributed database system design", 2012. */
public interface Classifier {

    /**
     * One of PA/EL, PA/EC, PC/EL, PC/EC.
     *
     * @param all    every question of a run, in the order in which they were asked
     * @param cut    when a cable was cut, and {@code healed} when it was mended
     * @param far    what a question to another region and its answer take at least
     */
    String letters(List<Asked> all, Duration cut, Duration healed, Duration far);
}
