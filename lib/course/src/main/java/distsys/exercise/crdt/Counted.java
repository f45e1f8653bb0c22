package distsys.exercise.crdt;

import distsys.algo.crdt.Asked.Add;
import distsys.algo.crdt.Asked.AddOk;
import distsys.algo.crdt.Asked.Read;
import distsys.algo.crdt.Asked.ReadOk;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Answer;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Servers under test, and a client that has them add numbers and asks each at the end what it shows. */
final class Counted {

    /** What else happens in a run. */
    enum World {
        /** Nothing, and all numbers are positive. */ CALM(SOON),
        /** Nothing, and the numbers are negative, too, or 0. */ SIGNED(SOON),
        /** One server is cut off while clients add, for less time than makes a server dead to the others. */
        CUT(CUT_UNTIL.plus(EXCHANGE)),
        /** A server crashes right after its client has added something, comes back when the others consider it dead, and goes on adding. */
        CRASH(BACK.plus(EXCHANGE));

        private final Duration asked;

        World(Duration asked) {
            this.asked = asked;
        }
    }

    /**
     * Something that a client had a server add.
     *
     * @param at   when it asked
     * @param took how long it waited for the answer; null if there was none
     */
    record Addition(NodeId node, int amount, Duration at, Duration took) {

        boolean isAcknowledged() {
            return took != null;
        }

        boolean isAnsweredAtOnce() {
            return took != null && took.compareTo(AT_ONCE) <= 0;
        }
    }

    /** What a node shows at the end, and when its client heard it. */
    record Shown(NodeId node, long value, Event heard) {}

    /** The last addition where nothing goes wrong, and when nodes are asked there: gossip needs no second. */
    static final Duration ADDED = Duration.ofSeconds(4), SOON = ADDED.plusSeconds(10);
    /** When nodes are asked once more that did not agree before: servers that only exchange whole states need several rounds. */
    private static final Duration LATER = Duration.ofSeconds(120);
    /** Of the calm world: from when on nothing new is left to say, and its end. */
    static final Duration SETTLED = Duration.ofSeconds(20), END = Duration.ofSeconds(40);
    /** By then each member has exchanged whole states with another: memberlist does so every 30 s. */
    private static final Duration EXCHANGE = Duration.ofSeconds(31);
    private static final Duration CUT_FROM = Duration.ofSeconds(2), CUT_UNTIL = Duration.ofSeconds(5);
    private static final Duration CRASH = Duration.ofSeconds(3), BACK = Duration.ofSeconds(16);
    /** A message takes up to 20 ms; a server that answers immediately may still write to its disk. */
    static final Duration SLOWEST = Duration.ofMillis(20), AT_ONCE = SLOWEST.multipliedBy(5);
    private static final int MOST = 9;
    /** Two of these are too much for an {@code int}. */
    private static final int HUGE = 1_500_000_000;

    private final World world;
    private final Duration asked;
    private final int size;
    private final Interview interview;
    private final List<Addition> additions = new ArrayList<>();

    private Counted(Trial<Node<?>> trial, World world, Duration asked) {
        this.world = world;
        this.asked = asked;
        size = trial.size();
        Draws draws = trial.draws(1 + world.ordinal());
        int chosen = draws.nextInt(size);
        boolean isSigned = trial.draws(101).chance(0.5);
        var questions = new ArrayList<Question>();
        for (int server = 0; server < size; server++) {
            for (int k = 0; k < trial.length(); k++) {
                Duration time = time(server == chosen, k, draws);
                questions.add(new Question(time, server, new Add(questions.size() + 1, amount(draws, isSigned))));
            }
        }
        List<Question> adds = List.copyOf(questions);
        for (int server = 0; server < size; server++) questions.add(new Question(asked, server, new Read(questions.size() + 1)));
        List<Fault> faults = switch (world) {
            case CALM, SIGNED -> List.of();
            case CUT -> List.of(new Fault.Cut(CUT_FROM, CUT_UNTIL, List.of(chosen), Interview.others(size, chosen), false));
            case CRASH -> List.of(trial.draws(100).chance(0.5) ? new Fault.Crash(CRASH, BACK, chosen) : whileItAnswers(questions, chosen));
        };
        var settings = trial.settings().withLatency(Distribution.uniform(Duration.ofMillis(1), SLOWEST)).withFaults(faults)
                .withUntil(world == World.CALM ? END : asked.plusSeconds(1));
        interview = new Interview(trial, size, settings, questions);
        for (Question add : adds) {
            var said = (Add) add.said();
            additions.add(new Addition(NodeId.of(add.node()), said.delta(), add.at(), took(add.at(), said.msgId())));
        }
    }

