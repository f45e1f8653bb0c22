package distsys.judge.submissions;

import distsys.judge.grade.Exercises;
import distsys.judge.grade.Verdict;
import distsys.judge.submissions.Marks.Mark;
import distsys.see.text.Markup;
import distsys.trace.Plural;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Collator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/** What is left for people: a table for the register, a page for each student, and one for the class, which only staff should see. */
final class Gradebook {

    private static final String HEAD = """
            <!doctype html><html lang='en'><meta charset='utf-8'><meta name='viewport' content='width=device-width'>%s<title>%s</title>
            <style>
            body{margin:20px;background:#f6f7f9;color:#1f2430;font:14px/1.45 Inter,"Segoe UI",Helvetica,Arial,sans-serif;max-width:960px}
            h1{font-size:20px}h2{font-size:16px;margin:0 0 2px}
            .card{background:#fff;border:1px solid #e5e7eb;border-radius:10px;padding:18px 24px;margin:14px 0}
            .sub{color:#5f6673;font-size:12.5px}table{border-collapse:collapse;width:100%%;margin-top:12px}
            th{color:#5f6673;font-weight:500;font-size:12.5px;text-align:left;padding:7px 8px}
            td{padding:7px 8px;border-top:1px solid #e5e7eb;vertical-align:top}
            .n{text-align:right;white-space:nowrap;font-variant-numeric:tabular-nums}a{color:#0059a6}</style>
            <body><h1>%s</h1>""";
    /** While the run goes on the page follows it. */
    private static final String AGAIN = "<meta http-equiv='refresh' content='5'>";
    private static final String TABLE = "gradebook.csv";

    private final Path out;
    private final Store store;
    private final Marks marks;
    /** By student, the name of their files in {@code students/}. */
    private final Map<String, String> files = new HashMap<>();
    private final Set<String> taken = new HashSet<>();
    private final Map<String, List<String>> lists = new LinkedHashMap<>();
    private Map<String, List<String>> problems = Map.of();
    /** Null if nobody said who is in the class. */
    private Roster roster;
    private String warning = "";

    Gradebook(Path out, Store store, Marks marks) {
        this.out = out;
        this.store = store;
        this.marks = marks;
        marks.students().forEach(this::file);
    }

    /** The exercises that have a column in the table that an earlier run wrote to this folder; none if there is no table. */
    static Set<String> exercisesIn(Path out) throws IOException {
        if (!Files.isRegularFile(out.resolve(TABLE))) return Set.of();
        // A spreadsheet may have saved it with another separator or encoding.
        String header = JavaFiles.verbatim(Files.readAllBytes(out.resolve(TABLE))).lines().findFirst().orElse("");
        var ids = new HashSet<>(List.of(header.split("[^\\w-]+")));
        ids.retainAll(Exercises.ids());
        return ids;
    }

    private String file(String student) {
        return files.computeIfAbsent(student, _ -> {
            // On the disks of macOS and Windows, Kim.html and kim.html are one file, which would go back to the wrong student.
            String file = Store.safe(student);
            return taken.add(file.toLowerCase(Locale.ROOT)) ? file : file + "-" + Store.digest(student).substring(0, 8);
        });
    }

    /** What of a student's was not graded, and why: it stands on the student's page. */
    Gradebook withProblems(Map<String, List<String>> byStudent) {
        problems = byStudent;
        return this;
    }

    /** With a list of the class, every student goes by the name in that list. @param students null if there is none */
    Gradebook withNames(Roster students) {
        roster = students;
        return this;
    }

    /** For the top of the class's page; empty for none. */
    Gradebook withWarning(String text) {
        warning = text;
        return this;
    }

    private String name(String student) {
        Roster.Row row = roster == null || marks.isAbsent(student) ? null : roster.row(student);
        return row == null ? student : roster.name(row);
    }

    private List<String> byName(Collection<String> students) {
        if (roster == null) return List.copyOf(students);
        return students.stream().map(student -> Map.entry(name(student), student))
                .sorted(Map.Entry.comparingByKey(Collator.getInstance(Locale.ROOT))).map(Map.Entry::getValue).toList();
    }

