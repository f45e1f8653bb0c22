package distsys.tab;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.Writer;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.NestingKind;
import javax.tools.FileObject;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;

/** What javac compiles against: the packs. The whole JDK is one module, java.base, and everything else is on the class path. */
final class Signatures implements StandardJavaFileManager {

    private enum Module implements Location {
        BASE;

        @Override public String getName() { return "java.base"; }
        @Override public boolean isOutputLocation() { return false; }
    }

    private static final String CLASS = ".class";
    private static final Map<String, List<JavaFileObject>> PACKAGES = new HashMap<>();

    @Replaces("com/sun/tools/javac/api/JavacTool.getStandardFileManager")
    static StandardJavaFileManager standard() {
        return new Signatures();
    }

    private static boolean holds(Location location, String folder) {
        return location == (Page.isOfJdk(folder) ? Module.BASE : StandardLocation.CLASS_PATH);
    }

    @Override public Iterable<JavaFileObject> list(Location location, String name, Set<JavaFileObject.Kind> kinds, boolean recurse) {
        String folder = name.replace('.', '/');
        if (folder.isEmpty() || !kinds.contains(JavaFileObject.Kind.CLASS) || !holds(location, folder)) return List.of();
        return PACKAGES.computeIfAbsent(folder, Signatures::classesIn);
    }

    private static List<JavaFileObject> classesIn(String folder) {
        var all = new ArrayList<JavaFileObject>();
        for (String file : Page.list(folder)) {
            if (file.endsWith(CLASS)) all.add(new Packed(folder + "/" + file));
        }
        return all;
    }

    @Override public JavaFileObject getJavaFileForInput(Location location, String name, JavaFileObject.Kind kind) {
        String path = name.replace('.', '/') + CLASS;
        int slash = path.lastIndexOf('/');
        boolean there = slash < 0 ? location == Module.BASE : holds(location, path.substring(0, slash));
        return kind == JavaFileObject.Kind.CLASS && there && Page.has(path) ? new Packed(path) : null;
    }

    @Override public String inferBinaryName(Location location, JavaFileObject file) {
        String path = file.getName();
        return path.substring(0, path.length() - CLASS.length()).replace('/', '.');
    }

    @Override public boolean hasLocation(Location location) {
        return location == Module.BASE || location == StandardLocation.SYSTEM_MODULES || location == StandardLocation.CLASS_PATH;
    }

    @Override public Iterable<Set<Location>> listLocationsForModules(Location location) {
        return location == StandardLocation.SYSTEM_MODULES ? List.of(Set.of(Module.BASE)) : List.of();
    }

    @Override public Location getLocationForModule(Location location, String name) {
        return location == StandardLocation.SYSTEM_MODULES && name.equals("java.base") ? Module.BASE : null;
    }

    @Override public Location getLocationForModule(Location location, JavaFileObject file) { return null; }
    @Override public String inferModuleName(Location location) { return location.getName(); }
    @Override public boolean contains(Location location, FileObject file) { return true; }
    @Override public ClassLoader getClassLoader(Location location) { return null; }
    @Override public boolean isSameFile(FileObject one, FileObject other) { return one.equals(other); }
    @Override public boolean handleOption(String option, Iterator<String> remaining) { return false; }
    @Override public int isSupportedOption(String option) { return -1; }
    @Override public FileObject getFileForInput(Location location, String folder, String name) { return null; }
    @Override public Iterable<? extends File> getLocation(Location location) { return null; }
    @Override public void setLocation(Location location, Iterable<? extends File> files) {}
    @Override public void flush() {}
    @Override public void close() {}

    private static Error noFiles() {
        return new NeedsInstallation("Compiling files");
    }

    @Override public JavaFileObject getJavaFileForOutput(Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
        throw noFiles();
    }

    @Override public FileObject getFileForOutput(Location location, String folder, String name, FileObject sibling) { throw noFiles(); }
    @Override public Iterable<? extends JavaFileObject> getJavaFileObjectsFromFiles(Iterable<? extends File> files) { throw noFiles(); }
    @Override public Iterable<? extends JavaFileObject> getJavaFileObjectsFromStrings(Iterable<String> names) { throw noFiles(); }
    @Override public Iterable<? extends JavaFileObject> getJavaFileObjects(File... files) { throw noFiles(); }
    @Override public Iterable<? extends JavaFileObject> getJavaFileObjects(String... names) { throw noFiles(); }

    private record Packed(String getName) implements JavaFileObject {

        @Override public Kind getKind() { return Kind.CLASS; }
        @Override public URI toUri() { return URI.create("packs:/" + getName); }
        @Override public InputStream openInputStream() { return new ByteArrayInputStream(Page.resource(getName)); }
        @Override public boolean isNameCompatible(String name, Kind kind) { return ("/" + getName).endsWith("/" + name + kind.extension); }
        @Override public NestingKind getNestingKind() { return null; }
        @Override public Modifier getAccessLevel() { return null; }
        @Override public long getLastModified() { return 0; }
        @Override public boolean delete() { return false; }
        @Override public OutputStream openOutputStream() { throw noFiles(); }
        @Override public Writer openWriter() { throw noFiles(); }
        @Override public Reader openReader(boolean lenient) { throw noFiles(); }
        @Override public CharSequence getCharContent(boolean lenient) { throw noFiles(); }
    }
}
