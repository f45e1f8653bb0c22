package distsys.see.view;

import static distsys.see.text.Markup.xml;

import distsys.see.canvas.SvgCanvas;
import distsys.see.canvas.Tokens;
import distsys.see.html.Sizes;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The story of a failure for paper: numbered steps, and the same steps on lanes. It holds only
 * text, and shows its drawing as an image, so it is safe to take one from another process.
 *
 * @param ending what went wrong
 * @param svg    a whole document; empty if there is no drawing
 */
public record PrintedRun(List<Line> lines, String ending, String svg) {

    /** Before a marked step, in the list and in the drawing. */
    static final String STAR = "★";
    private static final int LAST_STEPS = 2;

    /**
     * One step.
     *
     * @param time   empty in a run of the explorer
     * @param detail what the step changed
     */
    public record Line(String time, String sentence, String detail, boolean isMarked) {}

    static PrintedRun of(FailureStory story, int wish, LongPredicate isMarked) {
        Predicate<Step> isStarred = step -> step.event != null && isMarked.test(step.event.seq());
        List<Line> lines = story.entries.stream()
                .map(entry -> new Line(entry.time(),
                        sentence(entry) + overtaken(entry, story), briefly(entry),
                        isStarred.test(entry.effects().step)))
                .toList();
        if (lines.isEmpty()) return new PrintedRun(lines, story.ending, "");
        var lanes = new FailureLanes(story, isStarred);
        var canvas = new SvgCanvas(lanes.sheet()).keepingWidths();
        int height = lanes.draw(canvas, wish, 0);
        return new PrintedRun(lines, story.ending,
                canvas.themed(Sizes.LEFT, lanes.width(wish), height, "", ""));
    }

    /** A story has room for only a few of a run's partitions. */
    private static String sentence(FailureStory.Entry entry) {
        return (entry.sentence().replace(" in the partition)", " in a partition)") + " "
                + entry.remark()).strip();
    }

    /**
     * A run may depend on a message that never arrives. Those sent in the last steps have had no
     * time to arrive.
     */
    private static String overtaken(FailureStory.Entry entry, FailureStory story) {
        if (story.entries.indexOf(entry) >= story.entries.size() - LAST_STEPS) return "";
        List<Flight> waiting = entry.effects().step.sent.stream().filter(Flight::matters)
                .filter(flight -> story.run.arrivalOf(flight).end == null
                        || story.run.arrivalOf(flight).end.index >= story.end).toList();
        List<String> named = Narrator.grouped(waiting, flight -> flight.send.type()).entrySet()
                .stream().map(copies -> ValueText.cut(copies.getKey()) + " to " + Narrator.names(
                        copies.getValue().stream().map(Flight::to).distinct().toList())).toList();
        return named.isEmpty() ? ""
                : " (Not delivered by the end: " + String.join("; ", named) + ".)";
    }

    /**
     * Timers matter for safety only when they fire, which is a step of its own. A run of the
     * explorer has no disks, so each of its syncs seems to change nothing.
     */
    private static String briefly(FailureStory.Entry entry) {
        return Stream.of(entry.detail().split(" · "))
                .filter(part -> !part.matches("(set|canceled) timer .*"))
                .filter(part -> !part.matches("sent nothing|synced an unchanged disk"))
                .collect(Collectors.joining(" · "));
    }

    /** The steps, one per line. */
    public String text() {
        return IntStream.range(0, lines.size())
                .mapToObj(at -> at + 1 + ". " + timed(lines.get(at))
                        + (lines.get(at).detail().isEmpty() ? ""
                                : " [" + lines.get(at).detail() + "]"))
                .collect(Collectors.joining("\n", "", "\n✗ " + ending));
    }

    /** The steps, with the marked ones in bold, and then the drawing. Its styles are inline. */
    public String html() {
        String steps = lines.stream().map(PrintedRun::item).collect(Collectors.joining());
        // Not base64, which would hide from a deck's compression what its drawings have in common.
        String address = URLEncoder.encode(svg, StandardCharsets.UTF_8).replace("+", "%20");
        return "<ol style=\"margin:4px 0;padding-left:26px\">" + steps + "</ol>"
                + "<p style=\"margin:4px 0;font-weight:600\">✗ " + xml(ending) + "</p>"
                + (svg.isEmpty() ? "" : "<img class=\"ds-run\" alt=\"The same steps, on one lane "
                        + "for each node\" style=\"display:block;max-width:100%\" "
                        + "src=\"data:image/svg+xml," + address + "\">");
    }

    private static String item(Line line) {
        String sentence = xml(timed(line));
        return "<li>" + (line.isMarked() ? "<b>" + STAR + " " + sentence + "</b>" : sentence)
                + (line.detail().isEmpty() ? "" : " <small style=\"color:" + Tokens.MUTED + "\">"
                        + xml(line.detail()) + "</small>")
                + "</li>";
    }

    private static String timed(Line line) {
        return line.time().isEmpty() ? line.sentence() : line.time() + ": " + line.sentence();
    }
}
