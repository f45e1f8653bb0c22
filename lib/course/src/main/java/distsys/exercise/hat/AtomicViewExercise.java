package distsys.exercise.hat;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.hat.AtomicServer;
import distsys.algo.hat.PageReader.Seen;
import distsys.algo.hat.Write;
import distsys.exercise.hat.Pages.Held;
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
import distsys.trace.Event;
import distsys.trace.Times;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Show transactions whole, at servers that ask nobody before they answer.
 *
 * <p>Bailis et al., "Highly available transactions", 2013, §5.1.2.
 */
@Asks(id = "53-atomic-view", title = "53 · transactions that are seen whole", type = AtomicServer.class, answer = "MyServer",
        explanation = "No write is shown before every server has its whole transaction. So a reader that has seen one part can get the "
                + "rest from any server, without waiting. The price is age: while one server is cut off, readers see nothing new, "
                + "and writers do not see their own writes. One question is left open: a server that never comes back has to be "
                + "struck off the list, and that takes agreement.",
        visible = @Runs(seeds = 60, length = 6, nodes = {2, 3}), submission = @Runs(seeds = 400, length = 10, nodes = {2, 3, 4}))
@Stage(id = "hide", title = "Hide", in = AtomicViewStages.class, seeds = 1, checks = "hides",
        shows = "Both servers answer with nothing until the transfer is everywhere",
        task = "Write `arrived`, `complete` and `read`. Report a transaction when all its writes are here. Show them once every server "
                + "has reported. Answer each read immediately, with `null` if the key shows nothing.",
        calls = {"write.transaction(), write.key(), write.keys(): its number, its key, and all keys of its transaction",
                "tellAll(transaction): calls complete on every server, including this one",
                "servers(): all servers, including this one",
                "answer(reader, key, write): answers a read"},
        rules = {@Rule(value = "A server reports only when it has all writes", mutant = "NoSiblings"),
                @Rule(value = "Having them is not enough to show them", mutant = "WholeHere"),
                @Rule(value = "Every server must have reported", mutant = "AllButOne"),
                @Rule(value = "Then the writes are shown", mutant = "OneTooMany"),
                @Rule(value = "Each read is answered immediately", mutant = "Locks"),
                @Rule(value = "A key that shows nothing is answered with null", mutant = "SilentIfEmpty")})
@Stage(id = "at-least", title = "The reader's number", in = AtomicViewStages.class, seeds = 1, checks = "unhides",
        shows = "n1 has no report from n0, but gives the reader Bob's new balance",
        task = "Use `atLeast` in `read`. If it is positive and the key shows nothing that new, answer with the hidden write of exactly "
                + "that transaction. Still answer once, and immediately.",
        rules = {@Rule(value = "The reader gets the hidden write", mutant = "IgnoresAtLeast"),
                @Rule(value = "It is of exactly that transaction", mutant = "Newest"),
                @Rule(value = "A read is answered once", mutant = "AnswersTwice"),
                @Rule(value = "It is answered immediately", mutant = "Waits")})
@Stage(id = "many", title = "Many transactions", in = AtomicViewStages.class, checks = {"highestWins", "whole", "answers", "shows"},
        shows = "Transaction 1 arrives last: it wins on Ann, and loses on Bob",
        task = "Transactions become complete in any order, and numbers may be skipped. In `complete`, let the higher number win, for "
                + "each key separately. A report may arrive before any write of its transaction.",
        rules = {@Rule(value = "The higher number wins", mutant = "LastToCome"),
                @Rule(value = "Each key is compared separately", mutant = "AllOrNothing"),
                @Rule(value = "Numbers may be skipped", mutant = "InSequence"),
                @Rule(value = "A report may arrive before the writes", mutant = "ForgetsEarly")})
public final class AtomicViewExercise implements Exercise {

