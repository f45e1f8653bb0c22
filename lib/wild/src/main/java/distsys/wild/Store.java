package distsys.wild;

import distsys.model.Node;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * Where real systems lie on this machine: the PATH, Maven's folder, and a folder of the course into which a file is fetched when a cell
 * first needs it. What is fetched has a checksum, which is checked each time before it is used.
 */
final class Store {

    private static final Duration CONNECT = Duration.ofSeconds(5), ANSWER = Duration.ofSeconds(20);

    private final Path folder;
    private final Map<String, String> environment;

    /**
     * @param folder      where files are fetched to; it need not exist
     * @param environment the variables of the process: PATH; proxies; CI, with which nothing is fetched; and a hub's MEM_LIMIT
     */
    Store(Path folder, Map<String, String> environment) {
        this.folder = folder;
        this.environment = environment;
    }

    /**
     * For systems that take most of a minute to start.
     *
     * @throws Missing where nobody looks at what they do: a notebook is being built or run from the command line
     */
    void worthWhile() throws Missing {
        Missing.unlessInstalled();
        boolean unseen = environment.getOrDefault("DISTSYS_PROGRESS", "").equals("off");
        if (unseen) throw new Missing("it is left out when a notebook runs without a browser");
    }

    /** @throws Missing if a system of that many MB doesn't fit into memory; ask before anything is fetched */
    void fit(int megabytes) throws Missing {
        Memory.here(environment).fit(megabytes);
    }

    /** That of this process: see {@link PrivateFolder}. */
    static Store here() {
        return new Store(PrivateFolder.ofThisProcess(), System.getenv());
    }

    private void requireUsable() throws Missing {
        Missing.unlessInstalled();
        if (!PrivateFolder.claim(folder)) {
            throw new Missing(folder + " is not a folder of your own; set XDG_CACHE_HOME to one that is");
        }
    }

    Path folder() {
        return folder;
    }

