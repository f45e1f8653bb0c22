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
import java.util.Comparator;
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
        finishes = "once",
        rules = {
                @Rule(value = "The work is done once for each request", mutant = "NoTable"),
                @Rule(value = "A client and a number together identify a request", mutant = "NumberOnly"),
                @Rule(value = "Every copy gets the response", mutant = "FirstOnly"),
                @Rule(value = "A response can be null", mutant = "NullAgain"),
                @Rule(value = "Requests can overtake each other", mutant = "LaterWins")},
        task = "Write `handle`. Call `work.get()` once for each client and number, store the response in `answers`, and return it for "
                + "every copy. A response can be `null`, and requests can overtake each other. Ignore `heard` for now.",
        calls = "work.get(): carries out the request and returns its response")
@Stage(id = "forget", title = "Forget responses", in = StubStages.class, seeds = 1, checks = "acknowledged",
        rules = {
                @Rule(value = "All responses up to heard are forgotten right away", mutant = "ForgetsOnlyHeard"),
                @Rule(value = "That includes the number heard", mutant = "KeepsOne"),
                @Rule(value = "heard is only about the client that sent it", mutant = "ForgetsForAll"),
                @Rule(value = "remembered counts the responses of all clients", mutant = "CountsClients")},
        task = "The client has received all its responses up to and including `heard`. Forget those right away. Write "
                + "`remembered`, which counts the responses stored for all clients together.",
        calls = "map.headMap(n, true).clear(): removes all keys up to and including n from a TreeMap")
