package distsys.exercise.fallacies;

import static distsys.judge.grade.Violation.broken;

import distsys.exercise.fallacies.Reporting.Entry;
import distsys.exercise.fallacies.Reporting.World;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Search;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Plural;
import distsys.trace.Times;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write a client that none of the eight fallacies harms.
 *
 * <p>What is asked of a client whose network is none of the things that the eight fallacies say.
 */
@Asks(id = "12-till", title = "12 · the till that survives all eight", type = Node.class, constructor = {String.class, List.class},
        answer = "Till",
        explanation = "Four habits make it work: number your requests, so that repeating them is harmless; set an alarm with every "
                + "request; trust the seal, not the sender; and rely on an address, a version or a limit only until it fails. "
                + "Still open: an office that crashes, and a forger who writes in the name of the registry.",
        visible = @Runs(seeds = 40, length = 6, nodes = {1, 2, 3}), submission = @Runs(seeds = 390, length = 12, nodes = {1, 2, 3, 5}))
@Stage(id = "batches", title = "Batches", in = TillStages.class, seeds = 2, checks = "batched",
        shows = "The till, n6, reports five sales in two messages",
        task = "Write `report` and the case `Booked`. Ask the registry only once, and send as few messages as `most` "
                + "allows. Reset the alarm with each request. When all sales are booked, cancel it and stop.",
        calls = {"send(gate, new Book(version, sales)): reports a list of new Sale(number, amount)",
                "letter.numbers(): the sales that are booked", "cancel(new Alarm()): stops the alarm"},
        rules = {@Rule(value = "A message holds no more than the limit", mutant = "NoLimit"),
                @Rule(value = "Messages are full", mutant = "Chatty"),
                @Rule(value = "The registry is asked once", mutant = "AsksEachTime"),
                @Rule(value = "Each request resets the alarm", mutant = "OneAlarm"),
                @Rule(value = "The till stops at the end", mutant = "NeverSilent")})
@Stage(id = "forgeries", title = "Forgeries", in = TillStages.class, seeds = 2, checks = "sealed",
        shows = "The till, n6, is not fooled by the forger, n5",
        task = "Some `Booked` messages are now forged. Ignore any that is not sealed with your `secret`.",
        calls = "letter.isSealedWith(secret): whether the office wrote it",
        rules = {@Rule(value = "A forged letter does not count", mutant = "BelievesAll")})
@Stage(id = "silence", title = "Silence", in = TillStages.class, seeds = 2, checks = {"retried", "notFooled"},
        finishes = "onceAndRight",
        shows = "The gate n2 disappears, and the till finds n3",
        task = "Messages may be lost, duplicated or late, and the gate may be replaced. Write the case `Alarm`. Keep "
                + "trying until each sale is booked under its own number. Then stay silent, even if late replies arrive.",
        rules = {@Rule(value = "The till tries again", mutant = "UnboundedTimeout"),
                @Rule(value = "It does not give up", mutant = "GivesUp"),
                @Rule(value = "It finds the new gate", mutant = "CachesAddress"),
                @Rule(value = "It obeys the new limit", mutant = "FirstLimit"),
                @Rule(value = "A sale keeps its number", mutant = "NewNumbers"),
                @Rule(value = "A late letter counts only for the sales that it names", mutant = "NumbersNotRead"),
                @Rule(value = "A late reply does not wake the till", mutant = "ReportsNothing")})
@Stage(id = "versions", title = "Versions", in = TillStages.class, seeds = 2, checks = {"translated", "onceAndRight", "allBooked"},
        shows = "The gate asks for version 2, and gets cents",
        task = "Write the case `Speak`: resend in the version that the gate wants, without asking the registry again. "
                + "Version 1 counts euros, and version 2 cents. Amounts go up to 40 million euros.",
        rules = {@Rule(value = "The till changes its version", mutant = "VersionIgnored"),
                @Rule(value = "It can go back to an older one", mutant = "OnlyUp"),
                @Rule(value = "Version 2 counts cents", mutant = "VersionInNameOnly"),
                @Rule(value = "Large amounts do not overflow", mutant = "IntCents"),
                @Rule(value = "The registry is not asked again", mutant = "WaitsAfterRefusal")})
public final class TillExercise implements Exercise {

    private static final String BOOKED = "did a sale of a till of yours reach the books";

    /** A till may look at each of a thousand open sales for each message. */
    @Override public long steps(Scope scope) {
        return 2 * Exercise.super.steps(scope);
    }

