package distsys.serve.wire;

import java.nio.ByteBuffer;

/** A queue of bytes that grows as needed, and the encoding of numbers and strings. */
public final class Buffer {

    /** The largest message, disk record or journal record, in bytes. */
    public static final int MAX_FRAME = 64 << 20;
    private static final int USUAL_CAPACITY = 1 << 20;

    private byte[] bytes = new byte[256];
    private int start;
    private int end;

    public int size() {
        return end - start;
    }

    /** The content, without a copy. It is valid until the next change. */
    public ByteBuffer view() {
        return ByteBuffer.wrap(bytes, start, size()).slice();
    }

    /** Removes bytes from the front. */
    public void discard(int count) {
        start += count;
        if (start < end) return;
        start = 0;
        end = 0;
        if (bytes.length > USUAL_CAPACITY) bytes = new byte[USUAL_CAPACITY];
    }

    public void clear() {
        discard(size());
    }

    /** Appends all that remains in {@code source}. */
    public Buffer put(ByteBuffer source) {
        int count = source.remaining();
        reserve(count);
        source.get(bytes, end, count);
        end += count;
        return this;
    }

    /** Appends a varint: seven bits per byte, the lowest first. A negative number takes ten bytes. */
    public Buffer number(long value) {
        reserve(10);
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            bytes[end++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[end++] = (byte) rest;
        return this;
    }

    /** Appends each char as a number, because UTF-8 would lose an unpaired surrogate. */
    public Buffer text(String value) {
        number(value.length());
        for (int i = 0; i < value.length(); i++) number(value.charAt(i));
        return this;
    }

    private void reserve(int count) {
        if (end + count <= bytes.length) return;
        int size = size();
        byte[] target = size + count <= bytes.length / 2 ? bytes : new byte[2 * (size + count)];
        System.arraycopy(bytes, start, target, 0, size);
        bytes = target;
        start = 0;
        end = size;
    }

    /** Like the other readers, throws an {@link IllegalArgumentException} for malformed input. */
    public static long readNumber(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) return value;
        }
        throw new IllegalArgumentException("a number does not end");
    }

    /** A number from 0 to {@code max}, inclusive. */
    public static int readUpTo(ByteBuffer in, int max) {
        long value = readNumber(in);
        if (value < 0 || value > max) throw new IllegalArgumentException("a number is out of range");
        return (int) value;
    }

    public static String readText(ByteBuffer in) {
        var chars = new char[readUpTo(in, in.remaining())];
        for (int i = 0; i < chars.length; i++) chars[i] = (char) readNumber(in);
        return new String(chars);
    }
}
