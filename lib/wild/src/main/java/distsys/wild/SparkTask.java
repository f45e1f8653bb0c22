package distsys.wild;

import distsys.algo.mapreduce.Job;
import distsys.algo.mapreduce.Pair;
import distsys.algo.mapreduce.Sequential;
import distsys.algo.mapreduce.Split;
import distsys.model.Steps;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** What an executor of Spark's does for the course. Spark knows only bytes, and calls {@link #work}. */
public final class SparkTask {

    /** The parcel that came last, and what was in it: the parts of one job come one after the other. */
    private static byte[] parcel;
    private static Object job;

    /** What came of a part: a value, or what was thrown. */
    record Outcome(Object value, Throwable thrown) {}

    /**
     * A job of the lab's. Spark waits a while before each map task, for the lab's texts are short, and stand for long ones.
     *
     * @param pause in milliseconds
     */
    record Counting<V>(Job<V> job, List<Split> input, int parts, long pause) {

        /** What a map task leaves for each part. */
        List<List<Pair<V>>> map(int piece) throws InterruptedException {
            Thread.sleep(pause);
            return Sequential.run(new Only<V>() {
                @Override public List<Pair<V>> map(String name, String text) {
                    return job.map(name, text);
                }

                @Override public List<V> combine(String key, List<V> values) {
                    return job.combine(key, values);
                }

                @Override public int partition(String key, int parts) {
                    return job.partition(key, parts);
                }
            }, List.of(input.get(piece)), parts);
        }

        /** The result for one part, of what all map tasks have left for it, in the order of the input. */
        List<Pair<V>> reduce(List<List<Pair<V>>> left) {
            return Sequential.run(new Only<V>() {
                @Override public List<Pair<V>> map(String name, String text) {
                    return left.stream().flatMap(List::stream).toList();
                }

                @Override public List<V> reduce(String key, List<V> values) {
                    return job.reduce(key, values);
                }

                @Override public int partition(String key, int parts) {
                    return 0;
                }
            }, List.of(new Split("", "")), 1).getFirst();
        }
    }

    /** One half of a job: what it does not say is left as it is. */
    private abstract static class Only<V> implements Job<V> {

        @Override public List<V> reduce(String key, List<V> values) {
            return values;
        }
    }

    private SparkTask() {}

    /**
     * @param given null, or what the map tasks have left for this part
     * @return parcels: one, or of a map task one for each part
     */
    public static byte[][] work(byte[] parcel, int part, byte[][] given) throws IOException, ClassNotFoundException, InterruptedException {
        Object job = opened(parcel);
        Steps.beginStatement();                                             // each part has a budget of its own, as a cell has
        if (job instanceof Counting<?> counting) return counted(counting, part, given);
        byte[] result;
        try {
            result = SparkParcel.result(new Outcome(((IntFunction<?>) job).apply(part), null));
        // Spark would try four times, and then say so in a hundred lines
        } catch (Exception | Error thrown) {
            result = SparkParcel.result(new Outcome(null, thrown));
        }
        return new byte[][] {result};
    }

    private static synchronized Object opened(byte[] bytes) throws IOException, ClassNotFoundException {
        if (parcel != bytes) {
            job = SparkArrival.elsewhere(bytes);
            parcel = bytes;
        }
        return job;
    }

    @SuppressWarnings("unchecked")
    private static <V> byte[][] counted(Counting<V> counting, int part, byte[][] given) throws InterruptedException {
        if (given == null) return counting.map(part).stream().map(SparkParcel::result).toArray(byte[][]::new);
        var left = new ArrayList<List<Pair<V>>>();
        for (byte[] one : given) left.add((List<Pair<V>>) SparkArrival.home(one, counting.job().getClass().getClassLoader()));
        return new byte[][] {SparkParcel.result(counting.reduce(left))};
    }
}
