class GlobalCounter extends Memberlist<Object, PnCounter> {
    PnCounter counter = PnCounter.ZERO;

    @Override protected void begin() {                                      // also after each restart, in a new object
        counter = disk().read("counter", PnCounter.ZERO);
    }

    @Override protected void hear(NodeId from, Object message) {            // what clients ask, and what members spread
        switch (message) {
            case Add(int number, int delta) -> {
                learn(counter.addDelta(id(), delta));
                send(from, new AddOk(number));
            }
            case Read(int number) -> send(from, new ReadOk(number, counter.value()));
            case PnCounter news -> learn(news);
            default -> { }
        }
    }

    /** News, whichever way it came. */
    void learn(PnCounter news) {
        if (counter.includes(news)) return;                                 // old news ends here, or it would go round for ever
        counter = counter.merge(news);
        disk().write("counter", counter);
        disk().sync();
        spread(news);
    }

    @Override protected PnCounter localState(boolean join) {
        return counter;
    }

    @Override protected void merge(PnCounter theirs, boolean join) {
        learn(theirs);
    }
}
