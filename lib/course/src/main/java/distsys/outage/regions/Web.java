package distsys.outage.regions;

import distsys.algo.oncall.WebsiteSoftware;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.Timetable;
import java.util.HashMap;
import java.util.Map;

/** Builds each page from several queries to the primary, one batch after another. */
final class Web extends Service {

    private static final long RESTART = 5_000;

    /** Shows an earlier post, unless that is negative, and saves a new one under the page's number. */
    record Load(int page, int queries, int earlier) {}
    record Page(Load load, boolean isSaved, boolean isFound, String status) {}
    /** A batch of a page's queries. The last one also looks up an earlier post, and commits the page's own. */
    record Query(int page, int done, int count, boolean isLast, int earlier) {}
    record Rows(int page, boolean isFound) {}
    record Refused(int page, String reason) {}
    private record Expired(int page) {}

    /** A page whose batch from query {@code done} on is in flight. */
    private record Job(Load load, String server, int batch, int done, long began, long sent) {
        int count() {
            return Math.min(batch, load.queries() - done);
        }

        boolean isLast() {
            return done + count() == load.queries();
        }
    }

    private final transient WebsiteSoftware software;
    private final transient Map<Integer, Job> jobs = new HashMap<>();
    private String primary;

    Web(Site<WebsiteSoftware> site, Variant variant) {
        super(site);
        software = site.software();
        primary = variant.first();
    }

    @Override protected void begin() {
        jobs.clear();
        note("WARN TLS certificate expires in 21 days");
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case Manager.View view -> {
                if (!view.primary().equals(primary)) note("INFO connected to " + view.primary());
                primary = view.primary();
            }
            case Load load -> {
                after(ms(Math.clamp(software.deadline(), 1, 1_000L * Timetable.END)), new Expired(load.page()));
                ask(new Job(load, primary, Math.max(1, software.batch(load.queries())), 0, time(), time()));
            }
            case Rows(int page, boolean isFound) when jobs.containsKey(page) -> {
                Job job = jobs.get(page);
                measure("query", name(), time() - job.sent());
                if (job.isLast()) finish(page, true, isFound, "ok");
                else ask(new Job(job.load(), job.server(), job.batch(), job.done() + job.count(), job.began(), time()));
            }
            case Refused(int page, String reason) when jobs.containsKey(page) -> finish(page, false, true, "error 503: " + reason);
            case Expired(int page) when jobs.containsKey(page) -> finish(page, false, true, "timed out");
            default -> { }                                  // for a page that has been given up
        }
    }

    private void ask(Job job) {
        Load load = job.load();
        jobs.put(load.page(), job);
        send(node(job.server()), new Query(load.page(), job.done(), job.count(), job.isLast(), load.earlier()));
    }

    private void finish(int page, boolean isCommitted, boolean isFound, String status) {
        Job job = jobs.remove(page);
        cancel(new Expired(page));
        int queries = job.load().queries(), done = isCommitted ? queries : job.done();
        String trace = traceOf("users", page);
        if (trace != null) span(trace, job.began(), job.server() + " answered " + done + " of " + queries + " queries");
        send(node("users"), new Page(job.load(), software.reportsSaved(isCommitted), isFound, status));
    }

    @Override protected void obey(Action action) {
        if (action.is("restart", name()) || action.is("rollback", name())) reboot(RESTART);
        // No page ever waits for a worker, so more of them change nothing.
        if (action.is("add-capacity", name())) note("INFO number of workers doubled");
    }
}
