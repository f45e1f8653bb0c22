package distsys.judge.source;

import jdk.jshell.spi.ExecutionControlProvider;

/** Where the classes run that JShell makes of what was handed in. */
public interface Engine extends ExecutionControlProvider {

    /** Before a statement: whether it is one that only tries the answer out. */
    void allow(boolean trial);

    /** Whether the last statement was ended before it was done. */
    boolean isSpent();

    /** Whether a class has arrived at {@link Arrival#take}, which then has it. */
    boolean hasTaken();
}
