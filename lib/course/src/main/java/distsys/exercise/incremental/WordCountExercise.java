package distsys.exercise.incremental;

import distsys.algo.incremental.Page;
import distsys.algo.incremental.WordCounter;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trials;
import distsys.trace.Event;
import distsys.trace.Plural;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Count the words of pages that change, without counting all of them again.
 *
 * <p>Peng, Dabek, "Large-scale Incremental Processing Using Distributed Transactions and Notifications", 2010, §1 and §3.1.
 */
@Asks(id = "24-word-count", title = "24 · counting what has changed", type = WordCounter.class, answer = "MyCounter",
        explanation = "The previous version of a page turns a new one into a difference. The version number tells whether a page is "
                + "news. A ticket makes a difference count once, however often it arrives. Sums may be added in any order, so no "
                + "machine has to wait for another. What is left open: a crash between two of these steps. Then what you remember and "
                + "what you still have to tell must be written together, and that is what a transaction is for.",
        visible = @Runs(seeds = 40, length = 6, nodes = {2, 3}), submission = @Runs(seeds = 400, length = 10, nodes = {2, 3, 4}))
@Stage(id = "deltas", title = "Deltas", in = WordCountStages.class, checks = {"edited", "counts", "onlyChanges"},
        shows = "A page changes, and only the differences are sent",
        task = "Write `crawled`, `told` and `count`. Send one delta for each word whose count on the page has changed, and add up the "
                + "deltas that arrive. An empty text means that the page is gone.",
        calls = {"tell(word, by, ticket): sends a delta to the word's machine; the ticket can be empty for now",
                "page.words(): each word, and how often it occurs",
                "page.times(word): how often this word occurs, which may be 0"},
        rules = {@Rule(value = "The old version is subtracted", mutant = "AddsOnly"),
                @Rule(value = "Words that have left the page no longer count", mutant = "NewWordsOnly"),
                @Rule(value = "An empty text means that the page is gone", mutant = "LeavesOutEmpty"),
                @Rule(value = "A changed word gets one delta", mutant = "AllOver"),
                @Rule(value = "An unchanged word gets none", mutant = "Zeros")})
@Stage(id = "versions", title = "Old versions", in = WordCountStages.class, checks = {"overtaken", "again"},
        shows = "An old version arrives late, and the counts stay right",
        task = "Versions may now arrive twice or out of order. In `crawled`, only a version newer than the stored one may change "
                + "anything, even if the page is gone.",
        calls = "page.version(): higher for a newer version",
        rules = {@Rule(value = "An older version changes nothing", mutant = "AnotherIsNewer"),
                @Rule(value = "A newer version is remembered even if its text is the same", mutant = "SameText"),
                @Rule(value = "A page that is gone stays gone", mutant = "RemovesGone")})
@Stage(id = "duplicates", title = "Duplicates", in = WordCountStages.class, checks = {"resent", "once"},
        shows = "A delta arrives twice, and is added once",
        task = "A delta may now arrive twice, very late, or after a later one. Give each a ticket of its own, and make `told` add it "
                + "exactly once.",
        calls = "delta.ticket(): the string that the sender passed to tell",
        rules = {@Rule(value = "A delta that arrives twice is added once", mutant = "AddsAll"),
                @Rule(value = "That holds however late it comes", mutant = "TicketsExpire"),
                @Rule(value = "The order of the deltas does not matter", mutant = "NeverNegative")})
