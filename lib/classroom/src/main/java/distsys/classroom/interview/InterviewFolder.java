package distsys.classroom.interview;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import distsys.classroom.files.Console;
import distsys.classroom.files.Digest;
import distsys.classroom.files.WrongUse;
import distsys.classroom.interview.InterviewPapers.Source;
import distsys.classroom.interview.InterviewPapers.Student;
import distsys.classroom.interview.InterviewProcess.Reply;
import distsys.classroom.interview.InterviewProcess.Request;
import distsys.classroom.roster.ClassList;
import distsys.classroom.sandbox.Sandbox;
import distsys.classroom.uploads.Inbox;
import distsys.classroom.uploads.Submission;
import distsys.classroom.week.Layout;
import distsys.judge.grade.Exercises;
import distsys.judge.interview.Interviewed;
import distsys.judge.interview.Interviewed.Topic;
import distsys.run.JavaText;
import distsys.trace.Shortened;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/** {@code ./course interview}: a paper for each student. See tools/course/teaching/interview.py. */
public final class InterviewFolder {

    private static final int AT_A_TIME = 2, WRONG_USE = 64, LONGEST_REASON = 300;

    private final Interviewed exercise;
    private final String lab, seed;
    private final int questions;
    private final Path solutions;

    private InterviewFolder(Interviewed exercise, String seed, Path solutions) {
        this.exercise = exercise;
        this.seed = seed;
        this.solutions = solutions;
        lab = labOf(exercise.id());
        questions = exercise.interviewPlan().topics().stream().mapToInt(Topic::questions).sum();
    }

    /** @param lab and {@code layout} are null if they are to be found out */
    record Order(String submissions, String solutions, String seed, String lab, String layout,
                 boolean withoutIsolation) {}

    /**
     * Takes an {@link Order} as JSON. Prints the {@code lab}, the {@code papers} and the {@code key}
     * as JSON, and its progress on the error stream.
     */
    public static void main(String[] args) throws Exception {
        Order order = new ObjectMapper().readValue(args[0], Order.class);
        try {
            Inbox inbox = Inbox.read(Path.of(order.submissions()), Layout.named(order.layout()));
            var folder = new InterviewFolder(chosen(order.lab(), inbox), order.seed(),
                    Path.of(order.solutions()));
            if (!order.withoutIsolation() && !Sandbox.isolates()) {
                throw WrongUse.because(Sandbox.MISSING + " Run this on Linux, or accept the risk "
                        + "with --without-isolation");
            }
            var all = new InterviewPapers(folder.lab, folder.exercise.interviewPlan(),
                    folder.students(inbox));
            System.out.write(JsonNodeFactory.instance.objectNode().put("lab", folder.lab)
                    .put("papers", all.papers()).put("key", all.key("Seed " + order.seed() + "."))
                    .toString().getBytes(StandardCharsets.UTF_8));
            System.out.flush();
        } catch (IllegalArgumentException wrongUse) {
            Console.say("interview: " + wrongUse.getMessage());
            System.exit(WRONG_USE);
        }
    }

    private static Interviewed chosen(String lab, Inbox inbox) {
        List<Interviewed> labs = Exercises.ids().stream().map(Exercises::named)
                .filter(Interviewed.class::isInstance).map(Interviewed.class::cast)
                .filter(one -> lab == null || labOf(one.id()).equals(lab)).toList();
        List<Interviewed> answered = labs.stream().filter(one -> inbox.code().stream()
                .anyMatch(submission -> !classIn(submission, one).isEmpty())).toList();
        if (answered.size() == 1) return answered.getFirst();
        List<String> numbers = labs.stream().map(one -> labOf(one.id())).toList();
        throw new IllegalArgumentException(answered.isEmpty()
                ? "no notebook or Java file there answers lab " + String.join(" or ", numbers) + "."
                : "there are answers to labs " + String.join(" and ", numbers)
                        + "; choose one with --lab.");
    }

    private static String labOf(String exercise) {
        return exercise.split("-")[0];
    }

