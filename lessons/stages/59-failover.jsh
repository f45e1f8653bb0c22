//: stages of 59-failover: promote fence

class MyController extends Controller {
    NodeId primary = servers().getFirst();
    java.time.Duration heard = ms(0);   // when the primary's last heartbeat arrived
    int epoch = 1;
    boolean fencing;   // true until the new epoch has a primary
    final Map<NodeId, Integer> ends = new TreeMap<>();   // this epoch's replies

    @Override protected void alive(NodeId server) {
        if (server.equals(primary)) heard = now();
    }

    @Override protected void look() {
        if (now().minus(heard).compareTo(PATIENCE) <= 0) return;  //: before fence
        if (fencing || now().minus(heard).compareTo(PATIENCE) <= 0) return;  //: from fence before reference
        fencing = true;                                  //: from fence
        epoch++;
        primary = servers().get((servers().indexOf(primary) + 1) % 3);  //: before fence
        //: from fence before reference
        for (NodeId server : servers()) {
            if (!server.equals(primary)) fence(server, epoch);
        //: from fence
        }
    }

    @Override protected void fenced(NodeId server, int of, int end) {
        ends.put(server, end);
        if (ends.size() < 2) return;   // the other backup may have more
        primary = Collections.max(ends.keySet(), Comparator.comparing(ends::get));  //: from fence before reference
        fencing = false;
        //: always
        heard = now();   // the new primary gets a full timeout of its own
        promote(primary, epoch);
    }
    //: before fence

    @Override protected void fenced(NodeId server, int of, int end) {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }
    //: always
}
