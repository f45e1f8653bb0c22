package distsys.wild;

import distsys.see.Shown;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/**
 * HDFS, Hadoop's file system, which was built after the paper on GFS. Its master is the {@code namenode}, its chunkservers are datanodes,
 * n1, n2, …, its chunks are called blocks. Each of them is a JVM.
 *
 * {@snippet :
 * var hdfs = Hdfs.of(4);
 * var real = Wild.start(hdfs);
 * hdfs.write("/f", 3);
 * real.kill("n2").run(seconds(20))
 * }
 *
 * <p>Chunks have 1 MB here, and who is silent for 11 s is dead; Hadoop's own settings say 128 MB and 10.5 min.
 *
 * <p>Each request returns within 20 s. You can kill the namenode like any other member.
 */
public final class Hdfs extends Product {

    private static final String VERSION = "3.5.0", NAMENODE = "namenode";
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private Path data;
    private Jars jars;
    private List<Integer> ports;
    private HdfsLog log;
    private Asked client;

    private Hdfs(int datanodes) {
        super(NAMENODE, datanodes);
    }

    /** A namenode and so many datanodes. */
    public static Hdfs of(int datanodes) {
        return new Hdfs(datanodes);
    }

    // ------------------------------------------------------------------ a client's requests, each answered within 20 s

    /** Writes a file of so many chunks, three replicas each. */
    public String write(String file, int chunks) {
        return answer("write", file, Integer.toString(chunks));
    }

    /** Reads the file so many times, and compares each byte with what was written. */
    public String read(String file, int times) {
        String right = answer("read", file, Integer.toString(times));
        return right.matches("\\d+") ? "read " + times + " times, " + right + " times right" : right;
    }

    /** Which datanode has which chunk of the file, as the namenode says. */
    public Shown where(String file) {
        String answer = answer("where", file);
        if (!answer.contains("=")) return new Sentence(answer);
        Map<String, List<String>> chunks = chunks(answer);
        List<String> nodes = names().subList(1, names().size());
        int least = chunks.values().stream().mapToInt(List::size).min().orElse(0);
        Table table = Table.create(file + ": each chunk is on at least " + least + " of " + nodes.size() + " datanodes",
                StringColumn.create("chunk", chunks.keySet()));
        for (String node : nodes) {
            table.addColumns(StringColumn.create(node, chunks.values().stream().map(who -> who.contains(node) ? "x" : "").toList()));
        }
        return new Sheet(table);
    }

    /** Opens the file for Ann, say, who wants to append to it; it stays hers until {@link #close}. */
    public String append(String who, String file) {
        return answer("append", who, file);
    }

    /** Closes the file that this one had open. */
    public String close(String who) {
        return answer("close", who);
    }

    /** Turns one byte of the first replica of this file that the datanode has, on its disk, behind its back. */
    public String flip(String datanode, String file) {
        if (client == null) return absent();
        if (names().indexOf(datanode) < 1) throw new IllegalArgumentException("there is no datanode " + datanode);
        String answer = answer("where", file);
        for (var chunk : chunks(answer).entrySet()) {
            if (!chunk.getValue().contains(datanode)) continue;
            try (Stream<Path> all = Files.walk(data.resolve(datanode))) {
                Path replica = all.filter(f -> f.endsWith(chunk.getKey())).findFirst().orElseThrow(() -> new IOException("it is gone"));
                flip(replica);
                return "corrupted one byte of " + chunk.getKey() + " on " + datanode;
            } catch (IOException gone) {
                return "nothing is changed: " + gone.getMessage();
            }
        }
        return answer.contains("=") ? datanode + " has nothing of " + file : answer;
    }

    private static void flip(Path replica) throws IOException {
        try (var file = new RandomAccessFile(replica.toFile(), "rw")) {
            long middle = file.length() / 2;
            file.seek(middle);
            int was = file.read();
            file.seek(middle);
            file.write(was ^ 1);
        }
    }

