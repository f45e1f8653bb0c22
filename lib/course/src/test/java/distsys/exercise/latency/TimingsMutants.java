package distsys.exercise.latency;

import distsys.algo.latency.Timings;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Wrong answers to 11-percentiles. */
@Mutants(value = "11-percentiles", shows = "servers that differ")
final class TimingsMutants {

    private TimingsMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base implements Timings {
        static final int NEVER = 1_000_000;
        final TreeMap<Integer, Long> counts = new TreeMap<>();

        @Override public void answered(double millis) {
            counts.merge(kind(millis), 1L, Long::sum);
        }

        int kind(double millis) {
            return (int) Math.floor(Math.log(millis) / Math.log(1.04));
        }

        double time(int kind) {
            return Math.pow(1.04, kind + 0.5);
        }

        @Override public void givenUp() {
            counts.merge(NEVER, 1L, Long::sum);
        }

        double rank(double requests) {
            return Math.ceil(requests);
        }

        @Override public Map<Integer, Long> counts() {
            return counts;
        }

        @Override public void add(Map<Integer, Long> more) {
            more.forEach((kind, count) -> counts.merge(kind, count, Long::sum));
        }

        @Override public double percentile(double percent) {
            double left = rank(percent / 100 * counts.values().stream().mapToLong(n -> n).sum());
            for (var entry : counts.entrySet()) {
                left -= entry.getValue();
                if (left <= 0) return entry.getKey() == NEVER ? Double.POSITIVE_INFINITY : time(entry.getKey());
            }
            return Double.NaN;
        }
    }

    @Mutant(value = "tells a count of no class, and cannot add it", fails = "together")
    static final class OfNothing extends Base {
        @Override public Map<Integer, Long> counts() {
            var told = new HashMap<Integer, Long>(counts);
            told.put(null, 1L);
            return told;
        }
    }

    @Mutant(value = "has classes of a millisecond", fails = "exact", hints = {
            "How wide is the bucket that this time falls into, in percent of the time?",
            "Let the buckets grow: (int) Math.floor(Math.log(millis) / Math.log(1.04)) is the number of a bucket that is 4% wide."})
    static final class Even extends Base {
        @Override int kind(double millis) {
            return (int) millis;
        }

        @Override double time(int kind) {
            return kind + 0.5;
        }
    }

    @Mutant(value = "has classes that are too wide", fails = "exact", hints = {
            "How wide is the bucket that this time falls into, in percent of the time?",
            "Let the buckets grow: (int) Math.floor(Math.log(millis) / Math.log(1.04)) is the number of a bucket that is 4% wide."})
    static final class Wide extends Base {
        @Override int kind(double millis) {
            return (int) Math.floor(Math.log(millis) / Math.log(1.5));
        }

        @Override double time(int kind) {
            return Math.pow(1.5, kind + 0.5);
        }
    }

    @Mutant(value = "takes all times above 5 s for 5 s", fails = "exact", hints = {
            "The expected time is long. What is the longest time that your buckets can tell apart?",
            "Times reach up to 100,000 ms. If each bucket is 4% wider than the last one, 353 of them are enough."})
    static final class Capped extends Base {
        @Override int kind(double millis) {
            return super.kind(Math.min(millis, 5_000));
        }
    }

    @Mutant(value = "rounds the percentage to a whole number", fails = "exact", hints = {
            "Which percentile is wrong, and which ones are right?",
            "percent is a double: 99.9 must not become 99. Is there a cast to int in your method?"})
    static final class WholePercents extends Base {
        @Override public double percentile(double percent) {
            return super.percentile((int) percent);
        }
    }

    @Mutant(value = "looks for one request too few", fails = "exact", hints = {
            "Sort the times of this run, and count: which request do you return, and which one is expected?",
            "90% of 15 requests are 13.5. Only the 14th time is long enough for that many: round up."})
    static final class RoundsDown extends Base {
        @Override double rank(double requests) {
            return Math.floor(requests);
        }
    }

