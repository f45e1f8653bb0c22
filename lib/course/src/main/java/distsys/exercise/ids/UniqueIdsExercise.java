package distsys.exercise.ids;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.ids.Issuer;
import distsys.exercise.ids.Issuing.World;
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
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Plural;
import distsys.trace.Times;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Give out ids that survive a partition, a restart and a clock that is set back.
 *
 * <p>What is asked of ids, and of the machines that give them out.
 */
@Asks(id = "03-unique-ids", title = "03 · the id generator", type = Issuer.class, answer = "MyIds",
        explanation = "What must be unique is divided up before the first request: machines by their names, the lives of a machine by a "
                + "number on its disk, and the ids of one life by a count. Only the second needs the disk, once per start. Two faults "
                + "remain: a disk that is lost, and a machine that is cloned together with its disk.",
        visible = @Runs(seeds = 30, length = 10, nodes = {2, 3, 20}),
        submission = @Runs(seeds = 280, length = 14, nodes = {2, 3, 5, 20, 30}))
@Stage(id = "machines", title = "Separate machines", seeds = 21, checks = {"unique", "clock", "repeatable"},
        task = "Write `nextId`, so that no id is given out twice, although the machines never hear from each "
                + "other. Clocks may be set back, and requests may arrive together. Use no static fields. "
                + "In `start`, just delete the line that throws.",
        calls = {"id().name(): this machine's name, such as n12",
                "random(): the only source of random numbers that you may use"},
        shows = "Two machines give out different ids without talking to each other",
        rules = {
            @Rule(value = "Two machines never give out the same id", mutant = "Counts"),
            @Rule(value = "That holds for more than ten machines", mutant = "LastLetter"),
            @Rule(value = "The parts of an id stay apart", mutant = "NoSeparator"),
            @Rule(value = "A clock that is set back repeats no id", mutant = "ResetsWhenOther"),
            @Rule(value = "Two requests can arrive at the same moment", mutant = "NewEpoch"),
            @Rule(value = "No static fields", mutant = "StaticCounter"),
            @Rule(value = "Random numbers come only from random()", mutant = "FromElsewhere")})
@Stage(id = "restarts", title = "Survive restarts", seeds = 6, checks = {"restart", "together", "available", "sparing"},
        task = "Machines now crash, too. Use `start` to keep new ids apart from all earlier "
                + "ones. Answer every request immediately. Sync at most twice per start, plus once for every ten "
                + "ids.",
        calls = {"disk().read(key, otherwise): the stored value, or otherwise if there is none",
                "disk().write(key, value): stores a value, which a crash may still undo",
                "disk().sync(): makes all writes so far survive a crash"},
        shows = "Compare a machine's ids before and after its crash",
        rules = {
            @Rule(value = "A restart repeats no id", mutant = "NotPersisted"),
            @Rule(value = "Only synced writes survive a crash", mutant = "NotSynced"),
            @Rule(value = "That holds even if the clock is set back", mutant = "RemembersInMemory"),
            @Rule(value = "Every request is answered immediately", mutant = "Refuses"),
            @Rule(value = "At most two syncs per start", mutant = "SyncsThrice"),
            @Rule(value = "At most one more sync for every ten ids", mutant = "SyncsEachTime")})
public final class UniqueIdsExercise implements Exercise {

    /** A long run is expensive: it is made only in runs of this size and length, one in thirty or fewer. */
    private static final int LONG_SIZE = 2, LONG_LENGTH = 10;
    /** Lives that end at the edge of a block are tried from this length on: a few dozen runs try each size of block. */
    private static final int BLOCKS_FROM = 12;
    private static final String GIVEN = "did a machine of yours give out an id";
    /** A constant is always ready, needs no disk and is the same in every run, but it is no id. */
    private static final String DIFFERENT = "did your machines give out two different ids";
    /** Enough for a generator that builds a long random id bit by bit. */
    private static final long STEPS_PER_ID = 500;

