package distsys.algo.metadata;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Work;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Knows which files there are, and where their chunks lie. Each question costs its processor some time, and waits for those that came
 * before it. After a start it must read what it knows back into memory, and answers nobody until then.
 */
public final class MetadataMaster extends Node<Object> {

    /** Where are the chunks of this file? */
    public record Open(String file) {}
    public record Chunks(String file) {}

    private record Loaded() {}
    private record Found(NodeId client, String file) {}

    /** So 4,000 questions a second: in the interview of 2009 it is "a few thousand". */
    public static final Duration OPEN = Duration.ofNanos(250_000);
    /** What a file costs at a start. The paper of 2003 has masters with 735,000 files that need "a few seconds": here 3.7 s. */
    public static final Duration LOAD = Duration.ofNanos(5_000);

    private final transient long files;
    private final List<Found> early = new ArrayList<>();
    private boolean loaded;

    /** It knows so many files when it starts. */
    public MetadataMaster(long files) {
        this.files = files;
    }

    @Override protected void start() {
        after(Work.compute(LOAD.multipliedBy(files)), new Loaded());
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Open(String file) when !loaded -> early.add(new Found(from, file));
            case Open(String file) -> after(Work.compute(OPEN), new Found(from, file));
            case Found(NodeId client, String file) -> send(client, new Chunks(file));
            case Loaded() -> {
                loaded = true;
                early.forEach(question -> after(Work.compute(OPEN), question));
                early.clear();
            }
            default -> throw new IllegalArgumentException("a master does not understand " + message);
        }
    }
}
