package distsys.problems.kinds;

import static distsys.problems.kinds.FiveServers.MAJORITY;
import static distsys.problems.kinds.FiveServers.SERVERS;
import static distsys.problems.kinds.FiveServers.listed;
import static distsys.problems.kinds.FiveServers.names;
import static distsys.problems.kinds.TermLog.server;

import distsys.see.problem.Problem;
import distsys.see.problem.Typed;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Who can win a Raft election, and which entries are sure to survive (Ongaro and Ousterhout, §5.4).
 * The logs come from a run of the real servers, and so does every vote.
 */
public final class WhoWins implements Generator<WhoWins.Instance> {

    record Instance(List<TermLog> logs, List<Integer> down) {

        List<Integer> up() {
            return SERVERS.stream().filter(server -> !down.contains(server)).toList();
        }
    }

    /** @param voters for each candidate, who would vote for it if all servers were up */
    private record Poll(List<List<Integer>> voters) {

        /** What voters would do if they compared only one number. */
        static Poll comparing(List<TermLog> logs, ToIntFunction<TermLog> rank) {
            return new Poll(logs.stream().map(candidate -> SERVERS.stream()
                    .filter(voter -> rank.applyAsInt(logs.get(voter)) <= rank.applyAsInt(candidate)).toList()).toList());
        }

        List<Integer> votes(int candidate, List<Integer> up) {
            return voters.get(candidate).stream().filter(up::contains).toList();
        }

        List<Integer> winners(List<Integer> up, int needed) {
            return up.stream().filter(candidate -> votes(candidate, up).size() >= needed).toList();
        }
    }

    @Override public Instance draw(Random random) {
        int down = random.nextInt(4) == 0 ? 2 : 1;
        return new Instance(drawLogs(random),
                random.ints(0, SERVERS.size()).distinct().limit(down).sorted().boxed().toList());
    }

    /**
     * Varies the paper's figure 8. Wholly random runs seldom have both an unsafe entry that a majority
     * has, and a safe one that some server lacks.
     */
    private static List<TermLog> drawLogs(Random random) {
        int straggler = 0, leader = 1, rival = 2;
        List<Integer> followers = List.of(3, 4);
        var cluster = new DrivenRaft(SERVERS.size());
        cluster.campaign(straggler);
        cluster.append(random.nextInt(1, 3));
        SERVERS.forEach(cluster::copyTo);
        cluster.append(random.nextInt(6));

        cluster.campaign(leader);
        cluster.append(random.nextInt(1, 3));
        cluster.copyTo(rival);
        followers.forEach(cluster::copyTo);
        if (random.nextBoolean()) cluster.campaign(leader);
        cluster.append(random.nextInt(1, 3));

        cluster.campaign(rival);
        cluster.append(random.nextInt(1, 3));

        cluster.campaign(leader);
        for (int follower : followers) {
            cluster.copyTo(follower);
            cluster.append(random.nextInt(2));
        }
        return Lists.shuffled(cluster.logs(), random);
    }

    @Override public Optional<Problem> pose(Instance instance) {
        List<TermLog> logs = instance.logs();
        var cluster = new DrivenRaft(logs);
        var poll = new Poll(SERVERS.stream().map(cluster::campaign).toList());
        Typed winners = winners(instance, poll);
        if (!winners.defeatsMistakes()) return Optional.empty();
        return survivors(logs, poll).map(survivors -> new Problem()
                .tell("These are the logs of a Raft cluster of five servers. Each box is an entry, and shows its term. "
                        + "There is no leader, and no message is in flight. A server that is down keeps its disk.")
                .show(TermLog.figure(logs, at -> server(at) + (instance.down().contains(at) ? " (down)" : "")))
                .ask(winners).ask(survivors));
    }

