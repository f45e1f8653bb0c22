package distsys.exercise.rpc;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.rpc.Stub;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Keyed;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** At most once, with a memory that does not grow. */
@Asks(id = "13-once", title = "13 · asked twice, done once", type = Stub.class, answer = "MyStub",
        explanation = "Each client has its own numbers. An answer is kept until its client reports that it has received it. After that, a "
                + "single number per client is enough to recognize late copies.",
        visible = @Runs(seeds = 150, length = 8, nodes = 1), submission = @Runs(seeds = 1_000, length = 20, nodes = 1))
@Stage(id = "filter", title = "Filter duplicates", in = StubStages.class, seeds = 1, checks = "retries",
        task = "Write `handle`. Call `work.get()` once for each client and number, store the response in `answers`, and return it for "
                + "every copy. A response can be `null`, and requests can overtake each other. Ignore `heard` for now.",
        calls = "work.get(): carries out the request and returns its response")
@Stage(id = "forget", title = "Forget responses", in = StubStages.class, seeds = 1, checks = "acknowledged",
        task = "The client has received all its responses up to and including the number `heard`. Forget those right away. Write "
                + "`remembered`, which counts the responses that you are storing for all clients together.",
        calls = "map.headMap(n, true).clear(): removes all keys up to and including n from a TreeMap")
@Stage(id = "late-copies", title = "Late copies", in = StubStages.class, seeds = 1, checks = "lateCopy",
        task = "A copy can arrive after you have forgotten its response, and it carries an old `heard`. Recognize it with one number per "
                + "client, in `forgotten`. Do no work for it, store nothing, and return `null`.")
public final class StubExercise implements Exercise {

    private static final List<String> CLIENTS = List.of("Ann", "Bob", "Bob2");
    /** A client's requests may be so many at a time. */
    private static final int WINDOW = 3;
    /** Each client's requests in a long run, one run in ten. The answer to every fourth one is null. */
    private static final int MANY = 150, LATER = 200, NOTHING = 4;
    /** In a long run the first client asks for its second answer again only at this time, and its {@code heard} stays at 1 until then. */
    private static final int STUCK = 1_300;
    /** So many copies are shown: the last ones of the same client, or with the same number. */
    private static final int MOST = 10;

    /** A copy of a request that is on its way, or an answer; {@code at} orders them. */
    record Copy(int at, String client, int number, int heard) {}

    /**
     * What came of one copy.
     *
     * @param waits    whether its client may still need the answer
     * @param expected the answer to this copy
     * @param needed   how many answers may be asked for again, as far as the clients have told what they have heard
     * @param upTo     all copies that had come, this one the last
     */
    private record Served(Copy copy, int times, Object answer, boolean waits, String expected, int needed, int remembered,
            List<Copy> upTo) {
        boolean isRight() {
            return Objects.equals(expected, answer);
        }
    }

