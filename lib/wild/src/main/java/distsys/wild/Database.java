package distsys.wild;

import distsys.algo.consistency.Story;
import distsys.judge.check.Verdict;
import distsys.judge.check.txn.Isolation;
import distsys.judge.check.txn.Model;
import distsys.see.Grid;
import distsys.see.Grid.Cell;
import distsys.see.Shown;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A real database that is asked for isolation levels, and judged by the lessons' checkers: PostgreSQL 18, which runs as a server of its
 * own, and H2, which is a library. Both are in a JVM of their own, and gone when the table is there.
 *
 * {@snippet :
 * Database.postgres().levels()
 * }
 */
public final class Database {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Map<String, Integer> LEVELS = new LinkedHashMap<>();
    private static final Map<String, List<String>> STORIES = new LinkedHashMap<>();

    static {
        LEVELS.put("read committed", Connection.TRANSACTION_READ_COMMITTED);
        LEVELS.put("repeatable read", Connection.TRANSACTION_REPEATABLE_READ);
        LEVELS.put("serializable", Connection.TRANSACTION_SERIALIZABLE);
        // Berenson and others, "A critique of ANSI SQL isolation levels", 1995: P2, P4, A5B.
        STORIES.put("fuzzy read", List.of("a r x", "b w x 1", "b c", "a r x", "a c"));
        STORIES.put("lost update", List.of("a r x", "b r x", "a w x 1", "a c", "b w x 2", "b c"));
        STORIES.put("write skew", List.of("a r x", "b r y", "a w y 1", "b w x 2", "a c", "b c"));
    }

    private final String name;

    private Database(String name) {
        this.name = name;
    }

    /** PostgreSQL. */
    public static Database postgres() {
        return new Database("postgres");
    }

    /** H2. */
    public static Database h2() {
        return new Database("h2");
    }

    /**
     * Three levels, and three things that two transactions at a time can do to each other. "Happens" means that what everybody saw is not
     * serializable; a click shows what it was.
     */
    public Shown levels() {
        return levels(Store.here());
    }

    Shown levels(Store store) {
        Asked client = null;
        try {
            client = client(store);
            String title = client.ask(PATIENCE, "version");
            if (title == null || title.startsWith("refused")) throw new Missing(title == null ? "it does not answer" : title);
            var heads = new ArrayList<>(STORIES.keySet());
            Grid table = Grid.of(title + ": what its levels let through",
                    "a and b run at the same time, then c reads; judged by the checker of lesson 50b")
                    .heads("level", heads);
            for (String level : LEVELS.keySet()) table = table.row(level, row(client, level));
            return table;
        } catch (Missing | IOException missing) {
            return new Sentence("There is no " + name + " here, and the lesson goes on without it (" + missing.getMessage() + ").");
        } finally {
            if (client != null) client.finish();
        }
    }

    private Asked client(Store store) throws Missing, IOException {
        var more = new ArrayList<Path>();
        if (name.equals("postgres")) {
            String machine = Store.resource("postgres-machines.txt").lines().filter(l -> l.startsWith(Store.machine() + " ")).findFirst()
                    .orElseThrow(() -> new Missing("there is none for " + Store.machine()));
            more.add(store.jar(machine.split(" ")[2], machine.split(" ")[1]));
        }
        var jars = new Jars(store, "database-jars.txt", "databases-1", "DatabaseClient", "database-client.txt", more);
        Path unpacked = Files.createDirectories(store.folder().resolve("postgres-18.1"));
        return new Asked(jars.command(List.of(), "distsys.wild.database.DatabaseClient", List.of(name, unpacked.toString())));
    }

    private static List<Cell> row(Asked client, String level) {
        var cells = new ArrayList<Cell>();
        for (List<String> steps : STORIES.values()) {
            var words = new ArrayList<>(List.of(LEVELS.get(level).toString()));
            words.addAll(steps);
            String told = client.ask(PATIENCE, words.toArray(String[]::new));
            if (told == null || told.startsWith("refused")) {
                cells.add(Cell.of(told == null ? "no answer" : told));
                continue;
            }
            String story = told.replace("; ", "\n");
            boolean happens = Isolation.of(Story.of(story)).verdict(Model.SERIALIZABLE) == Verdict.FAIL;
            cells.add(happens ? Cell.broken("happens", story) : Cell.kept("prevented", story));
        }
        return cells;
    }
}
