package distsys.judge.submissions;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.judge.grade.Exercises;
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
    private boolean incomplete;

    private Texts(Path out) {
        this.out = out;
    }

    /**
     * {@code FOLDER OUT EXERCISES LESSONS [--borrows ROOT] [--exercise ID]… [--layout student|assignment]}. EXERCISES and LESSONS are
     * the course's own, and ROOT has those of the course that it borrows lessons from.
     */
    public static void main(String[] args) throws IOException {
        try {
            var asked = new ArrayList<String>();
            Layout layout = null;
            Path lender = null;
            for (int i = 4; i < args.length; i += 2) {
                if (args[i].equals("--exercise")) asked.add(Exercises.named(args[i + 1]).id());
                else if (args[i].equals("--borrows")) lender = Path.of(args[i + 1]);
                else layout = Layout.named(args[i + 1]);
            }
            Inbox inbox = Inbox.read(Path.of(args[0]), layout);
            var texts = new Texts(Path.of(args[1]));
            var handIns = new HandIns(inbox, asked);
            texts.unread.putAll(handIns.ungraded());
            texts.incomplete = handIns.isIncomplete();
            for (Task task : handIns.tasks()) if (handIns.isAsked(task)) texts.write(task);
            if (lender != null) texts.writeOurs(lender.resolve("exercises"), lender.resolve("lessons"));
            texts.writeOurs(Path.of(args[2]), Path.of(args[3]));
            new ObjectMapper().writeValue(texts.out.resolve("index.json").toFile(),
                    Map.of("layout", inbox.told(), "exercises", texts.written, "unread", texts.unread, "incomplete", texts.incomplete));
        } catch (IllegalArgumentException undecided) {
            System.err.println(undecided.getMessage().replaceFirst("^grade: ", ""));
            System.exit(WRONG_USE);
        }
    }

    private void write(Task task) throws IOException {
        Submission s = task.submission();
        String id = task.exercise().id();
        var own = Definitions.members(s.work().cells(), task.name());
        if (own.isEmpty()) {
            incomplete = true;
            unread.put(s.place(), "it declares no class");
            return;
        }
        var texts = written.computeIfAbsent(id, _ -> new TreeMap<>());
        String place = s.placeOf(task.name());
        texts.put(write(id, "class/%04d".formatted(texts.size() + 1), own), Map.of("student", task.student(), "place", place));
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
