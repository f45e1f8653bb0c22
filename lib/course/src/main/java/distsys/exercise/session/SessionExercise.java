package distsys.exercise.session;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.session.Guarantee;
import distsys.algo.session.Need;
import distsys.algo.session.Session;
import distsys.exercise.session.Reads.Read;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trials;
import distsys.trace.Event;
import distsys.trace.Times;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * What a client must remember so that its reads keep the guarantees it asks for.
 *
 * <p>Terry and others, "Session guarantees for weakly consistent replicated data", 1994, §4 and §5: a vector for each server there, here
 * one number, for one server takes all writes.
 */
@Asks(id = "51-session", title = "51 · a session that remembers enough", type = Session.class, answer = "MySession",
        explanation = "Two numbers are enough: the last write, and the most that any response knew. If several servers took writes, it "
                + "would be two vectors, with a number for each of these servers.",
        visible = @Runs(seeds = 40, length = 20, nodes = 1), submission = @Runs(seeds = 400, length = 40, nodes = 1))
@Stage(id = "writes", title = "Read my writes", checks = "scorekeeper", seeds = 1, shows = "Each write rules out more servers",
        finishes = "writes",
        task = "Write `wrote`, and `need` for `READ_MY_WRITES`, `CONSISTENT_PREFIX` and `EVENTUAL`. Require no more than each needs.",
        calls = {"new Need(version, ms(0)): requires all writes up to that version", "Need.NOTHING: allows any server"},
        rules = {
            @Rule(value = "READ_MY_WRITES requires the version of the client's last write", mutant = "CountsWrites"),
            @Rule(value = "The session requires no more than the guarantee needs", mutant = "Greedy")})
@Stage(id = "reads", title = "Monotonic reads", checks = "reporter", seeds = 1, shows = "An older response lowers no requirement",
        task = "Write `read`, and add `MONOTONIC_READS` to `need`. Writes and weaker reads may come in between. The other guarantees "
                + "must require the same as before.",
        rules = {
            @Rule(value = "MONOTONIC_READS requires the highest version read", mutant = "LastAnswer"),
            @Rule(value = "A write does not erase what was read", mutant = "ForgetsReads"),
            @Rule(value = "A read does not erase what was written", mutant = "OnceSeen"),
            @Rule(value = "Reads and writes are remembered separately", mutant = "OneNumber"),
            @Rule(value = "Weak reads still require nothing", mutant = "NeverBack")})
@Stage(id = "times", title = "Fresh reads", checks = "umpire", seeds = 1, shows = "A tighter limit rules out more servers",
        task = "Add `BOUNDED_STALENESS` and `STRONG` to `need`. The limit on staleness is `oldest`, and may differ from read to read. "
                + "Other clients write too.",
        calls = {"new Need(0, since): requires all writes made until that time", "a.minus(b): subtracts durations"},
        rules = {
            @Rule(value = "A response is no older than the limit", mutant = "AgeAsTime"),
            @Rule(value = "Each read has its own limit", mutant = "FirstAge"),
            @Rule(value = "STRONG covers the writes of other clients", mutant = "KnowsAll")})
