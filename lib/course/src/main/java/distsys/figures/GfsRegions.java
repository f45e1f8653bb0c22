package distsys.figures;

import static distsys.Lab.comparison;
import static distsys.Lab.explore;

import distsys.Exploration;
import distsys.algo.gfs.Author;
import distsys.algo.gfs.Chunk;
import distsys.algo.gfs.Replica;
import distsys.model.Node;
import distsys.run.explore.State;
import distsys.see.Comparison;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Explores every outcome of writes and appends, for table 1 of the GFS paper. */
final class GfsRegions {

    private static final List<String> KINDS = List.of("defined", "undefined", "inconsistent");

    private GfsRegions() {}

    private record Row(String operation, String paper, String expected, String found,
            String remark) {}

    static Comparison table() {
        String mixed = "defined interspersed with inconsistent";
        var rows = List.of(
                new Row("write, alone", "defined", "defined", outcomes(false, 1, 2), ""),
                new Row("write, concurrent", "consistent but undefined", "defined, undefined",
                        outcomes(false, 2, 2), "defined only by luck"),
                new Row("write, failed", "inconsistent", "inconsistent", outcomes(false, 1, 1), ""),
                new Row("append, alone", mixed, "defined, inconsistent", outcomes(true, 1, 2), ""),
                new Row("append, concurrent", mixed, "defined, inconsistent",
                        outcomes(true, 2, 2), ""),
                new Row("append, failed", "inconsistent", "inconsistent",
                        outcomes(true, 1, 1), ""));
        var table = comparison("Table 1 of the paper, on three replicas");
        for (Row row : rows) {
            table.check(row.found.equals(row.expected), row.operation, row.paper, row.found,
                    row.remark);
        }
        return table;
    }

    /** The kinds of region left when all clients have succeeded, or, with one attempt, failed. */
    private static String outcomes(boolean appends, int clients, int attempts) {
        Predicate<State<Node<?>>> over = state -> authors(state).stream()
                .allMatch(author -> attempts == 1 ? author.failed() : author.succeeded());
        Exploration<Node<?>> all = explore(3, () -> new Replica(1))
                .with(clients, () -> new Author(appends, attempts))
                .always("told", state -> !appends || attempts == 1 || !over.test(state)
                        || region(state, authors(state).getFirst().offset(), 1).equals("defined"));
        for (String kind : KINDS) {
            all = all.sometimes(kind, state -> over.test(state) && has(state, kind, appends));
        }
        if (!all.isExhaustive() || !all.holds("told")) return "not known, or a record is missing";
        return KINDS.stream().filter(all::holds).collect(Collectors.joining(", "));
    }

    /** Appends are judged block by block. */
    private static boolean has(State<Node<?>> state, String kind, boolean appends) {
        if (!appends) return region(state, 0, 2).equals(kind);
        return IntStream.range(0, 3).anyMatch(block -> region(state, block, 1).equals(kind));
    }

    private static String region(State<Node<?>> state, int from, int blocks) {
        var copies = IntStream.range(0, 3)
                .mapToObj(i -> state.onDisk(i, "chunk 0") instanceof Chunk chunk
                        ? chunk.from(from, blocks) : List.of())
                .distinct().toList();
        if (copies.size() > 1) return "inconsistent";
        int writers = (int) copies.getFirst().stream().distinct().count();
        return List.of("nothing", "defined", "undefined").get(writers);
    }

    private static List<Author> authors(State<Node<?>> state) {
        return state.nodes().stream().filter(Author.class::isInstance).map(Author.class::cast)
                .toList();
    }
}
