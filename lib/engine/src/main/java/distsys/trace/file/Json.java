package distsys.trace.file;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/**
 * The objects of a JSON text, one after the other, however they are laid out: one a line, indented over several, as an array's elements,
 * with or without commas between them.
 */
final class Json {

    private static final ObjectMapper JSON = JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS,
            DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            // Python writes NaN and Infinity
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA, JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).build();

    private final Source in;
    /** Where the array around all began; 0 if there is none. */
    private long opened;

    Json(Source in) {
        this.in = in;
    }

    /** The line on which the next object begins; -1 if there is none. */
    long begins() {
        for (int c = in.peek(); c != Source.END; c = in.peek()) {
            if (c == '{') return in.line();
            if (c == '#' || c == '/' || c == '`') {
                in.rest();                                  // a comment, or the fence around code in Markdown
                continue;
            }
            if (c == '[' && opened == 0) opened = in.line();
            else if (c == ']' && opened > 0) opened = -1;
            else if (c > ' ' && c != ',') {
                throw in.fault("this is not an event; an event is an object: "
                        + "{\"type\":\"invoke\",\"process\":0,\"f\":\"read\",\"value\":null}");
            }
            in.next();
        }
        if (opened > 0) {
            throw in.fault("the file ends before the \"]\" of the array that line " + opened
                    + " opens; it is truncated: cut it after the last complete event and add \"]\"");
        }
        return -1;
    }

    /** The object that begins here. */
    Map<?, ?> next() {
        long line = in.line();
        String text = object(line);
        try {
            Map<?, ?> event = JSON.readValue(text, Map.class);
            plain(event);
            return event;
        } catch (JsonProcessingException e) {
            long within = e.getLocation() == null ? 0 : e.getLocation().getLineNr() - 1L;
            throw new HistoryFault(in.name, line + Math.max(0, within), "this is not JSON: "
                    + e.getOriginalMessage().replaceFirst("(?s)[\\r\\n].*", ""));
        }
    }

    /** The characters up to the brace that closes the first. */
    private String object(long line) {
        var out = new StringBuilder();
        boolean quoted = false;
        int depth = 0;
        do {
            int c = in.next();
            if (c == Source.END) {
                throw new HistoryFault(in.name, line,
                        "the file ends inside the event that begins here; it is truncated: cut it after the last complete event");
            }
            if (quoted && (c == '\n' || c == '\r')) {
                throw new HistoryFault(in.name, line, "this event breaks off inside a text; the line is truncated, or lacks a quote");
            }
            out.append((char) c);
            if (out.length() > Source.LONGEST) {
                throw new HistoryFault(in.name, line, "the event is longer than " + Source.LONGEST
                        + " characters; is a brace or a quote missing?");
            }
            if (quoted && c == '\\') out.append((char) in.next());
            else if (c == '"') quoted = !quoted;
            else if (!quoted && c == '{') depth++;
            else if (!quoted && c == '}') depth--;
        } while (depth > 0);
        return out.toString();
    }

    /** Numbers that are equal become equal objects. */
    private static Object plain(Object value) {
        switch (value) {
            case Integer number -> {
                return number.longValue();
            }
            case BigDecimal number -> {
                return Numbers.plain(number);
            }
            case List<?> list -> replaceIn(list);
            case Map<?, ?> map -> replaceIn(map);
            case null, default -> { }
        }
        return value;
    }

    private static <T> void replaceIn(List<T> list) {
        list.replaceAll(Json::same);
    }

    private static <K, V> void replaceIn(Map<K, V> map) {
        map.replaceAll((_, v) -> same(v));
    }

    @SuppressWarnings("unchecked")          // Jackson's lists and maps take any object
    private static <T> T same(T value) {
        return (T) plain(value);
    }
}
