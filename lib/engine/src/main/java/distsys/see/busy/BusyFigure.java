package distsys.see.busy;

import distsys.run.Use;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Labels;
import distsys.see.canvas.Legend;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.cast.Casting;
import distsys.see.html.Panes;
import distsys.see.text.Down;
import distsys.see.text.Scale;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Draws the work: a row for each processor and disk, with its work to scale, and below a node's rows how much waits for them. Where
 * there are too many works to tell apart, a row's height is the share of the time in which it was busy.
 */
public final class BusyFigure {

    private static final int MARGIN = Panes.MARGIN, RIGHT = Panes.RIGHT, KINDS = 4, MAX_NAME = 130;
    /** How wide the columns of numbers are. */
    private static final int BUSY = 62, WAIT = 90;
    /** So many bars, and so many corners of areas, fit into an output. */
    private static final int BARS = 900, CORNERS = 12_000;

    private final Canvas canvas;
    private final Sheet sheet;
    private final BusyContent of;
    private final List<Load> loads;
    /** The kinds of work in the order in which they begin, each with a look of its own; those beyond the last look share it. */
    private final List<String> kinds;
    private final boolean oneByOne, hasParts, hasWaits;
    private final int row, lane, gap, icon, left, right, mostWaiting, column;
    private final String name;

    private BusyFigure(Canvas canvas, BusyContent of) {
        this.canvas = canvas;
        this.of = of;
        sheet = canvas.sheet();
        loads = of.loads();
        kinds = loads.stream().flatMap(l -> l.uses().stream()).filter(u -> Load.within(u, of.from(), of.to()) > 0)
                .sorted(Comparator.comparingLong(Use::begins)).map(of::kind).distinct().toList();
        int rows = loads.stream().mapToInt(Load::units).sum();
        row = rows <= 6 ? 26 : rows <= 16 ? 18 : rows <= 30 ? 13 : 10;
        lane = Math.max(8, row * 3 / 4);
        gap = Math.max(5, row / 2);
        name = row >= 18 ? "who" : "small";
        icon = row >= 18 ? Panes.ICON : 0;
        hasParts = loads.stream().anyMatch(l -> !l.what().equals("processor"));
        int widest = 0;
        for (Load l : loads) widest = Math.max(widest, sheet.width(name, name(l)) + (hasParts ? 8 + sheet.width("part", l.what()) : 0));
        left = MARGIN + icon + widest + 14;
        hasWaits = loads.stream().anyMatch(l -> l.longestWait() > 0);
        right = RIGHT - BUSY - (hasWaits ? WAIT : 0);
        mostWaiting = loads.stream().mapToInt(Load::mostWaiting).max().orElse(0);
        oneByOne = loads.stream().mapToInt(l -> l.uses().size()).sum() <= Math.min(BARS, rows * (right - left) / 4);
        column = Math.max(1, (right - left) * 2 * (rows + loads.size()) / CORNERS);
    }

    /** Draws it, framed with card and title as a picture of its own, and returns the height. */
    public static int draw(Canvas canvas, BusyContent of, boolean framed) {
        if (!framed) return new BusyFigure(canvas, of).all(4);
        // The card lies behind all else, and its height is known only in the end: the first of two passes only measures.
        int top = of.heading().height(canvas.sheet()), height = new BusyFigure(new SvgCanvas(canvas.sheet()), of).all(top) + 12;
        of.heading().draw(canvas, height);
        new BusyFigure(canvas, of).all(top);
        return height;
    }

    private String name(Load l) {
        return sheet.fit(name, l.node().name(), MAX_NAME);
    }

    private int x(long time) {
        double share = (double) (Math.clamp(time, of.from(), of.to()) - of.from()) / (of.to() - of.from());
        return left + (int) Math.round(share * (right - left));
    }

