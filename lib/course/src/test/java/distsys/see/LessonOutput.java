package distsys.see;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.trace.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * An output of a built lesson.
 *
 * @param name the lesson's number and the cell's, counted from 0: {@code 15-17}
 */
record LessonOutput(String name, String text, String html) {

    private static final ObjectMapper JSON = new ObjectMapper();
    /** As in tools/course/content/stills.py. */
    private static final String INTERACTIVE = "application/vnd.distsys.picture.v1+json";

    /** All outputs whose HTML contains this, such as the class of a kind of picture. */
    static List<LessonOutput> containing(String part) throws IOException {
        var found = new ArrayList<LessonOutput>();
        try (Stream<Path> files = Files.walk(Path.of("../../notebooks"))) {
            for (Path file : files.filter(f -> f.toString().matches(".*[/\\\\]\\d\\d[a-z]?-[\\w-]+\\.ipynb")).sorted().toList()) {
                JsonNode cells = JSON.readTree(file.toFile()).path("cells");
                for (int i = 0; i < cells.size(); i++) {
                    for (JsonNode output : cells.get(i).path("outputs")) {
                        String html = joined(output.path("data").path("text/html"))
                                + output.path("data").path(INTERACTIVE).path("html").asText();
                        String name = file.getFileName().toString().split("-")[0] + "-" + i;
                        if (html.contains(part)) found.add(new LessonOutput(name, joined(output.path("data").path("text/plain")), html));
                    }
                }
            }
        }
        return found;
    }

    private static String joined(JsonNode lines) {
        var out = new StringBuilder(lines.isTextual() ? lines.asText() : "");
        lines.forEach(line -> out.append(line.asText()));
        return out.toString();
    }

    /** Its first space-time diagram, made again by today's code from the run and the options that the page carries. */
    SpaceTime redrawn() throws IOException {
        JsonNode options = JSON.readTree(html.substring(html.indexOf("{\"selected\":")));
        SpaceTime picture = SpaceTime.of(Trace.parse(html)).title(options.path("title").asText())
                .between(options.path("from").asLong(), options.path("to").asLong());
        for (JsonNode note : options.path("notes")) {
            long seq = note.get(0).asLong();
            picture = note.get(2).asBoolean() ? picture.violation(seq, note.get(1).asText()) : picture.mark(seq, note.get(1).asText());
        }
        JsonNode followed = options.path("cast").path("followed");
        if (!followed.isEmpty()) picture = picture.follow(JSON.treeToValue(followed, String[].class));
        if (!options.path("knots").isEmpty()) picture = picture.byStep();
        if (options.path("numbered").asBoolean()) picture = picture.numbered();
        if (options.path("withArguments").asBoolean()) picture = picture.withArguments();
        if (options.path("selected").asLong() >= 0) picture = picture.select(options.path("selected").asLong());
        return options.has("cut") ? picture.cut(JSON.treeToValue(options.path("cut"), long[].class)) : picture;
    }

    @Override public String toString() {
        return name;
    }
}
