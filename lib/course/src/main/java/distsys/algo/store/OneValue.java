package distsys.algo.store;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * A database with one value, at every server; each answers alone, at once. After J. Martin, "Practical Golang: Building a
 * simple, distributed one-value database with Hashicorp Serf", 2017: a write makes a new <em>generation</em>, every two seconds a server
 * tells two others what it has, and the higher generation stays.
 *
 * <p>There two writes at the same time make two values of one generation, and each server keeps the one that it has. Here the greater value
 * stays, everywhere. And the value can be removed: then the generation is kept, or the old value would come back.
 */
public final class OneValue extends Node<OneValue.Msg> {

    /** What its servers hear. */
    public sealed interface Msg {}

    /** Make it this. */
    public record Write(int number, int value) implements Msg {}

    /** There shall be no value. */
    public record Remove(int number) implements Msg {}

    /** What is the value? */
    public record Read(int number) implements Msg {}

    /** It is written, or removed. {@code number} is the request's. */
    public record WriteOk(int number) {}

    /** The value here, now; null if there is none. {@code number} is the request's. */
    public record ReadOk(int number, Integer value) {}

    /** What a server has; null was removed. */
    record Version(int generation, Integer value) implements Msg {
        /** Of two versions that differ one is after the other. The writer's name would not do that: it may crash, and count anew. */
        boolean isAfter(Version other) {
            if (generation != other.generation) return generation > other.generation;
            return value != null && (other.value == null || value > other.value);
        }
    }

    private record Tick() implements Msg {}

    /** How many are told at a time: MembersToNotify. */
    private static final int TOLD = 2;

    private Version now = new Version(0, null);

    /** The value here; null if there is none. */
    public Integer value() {
        return now.value();
    }

    @Override protected void start() {
        after(random().delay(ms(0), seconds(2)), new Tick());
    }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Write(int number, int value) -> {
                now = new Version(now.generation() + 1, value);
                send(from, new WriteOk(number));
            }
            case Remove(int number) -> {
                now = new Version(now.generation() + 1, null);
                send(from, new WriteOk(number));
            }
            case Read(int number) -> send(from, new ReadOk(number, now.value()));
            case Version theirs -> {
                if (theirs.isAfter(now)) now = theirs;
            }
            case Tick() -> {
                List<NodeId> others = new ArrayList<>(group());
                others.remove(id());
                for (int i = 0; i < TOLD && !others.isEmpty(); i++) send(others.remove(random().nextInt(others.size())), now);
                after(seconds(2), new Tick());
            }
        }
    }
}
