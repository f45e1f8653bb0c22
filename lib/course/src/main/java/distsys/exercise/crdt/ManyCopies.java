package distsys.exercise.crdt;

import distsys.algo.crdt.Tally;
import distsys.exercise.crdt.Telling.Mistake;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.NodeId;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Copies that are called without a simulation, so that there can be one or very many, with thousands of additions and large totals. */
final class ManyCopies {

    private static final int CROWD = 140, STEPS = 3_300;

    /** What a copy has told, and by server what it should have known then. */
    private record Sent(int from, Map<NodeId, Integer> told, int[] right) {}

    private final Mistake mistake;
    private final List<Tally> copies = new ArrayList<>();
    private final int[][] right;
    private int additions, total;

    private ManyCopies(Trial<Tally> trial, Mistake mistake, int size) {
        this.mistake = mistake;
        for (int i = 0; i < size; i++) copies.add(trial.make(NodeId.of(i)));
        right = new int[size][size];
    }

    static void judge(Trial<Tally> trial, Mistake mistake) {
        Draws draws = trial.draws(1);
        var crowd = new ManyCopies(trial, mistake, CROWD);
        for (int i = 0; i < CROWD; i++) crowd.add(i, 1 + draws.nextInt(9));
        // Twice around a ring, after which every copy has heard of every other.
        for (int i = 0; i < 2 * CROWD; i++) crowd.merge((i + 1) % CROWD, crowd.send(i % CROWD));
        new ManyCopies(trial, mistake, 1).busy(STEPS / 10, draws);
        new ManyCopies(trial, mistake, 3).busy(STEPS, draws);
    }

    /** Small additions, totals of any age, and finally additions that fill the int. */
    private void busy(int steps, Draws draws) {
        var sent = new ArrayList<Sent>();
        for (int step = 0; step < steps; step++) {
            add(draws.nextInt(copies.size()), 1 + draws.nextInt(2));
            if (step % 3 != 0) continue;
            sent.add(send(draws.nextInt(copies.size())));
            merge(draws.nextInt(copies.size()), draws.chance(0.7) ? sent.getLast() : draws.pick(sent));
        }
        add(0, 3 << 29);
        add(copies.size() - 1, Integer.MAX_VALUE - total);
        for (int i = 0; i < 2 * copies.size(); i++) merge((i + 1) % copies.size(), send(i % copies.size()));
    }

    private void add(int at, int amount) {
        additions++;
        total += amount;
        right[at][at] += amount;
        copies.get(at).add(amount);
        look(at, "added " + amount);
    }

    private Sent send(int from) {
        return new Sent(from, Telling.told(copies.get(from).totals()), right[from].clone());
    }

    private void merge(int at, Sent sent) {
        Arrays.setAll(right[at], server -> Math.max(right[at][server], sent.right()[server]));
        // Names that have travelled are other objects.
        var told = new TreeMap<NodeId, Integer>();
        sent.told().forEach((who, number) -> told.put(new NodeId(who.index(), new String(who.name())), number));
        copies.get(at).merge(told);
        look(at, "merged totals from n" + sent.from());
    }

    private void look(int at, String what) {
        int value = copies.get(at).value(), sum = Arrays.stream(right[at]).sum();
        if (mistake == Mistake.TOO_LITTLE ? value >= sum : value <= sum) return;
        throw Telling.wrong(NodeId.of(at), "It has just " + what + ", in a run with " + Plural.of(copies.size(), "server") + " and "
                + Plural.of(additions, "addition") + " so far.", value, sum);
    }
}
