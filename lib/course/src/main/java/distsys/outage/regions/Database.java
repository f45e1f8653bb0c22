package distsys.outage.regions;

import distsys.algo.oncall.WebsiteSoftware;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Counter;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.regions.Log.Write;
import distsys.outage.regions.Manager.View;
import distsys.outage.regions.Variant.Trigger;
import distsys.outage.regions.Variant.Weakness;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A primary runs queries and ships its log. A replica applies that log, but only while its own log is a prefix of it. */
final class Database extends Service {

    static final List<String> SERVERS = List.of("east-1", "east-2", "west");
    /** What a query costs without the index, and what a rebuild adds to it. A scan takes as long as a round trip to the west. */
    private static final long SCAN = 70, COPYING = 30;
    private static final long LAG = 10_000, RESTART = 8_000, REBUILD = 25_000, REINDEX = 25_000;

    private record Append(int epoch, int start, List<Write> writes, boolean hasIndex) {}
    private record Applied(int epoch, int writes) {}
    private record Resend(int epoch, int start) {}
    private record Replay(List<Write> writes) {}
    private record Executed(Web.Query query, long began) {}
    private record Unconfirmed(Web.Rows rows, int position, int copies) {}
    private enum Timer { TICK, CRASH, BACK, REINDEXED }

    private final transient WebsiteSoftware software;
    private final transient Variant variant;
    private final transient boolean isStruck, isIsolatedStandby;
    /** The relay log is what a replica has received from the present primary, whether or not it can apply it. */
    private final transient Log log = new Log(), relay = new Log();
    private final transient int[] sent = new int[SERVERS.size()], applied = new int[SERVERS.size()];
    private final transient List<Unconfirmed> unconfirmed = new ArrayList<>();
    private transient View view;
    /** The length of the prefix that the two logs share. */
    private transient int common;
    private transient boolean hasIndex, isLagging, isInMaintenance, isFresh, isDraining;
    private transient long lockedUntil, copyingUntil;
    private boolean isDiverged;
    private int writes;

    Database(Site<WebsiteSoftware> site, Variant variant, String name) {
        super(site);
        software = site.software();
        this.variant = variant;
        view = View.first(variant);
        isStruck = site.mode() != Site.Mode.HEALTHY && name.equals(variant.first());
        isIsolatedStandby = site.mode() != Site.Mode.HEALTHY && variant.has(name, Weakness.LINK);
        hasIndex = !variant.has(name, Weakness.INDEX);
        isLagging = variant.has(name, Weakness.LAG);
        isInMaintenance = variant.has(name, Weakness.MAINTENANCE);
    }

    boolean has(int post) {
        return log.has(post);
    }

    private boolean isPrimary() {
        return view.primary().equals(name());
    }

    @Override protected void begin() {
        unconfirmed.clear();
        lockedUntil = 0;
        awaitTick();
        if (time() > 0 || !isStruck) return;
        if (variant.trigger() == Trigger.CRASH) after(seconds(variant.second()), Timer.CRASH);
        after(seconds(variant.second() + variant.seconds()).plusMillis(1), Timer.BACK);
    }

