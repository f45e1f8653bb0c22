package distsys.problems.kinds;

import static distsys.problems.kinds.FiveServers.MAJORITY;
import static distsys.problems.kinds.FiveServers.SERVERS;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What five acceptors remember, and the rules that change it (Lamport, "Paxos Made Simple", §2.2).
 * Ballots run one after the other. That leaves out no state, because an acceptor ignores a ballot
 * once it has answered a higher one.
 */
record PaxosTable(List<Row> rows) {

    static final int BALLOTS = 4;
    static final List<String> VALUES = List.of("tea", "coffee");
    static final List<List<Integer>> MAJORITIES =
            subsets(SERVERS).filter(servers -> servers.size() == MAJORITY).toList();
    static final PaxosTable EMPTY =
            new PaxosTable(Collections.nCopies(SERVERS.size(), new Row(0, 0, "")));

    /** Ballot 0 means that it has promised, or accepted, nothing. */
    record Row(int promised, int ballot, String value) {

        boolean hasAccepted() {
            return ballot > 0;
        }
    }

    /** A majority that has accepted in one ballot. */
    record Chosen(int ballot, String value, List<Integer> servers) {}

    /** Where a run has led, and the first choice that it made on the way. */
    record Past(PaxosTable table, Optional<Chosen> chosen) {}

    Row row(int server) {
        return rows.get(server);
    }

    List<Integer> where(Predicate<Row> test) {
        return SERVERS.stream().filter(server -> test.test(row(server))).toList();
    }

    PaxosTable promising(int ballot, List<Integer> servers) {
        var after = new ArrayList<>(rows);
        servers.forEach(at -> after.set(at, new Row(ballot, row(at).ballot, row(at).value)));
        return new PaxosTable(after);
    }

    PaxosTable accepting(int ballot, String value, List<Integer> servers) {
        var after = new ArrayList<>(rows);
        servers.forEach(at -> after.set(at, new Row(ballot, ballot, value)));
        return new PaxosTable(after);
    }

    /** The report that binds a proposer which hears from these servers. */
    Optional<Row> highest(Collection<Integer> servers) {
        return servers.stream().map(this::row).filter(Row::hasAccepted)
                .max(Comparator.comparing(Row::ballot));
    }

    String proposal(List<Integer> servers, String own) {
        return highest(servers).map(Row::value).orElse(own);
    }

    /** A choice that no later ballot has overwritten. */
    Optional<Chosen> visibleChoice() {
        return rows.stream().filter(Row::hasAccepted)
                .map(row -> new Chosen(row.ballot, row.value, where(it -> it.ballot == row.ballot)))
                .filter(chosen -> chosen.servers.size() >= MAJORITY).findFirst();
    }

    /** All ways to get here. They differ, because an acceptor forgets all but its last value. */
    List<Past> pasts() {
        List<Past> pasts = List.of(new Past(EMPTY, Optional.empty()));
        for (int ballot : IntStream.rangeClosed(1, BALLOTS).toArray()) {
            pasts = pasts.stream().flatMap(past -> continued(past, ballot)).distinct().toList();
        }
        return pasts.stream().filter(past -> past.table.equals(this)).toList();
    }

    /** A server that ends with this promise or a higher one loses nothing by promising now. */
    private Stream<Past> continued(Past past, int ballot) {
        List<Integer> asked = where(row -> row.promised >= ballot);
        PaxosTable promised = past.table.promising(ballot, asked);
        List<Integer> keeping = where(row -> row.ballot == ballot);
        List<List<Integer>> reached = subsets(where(row -> row.ballot >= ballot))
                .filter(servers -> servers.containsAll(keeping)).toList();
        Stream<Past> proposing = MAJORITIES.stream().filter(asked::containsAll)
                .flatMap(heard -> VALUES.stream().map(own -> promised.proposal(heard, own)))
                .distinct().flatMap(value -> reached.stream()
                        .map(servers -> promised.accepting(ballot, value, servers)))
                .map(table -> new Past(table, past.chosen.or(table::visibleChoice)));
        return Stream.concat(Stream.of(new Past(promised, past.chosen)), proposing);
    }

    private static Stream<List<Integer>> subsets(List<Integer> servers) {
        return IntStream.range(0, 1 << servers.size()).mapToObj(bits -> IntStream
                .range(0, servers.size()).filter(at -> (bits >> at & 1) == 1)
                .mapToObj(servers::get).toList());
    }
}