    @Mutant(value = "looks for one request too many", fails = "exact", hints = {
            "Sort the times of this run, and count: which request do you return, and which one is expected?",
            "50% of 10 requests are 5. Stop as soon as you have counted 5, not when you have counted more."})
    static final class OneTooMany extends Base {
        @Override double rank(double requests) {
            return Math.ceil(requests) + 1;
        }
    }

    @Mutant(value = "returns the lower limit of a class", fails = "exact", hints = {
            "Your times are all a little too short. Which time of a bucket do you return?",
            "Return the middle of the bucket: Math.pow(1.04, bucket + 0.5)."})
    static final class LowerLimit extends Base {
        @Override int kind(double millis) {
            return (int) Math.floor(Math.log(millis) / Math.log(1.08));
        }

        @Override double time(int kind) {
            return Math.pow(1.08, kind);
        }
    }

    @Mutant(value = "cuts off the fraction of a negative logarithm", fails = "exact", hints = {
            "Only times below 1 ms are wrong. What is the sign of their logarithm?",
            "(int) rounds -0.5 up to 0. Use (int) Math.floor(…), which rounds down."})
    static final class Truncates extends Base {
        @Override int kind(double millis) {
            return (int) (Math.log(millis) / Math.log(1.04));
        }
    }

    @Mutant(value = "has classes of a percent, too many to send", fails = "together", hints = {
            "How many different buckets can there be between 0.1 and 100,000 ms?",
            "Times may be wrong by 5%, so buckets can be 4% wide. Then there are only 353 of them."})
    static final class TooFine extends Base {
        @Override int kind(double millis) {
            return (int) Math.floor(Math.log(millis) / Math.log(1.01));
        }

        @Override double time(int kind) {
            return Math.pow(1.01, kind + 0.5);
        }
    }

    @Mutant(value = "does not tell others what was given up", fails = "together", hints = {
            "Each server on its own is right, and together they are too fast. Which requests does add(…) never hear of?",
            "What was given up must be in counts(), too: count it in a bucket behind all the others."})
    static final class KeepsToItself extends Base {
        @Override public Map<Integer, Long> counts() {
            var told = new TreeMap<>(counts);
            told.remove(NEVER);
            return told;
        }
    }

    @Mutant(value = "tells others only of its own requests", fails = "together", hints = {
            "The fourth server was told the combined counts. Did they include the requests of all three?",
            "counts() must include what was added: keep one map, and let add(…) add to it."})
    static final class OnlyOwn extends Base {
        private final TreeMap<Integer, Long> own = new TreeMap<>();

        @Override public void answered(double millis) {
            super.answered(millis);
            own.merge(kind(millis), 1L, Long::sum);
        }

        @Override public void givenUp() {
            super.givenUp();
            own.merge(NEVER, 1L, Long::sum);
        }

        @Override public Map<Integer, Long> counts() {
            return own;
        }
    }

    @Mutant(value = "counts up to two billion requests", fails = "together", hints = {
            "How many requests are there in the report? What is the greatest int?",
            "Use long or double for everything that you compute from counts."})
    static final class IntRank extends Base {
        @Override public double percentile(double percent) {
            int all = (int) counts.values().stream().mapToLong(n -> n).sum(), left = (int) Math.ceil(percent / 100 * all);
            for (var entry : counts.entrySet()) {
                left -= entry.getValue().intValue();
                if (left <= 0) return entry.getKey() == NEVER ? Double.POSITIVE_INFINITY : time(entry.getKey());
            }
            return Double.NaN;
        }
    }

    @Mutant(value = "averages the percentiles of the servers", fails = "together", hints = {
            "One server is much slower than the others. What does the mean of three percentiles say about all requests?",
            "Add up the counts of each bucket, and compute the percentile from the sums."})
    static final class Averages extends Base {
        private final java.util.List<Base> others = new java.util.ArrayList<>();