    @Override public Search<?, ?> search() {
        return Search.<Node<?>, Reporting>of(trial -> Reporting.of(trial, World.SEARCHED)).steps(80_000)
                .checking("onceAndRight", TillExercise::rightAmounts).checking("notFooled", TillExercise::notTooEarly)
                .checking("allBooked", TillExercise::finished);
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "Each sale is booked at most once: it keeps its number", mutant = "NewNumbers"),
            @Rule(value = "In version 1 an amount is in whole euros, in version 2 in cents", mutant = "VersionInNameOnly"),
            @Rule(value = "Amounts go up to 40 million euros", mutant = "IntCents"),
            @Rule(value = "That includes exactly 40 million", mutant = "BelowTheLimit")},
            hints = {
                "Find the Book message behind the marked booking. Check its version, and the sale's number and amount.",
                "A sale keeps its number in every retry. Version 1 counts in euros, version 2 in cents.",
                "Build each Sale from open when you send it, with the key as its number. In version 2, multiply by 100 as a long: cents "
                        + "can overflow an int."})
    @DisplayName("Each sale is booked at most once, and with the right amount")
    void onceAndRight(Trials<Node<?>> trials) {
        trials.ifNever(BOOKED).andOnce(trial -> {
            for (int version = 1; version <= 2; version++) rightAmounts(Scripts.busy(trial, version));
            rightAmounts(Scripts.restless(trial));
        }).each(trial -> {
            var run = Reporting.of(trial, World.MOVING);
            if (run.lost("Booked")) trial.saw("a lost answer");
            if (run.refused()) trial.saw("a version refused");
            if (run.large()) trial.saw("a large amount");
            if (!run.entries().isEmpty()) trial.acted();
            rightAmounts(run);
        });
    }

    static void rightAmounts(Reporting run) {
        for (Entry e : run.entries()) {
            List<Integer> sales = run.sales(e.till());
            if (e.number() < 1 || e.number() > sales.size()) {
                throw broken("sale-booked-never-made", "A sale is booked that was never made.",
                        e.till() + " made " + Plural.of(sales.size(), "sale") + "; at "
                        + Times.text(e.event().time()) + " the office books its sale number " + e.number() + ".")
                        .expected("numbers 1 to " + sales.size(), e.number()).upTo(run.trace(), e.event());
            }
            long right = 100L * sales.get(e.number() - 1);
            if (e.cents() == right) continue;
            throw broken("wrong-amount-booked", "A wrong amount is booked.",
                    "Sale " + e.number() + " of " + e.till() + " was " + euros(right) + "; at "
                    + Times.text(e.event().time())
                    + " the office books " + euros(e.cents()) + ".").expected(euros(right), euros(e.cents()))
                    .upTo(run.trace(), e.event());
        }
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A forged letter does not count", mutant = "BelievesAll"),
            @Rule(value = "That also holds if it names just the sales that the till has sent", mutant = "BelievesTheAwaited"),
            @Rule(value = "Only the sales whose numbers are in the letter are in the books", mutant = "NumbersNotRead"),
            @Rule(value = "A letter can be delayed until the limit has changed", mutant = "CountsOff")},
            hints = {
                "Look at the last thing that the till received. Is the unbooked sale still in open, and is an alarm set?",
                "A sale is booked only when a sealed letter names its number. Until then the till must keep trying.",
                "Ignore a Booked unless isSealedWith(secret). Remove just its numbers() from open. While sales remain, report them and "
                        + "keep an Alarm set that retries."})
    @DisplayName("No till falls silent before all its sales are booked, whatever letters it gets")
    void notFooled(Trials<Node<?>> trials) {
        trials.ifNever("did a till of yours send anything").andOnce(trial -> {
            notTooEarly(Reporting.of(trial, World.OVERTAKEN));
            notTooEarly(Scripts.mimicked(trial));
        }).each(trial -> {
            var run = Reporting.of(trial, World.FORGED);
            if (run.tills().stream().anyMatch(till -> run.sentBy(till) > 0)) trial.acted();
            if (run.forgedInTime()) trial.saw("a forged letter in time");
            notTooEarly(run);
        });
    }

    static void notTooEarly(Reporting run) {
        if (!run.hadTime()) return;
        // A till that asks without end is another property's business; but one that is silent books nothing, whatever else goes on.
        run.missing().forEach((till, sale) -> {
            Event last = run.last(till);
            if (last == null) return;
            throw broken("till-stopped-too-early", "A till stopped too early.",
                    till + " sends nothing after " + Times.text(last.time()) + ", and its sale "
                    + sale + " is not booked.").expected("every sale booked", "sale " + sale + " missing").upTo(run.trace(), last);
        });
        if (!run.isQuiet() || run.missing().isEmpty()) return;
        var first = run.missing().entrySet().iterator().next();
        throw TillStory.unbooked(run, broken("till-stopped-too-early", "A till stopped too early.",
                "No message is in flight, no alarm is set, and sale " + first.getValue() + " of " + first.getKey() + " is not booked.")
                .expected("every sale booked", "sale " + first.getValue() + " missing").in(run.trace()));
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "Messages are lost: a till tries again", mutant = "UnboundedTimeout"),
            @Rule(value = "It does not give up before every sale is booked", mutant = "GivesUp"),
            @Rule(value = "That holds however long it hears nothing", mutant = "GivesUpLater"),
            @Rule(value = "That includes an outage of several minutes", mutant = "FiveMinutes"),
            @Rule(value = "The gate can disappear any number of times", mutant = "TenGates"),
            @Rule(value = "The next gate has a different address", mutant = "CachesAddress"),
            @Rule(value = "The next gate has a different limit", mutant = "FirstLimit"),
            @Rule(value = "The next gate has a different version", mutant = "VersionIgnored"),
            @Rule(value = "That version can be an older one", mutant = "OnlyUp"),
            @Rule(value = "The secret is the one that the till was given", mutant = "OneSecret"),
            @Rule(value = "When every sale is booked, the till is silent", mutant = "NeverSilent")},
            hints = {
                "Look at the till's last requests. What came back, and what did the till do next?",
                "Silence can mean a lost message or a new gate, with another limit and version. Retry until all is booked, and then "
                        + "stop.",
                "Set an Alarm with every request, and ask() again when it fires. Use the latest gate, most and version in report(). "
                        + "Remove booked sales; when open is empty, cancel the alarm and send nothing."})
    @DisplayName("Eventually every sale is booked and every till is silent, whatever is lost, duplicated or moved")
    void allBooked(Trials<Node<?>> trials) {
        trials.andOnce(trial -> {
            var outage = Reporting.of(trial, World.OUTAGE);
            finished(outage);
            finished(Scripts.longOutage(trial, outage));
            finished(Scripts.busy(trial, 2));
            finished(Scripts.restless(trial));
        }).each(trial -> {
            var run = Reporting.of(trial, World.MOVING);
            if (run.moved(2)) trial.saw("a move in time");
            if (run.moved(3)) trial.saw("a second move in time");
            finished(run);
        });
    }

    static void finished(Reporting run) {
        if (!run.hadTime()) return;
        var missing = run.missing();
        if (run.isQuiet() && missing.isEmpty()) return;
        if (missing.isEmpty()) {
            throw endless(run, "till-never-falls-silent", "A till never falls silent.",
                    String.format(Locale.ROOT, "All sales are booked, and after %,d events a till still sends messages or sets alarms.",
                    run.trace().total()));
        }
        var first = missing.entrySet().iterator().next();
        String sale = "sale " + first.getValue() + " of " + first.getKey();
        if (run.isQuiet()) {
            throw TillStory.unbooked(run, broken("till-waits-forever", "A till waits forever.",
                    "No message is in flight, no alarm is set, and " + sale + " is not booked.")
                    .expected("every sale booked", sale + " missing").in(run.trace()));
        }
        throw endless(run, "till-tries-and-never-succeeds", "A till tries and never succeeds.",
                String.format(Locale.ROOT, "After %,d events %s is still not booked.", run.trace().total(), sale))
                .expected("every sale booked", sale + " missing");
    }

    /** A run without end is shown up to some alarms after the last thing that came of it. */
    private static Violation endless(Reporting run, String id, String headline, String detail) {
        Event seen = run.inVain();
        return seen == null ? broken(id, headline, detail).in(run.trace())
                : broken(id, headline, detail + " This is how it begins, up to " + Times.text(seen.time()) + ".")
                .upTo(run.trace(), seen);
    }

    @Order(4)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "On a calm network a till sends one question", mutant = "AsksEachTime"),
            @Rule(value = "That also holds if the gate wants another version", mutant = "WaitsAfterRefusal"),
            @Rule(value = "It sends as few messages as can hold its sales", mutant = "Chatty"),
            @Rule(value = "That holds however many a message can hold", mutant = "SmallMessages"),
            @Rule(value = "An answer takes up to 30 ms", mutant = "Impatient")},
            hints = {
                "Count the till's Where and Book messages. Which are repeats, and which are not full?",
                "On a calm network, ask for the gate once and fill each message. An answer can take 30 ms.",
                "Fill each Book up to the limit in most. After Speak, or a Booked with news, call report() rather than ask(). Set the "
                        + "alarm well above 30 ms, and cancel it at the end."})
    @DisplayName("On a calm network a till sends one question, and as few messages as can hold its sales")
    void fewMessages(Trials<Node<?>> trials) {
        trials.ifNever(BOOKED).andOnce(trial -> {
            frugal(Scripts.busy(trial, 1));
            frugal(Scripts.narrow(trial));
        }).each(trial -> {
            var run = Reporting.of(trial, World.CALM);
            if (!run.entries().isEmpty()) trial.acted();        // the given code already asks the registry
            NodeId till = run.tills().getFirst();
            trials.note("Last run: " + till + " sent " + Plural.of(run.sentBy(till), "message") + "; the limit is "
                    + run.fewest(till) + ".");
            frugal(run);
        });
    }

    static void frugal(Reporting run) {
        for (NodeId till : run.tills()) {
            if (run.sentBy(till) <= run.fewest(till)) continue;
            throw TillStory.wasteful(run, till, broken("too-many-messages", "Too many messages.",
                    till + " sent " + run.sentBy(till) + " messages for "
                    + Plural.of(run.sales(till).size(), "sale") + "."
                    + (run.refused() ? " The gate wanted version " + run.version() + "." : ""))
                    .expected("at most " + run.fewest(till), run.sentBy(till)).in(run.trace()));
        }
    }

    private static String euros(long cents) {
        return String.format(Locale.ROOT, "%s%,d.%02d euros", cents < 0 ? "-" : "", Math.abs(cents / 100), Math.abs(cents % 100));
    }
}
