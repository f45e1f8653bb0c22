package distsys.judge.grade;

import distsys.run.ClassFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;

/** Finds out from class files whether an answer uses a class of the library. */
final class Dependencies {

    private Dependencies() {}

    /**
     * Whether the answer, or any class of the learner's that it reaches, refers to {@code used}: in code, or by its full name in a string.
     * An unused import leaves nothing in a class file, so it doesn't count. Takes time in proportion to the size of those classes.
     */
    static boolean uses(Class<?> answer, Class<?> used) {
        var todo = new ArrayDeque<>(List.of(answer.getName()));
        var seen = new HashSet<>(todo);
        while (!todo.isEmpty()) {
            byte[] file = file(todo.pop(), answer.getClassLoader());
            if (file == null) continue;
            for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
                if (entry instanceof StringEntry text && text.equalsString(used.getName())) return true;
                if (!(entry instanceof ClassEntry type)) continue;
                String name = type.asInternalName().replace('/', '.');
                if (name.equals(used.getName())) return true;
                if (isLearners(name) && seen.add(name)) todo.add(name);
            }
        }
        return false;
    }

    private static boolean isLearners(String name) {
        return !name.startsWith("[") && !name.startsWith("java.") && !name.startsWith("jdk.") && !name.startsWith("distsys.");
    }

    private static byte[] file(String name, ClassLoader loader) {
        try {
            return ClassFiles.of(name, loader);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
