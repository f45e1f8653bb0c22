package distsys.problems.kinds;

import distsys.algo.dynamo.Seen;
import distsys.algo.dynamo.Siblings;
import distsys.algo.dynamo.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * One key on three servers, each of which follows {@link Siblings} (DeCandia et al. 2007, §4.4).
 * A writer has always read all that its server holds, so plain and dotted vectors agree.
 *
 * @param held    each server's versions
 * @param written every version that a step has created, in order
 */
record SiblingStore(List<List<Version>> held, List<Version> written) {

    static final List<String> SERVERS = List.of("A", "B", "C");
    static final String RULES = "To write through a server, a client reads all versions on that server alone, and writes with "
            + "that context. The write changes only that server; sending versions to another is a separate step.";

    sealed interface Step {

        /** The server that this step changes. */
        int to();
    }

    record Write(int to) implements Step {

        @Override public String toString() {
            return "Someone writes through " + SERVERS.get(to);
        }
    }

    record Send(int from, int to) implements Step {

        @Override public String toString() {
            return SERVERS.get(from) + " sends its versions to " + SERVERS.get(to);
        }
    }

    static SiblingStore allHolding(List<Version> versions) {
        return new SiblingStore(Collections.nCopies(SERVERS.size(), versions), List.of());
    }

    SiblingStore after(List<Step> steps) {
        SiblingStore store = this;
        for (Step step : steps) store = store.after(step);
        return store;
    }

    SiblingStore after(Step step) {
        var server = new Siblings(SERVERS.get(step.to()), held.get(step.to()));
        var created = new ArrayList<>(written);
        switch (step) {
            case Write _ -> {
                server.write("v" + (written.size() + 1), Seen.of(server.versions()));
                created.addAll(server.versions());
            }
            case Send send -> server.merge(held.get(send.from));
        }
        var next = new ArrayList<>(held);
        next.set(step.to(), server.versions());
        return new SiblingStore(next, created);
    }

    /** A server's vectors, sorted so that equal states give equal lists. */
    List<Seen> vectors(int server) {
        return held.get(server).stream().map(Version::clock).sorted(Comparator.comparing(Seen::toString)).toList();
    }

    static String listed(List<?> versions) {
        return versions.isEmpty() ? "nothing" : Lists.inWords(versions);
    }
}
