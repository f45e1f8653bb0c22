package distsys.exercise.mapreduce;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.mapreduce.Job;
import distsys.algo.mapreduce.Pair;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Draws;
import distsys.see.view.Description;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Write an inverted index for MapReduce: Dean, Ghemawat 2004, §2.3, with a combiner (§4.3) and a partition (§4.1). */
@Asks(id = "21-index", title = "21 · the index", type = Job.class, answer = "Index",
        explanation = "Any worker can call these methods, at any time, twice if need be, and gets the same result. So the master can "
                + "have everything repeated that was lost. And a reduce that leaves something out must not be the combiner: one worker "
                + "sees only some of the values.",
        visible = @Runs(seeds = 30, length = 5, nodes = {2, 3}), submission = @Runs(seeds = 300, length = 8, nodes = {2, 3, 5}))
@Stage(id = "index", title = "Map and reduce", in = IndexStages.class, seeds = 4, checks = {"smallIndex", "index"},
        task = "Write `map` and `reduce`. For each word that occurs in at least two documents, list those documents' names in "
                + "alphabetical order, each once. Leave other words out. Words are separated by single spaces.",
        calls = {"new Pair<>(key, value): one pair for map to return",
                "List.of(): what reduce returns to leave a word out"},
        rules = {@Rule(value = "An entry lists all the documents that have the word", mutant = "FirstTwo"),
                @Rule(value = "The names are in alphabetical order", mutant = "AsTheyCome"),
                @Rule(value = "Each name is listed once", mutant = "Often"),
                @Rule(value = "A word that is in only one document is left out", mutant = "CountsValues"),
                @Rule(value = "Only spaces separate words", mutant = "OnlyLetters")})
@Stage(id = "combine", title = "A combiner", in = IndexStages.class, seeds = 4, checks = {"smallCombined", "combined", "again"},
        task = "Write `combine`. It gets the values that one document produced for a word, and returns those to send. No pair "
                + "may be sent twice, and the index must not change. All methods must depend only on their arguments.",
        rules = {@Rule(value = "No pair is sent twice", mutant = "NoCombiner"),
                @Rule(value = "The index does not change", mutant = "ReduceCombines"),
                @Rule(value = "map depends only on its arguments", mutant = "Remembers"),
                @Rule(value = "So does combine", mutant = "SendsOnce"),
                @Rule(value = "So does reduce", mutant = "KeepsSet")})
@Stage(id = "partition", title = "Choose the part", in = IndexStages.class, seeds = 4, checks = {"smallPartitioned", "parts"},
        task = "Write `partition`. It returns a number from 0 to `parts - 1`, the same on every worker. Words with the same "
                + "first letter, even é, share a part. If there are several parts, use more than one.",
        rules = {@Rule(value = "The part is a number from 0 to parts - 1", mutant = "FromOne"),
                @Rule(value = "It is the same on every worker", mutant = "ByArrival"),
                @Rule(value = "Words with the same first letter share a part", mutant = "WholeWord"),
                @Rule(value = "That letter may be é", mutant = "UpToZ"),
                @Rule(value = "If there are several parts, more than one is used", mutant = "OnePart")})
public final class IndexExercise implements Exercise {

    /** Several begin alike, so that a part has to hold more than one word. Two have a character beyond a to z. */
    private static final List<String> WORDS = List.of("ant", "apple", "bean", "bee", "café", "i", "tea", "ten", "they're", "zoo");
    private static final List<String> NAMES = List.of("atlas", "bestiary", "cookbook", "diary", "fables", "novel", "poems", "riddles");
    /** Words and names that are easily dropped, cut short or confused. The last two of each have the same hash code. */
    private static final List<String> RARE_WORDS = List.of("a", "the", "cafe", "élan", "well-known", "atlas", "long".repeat(20), "kabumefi",
            "mukakomo");
    private static final List<String> RARE_NAMES = List.of("a", "ab", "war and peace", "notes.txt", "kabumefi", "mukakomo");
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzé";
    /** Above the numbers that Java boxes only once, and above a limit of 1,024 words. */
    private static final int MANY_DOCUMENTS = 130, MANY_WORDS = 1_100;
    /** Up to so many documents are quoted in a report. */
    private static final int QUOTED = 8;
    private static final String SAME_LETTER = "The first letter is the same, but the part is not.";