@Stage(id = "late-copies", title = "Late copies", in = StubStages.class, seeds = 1, checks = "lateCopy",
        rules = {
                @Rule(value = "No work is done for a late copy", mutant = "Forgetful"),
                @Rule(value = "A late copy carries an old heard", mutant = "LastHeard"),
                @Rule(value = "Nothing is stored for it", mutant = "StoresLate"),
                @Rule(value = "It gets null", mutant = "RefusesLate")},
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

    /** A copy of a request that is on its way, or an answer; {@code at} orders them. */
    record Copy(int at, String client, int number, int heard) {}

    /**
     * What came of one copy.
     *
     * @param waits    whether its client may still need the answer
     * @param expected the answer to this copy
     * @param needed   how many answers may be asked for again, as far as the clients have told what they have heard
     * @param call     the call of {@code handle}; the next one is of {@code remembered}
     */
    private record Served(Copy copy, int times, Object answer, boolean waits, String expected, int needed, int remembered,
            long call) {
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
            @Rule(value = "That also holds if many other clients have asked in between", mutant = "FewClients")},
            hints = {
                "Look at the last request in the report. What did your stub remember about it when it called work.get()?",
                "Keep each answer until its client reports that it has heard it. null is an answer too.",
                "Call work.get() once, only if containsKey(number) is false for that client, and store the result."})
    @DisplayName("A retry is not carried out again")
    void once(Trials<Stub> trials) {
        judge(trials, (_, run) -> {
            // Late copies are left to the next property, so that stage 2, which lets them through, keeps the points of stage 1.
            for (Served served : run) if (served.waits()) requireOnce(served, run);
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "Every copy of a request gets the same answer", mutant = "FirstOnly"),
            @Rule(value = "Each client numbers its own requests", mutant = "NumberOnly"),
            @Rule(value = "Clients with different names are different clients", mutant = "ByHashCode"),
            @Rule(value = "Requests can overtake each other", mutant = "LaterWins"),
            @Rule(value = "A late copy is not carried out, even if the answer has been forgotten", mutant = "Forgetful"),
            @Rule(value = "A late copy gets null if the client has received the answer", mutant = "AnswersLate")},
            hints = {
                "For the last request in the report, find the highest heard that its client has sent. Is that client still waiting?",
                "A client and a number together identify a request, and requests arrive in any order. Every copy gets the same answer "
                        + "until the client has heard it.",
                "Store answers by client, then by number. Return null up to that client's highest heard. Above it, return the stored "
                        + "answer, doing the work first if there is no entry."})
    @DisplayName("A retry gets the same answer, and a late copy is ignored")
    void same(Trials<Stub> trials) {
        judge(trials, (trial, run) -> {
            for (Served served : run) {
                if (!served.waits()) {
                    trial.saw("a copy whose answer has been received");
                    requireOnce(served, run);
                }
                if (served.isRight()) continue;
                throw wrong(served.waits() ? "not-answer" : "client-already-answer",
                        served.waits() ? "That is not the answer." : "The client already has that answer.",
                        served, run)
                        .becauseOfCall(served.call(), "The result should be: " + served.expected() + ".")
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
                    throw miscounted("remembered-too-small", "remembered() is too small.", served, run);
                }
                if (served.remembered() > served.needed()) {
                    throw miscounted("too-much-remembered", served.waits() ? "Too much is remembered."
                            : "Too much is remembered after a late copy.", served, run);
                }
            }
        });
    }

    private static void judge(Trials<Stub> trials, BiConsumer<Trial<Stub>, List<Served>> property) {
        trials.ifNever("did your stub carry out a request")
                .andOnce(trial -> Scripts.all().forEach(copies -> property.accept(trial, serve(trial, copies))))
                .each(trial -> {
                    List<Served> run = served(trial);
                    if (run.stream().anyMatch(served -> served.times() > 0)) trial.acted();
                    property.accept(trial, run);
                });
    }

    private static void requireOnce(Served served, List<Served> run) {
        if (served.times() < 2) return;
        throw wrong("request-carried-out-twice", served.waits() ? "A request is carried out twice." : "A late copy is carried out again.",
                served, run)
                .becauseOfCall(served.call(), "Its work has now been done " + served.times() + " times.")
                .expected("once", served.times() + " times");
    }

    private static Violation miscounted(String id, String headline, Served served, List<Served> run) {
        String needed = Plural.of(served.needed(), "answer");
        return wrong(id, headline, served, run).expected(needed + " that the clients can ask for again", served.remembered())
                .becauseOfCall(served.call() + 1, "The clients can still ask for " + needed + ".");
    }

    /** Names the request's first copy, its client's highest {@code heard}, and the request whose answer it got, if that is another. */
    private static Violation wrong(String id, String headline, Served last, List<Served> run) {
        Copy copy = last.copy();
        List<Served> soFar = run.subList(0, run.indexOf(last) + 1);
        List<Served> own = soFar.stream().filter(one -> one.copy().client().equals(copy.client())).toList();
        Served first = own.stream().filter(one -> one.copy().number() == copy.number()).findFirst().orElse(last);
        Served highest = own.stream().max(Comparator.comparingInt(one -> one.copy().heard())).orElse(last);
        Served source = soFar.stream().filter(one -> one.expected() != null && one.expected().equals(last.answer()))
                .findFirst().orElse(first);
        String name = copy.client() + "'s request " + copy.number();
        String arrival = name + (first == last ? " arrives for the first time." : last.waits() ? " arrives again." : " arrives late.");
        Violation found = broken(id, headline, arrival + " That is call " + Plural.number(soFar.size()) + " of handle(…).")
                .becauseOfCall(last.call(), arrival);
        if (first != last) found = found.becauseOfCall(first.call(), "This is the first copy of " + name + ".");
        if (source != first && !last.isRight()) found = found.becauseOfCall(source.call(), "This is a different request.");
        int heard = highest.copy().heard();
        return heard == 0 ? found : found.becauseOfCall(highest.call(), copy.client() + " has all its answers up to " + heard + ".");
    }

    /** What a request asks for. It is not a record, because the table of calls would then print all of {@code times}. */
    private static Supplier<Object> work(TreeMap<String, Integer> times, String key) {
        return new Supplier<>() {
            @Override public Object get() {
                return answer(key, times.merge(key, 1, Integer::sum));
            }

            @Override public String toString() {
                return "work";
            }
        };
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
            var copies = new ArrayList<Copy>();
            int requests = trial.length() > 1 && trial.draws(2).chance(0.1) ? MANY : 3 * trial.length();
            // In a long run the last client comes later: Bob2 then has a request 1 while Bob may have a request 21.
            for (String client : CLIENTS) {
                boolean isLate = requests == MANY && client.equals(CLIENTS.getLast());
                send(draws, client, draws.nextInt(isLate ? LATER : 10), requests, copies);
            }
            copies.sort((a, b) -> a.at() - b.at());
            return serve(trial, copies);
        });
    }

    private static List<Served> serve(Trial<Stub> trial, List<Copy> copies) {
        Stub stub = trial.make();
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
            Object answer = stub.handle(new String(copy.client()), copy.number(), copy.heard(), work(times, key));
            long call = trial.lastCall();
            boolean waits = copy.number() > latest.get(copy.client());
            all.add(new Served(copy, times.getOrDefault(key, 0), answer, waits, waits ? answer(key, 1) : null, needed,
                    stub.remembered(), call));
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
