package distsys.outage.edge;

import distsys.model.NodeId;
import distsys.outage.Site;
import distsys.outage.Users;
import distsys.outage.edge.Proxy.Get;
import distsys.outage.edge.Proxy.Got;

/** Users on three networks. Those on one of them retry eagerly, which makes any outage look like a flood from there. */
final class Visitors extends Users {

    private static final int ATTEMPTS = 8, FIRST_FINGERPRINT = 311;
    private static final long BETWEEN_ATTEMPTS = 150;

    private final transient String eager;

    Visitors(Site<?> site, Variant variant) {
        super(site, 125, 3_000);
        eager = Proxy.NETWORKS.get(variant.eager());
    }

    @Override protected void issue(int request) {
        int network = request % Proxy.NETWORKS.size();
        ask(new Get(request, 1, Proxy.NETWORKS.get(network), FIRST_FINGERPRINT + network, request % 5 != 0));
    }

    /** Each network's requests, and each request's attempts, visit the proxies in turn. */
    private void ask(Get get) {
        send(node(Proxy.nameOf((get.request() + get.request() / Proxy.NETWORKS.size() + get.attempt()) % Proxy.COUNT)), get);
    }

    @Override protected void hear(NodeId from, Object message) {
        if (message instanceof Get retry) ask(retry);
        if (!(message instanceof Got(Get get, int status))) return;
        if (status >= Proxy.BROKEN && get.network().equals(eager) && get.attempt() < ATTEMPTS) {
            after(ms(BETWEEN_ATTEMPTS), new Get(get.request(), get.attempt() + 1, get.network(), get.fingerprint(), get.isBrowser()));
        } else {
            finish(get.request(), status == Proxy.OK, (status == Proxy.OK ? "ok" : "error " + status) + " (fingerprint "
                    + get.fingerprint() + " on " + get.network() + ", attempt " + get.attempt() + ")");
        }
    }
}
