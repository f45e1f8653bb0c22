package distsys.tab.pack;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.ModuleAttribute;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.constant.ModuleDesc;
import java.lang.constant.PackageDesc;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files that a tab can load: those of the JDK that runs this class, and those of the given jars. */
public final class Contents {

    private static final List<String> MODULES = List.of("java.base", "java.compiler", "java.logging", "java.prefs", "java.desktop",
            "java.datatransfer", "java.sql", "java.xml", "java.management", "jdk.compiler", "jdk.internal.opt", "jdk.jshell",
            "jdk.unsupported", "java.instrument", "jdk.localedata");
    /** Packed whole, since cells may name their classes or they load them by name. Of the rest, only what these refer to is packed. */
    private static final Pattern WHOLE = Pattern.compile("(distsys|META-INF/(services|sources|docs)|java/(?!awt/|beans/)"
            + "|javax/(crypto|tools)|java/awt/geom|jdk/(internal|jshell)|com/sun/(tools/javac|source|crypto)"
            + "|sun/(security|text|util|nio/cs|reflect|invoke)"
            + "|com/fasterxml|org/junit|org/knowm|org/slf4j|tech/tablesaw|org/dflib/jjava/(jupyter|kernel|distro/Notebook)).*");
    /** Never packed, whatever refers to it: none of it could work in a tab. */
    private static final Pattern NEVER = Pattern.compile("(javax/(swing|sound|print)|sun/(swing|print|awt/X11)|com/sun/(java/swing|org)"
            + "|org/apache/(pdfbox|fontbox)|io/github/classgraph|distsys/tab/[pP]ack|META-INF/services/org.dflib.jjava.shaded"
            + "|org/dflib/jjava/shaded/(?!com/google/gson|org/slf4j)).*|(.*/)?(module|package)-info\\.class");
    private static final Pattern CLASS_NAME = Pattern.compile("(?:^|L)([a-z][\\w/$]+/[\\w$]+)(?=$|[;<])");
    private static final String SERVICES = "META-INF/services/";

    private final Map<String, byte[]> available = new HashMap<>();
    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private final SortedSet<String> jdkFolders = new TreeSet<>(), exported = new TreeSet<>(), lacking = new TreeSet<>();

    /** @param classPath jars and folders; of two files with the same name the first counts, but lists of services are joined */
    public Contents(List<Path> classPath) throws IOException {
        for (String module : MODULES) readModule(module);
        for (Path entry : classPath) {
            if (Files.isDirectory(entry)) {
                read(entry);
            } else {
                try (FileSystem jar = FileSystems.newFileSystem(entry)) {
                    read(jar.getPath("/"));
                }
            }
        }
        Path home = Path.of(System.getProperty("java.home"));
        for (String file : List.of("lib/tzdb.dat", "conf/security/java.security", "conf/logging.properties")) {
            files.put("jdk-home/" + file, Files.readAllBytes(home.resolve(file)));
        }
        select();
        available.keySet().forEach(this::leaveOut);
        ModuleFinder.ofSystem().findAll().forEach(module -> leaveOut(module.descriptor()));
        jdkFolders.retainAll(new TreeSet<>(files.keySet().stream().map(Contents::folderOf).toList()));
        exported.retainAll(jdkFolders);
        files.put("module-info.class", ClassFile.of().buildModule(ModuleAttribute.of(ModuleDesc.of("java.base"),
                module -> exported.forEach(folder -> module.exports(PackageDesc.ofInternalName(folder), 0)))));
    }

    public SortedMap<String, byte[]> files() {
        return files;
    }

    public SortedSet<String> jdkFolders() {
        return jdkFolders;
    }

    /** The packages of which classes are left out, and "module name" for each module that a cell cannot import. */
    public SortedSet<String> lacking() {
        return lacking;
    }

    public static String folderOf(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    private void leaveOut(String file) {
        if (file.endsWith(".class") && !file.endsWith("-info.class")) lacking.add(folderOf(file).replace('/', '.'));
    }

    /** To javac, all that is packed is in java.base. */
    private void leaveOut(ModuleDescriptor module) {
        if (!module.name().equals("java.base")) lacking.add("module " + module.name());
        if (MODULES.contains(module.name())) return;
        module.exports().stream().filter(export -> !export.isQualified()).forEach(export -> lacking.add(export.source()));
    }

    private void readModule(String name) throws IOException {
        Path root = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules", name);
        read(root);
        ModuleDescriptor module = ModuleDescriptor.read(Files.newInputStream(root.resolve("module-info.class")));
        module.packages().forEach(folder -> jdkFolders.add(folder.replace('.', '/')));
        module.exports().stream().filter(export -> !export.isQualified())
                .forEach(export -> exported.add(export.source().replace('.', '/')));
        // Only these have providers that work in a tab; the file system for the runtime image is not one of them.
        if (!name.equals("java.base") && !name.equals("jdk.localedata")) return;
        module.provides().stream().filter(provides -> !provides.service().endsWith("FileSystemProvider")).forEach(provides ->
                add(SERVICES + provides.service(), String.join("\n", provides.providers()).getBytes(StandardCharsets.UTF_8)));
    }

    private void read(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                String name = root.relativize(file).toString();
                if (NEVER.matcher(name).matches()) leaveOut(name);
                else add(name, Files.readAllBytes(file));
            }
        }
    }

    private void add(String name, byte[] content) {
        available.merge(name, content, (first, second) -> !name.startsWith(SERVICES) ? first
                : (new String(first, StandardCharsets.UTF_8) + "\n" + new String(second, StandardCharsets.UTF_8))
                        .getBytes(StandardCharsets.UTF_8));
    }

    private void select() {
        var todo = new ArrayDeque<>(available.keySet().stream().filter(name -> WHOLE.matcher(name).matches()).toList());
        while (!todo.isEmpty()) {
            String name = todo.pop();
            byte[] file = available.remove(name);
            if (file == null) continue;
            files.put(name, file);
            if (!name.endsWith(".class")) continue;
            for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
                if (!(entry instanceof Utf8Entry text) || text.stringValue().indexOf('/') < 0) continue;
                for (Matcher named = CLASS_NAME.matcher(text.stringValue()); named.find(); ) todo.push(named.group(1) + ".class");
            }
        }
    }
}
