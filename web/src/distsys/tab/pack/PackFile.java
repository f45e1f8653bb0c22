package distsys.tab.pack;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * One pack; {@code web/jvm/packs.js} reads it. More than half of a class file is texts that other classes have too, too far apart for
 * deflate to notice. So a pack holds each text once.
 *
 * <p>The file is a zlib stream (RFC 1950) of three parts, each preceded by its length: texts, each preceded by its length; a table with,
 * for each file, its name, the number of texts before it and its length; and the files. In a class file, the length and bytes of each text
 * in the constant pool are replaced by 0 for the next new text, or else by a text's number, counted from 1. All these numbers are unsigned
 * LEB128.
 */
public final class PackFile {

    private static final int POOL = 10, UTF8 = 1, LONG = 5, DOUBLE = 6;
    /** The bytes that follow each tag in the constant pool (JVMS section 4.4). */
    private static final int[] ENTRY_SIZES = {0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2};
    /** The JVM in the tab verifies nothing, and only the line numbers of cells are ever shown. */
    private static final ClassFile LEAN = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS, ClassFile.DebugElementsOption.DROP_DEBUG,
            ClassFile.LineNumbersOption.DROP_LINE_NUMBERS, ClassFile.ConstantPoolSharingOption.NEW_POOL,
            ClassFile.DeadCodeOption.KEEP_DEAD_CODE);

    private final Map<ByteBuffer, Integer> numbers = new HashMap<>();
    private final ByteArrayOutputStream texts = new ByteArrayOutputStream(), table = new ByteArrayOutputStream();
    private final ByteArrayOutputStream bodies = new ByteArrayOutputStream();

    private PackFile() {}

    /** Writes a pack with these files and returns its name, which comes from its content, so that a browser may keep it forever. */
    public static String write(Path folder, List<String> names, Map<String, byte[]> files) {
        var pack = new PackFile();
        names.forEach(name -> pack.add(name, files.get(name)));
        var whole = new ByteArrayOutputStream();
        for (ByteArrayOutputStream part : List.of(pack.texts, pack.table, pack.bodies)) sized(whole, part.toByteArray());
        try {
            byte[] content = compressed(whole.toByteArray());
            String name = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content), 0, 6) + ".bin";
            Files.write(folder.resolve(name), content);
            return name;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every JDK has it
        }
    }

    public static byte[] compressed(byte[] content) throws IOException {
        var out = new ByteArrayOutputStream();
        try (var deflater = new Deflater(Deflater.BEST_COMPRESSION); var stream = new DeflaterOutputStream(out, deflater)) {
            stream.write(content);
        }
        return out.toByteArray();
    }

    private void add(String name, byte[] file) {
        int start = bodies.size();
        sized(table, name.getBytes(StandardCharsets.UTF_8));
        number(table, numbers.size());
        if (name.endsWith(".class")) addClass(LEAN.transformClass(LEAN.parse(file), ClassTransform.ACCEPT_ALL));
        else bodies.writeBytes(file);
        number(table, bodies.size() - start);
    }

    private void addClass(byte[] file) {
        ByteBuffer view = ByteBuffer.wrap(file);
        int at = POOL;
        bodies.write(file, 0, POOL);
        for (int entry = 1; entry < view.getChar(POOL - 2); entry++) {
            int tag = file[at++], size = tag == UTF8 ? 2 + view.getChar(at) : ENTRY_SIZES[tag];
            bodies.write(tag);
            if (tag == UTF8) addText(file, at + 2, size - 2);
            else bodies.write(file, at, size);
            if (tag == LONG || tag == DOUBLE) entry++;
            at += size;
        }
        bodies.write(file, at, file.length - at);
    }

    private void addText(byte[] file, int from, int length) {
        Integer known = numbers.putIfAbsent(ByteBuffer.wrap(file, from, length), numbers.size() + 1);
        number(bodies, known == null ? 0 : known);
        if (known != null) return;
        number(texts, length);
        texts.write(file, from, length);
    }

    private static void sized(ByteArrayOutputStream out, byte[] content) {
        number(out, content.length);
        out.writeBytes(content);
    }

    private static void number(ByteArrayOutputStream out, int value) {
        int rest = value;
        for (; rest >= 0x80; rest >>>= 7) out.write(rest & 0x7F | 0x80);
        out.write(rest);
    }
}
