package distsys.see.busy;

import distsys.model.NodeId;
import distsys.see.busy.Requests.Request;
import distsys.see.canvas.Canvas;
import distsys.see.html.Sizes;
import distsys.see.scene.Scene;
import distsys.see.text.Down;
import distsys.see.text.Scale;
import distsys.trace.FaultInterval;
import distsys.trace.Plural;
import distsys.trace.Trace;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Draws one server's queue with the age of each request, or a row for each of several servers. */
public final class QueueScene implements Scene {

    private static final int STEPS = 60, LEFT = Canvas.MARGIN, ROW = 28;

    /** {@code lengths} has the number of waiting requests in each frame. */
    private record Server(String name, List<Request> requests, int[] lengths, List<Down> downs) {}

    private final Trace trace;
    private final List<Server> servers = new ArrayList<>();
    private final List<Down> faults = new ArrayList<>();
    private final ToLongFunction<Request> deadline;
    private final Predicate<Request> retry;
    private final long[] times = new long[STEPS + 1];
    private final long end, longestWait;
    private final int key, most;

    /** Times are in nanoseconds. {@code deadline} and {@code retry} may be null; a negative {@code at} opens at the longest queue. */
    public QueueScene(Trace trace, Map<NodeId, List<Request>> all, long end, ToLongFunction<Request> deadline, Predicate<Request> retry,
                      long at, int scale) {
        this.trace = trace;
        this.end = end;
        this.deadline = deadline;
        this.retry = retry;
        Arrays.setAll(times, f -> end * f / STEPS);
        int chosen = (int) Math.round((double) at * STEPS / end);
        if (at >= 0) times[chosen] = at;
        List<FaultInterval> intervals = trace.faults();
        all.forEach((node, requests) -> servers.add(new Server(node.toString(), requests,
                Arrays.stream(times).mapToInt(t -> count(requests, r -> r.waits(t))).toArray(), Down.of(intervals, end + 1, node))));
        int peak = IntStream.rangeClosed(0, STEPS).boxed().max(Comparator.comparing(this::longest)).orElseThrow();
        key = at >= 0 ? chosen : peak;
        most = Math.max(Math.max(1, scale), longest(peak));
        longestWait = all.values().stream().flatMap(List::stream).mapToLong(r -> Math.min(end, r.begins()) - r.arrives()).max().orElse(0);
        for (FaultInterval fault : intervals) {
            if (!fault.isOutage() && fault.end() != null) faults.add(new Down(fault.begin().time(), fault.end().time(), false));
        }
        servers.forEach(server -> faults.addAll(server.downs()));
    }

    @Override public int frames() {
        return servers.isEmpty() ? 1 : times.length;
    }

    @Override public int keyFrame() {
        return Math.min(key, frames() - 1);
    }

    @Override public String clock(int frame) {
        return rounded(times[frame], 3);
    }

    @Override public String words(int frame) {
        if (longest(frame) == 0) return "No request is waiting";
        Server worst = servers.stream().max(Comparator.comparing(s -> s.lengths()[frame])).orElseThrow();
        int others = servers.stream().mapToInt(s -> s.lengths()[frame]).sum() - longest(frame);
        return Plural.of(longest(frame), "request") + " waiting at " + worst.name()
                + (deadline == null ? "" : ", " + count(waiting(worst, frame), r -> expired(r, times[frame])) + " of them expired")
                + (servers.size() == 1 ? "" : "; " + others + " at the others combined");
    }

    @Override public int draw(Canvas c, int width, int top, int frame) {
        if (!servers.isEmpty()) return servers.size() == 1 ? one(c, Sizes.right(width), top, frame) : many(c, width, top, frame);
        c.text("axis", LEFT, top + 16, "No machine had work; try queues(\"field\").");
        return top + 28;
    }

