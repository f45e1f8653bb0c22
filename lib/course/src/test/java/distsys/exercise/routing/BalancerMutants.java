package distsys.exercise.routing;

import distsys.algo.routing.Picker;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/** Wrong answers to 19c-balancer. The reference is a heuristic whose constants are free, so it is not changed mechanically. */
@Mutants(value = "19c-balancer", mechanical = false, seeds = 100)
final class BalancerMutants {

    private BalancerMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base implements Picker {
        final Random random;
        final List<Integer> all = new ArrayList<>();
        final int[] open, errors;
        final long[] backAt;

        Base(int servers, long seed) {
            random = new Random(seed);
            for (int s = 0; s < servers; s++) all.add(s);
            open = new int[servers];
            errors = new int[servers];
            backAt = new long[servers];
            Arrays.fill(backAt, Integer.MIN_VALUE);
        }

        @Override public int pick(long now, Loads latest) {
            var usable = new ArrayList<Integer>();
            for (int s : all) if (random.nextDouble() < weight(now, s)) usable.add(s);
            var sample = new ArrayList<>(candidates(usable));
            if (sample.isEmpty()) return -1;
            Collections.shuffle(sample, random);
            int best = Collections.min(sample.subList(0, Math.min(choices(), sample.size())), Comparator.comparing(s -> load(latest, s)));
            open[best]++;
            return best;
        }

        double weight(long now, int server) {
            return (now - backAt[server]) / 4_000.0;
        }

        List<Integer> candidates(List<Integer> usable) {
            return 2 * usable.size() < all.size() ? all : usable;
        }

        int choices() {
            return 2;
        }

        int load(Loads latest, int server) {
            return latest.queues().get(server) + open[server];
        }

        @Override public void succeeded(long now, int server, long took) {
            open[server]--;
            errors[server] = 0;
        }

        @Override public void failed(long now, int server) {
            open[server]--;
            blame(now, server);
        }

        @Override public void timedOut(long now, int server) {
            open[server]--;
            blame(now, server);
        }

        void blame(long now, int server) {
            errors[server]++;
            if (errors[server] >= 3) eject(now, server);
        }

        void eject(long now, int server) {
            backAt[server] = now + 500;
        }
    }

    @Mutant(value = "sends everything to the server with the lowest figure", fails = "spreads", hints = {
            "Forty balancers read the same figures. What do they all do until the next refresh?",
            "Do not always take the best of all servers. Draw two at random, and take the better one."})
    static final class LeastLoaded extends Base {
        LeastLoaded(int servers, long seed) {
            super(servers, seed);
        }

        @Override int choices() {
            return all.size();
        }

        @Override int load(Loads latest, int server) {
            return latest.queues().get(server);
        }
    }

    @Mutant(value = "takes the best of all servers, after adding its own requests", fails = "spreads", hints = {
            "Forty balancers read the same figures. What do they all do until the next refresh?",
            "Do not always take the best of all servers. Draw two at random, and take the better one."})
    static final class LeastLoadedPlusOwn extends Base {
        LeastLoadedPlusOwn(int servers, long seed) {
            super(servers, seed);
        }

        @Override int choices() {
            return all.size();
        }
    }

    @Mutant(value = "picks at random", fails = "spreads", hints = {
            "Which of the numbers that you have shows that this server is falling behind?",
            "Each balancer sends it too few requests to notice. Compare two random servers by latest.queues() plus your own count."})
    static final class IgnoresLoad extends Base {
        IgnoresLoad(int servers, long seed) {
            super(servers, seed);
        }

        @Override int choices() {
            return 1;
        }
    }

    @Mutant(value = "ignores the shared figures", fails = "spreads", hints = {
            "Which of the numbers that you have shows that this server is falling behind?",
            "Each balancer sends it too few requests to notice. Compare two random servers by latest.queues() plus your own count."})
    static final class OwnCountOnly extends Base {
        OwnCountOnly(int servers, long seed) {
            super(servers, seed);
        }

        @Override int load(Loads latest, int server) {
            return open[server];
        }
    }

    @Mutant(value = "counts the picks of all balancers in a static field", fails = "spreads", hints = {
            "Balancers run on different machines. What can one know about another's requests?",
            "Keep all state in instance fields, and use only the Random that was made from the seed."})
    static final class SharesItsCount extends Base {
        private static int picks;

