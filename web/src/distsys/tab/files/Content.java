package distsys.tab.files;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** The bytes of a file. As on Unix, all that have the file open share them, and keep them if it is renamed or deleted. */
final class Content {

    /** Zero beyond {@link #size}. */
    private byte[] bytes;
    private int size;
    /** In milliseconds since 1970. */
    long modified = System.currentTimeMillis();
    /** Whether the notebook's file browser has yet to hear of a change. */
    boolean isUnsaved;

    Content(byte[] bytes) {
        this.bytes = bytes;
        size = bytes.length;
    }

    int size() {
        return size;
    }

    byte[] copy() {
        return Arrays.copyOf(bytes, size);
    }

    /** The number of bytes read, or -1 at the end of the file. */
    int read(ByteBuffer to, long at) {
        if (at >= size) return to.hasRemaining() ? -1 : 0;
        int count = Math.min(to.remaining(), size - (int) at);
        to.put(bytes, (int) at, count);
        return count;
    }

    int write(ByteBuffer from, long at) {
        int count = from.remaining();
        if (count == 0) return 0;
        resize(Math.max(size, at + count));
        from.get(bytes, (int) at, count);
        return count;
    }

    /** Cuts the file off, or fills it up with zeros. */
    void resize(long length) {
        if (length > Integer.MAX_VALUE) throw new OutOfMemoryError("Java heap space");
        if (length < size) Arrays.fill(bytes, (int) length, size, (byte) 0);
        if (length > bytes.length) bytes = Arrays.copyOf(bytes, Math.max((int) length, 2 * bytes.length));
        size = (int) length;
        modified = System.currentTimeMillis();
        isUnsaved = true;
    }

    /** Takes over what the file browser has, unless a cell has written something newer. */
    void receive(byte[] received) {
        if (isUnsaved || Arrays.equals(bytes, 0, size, received, 0, received.length)) return;
        bytes = received;
        size = received.length;
        modified = System.currentTimeMillis();
    }
}
