package distsys.run;

import java.util.Arrays;
import java.util.function.IntBinaryOperator;
import java.util.function.IntUnaryOperator;

/**
 * The strongly connected components of a graph, found without recursion: Tarjan, "Depth-first
 * search and linear graph algorithms" (SIAM J. Comput. 1972). They are numbered as they are
 * completed, so no edge leads to a component with a higher number.
 *
 * @param of each node's component
 */
public record StrongComponents(int[] of, int count) {

    /**
     * @param degree the number of edges that leave a node
     * @param target where a node's n-th edge leads; negative if that edge is to be ignored
     */
    public static StrongComponents find(
            int nodes, IntUnaryOperator degree, IntBinaryOperator target) {
        int[] component = new int[nodes], index = new int[nodes], low = new int[nodes];
        int[] stack = new int[nodes], path = new int[nodes], followed = new int[nodes];
        Arrays.fill(component, -1);
        int count = 0, numbered = 0, top = 0;
        for (int root = 0; root < nodes; root++) {
            if (index[root] != 0) continue;
            path[0] = root;
            for (int depth = 0; depth >= 0; ) {
                int at = path[depth];
                if (index[at] == 0) {
                    index[at] = ++numbered;
                    low[at] = numbered;
                    stack[top++] = at;
                }
                if (followed[at] < degree.applyAsInt(at)) {
                    int to = target.applyAsInt(at, followed[at]++);
                    if (to < 0) continue;
                    if (index[to] == 0) path[++depth] = to;
                    else if (component[to] < 0) low[at] = Math.min(low[at], index[to]);
                    continue;
                }
                if (low[at] == index[at]) {
                    while (component[at] < 0) component[stack[--top]] = count;
                    count++;
                }
                if (--depth >= 0) low[path[depth]] = Math.min(low[path[depth]], low[at]);
            }
        }
        return new StrongComponents(component, count);
    }

    /** The nodes of each component, in ascending order. */
    public int[][] members() {
        var left = new int[count];
        for (int component : of) left[component]++;
        var members = new int[count][];
        Arrays.setAll(members, component -> new int[left[component]]);
        for (int node = of.length - 1; node >= 0; node--) {
            members[of[node]][--left[of[node]]] = node;
        }
        return members;
    }
}
