package distsys.wild;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Redis: n1 takes the writes, and the others copy them, as soon as they can. Nobody fails over by itself here; that is what a cell does.
 *
 * {@snippet :
 * var redis = Redis.of(2);
 * var real = Wild.start(redis);
 * redis.set("n1", "x", "1");
 * real.cut("n2");
 * redis.promote("n2")
 * }
 *
 * <p>It is asked through its own {@code redis-cli}.
 */
public final class Redis extends Product {

    private Path program, cli, data;
    private String version;
    private Wires wires;

    private Redis(int members) {
        super(members);
    }

    /** So many members; n1 is the primary. */
    public static Redis of(int members) {
        return new Redis(members);
    }

    /** Lets {@code key} have {@code value}; "OK" says that this member has it. */
    public String set(String member, String key, String value) {
        return ask(member, "SET", key, value);
    }

    /** What {@code key} has at this member. */
    public String get(String member, String key) {
        return ask(member, "GET", key);
    }

    /** From now on this member takes writes by itself: REPLICAOF NO ONE. */
    public String promote(String member) {
        return ask(member, "REPLICAOF", "NO", "ONE");
    }

    /** From now on this member copies what {@code primary} has, and forgets what it has itself. */
    public String follow(String member, String primary) {
        return wires == null ? absent() : ask(member, "REPLICAOF", "127.0.0.1", Integer.toString(wires.door(number(primary))));
    }

    private String ask(String member, String... words) {
        if (wires == null) return absent();
        var command = new ArrayList<>(List.of(cli.toString(), "-p", Integer.toString(wires.port(number(member)))));
        command.addAll(List.of(words));
        try {
            String answer = Told.by(command);
            return answer.isEmpty() ? "nothing" : answer;
        } catch (IOException gone) {
            return "no answer: nobody listens";
        }
    }

    // ------------------------------------------------------------------ a product

    @Override int megabytes() {
        return 15 * names().size();
    }

    @Override void prepare(Store store) throws Missing, IOException {
        program = store.onThePath("redis-server");
        cli = store.onThePath("redis-cli");
        if (program == null || cli == null) throw new Missing("there is no redis-server on the PATH (Debian: apt install redis-server)");
        version = Told.by(List.of(program.toString(), "--version")).replaceAll(".*\\bv=([\\d.]+).*", "$1");
        data = store.shelf("redis");
        wires = new Wires(names().size());
    }

    @Override String title() {
        return "Redis " + version;
    }

    /** The settings are explained in redis.conf. */
    @Override List<String> command(int member) {
        Path folder = data.resolve(names().get(member));
        try {
            Files.createDirectories(folder);
        } catch (IOException full) {
            throw new java.io.UncheckedIOException(full);
        }
        var command = new ArrayList<>(List.of(program.toString(), "--port", Integer.toString(wires.port(member)), "--bind", "127.0.0.1",
                "--dir", folder.toString(), "--save", "", "--repl-diskless-sync-delay", "0"));
        // Two words: before 7.0 Redis does not split one (src/config.c).
        if (member > 0) command.addAll(List.of("--replicaof", "127.0.0.1", Integer.toString(wires.door(0))));
        return command;
    }

    /** src/server.c, serverLogObjectDebugInfo and main; src/replication.c, readSyncBulkPayload. */
    @Override Said read(int member, String line) {
        String said = line.replaceFirst("^\\d+:[A-Z] .*? [*#-] ", "");
        boolean ready = member == 0 ? said.startsWith("Ready to accept connections") : said.contains("Finished with success");
        return ready ? new Said(Said.Word.READY, null, said) : null;
    }

    @Override Map<String, String> ask(int member, Process running) {
        return Map.of();
    }

    @Override void cut(List<Integer> members, List<Process> running) {
        wires.cut(members);
    }

    @Override void heal(List<Process> running) {
        wires.heal();
    }

    @Override void release() {
        if (wires != null) wires.close();
        wires = null;
        Store.clear(data);
    }
}
