package distsys.see.lanes;

import static distsys.see.lanes.LaneLayout.SHEET;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Route;
import distsys.see.canvas.Route.Point;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import distsys.see.lanes.LaneChart.Arrow;
import distsys.see.lanes.LaneChart.Bar;
import distsys.see.lanes.LaneChart.Lane;
import distsys.see.lanes.LaneChart.Sign;
import distsys.see.lanes.LaneChart.Style;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Draws lanes that have been laid out, from the back to the front. */
final class LanePainter {

    private static final int NAME_LINE = 18;

    private final Canvas canvas;
    private final LaneWords words;
    private final LaneLayout at;
    private final LaneChart chart;

    LanePainter(Canvas canvas, LaneWords words) {
        this.canvas = canvas;
        this.words = words;
        at = words.at;
        chart = at.chart;
    }

    void draw() {
        for (double guide : chart.guides) {
            line("guide", at.point(at.along(guide), at.edge(0, -1) - 10),
                    at.point(at.along(guide), at.edge(chart.lanes.size() - 1, 1) + 10));
        }
        cut();
        for (int lane = 0; lane < chart.lanes.size(); lane++) life(lane);
        chart.bars.forEach(this::bar);
        for (LaneChart.Tear tear : chart.tears) {
            int from = at.along(tear.from()), to = Math.max(from + 10, at.along(tear.to()));
            Cast.tear(canvas, from, to, at.wall(tear.wall()), at.isTall);
        }
        // Coloured messages are what the picture is about, so they lie on top.
        chart.arrows.stream().sorted(Comparator.comparing(arrow -> arrow.tone() != Tone.REST))
                .forEach(this::arrow);
        chart.signs.forEach(this::sign);
        words.bars.placed.forEach(placed -> placed.draw(canvas));
        for (LaneWords.Caption caption : words.captions) {
            canvas.open(caption.tone());
            caption.placed().draw(canvas);
            canvas.close();
        }
        for (ArrowNames.Name name : words.names.all) {
            canvas.open("l", name.arrow().tone().key(), 0, 0, name.arrow().data());
            name.placed().draw(canvas);
            canvas.close();
        }
        words.bubbles.forEach(bubble -> bubble.draw(canvas));
        if (at.isTall) words.axis.drawColumn(canvas);
        for (int lane = 0; lane < chart.lanes.size(); lane++) head(lane);
    }

    private void line(String look, Point from, Point to) {
        canvas.line(look, from.x(), from.y(), to.x(), to.y());
    }

    private void cut() {
        if (chart.cut.isEmpty()) return;
        Point from = beyond(chart.cut.getFirst(), -24);
        for (LaneChart.Place corner : chart.cut) {
            line("frontier", from, at.point(corner));
            from = at.point(corner);
        }
        line("frontier", from, beyond(chart.cut.getLast(), 24));
    }

    private Point beyond(LaneChart.Place place, int by) {
        return at.point(at.along(place.at()), at.across(place.lane()) + (at.isTall ? by / 2 : by));
    }

    /** The line of a lane, which is dotted while its node is down. */
    private void life(int lane) {
        int done = at.start, across = at.across(lane);
        for (Bar down : chart.bars.stream()
                .filter(bar -> bar.lane() == lane && bar.style() == Style.DOWN)
                .sorted(Comparator.comparingDouble(Bar::from)).toList()) {
            int from = at.along(down.from()), to = at.along(down.to());
            if (from > done) line("life", at.point(done, across), at.point(from, across));
            line("down", at.point(from, across), at.point(to, across));
            done = to;
        }
        if (done < at.stop) line("life", at.point(done, across), at.point(at.stop - 2, across));
    }

    private void bar(Bar bar) {
        if (bar.style() == Style.DOWN) return;
        Box box = at.box(bar);
        String look = bar.style() == Style.DASHED_BLOCK ? "unsafe" : "tint";
        canvas.open("bar", bar.tone().key(), 0, 0, Map.of());
        if (bar.isBlock() && bar.to() > 1) Cast.pointedBar(canvas, look, box, at.isTall);
        else rectangle(look, box, bar.isBlock() ? 8 : 6);
        canvas.close();
        if (!bar.isWrong()) return;
        canvas.open(Tone.HARM);
        rectangle("outline", box.grown(2, at.isTall ? 1 : 3), 10);
        canvas.close();
    }

