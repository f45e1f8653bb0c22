package distsys.run.search;

import static distsys.run.search.Style.logScale;

import distsys.model.Draws;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.search.OpenFaults.Open;
import distsys.run.search.OpenFaults.Shape;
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
    private Open split;

    Moves(Draws draws, FaultModel model, Style style, Aim aim, OpenFaults faults) {
        this.draws = draws;
        this.model = model;
        this.style = style;
        this.aim = aim;
        this.faults = faults;
        network = model.network();
    }

    /** Returns the fault whose end has yet to be chosen; null if there is none. */
    Open make(Move move) {
        switch (move) {
            case ISOLATE, CUT -> {
                List<Integer> one = List.of(aim.node(draws, network)), rest = without(network, one);
                return cut(one, move == Move.CUT ? List.of(draws.pick(rest)) : rest);
            }
            case SPLIT -> {
                return split();
            }
            case DROP, HOLD, REPEAT -> {
                return intercept(move);
            }
            case CRASH -> {
                return crash(aim.node(draws, model.mortal()));
            }
            case CRASH_INSIDE -> {
                return crashInside();
            }
            case STALL -> {
                List<Integer> one = List.of(aim.node(draws, model.mortal()));
                List<Integer> rest = without(model.mortal(), List.of(draws.pick(model.mortal())));
                List<Integer> late = rest.isEmpty() || draws.chance(0.5) ? one : rest;
                return faults.begin((at, until) -> new Fault.LateTimers(at, until, late));
            }
            case REBOOT -> reboot();
            case PAUSE -> {
                int node = aim.node(draws, model.mortal());
                if (!faults.isTaken(node)) faults.pause(node, style.duration(draws));
            }
            case HEAL -> faults.endAll();
            case REQUESTS -> throw new IllegalArgumentException("requests are no fault");
        }
        return null;
    }

    private Open cut(List<Integer> some, List<Integer> others) {
        boolean isOneWay = draws.chance(Tune.of("oneWay", 0.4)), isInward = draws.chance(0.5);
        return faults.begin((at, until) -> isInward ? new Fault.Cut(at, until, others, some, isOneWay)
                : new Fault.Cut(at, until, some, others, isOneWay));
    }

    private Open split() {
        if (split != null) faults.end(split);
        var order = new ArrayList<>(draws.shuffled(network));
        if (draws.chance(Tune.of("deposes", 0.5))) Collections.swap(order, 0, order.indexOf(aim.broadcaster(draws, network)));
        int most = network.size() / 2;
        int count = draws.chance(Tune.of("bare", 0.6)) ? most : 1 + draws.nextInt(most);
        List<Integer> side = order.subList(0, count), rest = without(network, side);
        boolean isOneWay = draws.chance(Tune.of("splitOneWay", 0.15)), isInward = draws.chance(0.5);
        if (isOneWay) { split = faults.begin((at, until) -> new Fault.Cut(at, until, isInward ? rest : side, isInward ? side : rest, true)); return split; }
        split = faults.begin((at, until) -> new Fault.Cut(at, until, side, rest, false));
        return split;
    }

    /** Mostly the latest message and those like it. */
    private Open intercept(Move move) {
        boolean isAimed = aim.hasMessage() && draws.chance(Tune.of("aimMsg", 0.8));
        int sender = isAimed ? aim.sender() : draws.pick(network);
        int receiver = isAimed ? aim.receiver() : draws.pick(without(network, List.of(sender)));
        int reach = draws.nextInt(5);
        List<Integer> from = reach == 0 ? without(network, List.of(receiver)) : List.of(sender);
        List<Integer> to = reach == 1 ? without(network, List.of(sender)) : List.of(receiver);
        String type = isAimed && draws.chance(Tune.of("typed", 0.7)) ? aim.type() : null;
        Shape shape = switch (move) {
            case DROP -> (at, until) -> new Fault.Drop(at, until, from, to, type);
            case HOLD -> (at, until) -> new Fault.Hold(at, until, from, to, type);
            default -> (at, until) -> new Fault.Repeat(at, until, from, to, type);
        };
        Open fault = faults.begin(shape);
        if (move == Move.DROP && draws.chance(0.3)) fault.messages = (int) logScale(draws, 1, 4);
        return fault;
    }

    private Open crash(int node) {
        if (faults.isTaken(node)) return null;
        return faults.begin((at, until) -> new Fault.Crash(at, until, node));
    }

    private void reboot() {
        List<Integer> mortal = model.mortal();
        var crashes = new ArrayList<Open>();
        for (int node : draws.chance(Tune.of("all", 0.2)) ? mortal : List.of(aim.node(draws, mortal))) {
            crashes.add(crash(node));
        }
        crashes.forEach(faults::end);
    }

    private Open crashInside() {
        boolean isReceiver = model.mortal().contains(aim.receiver()) && draws.chance(0.5);
        int node = isReceiver ? aim.receiver() : aim.node(draws, model.mortal());
        int effects = (int) logScale(draws, 1, Tune.of("effects", 6)) - 1;
        if (faults.isTaken(node)) return null;
        return faults.begin((at, until) -> new Fault.CrashInside(at, until, node, effects));
    }

    private static List<Integer> without(List<Integer> nodes, List<Integer> some) {
        var rest = new ArrayList<>(nodes);
        rest.removeAll(some);
        return rest;
    }
}
