package distsys.figures;

import static distsys.Lab.seconds;

import distsys.Cluster;
import distsys.Run;
import distsys.algo.swim.Status;
import distsys.algo.swim.Swim;
import distsys.run.Fault;
import distsys.see.canvas.Tone;
import distsys.see.interactive.TimeBars;
import distsys.see.interactive.TimeBars.Bar;
import distsys.see.interactive.TimeBars.Dot;
import distsys.see.interactive.TimeBars.Link;
import distsys.see.interactive.TimeBars.Outcome;
import distsys.see.scene.Caption;
import distsys.trace.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The picture of "SWIM" in which the reader drags the end of n3's pause past a deadline. */
public final class SuspicionBars {

    private static final String PAUSE = "pause", TIMER = "timer", HANDLE = "end of n3’s pause";
    /** With more nodes, the deadline would lie beyond the picture. */
    private static final int SLEEPER = 3, MOST_NODES = 8;
    /** In seconds. A bar that is shorter than {@code ROOMY} has no room for words on a phone. */
    private static final int BEGIN = 2, LENGTH = 15;
    private static final double ROOMY = 2.8;
    private static final Pattern ABOUT_N3 =
            Pattern.compile("n3\\W+Belief\\W+status=(\\w+), incarnation=(\\d+)");

    /** A time, in seconds, in which a node believes one thing about n3. */
    private record Phase(String node, double from, double to, Status status, int incarnation) {

        String words() {
            return status + " " + incarnation;
        }

        Tone tone() {
            return switch (status) {
                case ALIVE -> Tone.DONE;
                case SUSPECT -> Tone.WAIT;
                case DEAD, LEFT -> Tone.HARM;
            };
        }
    }

    private SuspicionBars() {}

    /**
     * Runs these nodes once for each length of the pause.
     *
     * @throws IllegalArgumentException unless there are four to eight
     */
    public static TimeBars dragThePause(Cluster<Swim> nodes) {
        int size = nodes.run(Duration.ZERO).nodes().size();
        if (size <= SLEEPER || size > MOST_NODES) {
            throw new IllegalArgumentException("This picture needs four to eight nodes.");
        }
        var lanes = new ArrayList<>(List.of(PAUSE, "n" + SLEEPER));
        IntStream.range(0, size).filter(i -> i != SLEEPER).forEach(i -> lanes.add("n" + i));
        lanes.add(TIMER);
        Run<Swim> unanswered = paused(nodes, LENGTH);
        Phase first = earliest(phases(unanswered), Status.SUSPECT);
        return TimeBars.of(lanes, LENGTH, setting -> {
                    int end = setting.value(HANDLE);
                    return outcome(phases(paused(nodes, end)), end, first);
                })
                .handle(HANDLE, 5, Math.clamp((int) first.to + 2, 12, LENGTH - 1), 8)
                .axis("time (s)", 3)
                .title("Can n3 refute the suspicion before the deadline?")
                .subtitle("Each node’s bar shows what it believes about n3: a status and an "
                        + "incarnation number. Drag the end of the pause.");
    }

    private static Run<Swim> paused(Cluster<Swim> nodes, int end) {
        return nodes.fault(new Fault.Pause(seconds(BEGIN), seconds(end), SLEEPER))
                .run(seconds(LENGTH));
    }

    private static double inSeconds(Duration time) {
        return time.toNanos() / 1e9;
    }

    /** Node by node, so the last one is n3's final word about itself. */
    private static List<Phase> phases(Run<Swim> run) {
        var phases = new ArrayList<Phase>();
        var spans = run.spans("incarnation", "beliefs").stream()
                .sorted(Comparator.comparingInt(span -> span.node().index())).toList();
        for (Span span : spans) {
            Phase next = phase(span);
            Phase last = phases.isEmpty() ? null : phases.getLast();
            if (last != null && last.node.equals(next.node) && last.words().equals(next.words())) {
                phases.removeLast();
                next = new Phase(next.node, last.from, next.to, next.status, next.incarnation);
            }
            phases.add(next);
        }
        return phases;
    }

    /** A node with no entry for n3 believes "alive, 0", and n3 always considers itself alive. */
    private static Phase phase(Span span) {
        var entry = ABOUT_N3.matcher(String.valueOf(span.get("beliefs")));
        boolean hasEntry = entry.find();
        String own = span.node().index() == SLEEPER ? span.get("incarnation") : "0";
        return new Phase(span.node().name(), inSeconds(span.from()), inSeconds(span.to()),
                hasEntry ? Status.valueOf(entry.group(1)) : Status.ALIVE,
                Integer.parseInt(hasEntry ? entry.group(2) : own));
    }

    /** Null if no node ever believes it. */
    private static Phase earliest(List<Phase> phases, Status status) {
        return phases.stream().filter(phase -> phase.status == status)
                .min(Comparator.comparingDouble(Phase::from)).orElse(null);
    }

    /** @param first the earliest suspicion when n3 never answers, so it ends at the deadline */
    private static Outcome outcome(List<Phase> phases, int end, Phase first) {
        var bars = new ArrayList<Bar>();
        var dots = new ArrayList<Dot>();
        bars.add(new Bar(PAUSE, BEGIN, end, "n3 is frozen", Tone.FAULT, HANDLE));
        for (Phase phase : phases) {
            boolean isRoomy = phase.to - phase.from >= ROOMY;
            bars.add(new Bar(phase.node, phase.from, phase.to, isRoomy ? phase.words() : "",
                    phase.tone()));
            if (isRoomy) continue;
            dots.add(new Dot(phase.node, (phase.from + phase.to) / 2, phase.words(), phase.tone()));
        }
        bars.add(new Bar(TIMER, first.from, first.to,
                "%s waits %.0f s".formatted(first.node, first.to - first.from), Tone.REST));
        dots.add(new Dot(TIMER, first.to, "deadline", Tone.HARM));
        dots.add(new Dot(PAUSE, end, "wakes up", Tone.INK));
        var deadline = new Link(PAUSE, first.to, TIMER, first.to, "", Tone.HARM);
        return new Outcome(caption(phases, end, first), bars, dots, List.of(deadline));
    }

    private static Caption caption(List<Phase> phases, int end, Phase first) {
        String answer = phases.getLast().words();
        Phase death = earliest(phases, Status.DEAD);
        if (death == null) {
            return Caption.good("Refuted in time.", ("n3 wakes up at %d s, hears %s, and answers "
                    + "%s. The higher number wins, before the deadline at %.1f s.")
                    .formatted(end, first.words(), answer, first.to));
        }
        return Caption.bad("Too late.", ("%s’s timer runs out at %.1f s, and it declares n3 dead. "
                + "n3 answers %s at %d s, but here a death is final.")
                .formatted(death.node, death.from, answer, end));
    }
}
