package distsys.see.beliefs;

import distsys.model.NodeId;
import distsys.see.beliefs.BeliefsContent.Step;
import distsys.see.beliefs.Opinions.Change;
import distsys.see.beliefs.Opinions.Status;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.html.Panes;
import distsys.trace.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The lower half of a picture of beliefs: what each member believes after one step. Only what changes in some step is a piece of its own,
 * which a page can put in its place: a cell, or the sign over the row of a member that is down.
 */
final class BeliefsMatrix {

    private static final int HEAD = 50, SAID = 26, WORDS = 68, WIDEST = 96;

    /** A cell; without {@code about} the whole row. */
    private record Piece(NodeId who, NodeId about) {}

    private final BeliefsContent of;
    private final List<NodeId> members;
    private final Rumour rumour;
    private final int left, wide, high;
    private final Set<Piece> pieces = new LinkedHashSet<>();

    BeliefsMatrix(BeliefsContent of) {
        this.of = of;
        members = of.members();
        rumour = new Rumour(of.trace());
        left = BeliefsFigure.MARGIN + BeliefsFigure.names(members) + 12;
        wide = Math.min(WIDEST, (BeliefsFigure.RIGHT - left) / Math.max(1, members.size()));
        high = members.size() <= 12 ? 24 : members.size() <= 20 ? 18 : 13;
        var all = new ArrayList<>(of.earlier());
        all.addAll(of.steps());
        for (Step s : all) for (Change c : s.changes()) if (isShown(c)) pieces.add(new Piece(c.who(), c.about()));
        for (Step s : all) {
            NodeId node = s.event().node();
            if (s.event().kind() == Kind.CRASH && members.contains(node)) pieces.add(new Piece(node, null));
        }
    }

    private boolean isShown(Change c) {
        return !c.isOwn() && members.contains(c.who()) && members.contains(c.about());
    }

    private int x(NodeId about) {
        return left + members.indexOf(about) * wide;
    }

    private int y(NodeId who, int top) {
        return top + HEAD + members.indexOf(who) * high;
    }

    private int right() {
        return left + members.size() * wide;
    }

    // ------------------------------------------------------------------ one instant

    /** Draws what is believed after the chosen step, and returns where it ends. */
    int draw(Canvas canvas, int top) {
        String look = wide >= 40 ? "whom" : "dense";
        int widest = members.stream().mapToInt(m -> Sheet.BELIEFS.width(look, m.name())).max().orElse(0);
        var body = new Labels.Box(left - 7, top + SAID, right() - left + 9, HEAD - SAID + members.size() * high + 2);
        Panes.open(canvas, "what each member believes", body, (widest + 6.0) / wide);
        canvas.open("names", "", 0, 0, Map.of());
        for (NodeId m : members) BeliefsFigure.head(canvas, members, m, y(m, top) + high / 2);
        canvas.close();
        for (NodeId m : members) {
            canvas.text(look, x(m) + wide / 2, top + HEAD - 6, Sheet.BELIEFS.fit(look, m.name(), wide - 2));
            canvas.line("rule", left, y(m, top), right(), y(m, top));
            canvas.rectangle("self", x(m) + 1, y(m, top) + 1, wide - 2, high - 2, 0);
        }
        canvas.line("rule", left, top + HEAD + members.size() * high, right(), top + HEAD + members.size() * high);
        int chosen = of.chosen();
        var state = new State(of.earlier());
        for (int k = 0; k <= Math.min(chosen, of.steps().size() - 1); k++) state.take(of.steps().get(k));
        canvas.open("row", "", 0, 0, Map.of());
        said(canvas, top, chosen, state);
        canvas.close();
        for (Piece p : pieces) {
            canvas.open("row", "", 0, 0, Map.of());
            piece(canvas, p, state, top);
            canvas.close();
        }
        canvas.close();
        return top + HEAD + members.size() * high;
    }

    /** What is believed, by piece. */
    private static final class State {
        private final Map<Piece, Change> held = new LinkedHashMap<>();
        private final Set<NodeId> down = new LinkedHashSet<>();

        State(List<Step> earlier) {
            earlier.forEach(this::take);
        }

