package distsys.figures;

import distsys.algo.consistency.Story;
import distsys.judge.check.Verdict;
import distsys.judge.check.drawing.Linearization;
import distsys.judge.check.map.ModelMap;
import distsys.judge.check.txn.Model;
import distsys.judge.check.txn.Transaction;
import distsys.see.canvas.Tone;
import distsys.see.interactive.Setting;
import distsys.see.interactive.TimeBars;
import distsys.see.interactive.TimeBars.Bar;
import distsys.see.interactive.TimeBars.Dot;
import distsys.see.interactive.TimeBars.Link;
import distsys.see.interactive.TimeBars.Outcome;
import distsys.see.scene.Caption;
import distsys.trace.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The picture of "Consistency models" in which the reader drags two reads around a write. */
public final class RegisterBars {

    private static final String COPY = "one copy";
    private static final int LENGTH = 20, READ = 4;
    /** In units. The inset keeps a bar clear of one that begins where it ends. */
    private static final double INSET = 0.12, POINTS_APART = 0.15;

    private record Call(String client, boolean isWrite, int gate, int from, int to) {

        String words() {
            return (isWrite ? "write " : "read ") + gate;
        }

        Tone tone() {
            return gate == 12 ? Tone.ID1 : Tone.ID2;
        }
    }

    private static final Call FIRST = new Call("Ann", true, 12, 0, 4);
    private static final Call SECOND = new Call("Ann", true, 31, 9, 15);

    private RegisterBars() {}

    /** The checker judges each position of the two reads. */
    public static TimeBars dragTheReads() {
        return TimeBars.of(List.of("Ann", "Bob", "Eve", COPY), LENGTH, RegisterBars::outcome)
                .handle("Bob’s read", 5, 16, 7).handle("Eve’s read", 5, 16, 13)
                .choice("Bob gets", "12", "31").choice("Eve gets", List.of("12", "31"), "31")
                .title("Could a single copy have done this?")
                .subtitle("A bar lasts from call to return. Drag the two reads, "
                        + "or change what they return.");
    }

    private static Call read(String client, Setting setting) {
        int from = setting.value(client + "’s read");
        return new Call(client, false, Integer.parseInt(setting.choice(client + " gets")), from,
                from + READ);
    }

    /** @param calls in the order in which they begin */
    private static History history(List<Call> calls) {
        record Line(double time, String text) {}
        return Story.of(calls.stream().flatMap(call -> Stream.of(
                        new Line(call.from(), "%s: %s gate %d ...".formatted(call.client(),
                                call.isWrite() ? "write" : "read", call.gate())),
                        new Line(call.to() - INSET, call.client() + ": returns")))
                .sorted(Comparator.comparingDouble(Line::time)).map(Line::text)
                .collect(Collectors.joining("\n")));
    }

    private static Outcome outcome(Setting setting) {
        List<Call> calls = Stream.of(FIRST, SECOND, read("Bob", setting), read("Eve", setting))
                .sorted(Comparator.comparingInt(Call::from)).toList();
        var bars = new ArrayList<Bar>();
        for (Call call : calls) {
            bars.add(new Bar(call.client(), call.from() + INSET, call.to() - INSET, call.words(),
                    call.tone(), call.isWrite() ? "" : call.client() + "’s read"));
        }
        History history = history(calls);
        Verdict verdict = ModelMap.of(history, List.of(Model.LINEARIZABLE))
                .verdict(Model.LINEARIZABLE);
        if (verdict == Verdict.PASS) {
            List<Transaction> all = Transaction.of(history);
            return explained(bars, Linearization.of(history, all).stream()
                    .map(one -> calls.get(all.indexOf(one))).toList());
        }
        bars.add(new Bar(COPY, 0, LENGTH, "no instant for the change to 31", Tone.HARM));
        return new Outcome(Caption.bad("Not linearizable.", reason(calls)), bars, List.of(),
                List.of());
    }

    /** Puts each point midway between the earliest and the latest instant that the order allows. */
    private static double[] points(List<Call> order) {
        double[] points = new double[order.size()];
        double earliest = 0;
        for (int i = 0; i < points.length; i++) {
            earliest = Math.max(earliest + POINTS_APART, order.get(i).from() + 2 * INSET);
            points[i] = earliest / 2;
        }
        double latest = LENGTH;
        for (int i = points.length - 1; i >= 0; i--) {
            latest = Math.min(latest - POINTS_APART, order.get(i).to() - 2 * INSET);
            points[i] += latest / 2;
        }
        return points;
    }

    private static Outcome explained(List<Bar> bars, List<Call> order) {
        double[] points = points(order);
        var dots = new ArrayList<Dot>();
        var links = new ArrayList<Link>();
        for (int i = 0; i < points.length; i++) {
            Call call = order.get(i);
            dots.add(new Dot(call.client(), points[i], "", call.tone()));
            links.add(new Link(call.client(), points[i], COPY, points[i], "", call.tone()));
        }
        double change = points[order.indexOf(SECOND)];
        bars.add(new Bar(COPY, points[0], change, "holds 12", FIRST.tone()));
        bars.add(new Bar(COPY, change, LENGTH, "holds 31", SECOND.tone()));
        String sequence = order.stream().map(Call::words).collect(Collectors.joining(", "));
        return new Outcome(Caption.good("Linearizable.",
                "Each operation can take effect at its dot: " + sequence + "."), bars, dots, links);
    }

    /** Names an operation that needs the change to be early, and one that needs it to be late. */
    private static String reason(List<Call> calls) {
        Call early = calls.stream().filter(call -> call.gate() == 31)
                .min(Comparator.comparingInt(Call::to)).orElseThrow();
        Call late = calls.stream().filter(call -> call == SECOND || call.gate() == 12)
                .max(Comparator.comparingInt(Call::from)).orElseThrow();
        if (late == SECOND) return early.client() + " gets 31 before Ann has begun to write it.";
        return "%s gets 12, although %s returned before that read began.".formatted(late.client(),
                early.isWrite() ? "Ann’s write of 31" : early.client() + "’s read of 31");
    }
}
