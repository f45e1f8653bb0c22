class MyEcho extends Node<Echo> {
    @Override protected void receive(NodeId from, Echo ask) {
        send(from, new EchoOk(ask.msgId(), ask.echo()));
    }
}
