package distsys.judge.workload;

import distsys.judge.check.Checker;
import distsys.judge.check.Judgement;
import distsys.judge.check.ModelFamily;
import distsys.judge.check.Verdict;
import distsys.trace.History;
import distsys.trace.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What each workload demands of its histories, as a model with the workload's name: {@code ./course check store/echo/latest/history.jsonl
 * --model echo} says again what the run said of its clients' operations.
 */
public final class SavedRuns implements ModelFamily {

    private static final String DATA = "maelstrom";

    @Override public List<String> models() {
        return Workloads.NAMES;
    }

    @Override public List<String> data() {
        return List.of(DATA);
    }

    @Override public String recognise(History history) {
        return DATA;
    }

    @Override public Checker checker(String model, String data) {
        return new Demand(model);
    }

    private record Told(Verdict verdict, List<String> anomalies, String why) implements Judgement {}

    private record Demand(String model) implements Checker {

        /** A history of other operations, or of values that its nodes could not have sent, breaks the workload's check off. */
        @Override public String unfit(History history) {
            try {
                findings(history);
                return "";
            } catch (ClassCastException | NullPointerException | IllegalArgumentException | IndexOutOfBoundsException other) {
                return "this is not a history that the workload " + model + " saves; name another model";
            }
        }

        @Override public Judgement check(History history) {
            Findings findings = findings(history);
            return new Told(findings.verdict(), findings.verdict() == Verdict.FAIL ? List.of("not-" + model) : List.of(), findings.why());
        }

        private Findings findings(History history) {
            Load load = replayed(model, history);
            for (Operation o : history.operations()) {
                if (!functions(model).contains(o.f())) throw new IllegalArgumentException(o.f());
            }
            return load.workload.judge(load);
        }
    }

    private static List<String> functions(String workload) {
        return switch (workload) {
            case "broadcast" -> List.of("broadcast", "read");
            case "echo" -> List.of("echo");
            case "unique-ids" -> List.of("generate");
            case "kafka" -> List.of("send", "poll", "assign", "assign-all", "crash");
            case "lin-kv" -> List.of("read", "write", "cas");
            case "txn-list-append", "txn-rw-register" -> List.of("txn");
            default -> List.of("add", "read");
        };
    }

    private record Moment(Operation operation, int position, boolean isReturn) {}

    /** The load that saw this history. Which node a client asked is not saved. */
    private static Load replayed(String workload, History history) {
        var load = new Load(Options.of(workload));
        var moments = new ArrayList<Moment>();
        for (Operation o : history.operations()) {
            moments.add(new Moment(o, o.called(), false));
            if (o.returned() != Operation.NEVER) moments.add(new Moment(o, o.returned(), true));
        }
        moments.sort(Comparator.comparingInt(Moment::position));
        int last = firstOfLast(history);
        for (Moment m : moments) {
            Operation o = m.operation;
            if (m.isReturn) load.complete(o.process(), o.outcome(), o.output(), o.returnedAt());
            else load.invoke(o.process(), new Workload.Ask(o.f(), o.input()), Load.SOME_NODE, o.index() >= last, o.calledAt());
        }
        return load;
    }

    /** The last requests come after {@link Load#QUIET}. */
    private static int firstOfLast(History history) {
        for (int i = history.size() - 1; i > 0; i--) {
            if (history.get(i).calledAt() - history.get(i - 1).calledAt() >= Load.QUIET.toNanos()) return i;
        }
        return history.size();
    }
}
