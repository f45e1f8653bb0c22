package distsys.tab;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.Map;

/** The native methods of {@code java.io}'s file streams and of {@link RandomAccessFile}: each descriptor stands for a channel. */
final class Descriptors {

    /** The bits of the mode in {@code RandomAccessFile.open0}: O_RDWR and O_TEMPORARY. */
    private static final int READ_WRITE = 2, TEMPORARY = 16;
    private static final Map<FileDescriptor, FileChannel> OPEN = new IdentityHashMap<>();

    private Descriptors() {}

    private static FileDescriptor descriptor(Object stream) throws IOException {
        if (stream instanceof FileInputStream input) return input.getFD();
        return stream instanceof FileOutputStream output ? output.getFD() : ((RandomAccessFile) stream).getFD();
    }

    /** Standard input is empty, and what goes to the standard streams past {@code System.out} is lost, as it is in an installation. */
    private static boolean isStandard(FileDescriptor descriptor) {
        return descriptor == FileDescriptor.in || descriptor == FileDescriptor.out || descriptor == FileDescriptor.err;
    }

    private static void open(Object stream, String name, OpenOption... options) throws FileNotFoundException {
        if (Files.isDirectory(Path.of(name))) throw new FileNotFoundException(name + " (Is a directory)");
        try {
            OPEN.put(descriptor(stream), FileChannel.open(Path.of(name), options));
        } catch (IOException e) {
            throw new FileNotFoundException(name + " (No such file or directory)");
        }
    }

    @Replaces("java/io/FileInputStream.open0")
    static void openInput(Object stream, String name) throws FileNotFoundException {
        open(stream, name, READ);
    }

    @Replaces("java/io/FileOutputStream.open0")
    static void openOutput(Object stream, String name, boolean appends) throws FileNotFoundException {
        open(stream, name, WRITE, CREATE, appends ? APPEND : TRUNCATE_EXISTING);
    }

    @Replaces("java/io/RandomAccessFile.open0")
    static void openRandom(Object file, String name, int mode) throws IOException {
        if ((mode & READ_WRITE) == 0) open(file, name, READ);
        else open(file, name, READ, WRITE, CREATE);
        if ((mode & TEMPORARY) != 0) Files.delete(Path.of(name));
    }

    @Replaces({"java/io/FileInputStream.getChannel", "java/io/FileOutputStream.getChannel", "java/io/RandomAccessFile.getChannel"})
    static FileChannel channel(Object stream) throws IOException {
        FileDescriptor descriptor = descriptor(stream);
        if (isStandard(descriptor)) throw new NeedsInstallation("Using a standard stream as a channel");
        if (!isValid(descriptor)) throw new IOException("Stream Closed");
        return OPEN.get(descriptor);
    }

    @Replaces("java/io/FileDescriptor.valid")
    static boolean isValid(FileDescriptor descriptor) {
        return isStandard(descriptor) || OPEN.containsKey(descriptor) && OPEN.get(descriptor).isOpen();
    }

    /** All that is written is in the file already. */
    @Replaces("java/io/FileDescriptor.sync0")
    static void sync(FileDescriptor descriptor) throws SyncFailedException {
        if (!isValid(descriptor)) throw new SyncFailedException("sync failed");
    }

    @Replaces("java/io/FileDescriptor.close0")
    static void close(FileDescriptor descriptor) throws IOException {
        if (OPEN.containsKey(descriptor)) OPEN.remove(descriptor).close();
    }

    @Replaces({"java/io/FileInputStream.read0", "java/io/RandomAccessFile.read0"})
    static int read(Object stream) throws IOException {
        var one = new byte[1];
        return read(stream, one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Replaces({"java/io/FileInputStream.readBytes", "java/io/RandomAccessFile.readBytes0"})
    static int read(Object stream, byte[] bytes, int from, int length) throws IOException {
        if (isStandard(descriptor(stream))) return length == 0 ? 0 : -1;
        return channel(stream).read(ByteBuffer.wrap(bytes, from, length));
    }

    @Replaces("java/io/FileInputStream.available0")
    static int available(Object stream) throws IOException {
        return isStandard(descriptor(stream)) ? 0 : (int) Math.max(0, length(stream) - position(stream));
    }

    /** Makes the stream read and skip the ordinary way, without asking for lengths and positions. */
    @Replaces("java/io/FileInputStream.isRegularFile0")
    static boolean isRegular() {
        return false;
    }

    @Replaces({"java/io/FileOutputStream.write(IZ)", "java/io/RandomAccessFile.write0"})
    static void write(Object stream, int value) throws IOException {
        write(stream, new byte[] {(byte) value}, 0, 1);
    }

    @Replaces({"java/io/FileOutputStream.writeBytes", "java/io/RandomAccessFile.writeBytes0"})
    static void write(Object stream, byte[] bytes, int from, int length) throws IOException {
        try {
            if (!isStandard(descriptor(stream))) channel(stream).write(ByteBuffer.wrap(bytes, from, length));
        } catch (NonWritableChannelException e) {
            throw new IOException("Bad file descriptor");
        }
    }

    @Replaces("java/io/RandomAccessFile.getFilePointer")
    static long position(Object file) throws IOException {
        return channel(file).position();
    }

    @Replaces("java/io/RandomAccessFile.seek0")
    static void seek(Object file, long position) throws IOException {
        channel(file).position(position);
    }

    @Replaces("java/io/RandomAccessFile.length0")
    static long length(Object file) throws IOException {
        return channel(file).size();
    }

    @Replaces("java/io/RandomAccessFile.setLength0")
    static void resize(Object file, long length) throws IOException {
        try {
            if (length > length(file)) channel(file).write(ByteBuffer.allocate(1), length - 1);
            channel(file).truncate(length);
        } catch (NonWritableChannelException | IllegalArgumentException e) {
            throw new IOException("Invalid argument");
        }
    }

    /** Nothing needs closing when a stream is forgotten. */
    @Replaces("java/io/FileCleanable.register")
    static void skip() {
        // see above
    }
}
