package distsys.see.beliefs;

import distsys.model.NodeId;
import distsys.see.beliefs.BeliefsContent.Step;
import distsys.see.beliefs.Opinions.Status;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Labels;
import distsys.see.canvas.Legend;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import distsys.see.cast.Casting;
import distsys.see.html.Panes;
import distsys.see.text.Cut;
import distsys.see.text.Down;
import distsys.see.text.Scale;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Draws beliefs: above the whole run, a row for each member; below the matrix of one instant. */
public final class BeliefsFigure {

    static final int MARGIN = Panes.MARGIN, RIGHT = Panes.RIGHT;
    private static final int GAP = 5, NAME = 90, TOP = 4, BELOW = 34, MOST_BODIES = 12;
    /** What begins in the last 3% of the time is given so much room after it, or it would have no width. */
    private static final int TAIL = 60;
    /** How a row is filled, from below. */
    private static final List<Status> FILL = List.of(Status.DEAD, Status.SUSPECT, Status.LEFT);

    private final Canvas canvas;
    private final BeliefsContent of;
    private final List<NodeId> members;
    private final int top, left, right, high, bottom;
    /** The looks of the signs that have been drawn. */
    private final Set<String> drawn = new HashSet<>();

    private BeliefsFigure(Canvas canvas, BeliefsContent of, int start) {
        this.canvas = canvas;
        this.of = of;
        members = of.members();
        int n = members.size();
        high = n <= 6 ? 26 : n <= 12 ? 18 : n <= 20 ? 13 : 9;
        left = MARGIN + names(members) + 12;
        long late = of.to() - (of.to() - of.from()) * 3 / 100;
        right = of.steps().stream().anyMatch(s -> s.event().time() >= late) ? RIGHT - TAIL : RIGHT;
        top = start + (of.trace().keptOfKind(Kind.CUT).isEmpty() ? 8 : 40);
        bottom = top + n * (high + GAP);
    }

    /** How much room the names take. */
    static int names(List<NodeId> members) {
        int widest = 0;
        for (NodeId m : members) widest = Math.max(widest, Sheet.BELIEFS.width("who", name(m)));
        return widest + (members.size() <= MOST_BODIES ? Panes.ICON : 0);
    }

    /** Draws the name of a row, after the member's body if the rows are high enough. */
    static void head(Canvas canvas, List<NodeId> members, NodeId member, int middle) {
        boolean hasBody = members.size() <= MOST_BODIES;
        if (hasBody) Panes.body(canvas, Casting.NONE.body(member.name()), middle);
        canvas.text("who", MARGIN + (hasBody ? Panes.ICON : 0), middle + 5, name(member));
    }

    static String name(NodeId member) {
        return Sheet.BELIEFS.fit("who", member.name(), NAME);
    }

    /** Draws it; framed with card, title and subtitle as a picture of its own. Returns the height. */
    public static int draw(Canvas canvas, BeliefsContent of, boolean framed) {
        int y = TOP;
        if (framed) {
            // The card lies behind all else, and its height is known only in the end: the first of two passes only measures.
            y = of.heading().height(Sheet.BELIEFS);
            int height = new BeliefsFigure(new SvgCanvas(Sheet.BELIEFS), of, y).all();
            of.heading().draw(canvas, height);
        }
        return new BeliefsFigure(canvas, of, y).all();
    }

    /** Where the matrix of an unframed picture begins. */
    static int matrix(BeliefsContent of) {
        return new BeliefsFigure(new SvgCanvas(Sheet.BELIEFS), of, TOP).bottom + BELOW;
    }

    private int all() {
        Panes.open(canvas, "the run", new Labels.Box(left - 7, 0, RIGHT - left + 9, bottom + BELOW - 6), 0.3);
        canvas.open("names", "", 0, 0, Map.of());
        for (NodeId m : members) head(canvas, members, m, y(m) + high / 2);
        canvas.close();
        for (NodeId m : members) member(m);
        cuts();
        axis();
        for (Step s : of.steps()) mark(s);
        canvas.open("cursor", "", chosen(), 0, Map.of("data-end", Integer.toString(RIGHT)));
        canvas.line("now", 0, top - 6, 0, bottom + 4);
        canvas.close();
        canvas.close();
        int end = new BeliefsMatrix(of).draw(canvas, bottom + BELOW);
        return legend(end + 16) + 8;
    }

