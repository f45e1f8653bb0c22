package distsys.run.search;

import static distsys.run.search.Style.logScale;

import distsys.model.Draws;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.FaultModel.Failure;
import distsys.run.search.OpenFaults.Open;
import distsys.run.search.OpenFaults.Shape;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Draws the nodes, links and message types of a {@link Move}, and begins its faults. */
final class Moves {

    private final Draws draws;
    private final FaultModel model;
    private final Style style;
    private final Aim aim;
    private final OpenFaults faults;
    private final List<Integer> network;
    private final boolean isFifo;
    private List<Open> split = List.of();

    Moves(Draws draws, FaultModel model, Style style, Aim aim, OpenFaults faults, boolean isFifo) {
        this.isFifo = isFifo;
        this.draws = draws;
        this.model = model;
        this.style = style;
        this.aim = aim;
        this.faults = faults;
        network = model.network();
    }

    /** Returns the faults whose common end has yet to be chosen. */
    List<Open> make(Move move) {
        List<Integer> mortal = model.mortal();
        return switch (move) {
            case ISOLATE -> isolate(aim.node(draws, network));
            case CUT -> {
                List<Integer> one = List.of(aim.node(draws, network));
                List<Integer> other = List.of(draws.pick(without(network, one)));
                yield separate(one, other, draws.chance(Policy.CUT_ONE_WAY));
            }
            case SPLIT -> split();
            case DROP, HOLD, REPEAT -> List.of(intercept(move));
            case HOLD_FIRST -> List.of(intercept(isFifo ? Move.HOLD : move));
            case CRASH -> crash(aim.node(draws, mortal));
            case REBOOT -> {
                var crashes = new ArrayList<Open>();
                boolean isAll = draws.chance(Policy.REBOOT_ALL);
                for (int node : isAll ? mortal : List.of(aim.node(draws, mortal))) {
                    crashes.addAll(crash(node));
                }
                crashes.forEach(faults::end);
                yield List.of();
            }
            case CRASH_INSIDE -> crashInside((int) logScale(draws, 1, 8) - 1);
            case CRASH_BEFORE_SYNC -> {
                List<Open> crash = crashInside(OpenFaults.UNTIL_A_SYNC);
                crash.forEach(faults::aimAtSync);
                yield crash;
            }
            case PAUSE -> {
                int node = aim.node(draws, mortal);
                if (!faults.isTaken(node)) faults.pause(node, style.duration(draws));
                yield List.of();
            }
            case STALL -> {
                List<Integer> rest = without(mortal, List.of(draws.pick(mortal)));
                List<Integer> late = rest.isEmpty() || draws.chance(Policy.STALL_ONE)
                        ? List.of(aim.node(draws, mortal))
                        : draws.chance(Policy.STALL_ALL) ? mortal : rest;
                yield List.of(faults.begin((at, until) -> new Fault.LateTimers(at, until, late)));
            }
            case HEAL -> {
                faults.endAll();
                yield List.of();
            }
            case REQUESTS -> throw new IllegalArgumentException("requests are no fault");
        };
    }

    /** The nodes that crash for good in the end: none, one, or as many as may. */
    List<Integer> victims() {
        int most = Math.min(model.mostDead(), model.mortal().size());
        if (most == 0 || !draws.chance(Policy.CRASH_FOR_GOOD)) return List.of();
        var order = new ArrayList<>(draws.shuffled(model.mortal()));
        Collections.swap(order, 0, order.indexOf(aim.node(draws, model.mortal())));
        return order.stream().limit(draws.chance(Policy.ALL_THAT_MAY) ? most : 1).sorted().toList();
    }

    private List<Open> isolate(int node) {
        return separate(List.of(node), without(network, List.of(node)),
                draws.chance(Policy.ISOLATE_ONE_WAY));
    }

    /** Mostly takes a majority away from whoever leads, and leaves it just that. */
    private List<Open> split() {
        var order = new ArrayList<>(draws.shuffled(network));
        if (draws.chance(Policy.SPLIT_OFF_LEADER.in(style.tactic()))) {
            Collections.swap(order, 0, order.indexOf(aim.broadcaster(draws, network)));
        }
        int most = network.size() / 2;
        int count = draws.chance(Policy.LARGEST_MINORITY) ? most : 1 + draws.nextInt(most);
        List<Open> previous = split;
        split = separate(order.subList(0, count), order.subList(count, order.size()), false);
        previous.forEach(faults::end);
        return split;
    }

