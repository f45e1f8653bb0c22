class MyStore extends Store {
    protected void sell(NodeId customer, Sale sale) {
        int pieces = row(sale.item()).pieces() + sale.pieces();
        disk().write("row/" + sale.item(), new Row(sale.item(), pieces, sale.price()));
        disk().write("outbox/" + sale.id(), new Sold(sale, 0));
        disk().sync();
        send(customer, new Committed(sale.id()));
    }
    protected void poll() {
        for (String key : disk().keys()) {
            if (key.startsWith("outbox/")) send(index(), disk().read(key, null));
        }
    }
    protected void consume(Sold event) {
        Sale sale = event.sale();
        int pieces = row(sale.item()).pieces() + sale.pieces();
        disk().write("row/" + sale.item(), new Row(sale.item(), pieces, sale.price()));
        disk().sync();
        send(shop(), new Ack(sale.id()));
    }
    protected void acknowledged(long number) {
        // No sync: if this is lost, the event is only sent again.
        disk().delete("outbox/" + number);
    }
    protected Row row(String item) {
        return disk().read("row/" + item, new Row(item, 0, 0));
    }
}
