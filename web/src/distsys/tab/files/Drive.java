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
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The files, by absolute path. */
public final class Drive extends FileSystem {

    /** The top folder of the notebook's file browser. */
    public static final String DESK = "/desk";
    /** The few files of the JDK that it reads at run time are in the packs, under the same path. */
    public static final String JAVA_HOME = "/jdk-home";
    public static final Drive INSTANCE = new Drive();

    final TreeMap<String, Content> files = new TreeMap<>();
    final Set<String> folders = new TreeSet<>(List.of("/", "/tmp", DESK));

    private final Provider provider = new Provider(this);

    private Drive() {}

    /** Takes over a file from the page, with its folders; null deletes it. */
    public void receive(String path, byte[] content) {
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) folders.add(path.substring(0, slash));
        if (content == null) files.remove(path);
        else if (files.containsKey(path)) files.get(path).receive(content);
        else files.put(path, new Content(content));
    }

    /** Hands all files that have changed to the page, even those that are still open. */
    public void save() {
        for (var file : files.entrySet()) save(file.getKey(), file.getValue());
    }

    /** The same for one file, whatever its name is by now. */
    void save(Content content) {
        for (var file : files.entrySet()) if (file.getValue() == content) save(file.getKey(), content);
    }

    private void save(String path, Content content) {
        if (content.isUnsaved && path.startsWith(DESK + "/")) Page.saved(path, content.copy());
        content.isUnsaved = false;
    }

    /** Sets the time of a file's last change, in milliseconds since 1970. False if there is no such file. */
    public boolean touch(Path path, long millis) {
        Content content = files.get(DrivePath.key(path));
        if (content != null) content.modified = millis;
        return content != null;
    }

    void put(String path, Content content) {
        content.isUnsaved = true;
        files.put(path, content);
        save(path, content);
    }

    void remove(String path) {
        if (path.startsWith(DESK + "/")) Page.saved(path, null);
        files.remove(path);
    }

    @Override public PathMatcher getPathMatcher(String syntaxAndPattern) {
        String[] parts = syntaxAndPattern.split(":", 2);
        if (parts.length < 2 || parts[0].isEmpty()) throw new IllegalArgumentException();
        Pattern pattern = Pattern.compile(switch (parts[0].toLowerCase(Locale.ROOT)) {
            case "glob" -> regexOf(parts[1]);
            case "regex" -> parts[1];
            default -> throw new UnsupportedOperationException("Syntax '" + parts[0] + "' not recognized");
        });
        return path -> pattern.matcher(path.toString()).matches();
    }

    /** The JDK's own translation of a glob, which Java code outside its package cannot call: see web/jvm/natives/page.js. */
    private static native String regexOf(String glob);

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
    @Override public UserPrincipalLookupService getUserPrincipalLookupService() { throw new NeedsInstallation("Looking up users"); }
    @Override public WatchService newWatchService() { throw new NeedsInstallation("Watching files"); }
}
