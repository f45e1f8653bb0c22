package distsys.classroom.sandbox;

import distsys.classroom.sandbox.linux.Confinement;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a submission's process can reach on Linux: Java, the system's programs and libraries, and the course's library, all read-only.
 * With user namespaces it sees nothing else; see user_namespaces(7), pivot_root(2) and setpriv(1). Where they are restricted, as on
 * Ubuntu since 24.04, Landlock denies it everything else. Either way, a {@link Confinement} limits its memory and refuses it sockets and
 * further processes.
 */
final class Walls {

    private static final List<String> UNSHARE = List.of("unshare", "--user", "--map-root-user", "--mount", "--net", "--pid", "--ipc",
            "--fork", "--kill-child");

    /**
     * Its arguments: an empty folder, the paths to show, {@code --}, and the command. {@code remount} keeps the flags that a user namespace
     * must not clear; mountinfo writes a blank as \040 (proc_pid_mountinfo(5)). If anything fails, the command is not run.
     */
    private static final String SCRIPT = """
            set -e
            PATH=$PATH:/usr/sbin:/sbin
            root=$0
            mount -t tmpfs tmpfs "$root"
            mkdir "$root/proc" "$root/old"
            while [ "$1" != -- ]; do
              if [ -d "$1" ]; then mkdir -p "$root$1"; else mkdir -p "$root${1%/*}"; : > "$root$1"; fi
              mount --rbind "$1" "$root$1"
              shift
            done
            shift
            mount -t proc proc "$root/proc"
            cd "$root"
            pivot_root . old
            umount -l /old
            cd /
            while read -r _ _ _ _ point _; do
              case $point in *\\\\*) point=$(printf %b "$(printf %s "$point" | sed 's/\\\\/\\\\0/g')") ;; esac
              mount -o remount,bind,ro "$point"
            done < /proc/self/mountinfo
            exec setpriv --no-new-privs --inh-caps -all --bounding-set -all "$@"
            """;

    /** Debian's JDKs keep their settings in /etc/java-VERSION-openjdk; charts need fonts. */
    private static final List<String> SYSTEM = List.of("/bin", "/sbin", "/lib", "/lib64", "/usr/bin", "/usr/sbin", "/usr/lib", "/usr/lib64",
            "/etc/ld.so.cache", "/etc/java-" + Runtime.version().feature() + "-openjdk", "/etc/fonts", "/usr/share/fonts", "/dev/null",
            "/dev/urandom", "/dev/random");

    /** Where the jars are when the library's tests run: one mount instead of fifty. */
    private static final String MAVEN = "/.m2/repository/";

    /** By default a JVM takes a share of the machine's memory, which may be more than {@link Confinement#MEMORY}. */
    private static final List<String> SMALL_JVM = List.of("-Xmx32m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData");
    private static final Walls NONE = new Walls(false, List.of());

    private final List<String> prefix;
    private final boolean isolate;

    private Walls(boolean isolate, List<String> prefix) {
        this.isolate = isolate;
        this.prefix = prefix;
    }

    /**
     * The strongest ones inside which Java starts on this system.
     *
     * @param also a file that the process needs besides Java and the class path
     */
    static Walls around(Path java, Path also) {
        try {
            List<String> visible = visible(also), namespaces = namespaces(visible), limits = sandbox(java, List.of());
            return Stream.of(new Walls(true, joined(namespaces, limits)), new Walls(true, sandbox(java, visible)),
                    new Walls(true, namespaces), new Walls(false, limits)).filter(walls -> walls.starts(java)).findFirst().orElse(NONE);
        } catch (IOException notLinux) {
            return NONE;
        }
    }

    private static List<String> namespaces(List<String> visible) throws IOException {
        Path empty = Files.createTempDirectory("distsys-walls");
        empty.toFile().deleteOnExit();
        return joined(UNSHARE, List.of("sh", "-c", SCRIPT, empty.toString()), visible, List.of("--"));
    }

    /** @param readable none for no restriction on files */
    private static List<String> sandbox(Path java, List<String> readable) {
        return joined(List.of(java.toString()), SMALL_JVM, List.of("--enable-native-access=ALL-UNNAMED", "-cp", joinedClassPath(),
                Confinement.class.getName()), readable, List.of("--"));
    }

    @SafeVarargs
    private static List<String> joined(List<String>... parts) {
        var all = new ArrayList<String>();
        for (List<String> part : parts) all.addAll(part);
        return List.copyOf(all);
    }

    private boolean starts(Path java) {
        try {
            Process tried = new ProcessBuilder(joined(prefix, List.of(java.toString()), SMALL_JVM, List.of("-version")))
                    .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            if (tried.waitFor(2, TimeUnit.MINUTES)) return tried.exitValue() == 0;
            tried.destroyForcibly();
        } catch (IOException missingProgram) {
            // try the next kind
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /** Whether they keep a submission from other people's files. */
    boolean isolate() {
        return isolate;
    }

    /** What comes before a command to run it inside them; nothing if there are none. */
    List<String> prefix() {
        return prefix;
    }

    /** The class path, with nothing in it that depends on the working directory. */
    private static List<Path> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toAbsolutePath().normalize()).toList();
    }

    static String joinedClassPath() {
        return classPath().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static List<String> visible(Path also) throws IOException {
        var all = new TreeSet<>(List.of(Path.of(System.getProperty("java.home")), also));
        SYSTEM.forEach(place -> all.add(Path.of(place)));
        for (Path entry : classPath()) {
            int maven = entry.toString().indexOf(MAVEN);
            all.add(maven < 0 ? entry : Path.of(entry.toString().substring(0, maven + MAVEN.length())));
            if (maven < 0 && Files.isRegularFile(entry)) all.add(entry.resolveSibling("lib"));      // the manifest's Class-Path
        }
        // A JDK from conda or Nix uses shared libraries outside of its own folder and the system's: those that this JVM has loaded.
        for (String mapping : Files.readAllLines(Path.of("/proc/self/maps"))) {
            if (mapping.matches(".* /.*\\.so[.\\d]*")) all.add(Path.of(mapping.substring(mapping.indexOf(" /") + 1)).getParent());
        }
        all.removeIf(place -> !Files.exists(place));
        return all.stream().filter(place -> all.stream().noneMatch(above -> !above.equals(place) && place.startsWith(above)))
                .map(Path::toString).toList();
    }
}
