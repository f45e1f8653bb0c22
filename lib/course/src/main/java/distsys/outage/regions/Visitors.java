package distsys.outage.regions;

import distsys.model.NodeId;
import distsys.outage.Site;
import distsys.outage.Users;
import java.util.ArrayList;
import java.util.List;

/** Each visitor reads a post that was acknowledged earlier, and writes another. */
final class Visitors extends Users {

    private static final long GAP = 250, PATIENCE = 500;

    private final transient List<Integer> acknowledged = new ArrayList<>();

    Visitors(Site<?> site) {
        super(site, GAP, PATIENCE);
    }

    /** The posts that were reported as saved, for the audit. */
    List<Integer> acknowledged() {
        return acknowledged;
    }

    /** Pages of up to five queries meet their deadline even from the west, so a distant primary still collects acknowledged writes. */
    @Override protected void issue(int request) {
        int earlier = acknowledged.isEmpty() ? -1 : random().pick(acknowledged);
        send(node("web"), new Web.Load(request, 3 + request * 3 % 8, earlier));
    }

    @Override protected void hear(NodeId from, Object message) {
        if (!(message instanceof Web.Page(Web.Load load, boolean isSaved, boolean isFound, String status))) return;
        if (isSaved) acknowledged.add(load.page());
        finish(load.page(), isSaved && isFound, isFound ? status : "saved, but post " + load.earlier() + " is missing");
    }
}
