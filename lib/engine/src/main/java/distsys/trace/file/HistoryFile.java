package distsys.trace.file;

import distsys.model.CourseCommand;
import distsys.trace.History;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads and writes histories. What is wrong with a file is a {@link HistoryFault}, one sentence that names file, line and remedy. */
public final class HistoryFile {

    /** As much of a file as its format is recognised by. */
    private static final int BEGINNING = 1 << 12;
    private static final Pattern JSON_EVENT = Pattern.compile("(?:(?:#|//|```)[^\n\r]*\\s+)*\\[?\\s*\\{\\s*\""),
            PYTHON_EVENT = Pattern.compile("\\[?\\s*\\{\\s*'");
    /** The workbench's own history.txt begins with a time. */
    private static final Pattern READABLE = Pattern.compile("[0-9.]+ (s|ms|µs|ns)\t");

    private HistoryFile() {}

    /** Reads a file whose format is recognised by its beginning. */
    public static History read(Path file) throws IOException {
        return read(file, null);
    }

    /**
     * Reads a file.
     *
     * @param format of the file; null to recognise it
     * @throws HistoryFault if it holds no history
     * @throws IOException  if it cannot be read
     */
    public static History read(Path file, HistoryFormat format) throws IOException {
        return recorded(file, format).history();
    }

    /** The same, with how the order of the events was found. */
    public static Recorded recorded(Path file, HistoryFormat format) throws IOException {
        try (Reader reader = Bytes.open(file)) {
            return read(new Source(file.toString(), reader), format, Events.MOST);
        }
    }

    /** Reads a text; {@code name} stands for the file in what is wrong with it. */
    public static History parse(String name, String text, HistoryFormat format) {
        return recorded(name, text, format).history();
    }

    static Recorded recorded(String name, String text, HistoryFormat format) {
        return read(new Source(name, new StringReader(text)), format, Events.MOST);
    }

    static Recorded read(Source in, HistoryFormat asked, int most) {
        HistoryFormat format = asked == null ? recognised(in) : asked;
        var events = new Events(in, most);
        switch (format) {
            case EDN, KV -> edn(in, events, format);
            case JSON -> json(in, events);
            case ETCD -> new LogFile(in, events, LogFile.isLog(in.beginning(BEGINNING))).read();
        }
        return events.recorded();
    }

    private static HistoryFormat recognised(Source in) {
        String start = in.beginning(BEGINNING).stripLeading();
        String line = start.lines().findFirst().orElse("");
        if (LogFile.isLog(start) || LogFile.isEvent(line)) return HistoryFormat.ETCD;
        if (JSON_EVENT.matcher(start).lookingAt()) return HistoryFormat.JSON;
        if (start.startsWith("{") && line.contains(":key ")) return HistoryFormat.KV;
        if (PYTHON_EVENT.matcher(start).lookingAt()) throw in.fault("this is how Python prints a dictionary; write events with "
                + "json.dumps(event), one a line");
        if (!start.isEmpty() && "{[(#;".indexOf(start.charAt(0)) >= 0) return HistoryFormat.EDN;
        if (READABLE.matcher(line).lookingAt()) throw in.fault("this history.txt is for readers; history.jsonl beside it is the same for "
                + CourseCommand.of("check"));
        if (in.peek() == Source.END || start.isEmpty()) throw new HistoryFault(in.name, 0, "there is no operation in it");
        throw in.fault("this does not look like a history; the formats are " + HistoryFormat.words() + ", and --format names one");
    }

    private static void edn(Source in, Events events, HistoryFormat format) {
        var edn = new Edn(in);
        int first = edn.peek();
        char closing = first == '[' ? ']' : first == '(' ? ')' : '\0';
        if (closing != '\0') in.next();
        while (true) {
            int c = edn.peek();
            if (c == closing && closing != '\0') {
                in.next();
                if (edn.peek() == Source.END) return;
                throw in.fault("the file goes on after the \"" + closing + "\" that closes its events; a file holds one history");
            }
            if (c == Source.END && closing != '\0') throw in.fault("the file ends before the \"" + closing
                    + "\" that closes its events; it is truncated: "
                    + "cut it after the last complete event and add \"" + closing + "\"");
            long line = in.line();
            Object event = edn.next();
            if (event == Edn.NONE) return;
            if (!(event instanceof Map<?, ?> map)) throw new HistoryFault(in.name, line,
                    "this is not an event; an event is a map: {:type :invoke, :process 0, :f :read, :value nil}");
            if (format == HistoryFormat.KV && !map.containsKey("key")) throw new HistoryFault(in.name, line, "the event has no :key; every event of a key-value log has one, or else the format is edn");
            events.take(line, map);
        }
    }

    private static void json(Source in, Events events) {
        var json = new Json(in);
        for (long line = json.begins(); line > 0; line = json.begins()) events.take(line, json.next());
    }

    /** Writes a history to a file. */
    public static void write(History history, HistoryFormat format, Path file) throws IOException {
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            write(history, format, out);
        }
    }

    /** The text of a history. */
    public static String text(History history, HistoryFormat format) {
        var out = new StringBuilder();
        try {
            write(history, format, out);
        } catch (IOException e) {
            throw new IllegalStateException(e);             // a StringBuilder throws none
        }
        return out.toString();
    }

    private static void write(History history, HistoryFormat format, Appendable out) throws IOException {
        new Lines(format, out).write(history);
    }
}
