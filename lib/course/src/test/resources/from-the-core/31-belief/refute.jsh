class MyBelief implements BeliefRule {
    public Belief accuse(Belief known, NodeId me) {
        return new Belief(Status.SUSPECT, known.incarnation(), me);
    }

    public boolean overrides(Belief heard, Belief known) {
        if (heard.incarnation() != known.incarnation()) return heard.incarnation() > known.incarnation();
        return heard.status().compareTo(known.status()) > 0;
    }

    public int answer(Belief heard, int mine) {
        if (heard.status() == Status.SUSPECT && heard.incarnation() == mine) return mine + 1;
        return mine;
    }
}
