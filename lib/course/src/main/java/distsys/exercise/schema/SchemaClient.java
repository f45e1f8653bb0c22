package distsys.exercise.schema;

import distsys.algo.schema.SharedSchema.Define;
import distsys.algo.schema.SharedSchema.Definition;
import distsys.algo.schema.SharedSchema.Known;
import distsys.algo.schema.SharedSchema.Look;
import distsys.exercise.Find;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Question;
import distsys.model.Draws;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;

/**
 * The client of the fault search. It defines a few tables again and again, watches their versions,
 * and after the last fault asks all servers until they agree. Its links must be FIFO.
 */
final class SchemaClient implements Interview.Asker {

    /**
     * A server that never crashed has shown too low a version.
     *
     * @param before    the version that it had shown before; 0 for none
     * @param isDefined whether it was asked to define the table in between
     * @param now       null if it knows no such table
     * @param answer    its place among all the answers
     */
    record Setback(String table, int before, boolean isDefined, Definition now, int answer) {}

    private static final List<String> TABLES = List.of("orders", "users", "stock");
    /** Later requests to the server that may crash would mostly spoil the run. */
    private static final int EARLY = 4;

    private final Draws draws;
    private final int size, mortal;
    private final Set<String> defined = new TreeSet<>();
    /** By server, for each unanswered Look: the table that was defined just before it, or "". */
    private final Map<Integer, Queue<String>> waiting = new HashMap<>();
    private final Map<Integer, List<Definition>> shown = new HashMap<>();
    /** The servers that have answered since the faults ended. */
    private final Set<Integer> polled = new TreeSet<>();
    private int requests, answers, ticks;
    private Setback setback;

    /** @param mortal the server that may crash; -1 if none may */
    SchemaClient(Draws draws, int size, int mortal) {
        this.draws = draws;
        this.size = size;
        this.mortal = mortal;
    }

    @Override public Duration period() {
        return Duration.ofSeconds(1);
    }

    @Override public List<Question> questions(boolean afterFaults) {
        if (!afterFaults) return define();
        // It lets one period pass, so that no earlier answer is still in flight.
        if (++ticks == 1) return List.of();
        var looks = new ArrayList<Question>();
        for (int server = 0; server < size; server++) looks.add(look(server, ""));
        return looks;
    }

    private List<Question> define() {
        requests++;
        String table = draws.pick(TABLES);
        int server = draws.nextInt(size);
        // A table may be lost for good if the only server that knows it crashes.
        if (server == mortal && (requests > EARLY || !defined.contains(table))) {
            server = draws.pick(Interview.others(size, mortal));
        }
        defined.add(table);
        var define = new Define(table, draws.chance(0.3) ? "id" : "id, c" + requests);
        return List.of(look(server, ""), new Question(Duration.ZERO, server, define),
                look(server, table));
    }

    private Question look(int server, String justDefined) {
        waiting.computeIfAbsent(server, _ -> new ArrayDeque<>()).add(justDefined);
        return new Question(Duration.ZERO, server, new Look());
    }

    @Override public void hear(NodeId from, Object said) {
        int server = from.index(), answer = answers++;
        if (!(said instanceof Known(var tables)) || !waiting.containsKey(server)) return;
        String justDefined = waiting.get(server).poll();
        List<Definition> earlier = shown.getOrDefault(server, List.of());
        shown.put(server, tables);
        if (ticks > 1) polled.add(server);
        if (server == mortal || setback != null) return;
        for (String table : defined) {
            int before = version(in(earlier, table));
            boolean isDefined = table.equals(justDefined);
            Definition now = in(tables, table);
            if (version(now) >= before + (isDefined ? 1 : 0)) continue;
            setback = new Setback(table, before, isDefined, now, answer);
        }
    }

    private static Definition in(List<Definition> tables, String table) {
        return Find.first(tables, definition -> table.equals(definition.table()));
    }

    private static int version(Definition definition) {
        return definition == null ? 0 : definition.version();
    }

    /** Whether all servers have all tables, in the same definitions. */
    boolean seesAgreement() {
        return polled.size() == size && shown.values().stream().distinct().count() == 1
                && defined.stream().allMatch(table -> in(shown.get(0), table) != null);
    }

    /** The first one; null if there is none. */
    Setback setback() {
        return setback;
    }
}
