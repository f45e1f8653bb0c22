class MyBelief implements BeliefRule {
    public Belief accuse(Belief known, NodeId me) {
        return new Belief(Status.SUSPECT, known.incarnation(), me);
    }

    public boolean overrides(Belief heard, Belief known) {
        return heard.status().compareTo(known.status()) > 0;
    }

    public int answer(Belief heard, int mine) {
        throw new UnsupportedOperationException("not written yet");
    }
}
