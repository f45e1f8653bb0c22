package distsys.wild;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * Spark as it lies on this machine, and how its JVMs are started.
 *
 * @param folder  SPARK_HOME: workers take the jars of their executors from there
 * @param classes our driver
 * @param shelf   what it writes while this process runs
 */
record SparkHome(Path folder, Path classes, Path shelf, String classPath) {

    static final String VERSION = "4.2.0", HOST = "127.0.0.1";
    private static final String PLACE = "spark-" + VERSION;
    /** Options of every JVM that runs nodes: as those of the notebook's kernel, so that a run is the same there. */
    static final String AS_KERNEL = "-Xss4m -XX:+UseSerialGC -Djava.awt.headless=true -Dfile.encoding=UTF-8 -Duser.language=en "
            + "-Duser.country=US -Duser.timezone=UTC";

    /** What one of Spark's JVMs occupies on average, in MB. */
    private static final int MEGABYTES = 200;

    /** Finds its jars, or fetches them, if that many more JVMs fit into memory. */
    static SparkHome in(Store store, int jvms) throws Missing, IOException {
        store.worthWhile();
        store.fit(jvms * MEGABYTES);
        List<Path> jars = store.jars("spark-jars.txt");
        Path folder = store.folder().resolve(PLACE), links = Files.createDirectories(folder.resolve("jars"));
        for (Path jar : jars) {
            Path link = links.resolve(jar.getFileName());
            try {
                // An old link may lead to a copy that has since failed its checksum.
                if (Files.isSymbolicLink(link) && !Files.readSymbolicLink(link).equals(jar.toAbsolutePath())) Files.deleteIfExists(link);
                Files.createSymbolicLink(link, jar.toAbsolutePath());
            } catch (FileAlreadyExistsException before) {
                // It is there from the last time.
            }
        }
        Path classes = store.compiled(PLACE, "SparkDriver", "spark-driver.txt", jars);
        Files.writeString(classes.resolve("log4j2.properties"), Store.resource("spark-log4j2.properties"));
        return new SparkHome(folder, classes, store.shelf("spark"), classes + java.io.File.pathSeparator + Store.classPath(jars));
    }

    /** A file of settings that only its owner can read: there is a secret in it, without which nobody gives Spark work. */
    Path settings(Map<String, String> more) throws IOException {
        var all = new Properties();
        all.putAll(Map.of("spark.ui.enabled", "false", "spark.ui.killEnabled", "false", "spark.master.rest.enabled", "false",
                "spark.driver.host", HOST, "spark.driver.bindAddress", HOST, "spark.local.dir", shelf.toString(),
                "spark.executor.memory", "512m", "spark.executor.extraClassPath", classes.toString(), "spark.executor.extraJavaOptions",
                        AS_KERNEL));
        all.putAll(more);
        Path file = Files.createTempFile(shelf, "settings", ".properties",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (Writer out = Files.newBufferedWriter(file)) {
            all.store(out, null);
        }
        return file;
    }

    /** What starts a JVM with Spark's classes; the process is that JVM, for {@code env} becomes it. */
    List<String> command(int megabytes, List<String> program) {
        String java = System.getProperty("java.home");
        var command = new ArrayList<>(List.of("env", "JAVA_HOME=" + java, "SPARK_HOME=" + folder, "SPARK_SCALA_VERSION=2.13",
                "SPARK_LOCAL_IP=" + HOST,
                "SPARK_WORKER_DIR=" + shelf.resolve("work"), Path.of(java, "bin", "java").toString(), "-Xmx" + megabytes + "m"));
        command.addAll(List.of(AS_KERNEL.split(" ")));
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", "-cp", classPath));
        command.addAll(program);
        return command;
    }

    /** Deletes what was written. */
    void close() {
        Store.clear(shelf);
    }
}
