package distsys.classroom.similar;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.classroom.intake.HandIns;
import distsys.classroom.intake.Task;
import distsys.classroom.uploads.Inbox;
import distsys.classroom.uploads.Submission;
import distsys.classroom.uploads.UnreadFile;
import distsys.classroom.week.Catalogue;
import distsys.classroom.week.Layout;
import distsys.judge.grade.Exercises;
import distsys.judge.source.Definitions;
import distsys.judge.source.JavaFiles;
import distsys.judge.source.Notebook;
import distsys.judge.source.Replay;
import distsys.judge.source.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code ./course similar}: writes the answers of a class as Java files, for a program that compares them. An answer is the class that was
 * handed in, with the types and methods of the learner's that it uses: the rest of a notebook is the lesson's. For each exercise there is
 *
 * <pre>{@code
 * 15-lock/class/0001/Answer.java    what the first student wrote
 * 15-lock/public/lesson/Answer.java the reference answer, out of the lesson
 * 15-lock/given/Answer.java         what all of them were given
 * }</pre>
 *
 * <p>Folders have numbers, for a name may hold anything; {@code index.json} says whose they are, and what could not be written out.
 */
public final class Texts {

    private static final int WRONG_USE = 64;
    private static final Pattern CELL = Pattern.compile("(?m)^// %%(.*)$"), SOLUTION = Pattern.compile("// BEGIN SOLUTION");
    private static final String FILE = "Answer.java";

    private final Path out;
    private final Map<String, Map<String, Map<String, String>>> written = new TreeMap<>();
    private final Map<String, String> unread = new TreeMap<>();

    private Texts(Path out) {
        this.out = out;
    }

    /**
     * @param courses the folders that have lessons and exercises; a later one overrides an earlier one
     * @param asked   the exercises to compare; none for all
     * @param layout  null if it is to be found out
     */
    record Order(String submissions, String out, List<String> courses, List<String> asked, String layout) {}

    /** Takes an {@link Order} as JSON. */
    public static void main(String[] args) throws IOException {
        Order order = new ObjectMapper().readValue(args[0], Order.class);
        try {
            order.asked().forEach(Exercises::named);
            Inbox inbox = Inbox.read(Path.of(order.submissions()), Layout.named(order.layout()));
            var texts = new Texts(Path.of(order.out()));
            var handIns = new HandIns(inbox, order.asked());
            for (UnreadFile file : handIns.unread()) {
                if (file.kind() == UnreadFile.Kind.PROSE || Catalogue.isWritten(file.assignment())) continue;
                texts.unread.put(file.place(), file.why());
            }
            for (Task task : handIns.tasks()) {
                if (order.asked().isEmpty() || order.asked().contains(task.exercise().id())) texts.write(task);
            }
            for (String course : order.courses()) texts.writeOurs(Path.of(course, "exercises"), Path.of(course, "lessons"));
            new ObjectMapper().writeValue(texts.out.resolve("index.json").toFile(),
                    Map.of("layout", inbox.description(), "exercises", texts.written, "unread", texts.unread));
        } catch (IllegalArgumentException undecided) {
            System.err.println(undecided.getMessage());
            System.exit(WRONG_USE);
        }
    }

    private void write(Task task) throws IOException {
        Submission s = task.submission();
        String id = task.exercise().id();
        var own = Definitions.members(s.work().cells(), task.name());
        if (own.isEmpty()) {
            unread.put(s.place(), "it declares no class");
            return;
        }
        var texts = written.computeIfAbsent(id, _ -> new TreeMap<>());
        texts.put(write(id, "class/%04d".formatted(texts.size() + 1), own), Map.of("student", task.owner(), "place", task.place()));
    }

    /** The reference answers, and what students were given: their stub, and what else of the lesson the reference answer uses. */
    private void writeOurs(Path exercises, Path lessons) throws IOException {
        if (!Files.isDirectory(lessons)) return;
        List<Path> all;
        try (Stream<Path> files = Files.walk(lessons)) {
            all = files.filter(JavaFiles::holdsClasses).sorted().toList();
        }
        for (Path lesson : all) {
            List<String> cells = cells(Files.readString(lesson));
            for (var answer : Work.handedIn(cells).entrySet()) {
                String id = answer.getKey(), name = answer.getValue();
                if (!written.containsKey(id)) continue;
                int end = 0;
                while (!Work.handedIn(List.of(cells.get(end))).containsKey(id)) end++;
                var reference = Definitions.members(cells.subList(0, end), name);
                written.get(id).put(write(id, "public/lesson", reference), Map.of("place", lesson.getFileName().toString()));
                var given = new ArrayList<>(Definitions.members(Notebook.read(exercises.resolve(id).resolve(id + ".ipynb")).cells(), name));
                reference.stream().filter(p -> !SOLUTION.matcher(p.source()).find()).forEach(given::add);
                write(id, "given", given);
            }
        }
    }

    /** The code cells of a lesson: see docs/lessons.md. */
    private static List<String> cells(String lesson) {
        var cells = new ArrayList<String>();
        var mark = CELL.matcher(lesson);
        for (boolean more = mark.find(); more; ) {
            boolean code = !mark.group(1).contains("[markdown]");
            int begin = mark.end();
            more = mark.find();
            if (code) cells.add(lesson.substring(begin, more ? mark.start() : lesson.length()).strip());
        }
        return cells;
    }

    /** As a file that a compiler can parse: a method stands in a class. @return the place */
    private String write(String exercise, String place, List<Replay.Piece> pieces) throws IOException {
        String types = text(pieces, true), methods = text(pieces, false);
        Files.writeString(Files.createDirectories(out.resolve(exercise).resolve(place)).resolve(FILE),
                types + (methods.isEmpty() ? "" : "\nclass Methods {\n\n" + methods + "}\n"));
        return place;
    }

    private static String text(List<Replay.Piece> pieces, boolean types) {
        return pieces.stream().filter(p -> p.mentions().isType() == types)
                .map(p -> p.ownText() + "\n").collect(Collectors.joining("\n"));
    }
}
