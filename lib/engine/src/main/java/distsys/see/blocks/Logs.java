package distsys.see.blocks;

import distsys.see.Shown;

/** A picture of logs, which {@link distsys.see.interactive.Scenarios} can offer beside others. */
public interface Logs extends Shown {

    BlocksScene scene();
}
