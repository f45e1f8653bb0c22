package distsys.see.view;

import static distsys.see.view.Piece.LINE;
import static distsys.see.view.Piece.SHEET;
import static distsys.see.view.Piece.STRIP;

import distsys.model.NodeId;
import distsys.see.canvas.Canvas;
import distsys.see.view.Face.Status;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** A node's card at one width. It reserves room for all that nodes of its class ever show, so nothing moves while a view plays. */
final class Card {

    /** A place on the card, from its top left corner, the field that it shows (or an empty string), and what is there. */
    record Slot(int x, int y, String field, Function<Face, Piece> piece) {}

    /** What the cards of one class need, in pixels; {@code entries} is the length of the longest log, or -1 without a log. */
    record Needs(int word, int badge, int row, int rows, int cell, long entries) {

        /** Those of each node. Takes time linear in the number of steps. */
        static Map<NodeId, Needs> of(Playback run) {
            var faces = new HashMap<CardPlan, Set<Face>>();
            run.first.forEach((node, face) -> faces.computeIfAbsent(run.plans.get(node), _ -> new LinkedHashSet<>()).add(face));
            for (Step step : run.steps) if (step.after != null) faces.get(run.plans.get(step.node())).add(step.after);
            var byPlan = new HashMap<CardPlan, Needs>();
            var all = new HashMap<NodeId, Needs>();
            run.plans.forEach((node, plan) -> all.put(node, byPlan.computeIfAbsent(plan, _ -> of(faces.get(plan)))));
            return all;
        }

        static Needs of(Collection<Face> faces) {
            int word = 0, badge = 0, row = 0, rows = 0, cell = 0;
            long entries = -1;
            var measured = new HashMap<String, Integer>();
            Function<String, Integer> width = text -> measured.computeIfAbsent(text, _ -> SHEET.width("word", text));
            for (Face face : faces) {
                word = Math.max(word, width.apply(face.word()));
                badge = Math.max(badge, width.apply(face.badge()));
                rows = Math.max(rows, face.rows().size());
                for (Face.Line line : face.rows()) row = Math.max(row, width.apply(line.label()) + width.apply(line.value()) + 4);
                if (face.log() == null) continue;
                entries = Math.max(entries, face.log().total());
                for (Face.Cell one : face.log().last()) cell = Math.max(cell, width.apply(one.text()) * 9 / 10);
            }
            return new Needs(word, badge, row, rows, Math.clamp(cell + 8, 24, 70), entries);
        }

        /** The width at which nothing is cut, within these bounds. */
        int width(String role, int least, int most) {
            long head = Math.max(word, SHEET.width("word", role)) + badge + 8, strip = cell * Math.min(entries, CardPlan.MOST_CELLS);
            return Math.clamp(Math.max(Math.max(head, row), strip) + 2 * PADDING, least, most);
        }
    }

    private static final int PADDING = 9, TIGHT = 130;

    final int width, height;
    final List<Slot> slots = new ArrayList<>();

    /** @param hasHead whether there is a line for the state and the badge */
    Card(Playback run, NodeId node, Needs needs, int width, boolean hasHead) {
        this.width = width;
        int left = width < TIGHT ? 5 : PADDING, inner = width - 2 * left, y = 5;
        CardPlan.Origins fields = run.plans.get(node).origins();
        if (hasHead) {
            // A badge ends with its number, so it gets a line of its own rather than being cut.
            boolean fitsBeside = needs.badge() <= inner - Math.min(inner / 2, Math.max(needs.word(), 40)) - 4;
            int badge = Math.min(needs.badge(), inner);
            slots.add(new Slot(left, y, fields.word(), face -> new Piece.Word(word(run, node, face), tone(run, face),
                    inner - (face.badge().isEmpty() || !fitsBeside ? 0 : Math.min(badge, SHEET.width("value", face.badge())) + 3))));
            if (!fitsBeside) y += LINE;
            slots.add(new Slot(left + inner - badge, y, fields.badge(),
                    face -> new Piece.Row(new Face.Line("", face.badge(), "", false), badge)));
            y += LINE + 1;
        }
        if (needs.entries() >= 0) {
            strip(needs, fields.log(), left, y + 1, inner);
            y += STRIP + 1;
        }
        for (int i = 0; i < needs.rows(); i++, y += LINE) {
            int index = i;
            slots.add(new Slot(left, y, fields.rows().get(i), face -> new Piece.Row(face.row(index), inner)));
        }
        height = slots.isEmpty() ? 0 : y + 5;
    }

    /** A log that outgrows its strip shows its end, after a count of the rest. */
    private void strip(Needs needs, String field, int left, int y, int inner) {
        int count = Math.clamp(Math.min(inner / needs.cell(), Math.max(3, needs.entries())), 2, CardPlan.MOST_CELLS);
        int cell = Math.min(inner / count, Math.max(needs.cell(), 44));
        for (int i = 0; i < count; i++) {
            int index = i;
            slots.add(new Slot(left + i * cell, y, field, face -> {
                long total = face.log() == null ? 0 : face.log().total(), kept = face.log() == null ? 0 : face.log().last().size();
                long earlier = total <= count && kept == total ? 0 : total - Math.min(kept, count - 1);
                if (earlier > 0 && index == 0) return new Piece.Earlier(earlier, cell);
                long position = earlier > 0 ? earlier + index : index + 1;
                return new Piece.Entry(face.entry(position), face.entry(position) == null ? 0 : position, cell);
            }));
        }
    }

    /** What a node is: down, in some state, or just its role. */
    static String word(Playback run, NodeId node, Face face) {
        return face.status() != Status.UP ? face.status().word : face.word().isEmpty() ? run.members.role(node) : face.word();
    }

    static String tone(Playback run, Face face) {
        return face.status() == Status.CRASHED ? "off" : face.status() != Status.UP ? "idle" : Piece.tone(run.palette.look(face.word()));
    }

    /** The same for a node's disc, which is black for a client. */
    static String discTone(Playback run, NodeId node, Face face) {
        String tone = tone(run, face);
        return tone.isEmpty() && run.members.isClient(node) ? "client" : tone;
    }

    /** Draws its contents. */
    void draw(Canvas canvas, int x, int y, Face face) {
        for (Slot slot : slots) slot.piece().apply(face).draw(canvas, x + slot.x(), y + slot.y(), face.status().isDown() ? "down" : "");
    }
}
