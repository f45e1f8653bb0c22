package distsys.run.project;

import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;

/** Explains why the debugger lacks some of a project's code. Separate from the agent, whose classes the tab's JVM does not have. */
public final class MissingCode {

    private static final int MAX_SENTENCES = 3;
    private static final Set<String> REFUSALS = new ConcurrentSkipListSet<>();
    private static volatile boolean hasAgent;

    private MissingCode() {}

    static void agentStarted() {
        hasAgent = true;
    }

    static void add(String sentence) {
        REFUSALS.add(sentence);
    }

    /** A line for each of the first few files that were found but cannot be shown; empty if there are none. */
    public static String refusals() {
        return REFUSALS.stream().limit(MAX_SENTENCES).collect(Collectors.joining("\n"));
    }

    /** What to tell a user whose nodes have no known source. */
    public static String advice() {
        if (!hasAgent) return "To see your project's code beside the run, pass the engine's jar to -javaagent: see docs/own-protocol.md.";
        return REFUSALS.isEmpty() ? "The source of these nodes was not found in your project's src folder." : refusals();
    }

    /** Whether this JVM was started with {@link ProjectAgent}. */
    public static boolean hasAgent() {
        return hasAgent;
    }
}