        SharesItsCount(int servers, long seed) {
            super(servers, seed);
            picks = 0;
        }

        @Override public int pick(long now, Loads latest) {
            picks++;
            Collections.rotate(all, picks);
            return super.pick(now, latest);
        }
    }

    @Mutant(value = "counts a fast error as a good response", fails = "avoids", hints = {
            "The server that fails has no queue. What else do you know about it?",
            "Count errors in a row, and stop picking a server that has three or more. Do so again if it still fails when it returns."})
    static final class ErrorsAreResponses extends Base {
        ErrorsAreResponses(int servers, long seed) {
            super(servers, seed);
        }

        @Override public void failed(long now, int server) {
            succeeded(now, server, 0);
        }
    }

    @Mutant(value = "ejects only when the count is exactly three, and never resets it", fails = "avoids", hints = {
            "The server that fails has no queue. What else do you know about it?",
            "Count errors in a row, and stop picking a server that has three or more. Do so again if it still fails when it returns."})
    static final class EjectsOnce extends Base {
        EjectsOnce(int servers, long seed) {
            super(servers, seed);
        }

        @Override void eject(long now, int server) {
            if (errors[server] == 3) super.eject(now, server);
        }
    }

    @Mutant(value = "uses only the shared figures, and ignores timeouts", fails = "avoids", hints = {
            "This server's figure is 0. What do you know about your own requests to it?",
            "Add your own open requests to each figure, and treat a timeout as an error."})
    static final class TrustsTheSilent extends Base {
        TrustsTheSilent(int servers, long seed) {
            super(servers, seed);
        }

        @Override int load(Loads latest, int server) {
            return latest.queues().get(server);
        }

        @Override public void timedOut(long now, int server) {
            open[server]--;
        }
    }

    @Mutant(value = "ejects a server forever", fails = "readmits", hints = {
            "The server is healthy again. Which of your numbers still counts against it, and what would ever change that number?",
            "An ejection must end after a while, and failed and timedOut must both lower your count of open requests."})
    static final class NeverReadmits extends Base {
        NeverReadmits(int servers, long seed) {
            super(servers, seed);
        }

        @Override void eject(long now, int server) {
            backAt[server] = Long.MAX_VALUE;
        }
    }

    @Mutant(value = "does not lower the count of open requests after an error", fails = "readmits", hints = {
            "The server is healthy again. Which of your numbers still counts against it, and what would ever change that number?",
            "An ejection must end after a while, and failed and timedOut must both lower your count of open requests."})
    static final class ErrorStaysOpen extends Base {
        ErrorStaysOpen(int servers, long seed) {
            super(servers, seed);
        }

        @Override public void failed(long now, int server) {
            blame(now, server);
        }
    }

    @Mutant(value = "does not lower the count of open requests after a timeout", fails = "readmits", hints = {
            "The server is healthy again. Which of your numbers still counts against it, and what would ever change that number?",
            "An ejection must end after a while, and failed and timedOut must both lower your count of open requests."})
    static final class TimeoutStaysOpen extends Base {
        TimeoutStaysOpen(int servers, long seed) {
            super(servers, seed);
        }

        @Override public void timedOut(long now, int server) {
            blame(now, server);
        }
    }

    @Mutant(value = "gives a readmitted server its full share", fails = "warms", hints = {
            "The server has just returned, and its queue is empty. How attractive does it look?",
            "Consider a returning server only with a probability that rises from 0 to 1 over about four seconds."})
    static final class NoSlowStart extends Base {
        NoSlowStart(int servers, long seed) {
            super(servers, seed);
        }

        @Override double weight(long now, int server) {
            return now < backAt[server] ? 0 : 1;
        }
    }

    @Mutant(value = "ejects every server, and then has none to return", fails = "keepsCapacity", hints = {
            "Most servers returned errors. How many were you still using, and how much can they serve?",
            "If fewer than seven servers are usable, ignore the ejections and choose among all of them."})
    static final class GivesUp extends Base {
        GivesUp(int servers, long seed) {
            super(servers, seed);
        }

