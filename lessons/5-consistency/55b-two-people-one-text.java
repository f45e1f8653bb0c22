// %% [markdown] tags=["edition:4"]
// # 55b · Two people, one text
//
// In a shared document, your keystrokes appear instantly, even on a train with no signal. So do your colleague's, on another screen.
// Later, both screens show the same text, and neither of you is asked to resolve a conflict. On this page you will see why that is hard,
// and build an editor that does it.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 50–100 min · the assigned reading 45 min |
// | **Needs** | [15 · time and clocks](../1-the-problem/15-time-and-clocks.ipynb): Lamport and vector clocks · [33 · a global counter](../3-gossip/33-lab-global-counter.ipynb): what a CRDT is |
// | **Goals** | explain why edits cannot be sent as positions; choose between FIFO, causal and total order; write causal delivery and a text CRDT; compare it with operational transformation |
// | **Assumptions** | *network:* delays, reorders and duplicates, but every message eventually arrives · *processes:* do not crash · *clocks:* logical only |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.SharedTextFigures.*;
import static distsys.editors.TwoEditors.editors;
import distsys.algo.editing.*;
import distsys.run.explore.*;
import distsys.see.Matrix;
import java.math.BigDecimal;

lesson("55b-two-people-one-text")

// %% [markdown]
// ## 1 · Two keystrokes, two texts
//
// Here is the obvious editor. It applies each edit to its own copy, and returns a message that tells the other copies to do the same.
// Positions count from 0.

// %%
class ByPosition implements Editor<ByPosition.Edit> {
    record Edit(int position, String character) {}     // "" deletes
    String text = "";

    public Edit insert(int position, char c) { return make(position, "" + c); }
    public Edit delete(int position) { return make(position, ""); }
    public String text() { return text; }
    public void receive(Edit edit) {
        int from = Math.min(edit.position(), text.length());
        int to = edit.character().isEmpty() ? Math.min(from + 1, text.length()) : from;
        text = text.substring(0, from) + edit.character() + text.substring(to);
    }
    Edit make(int position, String character) {
        var edit = new Edit(position, character);
        receive(edit);
        return edit;
    }
}

// %% [markdown]
// Ann and Bob both see `BC`. While their link is cut, Ann types `A` at the front and Bob types `D` at the end. Then they reconnect.

// %%
var naive = editors("BC", name -> new ByPosition())
        .cut().insert("Ann", 0, "A").insert("Bob", 2, "D").reconnect();
naive.title("Two editors that send positions")

// %% [markdown]
// Bob has `ABCD`, but Ann has `ABDC`, although no message was lost. (The example is Martin Kleppmann's.) When Bob typed, position 2 meant
// "after the C". By the time his message arrived, Ann's `A` had moved the C along.
// **A position has a meaning only in the text in which it was counted.**
//
// *Try it:* cut the link and type in both boxes. Can you make one person's deletion remove the wrong character from the other's copy?
//
// ## 2 · How it works
//
// ### Why not wait for a server?
//
// If no edit took effect until a server had put it in order, all copies would agree. But every keystroke would wait for a round trip, and
// you could not type offline. So each device keeps a **replica**, a full copy of the text, and changes it first. This is *optimistic
// replication*.

// %% jupyter={"source_hidden": true}
// Drawing: each person edits a local replica
localReplicas()

