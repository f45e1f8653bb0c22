package distsys.algo.raft;

import distsys.model.Disk;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * A server of a replicated key-value store, after D. Ongaro and J. Ousterhout, "In search of an understandable consensus algorithm
 * (extended version)", 2014, and Ongaro's thesis, "Consensus: bridging theory and practice", Stanford 2014.
 *
 * <p>Begin with {@link #receive} and figure 2 of the paper beside it. The rules on which safety rests are in {@link Rules}, the messages in
 * {@link Messages}. What {@link Options} switch on stands at the end of this file.
 *
 * <pre>{@code cluster(5, Raft::new).client("c", c -> new RaftClient(c, 5).put("x", 1)).run(seconds(2))}</pre>
 */
public class Raft extends ServerState {

    /** A server that does what figure 2 says, and no more. The servers are the nodes that were made in one go with it. */
    public Raft() {
        this(Options.PAPER);
    }

    /** A server with more, or with other times. */
    public Raft(Options options) {
        super(options);
    }

    @Override protected void start() {
        resetElectionTimer();
        if (options.checkQuorum()) hearLeader();
    }

    // ------------------------------------------------------------------ what comes

    /** A message that a full disk keeps from being handled is as good as lost: whatever is written is written before it is believed. */
    @Override protected void receive(NodeId from, Msg msg) {
        try {
            if (!(msg instanceof Rpc rpc) || isOfThisTerm(from, rpc)) handle(from, msg);
        } catch (Disk.Full full) {
            log(full.getMessage());
        }
    }

    /** §5.1: a newer term is adopted before anything else; a message of an older one is refused. */
    private boolean isOfThisTerm(NodeId from, Rpc msg) {
        // Thesis, 4.2.3: whoever hears a leader is not impressed by one who does not, or no longer belongs to the cluster.
        if (msg instanceof RequestVote vote && !vote.transfer() && options.checkQuorum() && hearsLeader()) return false;
        if (msg.term() > currentTerm) {
            save(msg.term(), null);
            become(Role.FOLLOWER, null);
        }
        if (msg.term() == currentTerm) return true;
        switch (msg) {
            case RequestVote _ -> send(from, new RequestVoteReply(currentTerm, false));
            case AppendEntries _, InstallSnapshot _, ConfirmLeader _ -> send(from, new AppendEntriesReply(currentTerm, false, 0, null));
            case RequestVoteReply _, AppendEntriesReply _, LeaderConfirmed _, TimeoutNow _ -> {}
        }
        return false;
    }

    private void handle(NodeId from, Msg msg) {
        switch (msg) {
            case Election() -> electionTimeout();
            case RequestVote m -> vote(from, m);
            case RequestVoteReply(int _, boolean voteGranted) -> {
                if (role == Role.CANDIDATE && voteGranted && votes.add(from)) countVotes();
            }
            case Heartbeat() -> heartbeat();
            case AppendEntries m -> appendEntries(from, m);
            case AppendEntriesReply m -> appended(from, m);

            case Operation operation -> request(from, operation);
            case LinKv.Forwarded(NodeId client, LinKv.Request request) when role == Role.LEADER -> request(client, request);
            case LinKv.Forwarded(NodeId client, LinKv.Request request) -> send(client, LinKv.refusal(request));
            case ClientRequest(int sequenceNum, Operation operation) -> request(from, new Numbered(from, sequenceNum, operation));

            case InstallSnapshot(int _, Snapshot snapshot) -> install(from, snapshot);
            case PreVote m -> preVote(from, m);
            case PreVoteReply(int term, boolean voteGranted) -> preVoted(from, term, voteGranted);
            case Silence() -> hearsLeader = false;
            case Flush() -> flush();
            case ConfirmLeader(int _, int round) -> {
                follow(from);
                send(from, new LeaderConfirmed(currentTerm, round));
            }
            case LeaderConfirmed(int _, int round) -> confirmed(from, round);
            case ChangeServers(List<NodeId> servers) -> changeServers(from, servers);
            case TransferLeadership(NodeId to) -> transfer(from, to);
            case TimeoutNow(int _) -> {
                resetElectionTimer();
                campaign(true);
            }
            case TransferOver() -> successor = null;
            case Reply _ -> {}                                          // is for clients
        }
    }

    // ------------------------------------------------------------------ leader election (§5.2)

    void resetElectionTimer() {
        after(random().delay(options.shortestElectionTimeout(), options.longestElectionTimeout()), new Election());
    }

    /** What belonged to the old role is forgotten. */
    final void become(Role next, NodeId leader) {
        if (role == Role.LEADER) {
            cancel(new Heartbeat());
            cancel(new Flush());
            cancel(new TransferOver());
            resetElectionTimer();
            log("no longer leader");
        }
        role = next;
        this.leader = leader;
        votes.clear();
        nextIndex.clear();
        matchIndex.clear();
        clients.clear();
        reads.reset(options.reads() == Options.Reads.LEASE);
        membership.forgetChange();
        successor = null;
    }

    private void electionTimeout() {
        resetElectionTimer();
        if (role == Role.LEADER) checkQuorum();
        else if (!membership.configuration().contains(id())) leader = null;     // §6: who is no server stands for no election
        else if (options.preVote()) askForPreVotes();
        else campaign(false);
    }

    private void campaign(boolean transfer) {
        save(currentTerm + 1, id());
        become(Role.CANDIDATE, null);
        votes.add(id());
        toOthers(new RequestVote(currentTerm, log.lastIndex(), log.lastTerm(), transfer));
        countVotes();
    }

    private void vote(NodeId candidate, RequestVote m) {
        boolean isUpToDate = isUpToDate(m.lastLogTerm(), m.lastLogIndex(), log.lastTerm(), log.lastIndex());
        boolean granted = grantsVote(m.term(), currentTerm, votedFor, candidate, isUpToDate);
        if (granted) {
            if (votedFor == null) save(currentTerm, candidate);
            resetElectionTimer();
        }
        send(candidate, new RequestVoteReply(currentTerm, granted));
    }

    private void countVotes() {
        if (!membership.configuration().isQuorum(votes)) return;
        become(Role.LEADER, id());
        log("leader of term " + currentTerm);
        if (!options.checkQuorum()) cancel(new Election());
        membership.configuration().all().forEach(this::track);
        heartbeat();
        if (options.noOp()) add(new NoOp(), null);
    }

    // ------------------------------------------------------------------ log replication (§5.3)

    /** A leader begins to send its log to this server. */
    private void track(NodeId server) {
        if (server.equals(id())) return;
        nextIndex.putIfAbsent(server, log.lastIndex() + 1);
        matchIndex.putIfAbsent(server, 0);
    }

    private void heartbeat() {
        after(options.heartbeat(), new Heartbeat());
        for (NodeId server : nextIndex.keySet()) replicate(server, false);
        if (reads.isAsked() || options.reads() == Options.Reads.LEASE) askForConfirmation(null, null);
    }

    /** A leader adds an entry to its log; {@code client}, if there is one, is answered when it has been applied. */
    private void add(Command command, NodeId client) {
        log.append(disk(), new Entry(currentTerm, command));
        if (client != null) clients.put(log.lastIndex(), client);
        if (command instanceof Configuration latest) {
            membership.use(latest, log.lastIndex());                    // §6: from the moment it is in the log
            latest.all().forEach(this::track);
        }
        if (options.batching().isZero()) flush();
        else if (log.savedIndex() == log.lastIndex() - 1) after(options.batching(), new Flush());
    }

    private void flush() {
        log.save(disk());
        for (NodeId server : nextIndex.keySet()) replicate(server, true);
        advanceCommitIndex();
    }

    /** Sends what this server lacks as far as is known. A heartbeat has no entries; but its answer tells if some are missing. */
    private void replicate(NodeId to, boolean withEntries) {
        int prevLogIndex = nextIndex.get(to) - 1;
        if (prevLogIndex < log.snapshotIndex()) {
            send(to, new InstallSnapshot(currentTerm, Log.snapshot(disk())));
        } else {
            List<Entry> entries = withEntries ? log.from(prevLogIndex + 1) : List.of();
            send(to, new AppendEntries(currentTerm, prevLogIndex, log.termAt(prevLogIndex), entries, commitIndex));
        }
    }

    /** Whoever leads this term: a candidate, too, returns to being a follower (§5.2). */
    private void follow(NodeId from) {
        assert role != Role.LEADER : from + " and " + id() + " both lead term " + currentTerm;
        if (!from.equals(leader)) become(Role.FOLLOWER, from);
        resetElectionTimer();
        hearLeader();
    }

    private void appendEntries(NodeId from, AppendEntries m) {
        follow(from);
        if (!isConsistent(m.prevLogIndex(), m.prevLogTerm(), log)) {
            send(from, new AppendEntriesReply(currentTerm, false, 0, options.conflictHints() ? conflict(m.prevLogIndex(), log) : null));
            return;
        }
        int conflict = firstConflict(m.prevLogIndex(), m.entries(), log);
        if (conflict > 0) {
            log.truncate(disk(), conflict);
            lookUpConfiguration();
        }
        int index = m.prevLogIndex();
        for (Entry entry : m.entries()) {
            index++;
            if (index <= log.lastIndex()) continue;
            log.append(disk(), entry);
            if (entry.command() instanceof Configuration latest) membership.use(latest, index);
        }
        log.save(disk());                                               // before the leader counts on it
        commitIndex = followerCommitIndex(commitIndex, m.leaderCommit(), index);
        apply();
        send(from, new AppendEntriesReply(currentTerm, true, index, null));
    }

    /**
     * What an answer says holds for what was sent, which may be long ago: {@code matchIndex} never falls, and {@code nextIndex} not below
     * it.
     */
    private void appended(NodeId from, AppendEntriesReply m) {
        if (role != Role.LEADER || !nextIndex.containsKey(from)) return;
        if (options.checkQuorum()) votes.add(from);
        int before = matchIndex.get(from), match = Math.max(before, m.matchIndex());
        if (m.success()) {
            matchIndex.put(from, match);
            nextIndex.put(from, match + 1);
            if (match == before && match < log.lastIndex()) replicate(from, true);      // it still waits: what was sent may be lost
            advanceCommitIndex();
            if (membership.isChanging()) goOnChangingServers();
            handOver();
        } else {
            int next = nextIndex.get(from);
            nextIndex.put(from, Math.max(match + 1, Math.min(next - 1, nextIndexAfter(m.conflict(), next, log))));
            replicate(from, true);
        }
    }

    // ------------------------------------------------------------------ commitment

    private void advanceCommitIndex() {
        Configuration now = membership.configuration();
        int next = leaderCommitIndex(commitIndex, currentTerm, matches(now.servers()), log);
        if (now.isJoint()) next = Math.min(next, leaderCommitIndex(commitIndex, currentTerm, matches(now.next()), log));
        if (next == commitIndex) return;
        commitIndex = next;
        apply();
        if (reads.isAsked()) answerReads();
        goOnChangingServers();
    }

    private List<Integer> matches(List<NodeId> servers) {
        var matches = new ArrayList<Integer>(servers.size());
        for (NodeId server : servers) matches.add(server.equals(id()) ? log.savedIndex() : matchIndex.getOrDefault(server, 0));
        return matches;
    }

    private void apply() {
        assert commitIndex <= log.lastIndex() : id() + " takes entry " + commitIndex + " for committed, and has only " + log.lastIndex();
        while (lastApplied < commitIndex) {
            Reply reply = execute(log.entry(lastApplied + 1).command());
            lastApplied++;
            NodeId client = clients.remove(lastApplied);
            if (client != null && reply != null) send(client, reply);
        }
        if (options.snapshotEvery() > 0 && lastApplied - log.snapshotIndex() >= options.snapshotEvery()) {
            log.compact(disk(), new Snapshot(lastApplied, log.termAt(lastApplied), configurationAt(lastApplied), stateMachine.copy()));
        }
    }

    /** The answer; null if nobody waits for one. */
    private Reply execute(Command command) {
        return switch (command) {
            case Operation operation -> stateMachine.apply(operation);
            case Numbered request -> {
                int latest = stateMachine.latest(request.client());
                if (!isRepeated(request.sequenceNum(), latest)) yield new ClientReply(request.sequenceNum(), stateMachine.apply(request));
                yield request.sequenceNum() == latest ? new ClientReply(latest, stateMachine.latestReply(request.client())) : null;
            }
            case NoOp _, Configuration _ -> null;
        };
    }

    // ------------------------------------------------------------------ clients (§8)

    private void request(NodeId client, Command command) {
        if (role != Role.LEADER && leader != null && command instanceof LinKv.Request request) {
            send(leader, new LinKv.Forwarded(client, request));
        } else if (role != Role.LEADER || successor != null) {
            send(client, command instanceof LinKv.Request r ? LinKv.refusal(r) : new NotLeader(successor == null ? leader : successor));
        } else if (options.reads() != Options.Reads.LOG && (command instanceof Get || command instanceof Numbered(_, _, Get _))) {
            read(client, command);
        } else {
            add(command, client);
        }
    }

    private void read(NodeId client, Command read) {
        boolean hasLease = options.reads() == Options.Reads.LEASE && reads.hasLease(now());
        if (hasLease && mayRead(log.termAt(commitIndex), currentTerm)) answer(client, read);
        else askForConfirmation(client, read);
    }

    private void askForConfirmation(NodeId client, Command read) {
        int round = reads.begin(client, read);
        if (options.reads() == Options.Reads.LEASE) reads.beganAt(round, now());
        toOthers(new ConfirmLeader(currentTerm, round));
        answerReads();
    }

    private void confirmed(NodeId from, int round) {
        if (role != Role.LEADER) return;
        reads.answer(from, round);
        answerReads();
    }

    private void answerReads() {
        int confirmed = reads.confirmed(id(), membership.configuration());
        reads.extendLease(confirmed, options.shortestElectionTimeout());
        if (!mayRead(log.termAt(commitIndex), currentTerm)) return;
        for (Reads.Asked asked : reads.take(confirmed)) answer(asked.client(), asked.read());
    }

    private void answer(NodeId client, Command read) {
        if (read instanceof Numbered(_, int number, Operation get)) send(client, new ClientReply(number, stateMachine.apply(get)));
        else send(client, stateMachine.apply((Get) read));
    }

    // ------------------------------------------------------------------ snapshots (§7)

    private void install(NodeId from, Snapshot snapshot) {
        follow(from);
        if (snapshot.lastIncludedIndex() > commitIndex) {               // otherwise it is an old one
            log.compact(disk(), snapshot);
            restore(snapshot);
        }
        send(from, new AppendEntriesReply(currentTerm, true, snapshot.lastIncludedIndex(), null));
    }

    // ------------------------------------------------------------------ who the servers are (§6)

    private void changeServers(NodeId asker, List<NodeId> servers) {
        if (role != Role.LEADER) {
            send(asker, new NotLeader(leader));
        } else if (membership.isChanging() || !mayChangeServers(membership.index(), commitIndex, log.termAt(commitIndex), currentTerm)) {
            send(asker, new NotNow("the last change of servers, or an entry of this term, is not committed yet"));
        } else {
            membership.begin(asker, servers);
            servers.forEach(this::track);
            int last = log.lastIndex();
            goOnChangingServers();
            if (log.lastIndex() == last) flush();                       // the new ones have to catch up first
        }
    }

    private void goOnChangingServers() {
        Configuration next = membership.next(commitIndex, matchIndex, options.singleServerChanges());
        if (next != null) {
            add(next, null);
        } else if (membership.index() <= commitIndex && !membership.configuration().isJoint()) {
            NodeId asker = membership.done();
            if (asker != null) send(asker, new Ok());
            if (!membership.isChanging()) {
                nextIndex.keySet().retainAll(membership.configuration().servers());
                matchIndex.keySet().retainAll(membership.configuration().servers());
            }
            if (!membership.configuration().contains(id())) become(Role.FOLLOWER, null);
        }
    }

    // ------------------------------------------------------------------ quieter changes of leader (thesis, 9.6, 6.2, 3.10)

    private void askForPreVotes() {
        become(Role.FOLLOWER, null);
        votes.add(id());
        toOthers(new PreVote(currentTerm + 1, log.lastIndex(), log.lastTerm()));
        if (membership.configuration().isQuorum(votes)) campaign(false);
    }

    /** The answer is what a vote would be; but nothing is promised, so nothing is written down. */
    private void preVote(NodeId candidate, PreVote m) {
        boolean isUpToDate = isUpToDate(m.lastLogTerm(), m.lastLogIndex(), log.lastTerm(), log.lastIndex());
        NodeId vote = m.nextTerm() > currentTerm ? null : votedFor;
        boolean granted = !hearsLeader() && grantsVote(m.nextTerm(), currentTerm, vote, candidate, isUpToDate);
        send(candidate, new PreVoteReply(granted ? m.nextTerm() : currentTerm, granted));
    }

    private void preVoted(NodeId from, int term, boolean granted) {
        if (!granted && term > currentTerm) {
            save(term, null);
            become(Role.FOLLOWER, null);
        }
        boolean isAwaited = role == Role.FOLLOWER && !votes.isEmpty() && term == currentTerm + 1;
        if (granted && isAwaited && votes.add(from) && membership.configuration().isQuorum(votes)) campaign(false);
    }

    private boolean hearsLeader() {
        return hearsLeader || role == Role.LEADER;
    }

    private void hearLeader() {
        if (!options.preVote() && !options.checkQuorum()) return;
        hearsLeader = true;
        after(options.shortestElectionTimeout(), new Silence());
    }

    /** An election timeout has passed: a leader that no majority has answered meanwhile may long have a successor. */
    private void checkQuorum() {
        votes.add(id());
        boolean leads = membership.configuration().isQuorum(votes);
        votes.clear();
        if (!leads) become(Role.FOLLOWER, null);
    }

    private void transfer(NodeId asker, NodeId to) {
        if (role != Role.LEADER) {
            send(asker, new NotLeader(leader));
        } else if (!membership.configuration().contains(to)) {
            send(asker, new NotNow(to + " is no server"));
        } else {
            send(asker, new Ok());
            if (to.equals(id())) return;
            successor = to;
            after(options.longestElectionTimeout(), new TransferOver());
            handOver();
        }
    }

    /** Once the successor has the whole log it is told to begin. From then on it may be elected at any moment, so no lease holds. */
    private void handOver() {
        if (successor == null || matchIndex.get(successor) < log.lastIndex()) return;
        reads.forgoLease();
        send(successor, new TimeoutNow(currentTerm));
    }

    private void toOthers(Msg msg) {
        for (NodeId server : membership.configuration().all()) if (!server.equals(id())) send(server, msg);
    }
}
