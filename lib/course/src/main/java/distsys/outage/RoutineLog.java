package distsys.outage;

import distsys.outage.Monitor.Line;
import distsys.outage.Monitor.Uptime;
import java.util.ArrayList;
import java.util.List;

/**
 * The everyday log lines of one kind of node. They are written after a run, so they cannot change it, and only for the periods in which
 * the node was running and its reports arrived.
 *
 * @param prefix    how the names of these nodes begin
 * @param perSlot   how many lines a node writes per slot, besides its totals
 * @param counters  the totals that it logs at the end of each slot
 * @param templates lines that are true whatever the fault; a {@code #} stands for a number from 2 to 49
 */
public record RoutineLog(String prefix, int perSlot, List<Counter> counters, List<String> templates) {

    private static final List<String> HOST = List.of("INFO metrics scraped in # ms", "INFO ntp: clock offset # µs",
            "INFO log shipper: flushed # kB", "INFO audit: # file checks passed", "INFO removed # temporary files");
    /** Harmless, and on every seed, so that filtering by level still leaves something to judge. */
    private static final List<String> NUISANCES = List.of("WARN metrics: dropped # samples with duplicate labels",
            "WARN ntp: one of four time servers did not respond", "WARN deprecated endpoint /v1/status called by inventory-#",
            "ERROR usage statistics upload failed: 429 from the vendor");
    private static final int LINES_PER_NUISANCE = 16;

    public RoutineLog(String prefix, int perSlot, List<Counter> counters, String... templates) {
        this(prefix, perSlot, counters, List.of(templates));
    }

    /** The lines of all such nodes, unsorted. A longer run of the same shift only adds to them. */
    public List<Line> lines(Site<?> site) {
        var lines = new ArrayList<Line>();
        for (Uptime uptime : site.records().uptimes()) {
            if (uptime.node().startsWith(prefix)) write(uptime, (site.seed() + uptime.node().hashCode()) * 0x9E3779B97F4A7C15L, lines);
        }
        return lines;
    }

    private void write(Uptime uptime, long key, List<Line> lines) {
        var random = Scenario.draws(key + uptime.to() * 0xBF58476D1CE4E5B9L);
        int length = (int) (uptime.to() - uptime.from()), kinds = templates.size() + HOST.size(), first = random.nextInt(kinds);
        for (int i = 0; i < perSlot && length > 0; i++) {
            int kind = (first + i) % kinds;
            String text = kind < templates.size() ? templates.get(kind) : HOST.get(kind - templates.size());
            if (random.nextInt(LINES_PER_NUISANCE) == 0) text = NUISANCES.get(random.nextInt(NUISANCES.size()));
            text = text.replace("#", String.valueOf(2 + random.nextInt(48)));
            lines.add(new Line(uptime.to() - random.nextInt(length), uptime.node(), text));
        }
        if (counters.isEmpty()) return;
        var history = Scenario.draws(key);
        var text = new StringBuilder("INFO totals this month:");
        for (Counter counter : counters) {
            text.append(counter.label).append(3 + history.nextInt(60) + uptime.totals().getOrDefault(counter, 0)).append(counter.unit);
        }
        lines.add(new Line(uptime.to(), uptime.node(), text.toString()));
    }
}
