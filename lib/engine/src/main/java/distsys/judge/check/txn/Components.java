package distsys.judge.check.txn;

import distsys.run.StrongComponents;

/** The {@link StrongComponents} of the places (node, state) of a graph under a {@link Walk}. */
final class Components {

    final int[] of;
    final int count;
    private final int[] size;

    private Components(int[] of, int count) {
        this.of = of;
        this.count = count;
        size = new int[count];
        for (int c : of) size[c]++;
    }

    /** The place of a node in a state. */
    static int place(int node, int state, int states) {
        return node * states + state;
    }

    static Components of(Graph g, Walk walk, Budget budget) {
        int states = walk.states(), places = g.nodes * states;
        var found = StrongComponents.find(places, at -> g.start[at / states + 1] - g.start[at / states], (at, nth) -> {
            int e = g.start[at / states] + nth, then = walk.after(at % states, g.kind[e]);
            return then < 0 ? -1 : place(g.to[e], then, states);
        });
        budget.spend((long) places + (long) g.edges() * states);
        return new Components(found.of(), found.count());
    }

    /** Whether some component has more than one place: whether there is a circle at all. */
    boolean isAcyclic() {
        return count == of.length;
    }

    boolean isCircle(int component) {
        return size[component] > 1;
    }

    int size(int component) {
        return size[component];
    }
}
