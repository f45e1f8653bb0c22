package distsys.see.view;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Legend;
import distsys.see.canvas.Sheet;
import distsys.see.html.Sizes;
import distsys.see.scene.Scene;
import distsys.see.text.Scale;
import distsys.trace.Plural;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One or two runs as grids of dots with snapshots below them, and a curve of the nodes that are still in the initial state. */
public final class PopulationScene implements Scene {

    public static final Sheet SHEET = Sheet.scene("population.css");
    /** Looks are numbered: the initial state, three later ones, of which the last takes all the rest, and nodes that are down. */
    private static final int INITIAL = 0, REST = 3, DOWN = 4;
    private static final int MOST_DOTS = 1_200, SNAPSHOTS = 4, GAP = 24, LINE = 19;

    private final List<Census> runs;
    private final List<String> names, states;
    private final long[] times;
    /** By run, frame and look. */
    private final int[][][] counts;
    private final int[] looks;
    private final int nodes, stride, columns, key;

    /** @param at the time of the still; null to choose one */
    public PopulationScene(List<Census> runs, List<String> names, Duration at) {
        this.runs = runs;
        this.names = names;
        long end = runs.stream().mapToLong(Census::lastChange).reduce(at == null ? 0 : at.toNanos(), Math::max);
        times = runs.stream().flatMap(run -> run.samples.headMap(end, true).keySet().stream()).distinct().mapToLong(t -> t).sorted()
                .toArray();
        var first = statesAt(0).collect(Collectors.groupingBy(state -> state, LinkedHashMap::new, Collectors.counting()));
        states = Stream.concat(first.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey).stream(),
                Arrays.stream(times).boxed().flatMap(this::statesAt)).distinct().limit(REST + 2).toList();
        counts = new int[runs.size()][times.length][DOWN + 1];
        for (int run = 0; run < runs.size(); run++) {
            for (int f = 0; f < times.length; f++) for (String state : runs.get(run).at(times[f])) counts[run][f][look(state)]++;
        }
        looks = IntStream.rangeClosed(0, DOWN).filter(k -> Stream.of(counts).flatMap(Stream::of).anyMatch(c -> c[k] > 0)).toArray();
        nodes = runs.stream().mapToInt(run -> run.at(0).length).max().orElseThrow();
        stride = Math.ceilDiv(nodes, MOST_DOTS);
        columns = Math.clamp(Math.round(Math.sqrt(1.6 * nodes / stride) / 10) * 10, 10, 40);
        if (at != null) key = Math.max(0, (int) Arrays.stream(times).filter(time -> time <= at.toNanos()).count() - 1);
        else if (runs.size() > 1) key = firstFrame(f -> left(0, f) == 0 || left(1, f) == 0);
        else key = firstFrame(f -> left(0, times.length - 1) == 0 && 2 * left(0, f) <= left(0, 0));
    }

    private Stream<String> statesAt(long time) {
        return runs.stream().flatMap(run -> Stream.of(run.at(time))).filter(Objects::nonNull);
    }

    private int firstFrame(IntPredicate test) {
        return IntStream.range(0, times.length).filter(test).findFirst().orElse(times.length - 1);
    }

    private int left(int run, int frame) {
        return counts[run][frame][INITIAL];
    }

    private int look(String state) {
        return state == null ? DOWN : states.contains(state) ? Math.min(REST, states.indexOf(state)) : REST;
    }

    private String name(int look) {
        if (look == DOWN) return "down";
        return states.isEmpty() ? "running" : look == REST && states.size() > REST + 1 ? "other states" : states.get(look);
    }

    @Override public int frames() {
        return times.length;
    }

    @Override public int keyFrame() {
        return key;
    }

    @Override public String clock(int frame) {
        return moment(times[frame]);
    }

    private String moment(long time) {
        Trace trace = runs.getFirst().trace;
        return trace.isExplored() || times.length == 1 ? trace.moment(time) : Scale.label(time, times[times.length - 1]);
    }

    @Override public String words(int frame) {
        return IntStream.range(0, runs.size()).mapToObj(run -> Arrays.stream(looks)
                .mapToObj(look -> Plural.number(counts[run][frame][look]) + " “" + name(look) + "”")
                .collect(Collectors.joining(", ", heading(run) + " at " + clock(frame) + ": ", "."))).collect(Collectors.joining(" "));
    }

    private String heading(int run) {
        return names.isEmpty() ? Plural.of(nodes, "node") : names.get(run);
    }

    @Override public int draw(Canvas canvas, int width, int top, int frame) {
        boolean isWide = width == Sizes.WIDE, isStacked = width == Sizes.NARROW;
        int right = Sizes.right(width), room = isStacked ? 320 : runs.size() == 1 ? 480 : 280, x = Canvas.MARGIN, bottom = top;
        for (int run = 0; run < runs.size(); run++) {
            bottom = panel(canvas, run, frame, x, isStacked && run > 0 ? bottom + GAP : top, room);
            if (!isStacked) x += room + (isWide ? GAP : 16);
        }
        if (times.length > 1) {
            if (!isWide) bottom += GAP + 230;
            curves(canvas, frame, isWide ? x : Canvas.MARGIN, right, isWide ? top : bottom - 230, bottom);
        }
        canvas.text("axis", Canvas.MARGIN, bottom + 22, stride == 1 ? "Each dot is one node."
                : "One node in " + stride + " is drawn; all are counted.");
        return bottom + 26;
    }

    private int panel(Canvas canvas, int run, int frame, int x, int top, int width) {
        canvas.text("who", x, top + 14, SHEET.fit("who", heading(run), width - 80));
        canvas.text("word-end", x + width, top + 14, "at " + clock(frame));
        int y = top + 32, rows = Math.ceilDiv(Math.ceilDiv(nodes, stride), columns), pitch = width / columns;
        for (int look : looks) {
            String words = SHEET.fit("key", name(look), width - 80) + ": " + Plural.number(counts[run][frame][look]);
            new Legend(canvas, x, x + width, y).item(words, 12, () -> dots(canvas, look, 0, -6, 12, 1, _ -> true));
            y += LINE;
        }
        String[] now = runs.get(run).at(times[frame]);
        int drawn = Math.ceilDiv(now.length, stride);
        for (int look : looks) dots(canvas, look, x, y - 4, pitch, drawn, i -> look(now[i * stride]) == look);
        y += rows * pitch + 8;
        int shots = Math.min(SNAPSHOTS, times.length - 1), step = (width + 8) / SNAPSHOTS;
        double small = Math.floor(2.0 * (step - 8) / columns) / 2;
        int base = y + (int) (rows * small) + 16;
        for (int shot = 0; shot < shots; shot++) {
            int f = (shot + 1) * (times.length - 1) / shots, from = x + shot * step;
            String[] then = runs.get(run).at(times[f]);
            for (int look : looks) {
                canvas.dots("tile" + look, from, y, small, columns, drawn, i -> look == INITIAL || look(then[i * stride]) == look);
            }
            canvas.text("axis-mid", from + (int) (columns * small / 2), base, clock(f));
        }
        return shots == 0 ? y : base + 4;
    }

    private void dots(Canvas canvas, int look, int x, int y, int pitch, int count, IntPredicate has) {
        canvas.dots("dot" + look, x, y, pitch, columns, count, has);
        if (look == INITIAL || look == REST) canvas.dots("hole", x, y, pitch, columns, count, has);
    }

    /** A log axis has no zero, so "none" gets a line of its own below 1. */
    private void curves(Canvas canvas, int frame, int from, int to, int top, int bottom) {
        canvas.text("who", from, top + 14, SHEET.fit("who", "Still “" + name(INITIAL) + "”", to - from));
        canvas.text("axis", from, top + 33, "number of nodes, log scale");
        int start = from + 48, width = to - 24 - start, zero = bottom - 24, one = zero - 26, height = one - top - 58;
        long end = times[times.length - 1];
        IntUnaryOperator x = f -> start + (int) (1.0 * width * times[f] / end);
        IntUnaryOperator y = n -> n == 0 ? zero : one - (int) (height * StrictMath.log(n) / StrictMath.log(Math.max(10, nodes)));
        for (int n = 0; n <= Math.max(10, nodes); n = Math.max(1, 10 * n)) {
            canvas.line(n == 0 ? "track" : "grid", start, y.applyAsInt(n), start + width, y.applyAsInt(n));
            canvas.text("axis-end", start - 7, y.applyAsInt(n) + 4, n == 0 ? "none" : Plural.number(n));
        }
        for (long tick : Scale.ticks(0, end, Math.max(times[1], end / 5))) {
            canvas.text("axis-mid", start + (int) (1.0 * width * tick / end), bottom - 4, moment(tick));
        }
        int cursor = x.applyAsInt(frame), last = times.length - 1;
        canvas.line("dashed", cursor, one - height, cursor, zero);
        for (int run = 0; run < runs.size(); run++) {
            int[][] count = counts[run];
            // There and back, because a polygon is closed.
            canvas.polygon("curve" + (runs.size() - 1 - run), IntStream.range(0, 2 * last).map(i -> Math.min(i, 2 * last - i))
                    .flatMap(f -> IntStream.of(x.applyAsInt(f), y.applyAsInt(count[f][INITIAL]))).toArray());
        }
        List<Integer> heights = IntStream.range(0, runs.size()).mapToObj(run -> y.applyAsInt(left(run, frame))).toList();
        for (int run = 0; run < runs.size(); run++) {
            int at = heights.get(run), lowest = Collections.max(heights), base = Math.min(zero - 6, lowest + 16);
            if (run != heights.lastIndexOf(lowest)) base = Math.min(base - 16, at - 6);
            String words = (names.isEmpty() ? "" : SHEET.fit("word", names.get(run), 130) + ": ") + Plural.number(left(run, frame));
            int length = SHEET.width("word", words);
            boolean isAfter = cursor + 8 + length <= to && (base < lowest - 6 || cursor - 8 - length < start);
            canvas.open("t", run == runs.size() - 1 ? "id2" : Canvas.NO_TONE, 0, 0, Map.of());
            canvas.circle("word", cursor, at, 4);
            canvas.haloed("word", isAfter ? cursor + 8 : Math.max(from, cursor - 12 - length), base, words);
            canvas.close();
        }
    }
}
