package distsys.outage.settings;

import distsys.algo.oncall.SettingsSoftware;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Site;
import distsys.outage.Timetable;
import distsys.outage.settings.Packet.Append;
import distsys.outage.settings.Packet.Appended;
import distsys.outage.settings.Packet.Vote;
import distsys.outage.settings.Packet.VoteRequest;
import distsys.outage.settings.Variant.Weakness;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;

/** A Raft server. Writes travel with the next heartbeat, which keeps the number of messages small. */
final class Server extends Host {

    private static final long HEARTBEAT = 250, USUAL_TIMEOUT = 1_500, SHORT_TIMEOUT = 400, WRITE_TIMEOUT = 1_500;
    private static final int NO_VOTE = -1;

    /** {@code tries} counts the servers that have been asked, including this one. */
    record Put(int request, int tries) {}
    record Saved(int request) {}
    record Failed(int request) {}
    record NotLeader(Put put) {}
    private record Write(NodeId user, int request, long arrived, int length, int copiesNeeded) {}
    private enum Role { FOLLOWER, POLLING, CANDIDATE, LEADER }
    private enum Timer { ELECTION, HEARTBEAT }

    final transient Log log = new Log();
    final transient Audit audit;
    private final transient SettingsSoftware software;
    private final transient Deque<Write> writes = new ArrayDeque<>();
    private final transient BitSet supporters = new BitSet();
    private final transient int[] next = new int[SERVERS], stored = new int[SERVERS];
    private final transient long[] responded = new long[SERVERS];
    private transient int votedFor, attempts, servers = SERVERS, expired;
    private transient long publishedTimeout, timeout, heard;
    private Role role = Role.FOLLOWER;
    private int term = 1;

    Server(Site<SettingsSoftware> site, Variant variant, Audit audit, int rank) {
        super(site, variant, rank);
        software = site.software();
        this.audit = audit;
        votedFor = variant.firstLeader();
        publishedTimeout = variant.weakness() == Weakness.TIMEOUT ? SHORT_TIMEOUT : USUAL_TIMEOUT;
    }

    @Override protected void begin() {
        super.begin();
        timeout = publishedTimeout;
        writes.clear();
        role = Role.FOLLOWER;
        attempts = 0;
        if (time() == 0 && votedFor == rank) lead(SERVERS);
        else awaitLeader();
    }

    @Override void deliver(NodeId from, Object message) {
        switch (message) {
            case Put put -> accept(from, put);
            case Timer.ELECTION -> timeOut();
            case Timer.HEARTBEAT -> beat();
            case VoteRequest request when software.listens(role == Role.LEADER ? 0 : time() - heard) -> vote(request);
            case Vote vote when vote.isPoll() ? role == Role.POLLING && vote.term() == term + 1
                    : role == Role.CANDIDATE && vote.term() == term -> count(vote.route().from());
            case Append append -> follow(append);
            case Appended response -> advance(response);
            default -> { }                                  // a greeting, an ignored request, or something from an earlier role
        }
    }

    private void awaitLeader() {
        long wait = software.electionTimeout(timeout, attempts, random().nextDouble());
        after(ms(Math.clamp(wait, 50, 1_000L * Timetable.END)), Timer.ELECTION);
    }

    private void timeOut() {
        // Later attempts show in the term, and would crowd the log.
        if (attempts % 4 == 0) note("WARN no heartbeat for " + (time() - heard) + " ms; calling an election");
        attempts++;
        awaitLeader();
        canvass(Role.POLLING);
    }

    private void canvass(Role stage) {
        role = stage;
        supporters.clear();
        count(rank);
        if (role != stage) return;                          // its own support was enough
        boolean isPoll = stage == Role.POLLING;
        for (int other : others) transmit(new VoteRequest(to(other), isPoll ? term + 1 : term, log.end(), isPoll));
    }

    private void count(int supporter) {
        supporters.set(supporter);
        if (role == Role.CANDIDATE) {
            if (supporters.cardinality() >= software.votesNeeded(servers)) lead(supporters.cardinality());
        } else if (supporters.cardinality() >= software.supportersNeeded(servers)) {
            term++;
            votedFor = rank;
            canvass(Role.CANDIDATE);
        }
    }

    private void vote(VoteRequest request) {
        int candidate = request.route().from();
        if (!request.isPoll()) catchUp(request.term(), candidate);
        boolean hasVoted = request.term() == term && votedFor != NO_VOTE && votedFor != candidate;
        if (request.term() < term || !software.supports(request.log(), log.end(), hasVoted)) return;
        transmit(new Vote(to(candidate), request.term(), request.isPoll()));
        if (request.isPoll()) return;
        votedFor = candidate;
        if (role != Role.LEADER) awaitLeader();
    }