// %% [markdown]
// One edit *happened before* another if the other's author had already applied it, or if a chain of such steps links them. If neither
// happened before the other, they are **concurrent**, even a week apart. Replicas apply concurrent edits in different orders, yet we want
// **strong eventual consistency**: every edit eventually reaches every replica, and replicas that have applied the same edits show the same
// text. So concurrent edits must **commute**: either order must give the same result.
//
// ### Give every character a permanent id
//
// Shelve a book between numbers 5 and 6, and you can call it 5.5 without renumbering the library. Do the same with characters, using 0 for
// the beginning of the text and 1 for its end:
//
// | character | A | B | C | D |
// |---|---|---|---|---|
// | id | **0.25** | 0.5 | 0.75 | **0.875** |
//
// 1. Ann types `A` before the B. Her replica picks the number halfway between its neighbours, 0 and 0.5.
// 2. Another replica might pick the same number, so she adds a unique *tag*: her name and a counter. Number and tag are the id.
// 3. She stores the character under its id and sends both. Bob does the same for `D`, halfway between 0.75 and 1.
// 4. A replica that receives an insertion stores it too. Its text is its characters, sorted by number, and then by tag.
// 5. A deletion names an id. Each replica drops that character, but keeps the id as a **tombstone**, so the character cannot return.
//
// ### Why the replicas converge
//
// An id never changes and is never reused, so a message means the same wherever it arrives. In effect, each edit adds an element to one of
// two sets, the inserted and the deleted, and a set does not depend on the order of additions. The text is the first set minus the
// second, sorted by a rule that all replicas share. **Same edits, same sets, same text.**
//
// This is an *operation-based* CRDT (conflict-free replicated data type): replicas send edits. A *state-based* one, like the counter of
// lesson 33, sends its whole state, so a later message makes up for a lost one. Our messages are smaller, but each must arrive: we need
// *reliable broadcast*. Resending is not enough, because an author may crash after reaching only some replicas. So each replica relays a
// new edit, either to all others (about n² messages for n replicas) or to a few random ones
// ([gossip](../3-gossip/30-epidemics.ipynb): cheaper, but it may miss one). Our model leaves out relaying, formatting, cursors and undo.
//
// ### The protocol in Java
//
// First, the ids. There is no number between two equal numbers, so to get between two such characters, an id extends its left neighbour's
// with a `rest`, as house number 2a comes between 2 and 3.

// %%
record Place(BigDecimal number, String tag, Place rest) implements Comparable<Place> {
    static Place between(Place left, Place right, String tag) {    // null: an end
        BigDecimal low = left == null ? BigDecimal.ZERO : left.number;
        BigDecimal high = right == null ? BigDecimal.ONE : right.number;
        if (low.compareTo(high) < 0) {
            return new Place(low.add(high).divide(BigDecimal.TWO), tag, null);
        }
        Place limit = left.tag.equals(right.tag) ? right.rest : null;
        return new Place(low, left.tag, between(left.rest, limit, tag));
    }
    public int compareTo(Place other) {
        int order = number.compareTo(other.number);
        if (order == 0) order = tag.compareTo(other.tag);  // RULE 1: break ties by tag
        if (order != 0) return order;
        return Objects.compare(rest, other.rest,
                Comparator.nullsFirst(Comparator.<Place>naturalOrder()));
    }
    public String toString() {
        return number.toPlainString() + " " + tag + (rest == null ? "" : " / " + rest);
    }
}

// %%
class ByFraction implements Editor<ByFraction.Edit> {
    record Edit(Place id, String character) {}         // "" deletes
    TreeMap<Place, String> characters = new TreeMap<>();           // sorted by id
    Set<Place> tombstones = new TreeSet<>();
    String me;
    int typed;

    ByFraction(String me) { this.me = me; }
    public Edit insert(int position, char c) {
        String tag = me + "#" + ++typed;
        return make(Place.between(idAt(position - 1), idAt(position), tag), "" + c);
    }
    public Edit delete(int position) { return make(idAt(position), ""); }
    public String text() { return String.join("", characters.values()); }
    public void receive(Edit edit) {
        if (edit.character().isEmpty()) {
            characters.remove(edit.id());
            tombstones.add(edit.id());                 // RULE 2: remember deletions
        } else if (!tombstones.contains(edit.id())) {
            characters.put(edit.id(), edit.character());
        }
    }
    Edit make(Place id, String character) {
        var edit = new Edit(id, character);
        receive(edit);
        return edit;
    }
    Place idAt(int position) {
        var ids = List.copyOf(characters.keySet());
        return position < 0 || position >= ids.size() ? null : ids.get(position);
    }
}

// %% [markdown]
// Here are the same two keystrokes. The link is still cut, so you can read the messages. (Ann also typed `BC`, so her counter is at 3.)
// Reconnect it. Then try to make the copies diverge: deliver messages out of order, or twice.

// %%
var fractions = editors("BC", ByFraction::new)
        .cut().insert("Ann", 0, "A").insert("Bob", 2, "D");
fractions.title("Two editors that send permanent ids")

// %% [markdown]
// Now add Eve, who only reads. Each person gets a list of keystrokes: `A0` types an A at position 0, and `-0` deletes there. Press
// **Play**.

// %%
var normal = people(ByFraction::new, "A0", "D2", "").cluster().run();
cards(normal.view()).title("Each edit goes to every other replica")

