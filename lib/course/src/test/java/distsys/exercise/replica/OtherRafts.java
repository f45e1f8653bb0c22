package distsys.exercise.replica;

import distsys.algo.replica.Replica;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Right Rafts that are built otherwise: other messages, other timers, other ways to keep things. None may lose a point. */
final class OtherRafts {

    private OtherRafts() {}

    /** Waits twice as long, speaks half as often, and sends entries in messages of their own, three at a time. */
    static class Calm extends Right {
        private boolean isBeating;

        @Override Duration patience() {
            return ms(300 + random().nextInt(300));
        }

        @Override void heartbeat() {
            if (role != Role.LEADER) return;
            isBeating = true;
            for (NodeId other : others()) replicate(other);
            isBeating = false;
            after(ms(100), new Heartbeat());
        }

        @Override List<Entry> entriesAfter(int index) {
            List<Entry> all = super.entriesAfter(index);
            return isBeating ? List.of() : all.subList(0, Math.min(3, all.size()));
        }

        /** An answer to a heartbeat may show that something is missing. */
        @Override void appended(NodeId from, Appended m) {
            super.appended(from, m);
            if (role == Role.LEADER && isCurrent(m) && m.success() && m.index() < lastIndex()) replicate(from);
        }
    }

    /** A new leader begins with a command of its own, which commits all that was there before; a leader that nobody answers gives up. */
    static class Careful extends Right {
        record Begin(int term) {}

        private final java.util.Set<NodeId> answered = new java.util.TreeSet<>();
        private int beats;

        @Override void lead() {
            answered.clear();
            beats = 0;
            super.lead();
            propose(new Begin(currentTerm));
        }

        @Override void appended(NodeId from, Appended m) {
            answered.add(from);
            super.appended(from, m);
        }

        @Override void heartbeat() {
            if (role == Role.LEADER && ++beats % 6 == 0) {
                if (!isMajority(1 + answered.size())) {
                    role = Role.FOLLOWER;
                    waitForLeader();
                }
                answered.clear();
            }
            super.heartbeat();
        }
    }

    /**
     * One clock tick for everything, one kind of message for everything, HashMaps, a key on the disk for each thing, and the log begins at
     * 1
     * with an entry that is none. It keeps its whole log.
     */
    static class Ticking extends Replica<Ticking.Msg> {
        enum Kind { ASK, YES, LOG, HAVE, LACK }

        record Entry(int term, Object command) {}
        sealed interface Msg {}
        record Tick() implements Msg {}
        record Packet(Kind kind, int term, int index, int logTerm, int committed, List<Entry> entries) implements Msg {}

        int term, committed, waited, patience, yes;
        String vote = "";
        boolean isLeader, isCandidate;
        List<Entry> log = new ArrayList<>(List.of(new Entry(0, null)));
        Map<String, Integer> have = new HashMap<>(), next = new HashMap<>();
        List<String> voters = new ArrayList<>();

        @Override protected void begin() {
            term = disk().read("term", 0);
            vote = disk().read("vote", "");
            for (int i = 1; i < disk().read("length", 1); i++) log.add(disk().read("entry" + i, null));
            rest();
            after(ms(10), new Tick());
        }

        private void rest() {
            waited = 0;
            patience = 15 + random().nextInt(20);
        }

        private void write(int newTerm, String newVote) {
            term = newTerm;
            vote = newVote;
            disk().write("term", term);
            disk().write("vote", vote);
            disk().sync();
        }

        private void write(int first) {
            for (int i = first; i < log.size(); i++) disk().write("entry" + i, log.get(i));
            disk().write("length", log.size());
            disk().sync();
        }

        @Override protected int propose(Object command) {
            if (!isLeader) return 0;
            log.add(new Entry(term, command));
            write(log.size() - 1);
            return log.size() - 1;                                          // the next tick sends it
        }

        @Override protected void hear(NodeId from, Msg msg) {
            switch (msg) {
                case Tick() -> tick();
                case Packet p -> {
                    if (p.term() > term) {
                        write(p.term(), "");
                        if (isLeader) rest();
                        isLeader = false;
                        isCandidate = false;
                    }
                    if (p.term() == term) take(from, p);
                    else if (p.kind() == Kind.LOG || p.kind() == Kind.ASK) say(from, Kind.LACK, 0, 0, List.of());
                }
            }
        }

        private void say(NodeId to, Kind kind, int index, int logTerm, List<Entry> entries) {
            send(to, new Packet(kind, term, index, logTerm, committed, entries));
        }

        private void tick() {
            after(ms(10), new Tick());
            waited++;
            if (isLeader) {
                for (NodeId to : others()) {
                    int from = next.get(to.name());
                    if (waited % 5 == 0 || from < log.size() && waited % 2 == 0) {
                        say(to, Kind.LOG, from - 1, log.get(from - 1).term(), new ArrayList<>(log.subList(from, log.size())));
                    }
                }
            } else if (waited >= patience) {
                write(term + 1, id().name());
                isCandidate = true;
                voters = new ArrayList<>(List.of(id().name()));
                rest();
                for (NodeId to : others()) say(to, Kind.ASK, log.size() - 1, log.getLast().term(), List.of());
            }
        }

        private void take(NodeId from, Packet p) {
            switch (p.kind()) {
                case ASK -> {
                    int mine = log.getLast().term();
                    boolean isWorse = p.logTerm() < mine || p.logTerm() == mine && p.index() < log.size() - 1;
                    if (isWorse || !vote.isEmpty() && !vote.equals(from.name())) return;
                    write(term, from.name());
                    rest();
                    say(from, Kind.YES, 0, 0, List.of());
                }
                case YES -> {
                    if (!isCandidate || voters.contains(from.name())) return;
                    voters.add(from.name());
                    if (2 * voters.size() <= servers().size()) return;
                    isCandidate = false;
                    isLeader = true;
                    leads(term);
                    for (NodeId to : others()) {
                        next.put(to.name(), log.size());
                        have.put(to.name(), 0);
                    }
                    waited = 4;
                }
                case LOG -> follow(from, p);
                case HAVE -> {
                    if (!isLeader) return;
                    have.merge(from.name(), p.index(), Math::max);
                    next.put(from.name(), have.get(from.name()) + 1);
                    count();
                }
                case LACK -> {
                    if (isLeader) {
                        int back = Math.min(next.get(from.name()), p.index() + 1);
                        next.put(from.name(), Math.max(have.get(from.name()) + 1, back));
                    }
                }
            }
        }

        private void follow(NodeId leader, Packet p) {
            isCandidate = false;
            rest();
            if (p.index() >= log.size() || log.get(p.index()).term() != p.logTerm()) {
                say(leader, Kind.LACK, Math.min(committed, p.index()), 0, List.of());        // what is committed agrees
                return;
            }
            for (int i = 0; i < p.entries().size(); i++) {
                int at = p.index() + 1 + i;
                if (at < log.size() && log.get(at).term() == p.entries().get(i).term()) continue;
                while (log.size() > at) log.removeLast();
                log.addAll(p.entries().subList(i, p.entries().size()));
                write(at);
                break;
            }
            int last = p.index() + p.entries().size();
            carryOut(Math.min(p.committed(), last));
            say(leader, Kind.HAVE, last, 0, List.of());
        }

        private void count() {
            var all = new ArrayList<>(have.values());
            all.add(log.size() - 1);
            all.sort(null);
            int most = all.get((all.size() - 1) / 2);
            if (log.get(most).term() == term) carryOut(most);
        }

        private void carryOut(int upTo) {
            while (committed < upTo) {
                committed++;
                commit(committed, log.get(committed).command());
            }
        }
    }
}
