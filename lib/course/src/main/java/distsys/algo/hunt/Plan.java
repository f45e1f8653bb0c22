package distsys.algo.hunt;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What goes wrong in a run: {@code Plan.clients(3).loss(0.1)}. Each setting gives a new plan.
 *
 * @param loss        the share of messages that are lost
 * @param duplication the share that arrives twice
 */
public record Plan(int clients, double loss, double duplication, List<Crash> crashes) {

    /**
     * A crash.
     *
     * @param node 0 is the server
     * @param at   in milliseconds
     * @param back when it starts again; 0 if never
     */
    public record Crash(int node, int at, int back) {}

    /** No crash after this many milliseconds: what was promised needs time to come true. */
    public static final int LAST = 2_000;

    private static final int MOST = 8;

    public Plan {
        must(clients >= 1 && clients <= MOST, "clients are 1 to " + MOST);
        must(loss >= 0 && loss <= 0.3, "loss is 0 to 0.3");
        must(duplication >= 0 && duplication <= 0.5, "duplication is 0 to 0.5");
        must(crashes.size() <= MOST, "there are at most " + MOST + " crashes");
        for (Crash crash : crashes) {
            must(crash.node >= 0 && crash.node <= clients, "there is no client " + crash.node);
            must(crash.at > 0 && crash.at <= LAST, "a crash comes at 1 to " + LAST + " ms");
            must(crash.back > crash.at && crash.back <= LAST + 500 || crash.node > 0 && crash.back == 0,
                    "the server is back after its crash, at " + (LAST + 500) + " ms at the latest");
        }
        crashes = List.copyOf(crashes);
    }

    private static void must(boolean holds, String rule) {
        if (!holds) throw new IllegalArgumentException(rule);
    }

    /** So many clients, and nothing goes wrong. */
    public static Plan clients(int n) {
        return new Plan(n, 0, 0, List.of());
    }

    /** With this share of messages lost. */
    public Plan loss(double share) {
        return new Plan(clients, share, duplication, crashes);
    }

    /** With this share of messages arriving twice. */
    public Plan duplication(double share) {
        return new Plan(clients, loss, share, crashes);
    }

    /** With a crash of the server, and when it is back; both in milliseconds. */
    public Plan serverCrashes(int at, int back) {
        return with(new Crash(0, at, back));
    }

    /** With a client, 1 for the first, that crashes for good. */
    public Plan clientCrashes(int client, int at) {
        must(client > 0, "the first client is 1");
        return with(new Crash(client, at, 0));
    }

    private Plan with(Crash crash) {
        var all = new ArrayList<>(crashes);
        all.add(crash);
        return new Plan(clients, loss, duplication, all);
    }

    /** As one writes it. */
    @Override public String toString() {
        return "Plan.clients(" + clients + ")" + (loss > 0 ? ".loss(" + loss + ")" : "")
                + (duplication > 0 ? ".duplication(" + duplication + ")" : "")
                + crashes.stream().map(crash -> crash.node == 0 ? ".serverCrashes(" + crash.at + ", " + crash.back + ")"
                        : ".clientCrashes(" + crash.node + ", " + crash.at + ")").collect(Collectors.joining());
    }
}
