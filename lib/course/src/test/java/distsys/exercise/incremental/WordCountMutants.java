package distsys.exercise.incremental;

import distsys.algo.incremental.Delta;
import distsys.algo.incremental.Page;
import distsys.algo.incremental.WordCounter;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong answers to 24-word-count. */
@Mutants(value = "24-word-count", shows = {"a page that changes", "a page that comes again", "an old version that comes late",
        "a delta that is sent again"})
final class WordCountMutants {

    private WordCountMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends WordCounter {
        final Map<String, Page> pages = new TreeMap<>();
        final Map<String, Integer> counts = new TreeMap<>();
        final Set<String> tickets = new TreeSet<>();

        @Override protected void crawled(Page page) {
            Page old = pages.getOrDefault(page.url(), new Page(page.url(), 0, ""));
            if (!isNew(page, old)) return;
            remember(page);
            for (String word : words(old, page)) {
                int by = difference(word, old, page);
                if (by != 0) tell(word, by, ticket(page, word, by));
            }
        }

        boolean isNew(Page page, Page old) {
            return page.version() > old.version();
        }

        void remember(Page page) {
            pages.put(page.url(), page);
        }

        Set<String> words(Page old, Page page) {
            var words = new TreeSet<>(old.words().keySet());
            words.addAll(page.words().keySet());
            return words;
        }

        int difference(String word, Page old, Page page) {
            return page.times(word) - old.times(word);
        }

        String ticket(Page page, String word, int by) {
            return page.url() + " " + page.version() + " " + word;
        }

        @Override protected void told(Delta delta) {
            if (isFirst(delta)) counts.merge(delta.word(), delta.by(), Integer::sum);
        }

        boolean isFirst(Delta delta) {
            return tickets.add(delta.ticket());
        }

        @Override protected int count(String word) {
            return counts.getOrDefault(word, 0);
        }
    }

    @Mutant(value = "adds the new version and does not take away the old one", fails = "counts", hints = {
            "A page has changed. What was counted for its previous version?",
            "Tell the difference: page.times(word) minus the old page's times(word)."})
    static final class AddsOnly extends Base {
        @Override int difference(String word, Page old, Page page) {
            return page.times(word);
        }
    }

    @Mutant(value = "forgets the words that are no longer there", fails = "counts", hints = {
            "A word is no longer on the page, and still counts. Which words do you compare?",
            "Go through the words of both versions, the old one and the new one."})
    static final class NewWordsOnly extends Base {
        @Override Set<String> words(Page old, Page page) {
            return page.words().keySet();
        }
    }

    @Mutant(value = "takes an empty page for no news", fails = "counts", hints = {
            "A page has an empty text now. What does that mean for its old words?",
            "Treat an empty page like any other version: all its old words are gone."})
    static final class LeavesOutEmpty extends Base {
        @Override boolean isNew(Page page, Page old) {
            return super.isNew(page, old) && !page.text().isEmpty();
        }
    }

    @Mutant(value = "counts the pages that have a word, not how often they have it", fails = "counts", hints = {
            "A page has the word several times. How many did you tell?",
            "Use times(word), which says how often it occurs, not only whether it does."})
    static final class CountsPages extends Base {
        @Override int difference(String word, Page old, Page page) {
            return Integer.signum(page.times(word)) - Integer.signum(old.times(word));
        }
    }

    @Mutant(value = "compares each version with the first one", fails = "counts", hints = {
            "Look at a page's third version. With which one did you compare it?",
            "Replace the remembered page each time: put, not putIfAbsent."})
    static final class KeepsTheFirst extends Base {
        @Override void remember(Page page) {
            pages.putIfAbsent(page.url(), page);
        }
    }

    @Mutant(value = "has one ticket for all words of a page: of two that one machine counts, one is left out", fails = "counts", hints = {
            "Two deltas had the same ticket. In what did they differ?",
            "A new version changes several words. Put the word into the ticket."})
    static final class TicketOfThePage extends Base {
        @Override String ticket(Page page, String word, int by) {
            return page.url() + " " + page.version();
        }
    }

    @Mutant(value = "has no version in its tickets: the second change of a word is left out", fails = "counts", hints = {
            "Two deltas had the same ticket. In what did they differ?",
            "A word may change in each version of a page. Put the version into the ticket."})
    static final class TicketOfTheWord extends Base {
        @Override String ticket(Page page, String word, int by) {
            return page.url() + " " + word;
        }
    }

    @Mutant(value = "takes whatever comes for the newest version", fails = "again", hints = {
            "An old version arrived after a newer one. Did you take it for news?",
            "A page is news only if its version is greater than the one that you remember."})
    static final class TheLastIsNewest extends Base {
        @Override boolean isNew(Page page, Page old) {
            return true;
        }
    }

