package distsys.editors;

import distsys.algo.editing.Editor;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Two new editors, taken through a list of steps. The first exception in an editor ends the session. */
final class Session<M> {

    static final List<String> NAMES = List.of("Ann", "Bob");
    /** In characters typed plus other steps. Each keystroke replays the whole session, which must stay quick in a browser tab. */
    private static final int LONGEST = 1_000;

    private final List<Editor<M>> editors = new ArrayList<>();
    private final List<List<M>> waiting = List.of(new ArrayList<>(), new ArrayList<>());
    private final List<String> story = new ArrayList<>();
    private final String[] texts = {"", ""};
    private boolean isCut;
    private String failure = "";
    /** Whose editor was called last, to say which one has thrown. */
    private int acting;

    /** @throws IllegalArgumentException if the session is too long */
    Session(String first, Function<String, ? extends Editor<M>> make, List<Step> steps) {
        if (first.length() + steps.stream().mapToLong(step -> Math.max(1, step.text().length())).sum() > LONGEST) {
            throw new IllegalArgumentException("the two editors take at most " + Plural.number(LONGEST) + " keystrokes and other steps");
        }
        try {
            for (acting = 0; acting < 2; acting++) editors.add(make.apply(NAMES.get(acting)));
            type(0, 0, first);
            read();
            for (Step step : steps) {
                take(step);
                read();
            }
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            failure = NAMES.get(acting) + "'s editor threw " + e.getClass().getSimpleName()
                    + (e.getMessage() == null ? "" : ": " + e.getMessage());
        }
    }

    private void take(Step step) {
        int who = step.who();
        String name = NAMES.get(who);
        switch (step.kind()) {
            case INSERT -> {
                int at = Math.clamp(step.index(), 0, texts[who].length());
                story.add(name + " types “" + step.text() + "” at position " + at + ".");
                type(who, at, step.text());
            }
            case DELETE -> delete(who, step.index());
            case CUT -> {
                story.add("The link is cut.");
                isCut = true;
            }
            case RECONNECT -> reconnect();
            case DELIVER, DUPLICATE -> deliverOne(who, step.index(), step.kind() == Step.Kind.DUPLICATE);
        }
    }

    private void type(int who, int at, String text) {
        for (int i = 0; i < text.length(); i++) send(who, editor(who).insert(at + i, text.charAt(i)));
    }

    private void delete(int who, int at) {
        if (at < 0 || at >= texts[who].length()) {
            story.add(NAMES.get(who) + " has nothing to delete at position " + at + ".");
            return;
        }
        story.add(NAMES.get(who) + " deletes “" + texts[who].charAt(at) + "” at position " + at + ".");
        send(who, editor(who).delete(at));
    }

    private void reconnect() {
        story.add("The link is back, and delivers " + Plural.of(waiting.get(0).size() + waiting.get(1).size(), "message") + ".");
        isCut = false;
        for (int who = 0; who < 2; who++) {
            while (!waiting.get(who).isEmpty()) send(who, waiting.get(who).removeFirst());
        }
    }

    private void deliverOne(int who, int index, boolean isCopy) {
        List<M> queue = waiting.get(who);
        if (index < 0 || index >= queue.size()) {
            story.add(NAMES.get(who) + " has no waiting message with index " + index + ".");
            return;
        }
        M message = isCopy ? queue.get(index) : queue.remove(index);
        story.add(NAMES.get(1 - who) + " receives " + (isCopy ? "a copy of " : "") + message + ".");
        editor(1 - who).receive(message);
    }

    private void send(int who, M message) {
        if (isCut) waiting.get(who).add(message);
        else editor(1 - who).receive(message);
    }

    private void read() {
        for (int who = 0; who < 2; who++) texts[who] = String.valueOf(editor(who).text());
    }

    private Editor<M> editor(int who) {
        acting = who;
        return editors.get(who);
    }

    /** After a failure, the last text that could be read. */
    String text(int who) {
        return texts[who];
    }

    List<String> waiting(int who) {
        return waiting.get(who).stream().map(String::valueOf).toList();
    }

    /** One sentence for each step that was begun. */
    List<String> story() {
        return story;
    }

    boolean isCut() {
        return isCut;
    }

    boolean agree() {
        return failure.isEmpty() && texts[0].equals(texts[1]);
    }

    Verdict verdict() {
        if (!failure.isEmpty()) return new Verdict(Tone.BAD, failure);
        int left = waiting.get(0).size() + waiting.get(1).size();
        if (left > 0) {
            return new Verdict(Tone.PLAIN, Plural.of(left, "message") + (left == 1 ? " is" : " are") + " waiting, and the copies "
                    + (agree() ? "happen to agree." : "differ for now."));
        }
        return agree() ? new Verdict(Tone.GOOD, "✓ Every message has arrived, and the copies agree.")
                : new Verdict(Tone.BAD, "✗ Every message has arrived, but the copies differ.");
    }

    enum Tone { GOOD, BAD, PLAIN }

    record Verdict(Tone tone, String sentence) {}
}
