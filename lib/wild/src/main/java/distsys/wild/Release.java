package distsys.wild;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One release of a real Raft library, whose unmodified jars run in the simulator. Each release has its own class loader, so you can
 * compare several in one notebook.
 *
 * {@snippet :
 * cluster(4, Release.of("io.microraft:microraft:0.5").servers().voters(3))
 *     .client("writer", RaftServer.writer(seconds(20)))
 *     .client("reader", RaftServer.reader(seconds(20)))
 *     .run(seconds(20))
 * }
 *
 * <p>MicroRaft sends a heartbeat every second, and times out after 3 s. KRaft has Kafka's default
 * timeouts. A read is a linearizable query in MicroRaft, and goes through the log in KRaft. The
 * library's warnings and errors go to {@code run.logBook()}.
 *
 * <p>The adapters are the resources {@code microraft-server.txt} and {@code kraft-server.txt}, each
 * with a store and a codec. A new library needs an adapter, and a list of jars for each version.
 */
public final class Release {

    /** The release cannot run here, for example offline or in a browser tab. The message says why, in one sentence. */
    public static final class Unavailable extends RuntimeException {
        private static final long serialVersionUID = 1;

        Unavailable(String release, String why) {
            super(release + " is not available here: " + why + ".");
        }
    }

    private enum Library {
        MICRORAFT("MicroRaft", "io.microraft:microraft", List.of("0.5", "0.7", "0.9"), "distsys.wild.micro.MicroRaftServer",
                List.of("microraft-server.txt", "microraft-store.txt", "microraft-codec.txt")),
        KRAFT("KRaft", "org.apache.kafka:kafka-raft", List.of("3.6.2", "3.7.0"), "distsys.wild.kraft.KRaftServer",
                List.of("kraft-server.txt", "kraft-store.txt", "kraft-codec.txt"));

        final String title, artifact, adapter;
        final List<String> versions, sources;

        Library(String title, String artifact, List<String> versions, String adapter, List<String> sources) {
            this.title = title;
            this.artifact = artifact;
            this.versions = versions;
            this.adapter = adapter;
            this.sources = sources;
        }
    }

    /** By folder in the store. Loading a release again would throw away what the JIT compiler has done for it. */
    private static final Map<Path, Release> LOADED = new HashMap<>();

    private final Library library;
    private final String version;
    private final Constructor<? extends RaftServer> adapter;

    private Release(Store store, String name, Library library, String version) {
        this.library = library;
        this.version = version;
        try {
            adapter = ReleaseLoader.of(store, name, library.sources).loadClass(library.adapter).asSubclass(RaftServer.class)
                    .getConstructor(int.class, int.class, boolean.class);
        } catch (Missing missing) {
            throw new Unavailable(toString(), missing.getMessage());
        } catch (IOException | ReflectiveOperationException broken) {
            throw new Unavailable(toString(), broken.toString());
        }
    }

    /**
     * The release with these Maven coordinates. Its jars are downloaded on first use and verified against pinned checksums.
     *
     * @param coordinates {@code io.microraft:microraft:} with 0.5, 0.7 or 0.9 (0.2 MB each), or {@code org.apache.kafka:kafka-raft:}
     *     with 3.6.2 (6 MB) or 3.7.0 (9 MB)
     * @throws IllegalArgumentException for any other coordinates
     * @throws Unavailable if the jars cannot be downloaded or cannot run here
     */
    public static Release of(String coordinates) {
        return of(Store::here, coordinates);
    }

    static synchronized Release of(Supplier<Store> store, String coordinates) {
        for (Library library : Library.values()) {
            for (String version : library.versions) {
                if ((library.artifact + ":" + version).equals(coordinates)) return load(store, library, version);
            }
        }
        throw new IllegalArgumentException("unknown release \"" + coordinates + "\"; choose from " + Arrays.stream(Library.values())
                .flatMap(library -> library.versions.stream().map(v -> library.artifact + ":" + v)).collect(Collectors.joining(", ")));
    }

    private static Release load(Supplier<Store> where, Library library, String version) {
        try {
            Missing.unlessInstalled();                                      // first, because a tab has no store to look for
        } catch (Missing missing) {
            throw new Unavailable(library.title + " " + version, missing.getMessage());
        }
        Store store = where.get();
        String name = library.artifact.split(":")[1] + "-" + version;
        return LOADED.computeIfAbsent(store.folder().resolve(name), _ -> new Release(store, name, library, version));
    }

    /** Servers for {@code cluster(n, …)}. By default all of them vote, and reads are linearizable. */
    public Servers servers() {
        return new Servers(0, 0, false);
    }

    /** The library and its version, such as {@code MicroRaft 0.5}. */
    @Override public String toString() {
        return library.title + " " + version;
    }

    /** A factory of servers. It is immutable: each option returns a new one. */
    public final class Servers implements Supplier<RaftServer> {

        /** 0 stands for the default. */
        private final int voters, snapshotEvery;
        private final boolean localReads;

        private Servers(int voters, int snapshotEvery, boolean localReads) {
            this.voters = voters;
            this.snapshotEvery = snapshotEvery;
            this.localReads = localReads;
        }

        /**
         * Only the first {@code count} servers vote; the others just copy the log. A run with fewer servers than voters fails.
         *
         * @throws IllegalArgumentException if {@code count} is less than 1
         */
        public Servers voters(int count) {
            if (count < 1) throw new IllegalArgumentException("a cluster needs at least 1 voter, not " + count);
            return new Servers(count, snapshotEvery, localReads);
        }

        /**
         * Servers take a snapshot after this many committed entries, instead of MicroRaft's 50,000.
         *
         * @throws IllegalArgumentException if {@code entries} is less than 1
         * @throws UnsupportedOperationException for KRaft, whose adapter has no snapshots
         */
        public Servers snapshotEvery(int entries) {
            if (library == Library.KRAFT) throw new UnsupportedOperationException("the course's adapter for KRaft takes no snapshots");
            if (entries < 1) throw new IllegalArgumentException("snapshots must be at least 1 entry apart, not " + entries);
            return new Servers(voters, entries, localReads);
        }

        /** The leader answers reads from its own copy. This bypasses the library, so reads can be stale in any release. */
        public Servers localReads() {
            return new Servers(voters, snapshotEvery, true);
        }

        @Override public RaftServer get() {
            try {
                return adapter.newInstance(voters, snapshotEvery, localReads);
            } catch (InvocationTargetException thrown) {
                if (thrown.getCause() instanceof Error error) throw error;
                throw thrown.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(thrown.getCause());
            } catch (ReflectiveOperationException impossible) {
                throw new AssertionError(impossible);
            }
        }

        @Override public String toString() {
            return "servers of " + Release.this;
        }
    }
}
