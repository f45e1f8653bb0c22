package distsys.classroom.intake;

import distsys.classroom.files.Digest;
import distsys.classroom.results.Store;
import distsys.classroom.uploads.Inbox;
import distsys.classroom.uploads.Submission;
import distsys.classroom.uploads.UnreadFile;
import distsys.classroom.uploads.UnreadFile.Kind;
import distsys.classroom.week.Catalogue;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.source.Work;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds out which exercises each file answers. Nothing that a classmate handed in has a say. */
public final class HandIns {

    /** Each has a budget of its own, so one student could otherwise keep the grader for days. */
    private static final int ATTEMPTS = 20;

    private final Collection<String> due;
    private final List<Task> tasks = new ArrayList<>();
    private final List<UnreadFile> unread = new ArrayList<>();
    /** By owner and exercise. */
    private final Map<List<String>, Integer> attempts = new HashMap<>();
    private final Set<String> resultFiles = new HashSet<>();

    /** @param due the exercises that are named, written ones too; none for all */
    public HandIns(Inbox inbox, Collection<String> due) {
        this.due = due;
        // While a written question is due, a text without code answers it.
        boolean takesProse = due.stream().anyMatch(Catalogue::isWritten);
        inbox.unread().stream().filter(file -> !takesProse || file.kind() != Kind.PROSE)
                .forEach(unread::add);
        inbox.code().forEach(this::take);
        unread.sort(Comparator.comparing(UnreadFile::place));
    }

    private void take(Submission file) {
        Work work = file.work();
        Set<String> ids = answeredBy(file);
        if (!work.problem().isEmpty()) {
            refuse(file, file.assignment(), Kind.CODE, work.problem());
        } else if (ids.isEmpty() && work.files()) {
            refuse(file, "", Kind.CODE, "it does not say which exercise it answers; put it in a "
                    + "folder with that name, or add --exercise");
        } else if (ids.isEmpty() && work.answers().isEmpty() && declaresAClass(work)
                && file.prose().keySet().stream().noneMatch(Catalogue::isWritten)) {
            refuse(file, "", Kind.DOCUMENT, "none of its cells checks an exercise");
        } else {
            ids.forEach(id -> add(file, Exercises.named(id),
                    work.answers().getOrDefault(id, Exercises.named(id).answer())));
            // A class for one exercise must not hide another that only says what it implements.
            due.stream().filter(id -> work.files() && !ids.contains(id) && !Catalogue.isWritten(id))
                    .forEach(id -> file.spareClassFor(id)
                            .ifPresent(name -> add(file, Exercises.named(id), name)));
        }
    }

    private static boolean declaresAClass(Work work) {
        return work.cells().stream().anyMatch(cell -> cell.contains("class "));
    }

    /** What its cells check; else what its place names; else, for Java files, whatever is due. */
    private Set<String> answeredBy(Submission file) {
        var ids = new TreeSet<>(file.work().answers().keySet());
        ids.retainAll(Exercises.ids());
        String named = file.assignment();
        if (ids.isEmpty() && Exercises.ids().contains(named)) ids.add(named);
        if (ids.isEmpty() && file.work().files()) {
            due.stream().filter(id -> !Catalogue.isWritten(id)).forEach(ids::add);
        }
        return ids;
    }

    private void add(Submission file, Exercise exercise, String name) {
        String id = exercise.id();
        int attempt = attempts.merge(List.of(file.owner(), id), 1, Integer::sum);
        if (attempt == ATTEMPTS + 1) {
            refuse(file, id, Kind.CODE, "more than " + ATTEMPTS + " files hand in " + id
                    + ", so this one and the later ones are left out");
        }
        if (attempt > ATTEMPTS) return;
        String work = Digest.of(file.work() + "|" + name);
        String saved = Store.safe(file.owner() + "--" + file.assignment()) + "--" + id;
        if (!resultFiles.add(saved.toLowerCase(Locale.ROOT))) {
            saved += "-" + Digest.of(file.owner() + "|" + file.place() + work).substring(0, 8);
        }
        tasks.add(new Task(file, exercise, name, saved, work));
    }

    private void refuse(Submission file, String exercise, Kind kind, String why) {
        unread.add(new UnreadFile(file.owner(), exercise, file.place(), file.stamp(), kind, why,
                ""));
    }

    /** Whether their exercises are due or not. */
    public List<Task> tasks() {
        return tasks;
    }

    public List<UnreadFile> unread() {
        return unread;
    }

    /** A line for each of these files. Of many that have the same reason, a few are named. */
    public static List<String> described(List<UnreadFile> files) {
        int named = 3;
        var alike = new LinkedHashMap<List<String>, List<String>>();
        files.forEach(file -> alike
                .computeIfAbsent(List.of(file.owner(), file.why()), _ -> new ArrayList<>())
                .add(file.place() + ": " + file.why()));
        var lines = new ArrayList<String>();
        for (List<String> all : alike.values()) {
            lines.addAll(all.subList(0, Math.min(named, all.size())));
            if (all.size() <= named) continue;
            lines.add(lines.removeLast() + "; the same goes for "
                    + Plural.of(all.size() - named, "more file"));
        }
        return lines;
    }
}