    @Mutant(value = "leaves out the version that it has, and takes an older one", fails = "again", hints = {
            "An old version arrived after a newer one. Did you take it for news?",
            "A page is news only if its version is greater than the one that you remember."})
    static final class AnotherIsNewer extends Base {
        @Override boolean isNew(Page page, Page old) {
            return page.version() != old.version();
        }
    }

    @Mutant(value = "does not note a new version whose text is the old one", fails = "again", hints = {
            "An older version of a page arrived late, and was counted. Which version did your machine remember at that moment?",
            "Remember the newest version even if its text is empty or unchanged. Otherwise an older one may pass for news later."})
    static final class SameText extends Base {
        @Override boolean isNew(Page page, Page old) {
            return super.isNew(page, old) && !page.text().equals(old.text());
        }
    }

    @Mutant(value = "adds each delta that comes", fails = "once", hints = {
            "An acknowledgement was lost, so a delta was sent twice. How often was it added?",
            "Remember the tickets of the deltas that you have added, and skip those that you know."})
    static final class AddsAll extends Base {
        @Override boolean isFirst(Delta delta) {
            return true;
        }
    }

    @Mutant(value = "knows only the last ticket again", fails = "once", hints = {
            "A delta arrived again, and another one had arrived in between. Did you recognize it?",
            "Remember all tickets, not only the last one."})
    static final class LastTicket extends Base {
        private String last = "";

        @Override boolean isFirst(Delta delta) {
            boolean isFirst = !delta.ticket().equals(last);
            last = delta.ticket();
            return isFirst;
        }
    }

    @Mutant(value = "numbers its deltas, and so does every other machine", fails = "once", hints = {
            "Two deltas had the same ticket. Which machines did they come from?",
            "A number is unique on one machine only. Add the page or id() to the ticket."})
    static final class OwnNumbers extends Base {
        private int number;

        @Override String ticket(Page page, String word, int by) {
            return "" + ++number;
        }
    }

    @Mutant(value = "leaves out deltas that are overtaken by a later one", fails = "once", hints = {
            "A delta was overtaken by a later one. Was it added?",
            "Deltas may arrive in any order. Remember each ticket, not the greatest number."})
    static final class InOrder extends Base {
        private final Map<String, Integer> last = new TreeMap<>();
        private int number;

        @Override String ticket(Page page, String word, int by) {
            return id() + " " + ++number;
        }

        @Override boolean isFirst(Delta delta) {
            String[] ticket = delta.ticket().split(" ");
            int now = Integer.parseInt(ticket[1]);
            if (now <= last.getOrDefault(ticket[0], 0)) return false;
            last.put(ticket[0], now);
            return true;
        }
    }

    @Mutant(value = "takes away the whole old version and adds the whole new one", fails = "onlyChanges", hints = {
            "Most of the page has stayed the same. How many deltas were told for a word?",
            "Tell one delta for each word: the new number minus the old one."})
    static final class AllOver extends Base {
        @Override protected void crawled(Page page) {
            Page old = pages.getOrDefault(page.url(), new Page(page.url(), 0, ""));
            if (!isNew(page, old)) return;
            remember(page);
            old.words().forEach((word, times) -> tell(word, -times, ticket(old, word, 0) + " away"));
            page.words().forEach((word, times) -> tell(word, times, ticket(page, word, 0)));
        }
    }

    @Mutant(value = "tells differences of 0, too", fails = "onlyChanges", hints = {
            "A word occurs as often as before. Does the other machine need to know?",
            "Tell nothing if the difference is 0."})
    static final class Zeros extends Base {
        @Override protected void crawled(Page page) {
            Page old = pages.getOrDefault(page.url(), new Page(page.url(), 0, ""));
            if (!isNew(page, old)) return;
            remember(page);
            for (String word : words(old, page)) tell(word, difference(word, old, page), ticket(page, word, 0));
        }
    }

    @Mutant(value = "puts no space into its tickets: page 1, version 11 looks like page 11, version 1", fails = "once", hints = {
            "Two deltas of different pages had the same ticket. How is it put together?",
            "Separate the parts of a ticket, for example with a space."})
    static final class NoSpace extends Base {
        @Override String ticket(Page page, String word, int by) {
            return page.url() + page.version() + word;
        }
    }

    @Mutant(value = "does not let a count fall below 0", fails = "once", hints = {
            "A delta of less than 0 arrived before the one that it follows. What was the count in between?",
            "Let a count be negative for a while. The delta that is still missing makes up for it."})
    static final class NeverNegative extends Base {
        @Override protected void told(Delta delta) {
            super.told(delta);
            counts.computeIfPresent(delta.word(), (_, count) -> Math.max(count, 0));
        }
    }

