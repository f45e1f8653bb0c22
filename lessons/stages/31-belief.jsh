//: stages of 31-belief: suspect refute

class MyBelief implements BeliefRule {
    public Belief accuse(Belief known, NodeId me) {
        return new Belief(Status.SUSPECT, known.incarnation(), me);
    }

    public boolean overrides(Belief heard, Belief known) {
        if (heard.incarnation() != known.incarnation()) return heard.incarnation() > known.incarnation();  //: from refute
        return heard.status().compareTo(known.status()) > 0;
    }

    public int answer(Belief heard, int mine) {
        throw new UnsupportedOperationException("not written yet");  //: before refute
        //: from refute before reference
        boolean isSuspected = heard.status() == Status.SUSPECT;
        return isSuspected && heard.incarnation() == mine ? mine + 1 : mine;
        //: always
    }
}
