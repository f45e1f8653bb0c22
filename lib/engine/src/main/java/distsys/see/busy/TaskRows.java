package distsys.see.busy;

import distsys.run.Use;
import distsys.see.busy.Tasks.Bar;
import distsys.see.busy.Tasks.Row;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Legend;
import distsys.see.canvas.Sheet;
import distsys.see.html.Sizes;
import distsys.see.scene.Flipbook;
import distsys.see.scene.Scene;
import distsys.see.text.Down;
import distsys.see.text.Scale;
import distsys.see.text.Words;
import distsys.trace.Plural;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** Draws a thin row of work for each machine, with the waiting at the end filled in and the straggler marked. */
public final class TaskRows implements Scene {

    private static final Sheet SHEET = Sheet.scene("tasks.css");
    private static final int STEPS = 24, LABELLED_ROW = 19;

    private final Tasks of;
    private final List<List<Bar>> bars;
    /** The first crash of each machine that has one. */
    private final List<Long> crashes;

    private TaskRows(Tasks of) {
        this.of = of;
        // Long bars first, so that they do not cover short work that ran at the same time.
        bars = of.bars().stream().map(row -> row.stream().sorted(Comparator.comparingLong(bar -> bar.from() - bar.to())).toList()).toList();
        crashes = of.all.stream().flatMap(row -> row.downs().stream().limit(1)).map(Down::from).sorted().toList();
    }

    /**
     * @param end   of the run, in nanoseconds
     * @param title null to say how long the machines waited
     */
    public static Flipbook of(BusyContent content, List<Use> uses, long end, String title, String subtitle) {
        var tasks = new Tasks(content, uses, end);
        String sample = tasks.all.size() <= Tasks.MOST_ROWS ? ""
                : "shown: " + tasks.shown.size() + " of " + Plural.of(tasks.all.size(), "machine") + ", including the slowest";
        return new Flipbook(new TaskRows(tasks), SHEET, title == null ? tasks.finding() : title, Words.both(subtitle, sample));
    }

    private long time(int frame) {
        return of.from + (Math.clamp(of.end, of.from, of.to) - of.from) * frame / STEPS;
    }

    @Override public int frames() {
        return STEPS + 1;
    }

    @Override public int keyFrame() {
        return STEPS;
    }

    @Override public String clock(int frame) {
        return Tasks.time(time(frame));
    }

    @Override public String words(int frame) {
        long now = time(frame), crashed = crashes.stream().filter(time -> time <= now).count();
        return "Done with their work: " + of.waiting(now) + " of " + Plural.of(of.all.size(), "machine") + "."
                + (crashed == 0 ? "" : " Crashed so far: " + crashed + ".")
                + (of.straggler == null || now < of.othersDone ? "" : " The straggler is " + of.straggler.node().name()
                        + "; the others are done at " + Tasks.time(of.othersDone) + ".");
    }

    @Override public int draw(Canvas canvas, int width, int top, int frame) {
        return new Drawing(canvas, width, top + 40, time(frame)).all();
    }

    private final class Drawing {
        private final Canvas canvas;
        private final int left, right, top, pitch = Math.clamp(300 / of.shown.size(), 4, 28), slow = of.shown.indexOf(of.straggler);
        private final long now;

        Drawing(Canvas canvas, int width, int top, long now) {
            this.canvas = canvas;
            this.top = top;
            this.now = now;
            left = Canvas.MARGIN + (width == Sizes.NARROW ? 40 : 70);
            right = Sizes.right(width);
        }

        int x(long time) {
            return left + (int) Math.round((double) (Math.clamp(time, of.from, of.to) - of.from) / (of.to - of.from) * (right - left));
        }

        int y(int row) {
            return top + row * pitch + (slow >= 0 && row > slow ? Math.max(0, LABELLED_ROW - pitch) : 0);
        }

        int all() {
            int bottom = y(of.shown.size());
            for (int i = 0; i < of.shown.size(); i++) row(i);
            if (slow >= 0) straggler();
            // Covering the future leaves the bars equal in all frames, so they are sent once.
            canvas.rectangle("paper", x(now), top - 4, right + 2 - x(now), bottom - top + 6, 0);
            canvas.line("stroke", x(now), top - 4, x(now), bottom + 3);
            if (of.waitsForStraggler() && now > of.othersDone) waiting(bottom);
            headings();
            canvas.line("track", left, bottom + 3, right, bottom + 3);
            for (long tick : Scale.ticks(of.from, of.to, (of.to - of.from) / (right - left) * 70)) {
                String label = Scale.label(tick, of.to);
                canvas.line("track", x(tick), bottom + 3, x(tick), bottom + 7);
                canvas.text("axis-mid", Math.min(x(tick), right - SHEET.width("axis", label) / 2), bottom + 21, label);
            }
            var legend = new Legend(canvas, Canvas.MARGIN, right, bottom + 42);
            for (int kind = 0; kind < Math.min(Tasks.KINDS, of.kinds.size()); kind++) key(legend, "k" + kind, of.kind(kind));
            key(legend, "idle", "done, waiting for the others");
            legend.item("one row per machine", 0, () -> {});
            return legend.bottom();
        }

