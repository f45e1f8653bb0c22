package distsys.exercise.incremental;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.incremental.Page;
import distsys.algo.incremental.WordCounter;
import distsys.algo.incremental.WordCounter.Ask;
import distsys.algo.incremental.WordCounter.Count;
import distsys.algo.incremental.WordCounter.Crawled;
import distsys.exercise.Find;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Plural;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Scripted runs for what the random ones don't reach: many pages, large numbers, unusual words, and messages that are a day late. */
final class Drill {

    /** More than a memory of the last 1,024 pages or tickets holds. */
    private static final int MANY = 1_100;
    private static final Duration DAY = Duration.ofDays(1);
    private static final String WORD = "tea";
    /** Aa and BB have the same hash code. The others look alike in lower case, or contain what a ticket may use as a separator. */
    private static final List<String> UNUSUAL = List.of("Aa", "BB", "Tea", WORD, "1tea", "tea,", "a:b", "a|b", "c#", "-1", "café");

    private record Expected(String word, int count) {}

    private final int machines;
    private final List<Question> questions = new ArrayList<>();
    private final Map<String, Page> newest = new HashMap<>();
    /** By the number of the question. */
    private final Map<Integer, Expected> expected = new TreeMap<>();
    private Duration now = Duration.ofMillis(10);

    private Drill(int machines) {
        this.machines = machines;
    }

    /** The ends of the ranges. Each word is asked for after each change, so that a count that was once right cannot be kept. */
    static void extremes(Trial<WordCounter> trial) {
        var alone = new Drill(1);
        String large = IntStream.range(0, 130).mapToObj(i -> "w" + i).collect(Collectors.joining(" "));
        alone.ask(WORD);
        int[] versions = {1, 11, 40_000, 70_000, 2_000_000_000, 2_000_000_001};
        for (int i = 0; i < versions.length; i++) {
            alone.crawl("a.org/?q=1#top", versions[i], (String.join(" ", UNUSUAL) + " ").repeat(1 + i % 3).strip());
            alone.pause(10);
            UNUSUAL.forEach(alone::ask);
        }
        alone.crawl("A.org/?q=1#top", 1, large);
        alone.crawl("b.org", 1, "a ".repeat(33_000).strip());
        alone.pause(10);
        List.of("w0", "w99", "w129", "a", WORD).forEach(alone::ask);
        alone.mustCount(trial, "There is one machine, and no message is lost.");

        // Without a separator, delta 11 of n1 and delta 1 of n11 look alike.
        var twelve = new Drill(12);
        for (int machine = 0; machine < twelve.machines; machine++) {
            String url = twelve.urls(machine, 1).getFirst();
            for (int version = 1; version <= 12; version++) twelve.crawl(url, version, (WORD + " ").repeat(version).strip());
        }
        twelve.pause(10);
        twelve.ask(WORD);
        twelve.mustCount(trial, "Twelve machines each got twelve versions of a page, and no message is lost.");
    }

    /** Old versions come again a day and many pages later, among them those of a page that is gone. */
    static void oldPages(Trial<WordCounter> trial) {
        var drill = new Drill(1);
        drill.crawl("gone.org", 1, WORD);
        drill.crawl("gone.org", 3, "");
        drill.crawl("kept.org", 70_000, WORD + " " + WORD);
        for (String url : drill.urls(0, MANY)) drill.crawl(url, 1, "");
        drill.pause(DAY.toMillis());
        drill.crawl("new.org", 1, "");
        drill.crawl("gone.org", 2, WORD);
        for (int version : new int[] {1, 5_000, 69_999}) drill.crawl("kept.org", version, (WORD + " ").repeat(9).strip());
        drill.pause(10);
        drill.ask(WORD);
        drill.mustCount(trial, "Old versions of gone.org and kept.org arrived a day and " + MANY + " other pages after the newest ones.");
    }

    /** One delta comes again after a day and many others. A second one is overtaken by all of those. */
    static void lateDeltas(Trial<WordCounter> trial) {
        var drill = new Drill(2);
        int counter = drill.machineOf(WORD), other = 1 - counter;
        List<String> urls = drill.urls(other, 2);
        var lags = new ArrayList<Fault>();
        for (int version = 1; version <= 2; version++) {
            // The first copy is held up, so the one that is sent 50 ms later arrives first.
            lags.add(new Fault.Lag(drill.now, drill.now.plusMillis(5), List.of(other), List.of(counter), DAY));
            drill.crawl(urls.getFirst(), version, (WORD + " ").repeat(3 * version).strip());
            drill.pause(version == 1 ? 100 : 10);
        }
        for (int version = 3; version < 3 + MANY; version++) drill.crawl(urls.getFirst(), version, version % 2 == 0 ? WORD : "");
        drill.now = DAY;
        drill.crawl(urls.getLast(), 1, WORD);
        drill.pause(1_000);
        drill.ask(WORD);
        drill.mustCount(trial, "One delta was overtaken by " + MANY + " others. That one and an earlier one arrived again a day later.",
                lags.toArray(Fault[]::new));
    }

