class MyText implements SharedText {
    String me;
    Map<String, Integer> applied = new TreeMap<>();    // how many edits, per author
    List<Edit> heldBack = new ArrayList<>();
    List<Insert> all = new ArrayList<>();              // in order, with tombstones
    Set<Id> deleted = new TreeSet<>();
    int time;                                          // the greatest in any id

    MyText(String me) { this.me = me; }
    List<Insert> visible() {
        return all.stream().filter(c -> !deleted.contains(c.id())).toList();
    }
    public String text() {
        return visible().stream().map(Insert::character).collect(Collectors.joining());
    }
    public Edit insert(int position, char character) {
        Id parent = position == 0 ? Id.START : visible().get(position - 1).id();
        Id id = new Id(time + 1, me);
        Edit edit = new Insert(me, applied, id, parent, "" + character);
        apply(edit);
        return edit;
    }
    public Edit delete(int position) {
        Edit edit = new Delete(me, applied, visible().get(position).id());
        apply(edit);
        return edit;
    }
    // Causal delivery: decide when to call apply.
    public void receive(Edit edit) {
        apply(edit);
    }
    // The CRDT: count one edit, your own or another's, and change the text.
    void apply(Edit edit) {
        if (edit instanceof Delete delete) deleted.add(delete.target());
        if (edit instanceof Insert insert) {
            time = Math.max(time, insert.id().time());
            // START is not in the list, so its children begin at -1 + 1.
            int at = all.stream().map(Insert::id).toList().indexOf(insert.parent()) + 1;
            all.add(at, insert);
        }
    }
}
