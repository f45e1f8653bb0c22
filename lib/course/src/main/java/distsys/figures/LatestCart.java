package distsys.figures;

import distsys.algo.dynamo.Seen;
import distsys.algo.dynamo.Server.Get;
import distsys.algo.dynamo.Server.GetOk;
import distsys.algo.dynamo.Server.Put;
import distsys.algo.dynamo.Server.PutOk;
import distsys.algo.dynamo.Version;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * A replica of one cart on which the last writer wins, as in Cassandra. It takes the requests of
 * Dynamo's server, so that the same clients can use both. A version's number is its timestamp,
 * and a read waits for all replicas.
 */
final class LatestCart extends Node<Object> {

    record Share(int request, List<Version> versions) {}

    record Shared(int request, List<Version> versions) {}

    /** A read has written nothing. */
    private record Request(NodeId client, int number, Version written, List<NodeId> heard) {}

    private final int w;
    private final List<Request> requests = new ArrayList<>();
    private List<Version> versions = List.of();

    LatestCart(int w) {
        this.w = w;
    }

    /** At most one. */
    List<Version> versions() {
        return versions;
    }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Get get -> begin(from, get.number(), null);
            case Put put -> begin(from, put.number(),
                    new Version(put.value(), id().name(), (int) now().toMillis(), Seen.NONE));
            case Share(int request, var theirs) -> {
                theirs.forEach(this::keepIfLater);
                send(from, new Shared(request, versions));
            }
            case Shared(int request, var theirs) -> {
                theirs.forEach(this::keepIfLater);
                count(requests.get(request), from);
            }
            default -> throw new IllegalArgumentException("unknown message: " + msg);
        }
    }

    private void keepIfLater(Version heard) {
        if (versions.isEmpty() || heard.number() > versions.getFirst().number()) {
            versions = List.of(heard);
        }
    }

    private void begin(NodeId client, int number, Version written) {
        List<Version> news = written == null ? List.of() : List.of(written);
        news.forEach(this::keepIfLater);
        requests.add(new Request(client, number, written, new ArrayList<>()));
        for (NodeId other : group()) {
            if (!other.equals(id())) send(other, new Share(requests.size() - 1, news));
        }
        count(requests.getLast(), id());
    }

    private void count(Request request, NodeId replica) {
        request.heard().add(replica);
        boolean isRead = request.written() == null;
        if (request.heard().size() != (isRead ? group().size() : w)) return;
        send(request.client(), isRead ? new GetOk(request.number(), versions)
                : new PutOk(request.number(), request.written()));
    }
}
