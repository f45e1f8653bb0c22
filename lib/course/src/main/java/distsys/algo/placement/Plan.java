package distsys.algo.placement;

import java.util.List;

/** Where the server that leads stands, and where the others do: numbers of {@link Sites}. */
public record Plan(int leader, List<Integer> followers) {

    public Plan {
        followers = List.copyOf(followers);
    }
}
