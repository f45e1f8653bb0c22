package distsys.exercise.crdt;

import distsys.exercise.ChosenCards;
import distsys.judge.grade.Trial;
import distsys.run.Outcome;
import distsys.see.text.Value;
import distsys.see.view.Description;
import distsys.trace.Trace;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The cards of the global counter. A card can show only fields, and no field holds the sum, so it is added to the trace as one. */
final class CounterCards {

    /** No field of an answer can have this name. */
    private static final String SUM = "value()";
    private static final Pattern TOTAL = Pattern.compile("sum=(-?\\d+)\\)");

    static final Description VIEW = ChosenCards.of("{counter?server}", ChosenCards.row("sum", "{" + SUM + "}"),
            ChosenCards.row("added", "{counter.added.totals}"), ChosenCards.row("taken", "{counter.taken.totals}"));

    private CounterCards() {}

    /** The run as a learner sees it. It has sums only if the answer keeps a PnCounter in {@code counter}, as the stub does. */
    static Trace readable(Trace run) {
        Trace trace = DelegateStory.withoutInternals(run);
        var changes = new TreeMap<>(trace.changes());
        changes.replaceAll((_, fields) -> withSum(fields));
        return new Trace(trace.settings(), trace.nodes(), trace.events(), changes, trace.clocks(), trace.digest(), trace.total());
    }

    /** Makes this the run to watch after a pass. Call it after the trial's last simulation. */
    static void show(Trial<?> trial, Trace run) {
        if (!trial.isIllustrated()) return;
        trial.showLast();
        trial.judged(new Outcome<>(readable(run), List.of(), Outcome.Ending.TIME, null, 0, 0, 0, 0, Map.of(), run.end()));
    }

    private static Map<String, String> withSum(Map<String, String> fields) {
        String counter = fields.getOrDefault("counter", "");
        if (!counter.startsWith("PnCounter(added=GCounter(totals=[")) return fields;
        List<Value.Part> halves = Value.of(counter).parts();
        if (halves.size() != 2) return fields;
        var all = new LinkedHashMap<String, String>();
        all.put(SUM, Long.toString(sum(halves.getFirst()) - sum(halves.getLast())));
        all.putAll(fields);
        return all;
    }

    private static long sum(Value.Part half) {
        return TOTAL.matcher(half.value().text()).results().mapToLong(total -> Long.parseLong(total.group(1))).sum();
    }
}
