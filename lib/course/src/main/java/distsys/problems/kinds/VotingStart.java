package distsys.problems.kinds;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An initial configuration (Fischer, Lynch and Paterson 1985, §2) of a tiny protocol: each process
 * votes when its first input arrives, and two equal votes decide. The network can choose each
 * process's first input separately, so a run comes down to three independent votes.
 */
record VotingStart(List<Rule> rules, List<Integer> inputs) {

    static final List<Integer> PROCESSES = List.of(0, 1, 2);

    /** How a process gets its vote from its own input and the first that it receives. */
    enum Rule {
        SMALLER("the smaller of the two"),
        LARGER("the larger of the two"),
        RECEIVED("the one that it received");

        final String words;

        Rule(String words) {
            this.words = words;
        }
    }

    static List<Integer> others(int process) {
        return PROCESSES.stream().filter(other -> other != process).toList();
    }

    int vote(int process, int sender) {
        int own = inputs.get(process), received = inputs.get(sender);
        return switch (rules.get(process)) {
            case SMALLER -> Math.min(own, received);
            case LARGER -> Math.max(own, received);
            case RECEIVED -> received;
        };
    }

    /** For each process, the votes that it can still cast. */
    List<List<Integer>> votes() {
        return PROCESSES.stream().map(process -> others(process).stream()
                .map(sender -> vote(process, sender)).distinct().sorted().toList()).toList();
    }

    /** The same after one delivery. */
    List<List<Integer>> votesAfter(int receiver, int sender) {
        var votes = new ArrayList<>(votes());
        votes.set(receiver, List.of(vote(receiver, sender)));
        return votes;
    }

    /** The values that two processes can vote for. */
    static List<Integer> valence(List<List<Integer>> votes) {
        return List.of(0, 1).stream()
                .filter(value -> votes.stream().filter(own -> own.contains(value)).count() >= 2)
                .toList();
    }

    boolean isBivalent() {
        return valence(votes()).size() == 2;
    }

    /** The votes of the other two, which can hear only each other. */
    List<Integer> votesWithout(int crashed) {
        int first = others(crashed).getFirst(), second = others(crashed).getLast();
        return List.of(vote(first, second), vote(second, first));
    }

    boolean blocksWithout(int crashed) {
        return votesWithout(crashed).stream().distinct().count() == 2;
    }

    /** All triples of votes in which exactly two are for this value. */
    List<List<Integer>> narrowWins(int value) {
        return PROCESSES.stream().map(loser -> {
            var cast = new ArrayList<>(Collections.nCopies(PROCESSES.size(), value));
            cast.set(loser, 1 - value);
            return List.copyOf(cast);
        }).filter(cast -> PROCESSES.stream()
                .allMatch(process -> votes().get(process).contains(cast.get(process)))).toList();
    }

    @Override public String toString() {
        return inputs.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
