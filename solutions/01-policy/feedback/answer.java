class MyPolicy implements Policy {
    final List<NodeId> members;

    MyPolicy(List<NodeId> members) { this.members = members; }

    public boolean mayServe(Op op, List<NodeId> reachable) {
        return op == Op.BROWSE || 2 * reachable.size() > members.size();
    }
}
