package distsys.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.Checked;
import distsys.ClusterView;
import distsys.algo.replica.Replica;
import distsys.progress.Progress;
import distsys.serve.code.LoadedProgram;
import distsys.serve.code.Program;
import distsys.serve.code.StoreCompiler;
import distsys.serve.files.Config;
import distsys.serve.files.ServiceFolder;
import distsys.serve.launch.Supervisor;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** {@code ./course serve}. Its one argument is the options as JSON, which tools/course/workbench/serve.py has checked. */
final class ServeCommand {

    private static final int YES = 0, NO = 1, CANNOT_TELL = 2;

    /** What was not given is null, false or empty. {@code between} is in seconds. */
    record Options(List<String> files, String className, String desk, String data, Integer id, List<String> peers,
                   Integer port, Integer slow, boolean reset, boolean check, String page, Integer election,
                   List<Double> between) {}

    private final Options options;
    private final ServiceFolder folder;
    private final PrintStream out = System.out;

    private ServeCommand(Options options) {
        this.options = options;
        folder = new ServiceFolder(Path.of(options.data()));
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        Options options = new ObjectMapper().readValue(args[0], Options.class);
        try {
            System.exit(new ServeCommand(options).run());
        } catch (IOException | IllegalArgumentException | IllegalStateException problem) {
            String why = problem.getMessage() + (problem instanceof AccessDeniedException ? ": permission denied" : "");
            System.err.println("serve: " + why + (why.endsWith(".") ? "" : "."));
            System.exit(options.check() ? CANNOT_TELL : NO);
        }
    }

    private int run() throws IOException, InterruptedException {
        if (options.check()) return check();
        if (options.page() != null) return writePage();
        if (!options.reset()) return serve();
        if (!folder.exists()) throw new IOException("there is no service in " + folder.path() + ", so nothing was erased");
        folder.reset();
        out.println("Erased the data, the recording and the peers' key in " + folder.path() + ".");
        return YES;
    }

    private int check() {
        RealRun run = RealRun.open(options.data());
        out.println(run);
        Checked checked = run.check();
        out.println(checked);
        return checked.passes() ? YES : checked.fails() ? NO : CANNOT_TELL;
    }

    private int writePage() throws IOException {
        RealRun run = RealRun.open(options.data());
        List<Duration> window = options.between().stream().map(seconds -> Duration.ofNanos((long) (seconds * 1e9))).toList();
        ClusterView view = window.isEmpty()
                ? run.election(Objects.requireNonNullElse(options.election(), Math.max(1, run.elections().size())))
                : run.view(window.get(0), window.get(1));
        ServiceFolder.replace(Path.of(options.page()).toAbsolutePath(), view.debug().page().getBytes(UTF_8));
        out.println("Wrote " + options.page() + ". Open it in a browser; it contains your code and the clients' data.");
        return YES;
    }

    private int serve() throws IOException, InterruptedException {
        Supervisor servers = options.id() != null && options.peers().isEmpty() ? rejoin() : launch();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(servers)));
        out.println("It is for learning, not for data that matters. Its files are in " + folder.path() + ".");
        servers.servers().forEach(server -> out.println("  " + servers.status(server)));
        int first = servers.running().stream().findFirst().orElse(servers.servers().getFirst());
        out.println("In another terminal, try:\n  " + servers.redisCli(first) + " SET order tea");
        out.println("Kill a server with kill -9 PROCESS, and press Enter here to start it again. Ctrl-C stops the service.");
        servers.listen(out::println);
        var keyboard = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        while (hasLine(keyboard)) restart(servers);
        // Without a keyboard, as in a script, nobody can start them again here.
        for (int server : servers.servers()) servers.awaitEnd(server, Duration.ofNanos(Long.MAX_VALUE));
        return NO;
    }

    private static boolean hasLine(BufferedReader keyboard) {
        try {
            return keyboard.readLine() != null;
        } catch (IOException unreadable) {      // as under nohup, or in a shell's background
            return false;
        }
    }

    private void restart(Supervisor servers) throws InterruptedException {
        try {
            var down = new ArrayList<Integer>();
            for (int server : servers.servers()) {
                if (!folder.isRunning(server)) down.add(server);
            }
            if (down.isEmpty()) out.println("No server is down.");
            servers.kill(down);                 // waits until their ends have been noticed
            try {
                servers.start(down);
            } finally {
                down.stream().filter(servers.running()::contains).forEach(server -> out.println(servers.status(server)));
            }
        } catch (IOException problem) {
            out.println(problem.getMessage());
        }
    }

    private void stop(Supervisor servers) {
        try {
            servers.close();
            out.println("Stopped; the data is kept. Add --check to the command to check this run, or --page run.html to debug it.");
        } catch (IOException problem) {
            System.err.println("serve: " + problem.getMessage());
        }
    }

    /** Starts one server with the code and the addresses that it had before. */
    private Supervisor rejoin() throws IOException, InterruptedException {
        Config config = Config.load(folder, options.id()).orElseThrow(() -> new IOException("n" + options.id()
                + " has never run in " + folder.path() + "; add --peers, or leave out --id to start three servers"));
        Program program = Program.read(folder, config.program());
        Supervisor server = Supervisor.launch(folder, program, List.of(config));
        out.println("Serving " + new LoadedProgram(program, false).description() + ", with the same code as before.");
        return server;
    }

    private Supervisor launch() throws IOException, InterruptedException {
        folder.create();
        if (options.id() == null) folder.lock().close();        // before the wait for the compiler
        else if (options.id() > 0 && !Files.exists(folder.key())) {
            throw new IOException("start n0 first, and copy the peers.key in its folder to " + folder.key());
        }
        List<Path> files = options.files().stream().map(Path::of).toList();
        out.println("Compiling " + String.join(" and ", options.files()) + " …");
        var compiled = StoreCompiler.ofFiles(files, options.className(), Progress.at(Path.of(options.desk())));
        Supervisor servers = Supervisor.launch(folder, compiled.program(), configs(compiled.program()));
        var loaded = new LoadedProgram(compiled.program(), false);
        out.println(("Serving " + loaded.description() + ". " + compiled.origin()).strip());
        if (loaded.implementer("snapshot") == Replica.class) {
            out.println("This store takes no snapshots (lab 60, part C), so it slows down as its log grows.");
        }
        if (Objects.equals(options.id(), 0)) out.println("The other servers need a copy of " + folder.key() + ".");
        return servers;
    }

    private List<Config> configs(Program program) throws IOException {
        int slow = Objects.requireNonNullElse(options.slow(), Config.DEFAULT_SLOW);
        Path home = options.id() == null ? folder.path() : folder.server(options.id());
        int port = options.port() == null ? Config.freePorts(home) : options.port();
        if (options.id() == null) return Config.local(port, slow, program.id());
        return List.of(new Config(options.id(), options.peers(), port, slow, program.id()));
    }
}