    /** A delta that repeats an earlier one, ticket and all, does no harm to the counts. It is needless all the same. */
    static void nothingNew(Trial<WordCounter> trial) {
        var drill = new Drill(2);
        drill.crawl("a.org", 2, WORD);
        drill.pause(100);
        long told = drill.now.toNanos();
        drill.crawl("a.org", 2, WORD);
        drill.crawl("a.org", 3, WORD);
        var trace = drill.run(trial).trace();
        for (Event e : trace.ofKind(Kind.SEND)) {
            if (e.time() < told || !e.type().equals("Add")) continue;
            throw broken("more-told-than-had-changed", "More was told than had changed.",
                    "A page was crawled again with the same text, and at " + Times.text(e.time())
                    + " " + e.node() + " told a delta.").upTo(trace, e);
        }
    }

    private int machineOf(String name) {
        return Math.floorMod(name.hashCode(), machines);
    }

    /** Addresses that belong to this machine. */
    private List<String> urls(int machine, int count) {
        return IntStream.iterate(0, i -> i + 1).mapToObj(i -> "c.org/" + i).filter(url -> machineOf(url) == machine).limit(count).toList();
    }

    private void crawl(String url, int version, String text) {
        var page = new Page(url, version, text);
        newest.merge(url, page, (known, _) -> known.version() < version ? page : known);
        say(url, new Crawled(questions.size(), page));
    }

    private void ask(String word) {
        expected.put(questions.size(), new Expected(word, newest.values().stream().mapToInt(page -> page.times(word)).sum()));
        say(word, new Ask(questions.size(), word));
    }

    private void say(String name, Object message) {
        questions.add(new Question(now, machineOf(name), message));
        now = now.plusNanos(10_000);
    }

    private void pause(long millis) {
        now = now.plusMillis(millis);
    }

    private Interview run(Trial<WordCounter> trial, Fault... faults) {
        // Reading the fields after each event would take time in proportion to the number of pages and tickets.
        Settings settings = trial.settings().withLatency(Distribution.constant(Duration.ofMillis(1))).withFaults(List.of(faults))
                .withUntil(now.plusMillis(10)).withEvents(Settings.KEEP).withKeep(Settings.KEEP, false);
        return new Interview(trial, machines, settings, questions);
    }

    private void mustCount(Trial<WordCounter> trial, String circumstances, Fault... faults) {
        Interview run = run(trial, faults);
        for (var answer : run.answers()) {
            if (!(answer.said() instanceof Count(int number, _, int count))) continue;
            Expected right = expected.get(number);
            if (right == null || right.count == count) continue;
            Violation wrong = broken("word-counted-wrongly", "A word is counted wrongly.",
                    circumstances + " At " + Times.text(answer.heard().time()) + " “"
                    + right.word + "” occurs " + Plural.of(right.count, "time") + ", and " + answer.from() + " said " + count + ".")
                    .expected(right.count, count).upTo(run.trace(), answer.heard());
            throw explained(wrong, right.word);
        }
    }

    /** Among thousands of deltas, the story cannot guess which ones matter. */
    private static Violation explained(Violation wrong, String word) {
        List<Event> about = wrong.trace().events().stream()
                .filter(e -> e.isMessage() && e.payload().contains("word=\"" + word + "\"")).toList();
        wrong = wrong.because(Find.first(about, e -> e.type().equals("Count")), "This is the first answer about “" + word + "”.")
                .because(Find.last(about, e -> e.kind() == Kind.SEND && e.type().equals("Add")), "This is the word's latest delta.");
        var byTicket = new HashMap<String, Event>();
        for (Event e : about) {
            int ticket = e.payload().indexOf("ticket=");
            if (e.kind() != Kind.DELIVER || ticket < 0) continue;
            Event earlier = byTicket.putIfAbsent(e.payload().substring(ticket), e);
            if (earlier != null) return wrong.because(earlier, "").because(e, "This ticket has arrived before.");
        }
        return wrong;
    }
}