    /** @param isSigned whether amounts around a fault may be negative: then a server has two totals to keep and to tell */
    private int amount(Draws draws, boolean isSigned) {
        int amount = 1 + draws.nextInt(MOST);
        return switch (world) {
            case CALM -> draws.chance(0.2) ? HUGE + amount : amount;
            case SIGNED -> draws.chance(0.2) ? 0 : draws.chance(0.6) ? -amount : amount;
            case CUT, CRASH -> isSigned && draws.chance(0.5) ? -amount : amount;
        };
    }

    /** How long it took until the client was told that the addition with this number is safe; null for never. */
    private Duration took(Duration asked, int number) {
        for (Answer a : interview.answers()) {
            if (a.said() instanceof AddOk(int n) && n == number) return Duration.ofNanos(a.heard().time()).minus(asked);
        }
        return null;
    }

    /** The node crashes between its answer to an addition and the sync that should have come before it, or the other way round. */
    private static Fault whileItAnswers(List<Question> questions, int chosen) {
        Duration last = questions.stream().filter(q -> q.node() == chosen && q.said() instanceof Add).map(Question::at)
                .filter(at -> at.compareTo(CRASH) < 0).max(Duration::compareTo).orElseThrow();
        return new Fault.CrashInside(last, BACK, chosen, 1);
    }

    static Counted of(Trial<Node<?>> trial, World world) {
        return trial.once(world, () -> {
            // Servers that agree are not watched any longer: each second of one that never stops sending is expensive.
            var soon = new Counted(trial, world, world.asked);
            return world == World.CALM || soon.agrees() || soon.isEndless() ? soon : new Counted(trial, world, LATER);
        });
    }

    /** @param isChosen whether this node is the one that something happens to @param k which of its additions, from 0 */
    private Duration time(boolean isChosen, int k, Draws draws) {
        return switch (world) {
            case CALM, SIGNED -> Duration.ofMillis(100 + draws.nextInt((int) ADDED.toMillis() - 100));
            case CUT -> CUT_FROM.plusMillis(draws.nextInt(2_900));
            // Right before it crashes, and soon after it is back; the others while it is away, when a server that is left alone knows it.
            case CRASH -> !isChosen ? Duration.ofMillis(12_000 + draws.nextInt(3_000))
                    : k % 2 == 0 ? CRASH.minusMillis(30 + draws.nextInt(100)) : BACK.plusMillis(50 + draws.nextInt(500));
        };
    }

    /** When clients ask what their nodes show. */
    Duration asked() {
        return asked;
    }

    /** Whether the run was cut because its budget of events was used up. */
    boolean isEndless() {
        return interview.isEndless();
    }

    Trace trace() {
        return interview.trace();
    }

    int size() {
        return size;
    }

    List<Addition> additions() {
        return additions;
    }

    /** Whether the server may crash before it has answered. */
    boolean mayBeLost(Addition a) {
        return world == World.CRASH && a.at().compareTo(CRASH) < 0;
    }

    /** The sum of what clients were told is added. */
    long sum() {
        return additions.stream().filter(Addition::isAcknowledged).mapToLong(Addition::amount).sum();
    }

    /** The sum of the additions with this sign that were never answered. */
    private long open(int sign) {
        return additions.stream().filter(a -> !a.isAcknowledged() && Integer.signum(a.amount()) == sign).mapToLong(Addition::amount).sum();
    }

    boolean hasNegatives() {
        return additions.stream().anyMatch(a -> a.amount() < 0);
    }

    /** Whether every node shows what was acknowledged, and perhaps what was never answered. */
    private boolean agrees() {
        return shown().size() == size && shown().stream().allMatch(this::isRight);
    }

    boolean isRight(Shown shown) {
        return shown.value() >= sum() + open(-1) && shown.value() <= sum() + open(1);
    }

    /** What each server shows at the end; one that does not answer is not there. */
    List<Shown> shown() {
        var all = new ArrayList<Shown>();
        for (int server = 0; server < size; server++) {
            int number = additions.size() + server + 1;
            for (Answer a : interview.answers()) {
                if (!(a.said() instanceof ReadOk(int n, long value)) || n != number) continue;
                all.add(new Shown(NodeId.of(server), value, a.heard()));
                break;
            }
        }
        return all;
    }

    /** Of the calm world: messages between servers since {@link #SETTLED}. */
    List<Event> sentWhenSettled() {
        return interview.sent(SETTLED);
    }

    /** Whether a node crashed after it had acknowledged an addition. */
    boolean crashedWithAdditions() {
        return trace().ofKind(Kind.CRASH).stream().anyMatch(crash -> additions.stream()
                .anyMatch(a -> a.isAcknowledged() && a.node().equals(crash.node())));
    }
}