    /** How many of them are asked for the part of a word. */
    private static final int WORKERS = 6;
    /** Numbers of parts that a formula easily forgets: a single one, powers of two, and as many as there are letters or more. */
    private static final List<Integer> EXTREMES = List.of(1, 40, 2, 4, 7, 8, 13, 16, 25, 26, 27, 256, 100_000);

    @Override public Description view() {
        return Shuffle.VIEW;
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "Words are separated by spaces, and by nothing else", mutant = "OnlyLetters"),
            @Rule(value = "Every word of a document counts, however long the document is", mutant = "FirstWords"),
            @Rule(value = "A word that occurs in only one document is left out", mutant = "CountsValues"),
            @Rule(value = "reduce returns the names of the documents in alphabetical order", mutant = "AsTheyCome"),
            @Rule(value = "reduce returns each name once", mutant = "Often"),
            @Rule(value = "reduce returns all the names, however many there are", mutant = "FirstNames")},
            hints = {
                "Follow the word in the report by hand. Which pairs does map make, and what does reduce return for them?",
                "reduce gets names in any order, with repeats. A word belongs in the index only if it is in two different documents.",
                "In map, split at spaces and pair each word with the document's name. In reduce, put the names in a TreeSet; return them "
                        + "if there are at least two, else an empty list."})
    @DisplayName("For each word in several documents, the index lists these documents in alphabetical order, each once")
    void index(Trials<Job<String>> trials) {
        trials.andOnce(trial -> index(trial, largeCollection())).each(trial -> index(trial, documents(trial)));
    }

    static void index(Trial<Job<String>> trial, Map<String, String> documents) {
        var calls = new WordCalls(trial);
        var values = new TreeMap<String, List<String>>();
        for (String name : inputOrder(trial, documents)) {
            Map<String, List<String>> here = byWord(mapped(trial.make(), name, documents.get(name)));
            calls.mapped(documents.get(name), here);
            here.forEach((word, all) -> add(values, word, all));
        }
        compare(documents, reduced(trial, values, calls), calls, "");
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "No worker sends the same pair twice", mutant = "NoCombiner"),
            @Rule(value = "combine receives the values that one document gave for a word; others may have it, too",
                    mutant = "ReduceCombines")},
            hints = {
                "What does combine return for this word in a single document, and what does reduce get then?",
                "A combiner sees only one worker's values. It may remove repeats, but cannot know whether other documents have the word.",
                "Return each distinct name once from combine, even if there is only one. Leave words out only in reduce."})
    @DisplayName("The index is the same if each worker combines its values, and then no pair is sent twice")
    void combined(Trials<Job<String>> trials) {
        trials.andOnce(trial -> combined(trial, largeCollection())).each(trial -> combined(trial, documents(trial)));
    }

    static void combined(Trial<Job<String>> trial, Map<String, String> documents) {
        var calls = new WordCalls(trial);
        var values = new TreeMap<String, List<String>>();
        for (String name : inputOrder(trial, documents)) {
            Map<String, List<String>> here = byWord(mapped(trial.make(), name, documents.get(name)));
            calls.mapped(documents.get(name), here);
            Job<String> job = trial.make();
            here.forEach((word, all) -> {
                List<String> sent = complete(job.combine(word, copies(all)), "combine(\"" + word + "\", " + all + ")");
                calls.returned("combine", word, sent);
                if (all.size() > 1) trial.saw("a word twice in a document");
                if (sent.size() > new TreeSet<>(sent).size()) {
                    throw broken("same-pair-sent-twice", "The same pair is sent twice.",
                            "The worker that has " + name + " combines " + all + " for “" + word
                            + "”, and sends " + sent + ".").expected(new TreeSet<>(sent), sent);
                }
                if (!sent.isEmpty()) add(values, word, sent);
            });
        }
        compare(documents, reduced(trial, values, calls), calls, " if each worker combines its values");
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Words with the same first letter go to the same part", mutant = "WholeWord"),
            @Rule(value = "They go to the same part whichever worker asks", mutant = "OwnHash"),
            @Rule(value = "Parts are numbered from 0 to parts - 1", mutant = "FromOne"),
            @Rule(value = "This holds for any number of parts, even for one", mutant = "TwoHalves"),
            @Rule(value = "It holds for any first letter", mutant = "UpToZ"),
            @Rule(value = "The letters do not all go to one part", mutant = "OnePart")},
            hints = {
                "Work out partition(…) for the case in the report. What does its result depend on?",
                "The part must depend only on the first letter and on parts, lie between 0 and parts - 1, and vary with the letter.",
                "A char is a number that is never negative. Take the word's first one modulo parts."})
    @DisplayName("Words with the same first letter go to the same part, whichever worker asks")
    void parts(Trials<Job<String>> trials) {
        trials.andOnce(IndexExercise::everyLetter).each(trial -> {
            int parts = trial.size();
            var places = new TreeMap<Character, Integer>();                 // of all workers
            var firstCalls = new TreeMap<Character, Long>();
            for (int worker = 1; worker <= WORKERS; worker++) {
                Job<String> job = trial.make();
                var here = new TreeMap<Character, Integer>();
                var callsHere = new TreeMap<Character, Long>();
                for (String word : trial.draws(1 + worker).shuffled(WORDS)) {
                    int part = part(job, word, parts);
                    firstCalls.putIfAbsent(word.charAt(0), trial.lastCall());
                    callsHere.putIfAbsent(word.charAt(0), trial.lastCall());
                    Integer before = here.putIfAbsent(word.charAt(0), part);
                    if (before == null || before == part) continue;
                    throw broken("words-with-same-first", "Words with the same first letter are in two parts.",
                            "A worker sends one of them to part " + before
                            + ", and “" + word + "” to part " + part + ".").expected(before, part)
                            .becauseOfCall(callsHere.get(word.charAt(0)), "").becauseOfCall(trial.lastCall(), SAME_LETTER);
                }
                for (char letter : here.keySet()) {
                    int part = here.get(letter), before = places.getOrDefault(letter, part);
                    places.put(letter, part);
                    if (before == part) continue;
                    throw broken("two-workers-disagree", "Two workers disagree.",
                            "Words that begin with “" + letter + "” go to part " + before + " from worker "
                            + (worker - 1) + ", and worker " + worker + " sends them to part " + part + ".").expected(before, part)
                            .becauseOfCall(firstCalls.get(letter), "").becauseOfCall(callsHere.get(letter), SAME_LETTER);
                }
            }
            spreads(trial, trial.make(), parts);
        });
    }

    /** One part for all would keep the other promises, and leave the other workers without work. */
    private static void spreads(Trial<?> trial, Job<String> job, int parts) {
        int first = part(job, "a", parts);
        long firstCall = trial.lastCall();
        if (LETTERS.chars().anyMatch(letter -> part(job, Character.toString(letter), parts) != first)) return;
        throw broken("all-words-one-part", "All words are in one part.",
                "There are " + parts + " parts, and all letters from a to z go to part " + first + ".")
                .expected("words in several parts", "all in one")
                .becauseOfCall(firstCall, "").becauseOfCall(trial.lastCall(), "Every other letter went to this part, too.");
    }

    /** Each letter with each extreme number of parts, at a new worker and at one that has been asked about other numbers before. */
    private static void everyLetter(Trial<Job<String>> trial) {
        Job<String> busy = trial.make();
        for (int parts : EXTREMES) {
            Job<String> fresh = trial.make();
            for (char letter : LETTERS.toCharArray()) {
                String one = String.valueOf(letter), other = letter + "uite-long".repeat(5);
                int part = part(fresh, one, parts);
                long firstCall = trial.lastCall();
                int again = part(busy, other, parts);
                if (part == again) continue;
                throw broken("two-workers-disagree", "Two workers disagree.",
                        "Of " + parts + " parts, a new worker sends “" + one + "” to part " + part
                        + ". One that has worked on other jobs sends “" + other + "” to part " + again + ".").expected(part, again)
                        .becauseOfCall(firstCall, "").becauseOfCall(trial.lastCall(), SAME_LETTER);
            }
            if (parts > 1) spreads(trial, fresh, parts);
        }
    }

    static int part(Job<String> job, String word, int parts) {
        int part = job.partition(word, parts);
        if (part >= 0 && part < parts) return part;
        throw broken("no-such-part", "There is no such part.", "partition(\"" + word + "\", " + parts + ") is " + part + ".")
                .expected(parts == 1 ? "0" : "0 to " + (parts - 1), part);
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "Any worker may repeat map, whatever it has done before, and gets the same pairs", mutant = "Remembers"),
            @Rule(value = "The same holds for combine and reduce", mutant = "KeepsSet"),
            @Rule(value = "The result does not depend on an earlier call with the same word", mutant = "Memoizes")},
            hints = {
                "Compare the two results. What could the worker have kept from an earlier call?",
                "Any worker may repeat a task, so map, combine and reduce must depend only on their arguments.",
                "Use no fields and no randomness. Create each collection inside the method that returns it."})
    @DisplayName("A call that is repeated, by any worker, gives the same result")
    void again(Trials<Job<String>> trials) {
        trials.ifNever("did map return a pair").each(trial -> {
            Map<String, String> documents = documents(trial);
            Job<String> busy = trial.make();
            // A worker that keeps its first result for each name or word is found out only by other arguments.
            if (trial.draws(6).chance(0.2)) calls(busy, rotated(documents));
            List<Call> calls = calls(busy, documents);
            if (calls.size() > documents.size()) trial.acted();             // without pairs, there is only one map call per document
            for (Call call : calls) same(trial, call, busy);
        });
    }

    private record Call(String text, Function<Job<String>, List<?>> on) {}

    /** Makes all calls of a job on this worker, and returns them so that they can be repeated. */
    private static List<Call> calls(Job<String> job, Map<String, String> documents) {
        var calls = new ArrayList<Call>();
        var values = new TreeMap<String, List<String>>();
        documents.forEach((name, text) -> {
            calls.add(new Call("map(\"" + name + "\", \"" + text + "\")", worker -> mapped(worker, name, text)));
            byWord(mapped(job, name, text)).forEach((word, all) -> {
                job.combine(word, copies(all));
                calls.add(new Call("combine(\"" + word + "\", " + all + ")", worker -> worker.combine(word, copies(all))));
                add(values, word, all);
            });
        });
        values.forEach((word, all) -> {
            job.reduce(word, copies(all));
            calls.add(new Call("reduce(\"" + word + "\", " + all + ")", worker -> worker.reduce(word, copies(all))));
        });
        return calls;
    }

    /** The same names, each with the text of the next document. */
    private static Map<String, String> rotated(Map<String, String> documents) {
        var texts = new ArrayList<>(documents.values());
        Collections.rotate(texts, -1);
        var rotated = new TreeMap<String, String>();
        for (String name : documents.keySet()) rotated.put(name, texts.get(rotated.size()));
        return rotated;
    }

    private static void same(Trial<Job<String>> trial, Call call, Job<String> busy) {
        List<?> first = call.on.apply(trial.make());
        long firstCall = trial.lastCall();
        List<?> second = call.on.apply(busy);
        if (Objects.equals(first, second)) return;
        throw broken("repeated-call-gives-something-else", "A repeated call gives something else.",
                "For a worker that has just started, " + call.text + " gives " + first
                + ". For one that has worked on all documents before, it gives " + second + ".").expected(first, second)
                .becauseOfCall(firstCall, "This worker had just started.")
                .becauseOfCall(trial.lastCall(), "This worker got the same arguments, but had handled other calls before.");
    }

    /** As from another worker: equal to what was sent there, but never the same object. The learner's method may change the list. */
    private static List<String> copies(List<String> values) {
        return new ArrayList<>(values.stream().map(String::new).toList());
    }

    /** By name, what is in them. Words are in lower case, with a space between. */
    private static Map<String, String> documents(Trial<?> trial) {
        Draws draws = trial.draws(1);
        var documents = new TreeMap<String, String>();
        for (String name : draws.shuffled(NAMES).subList(0, trial.size() + 1)) {
            var words = new ArrayList<String>();
            for (int w = 0; w < 2 + trial.length(); w++) words.add(draws.pick(WORDS));
            documents.put(name, String.join(" ", words));
        }
        return documents;
    }

    /** Many documents of one word, one long document, and rare words in documents with rare names. */
    private static Map<String, String> largeCollection() {
        var documents = new TreeMap<String, String>();
        for (int i = 0; i < MANY_DOCUMENTS; i++) documents.put("page" + letters(i), "ant");
        for (String name : RARE_NAMES) documents.put(name, String.join(" ", RARE_WORDS));
        var words = new ArrayList<>(Collections.nCopies(MANY_WORDS, "bee"));
        IntStream.range(0, MANY_DOCUMENTS).forEach(i -> words.add("w" + letters(i)));
        words.addAll(List.of("café", "zoo", "wab"));
        documents.put("novel", String.join(" ", words));
        documents.put("poems", "zoo wab");
        return documents;
    }

    private static String letters(int number) {
        return "" + LETTERS.charAt(number / 26) + LETTERS.charAt(number % 26);
    }

    /** {@link Job#reduce} promises that values come in the order of the input, but that need not be the alphabetical one. */
    private static List<String> inputOrder(Trial<?> trial, Map<String, String> documents) {
        return trial.draws(5).shuffled(List.copyOf(documents.keySet()));
    }

    static Map<String, List<String>> byWord(List<Pair<String>> pairs) {
        var values = new TreeMap<String, List<String>>();
        for (Pair<String> pair : pairs) add(values, pair.key(), List.of(pair.value()));
        return values;
    }

    private static void add(Map<String, List<String>> values, String word, List<String> more) {
        values.computeIfAbsent(word, _ -> new ArrayList<>()).addAll(more);
    }

    private static List<Pair<String>> mapped(Job<String> job, String name, String text) {
        List<Pair<String>> pairs = complete(job.map(name, text), "map(\"" + name + "\", \"" + text + "\")");
        for (Pair<String> pair : pairs) {
            if (pair.key() == null || pair.value() == null) {
                throw broken("pair-contains-null", "A pair contains null.", "map made " + pair + " of " + name + ".");
            }
        }
        return pairs;
    }

    private static Map<String, List<String>> reduced(Trial<Job<String>> trial, Map<String, List<String>> values, WordCalls calls) {
        var index = new TreeMap<String, List<String>>();
        values.forEach((word, documents) -> {
            List<String> entry = complete(trial.make().reduce(word, copies(documents)), "reduce(\"" + word + "\", " + documents + ")");
            calls.returned("reduce", word, entry);
            if (!entry.isEmpty()) index.put(word, entry);
        });
        return index;
    }

    private static <E> List<E> complete(List<E> given, String call) {
        if (given == null || given.stream().anyMatch(e -> e == null)) {
            throw broken("method-returns-null", "A method returns null.",
                    call + " returned " + given + ". If there is nothing to return, return List.of().");
        }
        return List.copyOf(given);
    }

    private static void compare(Map<String, String> documents, Map<String, List<String>> index, WordCalls calls, String how) {
        var right = new TreeMap<String, List<String>>();
        documents.forEach((name, text) -> Arrays.stream(text.split(" ")).distinct().forEach(word -> add(right, word, List.of(name))));
        right.values().removeIf(names -> names.size() < 2);
        var words = new TreeSet<>(right.keySet());
        words.addAll(index.keySet());
        for (String word : words) {
            List<String> expected = right.getOrDefault(word, List.of()), got = index.getOrDefault(word, List.of());
            if (got.equals(expected)) continue;
            String input = documents.size() <= QUOTED ? "The documents are " + documents
                    : "There are " + documents.size() + " documents, of which “novel” has more than " + MANY_WORDS + " words";
            var wrong = broken("index-wrong", "The index is wrong.",
                    "For “" + word + "” it has " + got + how + ". " + input + ".").expected(expected, got);
            throw calls.explain(wrong, word, expected);
        }
    }
}
