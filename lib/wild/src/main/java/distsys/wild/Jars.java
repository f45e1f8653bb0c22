package distsys.wild;

import distsys.run.ProcessTree;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The jars of a system in Java, and JVMs that run with them. Nothing of them comes near the notebook's class path. */
final class Jars {

    /** Roughly what one such JVM occupies. */
    static final int MEGABYTES = 150;

    private static final String LOG = "-Dorg.slf4j.simpleLogger.";

    private final String classPath;

    /**
     * @param list  the resource that names the jars, as {@link Store#jars} reads it
     * @param place the system's folder in the store, which names the version
     * @param type  the simple name of a class that is compiled where these jars are
     * @param text  the resource that is its source
     * @throws Missing with the reason if a jar is not available, or not even one JVM fits into memory
     */
    Jars(Store store, String list, String place, String type, String text) throws Missing, IOException {
        this(store, list, place, type, text, List.of());
    }

    /** @param more jars that are not in the list, for they depend on the machine */
    Jars(Store store, String list, String place, String type, String text, List<Path> more) throws Missing, IOException {
        store.worthWhile();
        store.fit(MEGABYTES);
        var jars = new ArrayList<>(store.jars(list));
        jars.addAll(more);
        Path classes = store.compiled(place, type, text, jars);
        classPath = String.join(File.pathSeparator, classes.toString(), Store.classPath(jars), Store.classPath(List.of(Store.own())));
    }

    /**
     * What starts a JVM that runs this class, one of the system's own, and that ends with its standard input: so it does not outlive the
     * notebook's kernel.
     *
     * @param logs which loggers say how much, such as {@code org.apache.kafka=info}; the others tell errors only
     */
    List<String> server(List<String> logs, String main, List<String> arguments) {
        return command(logs, Tied.class.getName(), Stream.concat(Stream.of(main), arguments.stream()).toList());
    }

    /** The same with settings for the JVM, which overrule those of the others, and a log that is the system's own business. */
    List<String> server(List<String> flags, String main) {
        List<String> command = server(List.of(), main, List.of());
        command.addAll(command.indexOf("-cp"), flags);
        return command;
    }

    /** The same for a class of ours, which reads its standard input and ends with it by itself. */
    List<String> command(List<String> logs, String main, List<String> arguments) {
        var command = new ArrayList<>(List.of(ProcessTree.JAVA.toString(), "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1", "-Xmx128m", "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow",
                LOG + "logFile=System.out", LOG + "showThreadName=false", LOG + "showShortLogName=true", LOG + "defaultLogLevel=error"));
        for (String log : logs) command.add(LOG + "log." + log);
        command.addAll(List.of("-cp", classPath, main));
        command.addAll(arguments);
        return command;
    }
}