    /** The name of its class for any part of this lab; empty if it has none. */
    private static String classIn(Submission submission, Interviewed exercise) {
        Map<String, String> answers = submission.work().answers();
        if (answers.containsKey(exercise.id())) return answers.get(exercise.id());
        String part = answers.keySet().stream().filter(id -> labOf(id).equals(labOf(exercise.id())))
                .findFirst().orElse(null);
        if (part != null) return answers.get(part);
        List<String> fitting = Pattern.compile("\\bclass\\s+([\\p{L}\\w$]+)\\s+extends\\s+(?:"
                        + exercise.type().getPackageName() + "\\.)?"
                        + exercise.type().getSimpleName() + "\\b")
                .matcher(JavaText.withoutComments(String.join("\n", submission.work().cells())))
                .results().map(found -> found.group(1)).toList();
        if (fitting.contains(exercise.answer())) return exercise.answer();
        return answers.isEmpty() && !fitting.isEmpty() ? fitting.getLast() : "";
    }

    private List<Student> students(Inbox inbox) throws InterruptedException, ExecutionException {
        var handedIn = new TreeMap<String, List<Submission>>();
        inbox.owners().forEach(owner -> handedIn.put(owner, new ArrayList<>()));
        for (Submission submission : inbox.code()) {
            handedIn.get(submission.owner()).add(submission);
        }
        var done = new AtomicInteger();
        var students = new ArrayList<Student>();
        try (var pool = Executors.newFixedThreadPool(AT_A_TIME)) {
            var pending = new ArrayList<Future<Student>>();
            handedIn.forEach((name, own) -> pending.add(pool.submit(() -> {
                Student student = student(name, heading(name, inbox), own);
                Console.say("[%d/%d] %s%s".formatted(done.incrementAndGet(), handedIn.size(),
                        name, student.why().isEmpty() ? "" : ": " + student.notice()));
                return student;
            })));
            for (Future<Student> one : pending) students.add(one.get());
        }
        return students;
    }

    /** A platform's number is shown only if it tells namesakes apart. */
    private static String heading(String owner, Inbox inbox) {
        String name = ClassList.withoutNumber(owner);
        boolean isClear = (inbox.layout() == Layout.MOODLE || inbox.layout() == Layout.CANVAS)
                && inbox.owners().stream().map(ClassList::withoutNumber).filter(name::equals)
                        .count() == 1;
        return isClear ? name : owner;
    }

    private Student student(String owner, String name, List<Submission> handedIn)
            throws IOException {
        long own = Long.parseUnsignedLong(Digest.of(seed + " " + owner).substring(0, 16), 16);
        Reply best = new Reply(Source.NONE, "there is no readable answer to lab " + lab);
        int most = -1;
        for (Submission submission : likeliest(handedIn)) {
            Reply reply = InterviewProcess.ask(new Request(exercise.id(), submission.work().cells(),
                    classIn(submission, exercise), List.of(), own));
            int count = reply.source().questions().size();
            if (count == questions) return new Student(name, reply.source(), Source.NONE, "");
            if (count <= most || count > questions) continue;
            most = count;
            String problem = Shortened.of(reply.problem(), LONGEST_REASON).replaceFirst("\\.$", "");
            best = new Reply(reply.source(), "of a problem with " + submission.place() + ": "
                    + problem);
        }
        String reference =
                Files.readString(solutions.resolve(exercise.id()).resolve("feedback/answer.java"));
        Reply ours = InterviewProcess.ask(new Request(exercise.id(), List.of(reference),
                exercise.answer(), best.source().questions(), own));
        return new Student(name, best.source(), ours.source(), best.problem()
                + (ours.problem().isEmpty() ? "" : ". Ours fell short too: " + ours.problem()));
    }

    /** At most three: first those that answer the lab's last part, and of those the longest. */
    private List<Submission> likeliest(List<Submission> handedIn) {
        Comparator<Submission> order = Comparator.comparing(one ->
                !one.work().answers().containsKey(exercise.id())
                        && !one.assignment().equals(exercise.id()));
        return handedIn.stream().filter(one -> !classIn(one, exercise).isEmpty())
                .sorted(order.thenComparing(one -> -String.join("", one.work().cells()).length()))
                .limit(3).toList();
    }
}
