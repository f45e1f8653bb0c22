package distsys.outage;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.outage.Briefing.Fold;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/** The operator's node. It collects the services' reports, and sends them the actions. */
public final class Monitor extends Node<Object> {

    public static final String NAME = "monitor";
    /** How long after a step's end the dashboard is read, and the next action is sent. */
    static final Duration GRACE = Duration.ofMillis(250);

    /** The samples of one line in one slot. */
    record Sample(String panel, String line, double sum, int count, double max) {
        Sample plus(Sample other) {
            return new Sample(panel, line, sum + other.sum, count + other.count, Math.max(max, other.max));
        }

        double value(Fold fold) {
            return switch (fold) {
                case MEAN -> sum / count;
                case MAX -> max;
                case SUM -> sum;
                case PER_SECOND -> sum / Timetable.SLOT;
            };
        }
    }

    /** A line of a node's log. */
    public record Line(long millis, String node, String text) {}

    /** One node's part in a request, from {@code began} to {@code ended} in milliseconds. */
    public record Span(String request, String node, long began, long ended, String text, boolean failed) {}

    /** A period in which a node was running, in milliseconds, and its totals at the end. */
    record Uptime(String node, long from, long to, Map<Counter, Integer> totals) {}

    record Report(int slot, List<Sample> samples, List<Line> lines, List<Span> spans, Uptime uptime) {
        @Override public String toString() {
            return "Report(slot=" + slot + ")";
        }
    }

    private record Due(int step) {}

    /** All that an operator can know. */
    public static final class Records {
        private final Map<String, Map<String, Sample[]>> samples = new HashMap<>();
        private final List<Line> lines = new ArrayList<>();
        private final List<Span> spans = new ArrayList<>();
        private final List<Uptime> uptimes = new ArrayList<>();

        private void add(Report report) {
            for (Sample one : report.samples()) {
                Sample[] slots = samples.computeIfAbsent(one.panel(), _ -> new TreeMap<>())
                        .computeIfAbsent(one.line(), _ -> new Sample[Timetable.END / Timetable.SLOT + 1]);
                slots[report.slot()] = slots[report.slot()] == null ? one : slots[report.slot()].plus(one);
            }
            lines.addAll(report.lines());
            spans.addAll(report.spans());
            uptimes.add(report.uptime());
        }

        List<Uptime> uptimes() {
            return uptimes;
        }

        /** A panel's lines up to this second. Point {@code i} covers slot {@code i + 1}, and is NaN if nothing was reported. */
        public SortedMap<String, double[]> series(String panel, Fold fold, int second) {
            var all = new TreeMap<String, double[]>();
            samples.getOrDefault(panel, Map.of()).forEach((line, slots) -> {
                double[] points = new double[second / Timetable.SLOT];
                for (int i = 0; i < points.length; i++) points[i] = slots[i + 1] == null ? Double.NaN : slots[i + 1].value(fold);
                all.put(line, points);
            });
            return all;
        }

        /** In the order of arrival. */
        public List<Line> lines() {
            return lines;
        }

        /** In the order of arrival. */
        public List<Span> spans() {
            return spans;
        }
    }

    private final transient List<Action> actions;
    private final transient Records records;
    private final transient IntConsumer beforeAction;

    /** {@code beforeAction} is given the step of each action that is about to be sent. */
    Monitor(List<Action> actions, Records records, IntConsumer beforeAction) {
        this.beforeAction = beforeAction;
        this.actions = actions;
        this.records = records;
    }

    @Override protected void start() {
        for (int step = 0; step < actions.size(); step++) {
            // Just after the moment at which the operator saw the dashboard, so that an action never changes what was already seen.
            if (!actions.get(step).equals(Action.WAIT)) after(seconds(Timetable.after(step)).plus(GRACE).plusMillis(1), new Due(step));
        }
    }

    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Report report) records.add(report);
        if (message instanceof Due(int step)) {
            beforeAction.accept(step);
            broadcast(actions.get(step));
        }
    }
}
