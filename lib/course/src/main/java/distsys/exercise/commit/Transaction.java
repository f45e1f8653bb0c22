package distsys.exercise.commit;

import distsys.algo.commit.Party;
import distsys.exercise.Find;
import distsys.judge.grade.Trial;
import distsys.model.ClientNode;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.MessageText;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** One transaction on nodes of the learner's class, and what became of it: read off the trace, for a learner's node cannot be asked. */
final class Transaction {

    /** What happens to the nodes. From {@link #ECHO} on, every part is possible. */
    enum Weather {
        /** Nothing, but messages may arrive twice. */ CALM,
        /** Nodes crash and come back, and messages are lost or late. */ ROUGH,
        /** The coordinator is cut off from one participant, and then crashes for good. */ ALONE,
        /** Some messages between the coordinator and one participant take long, and a participant may crash in the meantime. */ LATE,
        /** One participant votes, and then hears nothing for a long time. It restarts in that time, or the votes are late. */ DEAF,
        /** No participant hears the decision for a long time, and all nodes restart in that time. */ BLOCKED,
        /** Only one participant hears the decision, and is out of reach while it restarts. The coordinator crashes for good. */ RELAY,
        /** Most messages arrive twice, some of them when the transaction is over. */ ECHO,
        /** One participant votes, and is then cut off for so long that an answer with a limit to its patience gives up. */ OUTAGE,
        /** The coordinator crashes after the first thing that it does about the votes, whatever it did before. */ MIDWAY,
        /** A node that may still abort crashes when it has said so, and is back in time for a late Prepare or for late votes. */ RELAPSE,
        /** The vote of the last participant arrives after all others. */ STRAGGLER,
        /** An {@link #OUTAGE} of minutes. */ EXILE,
        /** Like {@link #CALM}, but the outcome is certain to be commit. */ WILLING,
        /** A {@link #RELAPSE} while the coordinator is down, so that none of its timeouts ends the transaction first. */ UNATTENDED;

        /** The one from {@link #BLOCKED} to {@link #MIDWAY} that this trial has. They are so narrow that a few runs of each are enough. */
        static Weather extra(Trial<Party> trial) {
            int turn = Math.floorMod(trial.seed(), 10);
            return turn == 0 ? OUTAGE : turn < 3 ? BLOCKED : turn < 5 ? MIDWAY : turn < 7 ? RELAY : ECHO;
        }
    }

    private static final Duration END = Duration.ofSeconds(4);
    private static final Distribution LATENCY = Distribution.uniform(ms(1), ms(5));
    /** So long an {@link Weather#OUTAGE} lasts. */
    private static final Duration AGES = Duration.ofSeconds(11);
    /** So long an {@link Weather#EXILE} lasts: thousands of an answer's timeouts. */
    private static final Duration MINUTES = Duration.ofSeconds(130);
    /** The text's three seconds, and a little more for the messages of the last exchange. */
    private static final Duration IN_TIME = Duration.ofMillis(3_100);
    /** More participants than a long has bits. */
    static final int CROWD = 70;
    /** The draws of crashes inside a handler stand apart from the others. */
    private static final int INSIDE = 100;
    /** So do those of a crash while a message is late. */
    private static final int MEANWHILE = 101;
    /** Fast enough to fit a whole exchange between two timeouts; ordinary; and so uneven that messages often overtake each other. */
    private static final List<Distribution> LATENCIES =
            List.of(Distribution.uniform(ms(1).dividedBy(10), ms(1).dividedBy(2)), LATENCY, Distribution.uniform(ms(1), ms(20)));
    /** A fault outlasts any sensible patience, and still leaves the nodes their three seconds before {@link #END}. */
    private static final int SHORTEST = 30, LONGEST = 900;

    /** A node committed or aborted its part. */
    record Finish(NodeId node, boolean commit, Event event) {}

    /** Tells some participants that their part cannot be done. */
    private static final class Client extends Node<Object> implements ClientNode {
        private final TreeSet<Integer> impossible;

        Client(TreeSet<Integer> impossible) {
            this.impossible = impossible;
        }

