package distsys.algo.byzantine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** OM(m): everybody tells everybody what he was told, m times, and the majority counts. Section 3 of the paper. */
public final class OralMessages implements Lieutenant {

    private final Map<List<Integer>, Boolean> told = new HashMap<>();           // looked up, never iterated
    private final Post post;

    /** One who stands here. */
    public OralMessages(Post post) {
        this.post = post;
    }

    @Override public void heard(Letter letter) {
        told.put(letter.path(), letter.attack());
        if (letter.path().size() > post.traitors()) return;
        for (int general = 1; general < post.generals(); general++) {
            if (general != post.me() && !letter.path().contains(general)) post.send(general, letter.by(post.me()));
        }
    }

    @Override public boolean attacks() {
        return value(new Letter(List.of(0), false));
    }

    /** What this path is worth: the majority of what was told directly and of what all others say that they were told. */
    private boolean value(Letter of) {
        boolean direct = told.get(of.path());
        if (of.path().size() > post.traitors()) return direct;
        int more = direct ? 1 : -1;
        for (int general = 1; general < post.generals(); general++) {
            if (general != post.me() && !of.path().contains(general)) more += value(of.by(general)) ? 1 : -1;
        }
        return more > 0;                                                        // a tie is a retreat
    }
}