// %% [markdown]
// Ann's text passes through `ABC` and Bob's through `BCD`, and all three end with `ABCD`. As before, `Ann#3` is Ann's third edit, the `A`.
//
// ## 3 · Does the order of delivery matter?
//
// One run proves little. The model checker tries *every* order of keystrokes and arrivals. Ann and Eve type at the front, and Bob deletes
// whatever he sees there. After each step, it compares any two replicas that have applied the same edits.

// %%
boolean agree(List<? extends Person<?>> all) {
    return all.stream().allMatch(p -> all.stream()
            .filter(q -> q.applied().equals(p.applied()))
            .allMatch(q -> q.text().equals(p.text())));
}
<M> Exploration<Person<M>> race(Function<String, ? extends Editor<M>> editor) {
    return people(editor, "A0", "-0", "E0");
}
<M> Exploration<Person<M>> search(Exploration<Person<M>> edits) {
    return edits.always("same edits, same text", s -> agree(s.nodes()));
}
var intact = search(race(ByFraction::new).duplicating());
intact.verdict(view -> cards(view))

// %% [markdown]
// No order breaks it, even with duplicates. *Try it:* delete rule 1 and run the cells again. Ann and Eve pick the same number, and
// whichever character arrives last overwrites the other.
//
// Tombstones pile up forever, though, and Kleppmann's version of this CRDT has none. Let's drop them too, and use **FIFO** links (first
// in, first out), which keep each sender's messages in order, as a TCP connection does.

// %%
class Forgetful extends ByFraction {
    Forgetful(String me) { super(me); }
    public void receive(Edit edit) { super.receive(edit); tombstones.clear(); }
}
var enough = "Without tombstones, are FIFO links enough for the copies to converge?";
predict(enough, "", "yes", "for two people, but not for three", "not even for two")

// %% [markdown]
// ### Search without tombstones
//
// <!-- reveal -->

// %%
var overFifo = search(race(Forgetful::new).fifo());
overFifo.verdict(view -> cards(view))

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from that search and one with two people
reveal(enough, enoughFor(search(people(Forgetful::new, "A0 -0", "-0 D0").fifo()), overFifo))

// %% [markdown]
// Bob and Eve have applied the same two edits, but only Eve still has the `A`. Message 2, the deletion, reached her before message 1, found
// nothing to delete, and was forgotten. FIFO could not help, because the two messages had different senders. With only two people, the
// receiver of a deletion either typed that character or got it earlier over the same link.
//
// <!-- end of reveal -->
//
// ### Three kinds of order
//
// Without tombstones, a character's insertion and deletion do not commute. But they are never concurrent: you can delete only what you
// have seen. So we put a layer below the editor, which *receives* messages in any order and *delivers* them, once each, in a better one:
//
// | order | every replica delivers | can I apply my own edit immediately? |
// |---|---|---|
// | **FIFO** | each sender's edits in the order sent | yes |
// | **causal** | each edit after all that happened before it (so also FIFO); concurrent edits in any order | yes |
// | **total** | all edits in one and the same order | no: it must wait for its turn |
//
// For total order, a leader can number the edits. Or replicas can deliver them by Lamport timestamp, each once FIFO links have brought a
// later timestamp from every replica. The first scheme stalls if the leader crashes, the second if any replica does. Surviving a crash
// takes consensus ([lesson 48](../4-consensus/48-atomic-broadcast.ipynb)).

// %%
<M> void addRow(Matrix table, String name, Function<String, Editor<M>> editor) {
    // early() counts edits that came before their causes: such runs are not judged.
    var causal = race(editor).always("same edits, same text",
            s -> any(s, p -> p.early() > 0) || agree(s.nodes()));
    addVerdicts(table, name, search(race(editor)), search(race(editor).fifo()), causal);
}
var orders = Matrix.of("Which editor needs which order of delivery?", "editor")
        .subtitle("every possible run of the edits in race()");
addRow(orders, "positions", name -> new ByPosition());
addRow(orders, "ids without tombstones", Forgetful::new);
addRow(orders, "ids with tombstones", ByFraction::new);
orders

