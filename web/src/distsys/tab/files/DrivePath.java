package distsys.tab.files;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A path as on Unix. There are no links. */
record DrivePath(boolean isAbsolute, List<String> names) implements Path {

    static DrivePath parse(String text) {
        var names = new ArrayList<String>();
        for (String name : text.split("/")) if (!name.isEmpty()) names.add(name);
        return new DrivePath(text.startsWith("/"), names);
    }

    /** Its key in the drive. */
    static String key(Path path) {
        return path.toAbsolutePath().normalize().toString();
    }

    @Override public FileSystem getFileSystem() { return Drive.INSTANCE; }
    @Override public Path getRoot() { return isAbsolute ? parse("/") : null; }
    @Override public Path getFileName() { return names.isEmpty() ? isAbsolute ? null : this : getName(names.size() - 1); }
    @Override public int getNameCount() { return names.size(); }
    @Override public Path getName(int index) { return subpath(index, index + 1); }
    @Override public Path subpath(int from, int to) { return new DrivePath(false, names.subList(from, to)); }
    @Override public Path toAbsolutePath() { return parse(System.getProperty("user.dir")).resolve(this); }
    @Override public int compareTo(Path other) { return toString().compareTo(other.toString()); }
    @Override public String toString() { return (isAbsolute ? "/" : "") + String.join("/", names); }

    @Override public Path getParent() {
        return names.size() > (isAbsolute ? 0 : 1) ? new DrivePath(isAbsolute, names.subList(0, names.size() - 1)) : null;
    }

    @Override public boolean startsWith(Path other) {
        return other instanceof DrivePath start && start.isAbsolute == isAbsolute && common(start) == start.names.size();
    }

    @Override public boolean endsWith(Path other) {
        if (!(other instanceof DrivePath end) || end.isAbsolute || end.names.size() >= names.size()) {
            return equals(other) || equals(getRoot() == null ? null : getRoot().resolve(other));
        }
        return names.subList(names.size() - end.names.size(), names.size()).equals(end.names);
    }

    @Override public Path normalize() {
        var kept = new ArrayList<String>();
        for (String name : names) {
            if (name.equals("..") && !kept.isEmpty() && !kept.getLast().equals("..")) kept.removeLast();
            else if (!name.equals(".") && !(name.equals("..") && isAbsolute)) kept.add(name);
        }
        return new DrivePath(isAbsolute, kept);
    }

    @Override public Path resolve(Path other) {
        if (other.isAbsolute()) return other;
        var all = new ArrayList<>(names);
        all.addAll(((DrivePath) other).names);
        return new DrivePath(isAbsolute, all);
    }

    @Override public Path relativize(Path other) {
        var target = (DrivePath) other;
        var way = new ArrayList<>(Collections.nCopies(names.size() - common(target), ".."));
        way.addAll(target.names.subList(common(target), target.names.size()));
        return new DrivePath(false, way);
    }

    private int common(DrivePath other) {
        int count = 0;
        while (count < Math.min(names.size(), other.names.size()) && names.get(count).equals(other.names.get(count))) count++;
        return count;
    }

    @Override public URI toUri() {
        try {
            return new URI("file", "", key(this), null);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e); // this constructor quotes whatever needs it
        }
    }

    @Override public Path toRealPath(LinkOption... options) throws IOException {
        getFileSystem().provider().checkAccess(this);
        return parse(key(this));
    }

    @Override public WatchKey register(WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
        throw new UnsupportedOperationException("there is no watch service");
    }
}
