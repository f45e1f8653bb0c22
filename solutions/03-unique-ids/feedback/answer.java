class MyIds extends Issuer {
    int life = 0;               // change the fields as you like
    int made = 0;

    @Override protected void start() {
        life = disk().read("life", 0) + 1;      // one more than the last time this machine started
        disk().write("life", life);
        disk().sync();
    }

    @Override protected Object nextId() {
        made++;
        return id().name() + "-" + life + "-" + made;
    }
}