public final class SessionExercise implements Exercise {

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "With MONOTONIC_READS the server knows all that any earlier response knew", mutant = "LastAnswer"),
            @Rule(value = "That holds however many responses have come since", mutant = "RecentAnswers"),
            @Rule(value = "A read with a weaker guarantee, or a write, makes the session forget nothing", mutant = "ForgetsReads")},
            hints = {
                "Compare your Need with the versions of all earlier responses, not only the last one.",
                "MONOTONIC_READS must not go behind any earlier response. A weaker read in between may return an older version.",
                "In read(version), keep the maximum in seen, and never reset it. For MONOTONIC_READS, ask for that version, with ms(0) "
                        + "as the time."})
    @DisplayName("With MONOTONIC_READS no response knows less than an earlier one")
    void monotonic(Trials<Session> trials) {
        check(trials, Guarantee.MONOTONIC_READS, (_, read) -> read.seen(), _ -> "An earlier response had known");
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "With READ_MY_WRITES the server knows all that this client has written", mutant = "OnceSeen"),
            @Rule(value = "That holds however long ago it was written", mutant = "WriteExpires"),
            @Rule(value = "wrote(version) tells the number of the write", mutant = "CountsWrites")},
            hints = {
                "Compare your Need with the version in the last call of wrote(…).",
                "READ_MY_WRITES always needs this client's last write. Having seen it on one server says nothing about the next server.",
                "Store the argument of wrote(…) in written, and change it nowhere else. For READ_MY_WRITES, ask for that version, with "
                        + "ms(0) as the time."})
    @DisplayName("With READ_MY_WRITES a response knows all that this client has written")
    void writes(Trials<Session> trials) {
        check(trials, Guarantee.READ_MY_WRITES, (_, read) -> read.wrote(), _ -> "This client had written");
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "With BOUNDED_STALENESS a response is at most as old as it may be", mutant = "AgeAsTime"),
            @Rule(value = "An age of zero allows no staleness", mutant = "ZeroIsAnyAge"),
            @Rule(value = "How old that is may change from read to read", mutant = "FirstAge")},
            hints = {
                "Compare the since of your Need with now and oldest for this read.",
                "oldest is an age, but since is a point in time: the server must know everything that was written up to then.",
                "For BOUNDED_STALENESS, ask for version 0 and the time that lies oldest before now. Compute it for each read, even if "
                        + "oldest is zero."})
    @DisplayName("With BOUNDED_STALENESS a response is no older than allowed")
    void fresh(Trials<Session> trials) {
        check(trials, Guarantee.BOUNDED_STALENESS, (run, read) -> run.runs(read.asked().minus(read.oldest())),
                read -> "It may be " + Times.text(read.oldest()) + " old, and that long ago the first server had noted");
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules =
            @Rule(value = "With STRONG the server knows everything that has been written so far", mutant = "KnowsAll"),
            hints = {
                "Look at your Need for STRONG. Could a server meet it and still lack a recent write?",
                "STRONG covers other clients' writes too. The session cannot know their versions, but it can name a time.",
                "For STRONG, return a Need whose since is now. Version 0 is enough."})
    @DisplayName("With STRONG a response knows everything that was written before the read")
    void strong(Trials<Session> trials) {
        check(trials, Guarantee.STRONG, (run, read) -> run.runs(read.asked()), _ -> "By then the first server had noted");
    }

    private static void check(Trials<Session> trials, Guarantee guarantee, BiFunction<Reads, Read, Integer> least,
                              Function<Read, String> why) {
        trials.andOnce(trial -> LongSession.asksForEnough(trial, guarantee)).each(trial -> {
            var run = Reads.of(trial);
            for (Read read : run.all) {
                if (read.guarantee() != guarantee) continue;
                trial.saw(guarantee.name());
                int needed = least.apply(run, read);
                if (read.version() >= needed) continue;
                throw broken("response-knew-too-little", "A response knew too little.",
                        "At " + Times.text(read.asked()) + " the client read with " + guarantee
                        + ". Your session asked for " + words(read.need()) + ", and the response knew "
                        + (read.version() == 0 ? "no run" : "run " + read.version()) + ". " + why.apply(read) + " run " + needed + ".")
                        .expected("run " + needed + " or later", read.version() == 0 ? "no run" : "run " + read.version())
                        .upTo(run.trace, run.trace.lastBy(read.answered().toNanos()));
            }
            for (Read read : run.all) if (read.guarantee() == guarantee) enough(run, read);
        });
    }

    /** Asking for too little is wrong even if the server happened to know more. */
    private static void enough(Reads run, Read read) {
        if (!read.isTooLittle()) return;
        Need need = read.need(), least = read.least();
        throw broken("asks-too-little",
                "It asks for too little with " + read.guarantee() + ".", "At " + Times.text(read.asked()) + " the client read with "
                + read.guarantee() + ". Your session asked for " + words(need) + ", but a server that knows only that may miss a write: "
                + "it must know " + words(least) + ".").expected(words(least), words(need))
                .upTo(run.trace, run.trace.lastBy(read.answered().toNanos()));
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "The session asks for no more than the guarantee needs", mutant = "Greedy"),
            @Rule(value = "MONOTONIC_READS is only about reads, and READ_MY_WRITES only about writes", mutant = "OneNumber"),
            @Rule(value = "With CONSISTENT_PREFIX and EVENTUAL any server will do", mutant = "NeverBack")},
            hints = {
                "Look at both parts of your Need, version and since. Which of them does the guarantee in the report require?",
                "Each guarantee needs a version, a time or nothing. Asking for more rules out servers that could have answered.",
                "Use only seen for MONOTONIC_READS, written for READ_MY_WRITES, now for STRONG, and now minus oldest for "
                        + "BOUNDED_STALENESS. The other part is 0 or ms(0). Otherwise return Need.NOTHING."})
    @DisplayName("The session asks for no more than the guarantee needs")
    void modest(Trials<Session> trials) {
        trials.ifNever("did your session require anything").andOnce(LongSession::isModest).each(trial -> {
            var run = Reads.of(trial);
            for (Read read : run.all) {
                Event asked = run.trace.lastBy(read.asked().toNanos());
                if (read.need() == null) {
                    throw broken("no-need", "No need.", "Your session returned null for " + read.guarantee()
                            + ". Need.NOTHING says that any server will do.").upTo(run.trace, asked);
                }
                if (read.need().since() == null) {
                    throw broken("no-time", "No time.", "For " + read.guarantee() + " your session returned a Need whose since is null. "
                            + "A since of ms(0) makes no demand about time.").upTo(run.trace, asked);
                }
                if (!read.need().equals(Need.NOTHING)) trial.acted();
                if (!read.isTooMuch()) continue;
                throw broken("asks-too-much", "It asks for too much with " + read.guarantee() + ".", "At " + Times.text(read.asked())
                        + " the client read with " + read.guarantee()
                        + (read.guarantee() == Guarantee.BOUNDED_STALENESS ? ", which allowed an age of " + Times.text(read.oldest()) : "")
                        + ". Your session asked for " + words(read.need()) + ". " + read.past())
                        .expected(words(read.most()), words(read.need()))
                        .upTo(run.trace, run.trace.lastBy(read.answered().toNanos()));
            }
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Compare what `need` returned with the last call of `wrote`. Does this guarantee depend on that write?",
            "READ_MY_WRITES requires the version of the client's last write, and no time. A prefix or an eventual read requires nothing.",
            "Store the version in `wrote`. Return new Need(written, ms(0)) for READ_MY_WRITES, and Need.NOTHING for the two weak reads."})
    @DisplayName("The scorekeeper sees his own writes, and weak reads may go anywhere")
    void scorekeeper(Trials<Session> trials) {
        trials.each(trial -> new ShortSession(trial).ask(Guarantee.READ_MY_WRITES)
                .wrote(2).ask(Guarantee.READ_MY_WRITES).wrote(5).ask(Guarantee.READ_MY_WRITES)
                .ask(Guarantee.CONSISTENT_PREFIX).ask(Guarantee.EVENTUAL).ask(Guarantee.READ_MY_WRITES));
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Follow your fields through the calls of `read` and `wrote`. Which of those calls matter for this guarantee?",
            "MONOTONIC_READS depends only on the highest version read, READ_MY_WRITES only on the last write, and weak reads on neither.",
            "Let `read` keep the maximum in seen, and let `wrote` change only written. Require seen for MONOTONIC_READS alone."})
    @DisplayName("The reporter's score never goes backwards")
    void reporter(Trials<Session> trials) {
        trials.each(trial -> new ShortSession(trial).wrote(2).read(4).ask(Guarantee.MONOTONIC_READS)
                .ask(Guarantee.READ_MY_WRITES).ask(Guarantee.CONSISTENT_PREFIX).ask(Guarantee.EVENTUAL)
                .read(3).ask(Guarantee.MONOTONIC_READS).wrote(7).ask(Guarantee.MONOTONIC_READS));
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Compare the time that `need` returned with the now and oldest of that call.",
            "The session cannot know the versions of other clients' writes, so it must name a point in time. oldest is an age, not a time.",
            "Require version 0, with now for STRONG and now.minus(oldest) for BOUNDED_STALENESS. Don't round, even if oldest is zero."})
    @DisplayName("The sportswriter and the umpire get scores that are fresh enough")
    void umpire(Trials<Session> trials) {
        trials.each(trial -> new ShortSession(trial).read(3).ask(Guarantee.BOUNDED_STALENESS, Duration.ofSeconds(8))
                .ask(Guarantee.BOUNDED_STALENESS, Duration.ofMillis(1_500)).ask(Guarantee.BOUNDED_STALENESS, Duration.ZERO)
                .ask(Guarantee.STRONG));
    }

    /** Everything that was written before the start is nothing. */
    private static boolean hasNoTime(Need need) {
        return need.since() == null || need.since().compareTo(Duration.ZERO) <= 0;
    }

    private static String words(Need need) {
        if (need == null || need.version() <= 0 && hasNoTime(need)) return "nothing";
        String time = "everything written up to " + (hasNoTime(need) ? "" : Times.text(need.since()));
        return need.version() <= 0 ? time : "run " + need.version() + (hasNoTime(need) ? "" : " and " + time);
    }
}
