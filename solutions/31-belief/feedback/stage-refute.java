class MyBelief implements BeliefRule {
    public Belief accuse(Belief known, NodeId me) {
        // Silence may only mean lost messages, so give the node time to refute it. Keep
        // the incarnation: only the node itself may raise that.
        return new Belief(Status.SUSPECT, known.incarnation(), me);
    }

    public boolean overrides(Belief heard, Belief known) {
        // News arrives in any order, and the incarnation says which is later.
        if (heard.incarnation() != known.incarnation()) return heard.incarnation() > known.incarnation();
        // Bad news wins, or a stale ALIVE could hide a crash. The same status is no
        // news, and would be passed on forever.
        return heard.status().compareTo(known.status()) > 0;
    }

    public int answer(Belief heard, int mine) {
        // ALIVE beats SUSPECT only with a higher number. A suspicion with an older
        // number has already been refuted.
        boolean isSuspected = heard.status() == Status.SUSPECT;
        return isSuspected && heard.incarnation() == mine ? mine + 1 : mine;
    }
}
