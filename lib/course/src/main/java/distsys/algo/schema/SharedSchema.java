package distsys.algo.schema;

import distsys.algo.swim.Memberlist;
import distsys.algo.swim.Options;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A server of a database whose tables are known to all servers. Any of them takes a client’s {@link Define}; what then has to happen so
 * that all have the same {@link #tables} is left to the three methods that memberlist’s Delegate calls NotifyMsg, LocalState and
 * MergeRemoteState.
 *
 * <p>Two members exchange all they know every 5 s, not every 30 as in memberlist, so that a run can be short.
 */
public abstract class SharedSchema extends Memberlist<SharedSchema.Word, List<SharedSchema.Definition>> {

    /** What is said about tables. */
    public sealed interface Word {}

    /** A client wants that a table has these columns from now on. */
    public record Define(String table, String columns) implements Word {}

    /**
     * What a table looks like.
     *
     * @param version 1 for the first definition of a table; each later one counts one more than the one it replaces
     * @param by      the server that a client asked for it
     */
    public record Definition(String table, String columns, int version, NodeId by) implements Word {}

    /** Somebody asks a server for its {@link #tables}. It is no {@link Word}: the server answers by itself, with {@link Known}. */
    public record Look() {}

    /** The answer to {@link Look}, by name of the tables. */
    public record Known(List<Definition> tables) {}

    /** How these servers gossip. */
    static final Options OPTIONS = Options.MEMBERLIST.withExchange(Duration.ofSeconds(5)).withReconnect(Duration.ofSeconds(5));

    /** The tables that this server knows, by name. */
    protected final SortedMap<String, Definition> tables = new TreeMap<>();

    protected SharedSchema() {
        super(OPTIONS);
    }

    /** A client’s {@link Define}, or a {@link Definition} that a member has {@linkplain #spread spread}. */
    @Override protected abstract void hear(NodeId from, Word word);

    /** What another member is to know; both send it when they exchange all they know. It must not change afterwards. */
    @Override protected abstract List<Definition> localState(boolean join);

    /** What another member knows. */
    @Override protected abstract void merge(List<Definition> remote, boolean join);

    @Override protected final void receive(NodeId from, Object message) {
        if (message instanceof Look) send(from, new Known(List.copyOf(tables.values())));
        else super.receive(from, message);
    }

    /** The tables that this server knows, by name. */
    public final SortedMap<String, Definition> tables() {
        return Collections.unmodifiableSortedMap(tables);
    }
}