    private static Typed winners(Instance instance, Poll poll) {
        List<Integer> up = instance.up(), winners = poll.winners(up, MAJORITY);
        Typed part = Typed.set("With " + listed(instance.down()) + " down, which servers could become the next leader?",
                names(winners)).words(names(SERVERS));
        SERVERS.forEach(candidate -> part.member(server(candidate), chances(instance, poll, candidate)));
        addMistake(part, instance, poll, Poll.comparing(instance.logs(), TermLog::length).winners(up, MAJORITY),
                "Voters compare the last terms first, and the lengths only if those are equal.");
        if (up.size() > MAJORITY) {
            addMistake(part, instance, poll, poll.winners(up, up.size()), "A winner need not have the most up-to-date log.");
        } else {
            addMistake(part, instance, poll, poll.winners(up, 2), "A winner needs a majority of all five servers.");
        }
        return part.explained("Rank the logs of " + listed(up) + " by their last term, and then by their length.",
                "A server votes for a candidate whose log ends in a later term, or in the same term and is at least as long.\n"
                        + up.stream().map(candidate -> chances(instance, poll, candidate)).collect(Collectors.joining("\n")));
    }

    /** The reason is the rule, applied to the first server that the mistake misjudges. */
    private static void addMistake(Typed part, Instance instance, Poll poll, List<Integer> given, String rule) {
        List<Integer> winners = poll.winners(instance.up(), MAJORITY);
        part.mistake(names(given), SERVERS.stream().filter(server -> given.contains(server) != winners.contains(server))
                .findFirst().map(server -> rule + " " + chances(instance, poll, server)).orElse(rule));
    }

    private static String chances(Instance instance, Poll poll, int candidate) {
        if (instance.down().contains(candidate)) return server(candidate) + " is down, so it can neither run nor vote.";
        List<Integer> votes = poll.votes(candidate, instance.up());
        List<Integer> refusals = instance.up().stream().filter(voter -> !votes.contains(voter)).toList();
        return server(candidate) + (votes.size() >= MAJORITY ? " can win, with the votes of " + listed(votes) + "."
                : " cannot get three votes: it is less up to date than " + listed(refusals) + ".");
    }

    private static Optional<Typed> survivors(List<TermLog> logs, Poll poll) {
        List<Integer> winners = poll.winners(SERVERS, MAJORITY);
        int asked = winners.stream().max(Comparator.comparing(winner -> onMajority(logs, logs.get(winner)))).orElseThrow();
        TermLog log = logs.get(asked);
        int rival = winners.stream().min(Comparator.comparing(winner -> log.shared(logs.get(winner)))).orElseThrow();
        int safe = log.shared(logs.get(rival));
        int everywhere = logs.stream().mapToInt(log::shared).min().orElseThrow();
        boolean isDull = safe == everywhere || safe == onMajority(logs, log);
        if (isDull || hasLaterThreat(logs, log.upTo(safe))) return Optional.empty();

        String threat = "%s lacks %s’s entry at index %d, and can overwrite it after winning with the votes of %s."
                .formatted(server(rival), server(asked), safe + 1, listed(poll.votes(rival, SERVERS)));
        Typed part = Typed.number("Suppose instead that all five are up before the next election. Up to which index do the logs "
                + "of all possible future leaders agree?", safe);
        part.mistake(everywhere, "An entry need not be on all five servers. No server that lacks %s’s entry at index %d can win."
                .formatted(server(asked), everywhere + 1));
        for (int index = safe + 1; index <= log.length(); index++) {
            part.mistake(index, (index <= onMajority(logs, log) ? "Being on a majority is not enough. " : "") + threat);
        }
        return Optional.of(part.explained("Find all servers that could win when five can vote, and compare their logs.",
                "Now %s could win, and their logs agree up to index %d. %s".formatted(listed(winners), safe, threat)));
    }

    /** The index up to which a majority has this log. */
    private static int onMajority(List<TermLog> logs, TermLog log) {
        return logs.stream().map(log::shared).sorted().toList().get(logs.size() - MAJORITY);
    }

    /**
     * A half-finished repair can lower a voter's last term, so a server that cannot win now may win later.
     * Without such a server, looking one election ahead is enough.
     */
    private static boolean hasLaterThreat(List<TermLog> logs, TermLog safe) {
        return logs.stream().anyMatch(log -> log.conflictsWith(safe) && log.lastTerm() > safe.lastTerm());
    }
}
