package distsys.see;

import distsys.model.Copyable;
import distsys.see.beliefs.BeliefsContent;
import distsys.see.beliefs.BeliefsFigure;
import distsys.see.beliefs.BeliefsPage;
import distsys.see.beliefs.Opinions;
import distsys.see.canvas.PixelCanvas;
import distsys.see.canvas.Sheet;
import distsys.see.text.Fields;
import distsys.trace.Event;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;

/**
 * Who believes what about whom: above, for each member through the whole run, how many of the others suspected it or considered it dead, so
 * that a cut is seen to come and to heal; below, after the chosen step, what each believed of each other. Where it can be stepped through,
 * a belief says what it rests on, and leads to the event in which it began. Works for any node class with a field that maps nodes to
 * something with a status, since it reads the trace alone. Each method gives a new picture.
 *
 * <p>The beliefs are read from the first field that maps nodes to an enum, to a record that holds
 * one, or to a record whose name is a status. {@code run.beliefs("members")} names another field. A
 * status is {@code ALIVE}, {@code SUSPECT}, {@code DEAD}, {@code LEFT}, or a word such as
 * {@code FAILED}, {@code FAULTY} or {@code DOWN}, in upper or lower case. A member that is not in
 * the map is considered alive.
 *
 * <p>Click a belief, or press Enter on it, to go to the event in which a member first declared it.
 * A sentence names that member, the time, and the nodes that passed on the news. A line under a
 * member's row is solid while it is really down, and dotted while it is paused. With up to twelve
 * nodes, a diamond marks where a member refutes an accusation: a message raises its field
 * {@code incarnation}, or it changes its belief about itself.
 *
 * <p>If there are more than 32 members, the picture shows those involved in the most changes of
 * belief, their own or those of others about them. If the output cannot hold every step, each step
 * covers several events.
 */
public final class Beliefs extends Copyable<Beliefs> implements Shown {

    private final SpaceTime picture;
    private final Trace trace;
    private final Opinions opinions;
    private String title, subtitle, html;
    private Event selected;
    private long from, to;
    private BeliefsContent content;

    private Beliefs(SpaceTime picture, String field) {
        this.picture = picture;
        trace = picture.trace();
        opinions = new Opinions(trace, field);
        to = Math.max(1, trace.end());
    }

    /**
     * The beliefs in a run.
     *
     * @param field the field that maps nodes to something with a status; null for the first that does
     * @throws IllegalArgumentException if there is no such field, naming those there are
     */
    public static Beliefs of(SpaceTime picture, String field) {
        if (picture.isBlank()) return new Beliefs(picture, "");
        Trace trace = picture.trace();
        var fields = new Fields(trace);
        String known = field == null ? Opinions.field(trace, fields) : field;
        if (known == null) {
            throw new IllegalArgumentException("no node has a field that maps nodes to a status, such as SUSPECT or DEAD; "
                    + fields.list());
        }
        if (!fields.names().contains(known)) throw new IllegalArgumentException("no node has a field \"" + known + "\"; " + fields.list());
        if (fields.values(known).stream().noneMatch(v -> v.startsWith("{"))) {
            throw new IllegalArgumentException("\"" + known + "\" is not a map from nodes to a status, so it holds no beliefs; "
                    + fields.list());
        }
        var beliefs = new Beliefs(picture, known);
        beliefs.subtitle = picture.whatWasRun();
        beliefs.selected = picture.selected();
        return beliefs;
    }

    @Override protected void clearCaches() {
        content = null;
        html = null;
    }

    // ------------------------------------------------------------------ what its author says

    /** The finding: what the reader should see. */
    public Beliefs title(String finding) {
        return with(b -> b.title = finding);
    }

    /** What was run; without it the trace's settings. */
    public Beliefs subtitle(String whatWasRun) {
        return with(b -> b.subtitle = picture.withPartial(whatWasRun));
    }

    /** Shows what was believed after this event; without it what is in the end. */
    public Beliefs select(long seq) {
        return with(b -> b.selected = trace.event(seq));
    }

    /** Shows what was believed at this time of the run. */
    public Beliefs at(Duration time) {
        Event last = null;
        for (Event e : trace.events()) if (e.time() <= time.toNanos()) last = e;
        if (last == null) throw new IllegalArgumentException("nothing had happened at " + Times.text(time));
        return select(last.seq());
    }

    /** Only what happened between two instants of the run. */
    public Beliefs between(Duration first, Duration last) {
        if (first.compareTo(last) >= 0) {
            throw new IllegalArgumentException("between " + Times.text(first) + " and " + Times.text(last)
                    + " nothing can happen: the first must be less");
        }
        return with(b -> {
            b.from = Math.max(0, first.toNanos());
            b.to = Math.min(trace.end(), last.toNanos());
        });
    }

    // ------------------------------------------------------------------ what is drawn

    BeliefsContent content() {
        if (content == null) content = new BeliefsContent(trace, opinions, title, subtitle, selected, from, to);
        return content;
    }

    @Override public String text() {
        return picture.isBlank() ? picture.title() : content().text();
    }

    /** With fewer steps, each of several events, if an output could not hold them all. */
    @Override public String html() {
        if (picture.isBlank()) return picture.html();
        if (html == null) {
            var columns = content().columns().stream().map(c -> new Tables.Written(c.name(), c.number(), c.cells())).toList();
            html = BeliefsPage.html(content(), Tables.rows("what is believed of each member", columns));
        }
        return html;
    }

    /** Null if the run {@link SpaceTime#isBlank is blank}. */
    @Override public byte[] png() {
        if (picture.isBlank()) return null;
        return PixelCanvas.densePng(Sheet.BELIEFS, canvas -> BeliefsFigure.draw(canvas, content(), true));
    }

    @Override public String toString() {
        return text();
    }
}
