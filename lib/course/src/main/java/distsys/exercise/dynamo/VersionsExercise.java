package distsys.exercise.dynamo;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.dynamo.Version;
import distsys.algo.dynamo.Versions;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Keyed;
import distsys.see.view.Description;
import distsys.see.view.Template;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** What a server keeps of a key that several customers write. DeCandia et al. 2007, section 4.4. */
@Asks(id = "56-versions", title = "56 · versions that nobody loses", type = Versions.class, constructor = String.class,
        answer = "MyVersions",
        explanation = "A version goes when another one is there whose writer had seen it. One number per server is enough to know that, if "
                + "each write has a server, and a number of its own on that server.",
        visible = @Runs(seeds = 200, length = 12, nodes = 1), submission = @Runs(seeds = 1_500, length = 24, nodes = 1))
@Stage(id = "replace", title = "One customer", in = VersionsStages.class, checks = {"inTurn", "keepsContext", "replaces"}, seeds = 2,
        rules = {
                @Rule(value = "Each version replaces the previous one", mutant = "KeepsAll"),
                @Rule(value = "Writes are numbered from 1", mutant = "CountsFromZero"),
                @Rule(value = "Each write gets the next number", mutant = "CountsTheList"),
                @Rule(value = "A version keeps its context unchanged", mutant = "DropsContext")},
        task = "Write `write` for one server and a customer who always reads first, so that each version replaces the previous one. "
                + "Number this server's writes from 1.",
        calls = "new Version(value, server, number, seen): a value, which write of which server it is, and the unchanged context")
@Stage(id = "siblings", title = "Siblings", in = VersionsStages.class, checks = {"overlapping", "concurrent"}, seeds = 10,
        rules = {
                @Rule(value = "A write removes only the versions that its writer had seen", mutant = "LastWins"),
                @Rule(value = "It removes all of those", mutant = "RemovesOne"),
                @Rule(value = "Two writes with the same context get different numbers", mutant = "CountsFromSeen")},
        task = "Several customers now write through one server. A write removes only the versions that its writer had seen. "
                + "Every write needs its own number, even if two have the same context.",
        calls = {
                "version.server(), version.number(): the version's dot",
                "seen.of(name): the writer had seen that server's writes up to this number; 0 for none",
                "Seen.of(versions): a vector that covers these versions and all that they replaced"})
@Stage(id = "merge", title = "Replicas meet", in = VersionsStages.class, checks = {"apart", "writesAfterMerge", "meet", "late"}, seeds = 10,
        rules = {
                @Rule(value = "Versions from either list are kept", mutant = "TakesTheirs"),
                @Rule(value = "Each is kept exactly once, even if it arrives twice", mutant = "Twice"),
                @Rule(value = "A version goes if another version's writer had seen it", mutant = "KeepsOwn"),
                @Rule(value = "That holds in write, too, for another server's version", mutant = "AsksAboutItself"),
                @Rule(value = "A late list brings back no replaced version", mutant = "TakesBack"),
                @Rule(value = "Versions may arrive in any order", mutant = "SkipsEarlier")},
        task = "Write `merge`. Keep each version from either list exactly once, unless another version's writer had seen it. "
                + "Lists may arrive late, twice, and in any order.",
        calls = {"version.seen(): what its writer had seen", "version.equals(other): whether the two are the same write"})
public final class VersionsExercise implements Exercise {

    /** Beyond any round limit that a store might set itself, and beyond 127, up to which equal Integers are the same object. */
    private static final int SIBLINGS = 140, SERVERS = 70, EDITS = 270;

    /** Enough for an answer that keeps every version, and works out on each read which ones were replaced. */
    @Override public long steps(Scope scope) {
        return 100_000_000L + 200_000L * scope.runs();
    }

