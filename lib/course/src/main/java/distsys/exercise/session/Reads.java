package distsys.exercise.session;

import distsys.algo.session.Board;
import distsys.algo.session.Fan;
import distsys.algo.session.Game;
import distsys.algo.session.Guarantee;
import distsys.algo.session.Need;
import distsys.algo.session.Score;
import distsys.algo.session.Session;
import distsys.judge.grade.Trial;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distance;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What a client reads that asks each time for another guarantee, and writes now and then; somebody else writes, too. */
final class Reads {

    /** How old an answer may be: another age for each read. */
    private static final List<Duration> OLDEST = List.of(Duration.ofMillis(60), Duration.ofMillis(150), Duration.ofMillis(400));
    private static final Duration END = Duration.ofSeconds(3);

    /**
     * One read.
     *
     * @param asked   when, and {@code answered} when the answer came
     * @param oldest  how old an answer may be if staleness is bounded
     * @param need    what the learner's session asked for, with 0 in place of anything negative
     * @param wrote   the number of the client's last write before it asked
     * @param seen    the most that an answer had known before it asked
     * @param version what this answer knew
     */
    record Read(Guarantee guarantee, Duration asked, Duration answered, Duration oldest, Need need, int wrote, int seen, int version) {

        /** What the guarantee needs. */
        Need least() {
            return switch (guarantee) {
                case STRONG -> new Need(0, asked);
                case BOUNDED_STALENESS -> new Need(0, asked.minus(oldest)).and(Need.NOTHING);
                case MONOTONIC_READS -> new Need(seen, Duration.ZERO);
                case READ_MY_WRITES -> new Need(wrote, Duration.ZERO);
                case CONSISTENT_PREFIX, EVENTUAL -> Need.NOTHING;
            };
        }

        /** What the client knows of was written before now, so if all of that is needed, it costs nothing to ask for its number, too. */
        Need most() {
            return least().since().equals(asked) ? new Need(Math.max(seen, wrote), asked) : least();
        }

        boolean isTooLittle() {
            return need != null && need.since() != null && !need.and(least()).equals(need.and(Need.NOTHING));
        }

        boolean isTooMuch() {
            return !need.and(most()).equals(most());
        }

        /** A sentence about what the session has been told. */
        String past() {
            return "The client had " + (wrote == 0 ? "written nothing" : "written run " + wrote) + ", and its responses had known "
                    + (seen == 0 ? "no run" : "run " + seen) + ".";
        }
    }

    private record Next() {}
    private record Write() {}

    /** Somebody else who scores. */
    private static final class Other extends Node<Object> {
        @Override protected void start() {
            after(random().exponential(Duration.ofMillis(120)), new Write());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof Write)) return;
            send(members().getFirst(), new Board.Scored(random().nextInt(2) == 0));
            after(random().exponential(Duration.ofMillis(120)), new Write());
        }
    }

    private static final class Client extends Fan implements ClientNode {
        /** Transient, for it is the learner's, and no part of what a picture shows. */
        private final transient Session session;
        private final int reads;
        private final List<Read> done = new ArrayList<>();
        private int wrote, seen, mine;
        private Read open;

        Client(Session session, int reads) {
            super(true, Need.NOTHING);
            this.session = session;
            this.reads = reads;
        }

        @Override protected void start() {
            after(Duration.ofMillis(100), new Next());
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Next _ -> {
                    if (random().nextInt(3) == 0) send(members().getFirst(), new Board.Scored(true));
                    else ask();
                }
                case Board.Noted noted -> {
                    wrote = noted.version();
                    session.wrote(wrote);
                    ask();
                }
                default -> super.receive(from, message);
            }
        }

        private void ask() {
            // More often than the others: a mistake with it shows only if a weaker read comes between two of them.
            Guarantee guarantee = random().nextInt(3) == 0 ? Guarantee.MONOTONIC_READS : random().pick(List.of(Guarantee.values()));
            Duration oldest = random().pick(OLDEST);
            Need need = fromStart(session.need(guarantee, now(), oldest));
            open = new Read(guarantee, now(), null, oldest, need, wrote, seen, 0);
            read(need == null || need.since() == null ? Need.NOTHING : need);
        }

        /** A time before the start demands as little as the start does, and would be a negative duration in the picture of the run. */
        private static Need fromStart(Need need) {
            return need == null || need.since() == null ? need : need.and(Need.NOTHING);
        }

        @Override protected NodeId choose() {
            return members().get(1 + random().nextInt(2));
        }

        @Override protected void saw(Score score, int version) {
            done.add(new Read(open.guarantee, open.asked, now(), open.oldest, open.need, open.wrote, open.seen, version));
            seen = Math.max(seen, version);
            session.read(version);
            if (done.size() < reads) after(random().delay(Duration.ofMillis(5), Duration.ofMillis(60)), new Next());
        }
    }

    final Trace trace;
    final List<Read> all;
    /** When the first server noted each run, by number. */
    final TreeMap<Integer, Duration> noted = new TreeMap<>();

    private Reads(Trial<Session> trial) {
        var client = new Client[1];
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        for (int i = 0; i < Board.SERVERS; i++) nodes.add(() -> new Board(new Game(""), Duration.ofMillis(30)));
        nodes.add(Other::new);
        nodes.add(() -> client[0] = new Client(trial.make(), trial.length()));
        var settings = trial.settings().withUntil(END).withLatency(Distribution.exponential(Duration.ofMillis(1), Duration.ofMillis(20)))
                .withDistances(List.of(new Distance(List.of(0), List.of(), Duration.ofMillis(20))))
                .withFaults(List.of(new Fault.Lag(Duration.ZERO, null, List.of(0), List.of(2), Duration.ofMillis(400))));
        trace = trial.run(settings, nodes).trace();
        all = client[0].done;
        for (var e : trace.events()) {
            if (e.kind() == Kind.DELIVER && e.type().equals("Scored")) noted.put(noted.size() + 1, Duration.ofNanos(e.time()));
        }
    }

    static Reads of(Trial<Session> trial) {
        return trial.once("reads", () -> new Reads(trial));
    }

    /** How many runs there were at this time. */
    int runs(Duration time) {
        return (int) noted.values().stream().filter(at -> at.compareTo(time) <= 0).count();
    }
}