    private int x(long time) {
        double share = (double) (Math.clamp(time, of.from(), of.to()) - of.from()) / Math.max(1, of.to() - of.from());
        return left + (int) Math.round(share * (right - left));
    }

    private int y(NodeId member) {
        return top + members.indexOf(member) * (high + GAP);
    }

    private int chosen() {
        int k = of.chosen();
        return k == of.steps().size() ? RIGHT : x(of.steps().get(k).event().time());
    }

    // ------------------------------------------------------------------ a member's row

    private void member(NodeId m) {
        int y = y(m);
        Standing standing = of.standing(m);
        canvas.rectangle("track", left, y, RIGHT - left, high, 0);
        for (Status s : FILL) for (int[] shape : shapes(standing, s, y + high)) canvas.polygon(used(s.word()), shape);
        for (Down d : standing.downs()) {
            if (d.to() < of.from() || d.from() > of.to()) continue;
            int end = standing.isDownAtEnd(of.trace().end()) && d.to() >= of.to() || d.to() > of.to() ? RIGHT : x(d.to());
            canvas.line(used(d.paused() ? "paused" : "down"), x(d.from()), y + high + 2, Math.max(x(d.from()) + 3, end), y + high + 2);
            if (d.from() < of.from() || members.size() > MOST_BODIES) continue;
            Panes.unsqueezed(canvas, 0);
            Cast.badge(canvas, Tone.FAULT, d.paused() ? Icon.PAUSE : Icon.CRASH, "", x(d.from()), y + high - 7, 10);
            canvas.close();
        }
    }

    private String used(String look) {
        drawn.add(look);
        return look;
    }

    /** The steps of one status above those below it: a shape for each stretch in which any member believed it of this one. */
    private List<int[]> shapes(Standing standing, Status s, int floor) {
        var shapes = new ArrayList<int[]>();
        var upper = new ArrayList<int[]>();
        var lower = new ArrayList<int[]>();
        int others = Math.max(1, of.size() - 1), x = left, below = 0, height = 0;
        var moments = new ArrayList<>(standing.held());
        moments.removeIf(h -> h.time() > of.to());
        moments.add(new Standing.Held(Long.MAX_VALUE, Map.of()));
        for (Standing.Held h : moments) {
            int end = h.time() == Long.MAX_VALUE ? RIGHT : x(h.time());
            if (height > 0 && end > x) {
                upper.add(new int[] {x, floor - below - height, end});
                lower.add(new int[] {x, floor - below, end});
            }
            int under = 0;
            for (Status t : FILL.subList(0, FILL.indexOf(s))) under += h.by(t);
            int now = high(h.by(s), others);
            if (now == 0 || h.time() == Long.MAX_VALUE) close(shapes, upper, lower);
            x = end;
            below = high(under, others);
            height = now;
        }
        return shapes;
    }

    /** Of {@code others} so many: one alone is to be seen, too. */
    private int high(int count, int others) {
        return count == 0 ? 0 : Math.max(2, Math.round((float) count / others * high));
    }

    private static void close(List<int[]> shapes, List<int[]> upper, List<int[]> lower) {
        if (upper.isEmpty()) return;
        var points = new ArrayList<int[]>();
        for (int[] u : upper) corner(points, u[0], u[2], u[1]);
        for (int[] l : lower.reversed()) corner(points, l[2], l[0], l[1]);
        shapes.add(points.stream().flatMapToInt(Arrays::stream).toArray());
        upper.clear();
        lower.clear();
    }

    private static void corner(List<int[]> points, int from, int to, int y) {
        if (!points.isEmpty() && points.getLast()[1] == y) points.removeLast();
        else points.add(new int[] {from, y});
        points.add(new int[] {to, y});
    }

    // ------------------------------------------------------------------ time

