package distsys.see;

import distsys.run.Use;
import distsys.see.busy.BusyContent;
import distsys.see.busy.BusyFigure;
import distsys.see.busy.BusyPage;
import distsys.see.busy.TaskRows;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.PixelCanvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.scene.Flipbook;
import distsys.see.text.Words;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Who was busy with what, and what had to wait for it: a Gantt chart of processors and disks, to scale. Each method gives a new picture.
 *
 * <p>{@code run.busy()} needs a simulated run whose nodes request work with
 * {@code after(Work…, message)}. There is a row for each processor and disk that was given work, up
 * to the 80 busiest.
 *
 * <ul>
 *   <li><b>A bar</b> is a piece of work. Its kind is the message that ends it, and is shown by a
 *       colour and a number of white lines. If there are more than four kinds, the fourth covers
 *       all the others.
 *   <li><b>A row of changing height</b> replaces bars that are too many to tell apart. It shows the
 *       fraction of time for which the processor or disk was busy.
 *   <li><b>Below the line</b> is the amount of work that waits, on the same scale for all rows.
 *   <li><b>At the right</b> are the time for which it was busy, and the longest wait if any work
 *       waited.
 *   <li><b>A cross</b> is a crash. <b>A tinted stretch</b> is the time until the restart, or the
 *       time in which a node is a straggler.
 * </ul>
 */
public final class Busy implements Shown {

    private final Trace trace;
    private final List<Use> uses;
    /** The author's words for kinds of work. */
    private final Map<String, String> names;
    private final String title, subtitle;
    private final long from, to, end;
    private final boolean marksSlowest;
    private final BusyContent content;

    private Busy(Trace trace, List<Use> uses, Map<String, String> names, String title, String subtitle, long from, long to, long end,
            boolean marksSlowest) {
        this.trace = trace;
        this.uses = uses;
        this.names = names;
        this.title = title;
        this.subtitle = subtitle;
        this.from = from;
        this.to = to;
        this.end = end;
        this.marksSlowest = marksSlowest;
        content = new BusyContent(trace, uses, names, title, subtitle, from, to);
    }

    /**
     * The picture of a run.
     *
     * @param uses what its machines were busy with
     * @param end  of what is shown, in nanoseconds
     * @throws IllegalArgumentException if no node asked anything of its machine
     */
    public static Busy of(Trace trace, List<Use> uses, long end) {
        if (uses.isEmpty()) {
            throw new IllegalArgumentException("there is no work to show: a node asks its machine for some with after(Work.compute(ms(5)), "
                    + "message), and only simulated runs keep it");
        }
        return new Busy(trace, List.copyOf(uses), Map.of(), null, Words.plan(trace), 0, Math.max(1, end), end, false);
    }

    /** The finding: what the reader should see. */
    public Busy title(String finding) {
        return new Busy(trace, uses, names, finding, subtitle, from, to, end, marksSlowest);
    }

    /** What was run; without it the run's settings. */
    public Busy subtitle(String whatWasRun) {
        return new Busy(trace, uses, names, title, whatWasRun, from, to, end, marksSlowest);
    }

    /**
     * Calls a kind of work by other words than the message that ends it: {@code naming("Sorted", "sort")}. Kinds that are given the same
     * words become one.
     *
     * @throws IllegalArgumentException if there is no such kind, naming those there are
     */
    public Busy naming(String kind, String words) {
        List<String> known = uses.stream().map(Use::what).distinct().toList();
        if (!known.contains(kind)) throw new IllegalArgumentException("no work ends with " + kind + "; the kinds are " + known);
        var all = new HashMap<>(names);
        all.put(kind, words);
        return new Busy(trace, uses, all, title, subtitle, from, to, end, marksSlowest);
    }

    /** Only what happened between two instants of the run. */
    public Busy between(Duration first, Duration last) {
        if (first.isNegative() || first.compareTo(last) >= 0) {
            throw new IllegalArgumentException("between " + Times.text(first) + " and " + Times.text(last)
                    + " nothing can happen: the first must be less");
        }
        return new Busy(trace, uses, names, title, subtitle, first.toNanos(), last.toNanos(), end, marksSlowest);
    }

    /** What is to be drawn. */
    BusyContent content() {
        return content;
    }

    /**
     * Draws a job that many machines share: a thin row for each, filled in from its last work to the end of the job. A machine that needs
     * over a tenth longer than all the others is marked as the straggler. Of more than 80 machines, a sample is drawn.
     *
     * <p>The filling is amber, and the straggler violet. Crosses are crashes, as far as the trace
     * has kept them. A sample is evenly spaced and includes the slowest machine. Beyond 700 bars,
     * neighbours are joined. To put two runs on the same scale, use {@link #between}.
     */
    public Busy markSlowest() {
        return new Busy(trace, uses, names, title, subtitle, from, to, end, true);
    }

    private Flipbook rows() {
        boolean warns = trace.isCutOff() && subtitle.equals(Words.plan(trace));
        return TaskRows.of(content, uses, end, title,
                warns ? Words.both(subtitle, "the trace is cut off, so crashes may be missing") : subtitle);
    }

    @Override public String text() {
        return marksSlowest ? rows().text() : content.text();
    }

    @Override public String svg() {
        if (marksSlowest) return null;
        var canvas = new SvgCanvas(Sheet.BUSY);
        int height = BusyFigure.draw(canvas, content, true);
        return canvas.document(0, Canvas.WIDTH, height, content.title(), content.description());
    }

    @Override public String html() {
        return marksSlowest ? rows().html() : BusyPage.html(content);
    }

    @Override public byte[] png() {
        return marksSlowest ? rows().png() : PixelCanvas.longPng(Sheet.BUSY, 1_000, canvas -> BusyFigure.draw(canvas, content, true));
    }

    @Override public String toString() {
        return text();
    }
}
