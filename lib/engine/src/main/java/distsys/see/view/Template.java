package distsys.see.view;

import distsys.see.text.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Words with values in them: {@code term {currentTerm}}. A template is empty if one of its values is missing, and then the next
 * alternative behind a {@code |} is tried. {@code ClusterView} documents the syntax.
 */
public final class Template {

    /**
     * What stands between braces.
     *
     * @param names the field, then the way into its value
     * @param word  written in place of the value; {@code yes:no} has a second word for false; null to write the value
     */
    public record Path(List<String> names, String word) {

        public String field() {
            return names.getFirst();
        }

        /** Empty if there is nothing to write. */
        String words(Value value) {
            if (Shorthand.isEmpty(value) || word == null) return Shorthand.of(value);
            String[] both = word.split(":", 2);
            return !value.text().equals("false") ? both[0] : both.length > 1 ? both[1] : "";
        }

        /** Null if there is nothing. */
        Value in(Function<String, Value> fields) {
            Value value = fields.apply(field());
            for (int i = 1; i < names.size() && value != null; i++) value = step(value, names.get(i));
            return value;
        }
    }

    /** Texts and paths take turns, beginning and ending with a text. */
    private record Alternative(List<String> texts, List<Path> paths) {}

    private static final String DISK = "disk[\"", KEYS = "keys";

    private final List<Alternative> alternatives = new ArrayList<>();

    private Template() {}

    /**
     * Reads words that may have values in them.
     *
     * @throws IllegalArgumentException if the braces do not match
     */
    public static Template of(String text) {
        var template = new Template();
        for (String alternative : text.split(" \\| ")) template.alternatives.add(parse(alternative, text));
        return template;
    }

    /** The same, except that a text without braces is a field: {@code role} stands for <code>{role}</code>. */
    public static Template ofField(String text) {
        return of(text.contains("{") || text.contains("}") ? text : "{" + text + "}");
    }

    /** The value of the field with exactly this name. */
    static Template exactly(String before, String field) {
        var template = new Template();
        template.alternatives.add(new Alternative(List.of(before, ""), List.of(new Path(List.of(field), null))));
        return template;
    }

    /** One component of the record in the field with exactly this name. */
    static Template component(String field, String name) {
        var template = new Template();
        template.alternatives.add(new Alternative(List.of("", ""), List.of(new Path(List.of(field, name), null))));
        return template;
    }

    private static Alternative parse(String text, String whole) {
        var texts = new ArrayList<String>();
        var paths = new ArrayList<Path>();
        int from = 0;
        for (int open = text.indexOf('{'); open >= 0; open = text.indexOf('{', from)) {
            int close = text.indexOf('}', open);
            if (close < 0) break;
            texts.add(text.substring(from, open));
            paths.add(path(text.substring(open + 1, close), whole));
            from = close + 1;
        }
        texts.add(text.substring(from));
        if (texts.stream().anyMatch(part -> part.contains("{") || part.contains("}"))) throw unmatched(whole);
        return new Alternative(texts, paths);
    }

    private static Path path(String text, String whole) {
        int question = text.indexOf('?');
        var names = new ArrayList<>(List.of((question < 0 ? text : text.substring(0, question)).strip().split("\\.", -1)));
        if (names.contains("") || text.contains("{")) throw unmatched(whole);
        if (names.size() > 1 && names.getFirst().equals("disk")) {
            names.removeFirst();
            names.set(0, DISK + names.getFirst() + "\"]");
        }
        return new Path(List.copyOf(names), question < 0 ? null : text.substring(question + 1));
    }

    private static IllegalArgumentException unmatched(String text) {
        return new IllegalArgumentException("“" + text + "” cannot be read: put each field between its own braces, as in “term {term}”");
    }

    /** A field as a template names it: {@code disk.vote} for {@code disk["vote"]}. */
    public static String spelled(String field) {
        return isOnDisk(field) ? "disk." + field.substring(DISK.length(), field.length() - 2) : field;
    }

    static boolean isOnDisk(String field) {
        return field.startsWith(DISK) && field.length() >= DISK.length() + 2;
    }

    /** One step into a value; null if it has no such part. */
    static Value step(Value value, String name) {
        List<Value.Part> parts = value.parts();
        for (Value.Part part : parts) if (part.name().equals(name) || part.name().equals('"' + name + '"')) return part.value();
        if (name.equals("size")) return Value.of(Integer.toString(parts.size()));
        if (name.equals("last")) return parts.isEmpty() ? null : parts.getLast().value();
        if (name.equals("first")) return parts.isEmpty() ? null : parts.getFirst().value();
        if (!name.equals(KEYS) && !(name.startsWith(KEYS + "(") && name.endsWith(")"))) return null;
        String wanted = name.equals(KEYS) ? "" : name.substring(KEYS.length() + 1, name.length() - 1);
        return Value.of(parts.stream().filter(part -> part.value().text().contains(wanted)).map(Value.Part::name)
                .collect(Collectors.joining(", ", "[", "]")));
    }

    public List<Path> paths() {
        return alternatives.stream().flatMap(alternative -> alternative.paths().stream()).toList();
    }

    /** The value itself, if the template is nothing but one path; otherwise null. */
    Value value(Function<String, Value> fields) {
        Alternative only = alternatives.getFirst();
        boolean isBare = alternatives.size() == 1 && only.paths().size() == 1 && only.texts().equals(List.of("", ""))
                && only.paths().getFirst().word() == null;
        return isBare ? only.paths().getFirst().in(fields) : null;
    }

    /** The words; {@code fields} gives null for a field that there is not. */
    public String fill(Function<String, Value> fields) {
        for (Alternative alternative : alternatives) {
            String filled = fill(alternative, fields);
            if (!filled.isEmpty()) return Shorthand.cut(filled);
        }
        return "";
    }

    /** The same for a sentence about a message, which may be of any length. */
    public String sentence(Value message) {
        return alternatives.stream().map(alternative -> fill(alternative, name -> step(message, name))).filter(s -> !s.isEmpty())
                .findFirst().orElse("");
    }

    private static String fill(Alternative alternative, Function<String, Value> fields) {
        var out = new StringBuilder(alternative.texts().getFirst());
        for (int i = 0; i < alternative.paths().size(); i++) {
            Path path = alternative.paths().get(i);
            String words = path.words(path.in(fields));
            if (words.isEmpty()) return "";
            out.append(words).append(alternative.texts().get(i + 1));
        }
        return out.toString();
    }
}