        void key(Legend legend, String look, String words) {
            legend.item(SHEET.fit("key", words, 240), 20, () -> canvas.rectangle(look, 0, -5, 20, 11, 0));
        }

        void row(int i) {
            Row row = of.shown.get(i);
            int y = y(i), height = y(i + 1) - y - Math.max(1, pitch / 7), middle = y + height / 2;
            boolean isOuter = (i == 0 || i == of.shown.size() - 1) && (slow < 0 || Math.abs(y - y(slow)) > LABELLED_ROW + 4);
            canvas.open("row", i == slow ? "fault" : "", 0, 0, Map.of());
            if (i == slow || isOuter || pitch >= 14) {
                String name = SHEET.fit("word", row.node().name(), left - Canvas.MARGIN - 6);
                canvas.text(i == slow ? "word-end" : "axis-end", left - 6, middle + 5, name);
            }
            if (row.done() < of.end) span("idle", row.done(), of.end, y, height);
            for (Bar bar : bars.get(i)) span("k" + bar.kind(), bar.from(), bar.to(), y, height);
            for (Down down : downs(i)) {
                span("paper", down.from(), down.to(), y, height);
                canvas.line("off", x(down.from()), middle, x(down.to()), middle);
            }
            canvas.close();
        }

        /** A machine that crashes all the time must not fill the output. */
        List<Down> downs(int row) {
            List<Down> all = of.shown.get(row).downs();
            return all.subList(0, Math.min(all.size(), Tasks.MOST_ROWS / Math.clamp(crashes.size(), 1, Tasks.MOST_ROWS)));
        }

        void span(String look, long from, long to, int y, int height) {
            canvas.rectangle(look, x(from), y, Math.max(1, x(to) - x(from) - 1), height, 0);
        }

        /** Marks it from the start of the work that it was doing when the others were done. */
        void straggler() {
            long since = of.straggler.bars().stream().filter(bar -> bar.to() > of.othersDone).mapToLong(Bar::from).min().orElseThrow();
            int height = y(slow + 1) - y(slow) - 1, room = x(of.end) - x(since) - 12;
            span("late", since, of.end, y(slow), height);
            String more = of.straggler.done() > of.end ? "the run ends without waiting for it" : "still working when the rest are done";
            List.of("the straggler: " + more, "the straggler", "slow").stream().filter(words -> SHEET.width("white", words) <= room)
                    .findFirst().ifPresent(words -> canvas.text("white-end", x(of.end) - 6, y(slow) + height / 2 + 5, words));
        }

        void waiting(int bottom) {
            canvas.line("dashed", x(of.othersDone), top - 4, x(of.othersDone), y(slow));
            canvas.line("dashed", x(of.othersDone), y(slow + 1), x(of.othersDone), bottom);
            String words = Tasks.wait(of.waiting(of.othersDone));
            int width = SHEET.width("word", words) + 20, x = Math.min((x(of.othersDone) + x(of.end) - width) / 2, right - width - 4);
            int y = slow * 2 >= of.shown.size() ? (top + y(slow)) / 2 : (y(slow + 1) + bottom) / 2;
            canvas.rectangle("paper", x, y - 11, width, 22, 11);
            word("wait", x + 10, y + 5, words);
        }

        /** Crashes and the end on one line, and below it the kinds of work where they begin. */
        void headings() {
            String end = "ends at " + Tasks.time(of.end);
            int endX = Math.max(left + 140, x(of.end) - SHEET.width("word", end)), free = left;
            if (now == of.end) word("", endX, top - 26, end);
            long crashed = crashes.stream().filter(time -> time <= now).count();
            if (crashed > 0) {
                String words = Plural.of(crashed, "machine") + (crashed == 1 ? " crashes" : " crash");
                int width = SHEET.width("word", words);
                word("fault", Math.max(Canvas.MARGIN, Math.min(x(crashes.getFirst()) - width / 2, endX - width - 10)), top - 26, words);
            }
            for (int i = 0; crashed > 0 && i < of.shown.size(); i++) {
                for (Down down : downs(i)) {
                    if (down.from() > now || down.from() < of.from) continue;
                    for (String look : List.of("rim", "crash")) canvas.cross(look, x(down.from()), (y(i) + y(i + 1)) / 2 - 1, 5);
                }
            }
            var seen = new HashSet<Integer>();
            for (Bar phase : of.phases) {
                String words = SHEET.fit("word", of.kind(phase.kind()), 160) + (seen.add(phase.kind()) ? "" : " again");
                int x = Math.max(free, x(phase.from())), width = SHEET.width("word", words);
                if (phase.from() > now || x > x(phase.from()) + 20 || x + width > right) continue;
                word("lead", x, top - 8, words);
                free = x + width + 8;
            }
        }

        void word(String tone, int x, int y, String words) {
            canvas.open("t", tone, 0, 0, Map.of());
            canvas.text("word", x, y, words);
            canvas.close();
        }
    }
}
