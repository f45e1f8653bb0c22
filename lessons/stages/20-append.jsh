//: stages of 20-append: append disk-errors padding

class MyPrimary extends Primary {
    record Open(NodeId client, Data data, int offset, int missing, boolean ok) {}

    final Map<Mutation, Open> open = new LinkedHashMap<>();    // appends in progress

    @Override protected void append(NodeId client, int chunk, Data data) {
        // The primary alone picks the offset, so all replicas use the same one.  //: before reference
        int offset = length(chunk);                // read it before put changes it  //: before reference
        put(chunk, offset, data);                        //: before disk-errors
        //: from padding before reference
        int left = Chunk.BLOCKS - offset;
        if (data.blocks() > left) {
            //: from padding
            // A record never spans two chunks. Padding closes this one on every
            // replica, so that no later record lands in it.
            if (left > 0) {
                put(chunk, offset, Data.padding(left));
                forward(chunk, offset, Data.padding(left));
            }
            // Padding holds no data, so the client need not wait for it.
            send(client, new NextChunk(data));
            return;                                      //: from padding before reference
        }
        //: from disk-errors before reference
        // Done promises three copies, and this replica is one of them.
        if (!put(chunk, offset, data)) {
            send(client, new Failed(data));
            return;
        }
        //: before reference
        // Appends overlap, so each counts its own two missing answers.
        Mutation mutation = forward(chunk, offset, data);
        open.put(mutation, new Open(client, data, offset, 2, true));
        //: always
    }

    @Override protected void stored(Mutation mutation, boolean ok) {
        Open was = open.remove(mutation);
        var now = new Open(was.client, was.data, was.offset, was.missing - 1, true);  //: before disk-errors
        if (was == null) return;                   // padding: no client waits for it  //: from padding
        //: from disk-errors before reference
        boolean allOk = was.ok && ok;              // an earlier refusal still counts
        var now = new Open(was.client, was.data, was.offset, was.missing - 1, allOk);
        //: always
        // Wait for both secondaries, because a reader may use any replica.
        if (now.missing > 0) open.put(mutation, now);
        else send(now.client, new Done(now.data, now.offset));  //: before disk-errors
        //: from disk-errors before reference
        // Nothing is undone after a refusal: the retry gets a new offset.
        else if (allOk) send(now.client, new Done(now.data, now.offset));
        else send(now.client, new Failed(now.data));
        //: always
    }
}
