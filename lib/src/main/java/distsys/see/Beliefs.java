package distsys.see;

import distsys.model.Copyable;
import distsys.model.NodeId;
import distsys.see.Opinions.Change;
import distsys.see.Opinions.Status;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Who believes what about whom: above, for each member through the whole run, how many of the others suspected it or considered it dead, so
 * that a cut is seen to come and to heal; below, after the chosen step, what each believed of each other. Where it can be stepped through,
 * a belief says what it rests on, and leads to the event in which it began. Works for any node class with a field that maps nodes to
 * something with a status, since it reads the trace alone. Each method gives a new picture.
 */
public final class Beliefs extends Copyable<Beliefs> implements Shown {

    /** What the slider stops at: an event, or of a long run some that follow one another, with what they changed. */
    record Step(Event event, List<Change> changes) {}

    /** More steps no one would take; of more members the matrix could not be read. */
    private static final int STEPS = 400, LEAST = 25, MEMBERS = 32;
    /** What an output may hold beside the PNG, in bytes. */
    private static final int PAGE = 125_000;
    private static final Set<Kind> FAULTS = Set.of(Kind.CRASH, Kind.RESTART, Kind.PAUSE, Kind.RESUME, Kind.CUT, Kind.HEAL);

    private final SpaceTime picture;
    private final Trace trace;
    private final Opinions opinions;
    private final List<Standing> standings;
    private final List<NodeId> shown;
    private String title, subtitle, html;
    private Event selected;
    private long from, to;
    private int most = STEPS;
    private List<Step> steps;