    private int one(Canvas c, int right, int top, int frame) {
        Server server = servers.getFirst();
        boolean wide = right > Sizes.WIDE;
        long now = times[frame];
        int box = right - (wide ? 224 : 92), tail = LEFT + (wide ? 92 : 0), head = box - 8;
        int each = perMark((head - tail - 8) / 12), pitch = Math.min(26, (head - tail - 8) / Math.ceilDiv(most, each));
        int y = legend(c, right, top, each) + 104, radius = Math.min(8, (pitch - 1) / 2);
        if (wide) c.text("word", LEFT, y + 5, "arrivals");
        if (wide) arrow(c, tail - 8, y);
        c.rectangle("qlane", tail, y - 14, head - tail, 28, 4);
        List<Request> waiting = waiting(server, frame);
        for (int i = 0; i < waiting.size(); i += each) {
            Request r = waiting.get(i);
            int x = head - 4 - pitch / 2 - i / each * pitch, age = 1 + (int) (64.0 * (now - r.arrives()) / Math.max(1, longestWait));
            c.rectangle(expired(r, now) ? "qold" : "qage", x - radius + 1, y - 18 - age, 2 * radius - 2, age, 0);
            mark(c, expired(r, now) ? "qharm" : "qwait", isRetry(r), x, y, radius);
            if (i == 0) c.text("axis-end", head, y - 25 - age, "the oldest has waited " + rounded(now - r.arrives(), 2));
        }
        int late = count(waiting, r -> expired(r, now));
        c.text("word", tail, y + 35, Plural.number(waiting.size()) + " waiting");
        if (late > 0) c.text("qalarm", head, y + 35, Plural.number(late) + (wide ? " expired, but still in the queue" : " expired"));

        List<Request> active = active(server, now);
        boolean wasted = !active.isEmpty() && active.stream().allMatch(r -> expired(r, now));
        c.rectangle(wasted ? "qwasted" : active.isEmpty() ? "qlane" : "qbox", box, y - 42, 92, 84, 10);
        c.text("word-mid", box + 46, y - 21, c.sheet().fit("word-mid", server.name(), 86));
        if (!active.isEmpty()) mark(c, wasted ? "qharm" : "qwork", isRetry(active.getFirst()), box + 46, y, 9);
        c.text("qtick", box + 46, y + 30, wasted ? "wasted work" : status(server, now));
        List<Request> gone = server.requests().stream().filter(r -> r.leaves() <= now).toList();
        int good = count(gone, this::useful), served = count(gone, Request::served);
        int x = wide ? box + 130 : LEFT, dx = wide ? 0 : 112, dy = wide ? 22 : 0, line = wide ? y + (deadline == null ? 5 : -6) : y + 66;
        if (wide) arrow(c, x - 8, y);
        c.text("qyes", x, line, Plural.number(good) + (deadline == null ? " served" : " in time"));
        if (deadline != null) c.text("qno", x + dx, line + dy, Plural.number(served - good) + " too late");
        if (gone.size() > served) c.text("axis", x + 2 * dx, line + 2 * dy, Plural.number(gone.size() - served) + " dropped");
        return history(c, server, right, y + (wide ? 74 : 98), now);
    }

