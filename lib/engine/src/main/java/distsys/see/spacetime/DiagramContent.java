package distsys.see.spacetime;

import static java.util.stream.Collectors.joining;
import distsys.see.cast.CastRun;
import distsys.see.cast.Heading;
import distsys.see.text.Hash;
import distsys.see.text.Note;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import distsys.trace.Why;
import java.util.List;

/**
 * What a space-time diagram is to show, before anything has a place.
 *
 * @param whatWasRun   the subtitle without the note on which part is shown
 * @param window       the part of the run that is listed in words
 * @param drawn        the part that is drawn: the window, perhaps without the silence at its ends
 * @param selected     null if no event is
 * @param cut          the events that a cut runs through
 * @param chosenFields the fields that the author has chosen; empty if none
 * @param reason       the line of causes that is pointed out; null if none is
 * @param simple       whether the live diagram has no filters, zoom or shading
 * @param warp         how the time of {@code drawn} is laid out
 * @param settings     the subtitle of a diagram that was given none
 * @param isOrdered    whether the author has chosen the order of the lanes
 */
public record DiagramContent(Trace trace, String title, String whatWasRun, Window window, Window drawn, Event selected, List<Note> notes,
                      List<Long> cut, List<String> chosenFields, Why reason, boolean simple, Detail detail, Warp warp,
                             String settings, CastRun cast, boolean isOrdered) {

    /** So many characters of text are not written to be hashed: the digest of the run's events stands for them. */
    private static final long LARGE = 50_000_000;

    String subtitle() {
        return Words.both(whatWasRun, drawn.note());
    }

    Heading heading() {
        return Heading.of(title, whatWasRun, settings, cast.casting).counting(drawn.note());
    }

    /** Whether single events matter, so that each has a dot. */
    boolean isAboutEvents() {
        return selected != null || detail.numbers() || !cut.isEmpty() || reason != null;
    }

    /** Whether the run is too long to be drawn whole. */
    boolean isExcerpt() {
        return window.events().size() == Window.PART && trace.events().size() > Window.PART;
    }

    /** True if the line of causes that is pointed out goes through this event. */
    boolean isReason(Event e) {
        return reason != null && e != null && reason.path().stream().anyMatch(cause -> cause.seq() == e.seq());
    }

    /** The alternative text: the finding, what is drawn, what is pointed at. */
    public String description() {
        var out = new StringBuilder("space-time diagram: ").append(title);
        out.append(title.matches(".*[.!?…]$") ? " " : ". ");
        if (!subtitle().isEmpty()) out.append(subtitle()).append(". ");
        out.append(title.equals(Words.counts(trace)) ? "" : Words.counts(trace) + ". ");
        if (!warp.isToScale()) out.append("Time is not to scale. ");
        for (Note n : notes) {
            out.append(n.violation() ? "Violation at #" : "Marked at #").append(n.seq()).append(", ").append(n.label())
                    .append(": ").append(Words.deed(trace.event(n.seq()))).append(". ");
        }
        for (Event e : trace.keptOfKind(Kind.FAIL)) out.append(Words.deed(e)).append(". ");
        if (!cut.isEmpty()) {
            out.append("A cut runs through ").append(cut.stream().map(seq -> "#" + seq).collect(joining(", "))).append(". ");
        }
        if (reason != null) out.append(Words.because(trace, reason)).append(' ');
        if (selected != null) out.append("Selected: ").append(EventList.line(trace, selected)).append(". ");
        return out.toString().strip();
    }

    public String text() {
        return description() + " data " + hash();
    }

    private String hash() {
        boolean large = trace.characters(LARGE) > LARGE;
        String run = large ? "events " + trace.total() + ", digest " + trace.digest() : trace.toText();
        return Hash.of(run, title, whatWasRun, window.note(), notes.toString() + (reason == null ? "" : reason) + (simple ? "simple" : "")
                + (cut.isEmpty() ? "" : cut) + String.join(" ", chosenFields) + (detail.equals(Detail.NONE) ? "" : detail),
                (selected == null ? "" : selected.toString()) + cast.casting.hinted());
    }
}