// %% [markdown]
// The more edits commute, the less order we need. Causal order is enough whenever *concurrent* edits commute. To see why, take two replicas
// that have delivered the same edits in causal order. Their sequences can disagree only about concurrent edits. So we can turn one into the
// other by swapping neighbours that are concurrent, and no such swap changes the result.
//
// Causal order also matters to people: without it, Eve may see Bob's answer before Ann's question.
//
// ### How causal delivery works
//
// Each replica counts the edits that it has delivered from each author, including itself: a vector clock that counts only edits. Every
// edit carries these counts, as they were just before it. The receiver **holds an edit back** until its own counts are at least as high in
// every entry. (FIFO delivery would compare only the author's entry.)
//
// | Eve receives | which carries | her counts | so she |
// |---|---|---|---|
// | Bob's deletion of A | Ann 1, Bob 0 | Ann 0, Bob 0 | holds it back: an edit of Ann's is missing |
// | Ann's insertion of A | Ann 0, Bob 0 | Ann 0, Bob 0 | delivers it, and then the deletion, which is now ready |
// | Ann's insertion again | Ann 0, Bob 0 | Ann 1, Bob 1 | drops it: it is Ann's first edit, and she has already delivered one |
//
// Counts are enough because each author's edits are delivered in order: "Ann 3" means exactly her first three. A single Lamport timestamp
// could not show whether an edit is missing. No edit waits forever: its predecessors eventually arrive, and none of them waits for it.
//
// ## 4 · The same text is not always a good text
//
// Ann and Bob each add a word to a shopping list while they are offline.

// %%
var shopping = editors("Buy:", ByFraction::new).cut()
        .insert("Ann", 4, " milk").insert("Bob", 4, " eggs").reconnect();
shopping.title("Two people type a word each")

// %% [markdown]
// The copies agree, on `meiglgks`. Both replicas halved the same gap in the same way, so sorting **interleaves** the words.
// Convergence does not promise that the result is what anyone meant.
//
// The numbers also grow, by one digit for each character typed in a row. Would a `double` do instead? Move the slider.

// %%
BigDecimal lastNumber(int typed) {                     // typed from left to right
    var editor = new ByFraction("Ann");
    for (int i = 0; i < typed; i++) editor.insert(i, 'x');
    return editor.characters.lastKey().number();
}
knob("characters typed", 1, 60, n -> "the last number: " + lastNumber(n)
        + "\nas a double:     " + lastNumber(n).doubleValue()).at(54)

// %% [markdown]
// At the 54th character, a `double` can no longer tell the number from 1, the end of the text.
//
// ### Name your neighbour instead
//
// The **replicated growable array** (RGA) avoids both problems. An insertion says "after this character", which becomes its *parent*. Its
// own id is a Lamport timestamp: a time greater than that of every insertion its replica has applied, and the author's name to break ties.
// The characters form a tree:
//
// ```text
//                                  ┌─ ␣ 5@Bob ─ e 6@Bob ─ g 7@Bob ─ g 8@Bob ─ s 9@Bob
// start ─ B 1@Ann ─ … ─ : 4@Ann ───┤
//                                  └─ ␣ 5@Ann ─ m 6@Ann ─ i 7@Ann ─ l 8@Ann ─ k 9@Ann
// ```
//
// To read the text, read a character, and then each child's whole branch, **greatest id first**: `Buy: eggs milk`. The tree does not depend
// on the order of arrival, so replicas converge. What you type has the greatest id that you know of, so it appears directly after its
// parent, where your cursor was. And a word is one branch, so it stays together. (Words typed *backwards*, each character before the
// previous one, can still interleave, because all their characters are siblings.)
//
// RGA uses causal delivery, so that a parent is applied before its children. It also needs tombstones: a deleted character must stay in
// the tree, because a concurrent insertion may name it as its parent.
//
// Here is a recording of our solution to the exercise, which combines the two. Ann types `x` after the C while Bob types `y` there. Then
// Bob types `z` after Ann's `x`. The link from Ann to Eve is slow.

// %% tags=["recorded"]
// Recorded: RGA with causal delivery
var overtaken = people(MyText::new, "x2", "y2 z4", "").cluster()
        .latency(constant(ms(5)))
        .fault(new distsys.run.Fault.Lag(ms(0), ms(15), List.of(0), List.of(2), ms(22)))
        .run(ms(50));
assert overtaken.nodes().stream().allMatch(p -> p.text().equals("BCyxz"))
        && overtaken.node(2).early() == 1;
