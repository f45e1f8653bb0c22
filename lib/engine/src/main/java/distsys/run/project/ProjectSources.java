package distsys.run.project;

import distsys.run.tape.Source;
import distsys.run.tape.Sources;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.NestMembersAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The sources of the classes in one folder or jar. Safe for use by several threads. */
final class ProjectSources {

    private final Path output;
    private final List<Path> folders;
    private final Consumer<String> refusals;
    private final Map<String, Optional<Source>> byTopLevelClass = new ConcurrentHashMap<>();

    /** @param refusals gets a sentence for each source that exists but cannot be shown */
    ProjectSources(Path output, Consumer<String> refusals) {
        this.output = output;
        this.refusals = refusals;
        folders = SourceFolders.of(output);
    }

    /** The source of the class that is being loaded from these bytes; empty if there is none, or if it is refused. */
    Optional<Source> of(byte[] bytes) throws IOException {
        if (folders.isEmpty()) return Optional.empty();
        ClassModel type = ClassFile.of().parse(bytes);
        String name = type.thisClass().asInternalName();
        Optional<Path> path = type.findAttribute(Attributes.sourceFile()).flatMap(file -> find(name, file.sourceFile().stringValue()));
        if (path.isEmpty()) return Optional.empty();
        // A coverage agent rearranges jumps, after which they no longer tell which way a condition went.
        if (!Arrays.equals(bytes, classFile(name))) {
            return refuse(path.get(), List.of(type), "another agent has changed its class; run without coverage");
        }
        String top = type.findAttribute(Attributes.nestHost()).map(host -> host.nestHost().asInternalName()).orElse(name);
        // Not computeIfAbsent: reading loads classes, which may come back here.
        if (!byTopLevelClass.containsKey(top)) byTopLevelClass.putIfAbsent(top, read(path.get(), top));
        return byTopLevelClass.get(top);
    }

    private Optional<Path> find(String className, String fileName) {
        if (!fileName.endsWith(".java")) return Optional.empty();
        String relative = className.substring(0, className.lastIndexOf('/') + 1) + fileName;
        return folders.stream().map(folder -> folder.resolve(relative)).filter(Files::isRegularFile).findFirst();
    }

    /** Checks a class together with those nested in it, because a small one may fit the wrong text by chance. */
    private Optional<Source> read(Path source, String top) throws IOException {
        ClassModel host = ClassFile.of().parse(classFile(top));
        var nest = new ArrayList<>(List.of(host));
        for (ClassEntry member : host.findAttribute(Attributes.nestMembers()).map(NestMembersAttribute::nestMembers).orElse(List.of())) {
            nest.add(ClassFile.of().parse(classFile(member.asInternalName())));
        }
        Path compiled = Files.isDirectory(output) ? output.resolve(top + ".class") : output;
        if (Files.getLastModifiedTime(source).compareTo(Files.getLastModifiedTime(compiled)) > 0) {
            return refuse(source, nest, "it is newer than its class; clean and rebuild the project");
        }
        String text = SourceText.decode(Files.readAllBytes(source));
        if (!nest.stream().allMatch(type -> SourceText.fits(text, type))) {
            return refuse(source, nest, "it does not match its class; clean and rebuild the project");
        }
        return Optional.of(new Source(source.getFileName().toString(), text, 1, 0));
    }

    private byte[] classFile(String name) throws IOException {
        if (Files.isDirectory(output)) return Files.readAllBytes(output.resolve(name + ".class"));
        try (var jar = new ZipFile(output.toFile())) {
            ZipEntry entry = jar.getEntry(name + ".class");
            if (entry == null) throw new NoSuchFileException(name + ".class");
            return jar.getInputStream(entry).readAllBytes();
        }
    }

    private Optional<Source> refuse(Path source, List<ClassModel> classes, String reason) {
        String sentence = source.getFileName() + " is not shown because " + reason + ".";
        classes.forEach(type -> Sources.refuse(type.thisClass().asInternalName().replace('/', '.'), sentence));
        refusals.accept(sentence);
        return Optional.empty();
    }
}
