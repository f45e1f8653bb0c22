package distsys.kernel;

import distsys.platform.Platform;
import java.io.PrintStream;
import java.util.Map;
import java.util.TreeMap;

/**
 * The notes of the running cell. They are collected and printed in alphabetical order when the cell ends, so that a
 * cell's output is the same however its threads took turns. A plain JJava kernel does not say when a cell ends: there a note is printed at
 * once, and again only when it has changed.
 */
final class Notes {

    private record Note(String kind, String subject, String text) {}

    private static final Map<String, Note> NOTES = new TreeMap<>();

    private Notes() {}

    /** Remembers a note that is about nothing in particular. */
    static void add(String kind, String text) {
        add(kind, "", text);
    }

    /**
     * Remembers a note, once per kind and subject; of several, the alphabetically first is kept.
     *
     * @param kind    what programs go by, so that the text can be reworded; {@code web/page/runner.js} knows "reset" and "unresolved"
     * @param subject the class, method or variable that it is about
     */
    static synchronized void add(String kind, String subject, String text) {
        var note = new Note(kind, subject, text);
        String key = kind + " " + subject;
        if (!KernelHooks.open) {
            if (!note.equals(NOTES.put(key, note))) Platform.current().note(System.err, kind, subject, text);
            return;
        }
        NOTES.merge(key, note, (a, b) -> a.text().compareTo(b.text()) <= 0 ? a : b);
    }

    /** Drops the notes of one kind. */
    static synchronized void forget(String kind) {
        NOTES.values().removeIf(note -> note.kind().equals(kind));
    }

    /** Prints what was collected. */
    static synchronized void flush(PrintStream out) {
        NOTES.values().forEach(note -> Platform.current().note(out, note.kind(), note.subject(), note.text()));
        NOTES.clear();
        out.flush();
    }
}