    private int all(int top) {
        var tops = new ArrayList<Integer>();
        int bottom = top + 22;
        for (Load l : loads) {
            tops.add(bottom);
            bottom += height(l) + gap;
        }
        Panes.open(canvas, "the work", new Labels.Box(left - 12, top, right - left + 32, bottom + 24 - top), 0.36);
        canvas.open("names", "", 0, 0, Map.of());
        for (int i = 0; i < loads.size(); i++) names(loads.get(i), tops.get(i));
        canvas.close();
        canvas.open("numbers", "", 0, 0, Map.of());
        canvas.text("head", right + BUSY, top + 13, "busy");
        if (hasWaits) canvas.text("head", RIGHT, top + 13, "longest wait");
        for (int i = 0; i < loads.size(); i++) numbers(loads.get(i), tops.get(i));
        canvas.close();
        for (long t : Scale.ticks(of.from(), of.to(), 1)) {
            canvas.line("grid", x(t), top + 18, x(t), bottom);
            String label = Scale.label(t, of.to());
            int width = sheet.width("axis", label);
            canvas.text("axis", Math.clamp(x(t) - width / 2, left - 12, right + 20 - width), bottom + 17, label);
        }
        for (int i = 0; i < loads.size(); i++) load(loads.get(i), tops.get(i));
        canvas.close();
        return legend(bottom + 40);
    }

    private int height(Load l) {
        return l.units() * (row + 1) + (mostWaiting > 0 ? lane : 0);
    }

    private int middle(Load l, int y) {
        return y + l.units() * (row + 1) / 2;
    }

    private void names(Load l, int y) {
        if (icon > 0) Panes.body(canvas, l.what().equals("disk") ? Icon.DISK : Casting.NONE.body(l.node().name()), middle(l, y));
        canvas.text(name, MARGIN + icon, middle(l, y) + 5, name(l));
        if (hasParts) canvas.text("part", MARGIN + icon + sheet.width(name, name(l)) + 8, middle(l, y) + 5, l.what());
    }

    private void numbers(Load l, int y) {
        canvas.text("number", right + BUSY, middle(l, y) + 5, BusyContent.percent(l));
        if (l.longestWait() > 0) canvas.text("number", RIGHT, middle(l, y) + 5, BusyContent.time(l.longestWait()));
    }

    private void load(Load l, int y) {
        int bars = l.units() * (row + 1);
        for (BusyContent.Span s : of.slow(l.node())) canvas.rectangle("slow", x(s.from()), y - 3, x(s.to()) - x(s.from()), bars + 5, 0);
        for (int unit = 0; unit < l.units(); unit++) {
            if (!oneByOne) area("load", shares(l, unit), 1, row, y + unit * (row + 1) + row, true);
        }
        if (oneByOne) for (Use u : l.uses()) bar(u, y + u.unit() * (row + 1));
        for (int end = row; end < bars; end += row + 1) canvas.line("track", left, y + end, right, y + end);
        if (l.mostWaiting() > 0) area("wait", waiting(l), mostWaiting, lane - 2, y + bars, false);
        for (Down d : of.downs(l.node())) {
            canvas.line("down", x(d.from()), middle(l, y), x(d.to()), middle(l, y));
            if (d.from() >= of.from()) crash(x(d.from()), middle(l, y));
        }
    }

    private void crash(int x, int y) {
        Panes.unsqueezed(canvas, 0);
        for (String look : List.of("rim", "crash")) canvas.cross(look, x, y, Math.min(6, row / 2));
        canvas.close();
    }

    // ------------------------------------------------------------------ work, one by one

    private void bar(Use u, int y) {
        if (Load.within(u, of.from(), of.to()) == 0) return;
        int from = x(u.begins()), width = Math.max(2, x(u.ends()) - from), kind = Math.min(KINDS - 1, kinds.indexOf(of.kind(u)));
        canvas.rectangle("k" + kind, from, y, width, row, 0);
        stripes(kind, from, y, width, row);
        int words = sheet.width("what", of.kind(u)) + 8;
        if (row < 18 || kinds.size() == 1 || width <= words + 4) return;
        Panes.unsqueezed(canvas, (words + 12.0) / width);
        canvas.rectangle("p" + kind, from + (width - words) / 2, y + 1, words, row - 2, 0);
        canvas.text("what", from + (width - words) / 2 + 4, y + row / 2 + 5, of.kind(u));
        canvas.close();
    }

    /** As many white lines as the kind's number: colour alone must not tell kinds apart. */
    private void stripes(int kind, int x, int y, int width, int height) {
        for (int i = 1; i <= kind && width > 3; i++) {
            int at = y + i * height / (kind + 1);
            canvas.line("in", x + 1, at, x + width - 1, at);
        }
    }

