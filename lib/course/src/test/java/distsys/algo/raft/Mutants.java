package distsys.algo.raft;

import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Mistakes that people have made when they wrote a Raft server: each a server that makes just this one. */
final class Mutants {

    private Mutants() {}

    /** A mistake, in words that go on from "a server that", and a seed on which it shows. */
    record Mutant(String mistake, Supplier<Raft> server, long seed) {}

    /** Those that an {@link Ordeal} finds out. */
    static List<Mutant> all() {
        return List.of(
                new Mutant("cuts its log off behind the new entries, though nothing conflicts", TruncatesAlways::new, 1),
                new Mutant("takes new entries without looking at the one before them", ChecksNothing::new, 11),
                new Mutant("takes entries that begin beyond the end of its log", AcceptsGaps::new, 1),
                new Mutant("refuses entries, and stores them all the same", RefusesAndStores::new, 1),
                new Mutant("commits up to where the leader has, whatever its own log holds there", CommitsBlindly::new, 1),
                new Mutant("votes, and does not write it down", ForgetsItsVote::new, 118),
                new Mutant("begins each life by writing down term 0", SavesDefaults::new, 118),
                new Mutant("votes for whoever has the longer log", ComparesLengths::new, 14),
                new Mutant("votes for those whose log is behind its own", ComparesTheWrongWay::new, 1),
                new Mutant("adopts a later term after it has refused the vote", AdoptsTooLate::new, 257),
                new Mutant("counts a vote that comes twice as two", CountsTwice::new, 54),
                new Mutant("stands for election once", StandsOnce::new, 1),
                new Mutant("goes on sending heartbeats when it no longer leads", BeatsOn::new, 2),
                new Mutant("takes an answer for what its log holds by now", MatchesNow::new, 1),
                new Mutant("tries the same entry again after each refusal", StaysWhereItIs::new, 1),
                new Mutant("answers a client with the result of whatever stands where its command was", AnswersByIndex::new, 214),
                new Mutant("applies entries in two places", AppliesTwice::new, 2),
                new Mutant("carries out a request as often as it comes", CarriesOutAgain::new, 1),
                new Mutant("hands only the first snapshot to its state machine", LosesSecondSnapshot::new, 2),
                new Mutant("reads before it knows what is committed", ReadsTooEarly::new, 2));
    }

    static class TruncatesAlways extends Raft {
        @Override protected int firstConflict(int prevLogIndex, List<Entry> entries, Log log) {
            return prevLogIndex < log.lastIndex() ? prevLogIndex + 1 : 0;
        }
    }

    static class ChecksNothing extends Raft {
        @Override protected boolean isConsistent(int prevLogIndex, int prevLogTerm, Log log) {
            return prevLogIndex <= log.lastIndex();
        }
    }

    static class AcceptsGaps extends Raft {
        @Override protected boolean isConsistent(int prevLogIndex, int prevLogTerm, Log log) {
            return prevLogIndex > log.lastIndex() || super.isConsistent(prevLogIndex, prevLogTerm, log);
        }
    }

    static class RefusesAndStores extends Raft {
        private boolean isOn;

        @Override protected boolean isConsistent(int prevLogIndex, int prevLogTerm, Log log) {
            return isOn || super.isConsistent(prevLogIndex, prevLogTerm, log);
        }

        @Override protected void receive(NodeId from, Msg msg) {
            if (msg instanceof AppendEntries m && m.term() >= term() && !isConsistent(m.prevLogIndex(), m.prevLogTerm(), log())) {
                send(from, new AppendEntriesReply(m.term(), false, 0, null));
                isOn = true;
            }
            super.receive(from, msg);
            isOn = false;
        }
    }

    static class CommitsBlindly extends Raft {
        @Override protected int followerCommitIndex(int commitIndex, int leaderCommit, int lastNewEntry) {
            return Math.max(commitIndex, leaderCommit);
        }
    }

    static class CountsOldTerms extends Raft {
        CountsOldTerms() {}

        CountsOldTerms(Options options) {
            super(options);
        }

        @Override protected int leaderCommitIndex(int commitIndex, int currentTerm, List<Integer> matchIndex, Log log) {
            matchIndex.sort(null);
            return Math.max(commitIndex, matchIndex.get((matchIndex.size() - 1) / 2));
        }
    }

    /** As in the thesis, 4.1, before the correction of 2015. */
    static class ChangesServersEarly extends Raft {
        ChangesServersEarly(Options options) {
            super(options);
        }

        @Override protected boolean mayChangeServers(int configurationIndex, int commitIndex, int committedTerm, int currentTerm) {
            return configurationIndex <= commitIndex;
        }
    }

    static class ForgetsItsVote extends Raft {
        ForgetsItsVote() {}

        ForgetsItsVote(Options options) {
            super(options);
        }

        @Override void save(int term, NodeId vote) {
            currentTerm = term;
            votedFor = vote;
        }
    }

    static class SavesDefaults extends Raft {
        @Override protected void start() {
            save(0, null);
            super.start();
        }
    }

