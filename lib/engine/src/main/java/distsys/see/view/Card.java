package distsys.see.view;

import static distsys.see.view.Piece.LINE;
import static distsys.see.view.Piece.SHEET;
import static distsys.see.view.Piece.STRIP;

import distsys.model.NodeId;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Palette;
import distsys.see.canvas.Tone;
import distsys.see.cast.Casting;
import distsys.see.view.Face.Status;
import distsys.see.view.Piece.Align;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * The words beside a node, at one width: its name and state, its fields, and its log. They have no box. A card reserves room for all that
 * nodes of its class ever show, so nothing moves while a view plays.
 */
final class Card {

    /** A place on the card, from its top left corner, the field that it shows (or an empty string), and what is there. */
    record Slot(int x, int y, String field, Function<Face, Piece> piece) {}

    /** What the cards of one class need, in pixels; {@code entries} is the length of the longest log, or -1 without a log. */
    record Needs(String word, int badge, int row, int rows, boolean hasThings, int cell, long entries) {

        /** Those of each node. Takes time linear in the number of steps. */
        static Map<NodeId, Needs> of(Playback run) {
            var faces = new HashMap<CardPlan, Set<Face>>();
            run.first.forEach((node, face) -> faces.computeIfAbsent(run.plans.get(node), _ -> new LinkedHashSet<>()).add(face));
            for (Step step : run.steps) if (step.after != null) faces.get(run.plans.get(step.node())).add(step.after);
            var byPlan = new HashMap<CardPlan, Needs>();
            var all = new HashMap<NodeId, Needs>();
            run.plans.forEach((node, plan) -> all.put(node, byPlan.computeIfAbsent(plan, _ -> of(run.members, faces.get(plan)))));
            return all;
        }

        static Needs of(Members members, Collection<Face> faces) {
            List<String> wrong = members.all.stream().map(node -> members.extras.wrongAt(node.name())).distinct().toList();
            int badge = 0, row = 0, rows = 0, cell = 0;
            long entries = -1;
            String word = "";
            boolean hasThings = false, mayHaveThings = members.extras.isSketch() || !members.casting.followed().isEmpty();
            var measured = new HashMap<String, Integer>();
            Function<String, Integer> width = text -> measured.computeIfAbsent(text, _ -> SHEET.width("word", text));
            for (Face face : faces) {
                String own = face.status() == Status.UP || face.status() == Status.ABSENT ? face.word() : face.status().word;
                if (width.apply(own) > width.apply(word)) word = own;
                badge = Math.max(badge, width.apply(face.badge()));
                rows = Math.max(rows, face.rows().size());
                for (Face.Line line : face.rows()) {
                    Things things = !mayHaveThings || !line.label().isEmpty() ? null : wrong.stream()
                            .map(thing -> Things.of(line.value(), members, thing, 0, Align.LEFT)).filter(Objects::nonNull)
                            .max(Comparator.comparingInt(Things::needs)).orElse(null);
                    hasThings |= things != null;
                    String value = line.value().isEmpty() ? "–" : line.value();
                    row = Math.max(row, things != null ? things.needs() : width.apply(line.label()) + width.apply(value) + 6);
                }
                if (face.log() == null) continue;
                entries = Math.max(entries, face.log().total());
                for (Face.Cell one : face.log().last()) cell = Math.max(cell, width.apply(one.text()));
            }
            return new Needs(word, badge, row, rows, hasThings, Math.clamp(cell + 16, 28, 84), entries);
        }

        /** The width at which nothing is cut, within these bounds. */
        int width(String name, String role, int least, int most) {
            String state = SHEET.width("word", role) > SHEET.width("word", word) ? role : word;
            int head = Piece.Head.width(name, state, true);
            if (head > most) head = Math.max(Piece.Head.width(name, "", true), Piece.Head.width("", state, false));
            long strip = cell * Math.min(entries, CardPlan.MOST_CELLS);
            return Math.clamp(Math.max(Math.max(head, Math.max(badge, row)), strip) + 2, least, most);
        }
    }

    final int width, height;
    final List<Slot> slots = new ArrayList<>();

    private final Playback run;
    private final Align align;