    // ------------------------------------------------------------------ areas

    /** By column, the share of the time in which this unit was busy. */
    private double[] shares(Load l, int unit) {
        int columns = (right - left) / column;
        double each = (double) (of.to() - of.from()) / columns;
        var shares = new double[columns];
        for (Use u : l.uses()) {
            if (u.unit() != unit || Load.within(u, of.from(), of.to()) == 0) continue;
            int first = (int) ((Math.max(u.begins(), of.from()) - of.from()) / each);
            for (int c = first; c < columns && of.from() + c * each < u.ends(); c++) {
                shares[c] += Load.within(u, of.from() + Math.round(c * each), of.from() + Math.round((c + 1) * each)) / each;
            }
        }
        return shares;
    }

    /** By column, the most that waited at one time. */
    private double[] waiting(Load l) {
        int columns = (right - left) / column;
        double each = (double) (of.to() - of.from()) / columns;
        var most = new double[columns];
        Map.Entry<Long, Integer> before = null;
        for (var now : l.waiting().entrySet()) {
            if (before != null) fill(most, (before.getKey() - of.from()) / each, (now.getKey() - of.from()) / each, before.getValue());
            before = now;
        }
        if (before != null) fill(most, (before.getKey() - of.from()) / each, columns, before.getValue());
        return most;
    }

    private static void fill(double[] most, double from, double to, int value) {
        for (int c = (int) from; c < most.length && c < to; c++) most[c] = Math.max(most[c], value);
    }

    /** Steps from a base line, upwards or downwards; nothing where the value is 0. */
    private void area(String look, double[] values, double full, int height, int base, boolean up) {
        double each = (double) (right - left) / values.length;
        for (int c = 0; c < values.length; ) {
            if (values[c] == 0) {
                c++;
                continue;
            }
            var corners = new ArrayList<Integer>(List.of(left + (int) Math.round(c * each), base));
            int last = 0;
            for (; c < values.length && values[c] > 0; c++) {
                int high = Math.max(1, (int) Math.round(Math.min(1, values[c] / full) * height)), x = left + (int) Math.round(c * each);
                if (high == last) continue;
                if (last != 0) corners.addAll(List.of(x, up ? base - last : base + last));
                corners.addAll(List.of(x, up ? base - high : base + high));
                last = high;
            }
            int end = left + (int) Math.round(c * each);
            corners.addAll(List.of(end, up ? base - last : base + last, end, base));
            canvas.polygon(look, corners.stream().mapToInt(i -> i).toArray());
        }
    }

    // ------------------------------------------------------------------ what the signs mean

    private int legend(int middle) {
        var signs = new Legend(canvas, Panes.MARGIN, Panes.RIGHT, middle);
        if (!oneByOne) {
            signs.item("busy: the height is the share of the time", 26,
                    () -> canvas.polygon("load", 0, 7, 0, 1, 10, 1, 10, -7, 26, -7, 26, 7));
        }
        for (int k = 0; oneByOne && k < Math.min(KINDS, kinds.size()); k++) {
            int kind = k;
            signs.item(sheet.fit("key", k == KINDS - 1 && kinds.size() > KINDS ? "others" : kinds.get(k), 260), 26, () -> {
                canvas.rectangle("k" + kind, 0, -7, 26, 15, 0);
                stripes(kind, 0, -7, 26, 15);
            });
        }
        if (mostWaiting > 0) {
            signs.item("jobs waiting (at most " + mostWaiting + ")", 26,
                    () -> canvas.polygon("wait", 0, -6, 26, -6, 26, 6, 12, 6, 12, 0, 0, 0));
        }
        if (loads.stream().anyMatch(l -> !of.downs(l.node()).isEmpty())) {
            signs.item("crash, then down", 32, () -> {
                canvas.line("down", 6, 0, 32, 0);
                crash(6, 0);
            });
        }
        if (loads.stream().anyMatch(l -> !of.slow(l.node()).isEmpty())) {
            signs.item("slowed down", 26, () -> canvas.rectangle("slow", 0, -7, 26, 15, 0));
        }
        return signs.bottom() + 2;
    }
}
