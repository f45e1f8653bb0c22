package distsys.wild;

import distsys.model.Steps;

/** The learner's stop button. */
final class Stop {

    private Stop() {}

    /** Ends the cell as every engine of the course does; to be thrown, for the compiler's sake. */
    static RuntimeException pressed() {
        Thread.currentThread().interrupt();
        Steps.poll();
        return new IllegalStateException("the thread was interrupted");
    }
}
