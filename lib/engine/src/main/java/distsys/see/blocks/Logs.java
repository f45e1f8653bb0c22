package distsys.see.blocks;

/** A picture of logs, which {@link distsys.see.interactive.Scenarios} can offer beside others. */
public interface Logs {

    BlocksScene scene();
}
