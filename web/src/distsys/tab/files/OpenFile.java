package distsys.tab.files;

import distsys.tab.NeedsInstallation;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.util.Arrays;
import java.util.function.Consumer;

/** A private copy of a file's content, which replaces the file when the channel is closed. */
final class OpenFile extends FileChannel {

    private final Consumer<byte[]> onClose;
    private byte[] bytes;
    private int size, position;

    OpenFile(byte[] content, Consumer<byte[]> onClose) {
        this.onClose = onClose;
        bytes = content.clone();
        size = content.length;
    }

    @Override public int read(ByteBuffer to) {
        int count = read(to, position);
        position += Math.max(0, count);
        return count;
    }

    @Override public int read(ByteBuffer to, long at) {
        if (at >= size) return -1;
        int count = Math.min(to.remaining(), size - (int) at);
        to.put(bytes, (int) at, count);
        return count;
    }

    @Override public int write(ByteBuffer from) {
        int count = write(from, position);
        position += count;
        return count;
    }

    @Override public int write(ByteBuffer from, long at) {
        int count = from.remaining(), end = Math.toIntExact(at + count);
        if (end > bytes.length) bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
        from.get(bytes, (int) at, count);
        size = Math.max(size, end);
        return count;
    }

    @Override public FileChannel position(long at) {
        position = Math.toIntExact(at);
        return this;
    }

    @Override public FileChannel truncate(long length) {
        size = (int) Math.min(size, length);
        bytes = Arrays.copyOf(bytes, size);
        return position(Math.min(position, length));
    }

    /** Nobody else has this copy, so the lock is always free. */
    @Override public FileLock tryLock(long at, long length, boolean shared) {
        return new FileLock(this, at, length, shared) {
            @Override public boolean isValid() { return isOpen(); }
            @Override public void release() {}
        };
    }

    @Override public FileLock lock(long at, long length, boolean shared) { return tryLock(at, length, shared); }
    @Override public long position() { return position; }
    @Override public long size() { return size; }
    @Override public void force(boolean metadata) {}
    @Override protected void implCloseChannel() { onClose.accept(Arrays.copyOf(bytes, size)); }

    @Override public long read(ByteBuffer[] to, int from, int count) { throw advanced(); }
    @Override public long write(ByteBuffer[] from, int first, int count) { throw advanced(); }
    @Override public long transferTo(long at, long count, WritableByteChannel to) { throw advanced(); }
    @Override public long transferFrom(ReadableByteChannel from, long at, long count) { throw advanced(); }
    @Override public MappedByteBuffer map(MapMode mode, long at, long length) { throw advanced(); }

    private static Error advanced() {
        return new NeedsInstallation("This FileChannel operation");
    }
}
