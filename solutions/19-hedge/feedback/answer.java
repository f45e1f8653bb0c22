class MyFrontEnd extends FrontEnd {
    record Late(Request request) {}

    final Set<Integer> open = new TreeSet<>();                              // request.id() of each that has no answer
    final Set<Integer> hedged = new TreeSet<>();                            // of those that two servers have

    @Override protected void ask(Request request) {
        open.add(request.id());
        send(request.first(), request);
        if (!request.writes()) after(ms(10), new Late(request));
    }

    @Override protected void hear(NodeId from, Object message) {
        switch (message) {
            case Late(Request request) -> {
                hedged.add(request.id());
                send(request.second(), request);
            }
            case Answer(Request request) -> {
                if (!open.remove(request.id())) return;                     // the slower answer was already on its way
                finish(request);
                cancel(new Late(request));
                NodeId other = from.equals(request.first()) ? request.second() : request.first();
                if (hedged.remove(request.id())) send(other, new Cancel(request));
            }
            default -> { }
        }
    }
}
