package distsys.algo.metadata;

import distsys.algo.metadata.MetadataMaster.Chunks;
import distsys.algo.metadata.MetadataMaster.Open;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** One task of a large job: it reads one file of a directory after the other, as fast as its network card allows. */
public final class ReadTask extends Node<Object> {

    private record Begin() {}
    private record Read() {}

    /** Bytes a second, through a card of 1 Gbit/s. */
    public static final double CARD = 125e6;

    private final transient int masters;
    private final transient Division division;
    private final transient double megabytes;
    private int files;
    private Duration begun = Duration.ZERO, asked = Duration.ZERO, answered = Duration.ZERO, waited = Duration.ZERO, end = Duration.ZERO;

    /**
     * @param masters   how many there are; they are the first nodes
     * @param division  by which it knows whom to ask
     * @param megabytes in each file
     */
    public ReadTask(int masters, Division division, double megabytes) {
        this.masters = masters;
        this.division = division;
        this.megabytes = megabytes;
    }

    /** Gigabytes a second, of all tasks together: each from its beginning to the end of the last file that it has read. */
    public static double rate(List<? extends Node<?>> nodes) {
        return in(nodes).mapToDouble(task -> task.files * task.megabytes / 1e3 / (task.end.minus(task.begun).toNanos() / 1e9)).sum();
    }

    /** Milliseconds until a master has answered: the mean over all files. */
    public static double meanWait(List<? extends Node<?>> nodes) {
        return in(nodes).mapToDouble(task -> task.waited.toNanos() / 1e6).sum() / in(nodes).mapToInt(task -> task.files).sum();
    }

    /** Those that have read a file. */
    private static Stream<ReadTask> in(List<? extends Node<?>> nodes) {
        return nodes.stream().filter(node -> node instanceof ReadTask task && task.files > 0).map(node -> (ReadTask) node);
    }

    /** What a file needs to come through the card. */
    private Duration reading() {
        return Duration.ofNanos(Math.round(megabytes * 1e6 * 1e9 / CARD));
    }

    @Override protected void start() {
        // The tasks do not begin all at the same moment.
        begun = reading().dividedBy(1_000).multipliedBy(random().nextInt(1_000));
        after(begun, new Begin());
    }

    private void open() {
        // Each task has files of its own, in the one directory that the job reads.
        String file = "logs/today/" + id().index() + "-" + files;
        asked = now();
        send(members().get(division.master(file, masters)), new Open(file));
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Begin() -> open();
            case Chunks _ -> {
                answered = now();
                after(reading(), new Read());
            }
            case Read() -> {
                files++;
                waited = waited.plus(answered.minus(asked));
                end = now();
                open();
            }
            default -> throw new IllegalArgumentException("a task does not understand " + message);
        }
    }
}
