package distsys.trace.file;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;

/** A stream of characters that knows its line, and how much it has kept. */
final class Source {

    /** Longer than any honest event: a file without line ends must not fill the memory. */
    static final int LONGEST = 1 << 22;

    static final int END = -1;

    /** Stands for bytes that are no text; no text has this character (Unicode, section 23.7). */
    static final char BROKEN = '\uffff';

    /** A byte-order mark: at the beginning it is no part of the text. */
    private static final char MARK = '\ufeff';

    final String name;
    private final Reader reader;
    private final char[] buffer = new char[1 << 16];
    private int at, filled;
    private long line = 1;
    private boolean begun;

    Source(String name, Reader reader) {
        this.name = name;
        this.reader = reader;
    }

    /** The line of the next character, from 1. */
    long line() {
        return line;
    }

    /** The next character, which stays; {@link #END} after the last. */
    int peek() {
        if (at == filled && !fill()) return END;
        if (buffer[at] == BROKEN) throw fault("something here is not UTF-8 text; save the file as UTF-8, or check that you named "
                + "the right file");
        return buffer[at];
    }

    /** The next character; {@link #END} after the last. */
    int next() {
        int c = peek();
        if (c == END) return END;
        at++;
        if (c == '\n' || c == '\r' && peek() != '\n') line++;
        return c;
    }

    /** What comes next, at most {@code length} characters of it, all of which stay. To be asked once, before anything is taken. */
    String beginning(int length) {
        if (at == filled) fill();
        return new String(buffer, at, Math.min(length, filled - at));
    }

    /** The rest of the line, without its end; null after the last. */
    String rest() {
        if (peek() == END) return null;
        var out = new StringBuilder();
        int c = next();
        for (; c != '\n' && c != '\r' && c != END; c = next()) {
            out.append((char) c);
            if (out.length() > LONGEST) throw fault("the line is longer than " + LONGEST + " characters; a history has one event a line");
        }
        if (c == '\r' && peek() == '\n') next();
        return out.toString();
    }

    HistoryFault fault(String sentence) {
        return new HistoryFault(name, line, sentence);
    }

    private boolean fill() {
        try {
            at = 0;
            filled = Math.max(0, reader.read(buffer));
            if (!begun && filled > 0 && buffer[0] == MARK) at++;
            begun = true;
            return at < filled || filled > 0 && fill();
        } catch (java.util.zip.ZipException | java.io.EOFException e) {
            throw fault("the packed file ends or breaks off after this line; pack or copy it again");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
