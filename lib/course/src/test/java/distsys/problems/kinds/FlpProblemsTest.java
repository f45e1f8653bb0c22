package distsys.problems.kinds;

import static distsys.Lab.distinct;
import static distsys.Lab.explore;
import static distsys.problems.kinds.Agreement.assertAnswer;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.problems.kinds.VotingStart.Rule;
import distsys.run.explore.State;
import distsys.run.explore.StateSpace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The explorer tries every order of messages (Fischer, Lynch and Paterson 1985, §3). */
@DisplayName("Problems about FLP")
@Tag("slow")
class FlpProblemsTest {

    private static final List<String> NAMES = List.of("A", "B", "C");
    private static final int NONE = -1;

    /** @param crashed the process that is down from the start */
    private record Setup(List<Rule> rules, List<Integer> inputs, int crashed, boolean isHasty) {}

    private record Input(int value) {}

    private record Vote(int value) {}

    /** The protocol as the problem words it. */
    private static final class Elector extends Node<Object> {
        final Rule rule;
        final int input;
        final boolean isDown, isHasty;
        final int[] votes = new int[2];
        Integer vote, firstReceived, decided;

        Elector(Setup setup) {
            rule = setup.rules.get(id().index());
            input = setup.inputs.get(id().index());
            isDown = setup.crashed == id().index();
            isHasty = setup.isHasty;
        }

        @Override protected void start() {
            if (!isDown) broadcast(new Input(input));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (isDown) return;
            if (message instanceof Input(int theirs) && vote == null) {
                vote = switch (rule) {
                    case SMALLER -> input & theirs;
                    case LARGER -> input | theirs;
                    case RECEIVED -> theirs;
                };
                broadcast(new Vote(vote));
                count(vote);
            } else if (message instanceof Vote(int theirs)) {
                if (isHasty && firstReceived == null) firstReceived = theirs;
                count(theirs);
            }
        }

        private void count(int value) {
            if (decided != null) return;
            if (isHasty) {
                if (vote != null && firstReceived != null) decided = Math.min(vote, firstReceived);
            } else if (++votes[value] == 2) {
                decided = value;
            }
        }
    }

    private final Map<Setup, StateSpace<Elector>> spaces = new HashMap<>();

    @Test @DisplayName("agree with the explorer on valence, termination and agreement")
    void flpValence() {
        Agreement.check(new FlpValence(), (it, parts) -> {
            assertAnswer(it.compared().stream()
                    .filter(inputs -> space(new Setup(it.rules(), inputs, NONE, false))
                            .valence(FlpProblemsTest::decision).isBivalent(0))
                    .map(inputs -> inputs.stream().map(String::valueOf)
                            .collect(Collectors.joining(", "))).toList(), parts.get(0));
            assertAnswer(settling(space(new Setup(it.rules(), it.inputs(), NONE, false))),
                    parts.get(1));
            assertAnswer(failures(it), parts.get(2));
        });
    }

    private static List<String> settling(StateSpace<Elector> space) {
        var valence = space.valence(FlpProblemsTest::decision);
        assertTrue(valence.isBivalent(0));
        return space.steps(0).stream().filter(step -> !valence.isBivalent(step.to()))
                .map(step -> NAMES.get(step.label().node().index()) + " receives "
                        + NAMES.get(step.label().from().index()) + "’s input").sorted().toList();
    }

    private List<String> failures(FlpValence.Instance it) {
        var possible = new ArrayList<String>();
        for (int crashed = 0; crashed < NAMES.size(); crashed++) {
            if (!canBlock(new Setup(it.rules(), it.inputs(), crashed, false))) continue;
            var survivors = new ArrayList<>(NAMES);
            possible.add(survivors.remove(crashed) + " crashes before it sends anything, and "
                    + String.join(" and ", survivors) + " never decide");
        }
        if (canBlock(new Setup(it.rules(), it.inputs(), NONE, false))) {
            possible.add("No process crashes, but delays keep a process from ever deciding");
        }
        if (space(new Setup(it.rules(), it.inputs(), NONE, it.isHasty())).states().stream()
                .anyMatch(state -> distinct(state, process -> process.decided) > 1)) {
            possible.add(it.isHasty()
                    ? "If each process instead decides the smaller of its own vote and the first "
                            + "vote that it receives, two of them decide differently"
                    : "Two processes decide differently");
        }
        return possible;
    }

    /** Every run is finite, so one that never decides has a last state. */
    private boolean canBlock(Setup setup) {
        StateSpace<Elector> space = space(setup);
        return space.ends().stream().flatMap(end -> space.state(end).nodes().stream())
                .anyMatch(process -> !process.isDown && process.decided == null);
    }

    private StateSpace<Elector> space(Setup setup) {
        return spaces.computeIfAbsent(setup,
                _ -> explore(NAMES.size(), () -> new Elector(setup)).threads(1).space());
    }

    private static Integer decision(State<Elector> state) {
        return state.nodes().stream().map(process -> process.decided).filter(Objects::nonNull)
                .findFirst().orElse(null);
    }
}
