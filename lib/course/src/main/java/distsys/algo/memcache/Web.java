package distsys.algo.memcache;

import distsys.algo.memcache.Cache.Delete;
import distsys.algo.memcache.Cache.Deleted;
import distsys.algo.memcache.Cache.Get;
import distsys.algo.memcache.Cache.Hit;
import distsys.algo.memcache.Cache.Miss;
import distsys.algo.memcache.Cache.Put;
import distsys.algo.memcache.Cache.Wait;
import distsys.algo.memcache.Database.Query;
import distsys.algo.memcache.Database.Update;
import distsys.algo.memcache.Database.Updated;
import distsys.algo.memcache.Database.Value;
import distsys.model.Node;
import distsys.model.NodeId;

/** A web server, which uses the database (the first node) and the cache (the second) as the paper's figure 1 shows. */
public abstract class Web extends Node<Object> {

    private record Again(int key, long number) {}

    private long number;

    /** Begins to read: {@link #got} tells the value. */
    protected final void read(int key) {
        send(cache(), new Get(key));
    }

    /** Changes the value in the database, and then deletes it from the cache. */
    protected final void write(int key) {
        send(members().getFirst(), new Update(key));
    }

    protected NodeId cache() {
        return members().get(1);
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Hit hit -> got(hit.key(), hit.value());
            case Miss miss -> send(members().getFirst(), new Query(miss.key(), miss.token()));
            case Value value -> {
                send(cache(), new Put(value.key(), value.value(), value.token()));
                got(value.key(), value.value());
            }
            case Wait wait -> after(ms(5), new Again(wait.key(), number++));
            case Again again -> read(again.key());
            case Updated updated -> send(cache(), new Delete(updated.key()));
            case Deleted deleted -> wrote(deleted.key());
            default -> throw new IllegalArgumentException("a web server does not understand " + message);
        }
    }

    /** A read has ended. */
    protected void got(int key, long value) {}

    /** A write has ended. */
    protected void wrote(int key) {}
}