    /** By the chunk's name, who has it. */
    private Map<String, List<String>> chunks(String answer) {
        var chunks = new LinkedHashMap<String, List<String>>();
        for (String chunk : answer.contains("=") ? answer.split(" ") : new String[0]) {
            String[] parts = chunk.split("=", 2);
            var holders = new TreeSet<String>();
            for (String port : parts[1].split(",")) if (!port.isEmpty()) holders.add(log.name(port));
            chunks.put(parts[0], List.copyOf(holders));
        }
        return chunks;
    }

    private String answer(String... words) {
        if (client == null) return absent();
        return client.answer(PATIENCE, words);
    }

    // ------------------------------------------------------------------ a product

    @Override int megabytes() {
        return 155 * names().size() + Jars.MEGABYTES;
    }

    @Override void prepare(Store store) throws Missing, IOException {
        jars = new Jars(store, "hdfs-jars.txt", "hdfs-" + VERSION, "HdfsClient", "hdfs-client.txt");
        // Its servers look for the folders of their web pages, which are in no jar (HttpServer2.getWebAppsPath).
        Path pages = store.folder().resolve("hdfs-" + VERSION + "/classes/webapps");
        for (String server : List.of("hdfs", "datanode")) Files.createDirectories(pages.resolve(server));
        data = store.shelf("hdfs");
        ports = Wires.free(names().size());
        log = new HdfsLog(names(), ports);
        client = new Asked(jars.command(List.of(), "distsys.wild.hdfs.HdfsClient", settings()));
    }

    @Override String title() {
        return "HDFS " + VERSION;
    }

    /** What all need to know. The keys stand in Hadoop's core-default.xml and hdfs-default.xml, which say what they mean. */
    private List<String> settings() {
        return options("fs.defaultFS=hdfs://127.0.0.1:" + ports.getFirst(), "dfs.blocksize=1m",
                // who has been silent for 10 heartbeats and two of these is dead
                "dfs.heartbeat.interval=1", "dfs.namenode.heartbeat.recheck-interval=500",
                "dfs.namenode.redundancy.interval.seconds=1", "dfs.namenode.datanode.registration.ip-hostname-check=false");
    }

    private static List<String> options(String... settings) {
        return Stream.of(settings).flatMap(s -> Stream.of("-D", s)).toList();
    }

    @Override List<String> command(int member) {
        String name = names().get(member), folder = data.resolve(name).toString(), here = "127.0.0.1:";
        var arguments = new ArrayList<String>();
        if (member == 0) arguments.add(folder);
        arguments.addAll(settings());
        arguments.addAll(member == 0
                ? options("dfs.namenode.name.dir=" + folder, "dfs.namenode.http-address=" + here + 0)
                : options("dfs.datanode.data.dir=" + folder, "dfs.datanode.hostname=localhost",
                        "dfs.datanode.address=" + here + ports.get(member), "dfs.datanode.ipc.address=" + here + 0,
                        "dfs.datanode.http.address=" + here + 0));
        return jars.server(List.of("org.apache.hadoop=info", "BlockStateChange=debug"),
                member == 0 ? "distsys.wild.hdfs.FirstNamenode" : "org.apache.hadoop.hdfs.server.datanode.DataNode", arguments);
    }

    @Override Said read(int member, String line) {
        return log.read(member, line);
    }

    /** Only the namenode holds others for anything: it says so in its log. */
    @Override Map<String, String> ask(int member, Process running) {
        return member == 0 ? log.held() : Map.of();
    }

    @Override void cut(List<Integer> members, List<Process> running) {
        throw new UnsupportedOperationException("nobody can be cut off in HDFS here; pause a member, or kill it");
    }

    @Override void heal(List<Process> running) {}

    @Override void release() {
        if (client != null) client.end();
        client = null;
        Store.clear(data);
    }
}
