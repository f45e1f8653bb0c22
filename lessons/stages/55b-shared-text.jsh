//: stages of 55b-shared-text: one-author concurrent causal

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
        //: before reference
        Id id = new Id(time + 1, me);
        Edit edit = new Insert(me, applied, id, parent, "" + character);
        //: always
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
        apply(edit);                                     //: before causal
        //: from causal
        heldBack.add(edit);
        Predicate<Edit> isReady = held -> held.seen().entrySet().stream()
                .allMatch(e -> e.getValue() <= applied.getOrDefault(e.getKey(), 0));
        while (heldBack.stream().anyMatch(isReady)) {
            Edit next = heldBack.stream().filter(isReady).findFirst().orElseThrow();
            heldBack.remove(next);
            apply(next);                                 //: from causal before reference
        }
        //: always
    }
    // The CRDT: count one edit, your own or another's, and change the text.
    void apply(Edit edit) {
        applied.merge(edit.author(), 1, Integer::sum);   //: from causal
        if (edit instanceof Delete delete) deleted.add(delete.target());
        if (edit instanceof Insert insert) {
            time = Math.max(time, insert.id().time());
            // START is not in the list, so its children begin at -1 + 1.
            int at = all.stream().map(Insert::id).toList().indexOf(insert.parent()) + 1;
            while (at < all.size() && all.get(at).id().compareTo(insert.id()) > 0) at++;  //: from concurrent
            all.add(at, insert);
        }
    }
}