        void take(Step s) {
            NodeId node = s.event().node();
            if (s.event().kind() == Kind.CRASH) {
                down.add(node);
                held.keySet().removeIf(p -> p.who().equals(node));
            }
            if (s.event().kind() == Kind.RESTART) down.remove(node);
            for (Change c : s.changes()) held.put(new Piece(c.who(), c.about()), c);
        }
    }

    private void said(Canvas canvas, int top, int k, State state) {
        Step s = k == of.steps().size() ? null : of.steps().get(k);
        String text = s == null ? "At the end, " + rumour.moment(of.to()) : rumour.step(s.event(), s.changes());
        // An empty matrix would look like a mistake.
        if (s == null && state.held.values().stream().allMatch(c -> c.now() == Status.ALIVE)) text += ": every member is considered alive";
        canvas.text("said", BeliefsFigure.MARGIN, top + 16, Sheet.BELIEFS.fit("said", text, BeliefsFigure.RIGHT - BeliefsFigure.MARGIN));
    }

    private void piece(Canvas canvas, Piece p, State state, int top) {
        int y = y(p.who(), top);
        if (p.about() == null) {
            if (!state.down.contains(p.who())) return;
            canvas.rectangle("off", left, y + 1, right() - left, high - 2, 0);
            canvas.text("offname", left + 8, y + high / 2 + 5, "✗ down: believes nothing");
            return;
        }
        Change c = state.held.get(p);
        if (c == null || c.now() == Status.ALIVE) return;
        int x = x(p.about());
        // Told apart without colour, too: by word, and where there is no room for one by height.
        int inset = c.now() == Status.DEAD || wide >= WORDS ? 1 : high / 3;
        canvas.rectangle(c.now().word(), x + 1, y + inset, wide - 2, high - 2 * inset, wide >= WORDS ? 3 : 0);
        if (wide < WORDS) return;
        String look = "is" + c.now().word(), word = Rumour.state(c.now());
        Panes.unsqueezed(canvas, (Sheet.BELIEFS.width(look, word) + 4.0) / wide);
        canvas.text(look, x + wide / 2, y + high / 2 + 5, word);
        canvas.close();
    }

    // ------------------------------------------------------------------ every instant

    /** A line for each piece that a step changes: number of the step, number of the piece, shapes. */
    String all(int top) {
        var out = new StringBuilder();
        var state = new State(of.earlier());
        var before = new LinkedHashMap<Piece, String>();
        List<Step> steps = of.steps();
        for (int k = 0; k <= steps.size(); k++) {
            if (k < steps.size()) state.take(steps.get(k));
            var head = new SvgCanvas(Sheet.BELIEFS);
            said(head, top, k, state);
            line(out, k, 0, head.shapes());
            int number = 0;
            for (Piece p : pieces) {
                number++;
                Change c = state.held.get(p);
                boolean stays = k > 0 && (k == steps.size() || p.about() != null && !touches(steps.get(k), p));
                if (stays) continue;
                var canvas = new SvgCanvas(Sheet.BELIEFS);
                boolean leads = c != null && c.now() != Status.ALIVE;
                if (leads) canvas.open("go", "", 0, 0, attributes(c, k));
                piece(canvas, p, state, top);
                if (leads) canvas.close();
                if (canvas.shapes().equals(before.put(p, canvas.shapes()))) continue;
                line(out, k, number, canvas.shapes());
            }
        }
        return out.toString();
    }

    private static boolean touches(Step s, Piece p) {
        if (s.event().kind() == Kind.CRASH && p.who().equals(s.event().node())) return true;
        return s.changes().stream().anyMatch(c -> c.who().equals(p.who()) && c.about().equals(p.about()));
    }

    private static void line(StringBuilder out, int step, int piece, String shapes) {
        out.append(step).append(' ').append(piece).append(' ').append(shapes.replace('\n', ' ')).append('\n');
    }

    /** Where a belief leads, and what it rests on. */
    private Map<String, String> attributes(Change c, int k) {
        var all = new LinkedHashMap<String, String>();
        all.put("role", "button");
        all.put("data-go", Integer.toString(of.step(c.origin().event())));
        all.put("data-k", Integer.toString(k));
        all.put("data-at", members.indexOf(c.who()) + " " + members.indexOf(c.about()));
        all.put("aria-label", rumour.whole(c));
        return all;
    }
}