    /** What is held instead of lost arrives when the sides meet again, as news from the past. */
    private List<Open> separate(List<Integer> some, List<Integer> others, boolean isOneWay) {
        boolean isInward = draws.chance(Policy.BLOCK_INWARD);
        List<Integer> from = isInward ? others : some, to = isInward ? some : others;
        boolean holds = holds(), holdsReplies = holds();
        if (isOneWay) return List.of(block(from, to, holds));
        if (holds || holdsReplies) {
            return List.of(block(from, to, holds), block(to, from, holdsReplies));
        }
        return List.of(faults.begin((at, until) -> new Fault.Cut(at, until, some, others, false)));
    }

    private boolean holds() {
        return !model.failures().contains(Failure.LOSS)
                || model.failures().contains(Failure.DELAY) && draws.chance(style.holds());
    }

    private Open block(List<Integer> from, List<Integer> to, boolean holds) {
        return faults.begin((at, until) -> holds ? new Fault.Hold(at, until, from, to, null)
                : new Fault.Cut(at, until, from, to, true));
    }

    /** Mostly the latest message and those like it. */
    private Open intercept(Move move) {
        boolean isAimed = aim.hasMessage() && draws.chance(Policy.AT_LATEST_MESSAGE);
        int sender = isAimed ? aim.sender() : draws.pick(network);
        int receiver = isAimed ? aim.receiver() : draws.pick(without(network, List.of(sender)));
        int reach = draws.nextInt(Policy.WIDEN_ONE_IN);
        List<Integer> from = reach == 0 ? without(network, List.of(receiver)) : List.of(sender);
        List<Integer> to = reach == 1 ? without(network, List.of(sender)) : List.of(receiver);
        // On a FIFO link, messages of other types must not overtake those that are held.
        boolean hasType = isAimed && draws.chance(Policy.ONLY_ITS_TYPE)
                && !(isFifo && move == Move.HOLD);
        String type = hasType ? aim.type() : null;
        Shape shape = switch (move) {
            case DROP -> (at, until) -> new Fault.Drop(at, until, from, to, type);
            case HOLD -> (at, until) -> new Fault.Hold(at, until, from, to, type);
            case HOLD_FIRST -> (at, until) -> new Fault.HoldFirst(at, until, from, to, type);
            default -> (at, until) -> new Fault.Repeat(at, until, from, to, type);
        };
        Open fault = faults.begin(shape);
        if (move == Move.DROP && draws.chance(Policy.DROP_FEW)) {
            fault.endAfter((int) logScale(draws, 1, 4), Kind.DROP);
        }
        // A stale message does most harm just before or just after a fresh one like it.
        if ((move == Move.HOLD_FIRST || move == Move.REPEAT)
                && draws.chance(Policy.STALE_BESIDE_FRESH)) {
            fault.endAfter((int) logScale(draws, 1, 24),
                    draws.chance(Policy.AT_FRESH_SEND) ? Kind.SEND : Kind.DELIVER);
        }
        return fault;
    }

    private List<Open> crash(int node) {
        if (faults.isTaken(node)) return List.of();
        return List.of(faults.begin((at, until) -> new Fault.Crash(at, until, node)));
    }

    /** What a crash inside a handler leaves half done is soon repaired, unless the node is back. */
    void crashed(Event crash) {
        for (Open one : faults.open()) {
            boolean isIts = one.fault instanceof Fault.CrashInside f
                    && f.node() == crash.node().index();
            if (!isIts || !draws.chance(Policy.QUICK_RESTART)) continue;
            long downFor = logScale(draws, style.scale() / 300.0, style.scale() / 10.0);
            faults.endBy(one, crash.time() + downFor);
        }
    }

    private List<Open> crashInside(int effects) {
        for (Open down : faults.open()) {
            if (!(down.fault instanceof Fault.Crash crash)) continue;
            if (!draws.chance(Policy.CRASH_IN_RECOVERY)) continue;
            // It restarts, and crashes again while it recovers.
            Open again = faults.begin(inside(crash.node(), effects));
            faults.end(down);
            return List.of(again);
        }
        boolean isReceiver = model.mortal().contains(aim.receiver())
                && draws.chance(Policy.CRASH_RECEIVER);
        int node = isReceiver ? aim.receiver() : aim.node(draws, model.mortal());
        if (faults.isTaken(node)) return List.of();
        return List.of(faults.begin(inside(node, effects)));
    }

    private static Shape inside(int node, int effects) {
        return (at, until) -> new Fault.CrashInside(at, until, node, effects);
    }

    private static List<Integer> without(List<Integer> nodes, List<Integer> some) {
        var rest = new ArrayList<>(nodes);
        rest.removeAll(some);
        return rest;
    }
}