    /** A list for the end of the class's page; an empty one is left out. */
    Gradebook with(String title, Collection<String> lines) {
        if (!lines.isEmpty()) lists.put(title, List.copyOf(lines));
        return this;
    }

    /** The table, and the page of the class, as far as they go. @param progress empty if that is all */
    void follow(String progress) throws IOException {
        whole(TABLE, Platforms.MARK + csv());
        whole("class.html", classPage(progress));
    }

    /** Everything. A table for a platform that is not written now would have old marks, and goes. @param forms those tables, by their files' names */
    void write(Map<String, String> forms) throws IOException {
        for (String old : List.of("canvas.csv", "moodle.csv")) if (!forms.containsKey(old)) Files.deleteIfExists(out.resolve(old));
        for (var form : forms.entrySet()) whole(form.getKey(), form.getValue());
        Files.createDirectories(out.resolve("students"));
        for (String student : marks.students()) {
            SortedMap<String, Mark> own = marks.of(student);
            whole("students/" + files.get(student) + ".html", page(student, own));
        }
        follow("");
    }

    /** Call it after {@link #write}. @param feedback see {@link HandIns#feedback} */
    void writeGradescope(Map<String, List<String>> feedback) throws IOException {
        for (var own : feedback.entrySet()) {
            whole("students/" + file(own.getKey()) + ".json", Gradescope.results(marks.of(own.getKey()).values(), own.getValue()));
        }
    }

    private void whole(String name, String text) throws IOException {
        Store.whole(out.resolve(name), text.getBytes(StandardCharsets.UTF_8));
    }

    private String csv() {
        var table = new ArrayList<List<String>>();
        var titles = new ArrayList<>(List.of("student"));
        titles.addAll(marks.exercises());
        titles.add("total");
        if (roster != null) titles.add("handed in as");
        table.add(titles);
        for (String student : byName(marks.students())) {
            var line = new ArrayList<>(List.of(Platforms.text(name(student))));
            for (String id : marks.exercises()) line.add(marks.of(student).containsKey(id) ? marks.of(student).get(id).text() : "");
            line.add(marks.of(student).isEmpty() && problems.containsKey(student) ? Marks.UNREAD : marks.total(student));
            if (roster != null) line.add(marks.isAbsent(student) ? "" : Platforms.text(student));
            table.add(line);
        }
        return Platforms.csv(table);
    }

    private String page(String student, SortedMap<String, Mark> own) {
        var out = new StringBuilder(HEAD.formatted("", Markup.xml(student), Markup.xml(student)));
        own.forEach((_, mark) -> {
            if (mark.result() == null) return;
            out.append("<section style='margin:0 0 28px'>");
            if (mark.state().equals(Marks.UNREAD)) line(out, "No mark yet: something else that you handed in was not graded. See below.");
            if (mark.late() > 0) line(out, late(mark) + " Your mark: " + mark.text() + ". The report below is before any penalty.");
            out.append(store.read(mark.graded().task()).page());
            for (String note : mark.result().notes()) line(out, "Note: " + note + ".");
            out.append("</section>");
        });
        for (String problem : problems.getOrDefault(student, List.of())) line(out, "Not graded: " + problem);
        return out.append("</body></html>").toString();
    }

    private static void line(StringBuilder out, String text) {
        out.append("<p style='color:#6b7280;margin:4px 24px'>").append(Markup.xml(text)).append("</p>");
    }

    private static String late(Mark mark) {
        return "Handed in " + mark.late() + (mark.late() == 1 ? " day" : " days") + " late"
                + (mark.free() == 0 ? "." : ", " + mark.free() + " of them free.");
    }

    // ------------------------------------------------------------------ the class

    private String classPage(String progress) {
        var out = new StringBuilder(HEAD.formatted(progress.isEmpty() ? "" : AGAIN, "The class", "The class"));
        if (!warning.isEmpty()) out.append("<p class='card' role='alert'><b>Warning.</b> ").append(Markup.xml(warning)).append("</p>");
        if (!progress.isEmpty()) out.append("<p>").append(Markup.xml(progress)).append("</p>");
        for (String id : marks.exercises()) exercise(out, marks.forExercise(id));
        lists.forEach((title, lines) -> {
            out.append("<div class='card'><h2>").append(Markup.xml(title)).append("</h2><ul>");
            for (String line : lines) out.append("<li>").append(Markup.xml(line)).append("</li>");
            out.append("</ul></div>");
        });
        return out.append("</body></html>").toString();
    }