public final class WordCountExercise implements Exercise {

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "A word counts as often as it occurs on all pages", mutant = "CountsPages"),
            @Rule(value = "This holds with any number of machines", mutant = "MachineAndNumber"),
            @Rule(value = "It holds each time a client asks", mutant = "Caches"),
            @Rule(value = "Words that a new version no longer has count no more", mutant = "NewWordsOnly"),
            @Rule(value = "An empty text means that the page is gone", mutant = "LeavesOutEmpty")},
            hints = {
                "Add up the deltas for the word in the report. Were the wrong ones told, or were the right ones not counted?",
                "A new version changes a word's count by its occurrences now minus those before. That includes words that have "
                        + "disappeared.",
                "Keep each page in pages. For every word of the old or the new version, tell the difference of times(word), under a "
                        + "unique ticket. Add it to counts in told(…), and read that in count(…)."})
    @DisplayName("Pages change, and at the end each word has the right count")
    void counts(Trials<WordCounter> trials) {
        trials.andOnce(Drill::extremes).each(trial -> {
            Index index = Index.calm(trial);
            if (index.pages().stream().anyMatch(page -> page.version() > 1)) trial.saw("a page that changes");
            index.mustBeRight();
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A version that you know changes nothing, even if its text was not new", mutant = "SameText"),
            @Rule(value = "A page that is gone stays gone, however late an old version arrives", mutant = "ForgetsGone"),
            @Rule(value = "A version older than the one you know changes nothing", mutant = "AnotherIsNewer")},
            hints = {
                "List the versions of the pages with this word, in order of arrival. Which of them caused deltas?",
                "Only a higher version is news. You must remember it even if its text is empty or unchanged.",
                "Return from crawled(…) unless version() is greater than the stored one. Otherwise always store the page, and tell the "
                        + "differences. Never remove a page."})
    @DisplayName("A page that is crawled again, or arrives after a newer version, changes nothing")
    void again(Trials<WordCounter> trials) {
        trials.andOnce(Drill::oldPages).each(trial -> {
            Index index = Index.again(trial);
            List<Page> pages = index.pages();
            for (int i = 1; i < pages.size(); i++) {
                Page page = pages.get(i);
                for (Page before : pages.subList(0, i)) {
                    if (before.equals(page)) trial.saw("a page that comes again");
                    if (before.url().equals(page.url()) && before.version() > page.version()) trial.saw("an old version that comes late");
                }
            }
            index.mustBeRight();
        });
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "A delta that arrives twice is added once", mutant = "AddsAll"),
            @Rule(value = "It is added once however many others arrive in between", mutant = "RecentTickets"),
            @Rule(value = "It is added once however late it arrives again", mutant = "TicketsExpire"),
            @Rule(value = "A delta that is overtaken by a later one is added, too", mutant = "InOrder"),
            @Rule(value = "Each delta has a ticket of its own", mutant = "OwnNumbers")},
            hints = {
                "Look at the tickets of this word's deltas. Did one arrive twice, or do two deltas share one?",
                "Deltas arrive at least once, in any order. Each needs a ticket of its own, and counts only the first time.",
                "Build the ticket from the URL, version and word, with separators. In told(…), add a delta only if its ticket is new to "
                        + "tickets, and keep all tickets."})
    @DisplayName("Messages are lost and sent again, and each delta is added exactly once")
    void once(Trials<WordCounter> trials) {
        trials.andOnce(Drill::lateDeltas).each(trial -> {
            Index index = Index.lossy(trial);
            if (index.toldAgain()) trial.saw("a delta that is sent again");
            index.mustBeRight();
        });
    }

    @Order(4)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "Tell only what has changed", mutant = "Zeros"),
            @Rule(value = "A version that you know is not told again", mutant = "TellsAgain"),
            @Rule(value = "One delta for each word whose number on the page is different now", mutant = "AllOver")},
            hints = {
                "Compare two successive versions of a page with the deltas that were told. Which were not needed?",
                "A word whose count on the page changed needs one delta. Other words, and versions that are not new, need none.",
                "Put the old and the new words into one set. For each, compute the difference of times(word), and call tell(…) only if "
                        + "it is not zero."})
    @DisplayName("Only what has changed is told: one delta for each word whose number on the page is different now")
    void onlyChanges(Trials<WordCounter> trials) {
        trials.ifNever("did your machine tell a delta").andOnce(Drill::nothingNew).each(trial -> {
            Index index = Index.calm(trial);
            List<Event> told = index.told();
            int changes = index.changes();
            if (!told.isEmpty()) trial.acted();
            trials.note("Last run: " + Plural.of(told.size(), "delta") + " for " + Plural.of(changes, "change") + ".");
            index.mustBeFrugal();
        });
    }
}
