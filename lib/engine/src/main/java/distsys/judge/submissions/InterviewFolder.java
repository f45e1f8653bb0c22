package distsys.judge.submissions;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import distsys.judge.grade.Exercises;
import distsys.judge.interview.InterviewPapers;
import distsys.judge.interview.InterviewPapers.Source;
import distsys.judge.interview.InterviewPapers.Student;
import distsys.judge.interview.Interviewed;
import distsys.judge.interview.Interviewed.Topic;
import distsys.judge.submissions.InterviewProcess.Reply;
import distsys.judge.submissions.InterviewProcess.Request;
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

    /**
     * Prints the {@code lab}, the {@code papers} and the {@code key} as JSON, and its progress on
     * the error stream. The arguments are the submissions, our solutions' folder, the seed, the
     * lab's number and the layout; the last two may be empty.
     */
    public static void main(String[] args) throws Exception {
        try {
            Inbox inbox = Inbox.read(Path.of(args[0]),
                    args[4].isEmpty() ? null : Layout.named(args[4]));
            var folder = new InterviewFolder(chosen(args[3], inbox), args[2], Path.of(args[1]));
            if (!Apart.hasWalls()) RunSummary.say(Walls.MISSING);
            var all = new InterviewPapers(folder.lab, folder.exercise.interviewPlan(),
                    folder.students(inbox));
            System.out.write(JsonNodeFactory.instance.objectNode().put("lab", folder.lab)
                    .put("papers", all.papers()).put("key", all.key("Seed " + args[2] + "."))
                    .toString().getBytes(StandardCharsets.UTF_8));
            System.out.flush();
        } catch (IllegalArgumentException wrongUse) {
            RunSummary.say("interview: " + wrongUse.getMessage().replaceFirst("^grade: ", ""));
            System.exit(WRONG_USE);
        }
    }

    private static Interviewed chosen(String lab, Inbox inbox) {
        List<Interviewed> labs = Exercises.ids().stream().map(Exercises::named)
                .filter(Interviewed.class::isInstance).map(Interviewed.class::cast)
                .filter(one -> lab.isEmpty() || labOf(one.id()).equals(lab)).toList();
        List<Interviewed> answered = labs.stream().filter(one -> inbox.submissions().stream()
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
                .matcher(Work.withoutComments(String.join("\n", submission.work().cells())))
                .results().map(found -> found.group(1)).toList();
        if (fitting.contains(exercise.answer())) return exercise.answer();
        return answers.isEmpty() && !fitting.isEmpty() ? fitting.getLast() : "";
    }

    private List<Student> students(Inbox inbox) throws InterruptedException, ExecutionException {
        var handedIn = new TreeMap<String, List<Submission>>();
        inbox.refusals().forEach(refusal -> handedIn.put(refusal.student(), new ArrayList<>()));
        for (Submission submission : inbox.submissions()) {
            handedIn.computeIfAbsent(submission.student(), _ -> new ArrayList<>()).add(submission);
        }
        var done = new AtomicInteger();
        var students = new ArrayList<Student>();
        try (var pool = Executors.newFixedThreadPool(AT_A_TIME)) {
            var pending = new ArrayList<Future<Student>>();
            handedIn.forEach((name, own) -> pending.add(pool.submit(() -> {
                Student student = student(name, own);
                RunSummary.say("[%d/%d] %s%s".formatted(done.incrementAndGet(), handedIn.size(),
                        name, student.why().isEmpty() ? "" : ": " + student.notice()));
                return student;
            })));
            for (Future<Student> one : pending) students.add(one.get());
        }
        return students;
    }

    private Student student(String name, List<Submission> handedIn) throws IOException {
        long own = Long.parseUnsignedLong(Store.digest(seed + " " + name).substring(0, 16), 16);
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
