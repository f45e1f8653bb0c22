package distsys.see;

import distsys.model.NodeId;
import distsys.run.Use;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Plural;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Who was busy with what, and what had to wait for it: a Gantt chart of processors and disks, to scale. Each method gives a new picture.
 */
public final class Busy implements Shown {

    /** More parts of machines no one reads. */
    private static final int MOST = 80;
    private static final Set<Kind> FAULTS = Set.of(Kind.CRASH, Kind.RESTART, Kind.FAULT, Kind.CALM);

    private final Trace trace;
    /** The events of the run that stop or slow down work, and those that end this. */
    private final List<Event> faults;
    private final List<Use> uses;
    /** The author's words for kinds of work. */
    private final Map<String, String> names;
    private final String title, subtitle;
    private final long from, to;
    private final List<Load> all, loads;
    private final boolean isUniform;

    private Busy(Trace trace, List<Use> uses, Map<String, String> names, String title, String subtitle, long from, long to) {
        this.trace = trace;
        faults = trace.events().stream().filter(e -> FAULTS.contains(e.kind())).toList();
        this.names = names;
        this.uses = uses;
        this.title = title;
        this.subtitle = subtitle;
        this.from = from;
        this.to = to;
        all = Load.of(uses, from, to);
        loads = most(all);
        isUniform = uses.stream().map(Use::what).distinct().count() == 1;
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
        return new Busy(trace, List.copyOf(uses), Map.of(), null, Words.plan(trace), 0, Math.max(1, end));
    }

    /** The finding: what the reader should see. */
    public Busy title(String finding) {
        return new Busy(trace, uses, names, finding, subtitle, from, to);
    }

    /** What was run; without it the run's settings. */
    public Busy subtitle(String whatWasRun) {
        return new Busy(trace, uses, names, title, whatWasRun, from, to);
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
        return new Busy(trace, uses, all, title, subtitle, from, to);
    }

    /** Only what happened between two instants of the run. */
    public Busy between(Duration first, Duration last) {
        if (first.isNegative() || first.compareTo(last) >= 0) {
            throw new IllegalArgumentException("between " + Times.text(first) + " and " + Times.text(last)
                    + " nothing can happen: the first must be less");
        }
        return new Busy(trace, uses, names, title, subtitle, first.toNanos(), last.toNanos());
    }

    /** Of very many parts those that were busiest. */
    private static List<Load> most(List<Load> all) {
        if (all.size() <= MOST) return all;
        var busiest = new ArrayList<>(all);
        busiest.sort(Comparator.comparingDouble(Load::busy).reversed());
        List<Load> chosen = busiest.subList(0, MOST);
        return all.stream().filter(chosen::contains).toList();
    }

    List<Load> loads() {
        return loads;
    }

    /** What this work is called. If all work is of one kind, the name of its message would tell the reader nothing. */
    String kind(Use use) {
        return names.getOrDefault(use.what(), isUniform ? "busy" : use.what());
    }

    /** When this node was down, as far as it is shown. */
    List<Standing.Down> downs(NodeId node) {
        return Standing.downs(faults, to, node).stream().filter(d -> d.from() <= to && d.to() >= from).toList();
    }

    /** From an instant to another, in nanoseconds. */
    record Span(long from, long to) {}

    /** When this node was a straggler, as far as it is shown. */
    List<Span> slow(NodeId node) {
        var spans = new ArrayList<Span>();
        for (Event e : faults) {
            if (e.kind() != Kind.FAULT || !node.equals(e.node()) || !e.type().equals("Straggler") || e.time() >= to) continue;
            long end = faults.stream().filter(calm -> calm.kind() == Kind.CALM && calm.seq() > e.seq() && node.equals(calm.node())
                    && calm.type().equals(e.type())).mapToLong(Event::time).findFirst().orElse(to);
            if (end > from) spans.add(new Span(e.time(), end));
        }
        return spans;
    }

    long from() {
        return from;
    }

    long to() {
        return to;
    }

    // ------------------------------------------------------------------ in words

    String title() {
        if (title != null) return title;
        Load waits = all.stream().max(Comparator.comparingLong(Load::longestWait)).orElseThrow();
        Load busiest = all.stream().max(Comparator.comparingDouble(Load::busy)).orElseThrow();
        String most = whose(busiest) + ", " + percent(busiest) + " of the time";
        if (waits.longestWait() == 0) return "No work had to wait; busiest was the " + most;
        return "Work waited up to " + time(waits.longestWait()) + " for the " + whose(waits) + ", busy " + percent(waits) + " of the time";
    }

    private static String whose(Load load) {
        return load.what() + " of " + load.node().name();
    }

    String subtitle() {
        String some = loads.size() == all.size() ? "" : "shown: the " + loads.size() + " busiest of " + all.size()
                + " processors and disks";
        return Words.both(Words.both(subtitle, some), to < trace.end() ? "" : Words.partial(trace));
    }

    static String percent(Load load) {
        return Math.round(100 * load.busy()) + "%";
    }

    /** Three digits are enough for a look. */
    static String time(long nanos) {
        long unit = 1;
        while (nanos / unit >= 1_000) unit *= 10;
        return Times.text(Math.round((double) nanos / unit) * unit);
    }

    private String description() {
        var out = new StringBuilder("who was busy with what: ").append(title()).append(". ");
        if (!subtitle().isEmpty()) out.append(subtitle()).append(". ");
        out.append("From ").append(Times.text(from)).append(" to ").append(Times.text(to)).append(". ");
        for (String line : lines()) out.append(line).append(". ");
        return out.toString().strip();
    }

    private List<String> lines() {
        var lines = new ArrayList<>(loads.stream().map(Busy::line).toList());
        for (NodeId node : loads.stream().map(Load::node).distinct().toList()) {
            for (Standing.Down d : downs(node)) lines.add(node.name() + " crashes at " + time(d.from()));
            for (Span s : slow(node)) lines.add(node.name() + " is slowed down at " + time(s.from()));
        }
        return lines;
    }

    private static String line(Load l) {
        String waits = l.mostWaiting() == 0 ? "" : ", at most " + Plural.number(l.mostWaiting()) + " waiting, for up to "
                + time(l.longestWait());
        return l.node().name() + ", " + l.what() + ": busy " + percent(l) + " with " + Plural.of(l.uses().size(), "job") + waits;
    }

    @Override public String text() {
        return description() + " data " + Hash.of(title(), subtitle(), uses.toString(), new TreeMap<>(names).toString(), from + " " + to);
    }

    @Override public String svg() {
        var canvas = new SvgCanvas(Sheet.BUSY);
        int height = BusyFigure.draw(canvas, this, true);
        return canvas.document(0, Layout.WIDTH, height, title(), description());
    }

    @Override public String html() {
        var canvas = new SvgCanvas(Sheet.BUSY);
        int height = BusyFigure.draw(canvas, this, false);
        var words = new StringBuilder("<details style=\"margin-top:8px\"><summary style=\"cursor:pointer\">In words</summary><ul>");
        for (String line : lines()) words.append("<li>").append(Escape.xml(line)).append("</li>");
        String id = "du" + Hash.of(text());
        return Panes.card("ds-busy " + id, title(), subtitle(), description(), canvas, height,
                words + "</ul></details>" + LiveScript.busy(id));
    }

    @Override public byte[] png() {
        return PixelCanvas.longPng(Sheet.BUSY, 1_000, canvas -> BusyFigure.draw(canvas, this, true));
    }

    @Override public String toString() {
        return text();
    }
}