    static class ComparesLengths extends Raft {
        @Override protected boolean isUpToDate(int candidateLastTerm, int candidateLastIndex, int lastTerm, int lastIndex) {
            return candidateLastIndex >= lastIndex;
        }
    }

    static class ComparesTheWrongWay extends Raft {
        @Override protected boolean isUpToDate(int candidateLastTerm, int candidateLastIndex, int lastTerm, int lastIndex) {
            return super.isUpToDate(lastTerm, lastIndex, candidateLastTerm, candidateLastIndex);
        }
    }

    static class AdoptsTooLate extends Raft {
        @Override protected void receive(NodeId from, Msg msg) {
            if (msg instanceof RequestVote m && m.term() > term()) {
                send(from, new RequestVoteReply(term(), false));
                super.receive(from, new RequestVoteReply(m.term(), false));
            } else {
                super.receive(from, msg);
            }
        }
    }

    static class CountsTwice extends Raft {
        @Override protected void receive(NodeId from, Msg msg) {
            boolean isSecond = msg instanceof RequestVoteReply m && m.voteGranted() && votes.contains(from);
            super.receive(isSecond ? peers().stream().filter(p -> !votes.contains(p)).findFirst().orElse(from) : from, msg);
        }
    }

    static class WaitsForAnybody extends Raft {
        @Override protected void receive(NodeId from, Msg msg) {
            super.receive(from, msg);
            if (msg instanceof RequestVote) after(random().delay(ms(150), ms(300)), new Election());
        }
    }

    static class StandsOnce extends Raft {
        @Override protected void receive(NodeId from, Msg msg) {
            if (!(msg instanceof Election) || role() != Role.CANDIDATE) super.receive(from, msg);
        }
    }

    static class BeatsOn extends Raft {
        private boolean beats;

        @Override protected void receive(NodeId from, Msg msg) {
            beats |= role() == Role.LEADER;
            if (beats && role() != Role.LEADER && msg instanceof Heartbeat) {
                after(ms(50), new Heartbeat());
                for (NodeId peer : group()) {
                    var beat = new AppendEntries(term(), log().lastIndex(), log().lastTerm(), List.of(), commitIndex());
                    if (!peer.equals(id())) send(peer, beat);
                }
                return;
            }
            super.receive(from, msg);
            if (beats && role() != Role.LEADER) after(ms(50), new Heartbeat());
        }
    }

    static class BelievesOldAnswers extends Raft {
        @Override protected void receive(NodeId from, Msg msg) {
            boolean isOld = msg instanceof AppendEntriesReply m && m.success() && m.term() < term();
            super.receive(from, isOld ? new AppendEntriesReply(term(), true, ((AppendEntriesReply) msg).matchIndex(), null) : msg);
        }
    }

    static class MatchesNow extends Raft {
        @Override protected void receive(NodeId from, Msg msg) {
            boolean isStored = msg instanceof AppendEntriesReply m && m.success();
            super.receive(from, isStored ? new AppendEntriesReply(((AppendEntriesReply) msg).term(), true, log().lastIndex(), null) : msg);
        }
    }

    static class StaysWhereItIs extends Raft {
        @Override protected void receive(NodeId from, Msg msg) {
            Integer next = nextIndex().get(from);
            super.receive(from, msg);
            if (msg instanceof AppendEntriesReply m && !m.success() && nextIndex().containsKey(from)) nextIndex.put(from, next);
        }
    }

    static class AnswersByIndex extends Raft {
        @Override protected void receive(NodeId from, Msg msg) {
            var waiting = new TreeMap<>(clients);
            super.receive(from, msg);
            if (role() != Role.LEADER) waiting.tailMap(lastApplied(), false).forEach(clients::putIfAbsent);
        }
    }

    static class AppliesTwice extends Raft {
        @Override protected void receive(NodeId from, Msg msg) {
            int before = lastApplied();
            super.receive(from, msg);
            if (!(msg instanceof AppendEntries) || lastApplied() == before) return;
            if (log().entry(lastApplied()).command() instanceof Numbered(_, _, Operation last)) stateMachine().apply(last);
        }
    }

    static class CarriesOutAgain extends Raft {
        @Override protected boolean isRepeated(int sequenceNum, int latest) {
            return false;
        }
    }

    static class LosesSecondSnapshot extends Raft {
        private boolean hasOne;

        LosesSecondSnapshot() {
            super(Options.PAPER.withSnapshotEvery(3));
        }

        @Override protected void receive(NodeId from, Msg msg) {
            StateMachine before = stateMachine();
            super.receive(from, msg);
            if (!(msg instanceof InstallSnapshot) || stateMachine() == before) return;
            if (hasOne) stateMachine = before;
            hasOne = true;
        }
    }

    static class ReadsTooEarly extends Raft {
        ReadsTooEarly() {
            super(Options.PAPER.withReads(Options.Reads.READ_INDEX).withHeartbeat(Duration.ofMillis(50)));
        }

        @Override protected boolean mayRead(int committedTerm, int currentTerm) {
            return true;
        }
    }
}
