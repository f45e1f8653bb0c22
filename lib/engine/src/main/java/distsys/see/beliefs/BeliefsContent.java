package distsys.see.beliefs;

import distsys.model.NodeId;
import distsys.see.beliefs.Opinions.Change;
import distsys.see.beliefs.Opinions.Status;
import distsys.see.cast.Casting;
import distsys.see.cast.Heading;
import distsys.see.text.Cut;
import distsys.see.text.Hash;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/** What a picture of beliefs shows: which members, which steps, and the words for both. */
public final class BeliefsContent {

    /** A column of the table below the picture; numbers are aligned to the right. */
    public record Column(String name, boolean number, List<String> cells) {}

    /** What the slider stops at: an event, or of a long run some that follow one another, with what they changed. */
    record Step(Event event, List<Change> changes) {}

    /** More steps no one would take; of more members the matrix could not be read. */
    static final int STEPS = 400, MEMBERS = 32;
    private static final Set<Kind> FAULTS = Set.of(Kind.CRASH, Kind.RESTART, Kind.PAUSE, Kind.RESUME, Kind.CUT, Kind.HEAL);

    private final Trace trace;
    private final Opinions opinions;
    private final List<Standing> standings;
    private final List<NodeId> shown;
    private final String title, subtitle;
    private final Event selected;
    private final long from, to;
    private int most = STEPS;
    private List<Step> steps;

    /**
     * @param title    null to say who is wrongly considered dead
     * @param selected the event after which the matrix is shown; null for the end
     */
    public BeliefsContent(Trace trace, Opinions opinions, String title, String subtitle, Event selected, long from, long to) {
        this.trace = trace;
        this.opinions = opinions;
        this.title = title;
        this.subtitle = subtitle;
        this.selected = selected;
        this.from = from;
        this.to = to;
        standings = Standing.of(trace, opinions);
        shown = shown();
    }

    /** The same in about this many steps at most. */
    BeliefsContent withAtMost(int count) {
        if (count == most) return this;
        var fewer = new BeliefsContent(trace, opinions, title, subtitle, selected, from, to);
        fewer.most = count;
        return fewer;
    }

    Trace trace() {
        return trace;
    }

    long from() {
        return from;
    }

    long to() {
        return to;
    }

    /** The members that are shown: of very many, those involved in the most changes of belief. */
    public List<NodeId> members() {
        return shown;
    }

    int size() {
        return opinions.members.size();
    }

    public Standing standing(NodeId member) {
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
    public List<Step> steps() {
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

    public String title() {
        if (title != null) return title;
        long now = standings.stream().filter(s -> s.last().by(Status.DEAD) > 0 && !s.isDownAtEnd(trace.end())).count();
        long ever = standings.stream().filter(Standing::isWronged).count();
        if (now > 0) return "At the end, " + (now == 1 ? "a running member is" : now + " running members are") + " considered dead";
        if (ever == 0) return "No running member was considered dead";
        String held = " considered dead while running; at the end, ";
        return ever == 1 ? "A member was" + held + "it no longer is" : ever + " members were" + held + "none is";
    }

    public String subtitle() {
        String some = shown.size() == size() ? "" : "shown: the " + shown.size() + " of " + size()
                + " members involved in the most changes of belief";
        return subtitle + (subtitle.isEmpty() || some.isEmpty() ? "" : " · ") + some;
    }

    Heading heading() {
        return Heading.of(title(), subtitle(), Words.settings(trace), Casting.NONE);
    }

    String description() {
        var out = new StringBuilder("who believes what about whom: ").append(title()).append(title().matches(".*[.!?…]$") ? " " : ". ");
        if (!subtitle().isEmpty()) out.append(subtitle()).append(". ");
        var rumour = new Rumour(trace);
        for (Cut c : Cut.of(trace)) {
            String end = c.heal() == null ? "" : " to " + rumour.moment(c.heal().time());
            out.append("From ").append(rumour.moment(c.cut().time())).append(end).append(" the network cuts ")
                    .append(Words.sides(c.sides())).append(". ");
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

    /** The data of the upper half. */
    public List<Column> columns() {
        var rumour = new Rumour(trace);
        var members = new ArrayList<String>();
        var accused = new ArrayList<String>();
        var dead = new ArrayList<String>();
        var now = new ArrayList<String>();
        for (var m : shown) {
            Standing s = standing(m);
            Change first = first(m);
            members.add(m.name());
            accused.add(first == null ? "never" : rumour.moment(first.event().time()) + " by " + first.who().name());
            dead.add(Integer.toString(s.most(Status.DEAD)));
            String held = Rumour.counts(s.last().by());
            now.add(held.isEmpty() ? "alive by all" : held);
        }
        return List.of(new Column("member", false, members), new Column("first accused", false, accused),
                new Column("considered dead by at most", true, dead), new Column("considered at the end", false, now));
    }

    /** The description, and a hash of what is drawn. */
    public String text() {
        var all = new StringJoiner(" ");
        for (Change c : opinions.changes) all.add(c.toString());
        return description() + " data " + Hash.of(title(), subtitle(), all.toString(), from + " " + to, String.valueOf(selected));
    }
}
