package distsys.exercise.rpc;

import static java.time.Duration.ofMillis;

import distsys.algo.rpc.Stub;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.run.Fault;
import java.util.List;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link StubExercise}: one short run each. Times are in milliseconds. */
final class StubStages {

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Look at the last request that reached `handle`. Had the same client sent that number before?",
            "A client and a number together identify a request, and requests arrive in any order. The first copy does the work, and "
                    + "every copy gets its response. `null` is a response too.",
            "Get the client's map with `answers.computeIfAbsent(client, _ -> new TreeMap<>())`. Unless it `containsKey(number)`, put "
                    + "`work.get()` into it. Return what it holds for `number`."})
    @DisplayName("A retry gets the same response, and the work is done once")
    void retries(Trials<Stub> trials) {
        // The first client's request 2 overtakes its request 1, and both responses are lost.
        var scenario = new StubScenario(false, List.of(List.of(0, 20), List.of(5)), List.of(delayFirst(25), loseResponses(1, 30, 40)));
        trials.each(scenario::check);
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "List the responses that each client has not yet acknowledged with `heard`. Compare them with your maps and `remembered`.",
            "`heard` covers all responses up to and including that number, but only for the client that sent it. Keep all others.",
            "In `handle`, call `headMap(heard, true).clear()` on the client's map. In `remembered`, add up the sizes of all the maps."})
    @DisplayName("The stub stores exactly the responses that have not been acknowledged")
    void acknowledged(Trials<Stub> trials) {
        // Request 3 acknowledges two responses, and is itself retried after request 4. No copy arrives after its acknowledgement.
        var scenario = new StubScenario(true, List.of(List.of(0, 5, 30, 45, 110), List.of(2)),
                List.of(loseResponses(1, 39, 42), loseResponses(2, 11, 14)));
        trials.each(scenario::check);
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "The last request was sent long ago. Which earlier message told your stub that the client already has its response?",
            "A request is a late copy if its number is no greater than the highest `heard` that its client has ever sent. Its own "
                    + "`heard` is out of date.",
            "Begin with `int upTo = forgotten.merge(client, heard, Math::max)`. If `number <= upTo`, return `null` without calling "
                    + "`work.get()` or storing a response."})
    @DisplayName("A late copy of a forgotten request does nothing")
    void lateCopy(Trials<Stub> trials) {
        trials.each(new StubScenario(true, List.of(List.of(0, 80)), List.of(delayFirst(100)))::check);
    }

    private static Fault delayFirst(int by) {
        return new Fault.Lag(ofMillis(0), ofMillis(1), List.of(1), List.of(0), ofMillis(by));
    }

    private static Fault loseResponses(int client, int from, int until) {
        return new Fault.Cut(ofMillis(from), ofMillis(until), List.of(0), List.of(client), true);
    }
}
