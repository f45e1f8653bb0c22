package distsys.algo.hunt;

import java.util.List;

/** A test of lock services. */
public interface Hunter {

    /** What goes wrong in this run, the first being 0. Each may have another plan. */
    Plan plan(int run);

    /**
     * Whether the service has kept its promises.
     *
     * @param stays   who had the lock when, in the order in which they got it
     * @param waiting who wanted the lock at the end of the run, several seconds later, and had not got it
     */
    boolean keeps(List<Stay> stays, List<String> waiting);
}
