package distsys.algo.oncall;

import java.util.List;

/** The code of the edge. The builder and each proxy have their own instance. A file is a list of rules, normally about 60. */
public interface EdgeSoftware extends Handover {

    /** A row of a replica's response: the fingerprint of a bot, and the schema in which it was found. */
    record Row(String schema, int fingerprint) {}

    /** Builder: the index of the replica to query in this round. A round begins every 10 s. */
    default int replica(int round, int replicas) {
        return round % replicas;
    }

    /** Builder: the rules of the next file. Each is a fingerprint that the proxies will refuse. */
    default List<Integer> rules(List<Row> rows) {
        return rows.stream().map(Row::fingerprint).toList();
    }

    /** Builder: whether to send a new file to the proxies. {@code previous} is the last one that it sent. */
    default boolean publishes(List<Integer> rules, List<Integer> previous) {
        return !rules.isEmpty();
    }

    /** Proxy: how many rules to reserve memory for. {@code configured} is what fits on its machine. */
    default int room(int configured) {
        return configured;
    }

    /** Proxy: whether a new file replaces the current one. The bot check cannot run with more than {@code room} rules. */
    default boolean loads(List<Integer> rules, List<Integer> current, int room) {
        return true;
    }

    /** Proxy: whether to serve requests while the bot check cannot run. If not, they get error 500. */
    default boolean servesUnchecked() {
        return false;
    }

    /** Proxy: whether a request may wait behind this many milliseconds of work. If not, it gets error 503. Each rule adds 3 ms. */
    default boolean admits(long backlog) {
        return backlog < 500;
    }
}
