package distsys.stores;

import distsys.judge.check.Verdict;
import distsys.judge.check.map.ModelMap;
import distsys.judge.check.txn.Model;
import distsys.see.Grid;
import distsys.see.Grid.Cell;
import distsys.see.Shown;
import distsys.trace.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * What each store keeps, what it costs, and what a cut does to it: computed when it is asked for, some seconds for all. A cell opens the
 * run that proves it.
 */
public final class StoreTable {

    /** The last three show what is rare: of the first 400 runs each is the first in which a promise breaks that seems to be kept. */
    private static final List<Integer> SEEDS = List.of(11, 12, 13, 14, 15, 22, 40, 132);

    private static final List<Model> STEPS = List.of(Model.LINEARIZABLE, Model.SEQUENTIAL, Model.CAUSAL, Model.MONOTONIC_READS,
            Model.READ_YOUR_WRITES);
    private static final List<Model> TRANSACTIONS =
            List.of(Model.SERIALIZABLE, Model.SNAPSHOT_ISOLATION, Model.MONOTONIC_ATOMIC_VIEW);

    private StoreTable() {}

    /** The table of these stores; of all, if none is named. */
    public static Shown of(Store... stores) {
        Store[] wanted = stores.length == 0 ? Store.values() : stores;
        var heads = new ArrayList<>(List.of("reads when partitioned", "writes when partitioned", "read (ms)", "write (ms)"));
        for (Model m : STEPS) heads.add(m.title().toLowerCase(Locale.ROOT));
        for (Model m : TRANSACTIONS) heads.add(m.title().toLowerCase(Locale.ROOT));
        Grid table = Grid.of(wanted.length + " stores, and what their clients saw", "three regions, 10 ms apart; " + SEEDS.size()
                + " runs of each, in which region 1 is cut off for 400 ms: how many of its client's requests are answered then? "
                + "✓ all runs satisfy it; ✗ this many violate it, and a click "
                + "shows the first. Times are with the regions in one place, and 20 ms apart").heads("store, lesson", heads);
        List<List<Cell>> rows = Arrays.stream(wanted).parallel().map(StoreTable::row).toList();
        for (int i = 0; i < wanted.length; i++) table = table.row(wanted[i].title() + ", " + wanted[i].lesson(), rows.get(i));
        return table;
    }

    private static List<Cell> row(Store store) {
        var cells = new ArrayList<Cell>();
        List<Watch> steps = SEEDS.stream()
                .map(seed -> Watch.of(store, 10, true, false, Watch.MANY, seed)).toList();
        for (boolean reads : new boolean[] {true, false}) {
            int answered = 0, all = 0;
            for (Watch watch : steps) {
                int[] cut = watch.duringCut(reads);
                answered += cut[0];
                all += cut[1];
            }
            cells.add(Cell.of(all == 0 ? "–" : 100 * answered / all + " %"));
        }
        Watch near = Watch.of(store, 0, false, false, 60, 1), far = Watch.of(store, 20, false, false, 60, 1);
        for (boolean reads : new boolean[] {true, false}) cells.add(Cell.of(times(near.waited(reads), far.waited(reads))));
        cells.addAll(judged(store, steps, STEPS, ""));
        if (!store.hasTransactions()) {
            for (Model _ : TRANSACTIONS) cells.add(Cell.of("–"));
            return cells;
        }
        List<Watch> whole = SEEDS.stream().map(seed -> Watch.of(store, 10, true, true, 20, seed)).toList();
        cells.addAll(judged(store, whole, TRANSACTIONS, ", with transactions"));
        return cells;
    }

    private static String times(double near, double far) {
        String one = String.format(Locale.ROOT, "%.0f", near), other = String.format(Locale.ROOT, "%.0f", far);
        return one.equals(other) ? one : one + "–" + other;
    }

    private static List<Cell> judged(Store store, List<Watch> watches, List<Model> models, String how) {
        List<ModelMap> maps = watches.stream().map(watch -> ModelMap.of(watch.history(), models)).toList();
        var cells = new ArrayList<Cell>();
        for (Model model : models) {
            List<Integer> broken = IntStream.range(0, maps.size()).filter(i -> maps.get(i).verdict(model) == Verdict.FAIL).boxed().toList();
            if (broken.isEmpty()) {
                boolean isChecked = maps.stream().allMatch(map -> map.verdict(model) == Verdict.PASS);
                cells.add(isChecked ? Cell.kept("✓", "All of these runs" + how + " satisfy it.") : Cell.of("unknown"));
                continue;
            }
            ModelMap first = maps.get(broken.getFirst());
            ModelMap.Mark mark = first.mark(model);
            int seed = SEEDS.get(broken.getFirst());
            var lines = new ArrayList<>(List.of(store.title() + ", seed " + seed + how + ": " + mark.why()));
            for (int index : mark.involved()) lines.add(line(first.history().operations().get(index)));
            if (how.isEmpty()) lines.add("The run: Watch.of(Store." + store.name() + ", " + seed + ").run().spaceTime()");
            cells.add(Cell.broken("✗ " + broken.size(), String.join("\n", lines)));
        }
        return cells;
    }

    private static String line(Operation o) {
        return o.process() + ": " + o.f() + " " + o.input() + (o.isOk() ? " → " + o.output() : " → ?");
    }
}
