package distsys.bench;

import distsys.bench.Main.Row;
import distsys.run.Folders;
import distsys.run.Thrown;
import distsys.serve.Stores;
import distsys.serve.files.Config;
import distsys.serve.files.Journal;
import distsys.serve.files.ServiceFolder;
import distsys.serve.launch.RedisClient;
import distsys.serve.launch.Supervisor;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The labs' reference answers as a real service, in turn with the etcd on the PATH. docs/serve.md
 * has the method.
 *
 * <p>The two differ in their work. Only ours records its run and encrypts its links. etcd syncs on
 * the leader and the followers in parallel, which favours it on a slower disk.
 */
final class ServeBench {

    private static final int ROUNDS = 3;
    private static final int CROWD = 32;
    private static final int KEYS = 1_000;
    private static final int WARM_UP_WRITES = 30_000;
    private static final int CROWD_WRITES = 30_000;
    private static final int SINGLE_WRITES = 2_000;

    interface Writer extends Closeable {
        void put(String key, String value) throws IOException;
    }

    private interface Connector {
        Writer connect() throws IOException;
    }

    private record Figures(double rate, double medianMillis) {}

    private ServeBench() {}

    static List<Row> rows() throws IOException, InterruptedException {
        var results = new LinkedHashMap<String, List<Figures>>();
        boolean hasEtcd = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "etcd")));
        if (!hasEtcd) System.err.println("etcd is not on the PATH, so it is left out");
        for (int round = 1; round <= ROUNDS; round++) {
            System.err.println("round " + round + " of " + ROUNDS + " …");
            // Not the system's temporary folder, which may be in memory.
            Path place = Files.createTempDirectory(Path.of("target"), "serve-bench");
            try {
                if (hasEtcd) results.computeIfAbsent("etcd", _ -> new ArrayList<>()).add(etcd(place));
                for (int keys = KEYS; keys <= 100 * KEYS; keys *= 10) {
                    results.computeIfAbsent(keys + " keys", _ -> new ArrayList<>()).add(ours(place.resolve("ours" + keys), keys));
                }
            } finally {
                Folders.delete(place);
            }
        }
        var rows = new ArrayList<Row>();
        Figures base = median(results.firstEntry().getValue());
        results.forEach((name, rounds) -> {
            Figures figures = median(rounds);
            rows.add(new Row("serve", name, "writes-per-second", Main.round(figures.rate()), "1/s", CROWD));
            rows.add(new Row("serve", name, "rate-over-first", Main.round(figures.rate() / base.rate()), "", CROWD));
            rows.add(new Row("serve", name, "median-latency", Main.round(figures.medianMillis()), "ms", 1));
            rows.add(new Row("serve", name, "latency-over-first", Main.round(figures.medianMillis() / base.medianMillis()), "", 1));
        });
        return rows;
    }

    private static Figures median(List<Figures> rounds) {
        return new Figures(rounds.stream().map(Figures::rate).sorted().toList().get(ROUNDS / 2),
                rounds.stream().map(Figures::medianMillis).sorted().toList().get(ROUNDS / 2));
    }

    private static Figures ours(Path place, int keys) throws IOException, InterruptedException {
        var folder = new ServiceFolder(place);
        try (var servers = Supervisor.launch(folder, Stores.reference())) {
            int leader = servers.leader();
            Figures figures = measure(keys, () -> writer(servers.connect(leader)));
            if (Journal.isFull(folder.server(leader))) System.err.println(keys + " keys: the recording reached its limit");
            return figures;
        }
    }

    private static Writer writer(RedisClient client) {
        return new Writer() {
            @Override public void put(String key, String value) throws IOException {
                RedisClient.Reply reply = client.call("SET", key, value);
                if (reply.isError()) throw new IOException(reply.text());
            }

            @Override public void close() throws IOException {
                client.close();
            }
        };
    }

    private static Figures etcd(Path place) throws IOException, InterruptedException {
        int first = Config.freePorts(place);
        IntFunction<String> url = offset -> "http://" + Config.LOOPBACK + ":" + (first + offset);
        String cluster = IntStream.range(0, 3).mapToObj(i -> "e" + i + "=" + url.apply(3 + i)).collect(Collectors.joining(","));
        var members = new ArrayList<Process>();
        var leader = new CompletableFuture<Integer>().orTimeout(1, TimeUnit.MINUTES);
        try {
            for (int i = 0; i < 3; i++) {
                Process member = new ProcessBuilder("etcd", "--name", "e" + i, "--data-dir", place.resolve("e" + i).toString(),
                        "--listen-client-urls", url.apply(i), "--advertise-client-urls", url.apply(i),
                        "--listen-peer-urls", url.apply(3 + i), "--initial-advertise-peer-urls", url.apply(3 + i),
                        "--initial-cluster", cluster).redirectErrorStream(true).start();
                members.add(member);
                int port = first + i;
                Thread.ofPlatform().daemon().start(() -> member.inputReader().lines()
                        .filter(line -> line.contains("became leader at term")).forEach(_ -> leader.complete(port)));
            }
            int port = leader.join();
            return measure(KEYS, () -> new EtcdWriter(port));
        } finally {
            members.forEach(member -> member.toHandle().destroyForcibly());
            for (Process member : members) member.waitFor();
        }
    }

    private static Figures measure(int keys, Connector connector) throws InterruptedException {
        load(connector, CROWD, Math.max(keys, WARM_UP_WRITES), keys);
        var figures = new Figures(load(connector, CROWD, CROWD_WRITES, keys).rate(),
                load(connector, 1, SINGLE_WRITES, keys).medianMillis());
        System.err.printf(Locale.ROOT, "  %,.0f writes/s, %.2f ms%n", figures.rate(), figures.medianMillis());
        return figures;
    }

    /** A closed loop: each client waits for a reply before it writes again. */
    private static Figures load(Connector connector, int clients, int writes, int keys) throws InterruptedException {
        var next = new AtomicInteger();
        var latencies = new long[writes];
        Callable<Void> client = () -> {
            try (Writer writer = connector.connect()) {
                for (int number = next.getAndIncrement(); number < writes; number = next.getAndIncrement()) {
                    long sent = System.nanoTime();
                    writer.put("key:" + number % keys, HexFormat.of().toHexDigits(sent));
                    latencies[number] = System.nanoTime() - sent;
                }
            }
            return null;
        };
        long begin = System.nanoTime();
        try (var pool = Executors.newFixedThreadPool(clients)) {
            for (Future<Void> done : pool.invokeAll(Collections.nCopies(clients, client))) done.get();
        } catch (ExecutionException failed) {
            throw Thrown.again(failed.getCause());
        }
        double seconds = (System.nanoTime() - begin) / 1e9;
        Arrays.sort(latencies);
        return new Figures(writes / seconds, latencies[writes / 2] / 1e6);
    }
}
