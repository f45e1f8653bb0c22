package distsys.wild;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Narayana, the transaction manager of WildFly and Quarkus, as the coordinator of two banks, which are databases of H2. It runs in a JVM of
 * its own, and starts again by itself when it was halted; what is on its disk stays until the notebook ends.
 *
 * {@snippet :
 * var narayana = Narayana.here();
 * narayana.move(30);
 * narayana.moveAndHalt(30);
 * narayana.look()
 * }
 */
public final class Narayana {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Store store;
    private Path data;
    private Asked client;
    private boolean told;

    private Narayana(Store store) {
        this.store = store;
    }

    /** One that starts when it is first asked. */
    public static Narayana here() {
        return new Narayana(Store.here());
    }

    static Narayana in(Store store) {
        return new Narayana(store);
    }

    /** Moves so many crowns from Ann's bank to Bob's; says what the banks were asked and answered. */
    public String move(int crowns) {
        return ask("move", Integer.toString(crowns), "go on");
    }

    /** The same, but the coordinator halts when both banks have voted, before it has told anybody what was decided. */
    public String moveAndHalt(int crowns) {
        String answer = ask("move", Integer.toString(crowns), "halt");
        if (!answer.startsWith(Asked.OVER)) return answer;
        client = null;
        return "both banks have voted yes, and the coordinator is gone";
    }

    /** What both accounts have, and which banks wait for a decision. */
    public String look() {
        return ask("look");
    }

    /** Ends it, and deletes what it wrote. */
    public void stop() {
        if (client != null) client.finish();
        client = null;
        Store.clear(data);
        data = null;
    }

    private String ask(String... words) {
        try {
            if (client == null) {
                if (data == null) data = store.shelf("narayana");
                var jars = new Jars(store, "narayana-jars.txt", "narayana-7.3.4", "NarayanaClient", "narayana-client.txt");
                client = new Asked(jars.command(List.of(), "distsys.wild.narayana.NarayanaClient", List.of(data.toString())));
            }
        } catch (Missing | IOException missing) {
            String why = told ? "" : " here, and the lesson goes on without it (" + missing.getMessage() + ")";
            told = true;
            return "Narayana does not run" + why;
        }
        return client.answer(PATIENCE, words);
    }
}
