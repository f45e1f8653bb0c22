package distsys.problems.kinds;

import distsys.Lab;
import distsys.algo.swim.Belief;
import distsys.algo.swim.Status;
import distsys.algo.swim.Swim;
import distsys.model.NodeId;
import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.problem.Typed;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * What a SWIM node believes after reordered updates, and how late round-robin may probe a crashed
 * member. The beliefs come from {@link Swim}'s own rule (Das et al. 2002, §4.2, but with deaths that
 * can be refuted). No single run shows a worst case, so the deadline is the argument of §4.3.
 */
public final class SwimUpdates implements Generator<SwimUpdates.Instance> {

    private static final int UPDATES = 6;
    private static final List<Status> STATUSES = List.of(Status.ALIVE, Status.SUSPECT, Status.DEAD);

    /** A pass through a list of {@code members}, which began in period {@code first}. */
    record Pass(int members, int first, List<String> probed, String crashed) {}

    /** The updates are in the order of their arrival. */
    record Instance(Belief initial, List<Belief> updates, Pass pass) {}

    /** Opens the protected rule. */
    private static final class Listener extends Swim {
        boolean accepts(Belief heard, Belief known) {
            return overrides(heard, known);
        }
    }

    @Override public Instance draw(Random random) {
        int lowest = random.nextInt(5);
        var updates = new ArrayList<Belief>();
        for (int incarnation = lowest; incarnation < lowest + 3; incarnation++) {
            for (Status status : STATUSES) updates.add(new Belief(status, incarnation, NodeId.of(1)));
        }
        Belief initial = updates.removeFirst();
        updates.subList(UPDATES + random.nextInt(2), updates.size()).clear();   // or "the worst news wins" would be right
        return new Instance(initial, Lists.shuffled(updates, random).subList(0, UPDATES), drawPass(random));
    }

    private static Pass drawPass(Random random) {
        int size = random.nextInt(5, 8), done = random.nextInt(3, size - 1);
        List<String> members = Lists.shuffled(List.of("P", "Q", "R", "S", "T", "U", "V").subList(0, size), random);
        String crashed = Lists.pick(members.subList(0, done), random);
        return new Pass(size, random.nextInt(10, 40), List.copyOf(members.subList(0, done)), crashed);
    }

    @Override public Optional<Problem> pose(Instance instance) {
        Listener node = Lab.cluster(2, Listener::new).run(Lab.ms(1)).node(0);
        List<Belief> beliefs = beliefs(instance, node::accepts);
        Typed accepted = askAccepted(instance, beliefs);
        if (!accepted.defeatsMistakes()) return Optional.empty();
        return Optional.of(new Problem()
                .tell(("In SWIM, node A believes %s about X: a status and an incarnation number. These updates "
                        + "about X arrive in the order shown, and no timer expires. Unlike in the paper, "
                        + "“dead” is not final: it is just the worst status within its incarnation.").formatted(quoted(instance.initial())))
                .show(Figure.steps(instance.updates().stream().map(SwimUpdates::written).toList()))
                .ask(accepted).ask(askDeadline(instance.pass())));
    }

    /** The initial belief, and the one after each update. */
    private static List<Belief> beliefs(Instance instance, BiPredicate<Belief, Belief> overrides) {
        var beliefs = new ArrayList<>(List.of(instance.initial()));
        for (Belief heard : instance.updates()) {
            beliefs.add(overrides.test(heard, beliefs.getLast()) ? heard : beliefs.getLast());
        }
        return beliefs;
    }

    private static List<Integer> changes(List<Belief> beliefs) {
        return IntStream.rangeClosed(1, UPDATES)
                .filter(at -> !beliefs.get(at).equals(beliefs.get(at - 1))).boxed().toList();
    }

    private static Typed askAccepted(Instance instance, List<Belief> beliefs) {
        Typed part = Typed.set("Which of the updates 1 to 6 change A’s belief?", changes(beliefs));
        var reasons = new ArrayList<String>();
        for (int at = 0; at < UPDATES; at++) {
            reasons.add("Update " + (at + 1) + compared(instance.updates().get(at), beliefs.get(at)));
            part.member(at + 1, reasons.getLast());
        }
        List<BiPredicate<Belief, Belief>> misconceptions = List.of(
                (heard, known) -> heard.status().compareTo(known.status()) > 0,
                (heard, known) -> heard.incarnation() > known.incarnation(),
                (heard, known) -> heard.incarnation() >= known.incarnation());
        for (var rule : misconceptions) {
            List<Belief> wrong = beliefs(instance, rule);
            String reason = IntStream.range(0, UPDATES)
                    .filter(at -> !wrong.get(at + 1).equals(beliefs.get(at + 1)))
                    .mapToObj(reasons::get).findFirst().orElse("");
            part.mistake(changes(wrong), reason);
        }
        return part.explained("Compare each of the six updates with what A believes when it arrives.",
                String.join("\n", reasons));
    }

    private static String compared(Belief heard, Belief known) {
        String verdict;
        if (heard.incarnation() > known.incarnation()) verdict = " beats %s: its incarnation is higher.";
        else if (heard.incarnation() < known.incarnation()) verdict = " loses to %s: its incarnation is lower.";
        else if (heard.status().compareTo(known.status()) > 0) verdict = " beats %s: at equal numbers, bad news wins.";
        else verdict = " loses to %s: better news needs a higher number.";
        return verdict.formatted(quoted(known));
    }

    private static Typed askDeadline(Pass pass) {
        int end = pass.first() + pass.members() - 1, nextEnd = end + pass.members();
        int now = pass.first() + pass.probed().size() - 1;
        String who = pass.crashed();
        String question = ("In another cluster, B probes its %d fellow members round-robin, one per period, and shuffles "
                + "its list after each pass. Its current pass began in period %d, and so far it has probed %s. Now %s "
                + "crashes, and no node tells B. In which period, at the latest, does B next probe it?")
                .formatted(pass.members(), pass.first(), Lists.inWords(pass.probed()), who);
        return Typed.number(question, nextEnd)
                .mistake(end, "A pass probes each member exactly once, and " + who + " has had its turn in this one.")
                .mistake(now + 2 * pass.members() - 1, "With m members, a gap of 2m − 1 periods needs a member that is "
                        + "first in one pass and last in the next. Find the period in which the next pass ends.")
                .mistake(end + 1 + pass.probed().indexOf(who), "B shuffles its list, so " + who + " need not keep its place.")
                .explained("Find the first and the last period of the pass in which " + who + " has its next turn.",
                        "%s has had its turn in this pass, which ends with period %d. At worst it comes last in the next, in period %d."
                                .formatted(who, end, nextEnd));
    }

    private static String written(Belief belief) {
        return belief.status().name().toLowerCase(Locale.ROOT) + ", " + belief.incarnation();
    }

    private static String quoted(Belief belief) {
        return "“" + written(belief) + "”";
    }
}
