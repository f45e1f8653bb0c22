class MyStore extends Store {
    protected void sell(NodeId customer, Sale sale) {
        int pieces = row(sale.item()).pieces() + sale.pieces();
        disk().write("row/" + sale.item(), new Row(sale.item(), pieces, sale.price()));
        disk().sync();
        send(customer, new Committed(sale.id()));
    }
    protected void poll() {
        // Not needed until the next stage.
    }
    protected void consume(Sold event) {
        // Not needed until the next stage.
    }
    protected void acknowledged(long number) {
        // Not needed until the next stage.
    }
    protected Row row(String item) {
        return disk().read("row/" + item, new Row(item, 0, 0));
    }
}
