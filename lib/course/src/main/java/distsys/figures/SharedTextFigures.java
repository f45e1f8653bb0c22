package distsys.figures;

import static distsys.Lab.explore;
import static distsys.Lab.ms;
import static distsys.Lab.sketch;

import distsys.ClusterView;
import distsys.Exploration;
import distsys.Sketch;
import distsys.algo.editing.Editor;
import distsys.algo.editing.SharedText;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.Matrix;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The pictures of "Two people, one text". */
public final class SharedTextFigures {

    private SharedTextFigures() {}

    /** Each person edits a local replica. */
    public static Sketch localReplicas() {
        return sketch("Each replica applies an edit first, and sends it afterwards",
                        "Ann Bob", "laptop phone")
                .icon("Ann Bob", "person")
                .subtitle("a server may relay the messages, but it has nothing to decide")
                .role("Ann Bob", "person").role("laptop phone", "replica")
                .holds("laptop phone", "the whole text")
                .arrow("Ann", "laptop", "types A", "Ann's replica shows her edit immediately.")
                .arrow("Bob", "phone", "types D",
                        "So does Bob's, which has not heard of Ann's edit.")
                .arrow("laptop", "phone", "insert A",
                        "When there is a connection, the edit goes to every other replica.")
                .arrow("phone", "laptop", "insert D",
                        "The replicas have applied the two edits in opposite orders.");
    }

    /** Presses scripted keys in an editor that starts from "BC", and broadcasts its edits. */
    public static final class Person<M> extends Node<Object> implements ClientNode {

        record Key() {}

        record Sent(String name, Object edit, List<String> past) {}

        private final Editor<M> editor;
        private final List<String> keys;
        private final Set<String> applied = new TreeSet<>();
        private String text = "BC";
        private int done;
        private int early;

        private Person(Function<String, ? extends Editor<M>> make, String... scripts) {
            editor = make.apply(id().name());
            Editor<M> ann = id().index() == 0 ? editor : make.apply("Ann");
            for (int i = 0; i < text.length(); i++) {
                M edit = ann.insert(i, text.charAt(i));
                if (ann != editor) editor.receive(edit);
            }
            keys = Stream.of(scripts[id().index()].split(" ")).filter(key -> !key.isEmpty())
                    .toList();
        }

        /** What the editor shows. */
        public String text() {
            return text;
        }

        /** The names of the edits that it has applied. */
        public Set<String> applied() {
            return Collections.unmodifiableSet(applied);
        }

        /** How many edits arrived before one of their causes. */
        public int early() {
            return early;
        }

        @Override protected void start() {
            if (done < keys.size()) after(ms(10), new Key());
        }

        @SuppressWarnings("unchecked") // everyone has an editor of the same kind
        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Sent(String name, Object edit, List<String> past)) {
                if (!applied.containsAll(past) && !applied.contains(name)) early++;
                applied.add(name);
                editor.receive((M) copy(edit));
            } else {
                press(keys.get(done++));
                start();
            }
            text = editor.text();
        }

        private void press(String key) {
            int position = Math.min(Integer.parseInt(key.substring(1)), text.length());
            boolean deletes = key.startsWith("-");
            if (deletes && position == text.length()) return;
            String name = id() + "#" + (id().index() == 0 ? done + 2 : done); // Ann also typed BC
            M edit = deletes ? editor.delete(position) : editor.insert(position, key.charAt(0));
            broadcast(new Sent(name, copy(edit), List.copyOf(applied)));
            applied.add(name);
        }

        /** The exercise's edits contain a map, which no node may share with a message. */
        private static Object copy(Object edit) {
            return switch (edit) {
                case SharedText.Insert e -> new SharedText.Insert(
                        e.author(), e.seen(), e.id(), e.parent(), e.character());
                case SharedText.Delete e -> new SharedText.Delete(e.author(), e.seen(), e.target());
                default -> edit;
            };
        }
    }

    /** Up to four people, each with a script: "A0" types an A at position 0, "-0" deletes there. */
    public static <M> Exploration<Person<M>> people(Function<String, ? extends Editor<M>> make,
            String... scripts) {
        Supplier<Person<M>> person = () -> new Person<>(make, scripts);
        String[] names = {"Ann", "Bob", "Eve", "Joe"};
        return explore(scripts.length, person).names(Arrays.copyOf(names, scripts.length));
    }

    /** Each person's text, and the edits that it is made of. */
    public static ClusterView cards(ClusterView view) {
        return view.rows("text", "applied").label("Sent character=\"\"", "delete")
                .label("Sent", "insert {edit.character}");
    }

    /** The option of the prediction that the searches with two and three people bear out. */
    public static String enoughFor(Exploration<?> two, Exploration<?> three) {
        if (two.hasViolation()) return "not even for two";
        return three.hasViolation() ? "for two people, but not for three" : "yes";
    }

    /** Adds an editor's row, with the verdict of a search under each order of delivery. */
    public static void addVerdicts(Matrix table, String editor,
            Exploration<?> anyOrder, Exploration<?> fifo, Exploration<?> causal) {
        addVerdict(table, editor, "any order", anyOrder);
        addVerdict(table, editor, "FIFO", fifo);
        addVerdict(table, editor, "causal", causal);
    }

    private static void addVerdict(Matrix table, String editor, String order,
            Exploration<?> search) {
        if (search.holds("same edits, same text")) {
            table.cell(editor, order, true, "always converges");
        } else {
            table.cell(editor, order, false, search.hasViolation() ? "can diverge" : "not known");
        }
    }
}
