package distsys.exercise.proxy;

import distsys.algo.proxy.Forwarder;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Collapsed forwarding. Matsudaira, "Scalable web architecture and distributed systems", 2012, section "Proxies". */
@Asks(id = "10-proxy", title = "10 · one question for many", type = Forwarder.class, answer = "MyProxy",
        explanation = "For each key there is a list of readers that wait. The first request creates it, and the store's response removes "
                + "it, whether it is a picture or a failure. This is called request coalescing.",
        visible = @Runs(seeds = 60, length = 4, nodes = 1), submission = @Runs(seeds = 600, length = 8, nodes = 1))
@Stage(id = "share", title = "Share a fetch", checks = "rush", seeds = 1,
        task = "Write `asked` and `fetched`. Keep at most one fetch in flight per key, and answer every reader that waits for that "
                + "key. A reader may wait for several keys.",
        calls = {"fetch(key): asks the store", "answer(reader, key, value): answers a reader"},
        shows = "Three requests for two pictures take two fetches", rules = {
            @Rule(value = "At most one fetch per key is in flight", mutant = "AsksForAll"),
            @Rule(value = "Every waiting reader gets an answer", mutant = "OnlyFirst"),
            @Rule(value = "Each key has its own readers", mutant = "OneList"),
            @Rule(value = "A reader may wait for several keys", mutant = "OneKeyEach")})
@Stage(id = "later", title = "Failures and latecomers", checks = {"latecomer", "all", "right", "once"},
        task = "Pass a failure (`null`) on to the waiting readers, without trying again. Cache neither pictures nor failures: a reader "
                + "that asks after a response needs a new fetch.",
        shows = "The later reader gets a fetch of its own", rules = {
            @Rule(value = "A failure is passed on", mutant = "Silent"),
            @Rule(value = "The proxy does not try again", mutant = "TriesAgain"),
            @Rule(value = "A later reader causes a new fetch", mutant = "StaleList"),
            @Rule(value = "Pictures are not cached", mutant = "Caches"),
            @Rule(value = "Failures are not cached", mutant = "Poisoned")})
public final class ProxyExercise implements Exercise {

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "Every reader gets an answer", mutant = "OnlyFirst"),
            @Rule(value = "That holds however many readers are waiting", mutant = "ShortList"),
            @Rule(value = "If the store fails, the proxy tells the readers that are waiting", mutant = "TriesAgain")},
            hints = {
                "Follow the reader that gets no answer. Was it put in waiting, was its key fetched, and what did fetched(…) do?",
                "One response from the store answers every reader that waits for that key, even if the response is a failure.",
                "In asked(…), add every reader to the key's list, and fetch for the first. In fetched(…), remove the list and answer "
                        + "everyone on it, whatever the value is."})
    @DisplayName("Every reader gets an answer, even if the store fails")
    void all(Trials<Forwarder> trials) {
        trials.andOnce(trial -> scripted(trial, Script.all(), run -> run.unanswered)).each(trial -> {
            var run = Proxied.of(trial);
            if (run.fails) trial.saw("a store that fails");
            if (run.unanswered != null) throw run.unanswered;
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "The answer is the picture that the reader asked for", mutant = "OneList"),
            @Rule(value = "Different keys are different pictures", mutant = "IgnoresCase"),
            @Rule(value = "The proxy keeps no pictures", mutant = "Caches"),
            @Rule(value = "After a failure it asks the store again for a reader that comes later", mutant = "Poisoned"),
            @Rule(value = "It does so however often the store has failed", mutant = "Breaker")},
            hints = {
                "Compare what the reader asked for with what it got. Which response from the store, if any, did that come from?",
                "The proxy is not a cache. A response, good or bad, serves only the readers that are waiting for exactly that key.",
                "Keep one list per key, and call answer(…) only in fetched(…), with its key and value. Remove the entry there, so that "
                        + "the next reader causes a new fetch."})
    @DisplayName("A reader gets what it asked for, as the store has just sent it")
    void right(Trials<Forwarder> trials) {
        trials.ifNever("did your proxy answer").andOnce(trial -> scripted(trial, Script.small(), run -> run.wrong)).each(trial -> {
            var run = Proxied.of(trial);
            if (run.answers) trial.acted();
            if (run.wrong != null) throw run.wrong;
        });
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "For each key, the proxy has at most one request to the store in flight", mutant = "AsksForAll"),
            @Rule(value = "That holds however long the store takes", mutant = "Impatient")},
            hints = {
                "Look at your calls of fetch(key). What was in waiting for that key at each of them?",
                "The first reader of a key causes a fetch. Later readers share it until the store responds, however long that takes.",
                "In asked(…), check whether the key is in waiting before you add the reader, and fetch only if it was not. Remove the "
                        + "key only in fetched(…)."})
    @DisplayName("For each key, at most one request to the store is in flight")
    void once(Trials<Forwarder> trials) {
        trials.ifNever("did your proxy ask the store").andOnce(trial -> scripted(trial, Script.all(), run -> run.twice)).each(trial -> {
            var run = Proxied.of(trial);
            if (run.asks) trial.acted();
            if (run.twice != null) throw run.twice;
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Two readers want cat 7, and one of them also wants cat 8. What is in waiting after each call of `asked`?",
            "Each key needs its own list. Its first reader causes the fetch, and `fetched` answers everyone on it.",
            "In `asked`, fetch only if the key has no list yet, and always add the reader to the key's list. In `fetched`, call "
                    + "answer(reader, key, value) for each reader on that list."})
    @DisplayName("Readers that want the same picture share one fetch")
    void rush(Trials<Forwarder> trials) {
        var readers = List.of(List.of(ask(0, "cat 7"), ask(10, "cat 8")), List.of(ask(5, "cat 7")));
        trials.each(trial -> allRules(trial, new Script(0, Duration.ZERO, readers)));
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Look at the store's first response. Was it passed on, and what does your proxy remember about the key afterwards?",
            "A response, even a failure, ends the fetch. It goes to the readers that are waiting, and to no later ones.",
            "In `fetched`, take the list out with waiting.remove(key), and answer everyone on it, whatever the value is."})
    @DisplayName("Each response is passed on, and a later reader gets a new fetch")
    void latecomer(Trials<Forwarder> trials) {
        var readers = List.of(List.of(ask(0, "cat 7")), List.of(ask(100, "cat 7")));
        trials.each(trial -> {
            allRules(trial, new Script(0, Duration.ZERO, readers));
            allRules(trial, new Script(1, Duration.ZERO, readers));     // the store always fails
        });
    }

    private static Script.Request ask(int millis, String key) {
        return new Script.Request(Duration.ofMillis(millis), key);
    }

    private static void allRules(Trial<Forwarder> trial, Script script) {
        var run = new Proxied(script.run(trial, true));
        if (run.twice != null) throw run.twice;
        if (run.wrong != null) throw run.wrong;
        if (run.unanswered != null) throw run.unanswered;
    }

    private static void scripted(Trial<Forwarder> trial, List<Script> scripts, Function<Proxied, Violation> property) {
        for (Script script : scripts) {
            Violation found = property.apply(new Proxied(script.run(trial, false)));
            if (found != null) throw found;
        }
    }
}
