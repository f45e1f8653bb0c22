package distsys.exercise;

import distsys.judge.grade.Exercise;
import distsys.kernel.StepCounter;
import distsys.run.tape.Probes;
import distsys.run.tape.Source;
import distsys.run.tape.Sources;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Loads the classes of one source file of mutants again, as a kernel would load an answer: with a step counter, probes and source. It also
 * loads the rest of their package, whose package-private members they may use.
 */
public final class ProbedMutants extends ClassLoader {

    private final Class<?> mutant;
    private final String answerName;

    private ProbedMutants(Class<?> mutant, String answerName) {
        super(mutant.getClassLoader());
        this.mutant = mutant;
        this.answerName = answerName;
    }

    /** The copy has the simple name that learners use, since a mutant's own name would give away its mistake in a picture. */
    public static Class<?> copy(Class<?> mutant, Exercise exercise) throws ClassNotFoundException, IOException {
        var loader = new ProbedMutants(mutant, exercise.answer());
        for (Class<?> type = mutant; Files.exists(file(type)); type = type.getSuperclass()) {
            Class<?> top = type.getNestHost();
            Sources.register(loader, top.getName(), new Source(top.getSimpleName(), source(type), 1, 0));
        }
        return loader.loadClass(mutant.getName());
    }

    /** The whole file that has this class. */
    public static String source(Class<?> mutant) throws IOException {
        return Files.readString(file(mutant));
    }

    private static Path file(Class<?> type) {
        return file(type.getName());
    }

    private static Path file(String className) {
        return Path.of("src/test/java", className.split("\\$")[0].replace('.', '/') + ".java");
    }

    @Override protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(mutant.getPackageName() + ".")) return super.loadClass(name, resolve);
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }

    @Override protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) throw new ClassNotFoundException(name);
            byte[] bytes = in.readAllBytes();
            if (name.equals(mutant.getName())) bytes = renamed(ClassFile.of().parse(bytes));
            if (Files.exists(file(name))) bytes = Probes.insert(StepCounter.insert(bytes));
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A nested class takes its simple name from its own InnerClasses attribute: JVM specification, §4.7.6. */
    private byte[] renamed(ClassModel model) {
        return ClassFile.of().transformClass(model, (builder, element) -> builder.with(element instanceof InnerClassesAttribute all
                ? InnerClassesAttribute.of(all.classes().stream()
                        .map(one -> one.innerClass().equals(model.thisClass()) ? renamed(one) : one).toList())
                : element));
    }

    private InnerClassInfo renamed(InnerClassInfo nested) {
        return InnerClassInfo.of(nested.innerClass().asSymbol(), nested.outerClass().map(ClassEntry::asSymbol), Optional.of(answerName),
                nested.flagsMask());
    }
}
