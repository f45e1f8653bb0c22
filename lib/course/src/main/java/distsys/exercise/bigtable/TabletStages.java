package distsys.exercise.bigtable;

import static distsys.exercise.bigtable.Script.story;

import distsys.algo.bigtable.Tablet;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks: the requirements of {@link TabletExercise}, on the lesson's short stories. */
final class TabletStages {

    private static final boolean MINOR = false, MAJOR = true;
    /** More disk operations than a write takes. */
    private static final int WHOLE_WRITE = 100;

    private static Customer reads(Trial<Tablet> trial, Script script) {
        var run = new Customer(trial, script);
        TabletExercise.reads(trial, run);
        return run;
    }

    private static Script flushed() {
        return story().write("mug", "5").write("lamp", "30").compact(MINOR);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Follow the lamp's last price. Was it synced before the crash, and is it in memory afterwards?",
            "A crash erases memory, so `recover` rebuilds it from the log. Later records replace earlier ones, and a "
                    + "null is a hole to skip.",
            "In `write`, append to the log, sync, and put the version in memory. In `recover`, put every record that "
                    + "is not null in memory. `newest` must include all of memory."})
    @DisplayName("After a crash, the log brings back the last acknowledged price")
    void replays(Trials<Tablet> trials) {
        trials.each(trial -> {
            reads(trial, story().write("lamp", "30").write("lamp", "45").crashAfter(WHOLE_WRITE).read("lamp"));
            // Chance decides whether an interrupted write leaves a hole, so there are several.
            Script holes = story();
            for (int price = 5; price < 9; price++) holes.write("mug", "" + price).crashAfter(2);
            reads(trial, holes.write("lamp", "45").crashAfter(WHOLE_WRITE).read("lamp"));
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "List what each file should hold after each flush. Which has the key's newest version, and is the log gone?",
            "A flush moves memory into one new file, and leaves older files alone. For a read, memory beats every "
                    + "file, and a newer file beats an older one.",
            "`minor` calls `replace` with the log's name and `memory.values()`. That appends them to a new file, "
                    + "syncs, deletes the log, syncs and clears memory. `newest` fills a map from the files, oldest "
                    + "first, and then from memory."})
    @DisplayName("A flush replaces the log with a new file, and reads find the newest version")
    void flushes(Trials<Tablet> trials) {
        trials.each(trial -> TabletExercise.small(trials, trial,
                reads(trial, flushed().write("lamp", "45").read("lamp").compact(MINOR).read("lamp").read("mug"))));
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "The first file still has the lamp's price. What tells a read that the lamp was deleted?",
            "A tombstone must stay for as long as an older value exists, and a read stops when it finds one.",
            "Treat a deletion like any other version: put it in memory, save it in a flush, and let it replace older versions."})
    @DisplayName("A deleted key stays deleted, before and after a flush")
    void tombstones(Trials<Tablet> trials) {
        trials.each(trial -> reads(trial, flushed().write("lamp", null).read("lamp").compact(MINOR).read("lamp")));
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Before the merge, the lamp is deleted and the mug's new price is in memory. Which single record should remain?",
            "`major` keeps the newest version of each key, from memory or any file, unless it is a tombstone. All "
                    + "other files go.",
            "Take `newest().values()`, leave out those for which `deletes()` is true, and let the rest replace all of "
                    + "`files().names()`."})
    @DisplayName("A merge leaves one file, with only the current prices")
    void merges(Trials<Tablet> trials) {
        trials.each(trial -> TabletExercise.small(trials, trial,
                reads(trial, flushed().write("lamp", null).write("mug", "6").compact(MAJOR).read("lamp").read("mug"))));
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Before the merge, the prices are in a file and the lamp's tombstone is in the log. What is left after the crash?",
            "Delete nothing until the new file is synced, and delete a tombstone only after the values that it hides.",
            "`files().names()` is sorted as text, so the log may come first: move it to the end. Sync before the "
                    + "first deletion, and skip null records in every file."})
    @DisplayName("A crash during a merge loses no price and brings none back")
    void interrupted(Trials<Tablet> trials) {
        trials.each(trial -> {
            for (int operations = 2; operations <= 6; operations++) {
                reads(trial, flushed().write("lamp", null).compact(MAJOR).crashAfter(operations).read("lamp").read("mug"));
            }
        });
    }
}
