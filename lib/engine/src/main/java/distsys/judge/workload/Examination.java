package distsys.judge.workload;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import distsys.judge.check.Verdict;
import distsys.judge.workload.Load.Stray;
import distsys.run.Fault;
import distsys.run.maelstrom.Account;
import distsys.run.maelstrom.Nemesis;
import distsys.run.maelstrom.Traffic;
import distsys.trace.History;
import distsys.trace.Operation;
import distsys.trace.Times;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** One run, examined: the verdict, the sentence that explains it, and all the numbers under Maelstrom's names. */
public final class Examination {

    private static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);
    private static final int SHOWN = 8;
    /** Milliseconds: if the bench holds up half of all messages this long, a missing answer or value proves nothing about the nodes. */
    private static final double LATE = 250;
    /** The errors not-supported and malformed-request (Maelstrom, doc/protocol.md), which no fault explains. */
    private static final Set<Integer> NOT_UNDERSTOOD = Set.of(10, 12);

    private final Load load;
    private final Account account;
    private final History history;
    private final List<Fault> faults;
    private final Map<String, Object> results = new LinkedHashMap<>();
    private final List<String> troubles = new ArrayList<>();
    private Verdict verdict = Verdict.PASS;
    /** Whether nothing is wrong with the run, except that by chance it left something untested. */
    private boolean hasOnlyGaps;
    private String praise = "";

    private Examination(Load load, Account account) {
        this.load = load;
        this.account = account;
        history = load.history();
        faults = load.options.faults();
    }

    /** Examines what the clients of {@code load} saw in the run that left {@code account}. */
    public static Examination of(Load load, Account account) {
        var examination = new Examination(load, account);
        examination.examine();
        return examination;
    }

    private void examine() {
        if (wasCutShort() && !account.inconclusive()) trouble(Verdict.FAIL, account.failure());
        exceptions();                                   // first: what follows may be due to an answer that was refused
        Findings findings = load.workload.judge(load);
        // Last reads, and echoes, must come in time; what the other workloads find wrong is so however late it came.
        boolean timed = load.workload.hasLast() || load.workload instanceof Echo;
        Verdict found = report(findings, timed);
        praise = findings.why();
        List<String> untested = stats();
        availability();
        untested.forEach(why -> trouble(Verdict.UNKNOWN, why));
        int gaps = untested.size() + (findings.why().equals(Consistency.NOTHING_READ) ? 1 : 0);
        if (findings.verdict() == Verdict.UNKNOWN) trouble(Verdict.UNKNOWN, load.workload.name() + ": " + findings.why());
        net();
        var workload = new LinkedHashMap<String, Object>();
        workload.put("valid?", valid(found));
        workload.putAll(findings.fields());
        results.put("workload", workload);
        if (!wasCutShort() && delay() < LATE) silentNodes();
        if (verdict == Verdict.PASS) unaskedNodes();
        if (verdict == Verdict.PASS) {
            missingFaults();
            overlap();
            gaps = troubles.size();
        }
        hasOnlyGaps = verdict == Verdict.UNKNOWN && gaps == troubles.size();
        conclude();
        results.put("seed", load.options.seed());
    }

    private void conclude() {
        results.put("valid?", valid(verdict));
        results.put("why", why());
    }

    /** Withdraws a pass, for a reason that the run itself does not show. */
    void doubt(String why) {
        if (!isSound()) return;
        verdict = Verdict.UNKNOWN;
        hasOnlyGaps = false;
        troubles.addFirst(why);
        conclude();
    }

    /** Whether it has passed, or lacks only what another seed may supply: requests that succeed or overlap, or a fault that was asked for. */
    boolean isSound() {
        return verdict == Verdict.PASS || hasOnlyGaps;
    }

    /** Records a failure that the workload found, and returns how far its verdict holds for this run. */
    private Verdict report(Findings findings, boolean timed) {
        String prefix = load.workload.name() + ": ";
        boolean failed = findings.verdict() == Verdict.FAIL;
        if (account.inconclusive()) {
            // An early end leaves requests unanswered and values undelivered, but it makes no response wrong.
            String violation = failed && !timed ? findings.why() : findings.violation();
            if (!violation.isEmpty()) trouble(Verdict.FAIL, prefix + violation);
            trouble(Verdict.UNKNOWN, account.failure());
            return violation.isEmpty() ? Verdict.UNKNOWN : Verdict.FAIL;
        }
        if (failed && timed) missed(prefix + findings.why());
        else if (failed) trouble(Verdict.FAIL, prefix + findings.why());
        return failed && timed && delay() >= LATE ? Verdict.UNKNOWN : findings.verdict();
    }

    private static Object valid(Verdict v) {
        return switch (v) {
            case PASS -> true;
            case FAIL -> false;
            case UNKNOWN -> "unknown";
        };
    }

    private void trouble(Verdict v, String why) {
        verdict = verdict.worse(v);
        troubles.add(why);
    }

    /** Something did not happen in time: the nodes' fault, unless the simulation could not go on or the bench was late itself. */
    private void missed(String why) {
        if (account.inconclusive()) trouble(Verdict.UNKNOWN, why);
        else if (delay() < LATE) trouble(Verdict.FAIL, why);
        else trouble(Verdict.UNKNOWN, String.format(Locale.ROOT, "the workbench was late itself: it held up half of the messages for "
                + "%,.0f ms or more. Lower --rate or --node-count, or use --virtual. With that delay, it found: %s", delay(), why));
    }

    /** The median of the bench's own delay in milliseconds; 0 in virtual time. */
    private double delay() {
        return isVirtual() ? 0 : (double) benchDelay().get("0.5");
    }

    /** Answers that the protocol or the schema does not allow. */
    private void exceptions() {
        var first = new LinkedHashMap<String, Object>();
        for (Stray s : load.strays()) if (first.size() < SHOWN) first.putIfAbsent(s.from() + " to " + s.client() + " at " + Times.text(s.time()), s.sentence());
        first.put("count", load.strays().size());
        results.put("exceptions", first);
        if (load.strays().isEmpty()) return;
        Stray s = load.strays().getFirst();
        trouble(Verdict.FAIL, s.from() + " told client " + s.client() + " at " + Times.text(s.time()) + " what the protocol does not allow: " + s.sentence()
                + (load.strays().size() > 1 ? " (and " + (load.strays().size() - 1) + " more)" : ""));
    }

    /** Counts the requests, and fails a kind of request that never succeeded. Returns what the run could not test. */
    private List<String> stats() {
        var untested = new ArrayList<String>();
        var byF = new TreeMap<String, int[]>();
        var total = new int[3];
        var why = new TreeMap<String, List<Operation>>();
        for (Operation o : history.operations()) {
            int kind = o.isOk() ? 0 : o.isFailed() ? 1 : 2;
            total[kind]++;
            byF.computeIfAbsent(o.f(), _ -> new int[3])[kind]++;
            if (kind > 0) why.computeIfAbsent(o.f(), _ -> new ArrayList<>()).add(o);
        }
        var stats = new LinkedHashMap<String, Object>(counts(total));
        var parts = new LinkedHashMap<String, Object>();
        byF.forEach((f, counts) -> {
            parts.put(f, counts(counts));
            if (counts[0] > 0) return;
            Operation o = why.get(f).getFirst();
            String none = "not one of " + (counts[1] + counts[2]) + " " + f + " requests succeeded";
            String first = "; the first, " + load.tell(o) + ": " + load.error(o), excuse = excuse(why.get(f));
            if (excuse.isEmpty()) missed(none + first);
            else untested.add(none + ", but " + excuse + first);
        });
        stats.put("by-f", parts);
        results.put("stats", stats);
        if (history.size() == 0) {
            untested.add("no client made a request"
                    + (load.options.rate() == 0 ? ", for the rate is 0" : ": is the rate so low, or the time so short?"));
        }
        return untested;
    }

    /** Why a correct node might have let all these requests fail; empty if it could not. */
    private String excuse(List<Operation> failed) {
        if (failed.stream().anyMatch(o -> NOT_UNDERSTOOD.contains(load.detail(o).code))) return "";
        List<Operation> withoutFault = failed.stream().filter(o -> !overlapsAFault(o)).toList();
        if (withoutFault.isEmpty()) return "a fault was in effect during each one, so try a longer run";
        return load.workload.mayRefuse(withoutFault, load) ? "each refusal may be correct" : "";
    }

    /** Each client keeps to one node, and a workload with final reads promises something of every node. */
    private void unaskedNodes() {
        int clients = load.options.clients(), nodes = load.options.nodes();
        if (!load.workload.hasLast() || clients >= nodes) return;
        trouble(Verdict.UNKNOWN, "only " + clients + " of the " + nodes + " nodes had a client, so the final state of the others is not "
                + "known. Try --concurrency 1n.");
    }

    /** Names the faults that were asked for and never made. */
    private void missingFaults() {
        var missing = new LinkedHashSet<>(load.options.nemesis());
        for (Fault f : faults) {
            if (isIdleKill(f)) continue;
            if (load.hasBegun() && f.at().toNanos() < load.end() - load.began()) missing.remove(Nemesis.name(f));
        }
        if (missing.isEmpty()) return;
        if (missing.contains("kill") && faults.stream().anyMatch(this::isIdleKill)) {
            trouble(Verdict.UNKNOWN, "nodes were killed only at the very start or end, where that can do no harm: try a shorter "
                    + "interval or a longer run");
            return;
        }
        String why = load.options.nodes() == 1 && missing.equals(Set.of("partition")) ? ": one node cannot be cut off from others"
                : load.options.rhythm() == Nemesis.Rhythm.STEADY ? ": calm comes first, for " + Times.text(load.options.interval())
                : ": try a longer run";
        trouble(Verdict.UNKNOWN, "there was no " + String.join(" and no ", missing) + ", which was asked for" + why);
    }

    /** A kill shows nothing if its node has no state yet, or gets no request afterwards. */
    private boolean isIdleKill(Fault fault) {
        boolean outlastsLoad = fault instanceof Fault.Crash && !load.workload.hasLast()
                && (fault.until() == null || fault.until().toNanos() >= load.end() - load.began());
        return outlastsLoad || Nemesis.killsAtOnce(fault);
    }

    private static Map<String, Object> counts(int[] kinds) {
        var counts = new LinkedHashMap<String, Object>();
        counts.put("count", kinds[0] + kinds[1] + kinds[2]);
        counts.put("ok-count", kinds[0]);
        counts.put("fail-count", kinds[1]);
        counts.put("info-count", kinds[2]);
        return counts;
    }

    private void availability() {
        long ok = history.operations().stream().filter(Operation::isOk).count();
        double fraction = history.size() == 0 ? 1 : (double) ok / history.size();
        var availability = new LinkedHashMap<String, Object>();
        availability.put("ok-fraction", fraction);
        boolean enough = load.options.availability() < 0 || fraction >= load.options.availability();
        availability.put("valid?", enough);
        results.put("availability", availability);
        if (enough) return;
        Operation first = history.operations().stream().filter(o -> !o.isOk()).findFirst().orElseThrow();
        missed(String.format(Locale.ROOT, "%.2f %% of the requests succeeded, %.2f %% were asked for; the first that did not, %s: %s", 100 * fraction,
                100 * load.options.availability(), load.tell(first), load.error(first)));
    }

    /** What such a node would have said is unknown. The engine fails one that sends nothing at all. A timeout during a fault proves nothing. */
    private void silentNodes() {
        if (load.options.availability() >= 0) return;   // the user has said how many requests may go unanswered
        var unanswered = new TreeMap<String, List<Operation>>();
        for (Operation o : history.operations()) {
            if (load.detail(o).timedOut) unanswered.computeIfAbsent(load.node(o), _ -> new ArrayList<>()).add(o);
            else unanswered.remove(load.node(o));
        }
        unanswered.values().removeIf(requests -> requests.stream().allMatch(this::overlapsAFault));
        if (unanswered.isEmpty()) return;
        var nodes = new ArrayList<String>();
        unanswered.forEach((node, requests) -> nodes.add(node + " (since " + Times.text(requests.getFirst().calledAt()) + ")"));
        trouble(Verdict.UNKNOWN, String.join(", ", nodes) + " stopped responding although still running. Is there a deadlock?"
                + " With --availability total, any unanswered request fails the test.");
    }

    private boolean overlapsAFault(Operation o) {
        long end = o.returned() == Operation.NEVER ? o.calledAt() + load.timeout().toNanos() : o.returnedAt();
        return Nemesis.strikesBetween(faults, o.calledAt() - load.began(), end - load.began());
    }

    /** A run says nothing about races if each request finished before the next began. Nodes that send nothing have no such races. */
    private void overlap() {
        if (account.traffic().serversSent() == 0 || load.hasOverlapped()) return;
        boolean instant = isVirtual() && load.options.latency().isZero();
        if (!instant && !load.hasTakenTime()) return;   // the nodes respond first and talk afterwards, so no load would overlap
        String advice = load.options.clients() == 1 ? "There was only one client; try a higher --concurrency."
                : instant ? "Messages took no time; try --latency 1." : "Try a higher --rate.";
        trouble(Verdict.UNKNOWN, "no two requests overlapped, so races between them were not tested. " + advice);
    }

    private boolean isVirtual() {
        return account.delays().length == 0;
    }

    private void net() {
        Traffic t = account.traffic();
        var net = new LinkedHashMap<String, Object>();
        net.put("all", part(t.sent(), t.received(), true));
        net.put("clients", part(t.clientsSent(), t.clientsReceived(), false));
        net.put("servers", part(t.serversSent(), t.serversReceived(), true));
        results.put("net", net);
        if (!account.notes().isEmpty()) results.put("notes", account.notes());
        if (account.delays().length > 0) results.put("bench-delay-ms", benchDelay());
    }

    /** How long the bench itself took from a line read to the line written, beyond the latency that was asked for. */
    private Map<String, Object> benchDelay() {
        long[] sorted = account.delays().clone();
        Arrays.sort(sorted);
        var delay = new LinkedHashMap<String, Object>();
        delay.put("count", sorted.length);
        for (double q : new double[] {0.5, 0.99, 0.999, 1}) delay.put(q == 1 ? "1" : Double.toString(q), sorted[(int) Math.min(sorted.length - 1, (long) (q * sorted.length))] / 1e6);
        return delay;
    }

    private Map<String, Object> part(long sent, long received, boolean perOp) {
        var part = new LinkedHashMap<String, Object>();
        part.put("send-count", sent);
        part.put("recv-count", received);
        part.put("msg-count", sent);
        if (perOp) part.put("msgs-per-op", history.size() == 0 ? 0 : (double) sent / history.size());
        return part;
    }

    // ------------------------------------------------------------------ what it says

    public Verdict verdict() {
        return verdict;
    }

    /** Whether a failure ended the run early, so that its numbers mean little. */
    public boolean wasCutShort() {
        return !account.failure().isEmpty();
    }

    /** The troubles after the first; if the run was cut short, only up to that failure, which causes most of the rest. */
    public List<String> otherTroubles() {
        int shown = wasCutShort() ? troubles.indexOf(account.failure()) + 1 : troubles.size();
        return troubles.stream().limit(shown).skip(1).toList();
    }

    /** Whether there is no verdict because a program did something that only a run in real time can test. */
    public boolean needsRealTime() {
        return verdict == Verdict.UNKNOWN && account.limit() == Account.Limit.NEEDS_REAL_TIME;
    }

    /** The sentence beside the verdict: the first trouble; if there is none, what was checked. */
    public String why() {
        return troubles.isEmpty() ? praise : troubles.getFirst();
    }

    /** All numbers, as {@code results.json} has them. */
    public Map<String, Object> results() {
        return results;
    }

    /** {@code results.json}. */
    public String json() {
        try {
            return JSON.writeValueAsString(results);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A number of the results, by the path to it; NaN if there is none. */
    public double number(String... path) {
        Object at = results;
        for (String key : path) at = at instanceof Map<?, ?> map ? map.get(key) : null;
        return at instanceof Number n ? n.doubleValue() : Double.NaN;
    }

    /** What the clients saw. */
    public History history() {
        return history;
    }

    /** How it was run. */
    public Options options() {
        return load.options;
    }

    /** Node, error and so on of an operation. */
    public Load load() {
        return load;
    }

    /** What the engine left behind. */
    public Account account() {
        return account;
    }
}