    private void cuts() {
        for (Cut c : Cut.of(of.trace())) {
            long end = c.heal() == null ? of.to() : c.heal().time();
            if (end <= of.from() || c.cut().time() >= of.to()) continue;
            int x1 = x(c.cut().time()), x2 = Math.max(x1 + 3, x(end));
            Cast.tear(canvas, x1, x2, top - 13, false);
            canvas.line("cut", x1, top - 22, x1, bottom);
            if (c.heal() != null) canvas.line("cut", x2, top - 22, x2, bottom);
            String name = Words.partition(c.sides());
            if (Sheet.BELIEFS.width("cutname", name) > x2 - x1 - 8) name = "partition";
            if (Sheet.BELIEFS.width("cutname", name) <= x2 - x1 - 8) canvas.text("cutname", x1 + 5, top - 26, name);
        }
    }

    private void axis() {
        Trace trace = of.trace();
        int free = 0;
        for (long t : Scale.ticks(of.from(), of.to(), trace.isExplored() ? Trace.STEP : 1)) {
            String label = trace.moment(t);
            int width = Sheet.BELIEFS.width("axis", label), start = Math.clamp(x(t) - width / 2, left - 6, RIGHT - width - 4);
            if (start < free) continue;
            canvas.line("tick", x(t), bottom, x(t), bottom + 5);
            canvas.text("axis", start, bottom + 19, label);
            free = start + width + 12;
        }
    }

    /** A place for every step, so that it can be chosen here; only accusations and refutations have a sign. */
    private void mark(Step s) {
        Event e = s.event();
        List<Opinions.Change> accusations = s.changes().stream().filter(c -> c.isAccusation() && members.contains(c.about())).toList();
        NodeId row = !accusations.isEmpty() ? accusations.getLast().about() : !s.changes().isEmpty() ? s.changes().getLast().about()
                : e.node();
        int x = x(e.time()), y = members.contains(row) ? y(row) + high / 2 : top - 14;
        canvas.open("e", "", x, y, Map.of());
        for (Opinions.Change c : accusations) {
            canvas.circle(used("dot"), x(c.event().time()) - x, y(c.about()) + high / 2 - y, high < 12 ? 2 : 3);
        }
        for (Opinions.Change c : s.changes()) {
            if (!c.isRefutation() || of.size() > Opinions.FEW) continue;
            Panes.unsqueezed(canvas, 0);
            diamond(x(c.event().time()) - x, y(c.who()) + high / 2 - y);
            canvas.close();
        }
        canvas.close();
    }

    private void diamond(int x, int y) {
        canvas.polygon(used("refutes"), x, y - 7, x + 7, y, x, y + 7, x - 7, y);
    }

    // ------------------------------------------------------------------ the signs

    private int legend(int top) {
        // What lasts too short a time to be seen above is still in the matrix of its step.
        for (Step s : of.steps()) for (Opinions.Change c : s.changes()) if (!c.isOwn()) drawn.add(c.now().word());
        var signs = new Legend(canvas, Panes.MARGIN, Panes.RIGHT, top);
        for (Status s : FILL) {
            String words = s == Status.SUSPECT ? "suspected" : "considered " + Rumour.state(s);
            if (drawn.contains(s.word())) signs.item(words, 18, () -> canvas.rectangle(s.word(), 0, -7, 18, 14, 0));
        }
        if (drawn.contains("dot")) signs.item("a new accusation", 8, () -> canvas.circle("dot", 4, 0, 3));
        if (drawn.contains("refutes")) signs.item("the member refutes it", 14, () -> diamond(7, 0));
        if (drawn.contains("down")) signs.item("really down", 21, () -> canvas.line("down", 0, 0, 21, 0));
        if (drawn.contains("paused")) signs.item("paused", 21, () -> canvas.line("paused", 0, 0, 21, 0));
        int others = of.size() - 1;
        signs.note("Above: the higher a bar, the more members believe it" + (others > 1 ? "; full height is all " + others + " others" : "")
                + ". Below: each row shows what one member believes.");
        return signs.bottom();
    }
}
