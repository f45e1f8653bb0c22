package distsys.problems.kinds;

import distsys.algo.dynamo.Seen;
import distsys.algo.dynamo.Siblings;
import distsys.algo.dynamo.Version;
import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.problem.Typed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * What may a read return from these servers? Every possible set of replies is merged by
 * {@link Siblings}, as a coordinator would merge it (DeCandia et al. 2007, §4.5 and §4.6).
 */
public final class QuorumState implements Generator<QuorumState.Instance> {

    private static final int VERSIONS = 5;

    /**
     * @param held   each server's version, in the order of the preference list; only a sloppy store has more than n servers
     * @param down   the replica that is unreachable
     * @param wanted the version that the second part's read must not miss
     * @param w      the write quorum in the last part
     */
    record Instance(int n, int r, List<Integer> held, int down, int wanted, int w) {}

    @Override public Instance draw(Random random) {
        int servers = random.nextInt(6, 8), n = random.nextBoolean() ? servers : servers - 2;
        return new Instance(n, random.nextInt(2, 4), random.ints(servers, 1, VERSIONS + 1).boxed().toList(),
                random.nextInt(n), random.nextInt(3, VERSIONS + 1), random.nextInt(1, n));
    }

    @Override public Optional<Problem> pose(Instance it) {
        SortedSet<Integer> results = results(asked(it), it.r);
        if (results.size() < 2 || results.first() >= it.wanted || results.last() < it.wanted) return Optional.empty();
        Typed versions = versions(it, results), always = safeInEveryRun(it);
        if (!versions.defeatsMistakes() || !always.defeatsMistakes()) return Optional.empty();
        var rows = new LinkedHashMap<String, List<?>>();
        rows.put("version", it.held);
        String quorums = isSloppy(it) ? "sloppy quorums. The servers are numbered in the order of the key’s preference list"
                : "strict quorums";
        return Optional.of(new Problem()
                .tell("A Dynamo-style store has N = " + it.n + " and " + quorums + ". Each server holds the version of the key "
                        + "shown below, and a higher version supersedes a lower one.")
                .show(Figure.blocks("server", 1, rows))
                .tell("Only server " + (it.down + 1) + " is unreachable. A read uses the first R replies, which may come from "
                        + "any of the servers that it asks. No server’s version changes during the read.")
                .ask(versions).ask(safeNow(it)).ask(always));
    }

    private static boolean isSloppy(Instance it) {
        return it.held.size() > it.n;
    }

    private static List<Integer> asked(Instance it) {
        return IntStream.range(0, it.held.size()).filter(server -> server != it.down).limit(it.n).mapToObj(it.held::get).toList();
    }

    private static String whoReplies(Instance it) {
        return (isSloppy(it) ? "The read asks the first " + it.n + " reachable servers, which hold " : "The reachable replicas hold ")
                + Lists.inWords(asked(it)) + ". ";
    }

    private static SortedSet<Integer> results(List<Integer> asked, int replies) {
        var results = new TreeSet<Integer>();
        for (int subset = 0; subset < 1 << asked.size(); subset++) {
            if (Integer.bitCount(subset) != replies) continue;
            var coordinator = new Siblings("reader", List.of());
            for (int at = 0; at < asked.size(); at++) {
                if ((subset >> at & 1) == 1) coordinator.merge(List.of(version(asked.get(at))));
            }
            results.add(coordinator.versions().getFirst().number());
        }
        return results;
    }

    private static Version version(int number) {
        return new Version(number, "writer", number, Seen.NONE.with("writer", number - 1));
    }

    private static Typed versions(Instance it, SortedSet<Integer> results) {
        Typed part = Typed.set("Which versions may a read with R = " + it.r + " return?", results)
                .mistake(asked(it), "The read returns the newest of " + it.r + " replies, so not every version that it hears of can win.")
                .mistake(results(it.held, it.r), "Not every server replies. " + whoReplies(it).strip());
        for (int version = 1; version <= VERSIONS; version++) {
            String reason = !asked(it).contains(version) ? "None of them has version " + version + "."
                    : results.contains(version) ? "Version " + version + " can be the newest of " + it.r + " replies."
                    : "Any " + it.r + " of these include a version newer than " + version + ".";
            part.member(version, whoReplies(it) + reason);
        }
        return part.explained("Work out which servers can reply.",
                whoReplies(it) + "The " + (it.r == 2 ? "two" : "three") + " replies with the lowest versions give version "
                        + results.first() + ", and any newer version among these servers can win too.");
    }

    private static Typed safeNow(Instance it) {
        int smallest = IntStream.rangeClosed(1, asked(it).size())
                .filter(replies -> results(asked(it), replies).first() >= it.wanted).findFirst().orElseThrow();
        String worst = "The " + (smallest - 1) + " servers with versions below " + it.wanted + " may reply first";
        return Typed.number("In this state, what is the smallest R that guarantees at least version " + it.wanted + "?", smallest)
                .mistake(smallest - 1, worst + ".")
                .explained("Count the servers that can reply with a version below " + it.wanted + ".",
                        whoReplies(it) + worst + ", so it takes " + smallest + " replies.");
    }

    private static Typed safeInEveryRun(Instance it) {
        int missed = it.n - it.w;
        return Typed.number("Another store has strict quorums, N = " + it.n + " and W = " + it.w
                        + ". What is the smallest R with which no read ever misses an acknowledged write?", missed + 1)
                .mistake(missed, "Then R + W = N, so a read may hear from just the replicas that the write missed.")
                .mistake(it.n / 2 + 1, "That is a majority, but what counts is the overlap with W = " + it.w + ".")
                .explained("How many of the " + it.n + " replicas may lack an acknowledged write?",
                        "R + W > N, so R must exceed " + it.n + " − " + it.w + " = " + missed + ".");
    }
}