        @Override protected void start() {
            for (int i : impossible) send(members().get(i), new Party.Impossible());
        }

        @Override protected void receive(NodeId from, Object message) {}
    }

    /** Stands in for a very late duplicate. A network that slow would also fire timers, which the first stage must not need. */
    private static final class Echo extends Node<Object> {
        @Override protected void start() {
            after(Duration.ofMillis(25), new Party.Prepare());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Party.Prepare) send(members().get(1), message);
        }
    }

    final Trace trace;
    final List<Finish> finishes = new ArrayList<>();
    /** Participants that have voted yes, and when first. */
    final Map<NodeId, Event> yes = new TreeMap<>();
    /** Participants that have voted no, and when last. */
    final Map<NodeId, Event> lastNo = new TreeMap<>();
    /** Participants whose part cannot be done, by index. */
    final TreeSet<Integer> impossible = new TreeSet<>();
    final int machines;
    /** When the run ends. */
    final Duration end;
    /** Whether the simulation ran out of events before {@link #end}. */
    final boolean cutShort;
    /** In a run of the fault search: whether the coordinator dies for good. */
    boolean isAbandoned;
    /** From then on all nodes that ever come back are up, and no message is lost or late. */
    private Duration whole = Duration.ZERO;

    private Transaction(Trial<Party> trial, Weather weather, int participants) {
        Keyed draws = trial.draws(weather.ordinal());
        machines = participants + 1;
        end = outage(weather).plus(END);
        // These are about a commit. In an echo, too, the news that a part is impossible could arrive after the vote.
        boolean possible = weather.compareTo(Weather.ECHO) >= 0;
        if (!possible && draws.nextInt(3) == 0) impossible.add(1 + draws.nextInt(participants));
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        for (int i = 0; i < machines; i++) nodes.add(trial.nodes());
        nodes.add(() -> new Client(impossible));
        Settings settings = trial.settings().withUntil(end).withLatency(LATENCY);
        // In runs of this size, recording the nodes' fields would take most of the time.
        if (weather == Weather.EXILE || participants == CROWD) settings = settings.withEvents(Settings.KEEP).withKeep(Settings.KEEP, false);
        Outcome<Node<?>> outcome = trial.run(machines, faults(trial, settings, weather, draws), nodes);
        trace = outcome.trace();
        cutShort = outcome.ending() == Outcome.Ending.BUDGET;
        read();
    }

    private Transaction(Trial<Party> trial, Scene scene) {
        machines = trial.size() + 1;
        end = END;
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(Collections.nCopies(machines, trial.nodes()));
        if (scene == Scene.IMPOSSIBLE_PART || scene == Scene.REPEATED_VOTES) {
            impossible.add(trial.size());
            nodes.add(() -> new Client(impossible));
        }
        if (scene == Scene.LATE_COPIES) nodes.add(Echo::new);
        Settings settings = trial.settings().withUntil(end).withLatency(Scene.LATENCY);
        Outcome<Node<?>> outcome = trial.run(machines, with(settings, scene.faults(trial.size())), nodes);
        trace = outcome.trace();
        cutShort = outcome.ending() == Outcome.Ending.BUDGET;
        read();
    }

    /** A run of the fault search. Most have two participants, which are enough for most bugs. */
    Transaction(Trial<Party> trial) {
        Keyed draws = trial.draws(0);
        machines = 1 + (draws.chance(0.6) ? 2 : 1 + draws.nextInt(trial.size()));
        if (draws.chance(0.2)) impossible.add(1 + draws.nextInt(machines - 1));
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(Collections.nCopies(machines, trial.nodes()));
        if (!impossible.isEmpty()) nodes.add(() -> new Client(impossible));
        Settings settings = trial.settings().withLatency(impossible.isEmpty() ? draws.pick(LATENCIES) : LATENCY);
        FaultModel model = FaultModel.among(machines).recoveringWithin(END);
        Duration death = Duration.ZERO;
        if (draws.chance(0.4)) {
            // The search restarts whatever it crashes, so it must leave a coordinator alone that dies for good.
            death = ms(1 + draws.nextInt(draws.pick(List.of(15, 100, 600))));
            settings = settings.withFaults(List.of(new Fault.Crash(death, null, 0)));
            model = model.crashing(IntStream.range(1, machines).boxed().toList()).recoveringWithin(END.plus(death));
            isAbandoned = true;
        }
        trial.underFaults(model);
        Outcome<Node<?>> outcome = trial.run(machines, settings, nodes);
        trace = outcome.trace();
        whole = Collections.max(List.of(trial.healed(), death));
        end = whole.plus(END);
        cutShort = outcome.ending() == Outcome.Ending.BUDGET;
        read();
    }

    /** Whether each node whose part is impossible had saved that news before it did anything else. */
    boolean knowsWhatIsImpossible() {
        return impossible.stream().allMatch(node -> {
            List<Event> own = Find.all(trace, e -> e.time() > 0 && e.node() != null && e.node().index() == node && e.kind() != Kind.FAULT);
            return own.size() > 1 && own.getFirst().type().equals("Impossible") && own.get(1).kind() == Kind.SYNC;
        });
    }

    static Transaction of(Trial<Party> trial, Scene scene) {
        return trial.once(scene, () -> new Transaction(trial, scene));
    }

    static Transaction of(Trial<Party> trial, Weather weather) {
        return of(trial, weather, trial.size());
    }

    static Transaction of(Trial<Party> trial, Weather weather, int participants) {
        return trial.once(List.of(weather, participants), () -> new Transaction(trial, weather, participants));
    }

    private static Duration outage(Weather weather) {
        return weather == Weather.OUTAGE ? AGES : weather == Weather.EXILE ? MINUTES : Duration.ZERO;
    }

    private Settings faults(Trial<Party> trial, Settings settings, Weather weather, Keyed draws) {
        var faults = new ArrayList<Fault>();
        int chosen = 1 + draws.nextInt(machines - 1);
        switch (weather) {
            case CALM, WILLING -> {
                return settings.withDuplication(0.3);
            }
            case ROUGH -> {
                Duration at = ms(11 + draws.nextInt(25));
                int victim = draws.nextInt(2) * draws.nextInt(machines), kind = draws.nextInt(4);
                if (kind == 0) faults.add(new Fault.Partition(at, at.plusMillis(draws.chance(0.75) ? LONGEST : 150), List.of(0)));
                else faults.add(new Fault.Crash(at, at.plusMillis(20 + draws.nextInt(200)), victim));
                Keyed apart = trial.draws(INSIDE);
                if (kind != 0 && apart.chance(0.7)) {
                    // Most messages and records of a transaction come in the first ten milliseconds.
                    faults.set(0, new Fault.CrashInside(ms(1), ms(30 + apart.nextInt(200)), victim, 1 + apart.nextInt(machines)));
                }
                if (kind == 1) faults.add(new Fault.Lag(ms(0), ms(50), List.of(0), List.of(chosen), ms(40 + draws.nextInt(100))));
                if (kind == 2) faults.add(new Fault.Weather(ms(8), ms(300), 0.3, 0.2, Duration.ZERO));
                if (apart.chance(0.3)) {
                    Duration again = ms(250 + apart.nextInt(100));
                    faults.add(new Fault.Crash(again, again.plusMillis(20 + apart.nextInt(100)), apart.nextInt(machines)));
                }
            }
            case ALONE -> {
                Duration at = ms(9 + draws.nextInt(16));
                faults.add(new Fault.Cut(at, END.plusSeconds(1), List.of(0), List.of(chosen), false));
                faults.add(new Fault.Crash(at.plusMillis(5 + draws.nextInt(10)), null, 0));
                whole = faults.getLast().at();
                return settings.withFaults(faults);
            }
            case LATE -> {
                boolean toCoordinator = draws.chance(0.2);
                // Each doubling is equally likely, so that some lags fall between two timeouts, on whatever scale an answer has them.
                long lag = Math.round(SHORTEST * StrictMath.pow((double) LONGEST / SHORTEST, draws.nextInt(100) / 100.0));
                faults.add(new Fault.Lag(ms(0), ms(50), List.of(toCoordinator ? chosen : 0), List.of(toCoordinator ? 0 : chosen),
                        ms(lag)));
                if (!toCoordinator) faults.addAll(meanwhile(trial.draws(MEANWHILE), chosen, lag));
            }
            case DEAF -> faults.addAll(deaf(draws, chosen));
            case BLOCKED -> faults.addAll(blocked(draws));
            case RELAY -> faults.addAll(relay(draws, chosen));
            case MIDWAY -> faults.add(new Fault.CrashInside(ms(11), ms(60), 0, 1));
            case ECHO -> {
                return settings.withDuplication(0.9).withLatency(Distribution.exponential(ms(1), ms(10)));
            }
            case OUTAGE, EXILE -> {
                faults.add(new Fault.Cut(ms(15), outage(weather), others(0, chosen), List.of(chosen), true));
                faults.add(new Fault.Partition(ms(21), outage(weather), List.of(chosen)));
            }
            case RELAPSE -> faults.addAll(relapse(draws, chosen));
            case UNATTENDED -> faults.addAll(List.of(new Fault.Cut(ms(0), ms(21), List.of(0), List.of(chosen), true),
                    new Fault.Crash(ms(21), ms(LONGEST), 0), new Fault.CrashInside(ms(21), ms(LONGEST - 20), chosen, 1)));
            case STRAGGLER -> faults.add(new Fault.Lag(ms(0), ms(11), List.of(0), List.of(machines - 1), ms(10)));
        }
        return with(settings, faults);
    }

    /** Adds the faults, and notes when they are over. */
    private Settings with(Settings settings, List<Fault> faults) {
        for (Fault fault : faults) {
            Duration over = fault instanceof Fault.Lag lag ? lag.until().plus(lag.by()) : fault.until();
            if (over != null && over.compareTo(whole) > 0) whole = over;
        }
        return settings.withFaults(faults);
    }

    /** What happens to a participant while the Prepare for {@code chosen} is late by {@code lag} ms. */
    private List<Fault> meanwhile(Keyed draws, int chosen, long lag) {
        int kind = draws.nextInt(10), participants = machines - 1;
        // A restart makes a participant ask, or abort, before the coordinator times out, whatever timeouts an answer has.
        if (kind < 5) return List.of(new Fault.Crash(ms(17), ms(21), 1 + draws.nextInt(participants)));
        // Another one crashes between its record and its vote, in whichever order they come, and misses the decision.
        if (kind < 7) return List.of(new Fault.CrashInside(ms(8), ms(lag + 40), 1 + chosen % participants, 1));
        return List.of();
    }

    /** {@code chosen} gets its Prepare, and then misses the decision and the answers to its questions. */
    private List<Fault> deaf(Keyed draws, int chosen) {
        var cut = new Fault.Cut(ms(15), ms(LONGEST + 10), others(0, chosen), List.of(chosen), true);
        int kind = draws.nextInt(4);
        if (kind < 2) return List.of(cut, new Fault.Crash(ms(17), ms(21 + draws.nextInt(200)), chosen));
        // The votes arrive just after the cut has ended, so whatever the coordinator says then is the first thing that chosen hears.
        var late = new Fault.Lag(ms(0), ms(50), IntStream.range(1, machines).boxed().toList(), List.of(0), ms(LONGEST));
        // A restart makes even a very patient coordinator abort before that.
        return kind == 2 ? List.of(cut, late) : List.of(cut, late, new Fault.Crash(ms(17), ms(21), 0));
    }

    /** What a node answers after its restart must come from its disk, and what the coordinator announces then is lost. */
    private List<Fault> blocked(Keyed draws) {
        var faults = new ArrayList<Fault>(List.of(new Fault.Cut(ms(15), ms(LONGEST + 10), List.of(0), others(0, 0), true)));
        for (int node = 0; node < machines; node++) {
            int at = 30 + draws.nextInt(400);
            faults.add(new Fault.Crash(ms(at), ms(at + 10), node));
        }
        // A second restart shows whether the first one has spoilt the disk.
        for (int node = 0; node < machines; node++) {
            int at = 450 + draws.nextInt(400);
            if (draws.chance(0.5)) faults.add(new Fault.Crash(ms(at), ms(at + 10), node));
        }
        return faults;
    }

    /** The crash comes after one effect: an abort that was sent before it was on the disk is forgotten, and the node goes on to commit. */
    private List<Fault> relapse(Keyed draws, int chosen) {
        if (draws.chance(0.2)) {
            return List.of(new Fault.Lag(ms(0), ms(16), others(0, 0), List.of(0), ms(LONGEST - 20)),
                    new Fault.CrashInside(ms(11), ms(LONGEST - 20), 0, 1));
        }
        // Another participant restarts, so that it asks before the coordinator times out. Some answers wait a while before they ask.
        int lag = draws.chance(0.6) ? 16 : 32 << draws.nextInt(5);
        return List.of(new Fault.Lag(ms(0), ms(11), List.of(0), List.of(chosen), ms(lag)),
                new Fault.Crash(ms(16), ms(17), 1 + chosen % (machines - 1)), new Fault.CrashInside(ms(9), ms(10 + lag), chosen, 1));
    }

    /** The others learn the outcome only if they keep asking {@code chosen}, and if it answers from its disk. */
    private List<Fault> relay(Keyed draws, int chosen) {
        List<Integer> others = others(1, chosen);
        var faults = new ArrayList<Fault>(List.of(new Fault.Cut(ms(15), ms(LONGEST + 10), List.of(0, chosen), others, true),
                new Fault.Crash(ms(40), null, 0), new Fault.Crash(ms(300), ms(310), chosen)));
        if (draws.chance(0.5)) for (int node : others) faults.add(new Fault.Crash(ms(400), ms(410), node));
        return faults;
    }

    /** The nodes from {@code first} on, except {@code chosen}. */
    private List<Integer> others(int first, int chosen) {
        return IntStream.range(first, machines).filter(i -> i != chosen).boxed().toList();
    }

    private static Duration ms(long n) {
        return Duration.ofMillis(n);
    }

    private void read() {
        for (Event e : trace.events()) {
            if (e.kind() == Kind.SEND && isVote(e.message(), true)) yes.putIfAbsent(e.node(), e);
            if (e.kind() == Kind.SEND && isVote(e.message(), false)) lastNo.put(e.node(), e);
            if (e.kind() != Kind.LOG) continue;
            String text = LogLine.of(e).text();
            if (text.equals(Party.COMMITS) || text.equals(Party.ABORTS)) finishes.add(new Finish(e.node(), text.equals(Party.COMMITS), e));
        }
    }

    private static boolean isVote(MessageText sent, boolean yes) {
        return sent.type().equals("Vote") && sent.has("yes") && sent.text("yes").equals(String.valueOf(yes));
    }

    /** From when on all nodes were up, for a sentence. */
    String whole() {
        return Times.text(whole.toNanos());
    }

    /** Whether this node took more than the three seconds that the text allows, from the time when nothing failed any more. */
    boolean isOverdue(Finish finish) {
        return finish.event().time() > whole.plus(IN_TIME).toNanos();
    }

    /** When the faults were over, in nanoseconds. */
    long healedAt() {
        return whole.toNanos();
    }

    /** Whether the faults were over when this happened. */
    boolean isHealed(Event event) {
        return event.time() >= whole.toNanos();
    }

    /** Such as {@code aborted in late() at 110 ms}. */
    String describe(Finish finish) {
        return (finish.commit() ? "committed" : "aborted") + where(finish.event());
    }

    /** Such as {@code " in late() at 110 ms"}. */
    String where(Event effect) {
        return " in " + Call.containing(effect, trace).method() + " at " + Times.text(effect.time());
    }

    Finish of(NodeId node) {
        return finishes.stream().filter(f -> f.node().equals(node)).findFirst().orElse(null);
    }

    /** @param step the event at which the node went wrong */
    record Cause(String headline, String sentence, Event step) {}

    /** What a node did that led to these two different outcomes, as far as the trace tells. */
    Cause cause(Finish first, Finish other) {
        for (Finish again : finishes) {
            Finish before = of(again.node());
            if (before.commit() == again.commit()) continue;
            return new Cause("A node changes its decision.",
                    Call.name(again.node()) + " " + describe(before) + ", and then " + describe(again) + ".", again.event());
        }
        String result = "; " + (first.commit() ? first : other).node() + " committed, but " + (first.commit() ? other : first).node()
                + " aborted.";
        for (Event e : trace.ofKind(Kind.SEND)) {
            if (!e.message().type().equals("Decision") || !e.message().has("commit")) continue;
            boolean commit = e.message().text("commit").equals("true");
            if (finishes.stream().anyMatch(f -> f.node().equals(e.node()) && f.commit() == commit && f.event().seq() < e.seq())) continue;
            if (commit && finishes.stream().anyMatch(f -> f.node().equals(e.node()) && f.event().seq() < e.seq())) {
                return new Cause("A node says commit after it has aborted.",
                        Call.name(e.node()) + " had aborted when it sent Decision(true)" + where(e) + result, e);
            }
            String role = e.node().index() == 0 ? "The coordinator" : "A participant";
            return new Cause(role + (commit ? " says commit before it has committed." : " says abort before it has aborted."),
                    e.node() + " sent Decision(" + commit + ") to " + e.to() + " without having called finish(" + commit + "),"
                            + where(e) + result, e);
        }
        for (Finish f : finishes) {
            Event vote = yes.get(f.node());
            if (!f.commit() && vote != null && vote.seq() < f.event().seq() && trace.ofKind(Kind.DELIVER).stream()
                    .noneMatch(e -> e.node().equals(f.node()) && e.type().equals("Decision") && e.seq() < f.event().seq())) {
                return new Cause("A participant votes yes, and then aborts on its own.",
                        f.node() + " " + describe(f) + " without waiting for the decision" + result + crashAfter(vote, f), f.event());
            }
            if (!f.commit() && vote != null && vote.seq() > f.event().seq()) {
                return new Cause("A participant aborts, and then votes yes.",
                        f.node() + " " + describe(f) + ", and still voted yes" + where(vote) + result, vote);
            }
        }
        return new Cause("One node commits, another aborts.", Call.name(first.node()) + " " + describe(first) + ", but "
                + Call.name(other.node()) + " " + describe(other) + ".", other.event());
    }

    /** A sentence about the voter's crash before it finished; empty if it had none. */
    private String crashAfter(Event vote, Finish finish) {
        NodeId node = vote.node();
        Event crash = trace.ofKind(Kind.CRASH).stream()
                .filter(e -> e.node().equals(node) && e.seq() > vote.seq() && e.seq() < finish.event().seq()).findFirst().orElse(null);
        if (crash == null) return "";
        long began = Call.containing(vote, trace).trigger().seq();
        boolean hasSynced = trace.ofKind(Kind.SYNC).stream()
                .anyMatch(e -> e.node().equals(node) && e.seq() > began && e.seq() < crash.seq());
        return " " + node + " had crashed after its vote" + (hasSynced ? "." : ", without having synced a record of it.");
    }

    List<NodeId> machines() {
        return trace.nodes().subList(0, machines);
    }

    /** Whether a participant has finished, or is still free to abort. */
    boolean canEnd() {
        return yes.size() < machines - 1 || finishes.stream().anyMatch(f -> f.node().index() > 0);
    }

    /** Whether a participant had finished by the time that the faults were over. */
    boolean isOutcomeKnown() {
        return finishes.stream().anyMatch(f -> f.node().index() > 0 && f.event().time() <= healedAt());
    }

    /** Whether a participant that had not voted yes acted on a question. */
    boolean hasEarlyAnswer() {
        for (NodeId node : machines().subList(1, machines)) {
            for (Call call : Call.at(node, trace)) {
                if (yes.containsKey(node) && yes.get(node).seq() < call.trigger().seq()) break;
                if (call.is("question") && !call.effects().isEmpty()) return true;
            }
        }
        return false;
    }
}
