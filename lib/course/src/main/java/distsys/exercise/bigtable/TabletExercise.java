package distsys.exercise.bigtable;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.bigtable.Tablet;
import distsys.algo.bigtable.Tablet.Compact;
import distsys.algo.bigtable.Tablet.Found;
import distsys.algo.bigtable.Tablet.Read;
import distsys.algo.bigtable.Tablet.Write;
import distsys.exercise.ChosenCards;
import distsys.exercise.Find;
import distsys.exercise.bigtable.Customer.Step;
import distsys.exercise.bigtable.Customer.World;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.see.view.Description;
import distsys.trace.Event;
import distsys.trace.LogLine;
import distsys.trace.Plural;
import distsys.trace.Times;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Store a tablet in files, so that a client reads what it should whenever the power fails.
 *
 * <p>Chang and others, "Bigtable", 2006, §5.3 and §5.4.
 */
@Asks(id = "23-tablet", title = "23 · the files of a tablet", type = Tablet.class, answer = "MyTablet",
        explanation = "Nothing is deleted before what replaces it is synced, so a crash leaves too much, never too little. Too much "
                + "does no harm as long as the newest version is still there: so a tombstone goes last. What is left open: a sync for "
                + "each write is slow, so real servers sync many writes together; and the data is on a single disk.",
        visible = @Runs(seeds = 60, length = 8, nodes = 1), submission = @Runs(seeds = 400, length = 12, nodes = 1))
@Stage(id = "log", title = "The log", in = TabletStages.class, checks = {"replays", "newest", "survives"},
        task = "Write `write` and `recover`, and let `newest` return `memory`. A read finds the last version written, "
                + "even after a crash. A crash may leave holes in the log.",
        calls = {"files().append(\"log\", version): appends a record, creating the file if necessary",
                "files().<Version>read(\"log\"): all its records, with null for each hole",
                "files().sync(): makes everything done so far durable"},
        rules = {@Rule(value = "A read finds the last version written", mutant = "First"),
                @Rule(value = "A write is durable when it returns", mutant = "NeverSyncs"),
                @Rule(value = "Recovery replays the log", mutant = "StartsEmpty"),
                @Rule(value = "The log may have holes", mutant = "NoHoles"),
                @Rule(value = "Records after a hole count", mutant = "UpToTheHole")},
        shows = "The new price survives a crash")
@Stage(id = "flush", title = "Flush", in = TabletStages.class, checks = {"flushes", "tombstones"}, seeds = 1,
        task = "Write `minor` and `replace`: save memory in one new file, including tombstones, then delete the log "
                + "and clear memory. Older files stay. Extend `newest` to find each key's newest version in memory or any file.",
        calls = {"files().names(): the names of all files, sorted as text", "files().delete(name): deletes a file",
                "\"table %015d\".formatted(now().toNanos()): a new name that sorts by age"},
        rules = {@Rule(value = "The newest file wins", mutant = "OldestFirst"),
                @Rule(value = "A deletion leaves a tombstone", mutant = "Removes"),
                @Rule(value = "A flush saves tombstones", mutant = "NoTombstones"),
                @Rule(value = "It deletes the log", mutant = "KeepsLog"),
                @Rule(value = "Older files stay", mutant = "AlwaysMajor")},
        shows = "Each flush adds a file, and reads find the newest price")
@Stage(id = "merge", title = "Merge", in = TabletStages.class, checks = {"merges", "compacted", "small"}, seeds = 2,
        task = "Write `major`. It leaves a single file with the newest version of each key, unless that is a "
                + "tombstone. All other files go, including the log.",
        calls = "version.deletes(): whether it is a tombstone",
        rules = {@Rule(value = "A merge keeps the newest version", mutant = "OldestWins"),
                @Rule(value = "That version may be in memory", mutant = "ForgetsMemory"),
                @Rule(value = "A merge drops tombstones", mutant = "KeepsTombstones")},
        shows = "The merge leaves one version in one file")
@Stage(id = "crash-anywhere", title = "Crash anywhere", in = TabletStages.class, checks = {"interrupted", "halfway"},
        task = "The power may now fail in the middle of `minor` or `major`. Reads must stay right. Check where you "
                + "sync and in which order you delete, and expect holes in any file.",
        rules = {@Rule(value = "The new file is synced before anything is deleted", mutant = "OneSync"),
                @Rule(value = "A tombstone outlives what it hides", mutant = "NewestGoesFirst")},
        shows = "The power fails during a merge, and the lamp stays deleted")
