package distsys.judge.check.drawing;

import distsys.judge.check.Verdict;
import distsys.judge.check.map.ModelMap;
import distsys.judge.check.txn.Found;
import distsys.judge.check.txn.Isolation;
import distsys.judge.check.txn.MicroOp;
import distsys.judge.check.txn.Model;
import distsys.judge.check.txn.Transaction;
import distsys.see.Shown;
import distsys.see.Timeline;
import distsys.see.canvas.PixelCanvas;
import distsys.see.canvas.Sheet;
import distsys.see.graph.Precedences;
import distsys.trace.ClientCalls;
import distsys.trace.History;
import distsys.trace.Operation;
import distsys.trace.Plural;
import distsys.trace.Times;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/** Draws a history with its verdicts, for exercises and for the {@code HistoryPicture} that cells use. */
public final class HistoryDrawing implements Shown {

    private static final int MOST_BARS = 10, MOST_BOXES = 6;

    private final History history;
    private final List<Transaction> transactions;
    private final boolean isGraph, isLinearizable;
    private final String verdicts, title;
    private final ModelMap.Mark violation;

    private HistoryDrawing(History history, boolean isGraph, boolean isLinearizable, String verdicts, String title,
            ModelMap.Mark violation) {
        this.history = history;
        this.transactions = Transaction.of(history);
        this.isGraph = isGraph;
        this.isLinearizable = isLinearizable;
        this.verdicts = verdicts;
        this.title = title;
        this.violation = violation;
    }

    /** A dependency graph or else a timeline, which highlights what violates the first violated model. */
    public static HistoryDrawing of(History history, boolean isGraph, Model... models) {
        var verdicts = new ArrayList<String>();
        ModelMap map = models.length == 0 ? null : ModelMap.of(history, List.of(models));
        ModelMap.Mark violation = null;
        for (Model model : models) {
            Verdict verdict = map.verdict(model);
            verdicts.add(model.title() + ": " + switch (verdict) {
                case PASS -> "yes";
                case FAIL -> "no";
                case UNKNOWN -> ClientCalls.doubt(history).isEmpty() ? "not checked" : "cannot tell";
            });
            if (verdict == Verdict.FAIL && violation == null) violation = map.mark(model);
        }
        if (isGraph && models.length == 0) {
            map = ModelMap.of(history);
            if (map.verdict(Model.SERIALIZABLE) == Verdict.FAIL) violation = map.mark(Model.SERIALIZABLE);
        }
        boolean isLinearizable = List.of(models).contains(Model.LINEARIZABLE) && map.verdict(Model.LINEARIZABLE) == Verdict.PASS;
        return new HistoryDrawing(history, isGraph, isLinearizable, String.join(" · ", verdicts), null, violation);
    }

    /** The same picture under this title. The verdicts move to the line below it. */
    public HistoryDrawing title(String words) {
        return new HistoryDrawing(history, isGraph, isLinearizable, verdicts, Objects.requireNonNull(words), violation);
    }

    private boolean isInvolved(Transaction transaction) {
        return violation != null && violation.involved().contains(transaction.index());
    }

    private List<Transaction> drawn() {
        int most = isGraph ? MOST_BOXES : MOST_BARS;
        if (transactions.size() <= most) return transactions;
        return violation == null ? transactions.subList(0, most) : transactions.stream().filter(this::isInvolved).toList();
    }

    private String heading() {
        if (title != null) return title;
        if (!verdicts.isEmpty()) return verdicts;
        return isGraph ? "Which transaction must come before which?" : "What the clients did, and what they saw";
    }

    private String subtitle() {
        String all = Plural.of(transactions.size(), isGraph ? "transaction" : "operation");
        int shown = drawn().size();
        String part = shown == transactions.size() ? all : violation == null ? "the first " + shown + " of " + all
                : "the " + shown + " of " + all + " that show the violation";
        String marked = violation == null ? "" : "; highlighted: what violates " + violation.from().title().toLowerCase(Locale.ROOT)
                .replace("pram", "PRAM").replaceFirst("^(sequential|causal)$", "$1 consistency").replace("izable", "izability");
        return (title == null || verdicts.isEmpty() ? "" : verdicts + " · ") + part + (shown == transactions.size() ? marked : "");
    }

