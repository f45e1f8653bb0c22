//: stages of 54b-outbox: commit relay duplicates

class MyStore extends Store {
    protected void sell(NodeId customer, Sale sale) {
        //: before reference
        int pieces = row(sale.item()).pieces() + sale.pieces();
        disk().write("row/" + sale.item(), new Row(sale.item(), pieces, sale.price()));
        disk().write("outbox/" + sale.id(), new Sold(sale, 0));  //: from relay before reference
        //: always
        disk().sync();
        send(customer, new Committed(sale.id()));
    }
    protected void poll() {
        // Not needed until the next stage.              //: before relay
        //: from relay
        for (String key : disk().keys()) {
            if (key.startsWith("outbox/")) send(index(), disk().read(key, null));
        }
        //: always
    }
    protected void consume(Sold event) {
        // Not needed until the next stage.              //: before relay
        Sale sale = event.sale();                        //: from relay
        //: from relay before duplicates
        int pieces = row(sale.item()).pieces() + sale.pieces();
        disk().write("row/" + sale.item(), new Row(sale.item(), pieces, sale.price()));
        disk().sync();
        //: from duplicates
        if (!disk().read("seen/" + sale.id(), false)) {
            //: from duplicates before reference
            String item = sale.item();
            int pieces = row(item).pieces() + sale.pieces();
            disk().write("row/" + item, new Row(item, pieces, sale.price()));
            //: from duplicates
            disk().write("seen/" + sale.id(), true);
            disk().sync();
        }
        //: from relay before reference
        send(shop(), new Ack(sale.id()));
        //: always
    }
    protected void acknowledged(long number) {
        // Not needed until the next stage.              //: before relay
        //: from relay
        // No sync: if this is lost, the event is only sent again.
        disk().delete("outbox/" + number);
        //: always
    }
    protected Row row(String item) {
        return disk().read("row/" + item, new Row(item, 0, 0));
    }
}