    /** This machine as archives name it: {@code linux_amd64}. */
    static String machine() {
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT), processor = System.getProperty("os.arch");
        return (system.startsWith("mac") ? "darwin" : system) + "_" + (processor.equals("x86_64") ? "amd64" : processor);
    }

    /** The program of this name on the PATH; null if there is none. */
    Path onThePath(String name) {
        for (String place : environment.getOrDefault("PATH", "").split(File.pathSeparator)) {
            Path file = Path.of(place).resolve(name);
            if (!place.isEmpty() && Files.isRegularFile(file) && Files.isExecutable(file)) return file;
        }
        return null;
    }

    /**
     * A program out of a zip file, which is fetched unless it is there, and kept to check the program against.
     *
     * @param place    its folder in this store, which names the version
     * @param program  its name in the zip file
     * @param checksum the zip file's SHA-256
     * @throws Missing with the reason if it cannot be had
     */
    Path unpacked(String place, String program, String address, String checksum) throws Missing, IOException {
        requireUsable();
        Path file = folder.resolve(place).resolve(program);
        Path zip = fetched(place + "/" + program + ".zip", address, checksum);
        Path draft = Files.createTempFile(zip.getParent(), program, ".draft");
        try (var entries = new ZipInputStream(Files.newInputStream(zip))) {
            ZipEntry entry = entries.getNextEntry();
            while (entry != null && !entry.getName().equals(program)) entry = entries.getNextEntry();
            if (entry == null) throw new Missing(address + " holds no " + program);
            Files.copy(entries, draft, StandardCopyOption.REPLACE_EXISTING);
            if (Files.isExecutable(file) && Files.mismatch(draft, file) < 0) return file;
            if (!draft.toFile().setExecutable(true)) throw new Missing(draft + " cannot be made executable");
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
        return file;
    }

    /**
     * A jar: Maven's own if it has it, else fetched from Maven Central, or from the mirror that Maven's wrapper is told of.
     *
     * @param path     in a repository, such as {@code org/slf4j/slf4j-api/2.0.20/slf4j-api-2.0.20.jar}
     * @param checksum its SHA-256
     * @throws Missing with the reason if it cannot be had
     */
    Path jar(String path, String checksum) throws Missing, IOException {
        requireUsable();
        Path mavens = Path.of(environment.getOrDefault("HOME", ""), ".m2", "repository", path);
        if (isIntact(mavens, checksum)) return mavens;
        String repository = environment.getOrDefault("MVNW_REPOURL", "https://repo.maven.apache.org/maven2");
        return fetched("jars/" + path.substring(path.lastIndexOf('/') + 1), repository + "/" + path, checksum);
    }

    /**
     * The jars of a system, each found or fetched as {@link #jar} does.
     *
     * @param list the resource that names them, a line each: checksum and path in a repository
     * @throws Missing with the reason if one of them cannot be had
     */
    List<Path> jars(String list) throws Missing, IOException {
        requireUsable();
        var jars = new ArrayList<Path>();
        for (String line : resource(list).lines().toList()) {
            String[] named = line.split(" ");
            jars.add(jar(named[1], named[0]));
        }
        return jars;
    }

    /**
     * A file, fetched unless it is there and intact.
     *
     * @param name     its path in this store
     * @param checksum its SHA-256
     * @throws Missing with the reason if it cannot be had
     */
    Path fetched(String name, String address, String checksum) throws Missing, IOException {
        requireUsable();
        Path file = folder.resolve(name);
        if (isIntact(file, checksum)) return file;
        if (!environment.getOrDefault("CI", "").isEmpty()) throw new Missing("it is not installed, and with CI set nothing is fetched");
        Files.createDirectories(file.getParent());
        Path draft = Files.createTempFile(file.getParent(), file.getFileName().toString(), ".draft");
        try (var client = HttpClient.newBuilder().proxy(new EnvironmentProxy(environment)).connectTimeout(CONNECT)
                .followRedirects(HttpClient.Redirect.NORMAL).build()) {
            HttpResponse<InputStream> answer = client.send(HttpRequest.newBuilder(URI.create(address)).timeout(ANSWER).build(),
                    HttpResponse.BodyHandlers.ofInputStream());
            try (InputStream body = answer.body()) {
                if (answer.statusCode() != 200) throw new Missing(address + " answers " + answer.statusCode());
                if (!copied(body, draft).equals(checksum)) throw new Missing("what " + address + " sends has a wrong checksum");
            }
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException unreachable) {
            String why = unreachable.getMessage() == null ? "is the network there?" : unreachable.getMessage();
            throw new Missing(address + " cannot be fetched (" + why + ")");
        } catch (InterruptedException stopped) {
            throw Stop.pressed();
        } finally {
            Files.deleteIfExists(draft);
        }
        return file;
    }

    /** An empty folder for what a system writes while this process runs. What killed processes left there is deleted. */
    Path shelf(String system) throws Missing, IOException {
        requireUsable();
        Path shelves = Files.createDirectories(folder.resolve("data").resolve(system));
        try (Stream<Path> before = Files.list(shelves)) {
            for (Path shelf : before.toList()) {
                String owner = shelf.getFileName().toString().replaceFirst("-.*", "");
                if (!owner.matches("\\d+") || ProcessHandle.of(Long.parseLong(owner)).isEmpty()) clear(shelf);
            }
        }
        return Files.createTempDirectory(shelves, ProcessHandle.current().pid() + "-");
    }

    /** Deletes a folder and what is in it, as far as possible; null: none. */
    static void clear(Path folder) {
        if (folder == null || !Files.exists(folder)) return;
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path one : all.sorted(Comparator.reverseOrder()).toList()) Files.deleteIfExists(one);
        } catch (IOException kept) {
            // The next start tries again.
        }
    }

    /** A text that comes with this class. */
    static String resource(String name) throws IOException {
        try (InputStream file = Store.class.getResourceAsStream(name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    static String classPath(List<Path> jars) {
        return jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /**
     * Compiles a program that is no part of this jar, for it needs the system's own jars; the folder of its classes.
     *
     * @param place the system's folder in this store, which names the version
     * @param type  the simple name of the class
     * @param text  the resource that is its source
     * @param jars  what it needs beside the course's library
     * @throws Missing with the compiler's first line if it does not compile
     */
    Path compiled(String place, String type, String text, List<Path> jars) throws Missing, IOException {
        requireUsable();
        Path classes = Files.createDirectories(folder.resolve(place).resolve("classes"));
        Path source = folder.resolve(place).resolve(type + ".java");
        Files.writeString(source, resource(text));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        var said = new StringWriter();
        var options = List.of("-proc:none", "-d", classes.toString(), "-classpath",
                classPath(jars) + File.pathSeparator + classPath(List.of(placeOf(Store.class), placeOf(Node.class))));
        try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            if (!compiler.getTask(new PrintWriter(said), files, null, options, null, files.getJavaFileObjects(source)).call()) {
                throw new Missing("what the course adds to it does not compile: " + said.toString().lines().findFirst().orElse(""));
            }
        }
        return classes;
    }

    /** The jar or folder of the classes beside this one. */
    static Path own() {
        return placeOf(Store.class);
    }

    /** The jar or folder that this class comes from. */
    static Path placeOf(Class<?> type) {
        return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    private static boolean isIntact(Path file, String checksum) throws IOException {
        if (!Files.isRegularFile(file)) return false;
        try (var sum = new DigestInputStream(Files.newInputStream(file), sha256())) {
            sum.transferTo(OutputStream.nullOutputStream());
            return hex(sum.getMessageDigest().digest()).equals(checksum);
        }
    }

    private static String copied(InputStream from, Path to) throws IOException {
        try (var sum = new DigestInputStream(from, sha256())) {
            Files.copy(sum, to, StandardCopyOption.REPLACE_EXISTING);
            return hex(sum.getMessageDigest().digest());
        }
    }

    static String hex(byte[] digest) {
        return HexFormat.of().formatHex(digest);
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {                     // every Java has it
            throw new AssertionError(impossible);
        }
    }
}
