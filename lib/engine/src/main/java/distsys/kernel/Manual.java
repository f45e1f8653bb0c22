package distsys.kernel;

import static java.util.Comparator.comparingInt;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What can be looked up about the library from a cell. Its jar carries its sources, for what they document, and
 * {@code docs/cluster.md}, whose tables have an example for each call.
 */
final class Manual {

    private static final String SOURCES = "/META-INF/sources/", PAGE = "/META-INF/docs/cluster.md";
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    /** What the first column of a row in the page says, and whose methods stand there. */
    private static final Map<String, String> OWNERS = Map.of("cluster", "Cluster", "run", "Run", "seeds", "Sweep");

    private static final Map<String, List<Described>> READ = new HashMap<>();      // by file
    private static List<Example> examples;

    /** A call that the page shows. */
    private record Example(String owner, String code) {}

    private Manual() {}

    /** What a file of the library declares; nothing if there is no such file. {@code name} is a top-level class with its package. */
    private static synchronized List<Described> file(String name) {
        return READ.computeIfAbsent(name, n -> {
            String source = resource(SOURCES + n.replace('.', '/') + ".java");
            return source == null ? List.of() : Descriptions.of(source);
        });
    }

    /**
     * A class of the library with all that it declares.
     *
     * @param type     with its package, or, if that is imported, without: {@code distsys.run.Fault.Crash}, {@code Cluster}
     * @param packages those that are imported
     */
    static List<Described> type(String type, Collection<String> packages) {
        Matcher parts = Pattern.compile("((?:[a-z]\\w*\\.)*)([A-Z]\\w*)((?:\\.\\w+)*)").matcher(type);
        if (!parts.matches()) return List.of();
        String nested = parts.group(2) + parts.group(3);
        for (String place : parts.group(1).isEmpty() ? packages : List.of(parts.group(1).substring(0, parts.group(1).length() - 1))) {
            if (!place.startsWith("distsys")) continue;
            List<Described> found = file(place + "." + parts.group(2)).stream().filter(d -> d.type().equals(nested)).toList();
            if (!found.isEmpty()) return found;
        }
        return List.of();
    }

    /** A call of this method as a cell would say it; empty if none is known. */
    static String example(Described d) {
        if (d.name().isEmpty() || d.isField()) return "";
        Pattern call = Pattern.compile("(?<!\\w)" + Pattern.quote(d.name()) + "\\(");
        for (Example e : examples()) if (e.owner.equals(d.type()) && call.matcher(e.code).find()) return e.code;
        for (String code : d.code()) if (call.matcher(code).find()) return code;
        // The functions of cells stand in the examples of what they are given to: uniform(…) in that of latency.
        if (!d.type().equals("Lab")) return "";
        return examples().stream().map(Example::code).filter(code -> call.matcher(code).find())
                .min(comparingInt(String::length)).orElse("");
    }

    private static synchronized List<Example> examples() {
        if (examples != null) return examples;
        var all = new ArrayList<Example>();
        String page = resource(PAGE);
        for (String line : page == null ? List.<String>of() : page.lines().toList()) {
            String[] cells = line.split("\\|");
            if (cells.length < 4 || !OWNERS.containsKey(cells[1].strip())) continue;
            String owner = cells[1].strip();
            for (String column : List.of(cells[2], cells[3])) {
                CODE.matcher(column).results().forEach(code -> all.add(new Example(OWNERS.get(owner), whole(owner, code.group(1)))));
            }
        }
        examples = List.copyOf(all);
        return examples;
    }

    /** The page leaves out what all calls of a kind begin with. */
    static String whole(String owner, String call) {
        return !call.startsWith(".") ? call : switch (owner) {
            case "run" -> "run" + call;
            case "seeds" -> "cluster(3, Chatter::new).seeds(1, 1_000)" + call;
            default -> "cluster(3, Chatter::new)" + call;
        };
    }

    private static String resource(String path) {
        try (InputStream in = Manual.class.getResourceAsStream(path)) {
            return in == null ? null : new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
