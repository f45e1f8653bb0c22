class MyIds extends Issuer {
    int life = 0;               // change the fields as you like
    int made = 0;

    @Override protected void start() {
        // A crash resets the fields, and the clock can go back. Only a number on the
        // disk can tell this life from all earlier ones.
        life = disk().read("life", 0) + 1;
        disk().write("life", life);
        // Without the sync, a crash could undo the write and repeat this number.
        disk().sync();
    }

    @Override protected Object nextId() {
        // The count needs no disk: after a crash, the new life keeps the ids apart.
        made++;
        // The name separates the machines without any messages. The dashes keep
        // n1 in life 12 apart from n11 in life 2.
        return id().name() + "-" + life + "-" + made;
    }
}
