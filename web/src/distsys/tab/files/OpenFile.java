package distsys.tab.files;

import distsys.tab.NeedsInstallation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/** A position in a file. What is written can be read immediately, through any channel. */
final class OpenFile extends FileChannel {

    private static final int TRANSFER_SIZE = 8192;

    /** Null for a folder, which programs open in order to force it. */
    private final Content content;
    private final boolean reads, writes, appends;
    private long position;

    OpenFile(Content content, boolean reads, boolean writes, boolean appends) {
        this.content = content;
        this.reads = reads;
        this.writes = writes;
        this.appends = appends;
    }

    private void checkOpen() throws IOException {
        if (!isOpen()) throw new ClosedChannelException();
    }

    private static long checked(long number) {
        if (number < 0) throw new IllegalArgumentException("Negative position or size");
        return number;
    }

    private Content writable() throws IOException {
        checkOpen();
        if (!writes) throw new NonWritableChannelException();
        return content;
    }

    @Override public int read(ByteBuffer to, long at) throws IOException {
        checkOpen();
        if (!reads) throw new NonReadableChannelException();
        if (content == null) throw new IOException("Is a directory");
        return content.read(to, checked(at));
    }

    @Override public int read(ByteBuffer to) throws IOException {
        int count = read(to, position);
        position += Math.max(0, count);
        return count;
    }

    @Override public long read(ByteBuffer[] to, int first, int count) throws IOException {
        long total = 0;
        for (int i = first; i < first + count; i++) {
            int read = read(to[i]);
            if (read < 0) return total == 0 ? -1 : total;
            total += read;
        }
        return total;
    }

    @Override public int write(ByteBuffer from, long at) throws IOException {
        return writable().write(from, checked(at));
    }

    @Override public int write(ByteBuffer from) throws IOException {
        int count = write(from, position());
        position += count;
        return count;
    }

    @Override public long write(ByteBuffer[] from, int first, int count) throws IOException {
        long total = 0;
        for (int i = first; i < first + count; i++) total += write(from[i]);
        return total;
    }

    @Override public long transferTo(long at, long count, WritableByteChannel to) throws IOException {
        ByteBuffer part = ByteBuffer.allocate(Math.clamp(size() - checked(at), 0, (int) Math.min(checked(count), Integer.MAX_VALUE)));
        read(part, at);
        return to.write(part.flip());
    }

    @Override public long transferFrom(ReadableByteChannel from, long at, long count) throws IOException {
        ByteBuffer part = ByteBuffer.allocate(TRANSFER_SIZE);
        long total = 0;
        while (total < checked(count) && from.read(part.clear().limit((int) Math.min(TRANSFER_SIZE, count - total))) > 0) {
            total += write(part.flip(), at + total);
        }
        return total;
    }

    @Override public long position() throws IOException {
        checkOpen();
        return appends ? size() : position;
    }

    @Override public FileChannel position(long at) throws IOException {
        checkOpen();
        position = checked(at);
        return this;
    }

    @Override public long size() throws IOException {
        checkOpen();
        return content == null ? 0 : content.size();
    }

    @Override public FileChannel truncate(long length) throws IOException {
        if (checked(length) < writable().size()) content.resize(length);
        return position(Math.min(position, length));
    }

    /** No other process has these files, so the lock is always free. */
    @Override public FileLock tryLock(long at, long length, boolean shared) {
        return new FileLock(this, at, length, shared) {
            @Override public boolean isValid() { return isOpen(); }
            @Override public void release() {}
        };
    }

    @Override public FileLock lock(long at, long length, boolean shared) { return tryLock(at, length, shared); }
    @Override public void force(boolean metadata) throws IOException { checkOpen(); }
    @Override protected void implCloseChannel() { if (writes) Drive.INSTANCE.save(content); }

    @Override public MappedByteBuffer map(MapMode mode, long at, long length) {
        throw new NeedsInstallation("Mapping a file into memory");
    }
}
