package distsys.see.view;

import distsys.run.tape.Recording;
import distsys.run.tape.Replay;
import distsys.see.html.HtmlCard;
import distsys.see.text.Hash;
import distsys.trace.Plural;
import java.util.List;

/** The debugger without a cluster: the calls that a check made, opened at the last. Not safe for use by several threads. */
public final class Calls {

    private static final int MOST_BYTES = 150_000;

    private final String title, failure;
    private final Replay replay;
    private Recording recording;

    /** Nothing is recorded until it is shown. {@code failure} says what went wrong, or is empty. */
    public Calls(String title, String failure, Replay replay) {
        this.title = title;
        this.failure = failure;
        this.replay = replay;
    }

    private Recording recording() {
        if (recording == null) recording = replay.record(0, Long.MAX_VALUE);
        return recording;
    }

    /** What was recorded, in one line. */
    public String text() {
        return ("debugger: " + title + ", " + Plural.of(recording().handlers().size(), "call") + ". " + recording().notice()).strip();
    }

    /** A card with its script, and as many of the last calls as fit into an output. */
    public String html() {
        Recording shown = recording();
        String packed = CodePane.packed(Code.json(shown, failure));
        while (packed.length() > MOST_BYTES && shown != Code.TOO_LARGE) {
            shown = smaller(shown);
            packed = CodePane.packed(Code.json(shown, failure));
        }
        if (shown.files().isEmpty()) return HtmlCard.sentence(shown.notice().isEmpty() ? "None of your lines ran." : shown.notice());
        String id = "dc" + Hash.of(title, packed);
        return new HtmlCard("ds-view ds-calls " + id).title(title).html() + CodePane.element(id, packed);
    }

    private static Recording smaller(Recording recording) {
        List<Recording.Handler> calls = recording.handlers();
        if (calls.size() > 1) {
            return new Recording(recording.files(), calls.subList(calls.size() / 2, calls.size()), Recording.Coverage.CUT,
                    "Earlier calls are left out so that the output stays small.");
        }
        Recording shorter = Code.shortened(recording);
        return shorter == recording ? Code.TOO_LARGE : shorter;
    }

    /** A document that needs nothing else. */
    public String page() {
        return CodePane.page(title, html());
    }
}
