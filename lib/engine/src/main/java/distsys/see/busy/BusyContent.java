package distsys.see.busy;

import distsys.model.NodeId;
import distsys.run.Use;
import distsys.see.cast.Casting;
import distsys.see.cast.Heading;
import distsys.see.text.Down;
import distsys.see.text.Hash;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.FaultInterval;
import distsys.trace.Kind;
import distsys.trace.Plural;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a picture of work shows: the load of each processor and disk between two instants, and the words for it. */
public final class BusyContent {

    /** More parts of machines no one reads. */
    private static final int MOST = 80;

    private final Trace trace;
    /** Without the pauses, during which a machine works on. */
    private final List<FaultInterval> faults;
    private final List<Use> uses;
    /** The author's words for kinds of work. */
    private final Map<String, String> names;
    private final String title, subtitle;
    private final long from, to;
    private final List<Load> all, loads;
    private final boolean isUniform;

    /** @param title null to say which work waited longest */
    public BusyContent(Trace trace, List<Use> uses, Map<String, String> names, String title, String subtitle, long from, long to) {
        this.trace = trace;
        faults = trace.faults().stream().filter(fault -> fault.kind() != Kind.PAUSE).toList();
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

    /** Of very many parts those that were busiest. */
    private static List<Load> most(List<Load> all) {
        if (all.size() <= MOST) return all;
        var busiest = new ArrayList<>(all);
        busiest.sort(Comparator.comparingDouble(Load::busy).reversed());
        List<Load> chosen = busiest.subList(0, MOST);
        return all.stream().filter(chosen::contains).toList();
    }

    public List<Load> loads() {
        return loads;
    }

    /** What this work is called. If all work is of one kind, the name of its message would tell the reader nothing. */
    String kind(Use use) {
        return names.getOrDefault(use.what(), isUniform ? "busy" : use.what());
    }

    /** When this node was down, as far as it is shown. */
    List<Down> downs(NodeId node) {
        return Down.of(faults, to, node).stream().filter(d -> d.from() <= to && d.to() >= from).toList();
    }

    /** From an instant to another, in nanoseconds. */
    record Span(long from, long to) {}

    /** When this node was a straggler, as far as it is shown. */
    List<Span> slow(NodeId node) {
        var spans = new ArrayList<Span>();
        for (FaultInterval fault : faults) {
            Event e = fault.begin();
            if (e.kind() != Kind.FAULT || !node.equals(e.node()) || !e.type().equals("Straggler") || e.time() >= to) continue;
            if (fault.endOr(to) > from) spans.add(new Span(e.time(), fault.endOr(to)));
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

    public String title() {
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

    Heading heading() {
        return Heading.of(title(), subtitle(), Words.plan(trace), Casting.NONE);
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

    public String description() {
        var out = new StringBuilder("who was busy with what: ").append(title()).append(". ");
        if (!subtitle().isEmpty()) out.append(subtitle()).append(". ");
        out.append("From ").append(Times.text(from)).append(" to ").append(Times.text(to)).append(". ");
        for (String line : lines()) out.append(line).append(". ");
        return out.toString().strip();
    }

    List<String> lines() {
        var lines = new ArrayList<>(loads.stream().map(BusyContent::line).toList());
        for (NodeId node : loads.stream().map(Load::node).distinct().toList()) {
            for (Down d : downs(node)) lines.add(node.name() + " crashes at " + time(d.from()));
            for (Span s : slow(node)) lines.add(node.name() + " is slowed down at " + time(s.from()));
        }
        return lines;
    }

    private static String line(Load l) {
        String waits = l.mostWaiting() == 0 ? "" : ", at most " + Plural.number(l.mostWaiting()) + " waiting, for up to "
                + time(l.longestWait());
        return l.node().name() + ", " + l.what() + ": busy " + percent(l) + " with " + Plural.of(l.uses().size(), "job") + waits;
    }

    /** The description, and a hash of what is drawn. */
    public String text() {
        return description() + " data " + Hash.of(title(), subtitle(), uses.toString(), new TreeMap<>(names).toString(), from + " " + to);
    }
}
