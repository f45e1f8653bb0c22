package distsys.problems.kinds;

import distsys.see.problem.Problem;
import distsys.see.problem.Typed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Repair a follower's log by hand, and apply the commit rule (Ongaro and Ousterhout, §5.3 and §5.4.2).
 * The real servers produce the logs, hold the election and carry out the repair.
 */
public final class LogRepair implements Generator<LogRepair.Instance> {

    private static final int LEADER = 0, FOLLOWER = 1, NEW_ENTRIES = 2, LONGEST_LOG = 9;
    private static final List<String> NUMBERS = List.of("no", "one", "two", "three", "four", "five", "six", "seven");

    /**
     * @param logs    before the election: the leader's, the follower's, and three that the learner does not need
     * @param carried how many entries the first accepted request has
     * @param matches the leader's matchIndex for each of the other servers, some time later
     */
    record Instance(List<TermLog> logs, int carried, List<Integer> matches) {}

    @Override public Instance draw(Random random) {
        var logs = new ArrayList<>(DrivenRaft.troubledLogs(random));
        TermLog leader = logs.get(LEADER);
        // The follower to repair is the one with the most to lose.
        logs.subList(FOLLOWER, logs.size()).sort(Comparator.comparing(log -> log.shared(leader) - log.length()));
        int end = leader.length() + NEW_ENTRIES;
        List<Integer> matches = logs.stream().skip(1).map(log -> random.nextInt(log.shared(leader) + 1, end + 1)).toList();
        int doomed = logs.get(FOLLOWER).length() - logs.get(FOLLOWER).shared(leader);
        return new Instance(List.copyOf(logs), doomed > 2 ? 2 : 1, matches);
    }

    @Override public Optional<Problem> pose(Instance instance) {
        TermLog inherited = instance.logs().get(LEADER), follower = instance.logs().get(FOLLOWER);
        int shared = inherited.shared(follower), repaired = shared + instance.carried();
        boolean isDull = inherited.length() < shared + 2 || follower.length() <= repaired;
        boolean isTooLong = Math.max(inherited.length() + NEW_ENTRIES, follower.length()) > LONGEST_LOG;
        if (isDull || isTooLong || instance.matches().getFirst() < repaired) return Optional.empty();

        var cluster = new DrivenRaft(instance.logs());
        cluster.campaign(LEADER);
        if (!cluster.hasLeader()) return Optional.empty();
        cluster.append(NEW_ENTRIES);
        TermLog leader = cluster.log(LEADER);
        Typed rejections = rejections(inherited, follower, cluster.copyTo(FOLLOWER, repaired));
        Typed result = result(leader, follower, cluster.log(FOLLOWER));
        for (int at = 0; at < instance.matches().size(); at++) cluster.copyTo(FOLLOWER + at, instance.matches().get(at));
        Typed commit = commit(leader, instance.matches(), cluster.commitIndex());
        if (!Stream.of(rejections, result, commit).allMatch(Typed::defeatsMistakes)) return Optional.empty();
        return Optional.of(situation(leader, follower).ask(rejections).ask(result).ask(commit));
    }

    private static Problem situation(TermLog leader, TermLog follower) {
        return new Problem()
                .tell(("In a Raft cluster of five servers, S1 has restarted, won term %d and appended two entries. Its commit index "
                        + "is 0. Each box is an entry, and shows its term.").formatted(leader.lastTerm()))
                .show(TermLog.figure(List.of(leader, follower), TermLog::server))
                .tell(("S1 now repairs S2’s log, one AppendEntries request at a time. Its nextIndex for S2, the first entry to send, "
                        + "starts at %d and drops by one after each rejection. No message is lost, and S1 remains the leader.")
                        .formatted(leader.length() - NEW_ENTRIES + 1));
    }

    private static Typed rejections(TermLog inherited, TermLog follower, int answer) {
        int first = inherited.length(), shared = inherited.shared(follower), overlap = Math.min(first, follower.length());
        String start = "A request checks the entry just before nextIndex, so the first one asks for term %d at index %d."
                .formatted(inherited.lastTerm(), first);
        return Typed.number("How many requests does S2 reject?", answer)
                .mistake(first - overlap, "Having an entry at index %d is not enough: S2’s is from term %d, and S1’s from term %d."
                        .formatted(overlap, follower.termAt(overlap), inherited.termAt(overlap)))
                .mistake(answer + 1, start + " The request that checks index " + shared + " is accepted, and does not count.")
                .mistake(answer - 1, start + " The logs still differ at index " + (shared + 1) + ", so that check fails too.")
                .explained(start, start + " The checks from index %d down to %d fail, so S2 rejects %s requests."
                        .formatted(first, shared + 1, NUMBERS.get(answer)) + " The logs agree at index " + shared + ".");
    }

    private static Typed result(TermLog leader, TermLog before, TermLog after) {
        int shared = leader.shared(before);
        String carried = after.length() - shared == 1 ? "one entry" : "two entries";
        String deletion = "The entries at index %d conflict, so S2 deletes its own and all that follow it.".formatted(shared + 1);
        List<Integer> overwritten = Stream.concat(after.terms().stream(), before.terms().stream().skip(after.length())).toList();
        return Typed.sequence("The first request that S2 accepts carries only " + carried
                        + ". What is S2’s whole log just after that? Write the term of each entry.", after.terms())
                .mistake(overwritten, deletion)
                .mistake(leader.terms(), "That is S2’s log after further requests. This one carries only " + carried + ".")
                .mistake(after.upTo(after.length() - 1).terms(),
                        "The request checks index " + shared + ", and carries the " + carried + " after that index.")
                .explained("Find the last index at which the logs agree. The accepted request starts at the next index.",
                        deletion + " It then appends the " + carried + " from the request.");
    }

    private static Typed commit(TermLog leader, List<Integer> matches, int answer) {
        List<Integer> ranked = matches.stream().sorted(Comparator.reverseOrder()).toList();
        int onThree = ranked.get(1), onFour = ranked.get(2);
        String count = "Counting S1, a majority is known to have S1’s log up to index %d. That entry is from term %d, "
                .formatted(onThree, leader.termAt(onThree));
        String reason = count + (answer == 0 ? "and a leader commits by counting copies only if the entry is from its own term."
                : "S1’s own, so it is committed, together with all entries before it.");
        Typed part = Typed.number(("Later, with no new entries, S1 knows that its four followers match its log up to indices "
                + "%d, %d, %d and %d. What is its commit index then?").formatted(matches.toArray()), answer);
        if (answer == 0) {
            part.mistake(onThree, reason);
        } else {
            String ownCopy = "S1’s own copy counts too, so two followers are enough for a majority.";
            part.mistake(onFour, ownCopy);
            // A learner who forgets that copy but knows the term rule may find nothing to commit.
            part.mistake(0, ownCopy + " Two of them have an entry from S1’s own term, " + leader.lastTerm() + ".");
        }
        if (ranked.getFirst() > onThree) {
            part.mistake(ranked.getFirst(), "Only two of the five servers are known to have entry " + ranked.getFirst() + ".");
        }
        return part.explained("S1 itself has " + leader.length() + " entries. Find the last one that three servers have, "
                + "and look at its term.", reason);
    }
}
