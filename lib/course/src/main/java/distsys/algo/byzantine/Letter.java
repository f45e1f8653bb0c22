package distsys.algo.byzantine;

import java.util.ArrayList;
import java.util.List;

/**
 * "Attack", or "retreat", and through whose hands it went: {@code [0, 2]} is what general 2 says that the commander, general 0, has said.
 */
public record Letter(List<Integer> path, boolean attack) {

    public Letter {
        path = List.copyOf(path);
    }

    /** The same, having gone through one more hand. */
    public Letter by(int general) {
        var longer = new ArrayList<>(path);
        longer.add(general);
        return new Letter(longer, attack);
    }

    @Override public String toString() {
        return (attack ? "attack" : "retreat") + " " + path;
    }
}
