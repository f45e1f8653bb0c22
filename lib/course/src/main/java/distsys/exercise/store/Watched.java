package distsys.exercise.store;

import distsys.algo.store.Asked;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.NodeId;
import distsys.see.Chart;
import distsys.trace.Plural;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** What clients saw of a made-up store before, during and after a cut, and what is to be said of it. */
final class Watched {

    /** How often the mean outside the cut is exactly the distance, which is not less. */
    private static final double EXACTLY = 0.15;
    private static final Duration CUT = micros(400_400), HEALED = micros(900_600), NEAR = micros(100);
    private static final NodeId CLIENT = new NodeId(3, "n3");

    /** A report lists at most this many requests. */
    private static final int LINES = 40;

    private final Duration cut, healed, far;
    private final List<Asked> all = new ArrayList<>();
    /** Whether single nanoseconds matter, so that a report must show every digit. */
    private boolean isExact;

    private Watched(Draws draws, int length) {
        cut = Duration.ofMillis(1_000 + draws.nextInt(1_000));
        healed = cut.plusMillis(300 + draws.nextInt(1_500));
        far = micros(5_000 + draws.nextInt(195_000));
        boolean isAvailable = draws.chance(0.5);
        // Some responses are fast and some slow, in all proportions: neither one of them nor most of them tell the mean.
        double fast = 0.1 + 0.2 * draws.nextInt(5), fastInCut = 0.1 + 0.2 * draws.nextInt(5);
        long end = healed.plus(cut).toMillis();
        for (int i = 0; i < length; i++) {
            Duration at = micros(1_000 * (end * i / length) + 1 + draws.nextInt(900));
            Duration took = took(draws, draws.chance(isIn(at) ? fastInCut : fast));
            boolean isSwallowed = at.compareTo(cut) < 0 && at.plus(took).compareTo(cut) >= 0;
            all.add(new Asked(CLIENT, draws.chance(0.7), at, isSwallowed ? null : took));
        }
        List<Integer> during = IntStream.range(0, length).filter(i -> isIn(all.get(i).at())).boxed().toList();
        if (!isAvailable && !during.isEmpty()) {
            silence(during.get(draws.nextInt(during.size())));
            if (draws.chance(0.5)) for (int i : during) if (draws.chance(0.4)) silence(i);
        }
        if (draws.chance(EXACTLY)) meet();
    }

    /** An available, quick store, and these requests on top. Neither end of the cut is a whole millisecond. */
    private Watched(List<Asked> more) {
        cut = CUT;
        healed = HEALED;
        far = Duration.ofMillis(100);
        all.add(new Asked(CLIENT, true, Duration.ofMillis(100), Duration.ofMillis(40)));
        all.addAll(more);
        all.add(new Asked(CLIENT, false, Duration.ofMillis(950), Duration.ofMillis(30)));
    }

    /** Exactly these requests, of which at least one outside the cut has a response. */
    Watched(Duration cut, Duration healed, Duration far, List<Asked> requests) {
        this.cut = cut;
        this.healed = healed;
        this.far = far;
        all.addAll(requests);
        isExact = true;
    }

    /** No request during the cut, or a single one near an end of it that decides the result. Exactly at healed, no points are at stake. */
    static List<Watched> edges() {
        var edges = new ArrayList<Watched>();
        edges.add(new Watched(List.of()));
        for (Duration at : List.of(CUT.minus(NEAR), CUT, HEALED.minus(NEAR), HEALED.plus(NEAR))) {
            edges.add(new Watched(List.of(new Asked(CLIENT, true, at, null))));
            edges.add(new Watched(List.of(new Asked(CLIENT, true, at, Duration.ofMillis(700)))));
        }
        return edges;
    }

    /** One request, sent exactly at healed, decides the result. Only stages ask this. {@code took} is null for no response. */
    static Watched atHealing(Duration took) {
        return new Watched(List.of(new Asked(CLIENT, true, HEALED, took)));
    }

    /** A PC/EC store with few enough requests to judge by eye. */
    static Watched example() {
        var requests = new ArrayList<Asked>();
        for (Integer took : new Integer[] {140, 60, 170, 130, 150, null, 40, null, 160, 50, 180, 150}) {
            Duration at = Duration.ofMillis(125 + 250L * requests.size());
            requests.add(new Asked(CLIENT, true, at, took == null ? null : Duration.ofMillis(took)));
        }
        return new Watched(Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofMillis(100), requests);
    }

    static Watched of(Trial<?> trial, long purpose) {
        return new Watched(trial.draws(purpose), trial.length());
    }

    private Duration took(Draws draws, boolean isFast) {
        long least = isFast ? 5 : 105, most = isFast ? 95 : 400;
        return micros(far.toNanos() / 100_000 * (least + draws.nextInt((int) (most - least))));
    }

