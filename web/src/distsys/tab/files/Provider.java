package distsys.tab.files;

import static distsys.tab.files.DrivePath.key;

import distsys.tab.NeedsInstallation;
import distsys.tab.Page;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The operations behind {@link java.nio.file.Files}. Files have a size and one time, but no owners or permissions. */
final class Provider extends FileSystemProvider {

    private final Drive drive;

    Provider(Drive drive) {
        this.drive = drive;
    }

    private boolean exists(Path path) {
        if (key(path).startsWith(Drive.JAVA_HOME + "/")) drive.receive(key(path), Page.resource(key(path).substring(1)));
        return drive.files.containsKey(key(path)) || drive.folders.contains(key(path));
    }

    private Content content(Path path) throws IOException {
        checkAccess(path);
        if (drive.folders.contains(key(path))) throw new FileSystemException(path.toString(), null, "Is a directory");
        return drive.files.get(key(path));
    }

    private void checkFree(Path path) throws IOException {
        if (exists(path)) throw new FileAlreadyExistsException(path.toString());
        if (!drive.folders.contains(key(path.resolve("..")))) throw new NoSuchFileException(path.toString());
    }

    private List<Path> entries(Path folder) {
        Path absolute = DrivePath.parse(key(folder));
        return Stream.concat(drive.folders.stream(), drive.files.keySet().stream()).map(DrivePath::parse)
                .filter(path -> absolute.equals(path.getParent())).map(path -> folder.resolve(path.getFileName())).toList();
    }

    @Override public void checkAccess(Path path, AccessMode... modes) throws IOException {
        if (!exists(path)) throw new NoSuchFileException(path.toString());
    }

    @Override public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... more) throws IOException {
        boolean appends = options.contains(StandardOpenOption.APPEND), writes = appends || options.contains(StandardOpenOption.WRITE);
        if (writes && (options.contains(StandardOpenOption.CREATE_NEW) || options.contains(StandardOpenOption.CREATE) && !exists(path))) {
            checkFree(path);
            drive.receive(key(path), new byte[0]);
            content(path).isUnsaved = true;
        }
        if (!writes && drive.folders.contains(key(path))) return new OpenFile(null, true, false, false);
        Content content = content(path);
        if (writes && options.contains(StandardOpenOption.TRUNCATE_EXISTING)) content.resize(0);
        if (options.contains(StandardOpenOption.DELETE_ON_CLOSE)) delete(path); // immediately, as the JDK does on Unix
        return new OpenFile(content, !writes || options.contains(StandardOpenOption.READ), writes, appends);
    }

    @Override public FileChannel newByteChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... more) throws IOException {
        return newFileChannel(path, options);
    }

    @Override public DirectoryStream<Path> newDirectoryStream(Path folder, DirectoryStream.Filter<? super Path> filter) throws IOException {
        checkAccess(folder);
        var accepted = new ArrayList<Path>();
        for (Path entry : entries(folder)) if (filter.accept(entry)) accepted.add(entry);
        return new DirectoryStream<>() {
            @Override public Iterator<Path> iterator() { return accepted.iterator(); }
            @Override public void close() {}
        };
    }

    @Override public void createDirectory(Path folder, FileAttribute<?>... more) throws IOException {
        checkFree(folder);
        drive.folders.add(key(folder));
    }

    @Override public void delete(Path path) throws IOException {
        checkAccess(path);
        if (drive.files.containsKey(key(path))) drive.remove(key(path));
        else if (entries(path).isEmpty()) drive.folders.remove(key(path));
        else throw new DirectoryNotEmptyException(path.toString());
    }

    /** Makes room for a copy or a move. Nothing is deleted unless that can then succeed. */
    private void clear(Path from, Path to, CopyOption... options) throws IOException {
        checkAccess(from);
        List<CopyOption> given = List.of(options);
        // An atomic move is rename(2), which replaces a file only with a file, and a folder only with a folder.
        boolean replaces = given.contains(StandardCopyOption.ATOMIC_MOVE)
                ? drive.folders.contains(key(from)) == drive.folders.contains(key(to))
                : given.contains(StandardCopyOption.REPLACE_EXISTING);
        // The page must never hear that a file is gone when it is only being replaced.
        if (replaces && drive.files.containsKey(key(from)) && drive.files.containsKey(key(to))) return;
        if (replaces && exists(to)) delete(to);
        checkFree(to);
    }

    @Override public void copy(Path from, Path to, CopyOption... options) throws IOException {
        if (exists(from) && isSameFile(from, to)) return;
        clear(from, to, options);
        if (drive.folders.contains(key(from))) drive.folders.add(key(to));
        else drive.put(key(to), new Content(content(from).copy()));
    }

    @Override public void move(Path from, Path to, CopyOption... options) throws IOException {
        if (exists(from) && isSameFile(from, to)) return;
        if (DrivePath.parse(key(to)).startsWith(key(from)) && exists(from)) {
            throw new FileSystemException(from.toString(), to.toString(), "Invalid argument");
        }
        clear(from, to, options);
        if (drive.files.containsKey(key(from))) {
            drive.put(key(to), content(from));
            drive.remove(key(from));
            return;
        }
        drive.folders.add(key(to));
        for (Path entry : entries(from)) move(entry, to.resolve(entry.getFileName()));
        drive.folders.remove(key(from));
    }

    @Override public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options) throws IOException {
        checkAccess(path);
        if (type != BasicFileAttributes.class) throw new UnsupportedOperationException(type.getName());
        Content content = drive.files.get(key(path));
        return type.cast(content == null ? new Attributes(false, true, 0, FileTime.fromMillis(0))
                : new Attributes(true, false, content.size(), FileTime.fromMillis(content.modified)));
    }

    @Override public <V extends FileAttributeView> V getFileAttributeView(Path path, Class<V> type, LinkOption... options) {
        return type != BasicFileAttributeView.class ? null : type.cast(new BasicFileAttributeView() {
            @Override public String name() { return "basic"; }

            @Override public BasicFileAttributes readAttributes() throws IOException {
                return Provider.this.readAttributes(path, BasicFileAttributes.class);
            }

            @Override public void setTimes(FileTime modified, FileTime accessed, FileTime created) throws IOException {
                checkAccess(path);
                if (modified != null) drive.touch(path, modified.toMillis());
            }
        });
    }

    @Override public String getScheme() { return "file"; }
    @Override public FileSystem newFileSystem(URI uri, Map<String, ?> settings) { throw new FileSystemAlreadyExistsException(); }
    @Override public FileSystem getFileSystem(URI uri) { return drive; }
    @Override public Path getPath(URI uri) { return drive.getPath(uri.getPath()); }
    @Override public boolean isSameFile(Path one, Path other) { return key(one).equals(key(other)); }
    @Override public boolean isHidden(Path path) { return String.valueOf(path.getFileName()).startsWith("."); }
    @Override public FileStore getFileStore(Path path) { throw unknown(); }
    @Override public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) { throw unknown(); }
    @Override public void setAttribute(Path path, String name, Object value, LinkOption... options) { throw unknown(); }

    private static Error unknown() {
        return new NeedsInstallation("Using file attributes");
    }

    private record Attributes(boolean isRegularFile, boolean isDirectory, long size, FileTime lastModifiedTime)
            implements BasicFileAttributes {

        @Override public FileTime lastAccessTime() { return lastModifiedTime(); }
        @Override public FileTime creationTime() { return lastModifiedTime(); }
        @Override public boolean isSymbolicLink() { return false; }
        @Override public boolean isOther() { return false; }
        @Override public Object fileKey() { return null; }
    }
}
