package distsys.algo.session;

import java.util.ArrayList;
import java.util.List;

/** Who scores, one after the other: {@code H} for a run of the home team, {@code V} for one of the visitors. */
public record Game(String runs) {

    /** The game of the paper, which stands at 2-5 in the seventh inning. */
    public static final Game PAPER = new Game("HVHHVHH");

    /** The score after so many runs. */
    public Score after(int version) {
        int home = (int) runs.chars().limit(version).filter(c -> c == 'H').count();
        return new Score(version - home, home);
    }

    /** All scores that there were, in order. */
    public List<Score> scores() {
        var scores = new ArrayList<Score>();
        for (int version = 0; version <= runs.length(); version++) scores.add(after(version));
        return scores;
    }
}
