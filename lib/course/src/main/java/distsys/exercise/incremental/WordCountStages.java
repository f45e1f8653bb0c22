package distsys.exercise.incremental;

import distsys.algo.incremental.Page;
import distsys.algo.incremental.WordCounter;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.run.Distribution;
import distsys.run.Fault;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks follow a single page, so that a failure's story is short. n1 stores the page, and n0 counts "tea". */
final class WordCountStages {

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Work out each version's deltas by hand. Did `crawled` send just those, did `told` add them, and does `count` return the sum?",
            "A delta is the new count minus the previous version's, even for a word that has left the page. If you filter by ticket, "
                    + "no two deltas may share one.",
            "Put the words of the stored page and the new one into one set. Tell each difference of `times(word)` that is not 0, and "
                    + "store the new page. A word without deltas has the count 0."})
    @DisplayName("The counts follow one page as it is edited and deleted")
    void edited(Trials<WordCounter> trials) {
        trials.each(trial -> {
            follow(trial, List.of(page(1, "likes tea"), page(2, "likes tea tea tea"))).mustBeFrugal();
            follow(trial, List.of(page(1, "tea"), page(2, "bob")));
            follow(trial, List.of(page(1, "tea"), page(2, "")));
            follow(trial, List.of(page(1, "tea"), page(2, "tea tea"), page(3, "tea")));
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Which version arrived last, and which one was stored at that moment?",
            "Only a higher version is news. Remember it even if its text is empty or unchanged.",
            "Return from `crawled` unless the version is greater than the stored one. Otherwise store the page, and never remove it."})
    @DisplayName("A version that arrives after a newer one changes nothing")
    void overtaken(Trials<WordCounter> trials) {
        trials.each(trial -> {
            follow(trial, List.of(page(2, "tea"), page(1, "tea tea tea")));
            follow(trial, List.of(page(2, ""), page(1, "tea")));
            follow(trial, List.of(page(1, "tea"), page(3, "tea"), page(2, "tea tea")));
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Follow the deltas for “tea”. What did each arrival do to the count?",
            "Each delta counts once, in whatever order they arrive. A count may be negative in the meantime.",
            "Build the ticket from the URL, version and word, with spaces between them. In `told`, add a delta only if "
                    + "`tickets.add(delta.ticket())` is true."})
    @DisplayName("A delta is added once if it or its acknowledgement is lost")
    void resent(Trials<WordCounter> trials) {
        trials.each(trial -> {
            List<Page> pages = List.of(page(1, "tea tea tea"), page(2, "tea"));
            // The first delta is resent at 95 ms, after the second has arrived.
            Duration healed = Duration.ofMillis(70);
            follow(trial, pages, new Fault.Cut(Duration.ZERO, healed, List.of(0), List.of(1), true));
            follow(trial, pages, new Fault.Cut(Duration.ZERO, healed, List.of(1), List.of(0), true));
        });
    }

    private static Page page(int version, String text) {
        return new Page("ann.org", version, text);
    }

    private static Index follow(Trial<WordCounter> trial, List<Page> pages, Fault... faults) {
        var index = new Index(trial, 2, pages,
                trial.settings().withLatency(Distribution.constant(Duration.ofMillis(5))).withFaults(List.of(faults)));
        index.mustBeRight();
        return index;
    }
}
