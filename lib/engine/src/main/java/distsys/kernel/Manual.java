package distsys.kernel;

import static java.util.Comparator.comparingInt;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What can be looked up about the library from a cell. Its jar carries its sources, for what they document. */
final class Manual {

    private static final String SOURCES = "/META-INF/sources/";
    private static final List<String> WITH_EXAMPLES = List.of("distsys.Cluster", "distsys.Run");

    private static final Map<String, List<Described>> READ = new HashMap<>();      // by file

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
        for (String code : d.code()) if (d.comment().contains("Example: " + code) && call.matcher(code).find()) return code;
        for (String code : d.code()) if (call.matcher(code).find()) return code;
        // The functions of cells appear in the examples of what they are given to: uniform(…) in that of latency.
        if (!d.type().equals("Lab")) return "";
        return WITH_EXAMPLES.stream().flatMap(name -> file(name).stream()).filter(other -> !other.isClass())
                .flatMap(other -> other.code().stream()).filter(code -> call.matcher(code).find())
                .min(comparingInt(String::length)).orElse("");
    }

    private static String resource(String path) {
        try (InputStream in = Manual.class.getResourceAsStream(path)) {
            return in == null ? null : new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