    @Override public long steps(Scope scope) {
        return Exercise.super.steps(scope) + STEPS_PER_ID * ManyIds.IDS;
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Two machines never give out the same id, although they never hear from each other", mutant = "Counts"),
            @Rule(value = "There may be thirty machines, n0 to n29", mutant = "LastLetter"),
            @Rule(value = "The parts of an id stay apart: n1 and 12 are not n11 and 2", mutant = "NoSeparator"),
            @Rule(value = "Two machines give out different ids after many crashes, too", mutant = "NameGluedToLife"),
            @Rule(value = "The ids of a thousand lives do not reach those of the next machine", mutant = "MillionEach")},
            hints = {
                "Take the repeated id apart. Which part should have differed between the two requests?",
                "Machines that cannot talk need separate sets of ids, and each must use its own ids only once.",
                "Join the whole of id().name() and your counters with separators, so that n1 and 12 differ from n11 and 2. Count up for "
                        + "every id."})
    @DisplayName("Two machines that cannot reach each other never give out the same id")
    void unique(Trials<Issuer> trials) {
        trials.ifNever(GIVEN).andOnce(trial -> apart(Issuing.of(trial, World.CROWD))).each(trial -> {
            once(trial, World.CALM);
            if (isLong(trial)) apart(Issuing.of(trial, World.LONG));
            if (trial.length() >= BLOCKS_FROM) apart(Issuing.of(trial, World.BLOCKS));
        });
    }

    private static void apart(Issuing issuing) {
        Issuing.Twice twice = issuing.twiceByTwo();
        if (twice == null) return;
        var found = broken("after-many-crashes-two", "After many crashes, two machines gave out the same id.",
                twice.first().node() + " gave out " + twice.id()
                + " after start number " + issuing.starts(twice.first()) + ", and " + twice.second().node()
                + " gave it out after start number " + issuing.starts(twice.second()) + ".").expected("another id", twice.id());
        throw new IdStory(issuing).repeated(found, twice);
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A machine that has crashed and restarted gives out none of its old ids", mutant = "NotPersisted"),
            @Rule(value = "Only what has been synced survives a crash", mutant = "NotSynced"),
            @Rule(value = "One life may give out 1,200 ids", mutant = "ThousandEach"),
            @Rule(value = "A machine may crash 1,000 times", mutant = "LifeInAByte"),
            @Rule(value = "Random ids need enough bits for all of a machine's lives", mutant = "ThirtyBits"),
            @Rule(value = "A machine may crash after any number of ids", mutant = "ReservesOneLate")},
            hints = {
                "Compare the machine's fields and disk at the two moments when it gave out this id.",
                "A crash resets the fields, and only synced data survives. Each life of a machine needs ids of its own.",
                "In start(), read life from disk(), add one, write it and sync. Build each id from the name, life and a counter, with "
                        + "separators."})
    @DisplayName("A machine that has crashed and restarted gives out none of its old ids")
    void restart(Trials<Issuer> trials) {
        trials.ifNever("did a machine of yours give out ids both before a crash and after it").andOnce(ManyIds::allDiffer).each(trial -> {
            var issuing = Issuing.of(trial, World.CRASHES);
            if (issuing.aliveAgain()) {
                trial.saw("ids before and after a crash");
                trial.acted();
            }
            judge(issuing);
            if (isLong(trial)) longLived(Issuing.of(trial, World.LONG));
            if (trial.length() >= BLOCKS_FROM) longLived(Issuing.of(trial, World.BLOCKS));
        });
    }

    private static boolean isLong(Trial<Issuer> trial) {
        return trial.size() == LONG_SIZE && trial.length() == LONG_LENGTH;
    }

    private static void longLived(Issuing issuing) {
        Issuing.Twice twice = issuing.twiceByOne();
        if (twice == null) return;
        int first = issuing.idsOfLife(twice.first()), second = issuing.idsOfLife(twice.second());
        var found = broken(first == second ? "two-lives-machine-gave-out" : "one-life-ran-into-ids-another",
                first == second ? "Two lives of a machine gave out the same ids." : "One life ran into the ids of another.",
                twice.second().node() + " gave out " + twice.id() + " at " + Times.text(twice.first().time()) + ", as id number " + first
                + " after start number " + issuing.starts(twice.first()) + ", and again at " + Times.text(twice.second().time())
                + ", as id number " + second + " after start number " + issuing.starts(twice.second()) + ".")
                .expected("another id", twice.id());
        throw new IdStory(issuing).repeated(found, twice);
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A clock that is set back makes no id come twice", mutant = "ResetsWhenOther"),
            @Rule(value = "Two requests can arrive at the same moment", mutant = "NewEpoch"),
            @Rule(value = "Any number of requests can arrive at the same moment", mutant = "TenBitSequence")},
            hints = {
                "Compare the two requests that got this id. What did the clock show, and what else goes into your id?",
                "A clock can show the same time for any number of requests, so it cannot make ids unique.",
                "Leave the clock out. Next to the machine's name, use a counter that grows in every nextId() and never wraps "
                        + "around."})
    @DisplayName("No id comes twice if a clock is set back, or if two requests arrive at the same moment")
    void clock(Trials<Issuer> trials) {
        trials.ifNever(GIVEN).each(trial -> {
            if (Issuing.of(trial, World.CLOCKS).sameMillisAgain()) trial.saw("a millisecond that comes twice");
            once(trial, World.CLOCKS);
            if (isLong(trial)) rewound(Issuing.of(trial, World.REWINDS));
        });
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "Not even a clock that is set back in combination with a crash does", mutant = "RemembersInMemory"),
            @Rule(value = "The clock can be set back to the time of any earlier start", mutant = "RemembersOneStart"),
            @Rule(value = "That start may have been hundreds of lives ago", mutant = "RemembersRecentStarts")},
            hints = {
                "What happened between the two uses of this id: a restart, a step of the clock, or both?",
                "After a restart, the clock may show any earlier time. Only the disk can tell two lives apart.",
                "Count the starts on disk(), and sync in start(). Use that number instead of a time, along with the name and a counter."})
    @DisplayName("A clock that is set back makes no id come twice, not even in combination with a crash")
    void together(Trials<Issuer> trials) {
        trials.ifNever(GIVEN).andOnce(trial -> once(trial, World.STARTS)).each(trial -> {
            once(trial, World.ALL);
            if (isLong(trial)) rewound(Issuing.of(trial, World.REWOUND_STARTS));
        });
    }

    private static void rewound(Issuing issuing) {
        Issuing.Twice twice = issuing.twiceByOne();
        if (twice == null) return;
        var found = broken("when-clock-showed-same", "When its clock showed the same time again, a machine repeated an id.",
                twice.second().node() + " gave out "
                + twice.id() + " at " + Times.text(twice.first().time()) + ", as id number " + issuing.idsOfLife(twice.first())
                + " after start number " + issuing.starts(twice.first()) + ", and again at " + Times.text(twice.second().time())
                + ", as id number " + issuing.idsOfLife(twice.second()) + " after start number " + issuing.starts(twice.second()) + ".")
                .expected("another id", twice.id());
        throw new IdStory(issuing).repeated(found, twice);
    }

    /** The expensive runs that are made in this trial. */
    private static List<Issuing> largeRuns(Trial<Issuer> trial) {
        List<World> worlds = isLong(trial) ? List.of(World.LONG, World.REWINDS, World.REWOUND_STARTS)
                : trial.length() >= BLOCKS_FROM ? List.of(World.BLOCKS) : List.of();
        return worlds.stream().map(world -> Issuing.of(trial, world)).toList();
    }

    @Order(5)
    @Property(kind = Kind.LIVENESS, points = 1, rules = {
            @Rule(value = "Every request is answered immediately, even if the clock has been set back", mutant = "Refuses"),
            @Rule(value = "That holds just after a restart, too", mutant = "WaitsAfterStart"),
            @Rule(value = "That holds for the 1,200th id of a life, too", mutant = "RunsOut")},
            hints = {
                "Follow the marked request through nextId(). Why does it return null?",
                "A machine must always have an id ready, whatever its clock shows and however many it has given out.",
                "Do all preparation in start(). Then nextId() only counts up and returns the name, life and counter, with no condition."})
    @DisplayName("Every request that reaches a machine is answered with an id immediately")
    void available(Trials<Issuer> trials) {
        trials.ifNever(DIFFERENT).each(trial -> {
            if (Issuing.of(trial, World.CLOCKS).hasDifferentIds()) trial.acted();
            available(Issuing.of(trial, World.CLOCKS));
            available(Issuing.of(trial, World.ALL));
            for (Issuing large : largeRuns(trial)) available(large);
        });
    }

    private static void available(Issuing issuing) {
        Event wish = issuing.unanswered();
        if (wish != null) throw new IdStory(issuing).refused(noId(wish), wish);
    }

    private static Violation noId(Event wish) {
        return broken("no-id-given", "No id was given.", wish.from() + " asked " + wish.node() + " for an id at " + Times.text(wish.time())
                + " and got none: nextId() returned null.").expected("an id", "none");
    }

    @Order(6)
    @Property(kind = Kind.BUDGET, points = 1, rules = {
            @Rule(value = "The disk is synced once more for every ten ids, not for each", mutant = "SyncsEachTime"),
            @Rule(value = "Nine ids per sync are too few", mutant = "BlocksOfNine"),
            @Rule(value = "The limit holds while the clock is behind, too", mutant = "SyncsWhileBehind"),
            @Rule(value = "The disk is synced at most twice per start", mutant = "SyncsThrice")},
            hints = {
                "Look at the syncs before the marked one. Which come from start(), and which from nextId()?",
                "The disk need not record every id. One sync can reserve all the ids of a life.",
                "Sync a new life number once, in start(). Count that life's ids in a field, without touching the disk."})
    @DisplayName("The disk is synced at most twice per start, and once more for every ten ids")
    void sparing(Trials<Issuer> trials) {
        trials.ifNever(DIFFERENT).each(trial -> {
            var issuing = Issuing.of(trial, World.CRASHES);
            if (issuing.hasDifferentIds()) trial.acted();
            trials.note("Last run with crashes only: " + Plural.of(issuing.trace().ofKind(distsys.trace.Kind.SYNC).size(), "sync")
                    + " for " + Plural.of(issuing.given().size(), "id") + ".");
            for (Issuing run : List.of(issuing, Issuing.of(trial, World.CLOCKS), Issuing.of(trial, World.ALL))) {
                Issuing.Waste waste = run.wasteful();
                if (waste != null) throw new IdStory(run).wasteful(tooOften(waste), waste);
            }
            // In a short life, the two syncs of the start hide a rate that is a little too high.
            for (Issuing large : largeRuns(trial)) {
                Issuing.Waste slow = large.wasteful();
                if (slow != null) throw new IdStory(large).wasteful(tooOften(slow), slow);
            }
        });
    }

    private static Violation tooOften(Issuing.Waste waste) {
        return broken("disk-synced-too-often", "The disk is synced too often.",
                "By " + Times.text(waste.sync().time()) + " " + waste.sync().node()
                + " had started " + Plural.of(waste.starts(), "time") + ", given out " + Plural.of(waste.ids(), "id")
                + ", and synced its disk " + Plural.of(waste.syncs(), "time") + ".")
                .expected("at most " + Plural.of(waste.allowed(), "sync"), waste.syncs());
    }

    @Order(7)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "The machine alone decides the id: no static fields", mutant = "StaticCounter"),
            @Rule(value = "No random numbers from elsewhere", mutant = "FromElsewhere")},
            hints = {
                "Compare the two ids. Where does the part that differs come from?",
                "A run can be repeated only if a node takes everything from its simulated machine.",
                "Remove static fields, UUID.randomUUID(), Math.random() and the system's clock. You need only id(), disk() and instance "
                        + "fields."})
    @DisplayName("The machine alone decides the ids: the same run, made again, gives the same ones")
    void repeatable(Trials<Issuer> trials) {
        trials.ifNever(DIFFERENT).each(trial -> {
            // A generator may draw a number only when its clock has been set back.
            World world = trial.length() % 2 == 0 ? World.ALL : World.CRASHES;
            var first = Issuing.of(trial, world);
            List<Event> given = first.given(), again = Issuing.again(trial, world).given();
            if (first.hasDifferentIds()) trial.acted();
            for (int i = 0; i < Math.min(given.size(), again.size()); i++) {
                String id = Issuing.id(given.get(i)), other = Issuing.id(again.get(i));
                if (id.equals(other)) continue;
                throw broken("same-run-gave-other-ids", "The same run gave other ids.", given.get(i).node() + " gave out " + id + " at "
                        + Times.text(given.get(i).time()) + ", and " + other + " when the same run was made again.")
                        .expected(id, other).upTo(first.trace(), given.get(i))
                        .because(given.get(i), "When the same run was made again, this step gave out another id.");
            }
        });
    }

    private static void once(Trial<Issuer> trial, World world) {
        var issuing = Issuing.of(trial, world);
        if (!issuing.given().isEmpty()) trial.acted();
        judge(issuing);
    }

    private static void judge(Issuing issuing) {
        Issuing.Twice twice = issuing.twice();
        if (twice != null) throw told(issuing, twice);
    }

    private static Violation told(Issuing issuing, Issuing.Twice twice) {
        String first = twice.first().node().name(), second = twice.second().node().name();
        var found = broken("id-given-out-twice", "An id was given out twice.",
                first + " gave out " + twice.id() + " at " + Times.text(twice.first().time())
                + ", and " + (first.equals(second) ? "again" : second + " gave it out")
                + " at " + Times.text(twice.second().time()) + ".").expected("another id", twice.id());
        return new IdStory(issuing).repeated(found, twice);
    }
}
