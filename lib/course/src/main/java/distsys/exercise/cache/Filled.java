package distsys.exercise.cache;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.cache.Asked.Get;
import distsys.algo.cache.Asked.GetOk;
import distsys.algo.cache.Asked.Put;
import distsys.algo.cache.Asked.PutOk;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Answer;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Members under test, and what a client put into them and found there. */
final class Filled {

    /** What happens in a run. */
    enum World {
        /** Every key is put twice, asked for at one member right after the second time, and later at each. */ CALM,
        /** Twice as many keys are put as there is room for. Among three members, one is then handed entries when it is full. */ FULL,
        /** One member crashes. Keys are put when the others know it, and asked for. It comes back and gets some new values. */ CRASH,
        /** One member is cut off, and keys are put on both sides. After that they are put again, and another member crashes. */ CUT,
        /** Two of four members crash, one after the other. Keys are put when the others know of both, and asked for. */ TWO_CRASHES
    }

    /** What a client wants to know when it asks for keys. */
    enum Stage {
        /** What has just been put. */ PUT,
        /** What was put before a crash, right after it: only the other members can have what is found then. */ HELD,
        /** What was put before a crash, when the others know of it. */ KEPT,
        /** After a crash or a partition is over, what was put meanwhile. */ BACK,
        /** What was put after that. */ NEW,
        /** What one member has while it is cut off from the others. */ ALONE
    }

    /** So many entries a member may hold. */
    static final int ROOM = 20;

    /**
     * A key that was asked for at a member.
     *
     * @param right what may be there: nothing, if it is empty
     * @param found what was there; null for nothing
     * @param heard when the client was answered; null for never
     */
    record Look(Stage stage, String key, int node, Set<Integer> right, Integer found, Event heard) {

        boolean isRight() {
            return found == null ? right.isEmpty() : right.contains(found);
        }

        /** What may be there, for a sentence. */
        String wanted() {
            return right.isEmpty() ? "nothing" : right.stream().map(String::valueOf).collect(Collectors.joining(" or "));
        }

        /** What was there, for a sentence. */
        String got() {
            return found == null ? "nothing" : String.valueOf(found);
        }
    }

    /** Members find out within this time which of them has crashed, or is back. */
    static final Duration KNOWN = Duration.ofSeconds(40);
    /** A member that is cut off from all others doubts itself first, and takes so long to consider them all dead. */
    static final Duration KNOWN_ALONE = Duration.ofSeconds(100);
    /** By then two members that are left alone have exchanged the highest stamp, which they do every 30 s. */
    private static final Duration EXCHANGED = Duration.ofSeconds(33);
    /** A member that has just come back has asked another what it has missed; the others do not all know yet that it is there. */
    static final Duration JUST_BACK = Duration.ofMillis(100);
    private static final Duration GAP = Duration.ofMillis(20);
    /** Keys that are put before a crash. Of these a client must find {@link #FEW} at least: a member never holds nearly all of them. */
    private static final int EARLY = 16;
    static final int FEW = 3;
    /** The length of the visible check's trials. */
    static final int SHORT = 3;
    private static final int ONE_IN = 6;
    /** The stream of draws that chooses a long trial's world; none of the worlds that it chooses among draws from it. */
    private static final int CHOICE = 5;
    /** So many keys fit into one member, so none is evicted in a long trial. */
    private static final int MOST = 16;

    private final int size;
    private final Interview interview;
    private final List<Question> questions = new ArrayList<>();
    private final Map<Integer, Look> looks = new TreeMap<>();
    private final Map<String, Set<Integer>> right = new HashMap<>();
    private final Set<Integer> puts = new TreeSet<>();
    /** The numbers of the puts whose key is asked for by the very next request. */
    private final Set<Integer> followed = new TreeSet<>();
    private Duration time = Duration.ofSeconds(1);

    /**
     * A run that is shown without the nodes' fields: reading them after each event would be most of its cost.
     *
     * @param script makes the client's requests, and gives the faults that go with them
     */
    Filled(Trial<Node<?>> trial, int size, Function<Filled, List<Fault>> script) {
        this(trial, trial.settings().withKeep(Settings.KEEP, false), size, script);
    }

