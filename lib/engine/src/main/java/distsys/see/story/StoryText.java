package distsys.see.story;

import distsys.model.NodeId;
import distsys.see.text.Log;
import distsys.see.text.Note;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Plural;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** A {@link Story} for readers who do not see the picture. */
final class StoryText {

    private StoryText() {}

    /** The title of a story that was given none: who leads when. */
    static String leaders(Story of) {
        List<Bands.Band> leading = of.bands().leading();
        if (leading.isEmpty()) return Words.counts(of.trace());
        var parts = new StringJoiner(", ");
        for (Bands.Band b : leading.subList(0, Math.min(3, leading.size()))) {
            String is = parts.length() == 0 ? " is " + of.bands().palette.word(b.value()) : "";
            parts.add(b.node().name() + is + " from " + of.moment(b.from()));
        }
        return parts + (leading.size() > 3 ? ", and " + Plural.of(leading.size() - 3, "more change") : "");
    }

    /** The alternative text. */
    static String description(Story of) {
        String title = of.title();
        var out = new StringBuilder("story of a run: ").append(title).append(title.matches(".*[.!?…]$") ? " " : ". ");
        if (!of.subtitle().isEmpty()) out.append(of.subtitle()).append(". ");
        return out.append(contents(of)).toString().strip();
    }

    /** The same without the title and the subtitle. */
    static String contents(Story of) {
        var out = new StringBuilder();
        String left = of.left();
        for (Bands.Band b : of.bands().leading()) {
            out.append(b.node().name()).append(": ").append(of.bands().palette.word(b.value()))
                    .append(b.term().isEmpty() ? "" : ", " + of.termWords(b.term()) + ",")
                    .append(" from ").append(of.moment(b.from())).append(" to ").append(of.moment(b.to())).append(". ");
        }
        for (Note n : of.options.notes()) {
            out.append(n.violation() ? "Violation at #" : "Marked at #").append(n.seq()).append(", ").append(n.label()).append(": ")
                    .append(of.deed(of.trace().event(n.seq()))).append(". ");
        }
        for (Event e : of.trace().events()) {
            if (e.kind() != Kind.CRASH && e.kind() != Kind.FAIL) continue;
            out.append(Words.deed(e)).append(" at ").append(of.moment(e.time())).append(". ");
        }
        out.append(logs(of));
        if (!left.isEmpty()) out.append(Character.toUpperCase(left.charAt(0))).append(left.substring(1)).append(". ");
        return out.toString().strip();
    }

    private static String logs(Story of) {
        if (!of.columns().hasLogs) return "";
        var states = new StoryStates(of.trace()).after(of.options.selected() == null ? of.last() : of.options.selected().seq());
        var out = new StringBuilder();
        for (NodeId n : of.columns().servers) {
            Map<String, String> state = states.get(n);
            Log log = state == null ? null : of.log(state.get(of.options.log()));
            if (log == null) continue;
            long commit = Log.index(state, of.options.commit(), null);
            out.append(n.name()).append("’s log: ").append(Plural.of(log.last(), "entry"));
            long term = log.entries().isEmpty() ? -1 : log.entries().getLast().term();
            if (term >= 0) out.append(", the last of term ").append(term);
            out.append(commit < 0 ? "" : ", " + Plural.number(commit) + " committed").append(". ");
        }
        return out.toString();
    }

    /** What is plotted: the steps with what they changed, the states that they led to, and the author's words for all of it. */
    static String data(Story of) {
        var out = new StringBuilder();
        for (Scenes.Scene s : of.scenes().scenes) {
            for (Event e : s.events()) {
                out.append(e).append(of.trace().changes().getOrDefault(e.seq(), Map.of()).keySet());
                if (e.kind() == Kind.LOG) out.append(of.quote(e));
            }
        }
        for (String value : of.bands().palette.values()) out.append(of.bands().palette.word(value));
        return out.append(of.bands().all).append(new StoryStates(of.trace()).after(of.last())).append(of.columns().entries)
                .append(of.columns().fields).append(of.columns().hasLogs).toString();
    }
}