overtaken.timeline().states("{text}").message("Sent", "{edit.character}")
        .between(ms(5), ms(45)).tone("good", "BCyxz")
        .mark(e -> e.time() == ms(25).toNanos(), "Eve holds z back")
        .mark(e -> e.time() == ms(37).toNanos(), "Ann's x reaches Eve")
        .title("Eve applies z only when x has arrived")
        .subtitle("each bar is a person's text, and each arrow is an insertion")

// %% [markdown]
// The `x` (3@Ann) and the `y` (3@Bob) have the same parent. Bob's id is greater, so every replica puts `y` first, whichever arrives
// first. The `z` reaches Eve at 25 ms, but her text does not change: its counts show that Bob had applied an edit that she lacks. When
// the `x` arrives, she applies both.
//
// ## 5 · What real editors do
//
// The older approach, **operational transformation** (OT), keeps positions and corrects them. Each replica remembers its recent edits, and
// *transforms* an incoming edit against those that are concurrent with it:
//
// | at | incoming | concurrent, already applied | transformed | text |
// |---|---|---|---|---|
// | Ann | insert D at 2 | insert A at 0 | insert D at **3** | `ABCD` |
// | Bob | insert A at 0 | insert D at 2 | unchanged | `ABCD` |
//
// The text needs no ids. But every pair of kinds of edit needs a rule, and if three replicas may transform in different orders, those rules
// are very hard to get right. So Google Docs, following the Jupiter system, has a server put all edits in a total order. You still see your
// own edit immediately, and incoming ones are transformed past it. The price is that two people cannot merge their work without that
// server.
//
// A CRDT needs no such server, and pays with ids and tombstones. The Automerge library uses RGA. Yjs uses a relative of it, and saves space
// by storing a run of characters as one item and discarding the content of deleted ones.

// %% [markdown]
// ## Your turn: a shared text
//
// Write one person's copy of a text, which starts empty. `insert` and `delete` get a valid position, and return a message. Every other
// copy eventually gets that message in `receive`, in any order, and perhaps more than once. Each copy has a different name, and you don't
// know the others in advance. There are at most 300 edits. The check looks only at `text()`, after every call:
//
// 1. **Your own edit** changes your text immediately, exactly as it would change a string.
// 2. **Causal delivery.** A received edit is applied as soon as all edits that its author had applied before making it have been applied
//    here, and no sooner. The text has exactly the characters that the applied edits have inserted and not deleted.
// 3. **One order.** Once any copy has shown one character before another, no copy ever shows those two the other way round.
// 4. **No interleaving.** If people who have applied the same edits each type a word at the same position, from left to right and without
//    receiving anything, each word ends up in one piece. Which word comes first is up to you.
// 5. **A duplicate** changes nothing.
//
// The messages are `Insert(author, seen, id, parent, character)` and `Delete(author, seen, target)`. Both are an `Edit`, with `author()`
// and `seen()`. `seen` maps each name to the number of that person's edits that the author had applied before this one; the constructors
// copy the map. `character` is a `String`. `id`, `parent` and `target` are each an `Id(time, author)`, whose `compareTo` compares the times
// and then the authors.
//
// We suggest RGA. A new character's time is greater than that of every insertion applied so far. Its parent is the visible character to
// its left, or `Id.START`. In the text, each character is followed by its children, greatest id first, each with all its descendants.
// You may change the fields and helpers.
//
// Build it in four stages. Extend the same class each time, and check it again.
//
// - **One author** (rule 1). `insert` and `delete` create an edit, with `applied` as its `seen`, apply it and return it. For now,
//   `receive` just calls `apply`. That puts a new character directly after its parent in `all` and updates `time`, or adds a target to
//   `deleted`.
// - **Concurrent edits** (rules 3 and 4), which still arrive in causal order. Starting after its parent, a new character skips greater
//   ids until it meets a smaller one or the end of the list.
// - **Causal delivery** (rule 2). Count each author's edits in `applied`, including your own. Hold an edit back until your counts have
//   reached all those in its `seen`; a missing name means 0. Applying one edit can release others.
// - **Duplicates** (rule 5). An edit's `seen` says how many edits its author had made before it. If you have applied more of them than
//   that, drop it.
//
// As you go, think about these design questions:
//
// - `all` is a flat list, not a tree. Why does skipping greater ids find a new character's place?
// - One arrival can release several edits. When can you stop looking?
// - What if a duplicate arrives while the original is still held back?

