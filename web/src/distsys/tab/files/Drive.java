package distsys.tab.files;

import distsys.tab.NeedsInstallation;
import distsys.tab.Page;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The files, by absolute path. */
public final class Drive extends FileSystem {

    /** The top folder of the notebook's file browser. */
    public static final String DESK = "/desk";
    /** The few files of the JDK that it reads at run time are in the packs, under the same path. */
    public static final String JAVA_HOME = "/jdk-home";
    public static final Drive INSTANCE = new Drive();

    final TreeMap<String, byte[]> files = new TreeMap<>();
    final Set<String> folders = new TreeSet<>(List.of("/", "/tmp", DESK));

    private final Provider provider = new Provider(this);

    private Drive() {}

    /** Takes over a file from the page, with its folders; null deletes it. */
    public void receive(String path, byte[] content) {
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) folders.add(path.substring(0, slash));
        if (content == null) files.remove(path);
        else files.put(path, content);
    }

    /** Writes a file, or deletes it if {@code content} is null. */
    void put(String path, byte[] content) {
        receive(path, content);
        if (path.startsWith(DESK + "/")) Page.saved(path, content);
    }

    @Override public Path getPath(String first, String... more) {
        String rest = String.join("/", more);
        return DrivePath.parse(first.isEmpty() || rest.isEmpty() ? first + rest : first + "/" + rest);
    }

    @Override public FileSystemProvider provider() { return provider; }
    @Override public void close() { throw new UnsupportedOperationException("the default file system cannot be closed"); }
    @Override public boolean isOpen() { return true; }
    @Override public boolean isReadOnly() { return false; }
    @Override public String getSeparator() { return "/"; }
    @Override public Iterable<Path> getRootDirectories() { return List.of(getPath("/")); }
    @Override public Iterable<FileStore> getFileStores() { return List.of(); }
    @Override public Set<String> supportedFileAttributeViews() { return Set.of("basic"); }
    @Override public PathMatcher getPathMatcher(String pattern) { throw new NeedsInstallation("Matching file names"); }
    @Override public UserPrincipalLookupService getUserPrincipalLookupService() { throw new NeedsInstallation("Looking up users"); }
    @Override public WatchService newWatchService() { throw new NeedsInstallation("Watching files"); }
}