    /** Below a single queue: useful and wasted work if requests expire, and otherwise the length of the queue. */
    private int history(Canvas c, Server server, int right, int top, long now) {
        int left = LEFT + 36, span = right - left - 20, base = top + 104, peak = most;
        for (Down fault : faults) {
            int from = left + x(fault.from(), span), to = left + x(fault.to(), span);
            c.rectangle("qfault", from, top + 10, to - from, 94, 0);
            if (to - from > 30) c.text("qtick", (from + to) / 2, top + 25, to - from > 44 ? "outage" : "fault");
        }
        if (deadline == null) {
            c.text("axis", LEFT, top, "requests waiting, over time");
            area(c, "qage", server.lengths(), most, left, span, base, 72);
        } else {
            List<Long> ticks = Scale.ticks(0, end, 2);
            long step = ticks.size() < 2 ? end : ticks.get(1) / 2;
            int[] all = new int[(int) Math.ceilDiv(end, step)], good = new int[all.length];
            for (Request r : server.requests()) {
                if (r.served() && r.leaves() < end) all[(int) (r.leaves() / step)]++;
                if (useful(r) && r.leaves() < end) good[(int) (r.leaves() / step)]++;
            }
            peak = Math.max(1, Arrays.stream(all).max().orElse(0));
            c.text("axis", LEFT, top, "served per " + trace.moment(step) + ":");
            c.text("qyes", LEFT + 126, top, "✓ useful");
            c.text("qno", LEFT + 200, top, "× wasted");
            for (int i = 0; i < all.length; i++) {
                int x = left + x(i * step, span), w = Math.max(1, left + x((i + 1) * step, span) - x - 2);
                int low = 72 * good[i] / peak, high = 72 * all[i] / peak;
                if (low > 0) c.rectangle("quseful", x, base - low, w, low, 0);
                if (high > low) c.rectangle("qwasted", x, base - high, w, high - low, 0);
                if (low > 11) c.text("qtick", x + w / 2, base - low / 2 + 4, w > 50 ? "useful" : "✓");
                if (high - low > 11) c.text("qtick", x + w / 2, base - (high + low) / 2 + 4, w > 50 ? "wasted" : "×");
            }
        }
        c.text("axis-end", left - 6, base - 67, Integer.toString(peak));
        c.text("axis-end", left - 6, base + 2, "0");
        return axis(c, left, span, top + 10, base, now);
    }

    private int many(Canvas c, int width, int top, int frame) {
        boolean wide = width == Sizes.WIDE;
        int right = Sizes.right(width), box = (wide ? right - 290 : right) - 128, tail = LEFT + 58, room = box - tail - 44;
        int layers = most <= room / 14 ? 1 : 3, pitch = layers == 1 ? 14 : 7;
        int each = perMark(Math.min(room / pitch * layers, 2_000 / servers.size()));
        int first = legend(c, right, top, each) + 28, rows = ROW * servers.size(), second = wide ? first : first + rows + 30;
        int left = wide ? right - 270 : tail, span = right - left - 20;
        long now = times[frame], before = frame == 0 ? -1 : times[frame - 1];
        c.text("axis", LEFT, first - 8, "just arrived");
        c.text("axis-end", box - 10, first - 8, "waiting");
        c.text("axis", box + 6, first - 8, "server");
        c.text("axis", left, second - 8, "each queue over time (0 to " + Plural.number(most) + ")");
        for (int s = 0; s < servers.size(); s++) {
            Server server = servers.get(s);
            int y = first + s * ROW + 12, base = second + s * ROW + 24;
            int arrived = count(server.requests(), r -> r.arrives() > before && r.arrives() <= now);
            c.rectangle("qlane", tail, y - 12, box - tail - 4, 24, 4);
            if (arrived > 0) c.text("axis-end", tail - 30, y + 5, "+" + arrived);
            if (arrived > 0) arrow(c, tail - 4, y);
            List<Request> waiting = waiting(server, frame);
            for (int i = 0; i * each < waiting.size(); i++) {
                Request r = waiting.get(i * each);
                mark(c, expired(r, now) ? "qharm" : "qwait", isRetry(r), box - 13 - i / layers * pitch,
                        y + (i % layers - layers / 2) * pitch, (pitch - 1) / 2);
            }
            if (!waiting.isEmpty()) c.text("word", tail + 4, y + 5, Integer.toString(waiting.size()));
            c.rectangle(active(server, now).isEmpty() ? "qlane" : "qbox", box, y - 12, 128, 24, 6);
            String name = c.sheet().fit("word", server.name(), 54);
            c.text("word", box + 6, y + 5, name);
            c.text("axis-end", box + 123, y + 5, status(server, now));
            if (!wide) c.text("word", LEFT, base - 4, name);
            c.line("grid", left, base, left + span, base);
            area(c, "qwait", server.lengths(), most, left, span, base, 24);
        }
        return axis(c, left, span, second, second + rows, now);
    }

