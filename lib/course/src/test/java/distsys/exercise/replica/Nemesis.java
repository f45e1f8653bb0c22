package distsys.exercise.replica;

import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Forces one change of leader after another, and interrupts each leader at a random point of its work.
 *
 * <p>Faults at random times mostly hit an idle cluster. Raft's bugs need several leaders in a row that each leave something half done, so
 * this waits for an election to end, gives the winner notes and some of the servers to reach, and strikes a few messages later. The
 * probabilities were chosen by how many of the lab's mutants they expose per event. It shares no blind spot with the fault search, so it
 * can tell whether a mutant that passes the checks is unsafe.
 */
final class Nemesis extends Adversary {

    private static final int NO_LEADER = -1;
    private static final Distribution UNEVEN = Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(30));

    private final boolean restarts;
    private final IntConsumer ask;
    private int electionsLeft;
    /** The latest winner, which may have been deposed since. */
    private int leader = NO_LEADER;
    private int lastReceiver;
    private boolean replaysAfterNote;

    /**
     * @param restarts whether servers may crash
     * @param ask      sends a new note to this server
     */
    Nemesis(Draws draws, int size, int elections, boolean restarts, IntConsumer ask) {
        super(draws, size);
        this.restarts = restarts;
        this.ask = ask;
        electionsLeft = elections;
    }

    /** A run of about 2,000 events, with enough elections for figure 8. */
    static Seen storm(Storms part, Trial<Node<?>> trial, Draws draws) {
        Settings settings = Storms.settings(trial, draws);
        if (draws.chance(0.3)) settings = settings.withDuplication(0.2).withLoss(0.05).withLatency(UNEVEN);
        return part.run(trial, settings, ask -> new Nemesis(draws, trial.size(), 8, part.restarts, ask));
    }

    @Override void begin() {
        if (draws.chance(0.5)) hurry(draws.nextInt(size));
        election();
    }

    @Override void observe(Event e) {
        if (isWin(e)) leader = e.node().index();
        if (e.kind() == Kind.DELIVER && isServer(e.node())) {
            lastReceiver = e.node().index();
            // An old reply does most harm while the leader waits for a new one.
            if (replaysAfterNote && !isServer(e.from()) && lastReceiver == leader) {
                replaysAfterNote = false;
                disrupt.replay(disrupt.all(), leader, 12, Duration.ofMillis(1));
            }
        }
    }

    /** Takes a majority away from the leader, and waits until that majority elects a new one. */
    private void election() {
        disrupt.heal();
        if (electionsLeft-- == 0) {
            await(400, _ -> false, this::lastNote);
            return;
        }
        List<Integer> others = draws.shuffled(disrupt.allBut(List.of(leader)));
        List<Integer> voters = draws.chance(0.6) ? others.subList(0, size / 2 + 1) : others;
        if (draws.chance(0.1)) cutSingleLinks(others);
        else separate(voters, draws.chance(0.5));
        if (leader != NO_LEADER && draws.chance(0.3)) notes();
        if (leader != NO_LEADER && restarts && draws.chance(0.4)) disrupt.reboot(voters, false);
        mischief();
        await(900, Nemesis::isWin, this::reign);
    }

    /** The leader still hears the others, and two servers that cannot hear each other share the remaining voters. */
    private void cutSingleLinks(List<Integer> others) {
        List<Integer> two = draws.shuffled(disrupt.all());
        disrupt.cut(two.subList(0, 1), two.subList(1, 2), false);
        if (leader != NO_LEADER) disrupt.cut(List.of(leader), others, true);
    }

    private void separate(List<Integer> side, boolean restStaysTogether) {
        List<Integer> rest = disrupt.allBut(side);
        disrupt.cut(side, rest, false);
        if (!restStaysTogether) disrupt.isolate(rest);
    }

    /** Lets the leader work for a moment: until some messages have arrived, until it commits, or for a random time. */
    private void reign() {
        if (leader == NO_LEADER) {
            election();
            return;
        }
        if (draws.chance(0.7)) chooseFollowers();
        if (draws.chance(0.7)) notes();
        mischief();
        Runnable move = draws.chance(0.45) ? this::reign : this::election;
        int[] deliveries = {1 + draws.nextInt(2 << draws.nextInt(4))};
        switch (draws.nextInt(3)) {
            case 0 -> await(90, e -> e.kind() == Kind.DELIVER && isServer(e.from()) && isServer(e.node()) && --deliveries[0] == 0, move);
            case 1 -> await(90, e -> Seen.committedIndex(e) > 0 && e.node().index() == leader, move);
            default -> await(30 + draws.nextInt(90), _ -> false, move);
        }
    }

    /** The leader reaches no other server, one server too few for a majority, just enough, or all. */
    private void chooseFollowers() {
        double x = draws.nextDouble();
        int reach = x < 0.3 ? 0 : x < 0.55 ? size / 2 - 1 : x < 0.85 ? size / 2 : size - 1;
        var side = new ArrayList<>(draws.shuffled(disrupt.allBut(List.of(leader))).subList(0, reach));
        side.add(leader);
        disrupt.heal();
        disrupt.cut(side, disrupt.allBut(side), draws.chance(0.4));
    }

    /** Now and then there are more than fit into a small batch. */
    private void notes() {
        replaysAfterNote = draws.chance(0.4);
        int count = draws.chance(0.15) ? 4 + draws.nextInt(4) : 1 + draws.nextInt(3);
        for (int i = 0; i < count; i++) ask.accept(leader);
    }

    private void mischief() {
        if (draws.chance(0.15)) disrupt.replay(disrupt.all(), draws.nextInt(size), 6, Duration.ofMillis(30));
        if (leader != NO_LEADER && draws.chance(0.25)) delay(leader);
        if (!restarts || !draws.chance(0.35)) return;
        List<Integer> victims = switch (draws.nextInt(4)) {
            case 0 -> disrupt.all();
            case 1 -> List.of(Math.max(0, leader));
            case 2 -> List.of(lastReceiver);
            default -> List.of(draws.nextInt(size));
        };
        disrupt.reboot(victims, draws.chance(0.3));
    }

    /** Holds back what is sent between this server and some others in the next moments, briefly or for several terms. */
    private void delay(int server) {
        Duration now = Duration.ofNanos(simulation.now());
        List<Integer> one = List.of(server), some = draws.shuffled(disrupt.allBut(one)).subList(0, 1 + draws.nextInt(size - 1));
        Duration until = now.plusMillis(10 + draws.nextInt(50));
        Duration by = Duration.ofMillis(draws.chance(0.5) ? 20 + draws.nextInt(80) : 200 + draws.nextInt(700));
        simulation.inject(draws.chance(0.5) ? new Fault.Lag(now, until, one, some, by) : new Fault.Lag(now, until, some, one, by));
    }

    /** Doubles the speed of one server's clock, so that it wins elections more often than the others. */
    private void hurry(int server) {
        simulation.inject(new Fault.ClockDrift(Duration.ofNanos(simulation.now()), server, 1));
    }

    /** A new note makes every server commit what came before it, and so brings to light any logs that differ. */
    private void lastNote() {
        if (leader != NO_LEADER) ask.accept(leader);
        await(120, _ -> false, null);
    }
}