    private Beliefs(SpaceTime picture, String field) {
        this.picture = picture;
        trace = picture.trace();
        opinions = new Opinions(trace, field);
        standings = Standing.of(trace, opinions);
        shown = shown();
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
        steps = null;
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

    Trace trace() {
        return trace;
    }

    long from() {
        return from;
    }

    long to() {
        return to;
    }

    Event selected() {
        return selected;
    }

    /** The members that are shown: of very many, those involved in the most changes of belief. */
    List<NodeId> members() {
        return shown;
    }

    int size() {
        return opinions.members.size();
    }

    Standing standing(NodeId member) {
        return standings.get(opinions.members.indexOf(member));
    }

    private List<NodeId> shown() {
        if (opinions.members.size() <= MEMBERS) return opinions.members;
        var said = new HashMap<NodeId, Integer>();
        for (Change c : opinions.changes) {
            said.merge(c.about(), 1, Integer::sum);
            said.merge(c.who(), 1, Integer::sum);
        }
        var most = new ArrayList<>(opinions.members);
        most.sort((a, b) -> said.getOrDefault(b, 0) - said.getOrDefault(a, 0));
        var chosen = new HashSet<>(most.subList(0, MEMBERS));
        return opinions.members.stream().filter(chosen::contains).toList();
    }

    /** The first accusation of a member; null if there was none. */
    Change first(NodeId member) {
        for (Change c : opinions.changes) if (c.about().equals(member) && (c.now() == Status.SUSPECT || c.now() == Status.DEAD)) return c;
        return null;
    }

    /** Every event in which a member changed its mind, and every fault. */
    List<Step> steps() {
        if (steps == null) steps = fewer(between(from, to));
        return steps;
    }

    /** What had happened before the part that is shown. */
    List<Step> earlier() {
        return between(0, from - 1);
    }

    private List<Step> between(long first, long last) {
        var changes = new HashMap<Long, List<Change>>();
        for (Change c : opinions.changes) changes.computeIfAbsent(c.event().seq(), _ -> new ArrayList<>()).add(c);
        var all = new ArrayList<Step>();
        for (Event e : trace.events()) {
            boolean counts = changes.containsKey(e.seq()) || FAULTS.contains(e.kind());
            if (counts && e.time() >= first && e.time() <= last) all.add(new Step(e, changes.getOrDefault(e.seq(), List.of())));
        }
        return all;
    }

    /** Of too many steps some that follow one another become one; a fault is always a step of its own. */
    private List<Step> fewer(List<Step> all) {
        int each = Math.ceilDiv(all.size(), most), taken = 0;
        var fewer = new ArrayList<Step>();
        for (Step s : all) {
            boolean joins = taken > 0 && taken < each && !s.changes().isEmpty() && !fewer.getLast().changes().isEmpty();
            taken = joins ? taken + 1 : 1;
            if (!joins) {
                fewer.add(s);
                continue;
            }
            var both = new ArrayList<>(fewer.removeLast().changes());
            both.addAll(s.changes());
            fewer.add(new Step(s.event(), both));
        }
        return fewer;
    }

    /** Which step an event belongs to: the first that does not end before it; after the last one their number, the end. */
    int step(Event e) {
        int k = 0;
        while (k < steps().size() && steps().get(k).event().seq() < e.seq()) k++;
        return k;
    }

    /** The step that is shown at first. */
    int chosen() {
        if (selected == null) return steps().size();
        int k = step(selected);
        boolean exact = k < steps().size() && steps().get(k).event().seq() == selected.seq();
        return exact ? k : Math.max(0, k - 1);
    }

    // ------------------------------------------------------------------ in words

    String title() {
        if (title != null) return title;
        long now = standings.stream().filter(s -> s.last().by(Status.DEAD) > 0 && !s.isDownAtEnd(trace.end())).count();
        long ever = standings.stream().filter(Standing::isWronged).count();
        if (now > 0) return "At the end, " + (now == 1 ? "a running member is" : now + " running members are") + " considered dead";
        if (ever == 0) return "No running member was considered dead";
        String held = " considered dead while running; at the end, ";
        return ever == 1 ? "A member was" + held + "it no longer is" : ever + " members were" + held + "none is";
    }

    String subtitle() {
        String some = shown.size() == size() ? "" : "shown: the " + shown.size() + " of " + size()
                + " members involved in the most changes of belief";
        return subtitle + (subtitle.isEmpty() || some.isEmpty() ? "" : " · ") + some;
    }

    String description() {
        var out = new StringBuilder("who believes what about whom: ").append(title()).append(title().matches(".*[.!?…]$") ? " " : ". ");
        if (!subtitle().isEmpty()) out.append(subtitle()).append(". ");
        var rumour = new Rumour(trace);
        for (Cut c : Cut.of(trace)) {
            String end = c.heal() == null ? "" : " to " + rumour.moment(c.heal().time());
            out.append("From ").append(rumour.moment(c.cut().time())).append(end).append(" the network cuts ")
                    .append(Words.sides(c.cut().payload())).append(". ");
        }
        var same = new LinkedHashMap<String, List<NodeId>>();
        for (NodeId m : shown) same.computeIfAbsent(Rumour.counts(standing(m).last().by()), _ -> new ArrayList<>()).add(m);
        same.forEach((held, members) -> {
            String by = held.isEmpty() ? "alive by all" : held + " of " + (size() - 1) + " others";
            out.append("At the end, ").append(Rumour.list(members)).append(members.size() == 1 ? " is" : " are").append(" considered ")
                    .append(by).append(". ");
        });
        return out.toString().strip();
    }

    @Override public String text() {
        if (picture.isBlank()) return picture.title();
        var all = new StringJoiner(" ");
        for (Change c : opinions.changes) all.add(c.toString());
        return description() + " data " + Hash.of(title(), subtitle(), all.toString(), from + " " + to, String.valueOf(selected));
    }

    /** With fewer steps, each of several events, if an output could not hold them all. */
    @Override public String html() {
        if (picture.isBlank()) return picture.html();
        for (int n = most; html == null; n /= 2) {
            int fewer = n;
            String page = new BeliefsPage(n == most ? this : with(b -> b.most = fewer)).html();
            if (page.length() <= PAGE || n / 2 < LEAST) html = page;
        }
        return html;
    }

    /** Null if the run {@link SpaceTime#isBlank is blank}. */
    @Override public byte[] png() {
        if (picture.isBlank()) return null;
        return PixelCanvas.densePng(Sheet.BELIEFS, canvas -> BeliefsFigure.draw(canvas, this, true));
    }

    @Override public String toString() {
        return text();
    }
}
