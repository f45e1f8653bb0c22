class MyPolicy implements Policy {
    final List<NodeId> members;

    MyPolicy(List<NodeId> members) { this.members = members; }

    public boolean mayServe(Op op, List<NodeId> reachable) {
        // A BROWSE may be stale, so it needs no other replica. The rest need more
        // than half: any two such groups overlap, so a READ meets the latest WRITE.
        // Exactly half is too few, since both sides of a partition could have that.
        return op == Op.BROWSE || 2 * reachable.size() > members.size();
    }
}
