package distsys.problems.kinds;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;

import distsys.algo.gfs.Chunk;
import distsys.algo.gfs.Chunkserver;
import distsys.algo.gfs.Data;
import distsys.algo.gfs.Primary;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import java.time.Duration;
import java.util.List;

/** What three real chunkservers, numbered from 1, hold after a series of attempts. */
record GfsReplicas(List<Chunk> chunks) {

    static final String GAP = "gap";

    /** Plays the master and all clients. It ignores replies, since the retries are in its script. */
    private static final class Driver extends Node<Object> {
        private final List<String> names;

        Driver(List<String> names) {
            this.names = names;
        }

        @Override protected void start() {
            send(members().get(1), new Primary.Lease(0, 1, List.copyOf(members().subList(2, 4)), 0));
            for (int at = 0; at < names.size(); at++) after(startOf(at), at);
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Integer at) {
                send(members().get(1), new Primary.Append(0, new Data(names.get(at), 1)));
            }
        }
    }

    static GfsReplicas after(List<GfsAttempt> attempts) {
        List<String> names = attempts.stream().map(GfsAttempt::name).toList();
        var file = cluster(1, () -> new Driver(names)).with(3, Chunkserver::new)
                .latency(constant(ms(1))).withoutFields().keeping(1);
        for (int at = 0; at < attempts.size(); at++) {
            int refuser = attempts.get(at).fate().refuser;
            if (refuser > 0) file = file.fault(new Fault.DiskFull(startOf(at), startOf(at).plusMillis(5), refuser));
        }
        var servers = file.run(startOf(attempts.size())).orThrow().nodesOf(Chunkserver.class);
        return new GfsReplicas(servers.stream().map(server -> server.chunk(0)).toList());
    }

    private static Duration startOf(int attempt) {
        return ms(10L * (attempt + 1));
    }

    List<String> blocks(int server) {
        return chunks.get(server - 1).blocks().stream().map(block -> block.equals(Chunk.GAP) ? GAP : block).toList();
    }

    /** What a reader sees, who skips the gaps. */
    List<String> records(int server) {
        return blocks(server).stream().filter(block -> !block.equals(GAP)).toList();
    }
}