// %%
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
        // BEGIN SOLUTION
        Id parent = position == 0 ? Id.START : visible().get(position - 1).id();
        Edit edit = new Insert(me, applied, new Id(time + 1, me), parent, "" + character);
        apply(edit);
        return edit;
        // END SOLUTION
    }
    public Edit delete(int position) {
        // BEGIN SOLUTION
        Edit edit = new Delete(me, applied, visible().get(position).id());
        apply(edit);
        return edit;
        // END SOLUTION
    }
    // Causal delivery: decide when to call apply.
    public void receive(Edit edit) {
        // BEGIN SOLUTION
        heldBack.add(edit);
        Predicate<Edit> isReady = held -> held.seen().entrySet().stream()
                .allMatch(e -> e.getValue() <= applied.getOrDefault(e.getKey(), 0));
        while (heldBack.stream().anyMatch(isReady)) {
            Edit next = heldBack.stream().filter(isReady).findFirst().orElseThrow();
            heldBack.remove(next);
            int earlier = next.seen().getOrDefault(next.author(), 0);
            if (earlier == applied.getOrDefault(next.author(), 0)) apply(next);
        }
        // END SOLUTION
    }
    // The CRDT: count one edit, your own or another's, and change the text.
    void apply(Edit edit) {
        // BEGIN SOLUTION
        applied.merge(edit.author(), 1, Integer::sum);
        if (edit instanceof Delete delete) deleted.add(delete.target());
        if (edit instanceof Insert insert) {
            time = Math.max(time, insert.id().time());
            // START is not in the list, so its children begin at -1 + 1.
            int at = all.stream().map(Insert::id).toList().indexOf(insert.parent()) + 1;
            while (at < all.size() && all.get(at).id().compareTo(insert.id()) > 0) at++;
            all.add(at, insert);
        }
        // END SOLUTION
    }
}

// %%
grade("55b-shared-text", MyText.class)

// %% [markdown]
// <details><summary>Answers to the design questions</summary>
//
// - Go right from the parent, and skip every character whose id is greater than the new one. That passes the greater siblings and their
//   descendants, whose ids are greater still. The next character, a smaller sibling or one beyond the parent's branch, has a smaller id.
// - Only when no edit that is held back is ready. One pass through the list is not enough.
// - Both become ready together. So test for a duplicate just before you apply an edit, not only when it arrives.
// </details>
//
// ## Type in your own editor
//
// Here is the shopping list again, on your class. Once it works, cut the link, type a word, and deliver its last character first.

// %%
editors("Buy:", MyText::new).cut()
        .insert("Ann", 4, " milk").insert("Bob", 4, " eggs").reconnect()
        .title("Two editors that run your class")

// %% [markdown]
// ## Going further

// %% [markdown]
// ### The reading
//
// M. Kleppmann, [*Distributed Systems*](https://www.cl.cam.ac.uk/teaching/2122/ConcDisSys/dist-sys-notes.pdf), lecture notes, University of
// Cambridge. Read the sections on broadcast, and on collaboration and conflict resolution. His text CRDT is our `Forgetful` on causal
// broadcast, with a simpler id: only the number and the replica's name. Ask yourself what happens there when you type between two
// characters that have the same number.
//
// ### Five questions
//
// 1. Would causal delivery have saved the editors of section 1?
// 2. Ann and Bob concurrently delete the same character. What happens with positions, and with ids?
// 3. Eve's counts are Ann 2, Bob 1. She receives an edit by Bob that carries Ann 3, Bob 1. What does she do?
// 4. With causal delivery, fractions need no tombstones. Why does RGA still need them?
// 5. Ann and Bob both fix `helo` by typing an `l` after the `e`. What do they get?
//
// <details><summary>Short answers</summary>
//
// 1. No. The two edits were concurrent, so causal order allows both orders, and they do not commute.
// 2. With positions, each replica deletes twice, so the next character disappears too. With ids, the second deletion changes nothing.
// 3. She holds it back until she has delivered Ann's third edit, which Bob had seen.
// 4. A fraction says where it belongs on its own. An RGA insertion refers to its parent, which a concurrent edit may have deleted.
// 5. `helllo`, on both screens. A CRDT keeps both edits; it cannot know that they had the same purpose.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | causal delivery | a message is held back until all messages that happened before it have been delivered |
// | operation-based CRDT | a replicated data type whose replicas send each other operations, and whose concurrent operations commute |
// | interleaving anomaly | passages that were typed concurrently at the same place end up mixed together |
// | RGA | replicated growable array: a list CRDT in which each element has a permanent id and names the element after which it was inserted |
// | operational transformation | adjusting the positions in an incoming edit to allow for concurrent edits that have already been applied |
//
// ### Further
//
// - H.-G. Roh, M. Jeon, J.-S. Kim, J. Lee, [*Replicated abstract data types*](https://doi.org/10.1016/j.jpdc.2010.12.006), 2011,
//   introduces RGA.
// - M. Weidner, M. Kleppmann, [*The Art of the Fugue*](https://arxiv.org/abs/2305.00583), 2023, shows that interleaving affects both CRDTs
//   and OT, and how to minimize it. Make your own class interleave two words, by typing them backwards.
// - Run the model checker on your class: `search(race(MyText::new)).verdict()`. Then break one line of it.
// - When could a replica safely discard an RGA tombstone? What would it have to know about every other replica?