    /** First tries and retries often alternate, so an even stride would show only one of the two. */
    private int perMark(int marks) {
        return Math.ceilDiv(most, marks) | (retry == null ? 0 : 1);
    }

    private int legend(Canvas c, int right, int top, int each) {
        var names = new ArrayList<>(retry == null ? List.of("request") : List.of("first try", "retry"));
        if (deadline != null) names.add("expired");
        int x = LEFT, y = top + 16;
        for (String name : names) {
            mark(c, name.equals("expired") ? "qharm" : "qwait", name.equals("retry"), x + 6, y - 4, 6);
            c.text("axis", x + 17, y, name);
            x += 34 + c.sheet().width("axis", name);
        }
        String note = (servers.size() == 1 ? "bars: time waited" : "") + (servers.size() == 1 && each > 1 ? " · " : "")
                + (each > 1 ? "one mark per " + each + " requests" : "");
        boolean fits = x + c.sheet().width("axis", note) <= right;
        c.text("axis", fits ? x : LEFT, fits ? y : y + 20, note);
        return y + (fits ? 6 : 26);
    }

    private int axis(Canvas c, int left, int span, int top, int base, long now) {
        c.line("grid", left, base, left + span, base);
        List<Long> ticks = Scale.ticks(0, end, 1);
        for (int i = 0; i < ticks.size(); i += span / ticks.size() < 50 ? 2 : 1) {
            c.text("qtick", left + x(ticks.get(i), span), base + 17, Scale.label(ticks.get(i), end));
        }
        c.line("qnow", left + x(now, span), top, left + x(now, span), base + 4);
        return base + 26;
    }

    private void area(Canvas c, String look, int[] values, int peak, int left, int span, int base, int height) {
        var points = IntStream.builder().add(left).add(base);
        for (int f = 0; f <= STEPS; f++) points.add(left + x(times[f], span)).add(base - height * values[f] / peak);
        c.polygon(look, points.add(left + span).add(base).build().toArray());
    }

    private static void mark(Canvas c, String look, boolean square, int x, int y, int r) {
        if (square) c.rectangle(look, x - r, y - r, 2 * r, 2 * r, 0);
        else c.circle(look, x, y, r);
        if (look.equals("qharm")) c.cross("qcross", x, y, r / 2);
    }

    private static void arrow(Canvas c, int tip, int y) {
        c.polygon("solid", tip, y, tip - 8, y - 5, tip - 8, y - 1, tip - 22, y - 1, tip - 22, y + 1, tip - 8, y + 1, tip - 8, y + 5);
    }

    private static String status(Server server, long now) {
        for (Down down : server.downs()) if (down.from() <= now && now < down.to()) return down.paused() ? "paused" : "down";
        int active = active(server, now).size();
        if (active > 0) return "serving " + active;
        // If the trace does not show when service begins, we cannot tell whether the server is idle.
        return server.requests().stream().anyMatch(r -> r.begins() < r.leaves()) ? "idle" : "";
    }

    private static List<Request> active(Server server, long now) {
        return server.requests().stream().filter(r -> r.begins() <= now && now < r.leaves()).toList();
    }

    private List<Request> waiting(Server server, int frame) {
        return server.requests().stream().filter(r -> r.waits(times[frame])).toList();
    }

    private int longest(int frame) {
        return servers.stream().mapToInt(s -> s.lengths()[frame]).max().orElse(0);
    }

    private boolean expired(Request request, long time) {
        return deadline != null && time >= deadline.applyAsLong(request);
    }

    private boolean useful(Request request) {
        return request.served() && !expired(request, request.leaves());
    }

    private boolean isRetry(Request request) {
        return retry != null && retry.test(request);
    }

    private int x(long time, int span) {
        return (int) ((double) span * Math.min(time, end) / end);
    }

    private String rounded(long nanos, int digits) {
        return trace.moment(new BigDecimal(nanos, new MathContext(digits)).longValue());
    }

    private static int count(List<Request> requests, Predicate<Request> test) {
        return (int) requests.stream().filter(test).count();
    }
}