    @Override public Description view() {
        var rows = List.of(new Description.Row("version", Template.of("{first}")),
                new Description.Row("sibling", Template.of("{sibling}")));
        return new Description(null, null, new Description.Cards(Template.of("{sibling?has siblings}"), null, null, rows),
                Description.NONE.messages(), Description.NONE.places(), Description.NONE.focus(), List.of());
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules =
            @Rule(value = "A version is removed when there is another one whose writer had seen it", mutant = "KeepsAll"),
            hints = {
                "Compare versions() after the last step with what was expected. Is a version missing, left over or wrongly numbered?",
                "A write adds one version, and removes every version that its writer had seen.",
                "Give the new Version this server's next number and the writer's seen. Drop an old one if seen.of(its server) is at "
                        + "least its number."})
    @DisplayName("A customer who has read a version replaces it")
    void replaces(Trials<Versions> trials) {
        trials.each(trial -> {
            var story = new Story(trial, 1);
            if (trial.draws(6).chance(0.1)) story.edit(0, 0, 130);
            for (int i = 0; i < trial.length(); i++) {
                story.read(0, 0);
                story.write(0, 0);
            }
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "A version that no other writer had seen stays", mutant = "LastWins"),
            @Rule(value = "The number says which write of this key it was on this server", mutant = "CountsFromSeen"),
            @Rule(value = "Two versions may have the same value", mutant = "OneOfEach"),
            @Rule(value = "There can be any number of versions", mutant = "KeepsAHundred")},
            hints = {
                "For each write in the report, note what its customer had read. Which versions has no writer seen?",
                "Concurrent writes stay as siblings, even with equal values. Each needs its own number, which the server chooses.",
                "Number a write one higher than Seen.of(versions) has for this server. Remove only the versions that the writer's seen "
                        + "covers."})
    @DisplayName("What the writer had not seen stays")
    void concurrent(Trials<Versions> trials) {
        trials.andOnce(VersionsExercise::manySiblings).each(trial -> {
            var story = new Story(trial, 1);
            Keyed draws = trial.draws(2);
            for (int i = 0; i < trial.length(); i++) {
                int customer = draws.nextInt(3);
                if (draws.nextInt(2) == 0) story.read(customer, 0); else story.write(customer, 0);
            }
            if (story.siblings()) trial.saw("two versions");
        });
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "What another server sends is added to what is here", mutant = "TakesTheirs"),
            @Rule(value = "A version that was replaced elsewhere goes here, too", mutant = "KeepsOwn"),
            @Rule(value = "Another server may send its versions in any order", mutant = "SkipsEarlier"),
            @Rule(value = "The number counts only the writes on this server", mutant = "CountsAllServers"),
            @Rule(value = "It counts those that were replaced elsewhere, too", mutant = "CountsSurvivors"),
            @Rule(value = "A version keeps everything that its writer had seen", mutant = "ShortClocks"),
            @Rule(value = "That holds for any number of servers", mutant = "PrunesClocks"),
            @Rule(value = "Write 11 on n1 is not write 1 on n11", mutant = "JoinsNameAndNumber")},
            hints = {
                "Is the last call in the table write(…) or merge(…)? Which versions were here before it, and what had each writer seen?",
                "In both methods, a version goes only if another version's writer had seen it, whichever server it is from. A server "
                        + "never reuses a number.",
                "In both methods, drop a version v if another's seen().of(v.server()) is at least v.number(). In merge(…), first join "
                        + "the lists without duplicates. In write(…), count all of this server's writes, even replaced ones."})
    @DisplayName("Servers that hear from each other keep what no other version has replaced")
    void meet(Trials<Versions> trials) {
        trials.andOnce(VersionsExercise::manyServers).each(trial -> {
            if (played(trial, false).siblings()) trial.saw("two versions on servers that meet");
        });
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Each version is there exactly once", mutant = "Twice"),
            @Rule(value = "What another server sends may be old news: a version that was replaced here does not come back",
                    mutant = "TakesBack"),
            @Rule(value = "That holds however long ago it was replaced", mutant = "ForgetsTheReplaced"),
            @Rule(value = "The number of a version can be large", mutant = "ShortNumbers")},
            hints = {
                "Look at the last step. Had this server already held, or replaced, any of the versions involved?",
                "Merging must be idempotent: old news neither adds a second copy nor brings back a replaced version.",
                "Add an incoming version only if no equal one is here. Then filter the whole list, theirs and yours, against the seen() "
                        + "of every version in it."})
    @DisplayName("Late and repeated news does no harm")
    void late(Trials<Versions> trials) {
        trials.andOnce(VersionsExercise::longAgo).each(trial -> {
            if (played(trial, true).repeated()) trial.saw("news that came again");
        });
    }

    private static void manySiblings(Trial<Versions> trial) {
        var story = new Story(trial, 1, false);
        story.pile(0, 0, SIBLINGS);
        story.read(1, 0);
        story.write(0, 0);
        story.write(1, 0);
    }

    /** One merge brings many versions of many servers, and one write replaces them all. */
    private static void manyServers(Trial<Versions> trial) {
        var story = new Story(trial, SERVERS, false);
        for (int copy = 2; copy < SERVERS; copy++) {
            story.write(0, copy);
            story.tell(copy, 0);
        }
        story.pile(0, 1, SIBLINGS - SERVERS);
        story.tell(1, 0);
        story.tell(0, 2);
        story.read(1, 2);
        story.write(1, 3);
        story.tell(3, 0);
        story.tell(2, 3);
        story.tellAllAgain(3);
    }

    /** News comes again after hundreds of writes, and versions have large numbers. */
    private static void longAgo(Trial<Versions> trial) {
        var story = new Story(trial, 3, false);
        for (int copy = 0; copy < 3; copy++) {
            story.write(0, copy);
            story.tell(copy, (copy + 1) % 3);
        }
        story.edit(1, 0, EDITS);
        story.write(0, 0);
        for (int time = 0; time < 2; time++) story.tell(0, 1);
        story.read(2, 1);
        story.write(2, 1);
        story.tell(1, 0);
        for (int copy = 0; copy < 2; copy++) story.tellAllAgain(copy);
        for (int number : List.of(1_000, 40_000, 70_000, 1_000_000, 1_000_001)) story.hearFromFar(number, 2);
        story.read(2, 2);
        story.write(2, 2);
        story.tellAllAgain(2);
    }

    private static Story played(Trial<Versions> trial, boolean late) {
        var story = new Story(trial, 3);
        Keyed draws = trial.draws(late ? 4 : 3);
        for (int i = 0; i < 2 * trial.length(); i++) {                   // with three servers it takes more to go wrong
            int customer = draws.nextInt(3), copy = draws.nextInt(3), other = (copy + 1 + draws.nextInt(2)) % 3;
            switch (draws.nextInt(late ? 6 : 5)) {
                case 0 -> {
                    story.read(customer, copy);
                    story.write(customer, copy);
                }
                case 1 -> story.read(customer, copy);
                case 2 -> story.write(customer, copy);
                case 3, 4 -> story.tell(copy, other);
                default -> story.tellAgain(draws, other);
            }
        }
        return story;
    }

    /** What versions() returned, if it can be read. */
    static List<Version> checked(List<Version> versions) {
        if (versions == null) {
            throw broken("no-list", "There is no list.", "versions() returned null; an empty list says that there is nothing.");
        }
        for (Version v : versions) {
            if (v == null) throw broken("version-null", "A version is null.", "versions() returned a list with a null in it.");
            if (v.seen() == null || v.server() == null) {
                throw broken("version-says-too-little", "A version says too little.",
                        "versions() has a version without its server, or without what its writer had seen. Seen.NONE says that it "
                        + "had seen nothing.");
            }
        }
        return List.copyOf(versions);
    }
}