    private static List<String> steps(Transaction transaction) {
        return transaction.ops().stream().map(step -> switch (step) {
            case MicroOp.Write(Object key, Object value) -> "write " + key + "=" + value;
            case MicroOp.Append(Object key, Object value) -> "append " + value + " to " + key;
            case MicroOp.Read(Object key, Object value) ->
                    "read " + key + (transaction.isOk() ? "→" + Objects.requireNonNullElse(value, "nothing") : "");
        }).toList();
    }

    private static String outcome(Transaction transaction) {
        return transaction.outcome() == Operation.Outcome.FAIL ? " (aborted)" : "";
    }

    private static boolean reads(Transaction transaction) {
        return transaction.isOk() && transaction.ops().stream().anyMatch(MicroOp.Read.class::isInstance);
    }

    private Timeline timeline() {
        var bars = new ArrayList<Timeline.Bar>();
        // A write is never wrong by itself, so the reads get the blame if any are involved.
        boolean blamesReads = transactions.stream().anyMatch(transaction -> isInvolved(transaction) && reads(transaction));
        for (Transaction transaction : drawn()) {
            Operation operation = history.get(transaction.index());
            boolean open = operation.end() == Operation.NEVER, timed = operation.calledAt() != Operation.NO_TIME;
            bars.add(new Timeline.Bar(operation.process(), String.join(", ", steps(transaction)) + outcome(transaction), operation.called(),
                    open ? Timeline.OPEN : operation.end(), timed ? Times.text(operation.calledAt()) : "" + (operation.called() + 1),
                    open ? "" : timed ? Times.text(operation.returnedAt()) : "" + (operation.end() + 1),
                    isInvolved(transaction) && (reads(transaction) || !blamesReads)));
        }
        Timeline timeline = Timeline.of(heading(), subtitle(), bars);
        if (!isLinearizable || bars.size() < transactions.size()) return timeline;
        return timeline.points(Linearization.of(history, transactions).stream().map(t -> bars.get(transactions.indexOf(t))).toList());
    }

    private Precedences graph() {
        List<Found.Step> cycle = violation == null ? List.of() : violation.cycle();
        // The cycle's transactions come first and in its order, so that it runs around the ring.
        var order = new LinkedHashSet<Integer>();
        cycle.forEach(step -> order.add(step.from()));
        drawn().forEach(transaction -> order.add(transaction.index()));
        List<Integer> places = List.copyOf(order);
        var between = new LinkedHashMap<List<Integer>, List<Found.Step>>();
        var all = new ArrayList<>(cycle);
        all.addAll(Isolation.of(transactions).dependencies(order));
        for (Found.Step step : all) {
            var pair = List.of(places.indexOf(step.from()), places.indexOf(step.to()));
            List<Found.Step> parallel = between.computeIfAbsent(pair, _ -> new ArrayList<>());
            // An arrow of the cycle names only the dependency that puts it there, because that decides the anomaly's name.
            if (parallel.isEmpty() || !cycle.contains(parallel.getFirst())) parallel.add(step);
        }
        var arrows = new ArrayList<Precedences.Arrow>();
        between.forEach((pair, steps) -> {
            Found.Step first = steps.getFirst();
            // The checker reports a lost update without its cycle, which is the two arrows between the culprits.
            boolean isOnCycle = cycle.contains(first) || cycle.isEmpty() && between.containsKey(pair.reversed())
                    && isInvolved(transactions.get(first.from())) && isInvolved(transactions.get(first.to()));
            arrows.add(new Precedences.Arrow(pair.getFirst(), pair.getLast(),
                    steps.stream().map(HistoryDrawing::label).distinct().collect(Collectors.joining(", ")),
                    steps.stream().map(Found.Step::reason).distinct().collect(Collectors.joining("; ")), isOnCycle));
        });
        return new Precedences(heading(), subtitle(), places.stream().map(transactions::get)
                .map(t -> new Precedences.Box(t.name() + " (" + t.process() + ")" + outcome(t), steps(t), isInvolved(t))).toList(), arrows);
    }

    private static String label(Found.Step step) {
        return step.because().word() + (step.key() == null ? "" : "(" + step.key() + ")");
    }

    @Override public String text() {
        return isGraph ? graph().text() : timeline().text();
    }

    @Override public String html() {
        return isGraph ? graph().html() : timeline().html();
    }

    @Override public byte[] png() {
        return isGraph ? PixelCanvas.png(Sheet.GRAPH, graph()::draw) : timeline().png();
    }

    @Override public String toString() {
        return text();
    }
}