    private static Duration micros(long micros) {
        return Duration.ofNanos(1_000 * micros);
    }

    private void silence(int i) {
        Asked a = all.get(i);
        all.set(i, new Asked(a.client(), a.read(), a.at(), null));
    }

    /** Changes the last response, if it came after the cut, so that the mean is the distance. */
    private void meet() {
        Asked last = all.getLast();
        long others = answered().stream().filter(a -> a != last).mapToLong(a -> a.took().toNanos()).sum();
        long left = far.toNanos() * answered().size() - others;
        if (last.at().compareTo(healed) < 0 || left <= 0) return;
        all.set(all.size() - 1, new Asked(last.client(), last.read(), last.at(), Duration.ofNanos(left)));
    }

    private boolean isIn(Duration at) {
        return at.compareTo(cut) >= 0 && at.compareTo(healed) < 0;
    }

    /** The requests outside the cut that have a response. */
    private List<Asked> answered() {
        return all.stream().filter(a -> !isIn(a.at()) && a.took() != null).toList();
    }

    Duration cut() {
        return cut;
    }

    Duration healed() {
        return healed;
    }

    Duration far() {
        return far;
    }

    /** A copy that an answer may sort or filter in place. */
    List<Asked> all() {
        return new ArrayList<>(all);
    }

    boolean isAvailable() {
        return all.stream().noneMatch(a -> isIn(a.at()) && a.took() == null);
    }

    boolean isQuick() {
        return total() < far.toNanos() * answered().size();
    }

    private long total() {
        return answered().stream().mapToLong(a -> a.took().toNanos()).sum();
    }

    /** What the responses outside the cut took on average. */
    Duration mean() {
        return Duration.ofNanos(total() / answered().size());
    }

    /** The facts that decide between PA and PC, for the table of calls. */
    String availability() {
        List<Asked> during = all.stream().filter(a -> isIn(a.at())).toList();
        List<Asked> open = during.stream().filter(a -> a.took() == null).toList();
        String facts = "Sent during the partition, from " + text(cut) + " to " + text(healed) + ": "
                + Plural.of(during.size(), "request") + ", " + open.size() + " unanswered.";
        if (open.isEmpty()) return facts + " Unanswered outside it: " + unansweredOutside() + ".";
        Asked first = open.getFirst();
        return facts + " The " + (first.read() ? "read" : "write") + " sent at " + text(first.at()) + " got no response.";
    }

    /** The same for EL and EC. */
    String latency() {
        return "Outside the partition, " + Plural.of(answered().size(), "answered request") + " took " + text(mean())
                + " on average, which is " + (isQuick() ? "" : "not ") + "less than far, " + text(far) + ". Not counted: "
                + all.stream().filter(a -> isIn(a.at())).count() + " during the partition, and " + unansweredOutside()
                + " unanswered outside it.";
    }

    private long unansweredOutside() {
        return all.stream().filter(a -> !isIn(a.at()) && a.took() == null).count();
    }

    /** The requests of one part of the run, a line for each. */
    String lines(boolean during) {
        List<Asked> part = all.stream().filter(a -> during == isIn(a.at())).toList();
        var lines = new StringBuilder();
        for (int i = 0; i < part.size(); i++) {
            Asked a = part.get(i);
            if (i >= LINES && !(during && a.took() == null)) continue;
            lines.append('\n').append(text(a.at())).append(": ").append(a.took() == null ? "no response" : "took " + text(a.took()));
        }
        if (part.size() > LINES) lines.append("\n… ").append(Plural.of(part.size(), "request")).append(" in all");
        return lines.isEmpty() ? "\nnone" : lines.toString();
    }

    String text(Duration time) {
        return isExact ? Times.exact(time.toNanos()) : Times.text(time);
    }

    /** Each request's response time. Those without a response are drawn at zero. */
    Chart picture(String title) {
        Chart chart = Chart.of(title).subtitle("outside the partition, responses took " + text(mean()) + " on average")
                .x("sent at (ms)").y("response time (ms)").xFrom(0).xTo(millis(healed.plus(cut))).yFrom(0)
                .mark(millis(cut), "cut").mark(millis(healed), "healed");
        plot(chart, "answered", all.stream().filter(a -> a.took() != null).toList());
        plot(chart, "no response (drawn at 0)", all.stream().filter(a -> a.took() == null).toList());
        return chart.line("far", new double[] {0, millis(healed.plus(cut))}, new double[] {millis(far), millis(far)});
    }

    private static void plot(Chart chart, String name, List<Asked> requests) {
        if (requests.isEmpty()) return;
        chart.points(name, requests.stream().mapToDouble(a -> millis(a.at())).toArray(),
                requests.stream().mapToDouble(a -> a.took() == null ? 0 : millis(a.took())).toArray());
    }

    private static double millis(Duration time) {
        return time.toNanos() / 1e6;
    }
}
