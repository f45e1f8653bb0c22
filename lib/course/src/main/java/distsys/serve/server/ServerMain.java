package distsys.serve.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import distsys.run.world.Blame;
import distsys.serve.code.Host;
import distsys.serve.code.LoadedProgram;
import distsys.serve.code.Program;
import distsys.serve.files.Config;
import distsys.serve.files.DiskLog;
import distsys.serve.files.ServiceFolder;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** {@code FOLDER INDEX}: runs one server until its standard input ends, and reports on its standard output. */
public final class ServerMain {

    /** How its lines begin. */
    public static final String READY = "ready", LEADS = "leads term ", STOPPED = "stopped",
            CONNECTED = "is connected to ", DISCONNECTED = "has no connection to ";

    private static final int MAX_OUTPUT = 1 << 20;

    private ServerMain() {}

    public static void main(String[] args) {
        PrintStream reports = System.out;
        Thread.ofPlatform().daemon().start(ServerMain::endWithParent);
        try {
            serve(new ServiceFolder(Path.of(args[0])), Integer.parseInt(args[1]), reports::println);
        } catch (IOException | RuntimeException | Error problem) {
            String why = switch (problem) {
                case Host.HandlerFailure _ -> " " + problem.getMessage();
                case IOException _, IllegalArgumentException _ -> ": " + problem.getMessage();
                case OutOfMemoryError _ -> ": it ran out of memory";
                default -> ": " + problem;
            };
            reports.println(STOPPED + why.replaceAll("\\R", " "));
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private static void serve(ServiceFolder folder, int index, Consumer<String> reports) throws IOException {
        try (var _ = folder.lock(index)) {
            Config config = Config.load(folder, index).orElseThrow(() -> new IOException("its config file is gone"));
            Program program = Program.read(folder, config.program());
            Blame.lines(program::line);
            redirectOutput(folder.server(index).resolve("output.txt"));
            try (var server = Server.open(folder, config, new LoadedProgram(program, false), DiskLog.Force.REAL, reports)) {
                while (true) server.turn(Server.TICK);
            }
        }
    }

    /** The operating system closes this pipe however the parent ends, even by {@code kill -9}. */
    private static void endWithParent() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            // That is the same news.
        }
        Runtime.getRuntime().halt(0);
    }

    /** A forgotten {@code println} in a handler must flood neither the terminal nor the disk. */
    private static void redirectOutput(Path path) throws IOException {
        OutputStream file = Files.newOutputStream(path);
        var capped = new PrintStream(new OutputStream() {
            private int room = MAX_OUTPUT;

            @Override public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override public void write(byte[] bytes, int from, int length) throws IOException {
                int taken = Math.min(room, length);
                room -= taken;
                file.write(bytes, from, taken);
            }
        }, true, UTF_8);
        System.setOut(capped);
        System.setErr(capped);
    }
}