    /** Triggers strike on a whole second, so this offset leaves almost a second of writes unshipped. */
    private void awaitTick() {
        after(ms(1_000 - Math.floorMod(time() - 100, 1_000)), Timer.TICK);
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case View next -> {
                if (next.epoch() > view.epoch()) adopt(next);
                send(from, new Manager.Status(log.size(), isInMaintenance));
            }
            case Web.Query query -> execute(query);
            case Executed(Web.Query query, long began) -> respond(query, began);
            case Manager.Drain _ -> {
                isDraining = true;
                ship();
            }
            case Append append when append.epoch() == view.epoch() -> follow(from, append);
            case Applied(int epoch, int count) when epoch == view.epoch() -> {
                applied[SERVERS.indexOf(from.name())] = count;
                confirm();
            }
            case Resend(int epoch, int start) when epoch == view.epoch() -> sent[SERVERS.indexOf(from.name())] = start;
            case Replay(List<Write> extra) when isPrimary() -> merge(from, extra);
            case Timer.TICK -> {
                if (isIsolatedStandby && time() / 1_000 == variant.second() + variant.seconds()) noteLostContact();
                if (isPrimary()) ship();
                else if (isDiverged) reconcile();
                awaitTick();
            }
            case Timer.CRASH -> reboot(1_000L * variant.seconds());
            case Timer.BACK -> noteLostContact();
            case Timer.REINDEXED -> {
                hasIndex = true;
                note("INFO indexes rebuilt; tables unlocked");
            }
            default -> { }                                  // from another epoch
        }
        writes = log.size();
    }

    private void noteLostContact() {
        note("WARN no contact with the manager for " + variant.seconds() + " s; see this host's totals");
        if (variant.trigger() == Trigger.NETWORK) increase(Counter.LINK_DOWN_SECONDS, variant.seconds());
        if (variant.trigger() == Trigger.FREEZE) increase(Counter.FROZEN_SECONDS, variant.seconds());
    }

    private void adopt(View next) {
        view = next;
        relay.truncate(0);
        common = 0;
        isDiverged = false;
        isDraining = false;
        Arrays.fill(sent, 0);
        Arrays.fill(applied, 0);
        unconfirmed.clear();
    }

    private void execute(Web.Query query) {
        long cost = query.count() * ((hasIndex ? 0 : SCAN) + (time() < copyingUntil ? COPYING : 0));
        if (cost == 0) respond(query, time());
        else after(ms(cost), new Executed(query, time()));
    }

    private void respond(Web.Query query, long began) {
        if (!isPrimary() || isDraining || time() < lockedUntil) {
            send(node("web"), new Web.Refused(query.page(), time() < lockedUntil ? "tables locked" : "read-only"));
            return;
        }
        String trace = query.done() == 0 ? traceOf("users", query.page()) : null;
        if (trace != null) span(trace, began, "first query examined " + (hasIndex ? "12" : "48,000") + " rows");
        var rows = new Web.Rows(query.page(), query.earlier() < 0 || log.has(query.earlier()));
        int copies = query.isLast() ? commit(query.page()) : 0;
        if (copies <= 0) {
            send(node("web"), rows);
        } else {
            unconfirmed.add(new Unconfirmed(rows, log.size(), copies));
            ship();
        }
    }

    /** Returns how many replicas must have the write before it is acknowledged. */
    private int commit(int post) {
        log.add(new Write(post, time()));
        measure("commits", name(), 1);
        return software.copies();
    }

    private void confirm() {
        for (Unconfirmed one : List.copyOf(unconfirmed)) {
            if (Arrays.stream(applied).filter(count -> count >= one.position()).count() < one.copies()) return;
            send(node("web"), unconfirmed.removeFirst().rows());
        }
    }

    private void ship() {
        for (int i = 0; i < SERVERS.size(); i++) {
            if (!SERVERS.get(i).equals(name())) send(node(SERVERS.get(i)), new Append(view.epoch(), sent[i], log.from(sent[i]), hasIndex));
            sent[i] = log.size();
        }
    }

    private void follow(NodeId primary, Append append) {
        if (append.start() > relay.size()) {
            send(primary, new Resend(view.epoch(), relay.size()));
            return;
        }
        if (isFresh) hasIndex = append.hasIndex();
        isFresh = false;
        append.writes().forEach(relay::add);
        while (common < Math.min(log.size(), relay.size()) && log.get(common).equals(relay.get(common))) common++;
        if (view.isManual()) discard();
        if (common < log.size() && !isDiverged) note("ERROR replication stopped: log differs from " + primary.name() + " after " + common);
        isDiverged = common < log.size();
        while (!isDiverged && common < relay.size() && (!isLagging || time() - relay.get(common).committed() >= LAG)) {
            log.add(relay.get(common++));
        }
        send(primary, new Applied(view.epoch(), common));
    }

    /** The writes that this replica has and the primary lacks. */
    private List<Write> stranded() {
        return isDiverged ? log.from(common).stream().filter(write -> !relay.has(write.post())).toList() : List.of();
    }

    private void reconcile() {
        List<Write> stranded = stranded();
        if (!stranded.isEmpty() && software.replays(stranded.size())) send(node(view.primary()), new Replay(stranded));
        if (software.discards(stranded.size())) discard();
    }

    private void discard() {
        if (common < log.size()) note("WARN discarded the last " + Plural.of(log.size() - common, "write") + " of the local log");
        log.truncate(common);
    }

    private void merge(NodeId replica, List<Write> extra) {
        if (time() < lockedUntil) {
            refuse("ERROR replay from " + replica.name() + " refused: tables locked");
        } else {
            extra.forEach(log::add);
            note("INFO replayed " + Plural.of(extra.size(), "write") + " from " + replica.name());
        }
    }

    @Override protected void gauges() {
        measure("commits", name(), 0);
        measure("behind", name(), relay.size() - common);
        measure("ahead", name(), stranded().size());
    }

    @Override protected void obey(Action action) {
        if (action.is("restart", name())) reboot(RESTART);
        if (action.is("replay", name())) send(node(view.primary()), new Replay(stranded()));
        if (!isPrimary()) {
            if (action.is("rebuild", name())) rebuild();
        } else if (action.is("rebuild", name())) {
            refuse("ERROR rebuild refused: this is the primary");
        } else if (action.verb().equals("rebuild")) {
            copyingUntil = time() + REBUILD;
            note("INFO sending a copy to " + action.target());
        } else if (action.verb().equals("reindex")) {
            lockedUntil = time() + REINDEX;
            after(ms(REINDEX), Timer.REINDEXED);
        }
    }

    private void rebuild() {
        log.truncate(0);
        adopt(view);
        isFresh = true;
        isLagging = false;
        isInMaintenance = false;
        reboot(REBUILD);
    }
}