// %% tags=["check"]
{
    String same = "same edits, same text";
    assert naive.text("Ann").equals("ABDC") && naive.text("Bob").equals("ABCD") : naive;
    assert fractions.reconnect().agree() && fractions.reconnect().text("Ann").equals("ABCD") : fractions;
    assert fractions.text().contains("0.25 Ann") && fractions.text().contains("0.875 Bob") : fractions;
    assert normal.nodes().stream().allMatch(p -> p.text().equals("ABCD")) : "the normal run";
    var pair = search(people(Forgetful::new, "A0 -0", "-0 D0").fifo());
    assert intact.holds(same) && intact.isExhaustive() && overFifo.hasViolation() && pair.holds(same) : intact;
    assert overFifo.replay(same).nodes().stream().anyMatch(p -> p.early() > 0) : "the deletion overtakes";
    assert orders.text().split("can diverge", -1).length == 6 && orders.text().split("always converges", -1).length == 5 : orders;
    assert shopping.agree() && shopping.text("Ann").equals("Buy:  meiglgks") : shopping;
    assert lastNumber(53).doubleValue() < 1 && lastNumber(54).doubleValue() == 1 && lastNumber(54).scale() == 54 : "doubles";
    assert editors("abc", name -> new ByPosition()).cut().delete("Ann", 0).delete("Bob", 0).reconnect().text("Ann").equals("c");
    assert editors("abc", ByFraction::new).cut().delete("Ann", 0).delete("Bob", 0).reconnect().text("Ann").equals("bc");
    assert editors("helo", ByFraction::new).cut().insert("Ann", 2, "l").insert("Bob", 2, "l").reconnect().text("Bob").equals("helllo");

    // An insertion lands at the cursor, even among characters that have equal numbers.
    var draws = new Random(1);
    var copies = List.of(new ByFraction("Ann"), new ByFraction("Bob"));
    for (int round = 0; round < 60; round++) {
        int position = Math.min(draws.nextInt(5), copies.getFirst().text().length());
        var expected = new StringBuilder(copies.getFirst().text()).insert(position, (char) ('A' + round)).toString();
        var hers = copies.getFirst().insert(position, (char) ('A' + round));
        assert copies.getFirst().text().equals(expected) : expected;
        copies.getFirst().receive(copies.getLast().insert(position, '.'));
        copies.getLast().receive(hers);
        assert copies.getFirst().text().equals(copies.getLast().text()) : round;
    }

    // What the page says about RGA, if the exercise has been solved.
    var typed = editors("Buy:", MyText::new).cut().insert("Ann", 4, " milk").insert("Bob", 4, " eggs").reconnect();
    if (!typed.text("Ann").isEmpty()) {
        assert typed.agree() && typed.text("Ann").equals("Buy: eggs milk") : typed;
        var backwards = editors("", MyText::new).cut().insert("Ann", 0, "b").insert("Ann", 0, "a").insert("Bob", 0, "y");
        assert backwards.insert("Bob", 0, "x").reconnect().text("Ann").equals("xayb") : backwards;
        assert search(race(MyText::new)).holds(same) : "RGA in every order";
    }
}

// %% tags=["check"] without="RULE 1"
assert search(race(ByFraction::new)).hasViolation() : "ties need no rule";

// %% tags=["check"] without="RULE 2"
assert search(race(ByFraction::new)).hasViolation() : "deletions need no tombstones";