    private void exercise(StringBuilder out, SortedMap<String, Mark> all) {
        List<Mark> graded = all.values().stream().filter(m -> m.result() != null).toList();
        if (graded.isEmpty()) return;
        List<Result> marked = graded.stream().filter(m -> !m.state().equals(Marks.UNREAD)).map(Mark::result)
                .filter(r -> r.verdict() != Verdict.FAULT).toList();
        boolean isPenalized = graded.stream().anyMatch(Mark::isPenalized);
        out.append("<div class='card'><h2>").append(Markup.xml(graded.getFirst().result().title())).append("</h2><div class='sub'>")
                .append(Plural.of(graded.size(), "submission")).append(", ")
                .append(marked.stream().filter(r -> r.verdict() == Verdict.PASS).count()).append(" with all points, mean ")
                .append(String.format(Locale.ROOT, "%.1f", marked.stream().mapToInt(Result::points).average().orElse(0)))
                .append(" of ").append(graded.getFirst().result().outOf())
                .append(isPenalized ? ", before late penalties" : "").append("</div>");
        failures(out, graded);
        out.append("<table><tr><th>student</th><th class='n'>points</th><th>why</th><th>notes (the student sees most of them)</th></tr>");
        byName(all.keySet()).forEach(student -> {
            Mark mark = all.get(student);
            if (mark.result() == null) return;
            out.append("<tr><td><a href='students/").append(Markup.xml(files.get(student))).append(".html'>").append(Markup.xml(name(student)))
                    .append("</a></td><td class='n'>")
                    .append(mark.state().isEmpty() ? mark.text() + " / " + mark.result().outOf() : mark.state())
                    .append("</td><td>").append(Markup.xml(mark.result().why()))
                    .append("</td><td>").append(Markup.xml(notes(mark))).append("</td></tr>");
        });
        out.append("</table></div>");
    }

    /** What fails how often, and a report that shows the most frequent one. */
    private void failures(StringBuilder out, List<Mark> graded) {
        var failing = new LinkedHashMap<String, List<Mark>>();
        for (Mark m : graded) for (String sentence : m.result().failing()) failing.computeIfAbsent(sentence, _ -> new ArrayList<>()).add(m);
        if (failing.isEmpty()) return;
        var most = new ArrayList<>(failing.entrySet());
        most.sort(Comparator.comparingInt((Map.Entry<String, List<Mark>> e) -> -e.getValue().size()).thenComparing(Map.Entry::getKey));
        out.append("<table><tr><th>what fails</th><th class='n'>submissions</th></tr>");
        for (var e : most) {
            out.append("<tr><td>✗ ").append(Markup.xml(e.getKey())).append("</td><td class='n'>").append(e.getValue().size())
                    .append("</td></tr>");
        }
        // The fewer other failures it has, the more it says about this one: an untouched answer fails everything.
        Mark typical = Collections.min(most.getFirst().getValue(), Comparator.comparingInt(mark -> mark.result().failing().size()));
        out.append("</table><details><summary>The whole report on one submission that fails “").append(Markup.xml(most.getFirst().getKey()))
                .append("”</summary>")
                .append(store.read(typical.graded().task()).page()).append("</details>");
    }

    /** Students do not see the last two. */
    private static String notes(Mark mark) {
        var all = new ArrayList<String>();
        if (mark.late() > 0) all.add(late(mark));
        for (String note : mark.result().notes()) all.add(note + ".");
        if (mark.files() > 1) all.add("Found in " + mark.files() + " files; " + mark.graded().task().submission().place() + " counts.");
        if (mark.isPenalized()) all.add(Plural.of(mark.result().points(), "point") + " if it had been on time.");
        return String.join(" ", all);
    }
}
