package distsys.exercise.dynamo;

import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;

/** The writes and merges of a {@link Story}, from which it picks those that explain a wrong version. */
final class Journal {

    /** @param brings the writes that the call tells its server about, as versions or as what their writers had seen */
    private record Entry(long call, int server, BitSet brings, Supplier<String> words) {}

    private final Trial<?> trial;
    private final List<Entry> entries = new ArrayList<>();

    Journal(Trial<?> trial) {
        this.trial = trial;
    }

    /** Notes the latest call to the answer. Only a failure needs the words. */
    void add(int server, BitSet brings, Supplier<String> words) {
        entries.add(new Entry(trial.lastCall(), server, brings, words));
    }

    /**
     * Names the calls that made these writes and that brought them to this server. The table ends with the server's latest call, since
     * versions() only reveals what that one did.
     */
    Violation explain(Violation found, int server, List<Integer> writes, String outcome) {
        List<Entry> here = entries.stream().filter(entry -> entry.server() == server).toList();
        if (here.isEmpty()) return found;
        var named = new ArrayList<>(List.of(here.getLast()));
        for (int write : writes) {
            for (List<Entry> calls : List.of(entries, here)) {
                calls.stream().filter(entry -> entry.brings().get(write)).findFirst().ifPresent(named::add);
            }
        }
        for (Entry entry : named.stream().distinct().toList()) found = found.becauseOfCall(entry.call(), entry.words().get());
        return found.becauseOfCall(here.getLast().call(), outcome);
    }
}