    @Mutant(value = "compares boxed numbers with !=, which differ above 127 even if they are equal", fails = "onlyChanges", hints = {
            "A delta of 0 was told for a word that occurs 200 times. How did you compare the two numbers?",
            "Compare with equals, or as int: != on Integer objects compares the objects."})
    static final class Boxed extends Base {
        @Override protected void crawled(Page page) {
            Page old = pages.getOrDefault(page.url(), new Page(page.url(), 0, ""));
            if (!isNew(page, old)) return;
            remember(page);
            for (String word : words(old, page)) {
                Integer before = old.times(word), now = page.times(word);
                if (before != now) tell(word, now - before, ticket(page, word, 0));
            }
        }
    }

    @Mutant(value = "has the page's text in its tickets, not its version", fails = "counts", hints = {
            "Two deltas had the same ticket: a page has returned to an earlier text. What else tells its versions apart?",
            "Use page.version() in the ticket. A text may come back, a version never does."})
    static final class TicketOfTheText extends Base {
        @Override String ticket(Page page, String word, int by) {
            return page.url() + " " + word + " " + page.text();
        }
    }

    @Mutant(value = "puts no space between machine and number: n1 and 11 look like n11 and 1", fails = "counts", hints = {
            "There are more than ten machines. Can two of them make the same ticket?",
            "Separate the parts of a ticket, for example with a space."})
    static final class MachineAndNumber extends Base {
        private int number;

        @Override String ticket(Page page, String word, int by) {
            return id().toString() + ++number;
        }
    }

    @Mutant(value = "keeps the answer that it gave first", fails = "counts", hints = {
            "A client asked for this word before. Did the answer change with the pages?",
            "count(word) returns the sum of all deltas so far, each time it is called."})
    static final class Caches extends Base {
        private final Map<String, Integer> answers = new TreeMap<>();

        @Override protected int count(String word) {
            return answers.computeIfAbsent(word, super::count);
        }
    }

    @Mutant(value = "forgets the pages that are gone when it has more than 1,000", fails = "again", hints = {
            "An old version of a page arrived very late. Did your machine still know the newest one?",
            "Keep the newest version of every page for good, even if the page is gone."})
    static final class ForgetsGone extends Base {
        @Override void remember(Page page) {
            if (pages.size() > 1_000) pages.values().removeIf(known -> known.text().isEmpty());
            super.remember(page);
        }
    }

    @Mutant(value = "remembers the last 1,024 tickets", fails = "once", hints = {
            "A delta arrived again, long after the first time. Did your machine still know its ticket?",
            "Keep every ticket for good: there is no limit to how late a delta can arrive."})
    static final class RecentTickets extends Base {
        private final SequencedSet<String> recent = new LinkedHashSet<>();

        @Override boolean isFirst(Delta delta) {
            if (recent.size() > 1_024) recent.removeFirst();
            return recent.add(delta.ticket());
        }
    }

    @Mutant(value = "remembers a ticket for an hour", fails = "once", hints = {
            "A delta arrived again, long after the first time. Did your machine still know its ticket?",
            "Keep every ticket for good: there is no limit to how late a delta can arrive."})
    static final class TicketsExpire extends Base {
        private final Map<String, Duration> seen = new TreeMap<>();

        @Override boolean isFirst(Delta delta) {
            Duration before = seen.put(delta.ticket(), now());
            return before == null || now().minus(before).toHours() > 0;
        }
    }

    @Mutant(value = "repeats its deltas when a version comes again", fails = "onlyChanges", hints = {
            "The same version of a page was crawled twice. What had changed the second time?",
            "Tell nothing for a version that you know: tell(…) already resends what is lost."})
    static final class TellsAgain extends Base {
        private final Map<String, Page> previous = new TreeMap<>();

        @Override void remember(Page page) {
            previous.put(page.url(), pages.getOrDefault(page.url(), new Page(page.url(), 0, "")));
            super.remember(page);
        }

        @Override protected void crawled(Page page) {
            if (page.equals(pages.get(page.url()))) pages.put(page.url(), previous.get(page.url()));
            super.crawled(page);
        }
    }

    /** For the stage on old versions. */
    static final class RemovesGone extends Base {
        @Override void remember(Page page) {
            if (page.text().isEmpty()) pages.remove(page.url()); else super.remember(page);
        }
    }

    @Right("numbers its deltas, and names the machine in the ticket")
    static final class Numbered extends Base {
        private int number;

        @Override String ticket(Page page, String word, int by) {
            return id() + ":" + ++number;
        }
    }
}