    /** An answer may look at each of a thousand stored answers in each call. */
    @Override public long steps(Scope scope) {
        return 2 * Exercise.super.steps(scope);
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "A request is carried out once, however many copies arrive", mutant = "NoTable"),
            @Rule(value = "That also holds if its answer is null", mutant = "NullAgain"),
            @Rule(value = "That also holds if many later requests have come in between", mutant = "Latest"),
            @Rule(value = "That also holds if many other clients have asked in between", mutant = "FewClients"),
            @Rule(value = "A late copy is not carried out, even if the answer has been forgotten", mutant = "Forgetful")},
            hints = {
                "Look at the last request in the report. What did your stub remember about it when it called work.get()?",
                "A request is new only if it has no stored answer and its client has never reported hearing the answer. null is an "
                        + "answer too.",
                "Keep each client's highest heard, and return null for numbers up to it. Otherwise call work.get() once, only if "
                        + "containsKey(number) is false for that client, and store the result."})
    @DisplayName("No request is carried out twice")
    void once(Trials<Stub> trials) {
        judge(trials, (trial, run) -> {
            for (Served served : run) {
                if (!served.waits()) trial.saw("a copy whose answer has been received");
                if (served.times() < 2) continue;
                throw wrong("A request is carried out twice.", served)
                        .expected("once", served.times() + " times");
            }
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "Every copy of a request gets the same answer", mutant = "FirstOnly"),
            @Rule(value = "Each client numbers its own requests", mutant = "NumberOnly"),
            @Rule(value = "Clients with different names are different clients", mutant = "ByHashCode"),
            @Rule(value = "Requests can overtake each other", mutant = "LaterWins"),
            @Rule(value = "A late copy gets null if the client has received the answer", mutant = "AnswersLate")},
            hints = {
                "For the last request in the report, find the highest heard that its client has sent. Is that client still waiting?",
                "A client and a number together identify a request, and requests arrive in any order. Every copy gets the same answer "
                        + "until the client has heard it.",
                "Store answers by client, then by number. Return null up to that client's highest heard. Above it, return the stored "
                        + "answer, doing the work first if there is no entry."})
    @DisplayName("A client that asks again gets the same answer")
    void same(Trials<Stub> trials) {
        judge(trials, (_, run) -> {
            for (Served served : run) {
                if (served.isRight()) continue;
                throw wrong(served.waits() ? "That is not the answer." : "The client already has that answer.", served)
                        .expected(served.expected(), served.answer());
            }
        });
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "Answers that the client has received are forgotten", mutant = "Keeps"),
            @Rule(value = "They are forgotten right away, however many there are", mutant = "ForgetsSlowly"),
            @Rule(value = "remembered() returns how many answers are kept", mutant = "CountsClients")},
            hints = {
                "Count the answers that clients may still ask for, and compare that with your maps and with remembered().",
                "heard covers all of a client's answers up to and including that number. A late copy may carry an older heard.",
                "On every call, update the client's highest heard, drop all answers up to it, and never store those again. remembered() "
                        + "adds up the sizes of all clients' maps."})
    @DisplayName("Answers that the client has received are forgotten")
    void forgets(Trials<Stub> trials) {
        judge(trials, (_, run) -> {
            // A stub whose answers are all right must have them somewhere.
            boolean isRight = run.stream().allMatch(Served::isRight);
            for (Served served : run) {
                if (isRight && served.remembered() < served.needed()) {
                    throw wrong("remembered() is too small.", served)
                            .expected(Plural.of(served.needed(), "answer") + " that the clients can ask for again", served.remembered());
                }
                if (served.remembered() > served.needed()) {
                    throw wrong("Too much is remembered.", served)
                            .expected(Plural.of(served.needed(), "answer") + " that the clients can ask for again", served.remembered());
                }
            }
        });
    }

    private static void judge(Trials<Stub> trials, BiConsumer<Trial<Stub>, List<Served>> property) {
        trials.andOnce(trial -> Scripts.all().forEach(copies -> property.accept(trial, serve(trial.make(), copies))))
                .each(trial -> property.accept(trial, served(trial)));
    }

    private static Violation wrong(String headline, Served served) {
        Copy last = served.copy();
        List<String> told = served.upTo().stream().filter(copy -> copy.client().equals(last.client()) || copy.number() == last.number())
                .map(copy -> copy.client() + "'s request " + copy.number() + " arrives, heard = " + copy.heard()).toList();
        List<String> shown = told.subList(Math.max(0, told.size() - MOST), told.size());
        String which = shown.size() == served.upTo().size() ? "This has happened so far:"
                : served.upTo().size() + " copies of requests have arrived so far, among them:";
        return broken(headline, which + "\n" + String.join("\n", shown));
    }

    /** What a request asks for. Reports show it by its name. */
    private record Work(TreeMap<String, Integer> times, String key) implements Supplier<Object> {
        @Override public Object get() {
            return answer(key, times.merge(key, 1, Integer::sum));
        }

        @Override public String toString() {
            return "work";
        }
    }

    /** What the work gives when it is done for this time: another answer each time, or always null. */
    private static String answer(String key, int time) {
        int number = Integer.parseInt(key.substring(key.lastIndexOf(' ') + 1));
        if (number > MANY && number % NOTHING == 2 && time == 1) return "done";             // different requests can have equal answers
        return number % NOTHING == 0 ? null : "answer to " + key + (time == 1 ? "" : ", carried out " + time + " times");
    }

    /** Three clients ask; copies of their requests come late, twice, and in any order. */
    private static List<Served> served(Trial<Stub> trial) {
        return trial.once("served", () -> {
            Keyed draws = trial.draws(1);
            Stub stub = trial.make();
            var copies = new ArrayList<Copy>();
            int requests = trial.length() > 1 && trial.draws(2).chance(0.1) ? MANY : 3 * trial.length();
            // In a long run the last client comes later: Bob2 then has a request 1 while Bob may have a request 21.
            for (String client : CLIENTS) {
                boolean isLate = requests == MANY && client.equals(CLIENTS.getLast());
                send(draws, client, draws.nextInt(isLate ? LATER : 10), requests, copies);
            }
            copies.sort((a, b) -> a.at() - b.at());
            return serve(stub, copies);
        });
    }

    private static List<Served> serve(Stub stub, List<Copy> copies) {
        var times = new TreeMap<String, Integer>();
        var all = new ArrayList<Served>();
        var latest = new TreeMap<String, Integer>();
        var open = new TreeMap<String, TreeSet<Integer>>();
        int needed = 0;
        for (Copy copy : copies) {
            String key = copy.client() + "'s request " + copy.number();
            latest.merge(copy.client(), copy.heard(), Math::max);
            TreeSet<Integer> numbers = open.computeIfAbsent(copy.client(), _ -> new TreeSet<>());
            needed -= numbers.size();
            numbers.add(copy.number());
            numbers.headSet(latest.get(copy.client()), true).clear();
            needed += numbers.size();
            // A name that comes from the network is a new object each time.
            Object answer = stub.handle(new String(copy.client()), copy.number(), copy.heard(), new Work(times, key));
            boolean waits = copy.number() > latest.get(copy.client());
            all.add(new Served(copy, times.getOrDefault(key, 0), answer, waits, waits ? answer(key, 1) : null, needed,
                    stub.remembered(), copies.subList(0, all.size() + 1)));
        }
        return all;
    }

    /** A client with some requests on their way at a time; each is sent once, and perhaps again, and any copy may be late. */
    private static void send(Keyed draws, String client, int start, int requests, List<Copy> copies) {
        int now = start, heard = 0;
        var done = new TreeSet<Integer>();
        var open = new TreeMap<Integer, Integer>();                             // number, and when its answer comes
        for (int next = 1; next <= requests || !open.isEmpty(); now += 1 + draws.nextInt(4)) {
            int time = now;
            open.entrySet().removeIf(e -> e.getValue() <= time && done.add(e.getKey()));
            while (done.contains(heard + 1)) heard++;
            if (next > requests || open.size() == WINDOW) continue;
            int arrives = now + 1 + draws.nextInt(12);
            copies.add(new Copy(arrives, client, next, heard));
            int answered = arrives + 1 + draws.nextInt(12);
            boolean isStuck = requests == MANY && next == 2 && client.equals(CLIENTS.getFirst());
            if (isStuck || draws.nextInt(3) == 0) {                             // the answer is lost, and it asks again
                int again = isStuck ? STUCK : answered + draws.nextInt(10);
                copies.add(new Copy(again, client, next, heard));
                answered = again + 1 + draws.nextInt(12);
            }
            // a copy that comes much later
            if (draws.nextInt(4) == 0) copies.add(new Copy(arrives + draws.nextInt(60), client, next, heard));
            open.put(next++, answered);
        }
    }
}
