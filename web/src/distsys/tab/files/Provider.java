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

/** The operations behind {@link java.nio.file.Files}. Files have a size, but no times, owners or permissions. */
final class Provider extends FileSystemProvider {

    private final Drive drive;

    Provider(Drive drive) {
        this.drive = drive;
    }

    private boolean exists(Path path) {
        if (key(path).startsWith(Drive.JAVA_HOME + "/")) drive.receive(key(path), Page.resource(key(path).substring(1)));
        return drive.files.containsKey(key(path)) || drive.folders.contains(key(path));
    }

    private byte[] content(Path path) throws IOException {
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
        }
        byte[] content = content(path);
        if (writes && options.contains(StandardOpenOption.TRUNCATE_EXISTING)) content = new byte[0];
        return new OpenFile(content, written -> { if (writes) drive.put(key(path), written); }).position(appends ? content.length : 0);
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
        if (!entries(path).isEmpty()) throw new DirectoryNotEmptyException(path.toString());
        if (!drive.folders.remove(key(path))) drive.put(key(path), null);
    }

    @Override public void copy(Path from, Path to, CopyOption... options) throws IOException {
        byte[] content = content(from);
        boolean replaces = Stream.of(options)
                .anyMatch(Set.of(StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE)::contains);
        if (!replaces || !drive.files.containsKey(key(to))) checkFree(to);
        drive.put(key(to), content);
    }

    @Override public void move(Path from, Path to, CopyOption... options) throws IOException {
        if (isSameFile(from, to)) return;
        copy(from, to, options);
        delete(from);
    }

    @Override public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options) throws IOException {
        checkAccess(path);
        if (type != BasicFileAttributes.class) throw new UnsupportedOperationException(type.getName());
        byte[] content = drive.files.get(key(path));
        return type.cast(new Attributes(content != null, content == null, content == null ? 0 : content.length));
    }

    @Override public String getScheme() { return "file"; }
    @Override public FileSystem newFileSystem(URI uri, Map<String, ?> settings) { throw new FileSystemAlreadyExistsException(); }
    @Override public FileSystem getFileSystem(URI uri) { return drive; }
    @Override public Path getPath(URI uri) { return drive.getPath(uri.getPath()); }
    @Override public boolean isSameFile(Path one, Path other) { return key(one).equals(key(other)); }
    @Override public boolean isHidden(Path path) { return String.valueOf(path.getFileName()).startsWith("."); }
    @Override public <V extends FileAttributeView> V getFileAttributeView(Path path, Class<V> type, LinkOption... options) { return null; }
    @Override public FileStore getFileStore(Path path) { throw unknown(); }
    @Override public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) { throw unknown(); }
    @Override public void setAttribute(Path path, String name, Object value, LinkOption... options) { throw unknown(); }

    private static Error unknown() {
        return new NeedsInstallation("Using file attributes");
    }

    private record Attributes(boolean isRegularFile, boolean isDirectory, long size) implements BasicFileAttributes {

        @Override public FileTime lastModifiedTime() { return FileTime.fromMillis(0); }
        @Override public FileTime lastAccessTime() { return lastModifiedTime(); }
        @Override public FileTime creationTime() { return lastModifiedTime(); }
        @Override public boolean isSymbolicLink() { return false; }
        @Override public boolean isOther() { return false; }
        @Override public Object fileKey() { return null; }
    }
}
