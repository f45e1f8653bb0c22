package distsys.algo.mapreduce;

import distsys.model.Machine;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The job of the paper's figure 3 (§5.3): it sorts lines by their keys, which are numbers of six digits here. */
public final class Sort implements Job<String> {

    private static final int KEYS = 1_000_000, SAMPLE = 20;

    /**
     * One of the paper's machines. Its disk reads 17 MB/s, as 1,764 workers read 30 GB/s together (§5.2). 10 MB/s of the network are
     * about its share of the 100 to 200 Gbit/s at the root (§5.1). The speed of its processors is not known: with this one the sort
     * takes 891 s.
     */
    public static final Machine MACHINE = Machine.PLAIN.withCores(2, 0.127).withDisks(1, Duration.ofMillis(10), 17e6).withCard(10e6);

    /** So many pieces of 64 MB, each with a sample of its lines. */
    public static List<Split> input(int pieces) {
        return IntStream.range(0, pieces).mapToObj(piece -> new Split("piece" + piece, new SplittableRandom(piece).ints(SAMPLE, 0, KEYS)
                .mapToObj(key -> String.format("%06d", key)).collect(Collectors.joining(" ")))).toList();
    }

    @Override public List<Pair<String>> map(String name, String text) {
        return Arrays.stream(text.split(" ")).map(line -> new Pair<>(line, line)).toList();
    }

    @Override public List<String> reduce(String key, List<String> lines) {
        return lines;
    }

    /** The lowest keys go to part 0, and so on: one part after the other is the whole in order. */
    @Override public int partition(String key, int parts) {
        return Integer.parseInt(key) * parts / KEYS;
    }
}