    /** @param role what stands for the state while there is none; may be empty */
    Card(Playback run, NodeId node, Needs needs, String role, int width, Align align) {
        this.run = run;
        this.width = width;
        this.align = align;
        CardPlan.Origins fields = run.plans.get(node).origins();
        String longest = SHEET.width("word", role) > SHEET.width("word", needs.word()) ? role : needs.word();
        // A state that is too long to stand beside the name gets a line of its own, as does a role that is a description.
        boolean isSplit = Piece.Head.width(node.name(), longest, false) > width || needs.word().isEmpty() && role.contains(" ");
        Tone own = run.members.casting.tone(node.name()), ofName = own == Tone.REST ? Tone.INK : own;
        if (isSplit) slots.add(new Slot(0, 0, "", _ -> new Piece.Head(node.name(), ofName, "", Tone.REST, width, align)));
        slots.add(new Slot(0, isSplit ? Piece.HEAD : 0, fields.word(),
                face -> new Piece.Head(isSplit ? "" : node.name(), ofName, word(face, role), tone(run, face), width, align)));
        int y = Piece.HEAD + (isSplit ? LINE : 0);
        if (needs.badge() > 0) {
            slots.add(new Slot(0, y, fields.badge(), face -> row(node, new Face.Line("", face.badge(), "", false))));
            y += LINE;
        }
        for (int i = 0; i < needs.rows(); i++) {
            int index = i;
            slots.add(new Slot(0, y + (needs.hasThings() ? 3 : 0), fields.rows().get(i), face -> row(node, face.row(index))));
            y += needs.hasThings() ? STRIP + 3 : LINE;
        }
        if (needs.entries() > 0) strip(needs, fields.log(), y + 1);
        height = y + (needs.entries() > 0 ? STRIP + 1 : 0);
    }

    private Piece row(NodeId node, Face.Line line) {
        Things things = !line.label().isEmpty() ? null
                : Things.of(line.value(), run.members, run.members.extras.wrongAt(node.name()), width, align);
        return things != null ? things : new Piece.Row(line, run.members.casting.toneIn(line.value(), Tone.INK), width, align);
    }

    /** A log that outgrows its strip shows its end, after a count of the rest. */
    private void strip(Needs needs, String field, int y) {
        int count = Math.clamp(Math.min(width / needs.cell(), needs.entries()), needs.entries() > 1 ? 2 : 1, CardPlan.MOST_CELLS);
        int cell = Math.min(width / count, needs.cell()), left = align.start(width, count * cell - 3);
        for (int i = 0; i < count; i++) {
            int index = i;
            slots.add(new Slot(left + i * cell, y, field, face -> {
                long total = face.log() == null ? 0 : face.log().total(), kept = face.log() == null ? 0 : face.log().last().size();
                long earlier = total <= count && kept == total ? 0 : total - Math.min(kept, count - 1);
                if (earlier > 0 && index == 0) return new Piece.Earlier(earlier, cell);
                long position = earlier > 0 ? earlier + index : index + 1;
                Face.Cell entry = face.entry(position);
                return new Piece.Entry(entry, entry == null ? Tone.REST : tone(entry), entry == null ? 0 : position, cell);
            }));
        }
    }

    /** That of its value if any is followed, and otherwise that of its term. */
    private Tone tone(Face.Cell entry) {
        Casting casting = run.members.casting;
        if (!casting.followed().isEmpty()) return casting.toneIn(entry.text(), Tone.REST);
        return entry.term() < 0 ? Tone.REST : Tone.IDENTITIES.get(Math.floorMod(entry.term() - 1, Tone.IDENTITIES.size()));
    }

    /** What a node is: down, in some state, or just its role. */
    static String word(Playback run, NodeId node, Face face) {
        return word(face, run.members.role(node));
    }

    private static String word(Face face, String role) {
        return face.status() != Status.UP ? face.status().word : face.word().isEmpty() ? role : face.word();
    }

    private static Tone tone(Playback run, Face face) {
        if (face.status() != Status.UP) return face.status() == Status.ABSENT ? Tone.REST : Tone.FAULT;
        return run.members.casting.toneIn(face.word(), Palette.tone(run.palette.look(face.word())));
    }

    static Piece.Disc disc(Playback run, NodeId node, Face face, int radius) {
        Casting casting = run.members.casting;
        boolean isUp = face.status() == Status.UP;
        boolean isCalledSo = casting.leads(node.name()) || run.members.role(node).matches("(leader|primary|master)( of .*)?");
        boolean leads = isUp && (face.word().isEmpty() ? isCalledSo : Palette.isLeader(face.word()));
        Tone tone = leads ? Tone.LEAD : isUp && casting.isPerson(node.name()) ? casting.tone(node.name()) : tone(run, face);
        return new Piece.Disc(casting.body(node.name()), tone, radius, face.status(), leads);
    }

    /** Draws its contents. */
    void draw(Canvas canvas, int x, int y, Face face) {
        for (Slot slot : slots) slot.piece().apply(face).draw(canvas, x + slot.x(), y + slot.y(), face.status().isDown() ? "down" : "");
    }
}
