package distsys.exercise.incremental;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.incremental.Crawler;
import distsys.algo.incremental.Page;
import distsys.algo.incremental.WordCounter;
import distsys.exercise.Find;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Plural;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Some word counters, and a crawler that brings them pages and asks for all words in the end. */
final class Index {

    private static final List<String> WORDS = List.of("ann", "bob", "likes", "tea");
    /** Written without a space, version 11 of the first and version 1 of the second look alike. */
    private static final List<String> URLS = List.of("a.org/1", "a.org/11", "b.org");
    /** From one version that is crawled to the next. */
    private static final List<Integer> STEPS = List.of(1, 1, 10, 100);
    /** So much of a ticket is shown. */
    private static final int LONGEST = 60;
    /** On some pages a word is there so many times. */
    private static final int MANY = 200;

    private final Trace trace;
    private final List<Page> pages;
    private final Map<String, Integer> counts;

    private Index(Trial<WordCounter> trial, List<Page> pages, double loss) {
        this(trial, trial.size(), pages,
                trial.settings().withLatency(Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(5))).withLoss(loss));
    }

    Index(Trial<WordCounter> trial, int machines, List<Page> pages, Settings network) {
        this.pages = pages;
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(Collections.nCopies(machines, trial.nodes()));
        nodes.add(() -> new Crawler(machines, pages, WORDS));
        Outcome<Node<?>> outcome = trial.run(machines, network.withUntil(Duration.ofSeconds(5)), nodes);
        trace = outcome.trace();
        counts = ((Crawler) outcome.nodes().getLast()).counts();
    }

    /** Pages change, and each version comes once, in order; nothing is lost. */
    static Index calm(Trial<WordCounter> trial) {
        return trial.once("calm", () -> new Index(trial, versions(trial), 0));
    }

    /** The same pages, but some come again, and some come after a newer version. */
    static Index again(Trial<WordCounter> trial) {
        return trial.once("again", () -> {
            Draws draws = trial.draws(2);
            var pages = new ArrayList<Page>();
            for (Page page : versions(trial)) {
                pages.add(draws.nextInt(pages.size() + 1), page);
                if (draws.chance(0.5)) pages.add(draws.nextInt(pages.size() + 1), page);
            }
            return new Index(trial, pages, 0);
        });
    }

    /** The same pages in order, but three messages of ten are lost, and so are sent again. */
    static Index lossy(Trial<WordCounter> trial) {
        return trial.once("lossy", () -> new Index(trial, versions(trial), 0.3));
    }

    /**
     * What changes in this run: as many versions as it is long, of pages with up to four words, or with one word very often. Some return to
     * their first text.
     */
    private static List<Page> versions(Trial<WordCounter> trial) {
        Draws draws = trial.draws(1);
        var latest = new TreeMap<String, Integer>();
        var pages = new ArrayList<Page>();
        var texts = new TreeMap<String, List<String>>();
        for (int i = 0; i < trial.length(); i++) {
            String url = URLS.get(draws.nextInt(URLS.size()));
            var text = new ArrayList<String>();
            for (int words = draws.nextInt(5); words > 0; words--) text.add(WORDS.get(draws.nextInt(WORDS.size())));
            if (draws.chance(0.2)) text.addAll(Collections.nCopies(MANY, WORDS.getLast()));
            List<String> before = texts.computeIfAbsent(url, _ -> new ArrayList<>());
            before.add(!before.isEmpty() && draws.chance(0.3) ? before.getFirst() : String.join(" ", text));
            pages.add(new Page(url, latest.merge(url, draws.pick(STEPS), Integer::sum), before.getLast()));
        }
        return pages;
    }

    Trace trace() {
        return trace;
    }

    List<Page> pages() {
        return pages;
    }

    /** How many words a page has more often or less often than the version before it, over all versions. */
    int changes() {
        var before = new TreeMap<String, Page>();
        int changes = 0;
        for (Page page : pages) {
            Page old = before.put(page.url(), page);
            for (String word : WORDS) if (page.times(word) != (old == null ? 0 : old.times(word))) changes++;
        }
        return changes;
    }

    private Stream<Event> adds() {
        return trace.events().stream().filter(e -> e.kind() == Kind.SEND && e.type().equals("Add"));
    }

    /** The first message of each delta: what is sent again is not the learner's doing. */
    List<Event> told() {
        var seen = new TreeSet<String>();
        return adds().filter(e -> seen.add(e.node() + e.payload())).toList();
    }

    /** Whether a delta was sent more than once. */
    boolean toldAgain() {
        return adds().count() > told().size();
    }

    /** Each word is counted as often as it is on the newest version of all pages. */
    void mustBeRight() {
        var newest = new TreeMap<String, Page>();
        for (Page page : pages) newest.merge(page.url(), page, (a, b) -> a.version() > b.version() ? a : b);
        for (String word : WORDS) {
            int right = newest.values().stream().mapToInt(page -> page.times(word)).sum();
            Integer count = counts.get(word);
            if (count != null && count == right) continue;
            throw wrong(word, right, count, newest);
        }
    }

    /** No more deltas were told than there are {@link #changes}. The versions must have come in order. */
    void mustBeFrugal() {
        List<Event> told = told();
        int changes = changes();
        if (told.size() <= changes) return;
        throw broken("more-told-than-had-changed", "More was told than had changed.",
                "Over all pages and versions, a word's number changed "
                + Plural.of(changes, "time") + ", and the machines told " + Plural.of(told.size(), "delta") + ".")
                .expected(changes, told.size()).upTo(trace, told.getLast())
                .because(Find.first(told, add -> add.payload().contains("by=0,")), "A delta of 0 changes no count.");
    }

    private Violation wrong(String word, int right, Integer count, Map<String, Page> newest) {
        var texts = new ArrayList<String>();
        newest.forEach((url, page) -> texts.add(url + " has " + (page.text().isEmpty() ? "no words" : page.words())));
        String detail = "At the end " + String.join(", ", texts) + ". So “" + word + "” occurs " + Plural.of(right, "time") + ", and ";
        if (count == null) return broken("word-no-count", "A word has no count.", detail + "no machine said how often.").in(trace);
        Event answer = trace.events().stream().filter(e -> e.kind() == Kind.SEND && e.type().equals("Count")
                && e.message().has("word") && e.message().text("word").equals(word)).findFirst().orElseThrow();
        Violation wrong = broken("word-counted-wrongly", "A word is counted wrongly.",
                detail + answer.node() + " said " + count + "." + sameTicket(word))
                .expected(right, count).upTo(trace, answer);
        return withArrivals(wrong, word);
    }

    /** A count is read long after it went wrong, so the story needs the pages that ever had this word, and its deltas. */
    private Violation withArrivals(Violation violation, String word) {
        List<String> urls = pages.stream().filter(page -> page.times(word) > 0).map(page -> "url=\"" + page.url() + "\"").toList();
        var seen = new TreeSet<String>();
        for (Event e : trace.keptOfKind(Kind.DELIVER)) {
            boolean first = seen.add(e.from() + e.payload());
            if (e.type().equals("Add") && e.payload().contains("word=\"" + word + "\"")) {
                violation = violation.because(e, first ? "" : "This delta has arrived before.");
            } else if (first && e.type().equals("Crawled") && urls.stream().anyMatch(e.payload()::contains)) {
                violation = violation.because(e, "");
            }
        }
        return violation;
    }

    /** A sentence on a delta of this word and another one that have the same ticket, if there are two. */
    private String sameTicket(String word) {
        var first = new TreeMap<String, String>();
        for (Event add : told()) {
            if (!add.message().has("delta")) continue;
            MessageText delta = add.message().part("delta");
            if (!delta.names().containsAll(List.of("word", "by", "ticket"))) continue;
            String ticket = delta.text("ticket"), told = "“" + delta.text("word") + "” by " + delta.text("by");
            if (ticket.isEmpty()) continue;                 // the early stages' placeholder would be a false lead
            String before = first.putIfAbsent(add.to() + " " + ticket, told);
            if (before == null || !(before + told).contains("“" + word + "”")) continue;
            String shown = ticket.length() > LONGEST ? ticket.substring(0, LONGEST) + " …" : ticket;
            return " Two deltas had the ticket “" + shown + "”: " + before + " and " + told + "."
                    + (before.startsWith("“" + delta.text("word") + "”") ? "" : " That matters if only the ticket tells them apart.");
        }
        return "";
    }
}
