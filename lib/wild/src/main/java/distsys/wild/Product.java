package distsys.wild;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A program that others ship, of which some members are to run here: what {@link Wild#start} takes.
 *
 * <p>A subclass defines how to find or download the system ({@code Store} does both), how much
 * memory it needs, how to start a member, and what the lines of its log mean. Beside each pattern
 * for a line, name the source file that prints it.
 *
 * <p>A system in Java also needs two resources: a list of jars with checksums, and the source text
 * of a client, which is compiled where the jars are. {@code Jars} builds the commands, and
 * {@code Asked} talks to the client's JVM.
 */
public abstract sealed class Product permits Serf, ScaleCube, Etcd, Hdfs, Kafka, Redis, Cassandra, ZooKeeper {

    /** With more, a laptop is busy with them alone. */
    private static final int MOST = 16;

    private final List<String> names;
    private String why = "";

    Product(int members) {
        this(null, members);
    }

    /** @param head the member that starts first and directs the others, n1, n2, …; null if they are equals */
    Product(String head, int members) {
        if (members < 2 || members > MOST) {
            throw new IllegalArgumentException("a real cluster has 2 to " + MOST + " members here, not " + members);
        }
        names = Stream.concat(Stream.ofNullable(head), IntStream.rangeClosed(1, members).mapToObj(i -> "n" + i)).toList();
    }

    /** It could not be started, and this is why. */
    final void miss(String reason) {
        why = reason;
    }

    /** Says to who asks it that it does not run; the first time also why it could not be started. */
    final String absent() {
        String reason = why;
        why = "";
        return getClass().getSimpleName() + " does not run"
                + (reason.isEmpty() ? "" : " here, and the lesson goes on without it (" + reason + ")");
    }

    /** The members, in the order in which they start. */
    final List<String> names() {
        return names;
    }

    /** Roughly how much memory all members and the client need together, in MB. */
    abstract int megabytes();

    /** Finds the program, fetches it if need be, and takes what a run needs. */
    abstract void prepare(Store store) throws Missing, IOException;

    /** The name and version it says of itself, once it is prepared. */
    abstract String title();

    /** What starts this member. The first is started alone; the others join it. */
    abstract List<String> command(int member);

    /** What a line that this member printed says about members; null if nothing. */
    abstract Said read(int member, String line);

    /** Whom this member, which runs, now holds for what; empty if it does not answer. */
    abstract Map<String, String> ask(int member, Process running) throws IOException, InterruptedException;

    /** From now on these members hear only each other. */
    abstract void cut(List<Integer> members, List<Process> running) throws IOException;

    /** Everybody hears everybody again. */
    abstract void heal(List<Process> running) throws IOException;

    /** Gives back what {@link #prepare} took. */
    abstract void release();

    /**
     * The number of this member.
     *
     * @throws IllegalArgumentException if there is none of this name
     */
    final int number(String name) {
        int number = names.indexOf(name);
        if (number < 0) throw new IllegalArgumentException("there is no " + name + "; there is " + String.join(", ", names));
        return number;
    }

    /** The members' numbers. */
    final List<Integer> numbers(List<String> some) {
        var numbers = new ArrayList<Integer>();
        for (String name : some) numbers.add(names.indexOf(name));
        return numbers;
    }
}
