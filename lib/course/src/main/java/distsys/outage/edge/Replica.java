package distsys.outage.edge;

import distsys.algo.oncall.EdgeSoftware.Row;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.edge.Variant.Change;
import distsys.outage.edge.Variant.Rollout;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** A replica of the database. It lists the 60 newest bots, except in the test of a repair, where it forgets none. */
final class Replica extends Service {

    static final int COUNT = 3;
    private static final long RESTART = 8_000;

    record Sighting(int fingerprint) {}
    record Query(int round) {}
    record Result(int round, List<Row> rows) {
        @Override public String toString() {
            return "Result(" + rows.size() + " rows)";
        }
    }
    private record Done(NodeId builder, long began, Result result) {}

    private final transient Variant variant;
    private final transient int rank;
    private final transient boolean isVulnerable, isExam;
    private final transient TreeSet<Integer> bots;
    private final List<Change> applied = new ArrayList<>();
    private transient boolean isRolledBack;

    Replica(Site<?> site, Variant variant, int rank) {
        super(site);
        this.variant = variant;
        this.rank = rank;
        isVulnerable = site.mode() != Site.Mode.HEALTHY && !variant.isAttack();
        isExam = site.mode() == Site.Mode.EXAM;
        bots = new TreeSet<>(variant.known());
    }

    static String nameOf(int rank) {
        return "db-" + (rank + 1);
    }

    @Override protected void begin() {
        if (isRolledBack) applied.clear();
        for (Rollout rollout : variant.rollouts()) {
            int place = Math.floorMod(rank - rollout.first(), COUNT);
            long due = 1_000L * (rollout.second() + place * rollout.gap());
            if (place < rollout.reach()) after(ms(Math.max(0, due - time())), rollout.change());
        }
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case Sighting(int fingerprint) -> {
                if (bots.add(fingerprint) && !isExam) bots.removeFirst();
            }
            case Query(int round) -> {
                List<Row> rows = rows();
                after(ms(10 + rows.size() / 4), new Done(from, time(), new Result(round, rows)));
            }
            case Done(NodeId builder, long began, Result result) -> {
                measure("query", name(), time() - began);
                span(Builder.traceOf(result.round()), began, "returned " + result.rows().size() + " rows from "
                        + String.join(", ", result.rows().stream().map(Row::schema).distinct().toList()));
                send(builder, result);
            }
            case Change change when !isRolledBack && !applied.contains(change) -> {
                applied.add(change);
                note(change == Change.GRANTS ? "INFO change 771 applied" : "INFO change 772 applied");
            }
            default -> { }                                  // a change that has been applied or cancelled
        }
    }

    /** New grants let the query see the shards' copies of the table, whereas the import repeats rows in the table itself. */
    private List<Row> rows() {
        Change change = variant.suspect().change();
        int copies = isVulnerable && applied.contains(change) ? variant.copies() : 1;
        var rows = new ArrayList<Row>();
        for (int fingerprint : bots) {
            for (int copy = 0; copy < copies; copy++) {
                rows.add(new Row(change == Change.GRANTS && copy > 0 ? "shard-" + copy : "main", fingerprint));
            }
        }
        return List.copyOf(rows);
    }

    @Override protected void obey(Action action) {
        if (action.is("rollback", "database")) isRolledBack = true;
        if (action.is("restart", "database")) reboot(RESTART);
    }
}