    private void catchUp(int seen, int sender) {
        if (seen <= term) return;
        stepDown(nameOf(sender) + " is in term " + seen);
        term = seen;
        votedFor = NO_VOTE;
    }

    private void stepDown(String reason) {
        if (role == Role.LEADER) {
            note("INFO stepping down: " + reason);
            cancel(Timer.HEARTBEAT);
            while (!writes.isEmpty()) fail(writes.remove(), "gave up: no longer the leader");
            heard = time();
            awaitLeader();
        }
        role = Role.FOLLOWER;
    }

    private void follow(Append append) {
        int leader = append.route().from();
        catchUp(append.term(), leader);
        if (append.term() == term) {
            stepDown(nameOf(leader) + " leads term " + term);
            heard = time();
            attempts = 0;
            awaitLeader();
        }
        boolean ok = append.term() == term && log.store(append.after(), append.entries());
        transmit(new Appended(to(leader), term, ok,
                ok ? append.after().length() + append.entries().size() : log.retryFrom(append.after())));
    }

    private void lead(int votes) {
        audit.elected(name(), term, votes, servers);
        note("INFO leader of term " + term);
        role = Role.LEADER;
        attempts = 0;
        cancel(Timer.ELECTION);
        Arrays.fill(next, log.end().length());
        Arrays.fill(stored, 0);
        Arrays.fill(responded, time());
        beat();
    }

    private void beat() {
        if (!software.keepsLeading(others.stream().map(other -> time() - responded[other]).toList())) {
            stepDown("resigned");
            return;
        }
        while (!writes.isEmpty() && time() - writes.peek().arrived() >= WRITE_TIMEOUT) {
            if (expired++ % 40 == 0) note("WARN write timed out (" + expired + " so far)");
            fail(writes.remove(), "gave up: too few copies confirmed");
        }
        measure("beats", name(), 1);
        for (int other : others) transmit(new Append(to(other), term, log.at(next[other]), log.batchAfter(next[other])));
        after(ms(HEARTBEAT), Timer.HEARTBEAT);
    }

    private void accept(NodeId user, Put put) {
        if (role != Role.LEADER) {
            trace(user, put.request(), time(), "refused: not the leader");
            send(user, new NotLeader(put));
            return;
        }
        log.entries().add(new Log.Entry(term, put.request()));
        writes.add(new Write(user, put.request(), time(), log.end().length(), software.copiesNeeded(servers)));
        acknowledge();
    }

    private void advance(Appended response) {
        int follower = response.route().from();
        catchUp(response.term(), follower);
        if (role != Role.LEADER || response.term() != term) return;
        responded[follower] = time();
        next[follower] = Math.min(response.length(), log.end().length());
        if (response.ok()) stored[follower] = Math.max(stored[follower], response.length());
        acknowledge();
    }

    private int copies(Write write) {
        return 1 + (int) others.stream().filter(other -> stored[other] >= write.length()).count();
    }

    private void acknowledge() {
        while (!writes.isEmpty() && copies(writes.peek()) >= writes.peek().copiesNeeded()) {
            Write write = writes.remove();
            audit.acknowledged(name(), write.request(), copies(write), servers);
            trace(write.user(), write.request(), write.arrived(), "committed in term " + term);
            send(write.user(), new Saved(write.request()));
        }
    }

    private void fail(Write write, String text) {
        trace(write.user(), write.request(), write.arrived(), text);
        send(write.user(), new Failed(write.request()));
    }

    private void trace(NodeId user, int request, long began, String text) {
        String trace = traceOf(user.name(), request);
        if (trace != null) span(trace, began, text);
    }

    @Override protected void gauges() {
        super.gauges();
        measure("term", name(), term);
        measure("beats", name(), 0);
    }

    @Override protected void obey(Action action) {
        super.obey(action);
        if (action.is("rollback", "config")) publishedTimeout = USUAL_TIMEOUT;
        if (action.is("failover", "") && answersAs("leader", role == Role.LEADER)) stepDown("asked by the operator");
        if (action.is("add-server", "")) {
            servers++;                                      // the newcomer is still copying data when the shift ends
            if (rank == 0) note("INFO the cluster now has " + servers + " members; the new one is copying data");
        }
    }
}
