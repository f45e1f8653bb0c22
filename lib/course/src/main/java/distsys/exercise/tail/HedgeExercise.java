package distsys.exercise.tail;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.tail.FrontEnd;
import distsys.exercise.tail.Rush.Course;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Times;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Ask a second server for what the first has not answered in time, and cancel the slower request.
 *
 * <p>Dean and Barroso, "The Tail at Scale", 2013: "Hedged requests".
 */
@Asks(id = "19-hedge", title = "19 · the front end that hedges", type = FrontEnd.class, answer = "MyFrontEnd",
        explanation = "Waiting first is what makes it cheap: only the slowest few requests are sent twice. Cancelling the loser is "
                + "what keeps it cheap: otherwise a server would work on a request that has its answer. What is left open: how "
                + "long to wait. The paper takes the time within which 95 of 100 requests are answered, so about 5% are sent twice.",
        visible = @Runs(seeds = 32, length = 6, nodes = {2, 3, 5}), submission = @Runs(seeds = 400, length = 10, nodes = {2, 3, 5, 8}))
public final class HedgeExercise implements Exercise {

    private static final String ASKED = "did your front end send a request to a server";

    private static void onEachRush(Trials<FrontEnd> trials, BiConsumer<Trial<FrontEnd>, Rush> property) {
        trials.andOnce(trial -> property.accept(trial, Rush.stalled(trial, Rush.HUNDREDS)))
                .each(trial -> property.accept(trial, Rush.of(trial)));
    }

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "Each request is sent to request.first()", mutant = "Balances"),
            @Rule(value = "The first answer finishes the request, whichever server it comes from", mutant = "ForgetsTheFirst"),
            @Rule(value = "finish(request) is called once", mutant = "Both"),
            @Rule(value = "That is so however many requests lie between the two answers", mutant = "RemembersAThousand"),
            @Rule(value = "A request stays open however long it takes", mutant = "GivesUp")},
            hints = {
                "Follow the request in the report. When was it sent, when did each Answer arrive, and when did you call finish(…)?",
                "A request goes to its first server immediately. The first Answer from either server finishes it, and a second one is "
                        + "ignored.",
                "In ask(…), add the id to open and send to request.first(). On an Answer, remove the id from open, and call "
                        + "finish(request) only if it was there."})
    @DisplayName("Each request goes to its first server immediately, and the first answer finishes it, once")
    void answers(Trials<FrontEnd> trials) {
        // These two runs are too dear for every property. An answer that forgets a request fails this one first.
        trials.ifNever(ASKED).andOnce(trial -> {
            answered(trial, Rush.stalled(trial, Rush.THOUSAND));
            answered(trial, Rush.straggling(trial));
        }).each(trial -> answered(trial, Rush.of(trial)));
    }

    private static void answered(Trial<FrontEnd> trial, Rush rush) {
        for (Course c : rush.courses()) {
            if (c.to(c.first()) != null) trial.acted();
            if (c.answers().size() > 1) trial.saw("two answers");
            setsOff(rush, c);
            ends(rush, c);
        }
    }

    private static void setsOff(Rush rush, Course c) {
        Event sent = c.to(c.first());
        if (sent != null && sent.time() == c.at()) return;
        String when = sent == null ? "never asked." : "asked at " + Times.text(sent.time()) + ".";
        throw broken("request-not-sent-immediately", "A request was not sent immediately.",
                "The application made " + c.name() + " at " + Times.text(c.at())
                + "; its first server, "
                + c.first() + ", was " + when).upTo(rush.trace(), rush.trace().lastBy(c.at()));
    }

    private static void ends(Rush rush, Course c) {
        Event answer = c.answeredBy(rush.end());
        List<Duration> finished = c.asked().finished();
        if (finished.equals(answer == null ? List.of() : List.of(Duration.ofNanos(answer.time())))) return;
        String came = answer == null ? "No answer to " + c.name() + " came"
                : "The first answer to " + c.name() + " came at " + Times.text(answer.time());
        String times = String.join(" and at ", finished.stream().map(Times::text).toList());
        String got = finished.isEmpty() ? "did not get it" : "got an answer at " + times;
        long last = Math.max(answer == null ? 0 : answer.time(), finished.isEmpty() ? 0 : finished.getLast().toNanos());
        throw broken("application-not-get-first", "The application did not get the first answer exactly once.",
                came + ", and the application " + got + ".")
                .upTo(rush.trace(), rush.trace().lastBy(last));
    }

    @Order(2)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "A read that has not been answered after 10 ms also goes to request.second()", mutant = "TooLate"),
            @Rule(value = "This holds for each of several reads that wait", mutant = "OneTimer")},
            hints = {
                "Look at the moment 10 ms after the read was made. Did a timer fire for it, and what did you send to whom?",
                "Each read needs its own timer. Setting a timer with an equal message restarts the earlier one.",
                "In ask(…), set a 10 ms timer with Late(request) for each read. When it reaches hear(…) and the read is still open, "
                        + "send the request to request.second()."})
    @DisplayName("A read that has not been answered after 10 ms also goes to its second server")
    void hedges(Trials<FrontEnd> trials) {
        onEachRush(trials, HedgeExercise::hedged);
    }

    private static void hedged(Trial<FrontEnd> trial, Rush rush) {
        for (Course c : rush.courses()) {
            long due = c.at() + Rush.PATIENCE;
            if (c.writes() || due >= rush.end() || rush.isFrozen(due) || c.answeredBy(due) != null) continue;
            trial.saw("a read that waits");
            Event second = c.to(c.second());
            if (second != null && second.time() <= due) continue;
            boolean again = second == null && c.sent().size() > 1;
            throw broken(again ? "read-went-same-server-twice" : "read-waited-one-server-only",
                    again ? "A read went to the same server twice." : "A read waited for one server only.",
                    c.first()
                    + " was asked for " + c.name() + " at " + Times.text(c.at()) + " and had not answered at " + Times.text(due)
                    + "; its second server, " + c.second() + ", was " + (second == null ? "never asked." : "asked at "
                    + Times.text(second.time()) + ".")).upTo(rush.trace(), rush.trace().lastBy(due));
        }
    }

    @Order(3)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "A request that has been answered is not sent again", mutant = "TimerGoesOn"),
            @Rule(value = "A read is sent to its second server only after 10 ms", mutant = "AtOnce")},
            hints = {
                "List the times at which the request was sent, and compare them with the time of its first Answer.",
                "Hedging is cheap because a read is sent only once more, and only if it is still unanswered after 10 ms.",
                "In ask(…), send only to request.first(). Send the second copy when Late arrives after 10 ms, and do not renew that "
                        + "timer. Cancel it at the first Answer."})
    @DisplayName("No request is sent again before 10 ms have passed, or after it has been answered")
    void spares(Trials<FrontEnd> trials) {
        onEachRush(trials.ifNever(ASKED), HedgeExercise::spared);
    }

    private static void spared(Trial<FrontEnd> trial, Rush rush) {
        for (Course c : rush.courses()) {
            if (!c.sent().isEmpty()) trial.acted();
            for (Event again : c.sent().subList(Math.min(1, c.sent().size()), c.sent().size())) {
                boolean early = again.time() < c.at() + Rush.PATIENCE, late = c.answeredBy(again.time() - 1) != null;
                boolean third = c.sent().indexOf(again) > 1;
                if (!early && !late && !third) continue;
                String why = third ? "the third time." : early ? "after only " + Times.text(again.time() - c.at()) + "."
                        : "although its answer had arrived at " + Times.text(c.answers().getFirst().time()) + ".";
                throw broken("request-sent-once-too-often", "A request was sent once too often.",
                        "At " + Times.text(again.time()) + " " + c.name() + " was sent to "
                        + again.to()
                        + ", " + why).upTo(rush.trace(), again);
            }
        }
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A write is not sent to a second server", mutant = "HedgesWrites"),
            @Rule(value = "This holds however long it takes", mutant = "HedgesWritesLater")},
            hints = {
                "Follow a request whose writes() is true. Which parts of your code send it, and to whom?",
                "A write that is sent twice may be executed twice. It waits for its first server, however slow that is.",
                "In ask(…), send every request once to request.first(), and set the Late timer only if request.writes() is false."})
    @DisplayName("A write goes to its first server, and to no other")
    void writes(Trials<FrontEnd> trials) {
        onEachRush(trials.ifNever("did your front end send a write to a server"), HedgeExercise::writtenOnce);
    }

    private static void writtenOnce(Trial<FrontEnd> trial, Rush rush) {
        for (Course c : rush.courses()) {
            if (!c.writes()) continue;
            if (!c.sent().isEmpty()) trial.acted();
            if (c.answeredBy(c.at() + Rush.PATIENCE) == null && c.at() + Rush.PATIENCE < rush.end()) trial.saw("a write that waits");
            for (Event e : c.sent()) {
                if (e.to().equals(c.first()) && e == c.sent().getFirst()) continue;
                throw broken("write-could-executed-twice", "A write could be executed twice.",
                        "At " + Times.text(e.time()) + " " + c.name() + " was sent to "
                        + e.to()
                        + "; " + c.first()
                        + " had been sent it at " + Times.text(c.sent().getFirst().time()) + ".").upTo(rush.trace(), e);
            }
        }
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "If two servers were asked, the other one is sent a Cancel when the first answer arrives",
                    mutant = "NeverCancels"),
            @Rule(value = "No request is cancelled before it has an answer", mutant = "MovesOn")},
            hints = {
                "Find the first Answer to a read that went to two servers. Who sent it, and who got a Cancel, and when?",
                "Either server may win. The other one is sent a Cancel when the first Answer arrives, and no earlier.",
                "Add the id to hedged when you send the second copy. At the first Answer to such a read, send Cancel(request) to "
                        + "whichever of first() and second() did not send that Answer."})
    @DisplayName("When one of two servers has answered, the other one is sent a Cancel")
    void cancels(Trials<FrontEnd> trials) {
        onEachRush(trials.ifNever("did your front end ask two servers and get an answer"), HedgeExercise::cancelled);
    }

    private static void cancelled(Trial<FrontEnd> trial, Rush rush) {
        for (Course c : rush.courses()) {
            Event answer = c.answeredBy(rush.end());
            boolean two = answer != null && c.to(c.second()) != null && c.to(c.second()).seq() < answer.seq();
            if (two) trial.acted();
            if (two && answer.from().equals(c.first())) trial.saw("the first server wins");
            // Once there is an answer, a needless Cancel does no harm, and the text does not forbid it.
            for (Event e : c.cancels()) {
                if (answer != null && e.seq() > answer.seq()) continue;
                throw broken("cancel-sent-too-early", "A Cancel was sent too early.",
                        "At " + Times.text(e.time()) + " " + e.to() + " was sent a Cancel for "
                        + c.name() + ", which had no answer yet.").upTo(rush.trace(), e);
            }
            if (!two) continue;
            NodeId loser = answer.from().equals(c.first()) ? c.second() : c.first();
            if (c.cancels().stream().anyMatch(e -> e.to().equals(loser) && e.time() == answer.time())) continue;
            if (!c.cancels().isEmpty()) {
                Event e = c.cancels().getLast();
                throw broken("cancel-went-wrong-server", "A Cancel went to the wrong server, or at the wrong time.",
                        "At " + Times.text(e.time()) + " " + e.to()
                        + " was sent a Cancel for " + c.name() + "; the first answer came from " + answer.from() + " at "
                        + Times.text(answer.time()) + ".").upTo(rush.trace(), e);
            }
            throw broken("server-works-nothing", "A server works for nothing.",
                    answer.from() + " answered " + c.name() + " at " + Times.text(answer.time())
                    + ", and " + loser + " was not sent a Cancel.").upTo(rush.trace(), rush.trace().lastBy(answer.time()));
        }
    }
}