    @Override public Search<?, ?> search() {
        return Search.of(Pages::searched).steps(80_000).checking("whole", AtomicViewExercise::seenWhole)
                .checking("answers", AtomicViewExercise::answeredOnce).checking("shows", AtomicViewExercise::showsLatest);
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "A transaction is shown only when every server has all of it", mutant = "WholeHere"),
            @Rule(value = "tellAll says that all writes of a transaction are here, not only one", mutant = "NoSiblings"),
            @Rule(value = "You are also told about your own calls of tellAll", mutant = "AllButOne"),
            @Rule(value = "There can be any number of servers", mutant = "CountsInBits"),
            @Rule(value = "A server can be out of reach for any length of time", mutant = "WaitsAMinute"),
            @Rule(value = "A reader who has seen a transaction gets its write of this key, or a later one", mutant = "IgnoresAtLeast")},
            hints = {
                "Look at the marked read's atLeast. Did this server hold that transaction's write, and what did it answer?",
                "Show a transaction only when every server has all of it. A reader who has seen it elsewhere must get it here, shown or "
                        + "not.",
                "Call tellAll when all of write.keys() are here. Show the writes once all servers(), including this one, have said so. "
                        + "If shown has nothing as new as a positive atLeast, answer from here."})
    @DisplayName("A reader who has seen one write of a transaction sees the others, too")
    void whole(Trials<AtomicServer> trials) {
        each(trials.ifNever("did a reader see a transaction of several keys"), AtomicViewExercise::seenWhole);
    }

    private static void seenWhole(Trial<AtomicServer> trial, Pages pages) {
        if (pages.cut) trial.saw("a cut");
        for (Seen s : pages.seen) {
            if (s.write() != null && (!s.write().key().equals(s.key()) || !pages.isReal(s.write()))) {
                throw broken("never-written", "This was never written.",
                        s.server() + " was asked for " + s.key() + " at " + Times.text(s.asked())
                        + ", and answered " + s.write() + "." + pages.setting).upTo(pages.trace, pages.event(s));
            }
            if (s.because() == null || s.answered() == null) continue;
            trial.acted();
            if (!s.isTorn()) continue;
            Write known = s.because();
            String got = s.write() == null ? "nothing" : "the write of transaction " + s.write().transaction();
            var torn = broken("half-transaction-seen", "Half of a transaction was seen.",
                    "Transaction " + known.transaction() + " wrote "
                    + keys(known) + ". A reader had seen its write of " + known.key() + ". At "
                    + Times.text(s.asked()) + " it asked " + s.server() + " for " + s.key() + ", and got " + got + "."
                    + pages.setting)
                    .expected("the write of transaction " + known.transaction() + ", or a later one", got)
                    .upTo(pages.trace, pages.event(s));
            Seen first = pages.seen.stream().filter(other -> other.reader().equals(s.reader()) && known.equals(other.write()))
                    .findFirst().orElse(s);
            throw Pages.withArrivals(torn.because(pages.event(first), ""), pages.event(s), s.server(), t -> t == known.transaction());
        }
    }

    @Order(2)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "Every read is answered before read(…) returns", mutant = "Waits"),
            @Rule(value = "That is so even while some servers cannot reach each other", mutant = "Locks"),
            @Rule(value = "A read is answered only once", mutant = "AnswersTwice"),
            @Rule(value = "A key that holds nothing yet is answered with null", mutant = "SilentIfEmpty")},
            hints = {
                "Follow the marked read through read(…). How often does that path call answer(…)?",
                "A read never waits: whatever a reader has seen elsewhere must already be stored on this server.",
                "Choose the write from shown, or from here if atLeast asks for a newer one, or null if there is none. Then call "
                        + "answer(…) once, on every path."})
    @DisplayName("Every read is answered once before read(…) returns, even if the server is cut off from the others")
    void answers(Trials<AtomicServer> trials) {
        each(trials, (_, pages) -> answeredOnce(pages));
    }

    private static void answeredOnce(Pages pages) {
        var wrong = pages.notAnsweredOnce();
        if (wrong == null) return;
        Event read = wrong.read();
        var asked = read.message();
        String headline = wrong.times() == 0 ? "A read was not answered." : "A read was answered more than once.";
        throw broken("not-answered-once", headline,
                read.node() + " was asked for " + asked.text("key") + " at " + Times.text(read.time())
                + (asked.number("atLeast") == 0 ? "" : ", of transaction " + asked.number("atLeast") + " or a later one")
                + ". read(…) has to call answer(…) once before it returns, with what is here." + pages.setting)
                .upTo(pages.trace, read);
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "Messages overtake each other: another server may have a transaction before its writes come here",
                    mutant = "ForgetsEarly"),
            @Rule(value = "Of two writes of a key, the one with the larger transaction number is the later one", mutant = "LastToCome"),
            @Rule(value = "A transaction can write any number of keys", mutant = "ComparesBoxes"),
            @Rule(value = "Any number of transactions can be incomplete at the same time", mutant = "KeepsAHundred"),
            @Rule(value = "There may be several hundred of them", mutant = "Keeps256"),
            @Rule(value = "A store may have only one server", mutant = "NeedsAnother"),
            @Rule(value = "Eventually every server shows the latest write of each key", mutant = "AllOrNothing")},
            hints = {
                "Find the latest transaction of this key. Did every server announce it, and what did this one do then?",
                "Writes and announcements arrive in any order. The larger transaction number wins, not the later arrival.",
                "Call tellAll for each whole transaction. Record every complete(…), even before its writes arrive. When all servers() "
                        + "have reported, put each write in shown unless a later one is there."})
    @DisplayName("Eventually every server shows the latest write of each key")
    void shows(Trials<AtomicServer> trials) {
        each(trials, (_, pages) -> showsLatest(pages));
    }

    private static void showsLatest(Pages pages) {
        for (Held h : pages.held) {
            int latest = pages.last.getOrDefault(h.key(), 0), shown = h.write() == null ? 0 : h.write().transaction();
            if (shown == latest) continue;
            String got = shown == 0 ? "nothing" : "the write of transaction " + shown;
            var stale = broken("latest-write-not-shown", "The latest write is not shown.",
                    "All messages had arrived, and " + h.server() + " still showed " + got
                    + " for " + h.key() + "." + pages.setting)
                    .expected(latest == 0 ? "nothing" : "the write of transaction " + latest, got).in(pages.trace);
            Event answer = pages.trace.events().reversed().stream().filter(e -> h.server().equals(e.node())
                    && e.type().equals("Holds") && h.key().equals(e.message().text("key"))).findFirst().orElse(null);
            if (answer != null) stale = stale.because(answer, "");
            throw Pages.withArrivals(stale, pages.trace.events().getLast(), h.server(), t -> t == latest);
        }
        if (pages.held.size() == pages.due) return;
        throw broken("server-not-answer", "A server does not answer.", "When all messages had arrived, " + pages.held.size() + " of "
                + pages.due + " reads were answered." + pages.setting).in(pages.trace);
    }

    private static void each(Trials<AtomicServer> trials, BiConsumer<Trial<AtomicServer>, Pages> judge) {
        trials.andOnce(trial -> Outage.ALL.forEach(outage -> judge.accept(trial, outage.run(trial))))
                .each(trial -> judge.accept(trial, Pages.of(trial)));
    }

    private static String keys(Write write) {
        return write.keys().size() > 10 ? write.keys().size() + " keys" : String.join(", ", write.keys());
    }
}