        @Override List<Integer> candidates(List<Integer> usable) {
            return usable;
        }
    }

    @Mutant(value = "ejects all servers but one", fails = "keepsCapacity", hints = {
            "Most servers returned errors. How many were you still using, and how much can they serve?",
            "If fewer than seven servers are usable, ignore the ejections and choose among all of them."})
    static final class KeepsTheLast extends Base {
        KeepsTheLast(int servers, long seed) {
            super(servers, seed);
        }

        @Override List<Integer> candidates(List<Integer> usable) {
            return usable.isEmpty() ? all.subList(0, 1) : usable;
        }
    }

    @Mutant(value = "uses ejected servers only when no other is left", fails = "keepsCapacity", hints = {
            "Most servers returned errors. How many were you still using, and how much can they serve?",
            "If fewer than seven servers are usable, ignore the ejections and choose among all of them."})
    static final class PanicsTooLate extends Base {
        PanicsTooLate(int servers, long seed) {
            super(servers, seed);
        }

        @Override List<Integer> candidates(List<Integer> usable) {
            return usable.isEmpty() ? all : usable;
        }
    }

    @Mutant(value = "does nothing but return 0", fails = "spreads", hints = {
            "Which servers did you use?",
            "Begin by drawing two servers at random and returning the less loaded one."})
    static final class AlwaysTheFirst extends Base {
        AlwaysTheFirst(int servers, long seed) {
            super(servers, seed);
        }

        @Override public int pick(long now, Loads latest) {
            return 0;
        }
    }

    @Right("takes the best of three, and never holds back more than three servers")
    static final class Capped extends Base {
        Capped(int servers, long seed) {
            super(servers, seed);
        }

        @Override int choices() {
            return 3;
        }

        @Override void eject(long now, int server) {
            if (all.stream().filter(s -> s != server && weight(now, s) < 1).count() < 3) super.eject(now, server);
        }
    }

    @Right("ejects for a second after five errors, warms up for three, and samples with replacement")
    static final class Patient extends Base {
        Patient(int servers, long seed) {
            super(servers, seed);
        }

        @Override double weight(long now, int server) {
            return (now - backAt[server]) / 3_000.0;
        }

        @Override List<Integer> candidates(List<Integer> usable) {
            List<Integer> from = super.candidates(usable);
            return List.of(from.get(random.nextInt(from.size())), from.get(random.nextInt(from.size())));
        }

        @Override void eject(long now, int server) {
            if (errors[server] >= 5) backAt[server] = now + 1_000;
        }
    }

    @Right("ejects for a second, and then warms up from a tenth of the full weight in under two seconds")
    static final class Brisk extends Base {
        Brisk(int servers, long seed) {
            super(servers, seed);
        }

        @Override double weight(long now, int server) {
            return now < backAt[server] ? 0 : 0.1 + (now - backAt[server]) / 2_000.0;
        }

        @Override void eject(long now, int server) {
            backAt[server] = now + 1_000;
        }
    }

    @Right("ejects no server and compares none: it draws one, with weights that fall with load and with recent errors")
    static final class Weighted implements Picker {
        private final Random random;
        private final int[] open;
        private final double[] trust;
        private long before;

        Weighted(int servers, long seed) {
            random = new Random(seed);
            open = new int[servers];
            trust = new double[servers];
            Arrays.fill(trust, 1);
        }

        @Override public int pick(long now, Loads latest) {
            double total = 0, mean = latest.queues().stream().mapToInt(queue -> queue).average().orElseThrow();
            int chosen = 0;
            for (int s = 0; s < open.length; s++) {
                trust[s] = Math.min(1, trust[s] + (now - before) / 7_000.0);
                double load = 2 + Math.max(0, latest.queues().get(s) - mean) + open[s], weight = trust[s] / (load * load * load);
                total += weight;
                if (random.nextDouble() * total < weight) chosen = s;
            }
            before = now;
            open[chosen]++;
            return chosen;
        }

        @Override public void succeeded(long now, int server, long took) {
            open[server]--;
        }

        @Override public void failed(long now, int server) {
            open[server]--;
            trust[server] /= 4;
        }

        @Override public void timedOut(long now, int server) {
            failed(now, server);
        }
    }
}
