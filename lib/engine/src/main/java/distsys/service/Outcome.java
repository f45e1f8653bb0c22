package distsys.service;

import distsys.service.Attempt.Answer;
import distsys.service.Call.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * What a part makes of a handler's next call.
 *
 * @param asker  whose call is answered, which for a block of calls is its end
 * @param answer null if the call waits; a part can still note that in the store
 */
record Outcome(Attempt asker, Answer answer, Store store) {

    /** One for each combination of the part's choices. */
    static List<Outcome> all(World world, Attempt attempt, String caller, Moves moves) {
        var outcomes = new ArrayList<Outcome>(1);
        var scripts = new ArrayDeque<List<Integer>>(2);
        for (List<Integer> script = List.of(); script != null; script = scripts.poll()) {
            var work = new Workspace(world.store(), caller, script, scripts::add, asker ->
                    moves.ids.fresh(asker, id -> attempt.remembers(id) || world.remembers(id)));
            work.onRead = moves.onRead;
            outcomes.add(of(attempt, work));
        }
        return outcomes;
    }

    private static Outcome of(Attempt first, Workspace work) {
        Store before = work.store;
        int depth = 0;
        for (Attempt at = first; ; ) {
            Kind kind = at.call().kind();
            depth += kind == Kind.BEGIN ? 1 : kind == Kind.END ? -1 : 0;
            Answer answer;
            try {
                answer = new Answer(work.apply(at.call()), null);
            } catch (Workspace.Blocked waits) {
                return new Outcome(first, null, depth == 0 ? work.store : before);
            } catch (RuntimeException error) {
                answer = new Answer(null, error);
            }
            if (depth == 0) return new Outcome(at, answer, work.store);
            at = at.after(answer);
        }
    }
}
