package distsys.run.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import distsys.run.Folders;
import distsys.run.ProcessTree;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** The temporary files and the processes of builds. Both end with the JVM. */
final class Workspace {

    record Result(boolean ok, String out, String err) {
        String orThrow(String problem) {
            if (!ok) throw new IllegalArgumentException(problem + ":\n" + err.replaceAll("(?m)^(# |go: downloading ).*\n", "").strip());
            return out;
        }
    }

    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();
    private static Path folder;

    private Workspace() {}

    static synchronized Path folder() throws IOException {
        if (folder != null && Files.exists(folder)) return folder;
        Path created = Files.createTempDirectory("distsys-programs-").toAbsolutePath();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            RUNNING.forEach(ProcessTree::kill);
            try {
                Folders.delete(created);
            } catch (IOException e) {
                System.err.println("Could not delete " + created + ".");
            }
        }));
        folder = created;
        return folder;
    }

    /** Stores a file under a hash of its contents, so that an equal build takes no space and a changed one replaces nothing in use. */
    static synchronized Path store(String name, Path file) throws IOException {
        Path stored = Files.createDirectories(folder().resolve(UUID.nameUUIDFromBytes(Files.readAllBytes(file)).toString())).resolve(name);
        if (!Files.exists(stored)) return Files.move(file, stored);
        Files.delete(file);
        return stored;
    }

    static Path store(String name, byte[] contents) throws IOException {
        return store(name, Files.write(Files.createTempFile(folder(), "new", ""), contents));
    }

    /** Stores resources of one folder side by side, and returns the first. They never change while this JVM runs. */
    static synchronized Path unpack(String from, List<String> names) throws IOException {
        Path unpacked = Files.createDirectories(folder().resolve(from));
        for (String name : names) {
            if (!Files.exists(unpacked.resolve(name))) Files.write(unpacked.resolve(name), resource(from + "/" + name));
        }
        return unpacked.resolve(names.getFirst());
    }

    static byte[] resource(String name) throws IOException {
        try (InputStream in = Workspace.class.getResourceAsStream(name)) {
            return in.readAllBytes();
        }
    }

    static Result run(Path directory, Map<String, String> environment, List<String> command) throws IOException {
        File out = File.createTempFile("out", "", folder().toFile());
        File err = File.createTempFile("err", "", folder().toFile());
        var builder = new ProcessBuilder(command).directory(directory.toFile()).redirectOutput(out).redirectError(err);
        builder.environment().putAll(environment);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new IllegalArgumentException("This node needs `" + command.getFirst() + "`: install it and add it to your PATH.", e);
        }
        RUNNING.add(process);
        try {
            return new Result(process.waitFor() == 0, take(out), take(err));
        } catch (InterruptedException e) {
            ProcessTree.kill(process);
            Thread.currentThread().interrupt();
            throw new IllegalArgumentException("The build was interrupted.", e);
        } finally {
            RUNNING.remove(process);
        }
    }

    private static String take(File file) throws IOException {
        String text = new String(Files.readAllBytes(file.toPath()), UTF_8);
        Files.delete(file.toPath());
        return text;
    }
}