    private Filled(Trial<Node<?>> trial, Settings calm, int size, Function<Filled, List<Fault>> script) {
        this.size = size;
        List<Fault> faults = script.apply(this);
        var settings = calm.withLatency(Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(5))).withFaults(faults)
                .withEvents(60_000).withUntil(time.plusSeconds(2));
        interview = new Interview(trial, size, settings, questions);
        for (Answer a : interview.answers()) {
            if (a.said() instanceof PutOk(int number) && puts.remove(number) && followed.contains(number)) {
                // A request that is made before the put is acknowledged may still find the old value.
                if (a.heard() == null || a.heard().time() > questions.get(number).at().toNanos()) looks.remove(number + 1);
            }
            if (a.said() instanceof GetOk(int number, Integer value) && looks.get(number) instanceof Look asked && asked.heard() == null) {
                looks.put(number, new Look(asked.stage(), asked.key(), asked.node(), asked.right(), value, a.heard()));
            }
        }
    }

    static Filled of(Trial<Node<?>> trial, World world) {
        int size = world == World.TWO_CRASHES ? 4 : trial.size();
        Supplier<Filled> make = () -> new Filled(trial, trial.settings(), size, run -> run.script(trial, world));
        // Only this run is judged twice. To keep the others, too, would fill the memory with their traces.
        return world == World.CRASH ? trial.once(world, make) : make.get();
    }

    private List<Fault> script(Trial<Node<?>> trial, World world) {
        Draws draws = trial.draws(1 + world.ordinal());
        int chosen = draws.nextInt(size), other = (chosen + 1 + draws.nextInt(size - 1)) % size;
        int many = Math.min(4 * trial.length(), MOST);
        return switch (world) {
            case CALM -> {
                calm(keys("k", many), draws);
                yield List.of();
            }
            case FULL -> {
                List<String> keys = keys("k", 2 * ROOM * size);
                put(keys, all(), draws);
                time = time.plusSeconds(1);
                look(Stage.PUT, keys, List.of(chosen));
                yield size == 3 ? overfill(chosen, draws) : List.of();
            }
            case CRASH -> List.of(crash(keys("k", many), chosen, draws));
            case CUT -> cut(keys("k", many), chosen, other, draws);
            case TWO_CRASHES -> twoCrashes(keys("k", MOST), draws);
        };
    }

    /**
     * Whether this trial goes without that world. Apart from a calm run, each costs thousands of events: a short trial has them all, and a
     * longer one has at most one.
     */
    static boolean isLeftOut(Trial<Node<?>> trial, World world) {
        return trial.length() > SHORT && trial.draws(CHOICE).nextInt(ONE_IN) != world.ordinal();
    }

    private void calm(List<String> keys, Draws draws) {
        put(keys, all(), draws);
        for (String key : keys) {
            put(List.of(key), all(), draws);
            followed.add(questions.size());
            look(Stage.PUT, List.of(key), List.of(draws.nextInt(size)));
        }
        time = time.plusSeconds(1);
        look(Stage.PUT, keys, all());
        look(Stage.PUT, List.of("never"), all());
    }

    /**
     * A member comes back, is filled before the others can reach it, and is then handed their entries. Finally it is cut off, so that it
     * can only answer with what it holds. No request needs an answer, so the waits can be short: a slower cache just holds less.
     */
    private List<Fault> overfill(int chosen, Draws draws) {
        List<Integer> others = Interview.others(size, chosen), one = List.of(chosen);
        List<String> handed = keys("handed", ROOM * others.size()), own = keys("own", ROOM * (size + 1));
        int before = questions.size();
        Duration crash = time.plusSeconds(1);
        time = crash.plusSeconds(12);
        put(handed, others, draws);
        Duration back = time;
        time = back.plus(JUST_BACK);
        put(own, one, draws);
        puts.removeIf(number -> number > before);
        Duration whole = time, alone = whole.plusSeconds(8);
        time = alone.plus(GAP);
        look(Stage.ALONE, handed, one);
        look(Stage.ALONE, own, one);
        return List.of(new Fault.Crash(crash, back, chosen), new Fault.Cut(back, whole, one, others, false),
                new Fault.Cut(alone, null, one, others, false));
    }

    private Fault crash(List<String> keys, int chosen, Draws draws) {
        List<Integer> others = Interview.others(size, chosen);
        List<String> early = keys("early", EARLY);
        put(early, all(), draws);
        Duration crash = time.plusSeconds(1);
        time = crash.plus(GAP);
        look(Stage.HELD, early, others.subList(0, 1));
        time = crash.plus(KNOWN);
        look(Stage.KEPT, early, others.subList(0, 1));                      // before new keys can evict them
        put(keys, others, draws);
        put(keys, others, draws);                // a stamp that counts per key is now ahead of the one with which a newcomer begins
        time = time.plusSeconds(2);
        look(Stage.PUT, keys, others);
        // Among more than two, a stamp may need minutes to reach the one that the newcomer asks: then it gets no new values so early.
        boolean isRace = others.size() == 2;
        Duration back = time.plus(isRace ? EXCHANGED : Duration.ofSeconds(1));
        List<String> renewed = keys.subList(0, isRace ? keys.size() / 2 : 0);
        time = back.plus(JUST_BACK);
        put(renewed, List.of(chosen), draws);
        time = back.plus(KNOWN);
        look(Stage.NEW, renewed, all());
        look(Stage.BACK, keys.subList(renewed.size(), keys.size()), all());
        return new Fault.Crash(crash, back, chosen);
    }

    private List<Fault> twoCrashes(List<String> keys, Draws draws) {
        Duration first = time, second = first.plus(KNOWN);
        List<Integer> others = List.of(1, 3);
        time = second.plus(KNOWN);
        put(keys, others, draws);
        time = time.plusSeconds(1);
        look(Stage.PUT, keys, others);
        return List.of(new Fault.Crash(first, null, 0), new Fault.Crash(second, null, 2));
    }

    private List<Fault> cut(List<String> keys, int chosen, int other, Draws draws) {
        List<Integer> others = Interview.others(size, chosen);
        Duration cut = time, whole = cut.plus(KNOWN_ALONE).plusSeconds(10);
        time = cut.plus(KNOWN_ALONE);
        putOnBothSides(keys, List.of(chosen), others, draws);
        time = whole.plus(KNOWN);
        look(Stage.BACK, keys, all());
        put(keys, all(), draws);
        time = time.plusSeconds(5);
        var crash = new Fault.Crash(time, null, other);
        time = time.plus(KNOWN);
        look(Stage.NEW, keys, Interview.others(size, other));
        return List.of(new Fault.Cut(cut, whole, List.of(chosen), others, false), crash);
    }

    void putOnBothSides(List<String> keys, List<Integer> side, List<Integer> others, Draws draws) {
        put(keys, side, draws);
        var one = new HashMap<>(right);
        put(keys, others, draws);
        one.forEach((key, values) -> right.merge(key, values, Filled::both));
        puts.clear();                            // a member that is not sure yet which ones are alive may leave a client without an answer
    }

    private static Set<Integer> both(Set<Integer> some, Set<Integer> more) {
        var all = new TreeSet<>(some);
        all.addAll(more);
        return all;
    }

    List<Integer> all() {
        return IntStream.range(0, size).boxed().toList();
    }

    static List<String> keys(String name, int count) {
        return IntStream.range(0, count).mapToObj(i -> name + i).toList();
    }

    /** Lets time pass in the script, and gives the time that it has reached. */
    Duration pause(Duration length) {
        time = time.plus(length);
        return time;
    }

    void put(List<String> keys, List<Integer> nodes, Draws draws) {
        for (String key : keys) put(key, value(questions.size() + 1), draws.pick(nodes));
    }

    void put(String key, int value, int node) {
        int number = questions.size() + 1;
        questions.add(new Question(time, node, new Put(number, key, value)));
        puts.add(number);
        right.put(key, Set.of(value));
        time = time.plus(GAP);
    }

    /** Each value occurs once, and a later one may be smaller, or negative. */
    private static int value(int number) {
        return number * 7_919 % 10_007 - 3_000;
    }

    void look(Stage stage, List<String> keys, List<Integer> nodes) {
        look(stage, keys, nodes, GAP);
    }

    /** @param gap between two requests */
    void look(Stage stage, List<String> keys, List<Integer> nodes, Duration gap) {
        for (String key : keys) {
            for (int node : nodes) {
                int number = questions.size() + 1;
                questions.add(new Question(time, node, new Get(number, key)));
                looks.put(number, new Look(stage, key, node, right.getOrDefault(key, Set.of()), null, null));
                time = time.plus(gap);
            }
        }
    }

    Trace trace() {
        return interview.trace();
    }

    int size() {
        return size;
    }

    /** Whether the run was ended early because its budget of events was used up. */
    boolean isEndless() {
        return interview.isEndless();
    }

    /** Whether the client found anything at all. */
    boolean isFound() {
        return looks.values().stream().anyMatch(l -> l.found() != null);
    }

    /** Whether this key was found right after the crash. A request that went to the crashed member need not be answered then. */
    boolean hasSurvived(String key) {
        return looks.values().stream().anyMatch(l -> l.stage() == Stage.HELD && l.key().equals(key) && l.found() != null);
    }

    /** The keys that a member still found while it was cut off from the others. */
    List<Look> foundAlone() {
        return looks.values().stream().filter(l -> l.stage() == Stage.ALONE && l.found() != null).toList();
    }

    /** What was found; ends the trial if a request was not answered. */
    List<Look> looks(Stage stage) {
        for (int number : puts) throw silent(questions.get(number - 1));
        looks.forEach((number, look) -> {
            if (look.stage() == stage && look.heard() == null) throw silent(questions.get(number - 1));
        });
        return looks.values().stream().filter(l -> l.stage() == stage).toList();
    }

    private Violation silent(Question asked) {
        return broken("client-not-answered", "A client is not answered.",
                "At " + Times.text(asked.at().toNanos()) + " it sent " + asked.said() + " to n"
                + asked.node() + ", and heard no answer with that number.").in(trace());
    }

    /** A look that did not find what it should. */
    Violation wrong(String id, String headline, Look l) {
        return wrong(id, headline, "", l);
    }

    /** The same, with these words before it. */
    Violation wrong(String id, String headline, String story, Look l) {
        return broken(id, headline, story + "At " + Times.text(l.heard().time()) + " n" + l.node() + " was asked for " + l.key()
                + ". The last value put there was " + l.wanted() + "; the client got " + l.got() + ".")
                .expected(l.wanted(), l.got()).upTo(trace(), l.heard());
    }
}
