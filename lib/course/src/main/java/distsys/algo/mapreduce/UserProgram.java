package distsys.algo.mapreduce;

import distsys.algo.mapreduce.Protocol.Finished;
import distsys.algo.mapreduce.Protocol.Rename;
import distsys.algo.mapreduce.Protocol.Stop;
import distsys.algo.mapreduce.Protocol.Submit;
import distsys.algo.mapreduce.Protocol.Write;
import distsys.algo.mapreduce.Protocol.Written;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Node 1: gives the master a job, and waits for its end. It also has the files that all machines see, in the paper's case those of GFS;
 * the result is in those called {@code out-0}, {@code out-1} and so on. It never crashes.
 */
public final class UserProgram extends Node<Object> implements ClientNode {

    /** What somebody who looked would have seen. */
    public record Version(Duration at, String file, List<Pair<?>> lines) {}

    private final int maps, parts;
    private final TreeMap<String, List<Pair<?>>> files = new TreeMap<>();
    private final transient List<Version> versions = new ArrayList<>();
    private Duration finished;
    private long written;

    public UserProgram(int maps, int parts) {
        if (maps < 1 || parts < 1) throw new IllegalArgumentException("a job has at least one map task and one part");
        this.maps = maps;
        this.parts = parts;
    }

    /** The name of this part of the result. */
    public static String name(int part) {
        return "out-" + part;
    }

    @Override protected void start() {
        send(members().getFirst(), new Submit(maps, parts));
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Write(String file, List<Pair<?>> lines, long bytes) -> {
                var all = new ArrayList<>(files.getOrDefault(file, List.of()));
                all.addAll(lines);
                put(file, all);
                written += bytes;
                send(from, new Written(file));
            }
            case Rename(String old, String name) -> {
                List<Pair<?>> lines = files.remove(old);
                if (lines != null) put(name, lines);
            }
            case Finished() -> {
                if (finished != null) return;
                finished = now();
                for (NodeId worker : members().subList(2, size())) send(worker, new Stop());
            }
            default -> { }
        }
    }

    private void put(String file, List<Pair<?>> lines) {
        files.put(file, List.copyOf(lines));
        if (file.startsWith("out-")) versions.add(new Version(now(), file, files.get(file)));
    }

    /** The result as it is: for each part what its file holds; nothing if there is none. */
    public List<List<Pair<?>>> result() {
        var result = new ArrayList<List<Pair<?>>>();
        for (int part = 0; part < parts; part++) result.add(files.getOrDefault(name(part), List.of()));
        return result;
    }

    /** When the master said that the result is complete; null if it has not. */
    public Duration finished() {
        return finished;
    }

    /** All that the files of the result have ever held, in order. */
    public List<Version> versions() {
        return List.copyOf(versions);
    }

    /** How many bytes of results workers have written, not counting a second copy. */
    public long written() {
        return written;
    }

    /** The user's program among these nodes. */
    public static UserProgram in(List<? extends Node<?>> nodes) {
        for (Node<?> node : nodes) if (node instanceof UserProgram found) return found;
        throw new IllegalArgumentException("there is no user's program among these nodes");
    }
}
