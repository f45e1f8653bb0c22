class MyBranch extends Branch {
    boolean kept;
    final Set<NodeId> open = new TreeSet<>();                               // whose marker has not come yet

    @Override protected void begin() {
        if (kept) return;
        kept = true;
        keepBalance();
        open.addAll(others());
        sendMarkers();
    }

    @Override protected void marker(NodeId from) {
        begin();
        open.remove(from);
        if (open.isEmpty()) finish();
    }

    @Override protected void money(NodeId from, int crowns) {
        if (open.contains(from)) keepUnderWay(from, crowns);
    }
}