        @Override public void add(Map<Integer, Long> more) {
            var other = new Averages();
            other.counts.putAll(more);
            others.add(other);
        }

        @Override public double percentile(double percent) {
            double sum = super.percentile(percent);
            for (Base other : others) sum += other.percentile(percent);
            return sum / (1 + others.size());
        }
    }

    @Mutant(value = "takes over the other's counts instead of adding them", fails = "together", hints = {
            "Both servers have requests in the same bucket. How many are there after add(…)?",
            "Add the two counts: counts.merge(bucket, count, Long::sum)."})
    static final class Replaces extends Base {
        @Override public void add(Map<Integer, Long> more) {
            counts.putAll(more);
        }
    }

    @Mutant(value = "leaves out what was given up", fails = "givenUp", hints = {
            "Some requests were given up. Where do they appear in your counts?",
            "Count them in a bucket of their own, behind all the others."})
    static final class LeavesOut extends Base {
        @Override public void givenUp() {}
    }

    @Mutant(value = "counts what was given up as the time after which it was", fails = "givenUp", hints = {
            "How long would a request have taken that was given up? Can you know?",
            "It was slower than every other one: count it in a bucket behind all the others, whose time is infinite."})
    static final class ASecond extends Base {
        @Override public void givenUp() {
            answered(1_000);
        }
    }

    @Mutant(value = "adds up its requests only the first time it is asked", fails = "together", hints = {
            "The server was asked, and then more requests came. What does your class keep from one call to the next?",
            "Work out each answer from the counts as they are now, and leave the counts unchanged."})
    static final class CountsOnce extends Base {
        private long first;

        @Override public double percentile(double percent) {
            long all = counts.values().stream().mapToLong(n -> n).sum();
            if (first == 0) first = all;
            return super.percentile(first == all ? percent : percent * first / all);
        }
    }

    @Mutant(value = "keeps the first report that it made", fails = "together", hints = {
            "The server was asked, and then more requests came. What does your class keep from one call to the next?",
            "Work out each answer from the counts as they are now, and leave the counts unchanged."})
    static final class ReportsOnce extends Base {
        private Map<Integer, Long> report;

        @Override public Map<Integer, Long> counts() {
            if (report == null) report = new TreeMap<>(counts);
            return report;
        }
    }

    @Mutant(value = "rounds the percentage to one decimal", fails = "exact", hints = {
            "Look at the decimals of the percentage. Does your code use all of them?",
            "Do not round the percentage. Multiply it by the number of requests, and round that up."})
    static final class Tenths extends Base {
        @Override public double percentile(double percent) {
            return super.percentile(Math.round(10 * percent) / 10.0);
        }
    }

    @Mutant(value = "counts its own requests in 16 bits", fails = "exact", hints = {
            "How many requests fell into the same bucket? Can your counter hold that number?",
            "Keep the counts in longs, and count every request."})
    static final class SixteenBits extends Base {
        @Override public void answered(double millis) {
            counts.merge(kind(millis), 1L, (count, one) -> (long) (short) (count + one));
        }
    }

    @Mutant(value = "calculates the rank with a float", fails = "together", hints = {
            "How many requests are there? Does your arithmetic keep all the digits of that number?",
            "A float holds whole numbers exactly only up to 16,777,216. Use longs and doubles."})
    static final class FloatRank extends Base {
        @Override double rank(double requests) {
            return (float) Math.ceil(requests);
        }
    }

    @Right("returns the upper limit of buckets that are exactly 5% wide")
    static final class UpperLimit extends Base {
        @Override int kind(double millis) {
            return (int) Math.floor(Math.log(millis / 0.1) / Math.log(1.05));
        }

        @Override double time(int kind) {
            return 0.1 * Math.pow(1.05, kind + 1);
        }
    }
}
