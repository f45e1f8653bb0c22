package distsys.exercise.snapshot;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.snapshot.Branch;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** A snapshot of a bank that does not stand still. Chandy and Lamport, "Distributed snapshots", 1985. */
@Asks(id = "16-snapshot", title = "16 · a snapshot of a bank that goes on working", type = Branch.class, answer = "MyBranch",
        explanation = "A marker parts each channel into before and after. What arrives before it belongs to the snapshot, what arrives "
                + "after it does not, and no branch has to stop or to know the time.",
        visible = @Runs(seeds = 40, length = 1, nodes = {2, 3, 4}), submission = @Runs(seeds = 400, length = 1, nodes = {2, 3, 4, 6}))
public final class SnapshotExercise implements Exercise {

    private static final String RECORDED = "did your branches record any crowns";

    private static Picture of(Trial<Branch> trial) {
        return trial.once("picture", () -> {
            var settings = trial.settings().withFifo(true).withLatency(Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(40)));
            var nodes = new ArrayList<Supplier<? extends Node<?>>>(Collections.nCopies(trial.size(), trial.nodes()));
            nodes.add(() -> new Asker(trial));
            return new Picture(trial.run(trial.size(), settings, nodes).trace(), trial.size());
        });
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "The snapshot contains the crowns in flight, too", mutant = "OnlyBalances"),
            @Rule(value = "Each channel is recorded until its own marker arrives", mutant = "ClosesAll")},
            hints = {
                "Look at the transfers near the markers. Is each counted exactly once: at its sender, at its receiver, or in flight?",
                "Money is in flight if it arrives after the receiver has recorded its balance, and before the marker on that channel.",
                "At the first begin() or marker, call keepBalance() and sendMarkers(), and open all channels. Each marker closes only "
                        + "its own. In money(…), call keepUnderWay(…) for open channels only."})
    @DisplayName("All the money is in the snapshot")
    void total(Trials<Branch> trials) {
        trials.ifNever(RECORDED).each(trial -> {
            Picture picture = of(trial);
            if (picture.isBegun()) trial.acted();
            if (!picture.isComplete()) return;             // another property says so
            int all = 100 * picture.nodes().size(), total = picture.total();
            if (picture.balances() < all) trial.saw("money in flight");
            if (picture.asked() > 1) trial.saw("several requests for a snapshot");
            if (total == all) return;
            throw broken(total < all ? "money-missing-snapshot" : "too-much-money-snapshot",
                    total < all ? "Money is missing in the snapshot." : "There is too much money in the snapshot.",
                    "The bank has " + picture.nodes().size() + " branches with 100 crowns each. They recorded " + picture.balances()
                    + " crowns of their own, and " + (total - picture.balances()) + " in flight.")
                    .expected(all + " crowns", total + " crowns").in(picture.trace());
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "Money that arrives after a branch's marker is not in the snapshot", mutant = "NeverCloses"),
            @Rule(value = "It is one snapshot, even if several branches are asked for it, or one is asked twice", mutant = "BeginsAgain"),
            @Rule(value = "A channel is recorded for as long as its marker takes", mutant = "StopsListening")},
            hints = {
                "At the receiver, find when it recorded its balance and when the sender's marker arrived. Which money came in between?",
                "A branch records its balance once, and sends its markers in the same step. Each channel is recorded from then until "
                        + "its own marker.",
                "Guard the start with kept, and fill open with others() only then. marker(from) starts if necessary, and then removes "
                        + "the sender. money(…) records only if from is in open."})
    @DisplayName("For each channel, exactly what was in flight is recorded")
    void exact(Trials<Branch> trials) {
        trials.ifNever(RECORDED).andOnce(trial -> {
            Hard.small(trial, SnapshotExercise::channels);
            Hard.large(trial, Integer.SIZE + 2, SnapshotExercise::channels);
        }).each(trial -> {
            Picture picture = of(trial);
            if (picture.isBegun()) trial.acted();
            channels(picture);
        });
    }

    private static void channels(Picture picture) {
        if (!picture.isComplete()) return;
        for (NodeId from : picture.nodes()) {
            for (NodeId to : picture.nodes()) if (!from.equals(to)) channel(picture, from, to);
        }
    }

    private static void channel(Picture picture, NodeId sender, NodeId receiver) {
        List<Integer> truth = picture.truth(sender, receiver), kept = picture.underWay(sender, receiver);
        if (truth == null) {
            throw broken("snapshot-contains-effect-without-cause", "The snapshot contains an effect without its cause.",
                    "When " + receiver + " recorded its crowns, money from "
                    + sender + " was among them that " + sender + " had not yet sent when it recorded its own.").in(picture.trace());
        }
        if (sum(truth) == sum(kept)) return;                // one call for all of them will do
        throw broken("channel-wrong", "A channel is wrong.",
                "When " + sender + " and " + receiver + " had recorded their crowns, " + told(truth)
                + " in flight from " + sender + " to " + receiver + ". The snapshot says that " + told(kept) + ".")
                .expected(truth, kept).in(picture.trace());
    }

    private static int sum(List<Integer> crowns) {
        return crowns.stream().mapToInt(c -> c).sum();
    }

    private static String told(List<Integer> crowns) {
        return sum(crowns) == 1 ? "1 crown was" : sum(crowns) + " crowns were";
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "Every branch calls finish() once", mutant = "NeverReady"),
            @Rule(value = "It does so when a marker has arrived from every other branch", mutant = "ReadyEarly"),
            @Rule(value = "That also holds among more than 64 branches", mutant = "Bits"),
            @Rule(value = "A request after the snapshot is complete belongs to it, too", mutant = "StartsOver")},
            hints = {
                "Count the markers that the branch in the report has received. After which of them, if any, did it call finish()?",
                "A branch is done when every other branch's marker has arrived, counting the one that made it start. So every branch "
                        + "must send markers.",
                "In marker(from), start if you have not yet, remove the sender from open, and call finish() if open is now empty. Never "
                        + "reset kept."})
    @DisplayName("Every branch calls finish() once, when its part is complete")
    void ends(Trials<Branch> trials) {
        trials.andOnce(trial -> {
            Hard.small(trial, SnapshotExercise::finishes);
            Hard.large(trial, Long.SIZE + 2, SnapshotExercise::finishes);
        }).each(trial -> finishes(of(trial)));
    }

    private static void finishes(Picture picture) {
        for (NodeId branch : picture.nodes()) {
            int times = picture.finished(branch);
            if (times != 1) {
                throw broken(times == 0 ? "branch-never-finishes" : "branch-finishes-more-than-once",
                        times == 0 ? "A branch never finishes." : "A branch finishes more than once.",
                        "At the end of the run, "
                        + branch + (times == 0 ? " has not called finish()." : " has called finish() " + times + " times."))
                        .expected("once", times == 0 ? "never" : times + " times").in(picture.trace());
            }
            if (picture.missing(branch).isEmpty()) continue;
            throw broken("branch-finishes-too-early", "A branch finishes too early.",
                    "When " + branch + " called finish(), no marker had arrived from "
                    + picture.missing(branch).getFirst() + ": more money could still have been in flight.").in(picture.trace());
        }
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules = @Rule(value = "One marker goes over each channel", mutant = "AnswersAll"),
            hints = {
                "Count each branch's calls of sendMarkers(). What caused each one?",
                "A branch sends its markers exactly once, when it records its balance. Later markers and requests belong to the same "
                        + "snapshot.",
                "Call sendMarkers() only in begin(), guarded by kept, which stays true from then on. Let marker(…) call begin()."})
    @DisplayName("One marker goes over each channel")
    void markers(Trials<Branch> trials) {
        trials.ifNever("did your branches send any markers").andOnce(trial -> Hard.small(trial, SnapshotExercise::fewMarkers))
                .each(trial -> {
                    Picture picture = of(trial);
                    if (picture.markers() > 0) trial.acted();
                    fewMarkers(picture);
                });
    }

    private static void fewMarkers(Picture picture) {
        int n = picture.nodes().size(), sent = picture.markers();
        if (sent <= n * (n - 1)) return;
        throw broken("too-many-markers", "There are too many markers.",
                "Between " + n + " branches there are " + n * (n - 1) + " channels, one each way.")
                .expected(n * (n - 1) + " markers", sent).in(picture.trace());
    }
}
