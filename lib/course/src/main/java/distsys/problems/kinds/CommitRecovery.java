package distsys.problems.kinds;

import distsys.problems.kinds.CommitRun.Phase;
import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.problem.Typed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What the participants of two-phase commit may do after crashes (Bernstein, Hadzilacos and Goodman
 * 1987, §7.4). The library has no cooperative termination, so the answers come from that rule. The
 * test derives them from the states that the real protocol can reach.
 */
public final class CommitRecovery implements Generator<CommitRecovery.Instance> {

    private static final List<String> NODES = List.of("coordinator", "P1", "P2", "P3", "P4");
    private static final List<String> RACKS = List.of("east", "west", "north");

    /** The disks and the racks are by node, the coordinator first. */
    record Instance(List<Phase> disks, List<String> racks) {}

    private record Advice(String action, String reason) {}

    @Override public Instance draw(Random random) {
        Phase decision = Lists.pick(List.of(Phase.NOTHING, Phase.COMMITTED, Phase.ABORTED), random);
        List<Phase> possible = List.of(Phase.PREPARED, Phase.PREPARED, decision,
                decision == Phase.ABORTED ? Phase.NOTHING : Phase.PREPARED);
        var disks = new ArrayList<>(List.of(decision));
        while (disks.size() < NODES.size()) disks.add(Lists.pick(possible, random));
        List<String> racks = NODES.stream().map(_ -> Lists.pick(RACKS, random)).toList();
        return new Instance(disks, racks);
    }

    @Override public Optional<Problem> pose(Instance instance) {
        Typed actions = askActions(instance);
        if (!actions.defeatsMistakes()) return Optional.empty();
        var rows = new ArrayList<>(List.of(List.of("node", "last record on disk", "rack")));
        for (int node = 0; node < NODES.size(); node++) {
            String disk = instance.disks().get(node).name().toLowerCase(Locale.ROOT);
            rows.add(List.of(NODES.get(node), disk, instance.racks().get(node)));
        }
        return Optional.of(new Problem()
                .tell("In two-phase commit, a node that restarts with nothing on its disk aborts. These five have "
                        + "just restarted. Each can ask any node in its own rack, but cannot reach the other racks.")
                .show(Figure.table(rows))
                .ask(actions));
    }

    private static Typed askActions(Instance instance) {
        List<Advice> advice = IntStream.range(1, NODES.size()).mapToObj(node -> advise(instance, node)).toList();
        List<String> alone = instance.disks().stream().skip(1).map(CommitRecovery::action).toList();
        List<String> viaCoordinator = IntStream.range(1, NODES.size())
                .mapToObj(node -> askingOnlyCoordinator(instance, node)).toList();
        return Typed.sequence("P1 to P4 each finish if they safely can. Write commit, abort or wait for each, in order.",
                        advice.stream().map(Advice::action).toList())
                .words(List.of("commit", "abort", "wait")).labels(NODES.subList(1, NODES.size()))
                .mistake(alone, "A prepared participant must not decide alone, but it can learn the outcome in its rack.")
                .mistake(viaCoordinator, "A participant in doubt can also learn the outcome from another participant.")
                .mistake(Collections.nCopies(advice.size(), action(instance.disks().getFirst())),
                        "That will be the outcome, but not every rack can know it yet.")
                .positions(at -> advice.get(at).reason())
                .explained("Look at one rack at a time, and cover up the others.",
                        advice.stream().map(Advice::reason).collect(Collectors.joining("\n")));
    }

    /** The misconception that only the coordinator can end a participant's doubt. */
    private static String askingOnlyCoordinator(Instance instance, int node) {
        Phase own = instance.disks().get(node);
        boolean canAsk = instance.racks().get(node).equals(instance.racks().getFirst());
        return action(own == Phase.PREPARED && canAsk ? instance.disks().getFirst() : own);
    }

    private static Advice advise(Instance instance, int node) {
        String name = NODES.get(node);
        Phase own = instance.disks().get(node);
        if (own != Phase.PREPARED) return new Advice(action(own), name + evidence(own));
        for (int other = 0; other < NODES.size(); other++) {
            Phase theirs = instance.disks().get(other);
            if (theirs != Phase.PREPARED && instance.racks().get(other).equals(instance.racks().get(node))) {
                String source = other == 0 ? "the coordinator" : NODES.get(other);
                return new Advice(action(theirs), name + " can ask " + source + ", which" + evidence(theirs));
            }
        }
        return new Advice("wait", name + " is in doubt, and no node in its rack knows more. For all it can tell, "
                + "the coordinator may have committed or aborted.");
    }

    private static String action(Phase disk) {
        return switch (disk) {
            case COMMITTED -> "commit";
            case PREPARED -> "wait";
            case NOTHING, ABORTED -> "abort";
        };
    }

    private static String evidence(Phase disk) {
        return disk == Phase.NOTHING ? " has saved nothing, so no node can have committed."
                : " has saved the outcome: " + action(disk) + ".";
    }
}