public final class TabletExercise implements Exercise {

    private static final String NO_READ = "was a read answered";
    private static final Pattern COMPACTED = Pattern.compile("(?:minor|major) compaction: versions on disk: (\\d{1,9}), files: (\\d{1,9})");

    @Override public Description view() {
        return ChosenCards.of("{power?tablet server}", ChosenCards.row("in memory", "{memory.keys}"),
                ChosenCards.row("files", "{disk.files.size}"));
    }

    /** Its runs mix compactions and crashes, which only one property asks for. */
    @Override public Search<?, ?> search() {
        return Search.<Tablet, Customer>of(Customer::new).steps(80_000).checking("halfway", (trial, run) -> reads(trial, run));
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "read returns the newest version of the key, or null if there is none", mutant = "First"),
            @Rule(value = "Only null is a deletion: an empty text is a value", mutant = "EmptyDeletes")},
            hints = {
                "This run has no crash and no compaction. Find the last write to the key: where did your code put it, and where does "
                        + "read look?",
                "A later version replaces an earlier one of the same key. A deletion is a version, too, and an empty string is an "
                        + "ordinary value.",
                "In write, put every version into memory under its key. In newest(), let memory override whatever the files hold."})
    @DisplayName("A read returns what was written last, and nothing after a deletion")
    void newest(Trials<Tablet> trials) {
        trials.ifNever(NO_READ).andOnce(trial -> reads(trial, Script.unusual(false))).each(trial -> reads(trial, World.CALM));
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A minor compaction puts everything that is in memory into a file, even deletions", mutant = "NoTombstones"),
            @Rule(value = "A major compaction keeps the newest version of each key that has a value", mutant = "OldestWins"),
            @Rule(value = "This holds however many files there are", mutant = "NewestFiles"),
            @Rule(value = "It holds however soon one write follows another", mutant = "Milliseconds")},
            hints = {
                "Follow the key from its last write to the wrong read. After each compaction, where is its newest version?",
                "A read must find the newest version in memory or in any file. A deletion must be kept as long as any file holds an "
                        + "older value.",
                "Let newest() pick the greatest time() from memory and all files. minor() writes all of memory, deletions included; "
                        + "major() writes newest() without them. Give each new file an unused name, made from now().toNanos()."})
    @DisplayName("Compactions do not change what a read returns")
    void compacted(Trials<Tablet> trials) {
        trials.ifNever(NO_READ).andOnce(trial -> {
            reads(trial, Script.unusual(true));
            reads(trial, Script.manyFiles());
        }).each(trial -> reads(trial, World.COMPACTIONS));
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "When write returns, the version is safe", mutant = "NeverSyncs"),
            @Rule(value = "It is safe however long the log is", mutant = "EndOfLog"),
            @Rule(value = "What was not synced may be there, record by record", mutant = "NoHoles"),
            @Rule(value = "The power may fail even while the server recovers", mutant = "RewritesLog"),
            @Rule(value = "Then, too, any part of what was not synced may survive", mutant = "RewritesLogInOneSync")},
            hints = {
                "Find the key's last acknowledged write. Was it synced by then, and what did recover() read after the crash?",
                "A crash erases memory and may erase any unsynced record, even during recover(). A lost record reads as null, and good "
                        + "ones may follow it.",
                "In write, append to the log, sync, and update memory. In recover(), only read: replay the whole log into memory in "
                        + "order, skipping nulls."})
    @DisplayName("A write that was acknowledged survives a crash")
    void survives(Trials<Tablet> trials) {
        trials.ifNever(NO_READ).andOnce(trial -> {
            reads(trial, Script.longLog());
            reads(trial, Script.recoveries());
        }).each(trial -> reads(trial, World.CRASHES));
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "The power may fail in the middle of a minor compaction", mutant = "EmptiesFirst"),
            @Rule(value = "The power may fail in the middle of a major compaction", mutant = "NewestGoesFirst"),
            @Rule(value = "This holds with more than nine files, too", mutant = "DeletesByName")},
            hints = {
                "Get the properties above to pass first. Then find the last crash before the read: which files had been written, synced "
                        + "or deleted by then?",
                "Reads must be right after a crash between any two file operations. Nothing may go before its replacement is durable, "
                        + "and a deletion must outlive the values that it hides.",
                "Write a file with an unused name, sync, delete the files that it replaces (oldest first, the log last), and sync "
                        + "again. Names sort as text, so pad their numbers. Skip null records in every file."})
    @DisplayName("A crash in the middle of a compaction does not change what a read returns")
    void halfway(Trials<Tablet> trials) {
        trials.ifNever(NO_READ).andOnce(trial -> {
            for (int power : new int[] {7, 11, 15, 23}) reads(trial, Script.chain(power));
        }).each(trial -> reads(trial, World.ALL));
    }

    private static void reads(Trial<Tablet> trial, World world) {
        reads(trial, Customer.of(trial, world));
    }

    private static void reads(Trial<Tablet> trial, Script script) {
        reads(trial, new Customer(trial, script));
    }

    /** Goes through the run with all that each key may have now: several values only after a write without an answer. */
    static void reads(Trial<Tablet> trial, Customer run) {
        var possible = new TreeMap<String, Set<String>>();
        var last = new TreeMap<String, Event>();
        for (Step step : run.steps) {
            if (step.crashes()) trial.saw(step.request instanceof Compact ? "a crash in a compaction" : "a crash");
            switch (step.request) {
                case Write(String key, String value) -> {
                    if (value == null) trial.saw("a deletion");
                    Set<String> now = Customer.done(step) ? new LinkedHashSet<>() : new LinkedHashSet<>(before(possible, key));
                    now.add(value);
                    possible.put(key, now);
                    last.put(key, step.sent);
                }
                case Read(String key) when step.answer instanceof Found -> {
                    trial.acted();
                    String found = Customer.found(step);
                    if (!before(possible, key).contains(found)) {
                        Event[] marked = last.containsKey(key) ? new Event[] {last.get(key), step.heard} : new Event[] {step.heard};
                        String headline = found == null ? "A value is gone."
                                : before(possible, key).contains(null) ? "What was deleted is back." : "An old value is read.";
                        Violation wrong = broken("wrong-read", headline,
                                "The client reads " + text(key) + " at " + Times.text(step.sent.time())
                                + " and gets " + text(found) + ". " + history(run, key, step))
                                .expected(expected(before(possible, key)), text(found)).upTo(run.trace, marked);
                        throw withCauses(wrong, run, key, step);
                    }
                    possible.put(key, new LinkedHashSet<>(Arrays.asList(found)));
                }
                default -> { }
            }
        }
    }

    /** Names the last two writes of the key and the last two compactions, which decide where its versions are. */
    private static Violation withCauses(Violation wrong, Customer run, String key, Step read) {
        int writes = 0, compactions = 0;
        List<Step> earlier = run.steps.subList(0, run.steps.indexOf(read));
        Step firstCut = Find.first(earlier, step -> step.request instanceof Write && !Customer.done(step));
        for (Step step : earlier.reversed()) {
            String remark;
            if (step.request instanceof Write write && write.key().equals(key)) {
                remark = writes++ == 0 ? "This is the key's last write." : "This is an earlier write of the key.";
            } else if (step.request instanceof Compact(boolean all) && compactions++ < 2) {
                remark = (all ? "major()" : "minor()") + (Customer.done(step) ? " runs to its end." : " is cut short.");
            } else if (step == firstCut && compactions == 0) {
                remark = "This write is cut short, which can leave a hole in the log.";
            } else {
                continue;
            }
            Event arrived = Find.first(run.trace, e -> e.kind() == distsys.trace.Kind.DELIVER && e.cause() == step.sent.seq());
            if (arrived != null) wrong = wrong.because(arrived, remark);
            if (writes == 2) break;
        }
        return wrong;
    }

    private static Set<String> before(TreeMap<String, Set<String>> possible, String key) {
        return possible.getOrDefault(key, new LinkedHashSet<>(Arrays.asList((String) null)));
    }

    private static String text(String value) {
        return value == null ? "nothing" : value.isEmpty() ? "“”" : value;
    }

    private static String expected(Set<String> values) {
        return String.join(" or ", values.stream().map(TabletExercise::text).toList());
    }

    /** What was done to the key last, before this read, and the last crash since then. */
    private static String history(Customer run, String key, Step read) {
        String text = "No client has written it.", crash = "";
        for (Step step : run.steps) {
            if (step == read) break;
            if (step.request instanceof Write(String written, String value) && written.equals(key)) {
                text = (value == null ? "It was deleted" : text(value) + " was written") + " at " + Times.text(step.sent.time())
                        + (Customer.done(step) ? ", and this was acknowledged." : ", and this was not acknowledged.");
                crash = "";
            }
            if (step.crashes()) crash = crash(step);
        }
        return text + crash;
    }

    /** A compaction without an answer is one in whose middle the power failed. */
    private static String crash(Step step) {
        if (step.again != Customer.NEVER) return " Then the power failed, and it failed again during recover().";
        if (!(step.request instanceof Compact(boolean all)) || Customer.done(step)) return " Then the power failed.";
        return " Then the power failed in a " + (all ? "major" : "minor") + " compaction, at " + Times.text(step.sent.time()) + ".";
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "After a minor compaction the log is empty", mutant = "KeepsLog"),
            @Rule(value = "Older files stay as they are", mutant = "AlwaysMajor"),
            @Rule(value = "A major compaction leaves one file, without deletions", mutant = "KeepsTombstones"),
            @Rule(value = "No other file is left, not even one from before a crash", mutant = "KeepsUnfinished")},
            hints = {
                "The report counts versions and files after one compaction. List what should be on disk at that point. What is extra or "
                        + "missing?",
                "minor() replaces the log with one new file and leaves the other files alone. major() leaves one file, with one version "
                        + "of each live key.",
                "minor() writes only memory and deletes the log. major() leaves out versions where deletes() is true, and deletes every "
                        + "other file in files().names(). Both clear memory."})
    @DisplayName("A minor compaction adds a file and empties the log; a major one leaves one file, and only what can be read")
    void small(Trials<Tablet> trials) {
        trials.ifNever("was anything compacted").andOnce(trial -> {
            small(trials, trial, new Customer(trial, Script.leftovers()));
            small(trials, trial, new Customer(trial, Script.manyFiles()));
        }).each(trial -> small(trials, trial, Customer.of(trial, World.COMPACTIONS)));
    }

    static void small(Trials<Tablet> trials, Trial<Tablet> trial, Customer run) {
        var live = new TreeSet<String>();
        int writes = 0, stored = 0, files = 0;                          // since the last compaction, and right after it
        for (Step step : run.steps) {
            if (step.request instanceof Write(String key, String value)) {
                writes++;
                if (value == null) live.remove(key);
                else live.add(key);
            }
            if (!(step.request instanceof Compact(boolean all)) || step.crashes()) continue;
            Event line = said(run, step);
            Matcher said = COMPACTED.matcher(line == null ? "" : LogLine.of(line).text());
            if (!said.matches()) continue;
            trial.acted();
            int now = Integer.parseInt(said.group(1)), filesNow = Integer.parseInt(said.group(2));
            String when = "After the " + (all ? "major" : "minor") + " compaction at " + Times.text(line.time()) + " the disk held "
                    + Plural.of(now, "version") + " in " + Plural.of(filesNow, "file") + ". ";
            if (all && (now > live.size() || filesNow > 1)) {
                throw broken("major-compaction-leaves-too-much", "A major compaction leaves too much.",
                        when + Plural.of(live.size(), "key") + " had a value.")
                        .expected("at most " + Plural.of(live.size(), "version") + " in one file", now + " in " + filesNow)
                        .upTo(run.trace, line);
            }
            if (!all && now > stored + writes) {
                throw broken("minor-compaction-leaves-too-much", "A minor compaction leaves too much.",
                        when + "After the compaction before it there had been " + stored
                        + ", and " + Plural.of(writes, "write") + " followed. Either the log is not empty, or the new file repeats "
                        + "older versions.")
                        .expected("at most " + (stored + writes), now).upTo(run.trace, line);
            }
            if (!all && writes > 0 && filesNow <= files) {
                throw broken("minor-compaction-adds-no-file", "A minor compaction adds no file.",
                        when + "After the compaction before it there had been "
                        + Plural.of(files, "file") + ", and " + Plural.of(writes, "write") + " followed.")
                        .expected("at least " + Plural.of(files + 1, "file"), filesNow).upTo(run.trace, line);
            }
            trials.note("The last compaction left " + Plural.of(now, "version") + " in " + Plural.of(filesNow, "file") + "; the limit is "
                    + Plural.of(all ? live.size() : stored + writes, "version") + ".");
            stored = now;
            files = filesNow;
            writes = 0;
        }
    }

    /** What the tablet said of this compaction. */
    private static Event said(Customer run, Step step) {
        if (step.heard == null) return null;
        long answered = step.heard.cause();
        Event found = null;
        for (Event e : run.trace.ofKind(distsys.trace.Kind.LOG)) if (e.seq() < answered) found = e;
        return found;
    }
}
