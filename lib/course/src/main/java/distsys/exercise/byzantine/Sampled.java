package distsys.exercise.byzantine;

import distsys.algo.byzantine.Council;
import distsys.algo.byzantine.Council.Outcome;
import distsys.algo.byzantine.Council.Traitor;
import distsys.algo.byzantine.Letter;
import distsys.algo.byzantine.Lieutenant;
import distsys.algo.byzantine.Post;
import distsys.judge.grade.Trial;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** A council in which only a few loyal lieutenants run the learner's code, so that it can be large. The others just pass letters on. */
final class Sampled {

    private final List<Integer> sample;
    /** Letters of the last round that were counted but not sent, because only a relay or a traitor would have received them. */
    private int spared;

    private final class Relay implements Lieutenant {
        private final Post post;

        Relay(Post post) {
            this.post = post;
        }

        @Override public void heard(Letter letter) {
            if (letter.path().size() > post.traitors()) return;
            Letter passed = letter.by(post.me());
            for (int to = 1; to < post.generals(); to++) {
                if (passed.path().contains(to)) continue;
                if (letter.path().size() < post.traitors() || sample.contains(to)) post.send(to, passed); else spared++;
            }
        }

        @Override public boolean attacks() {
            return false;
        }
    }

    private Sampled(int generals) {
        sample = List.of(1, 2, generals / 2, generals - 2, generals - 1);
    }

    /** As {@link Council#hold}, but the outcome lists only the learner's lieutenants: the first, the middle and the last ones. */
    static Outcome hold(Trial<Lieutenant> trial, int generals, int most, Set<Integer> who, boolean order, Traitor traitor) {
        var council = new Sampled(generals);
        Outcome all = Council.hold(generals, most, who, order,
                post -> council.sample.contains(post.me()) ? trial.make(post) : council.new Relay(post), traitor);
        var attacks = new TreeMap<>(all.attacks());
        attacks.keySet().retainAll(council.sample);
        return new Outcome(attacks, all.letters() + council.spared);
    }
}
