package distsys.algo.mapreduce;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** A job on one machine, one task after the other (§4.7): what every other run of it must come to. Workers call the same steps. */
public final class Sequential {

    private Sequential() {}

    /** The result: for each part its keys, in order, with what {@link Job#reduce} made of their values. */
    public static <V> List<List<Pair<V>>> run(Job<V> job, List<Split> input, int parts) {
        var gathered = new ArrayList<List<Pair<V>>>();
        for (int part = 0; part < parts; part++) gathered.add(new ArrayList<>());
        for (Split split : input) {
            List<List<Pair<V>>> regions = regions(job, job.map(split.name(), split.text()), parts);
            for (int part = 0; part < parts; part++) gathered.get(part).addAll(regions.get(part));
        }
        return gathered.stream().map(pairs -> reduce(job, pairs)).toList();
    }

    /**
     * What a map task leaves of the pairs that it has made: a list for each part, combined.
     *
     * @throws IllegalArgumentException if the job puts a key into a part that does not exist
     */
    static <V> List<List<Pair<V>>> regions(Job<V> job, List<Pair<V>> pairs, int parts) {
        var regions = new ArrayList<List<Pair<V>>>();
        for (int part = 0; part < parts; part++) regions.add(new ArrayList<>());
        grouped(pairs).forEach((key, values) -> {
            int part = job.partition(key, parts);
            if (part < 0 || part >= parts) {
                throw new IllegalArgumentException("partition(\"" + key + "\", " + parts + ") is " + part + ": parts are numbered from 0");
            }
            for (V value : job.combine(key, values)) regions.get(part).add(new Pair<>(key, value));
        });
        return regions.stream().map(List::copyOf).toList();
    }

    /** What a reduce task makes of all pairs of its part (§3.1, steps 5 and 6). */
    static <V> List<Pair<V>> reduce(Job<V> job, List<Pair<V>> pairs) {
        var result = new ArrayList<Pair<V>>();
        grouped(pairs).forEach((key, values) -> {
            for (V value : job.reduce(key, values)) result.add(new Pair<>(key, value));
        });
        return List.copyOf(result);
    }

    /** By key, in order (§4.2); values stay in the order in which they came. */
    private static <V> TreeMap<String, List<V>> grouped(List<Pair<V>> pairs) {
        var grouped = new TreeMap<String, List<V>>();
        for (Pair<V> pair : pairs) grouped.computeIfAbsent(pair.key(), _ -> new ArrayList<>()).add(pair.value());
        return grouped;
    }
}
