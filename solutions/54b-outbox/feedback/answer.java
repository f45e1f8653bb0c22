class MyStore extends Store {
    protected void sell(NodeId customer, Sale sale) {
        long version = disk().read("version", 0L) + 1;
        disk().write("version", version);
        disk().write("row/" + sale.item(),
                new Row(sale.item(), row(sale.item()).pieces() + sale.pieces(), sale.price()));
        disk().write("outbox/" + version, new Sold(sale, version));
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
        if (!disk().read("seen/" + sale.id(), false)) {
            Row row = row(sale.item());
            boolean newest = event.version() > disk().read("version/" + sale.item(), 0L);
            if (newest) disk().write("version/" + sale.item(), event.version());
            disk().write("row/" + sale.item(),
                    new Row(sale.item(), row.pieces() + sale.pieces(), newest ? sale.price() : row.price()));
            disk().write("seen/" + sale.id(), true);
            disk().sync();
        }
        send(shop(), new Ack(event.version()));
    }
    protected void acknowledged(long number) {
        disk().delete("outbox/" + number);             // no sync: if this is lost, the event is only sent again
    }
    protected Row row(String item) {
        return disk().read("row/" + item, new Row(item, 0, 0));
    }
}
