class MyEcho extends Node<Echo> {
    @Override protected void receive(NodeId from, Echo ask) {
        // The client matches the response by its own number. A repeated request is
        // answered again, because the first response may have been lost.
        send(from, new EchoOk(ask.msgId(), ask.echo()));
    }
}