    private void rectangle(String look, Box box, int radius) {
        int round = Math.min(radius, Math.min(box.width(), box.height()) / 2);
        canvas.rectangle(look, box.x(), box.y(), box.width(), box.height(), round);
    }

    private void arrow(Arrow arrow) {
        Route route = at.route(arrow);
        canvas.open("m", (arrow.tone().key() + " " + arrow.groups()).strip(), 0, 0, arrow.data());
        switch (arrow.fate()) {
            case ARRIVES, ENTERS -> Cast.arrow(canvas, route, at.gap(arrow), arrow.isReply());
            case NEARS -> Cast.arrow(canvas, route, 0, arrow.isReply());
            case LOST -> Cast.lost(canvas, route);
            case LEAVES -> route.draw(canvas, "ln", 0);
        }
        if (at.hasOrigin(arrow)) canvas.circle("origin", route.x1(), route.y1(), 4);
        canvas.close();
    }

    private void sign(Sign sign) {
        Point p = at.point(sign);
        String type = switch (sign.shape()) {
            case EVENT -> "e";
            case SELECTED -> "sel";
            default -> "sign";
        };
        canvas.open(type, sign.groups(), p.x(), p.y(), sign.data());
        switch (sign.shape()) {
            case EVENT -> canvas.circle("dot", 0, 0, 5);
            case DOT -> canvas.circle("solid", 0, 0, 4);
            case TICK -> line("tk", at.point(0, -6), at.point(0, 6));
            case BADGE -> Cast.badge(canvas, sign.tone(), sign.icon(), sign.initial(), 0, 0,
                    Cast.BADGE);
            case TARGET -> Cast.target(canvas, 0, 0);
            case POINT -> canvas.circle("badge", 0, 0, 6);
            case SELECTED -> {
                canvas.circle("ring", 0, 0, Cast.BADGE);
                canvas.polygon("gem", 0, -8, 8, 0, 0, 8, -8, 0);
            }
        }
        canvas.close();
    }

    private void head(int index) {
        Lane lane = chart.lanes.get(index);
        int across = at.across(index);
        // A client whose operations overlap has several lanes.
        if (index > 0 && lane.name().equals(chart.lanes.get(index - 1).name())) return;
        int x = at.isTall ? across : Canvas.MARGIN + Cast.HEAD / 2 - 2;
        int y = at.isTall ? Cast.HEAD / 2 + 6 - headHeight(at) : across;
        if (lane.body() != null) Cast.body(canvas, lane.body(), lane.tone(), x, y, Cast.HEAD);
        if (lane.tone() == Tone.LEAD) Cast.body(canvas, Icon.CROWN, Tone.LEAD, x, y - 17, 20);
        Tone ofName = Tone.IDENTITIES.contains(lane.tone()) ? lane.tone() : Tone.INK;
        canvas.open("head", ofName.key(), 0, 0, Map.of());
        int left = Canvas.MARGIN + Cast.HEAD + 5;
        if (at.isTall) columnName(index);
        else canvas.text("name", left, across + 6, LaneLayout.name(lane, at.width));
        canvas.close();
    }

    /** Names that are wider than their columns take turns on two lines. */
    private void columnName(int index) {
        boolean isStaggered = isStaggered(at);
        int across = at.across(index), reach = isStaggered ? at.pitch - 4 : at.pitch / 2;
        int from = Math.max(Canvas.MARGIN, across - reach), to = Math.min(at.right, across + reach);
        String name = SHEET.fit("word", chart.lanes.get(index).name(), to - from);
        int width = SHEET.width("word", name);
        int x = Math.max(from, Math.min(across - width / 2, to - width));
        canvas.text("word", x, isStaggered && index % 2 == 0 ? -6 - NAME_LINE : -6, name);
    }

    private static boolean isStaggered(LaneLayout at) {
        List<Lane> lanes = at.chart.lanes;
        return lanes.stream().anyMatch(lane -> SHEET.width("word", lane.name()) > at.pitch - 4);
    }

    /** Of the icons and names above a tall picture. */
    static int headHeight(LaneLayout at) {
        return Cast.HEAD + 8 + NAME_LINE * (isStaggered(at) ? 2 : 1);
    }
}
