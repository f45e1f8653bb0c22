package distsys.exercise.crdt;

import distsys.algo.crdt.Tally;
import distsys.exercise.crdt.Telling.Mistake;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trials;
import distsys.model.NodeId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write the counter that only grows: Shapiro et al. 2011, §3.1.2.
 *
 * <p>What is asked of a copy that hears old and repeated totals of the others.
 */
@Asks(id = "33-tally", title = "33 · the counter that only grows", type = Tally.class, constructor = NodeId.class, answer = "MyTally",
        explanation = "Each server raises only its own total, and totals only grow: so of two totals of one server the greater is the "
                + "later one, and hearing the earlier one again changes nothing. The price is one number for each server that ever "
                + "added something.",
        visible = @Runs(seeds = 40, length = 5, nodes = {2, 3, 5}), submission = @Runs(seeds = 400, length = 8, nodes = {2, 3, 5, 9}))
@Stage(id = "count", title = "Count", in = TallyStages.class, seeds = 1,
        checks = {"counts"},
        task = "Write `add` and `value`. `add` increases the total of this server, `me`. `value` is the sum of all totals.",
        calls = {"totals.getOrDefault(me, 0): this server's total, or 0 if it has none yet"},
        rules = {@Rule(value = "An addition increases the total", mutant = "KeepsLastAmount")})
@Stage(id = "merge", title = "Merge", in = TallyStages.class, seeds = 1,
        checks = {"merges"},
        task = "Write `merge`, which takes in another replica's totals. They may be out of date, arrive twice, or name servers "
                + "that are new to you.",
        calls = {"theirs.forEach((who, total) -> …): goes through the other replica's totals"},
        rules = {@Rule(value = "Other servers' additions count", mutant = "OneNumber"),
                @Rule(value = "Totals may be out of date", mutant = "LastWriterWins"),
                @Rule(value = "They may arrive twice", mutant = "MergesBySum")})
public final class TallyExercise implements Exercise {

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 5, rules = {
            @Rule(value = "value() is the sum of what all servers have added", mutant = "OneNumber"),
            @Rule(value = "There may be any number of servers", mutant = "SixtyFourServers"),
            @Rule(value = "The sum may be as large as an int", mutant = "SumsInFloat"),
            @Rule(value = "totals() contains a number for each server that this copy knows to have added something",
                    mutant = "TellsOnlyItsOwn"),
            @Rule(value = "What merge(…) takes in may be out of date, and then takes nothing away", mutant = "LastWriterWins")},
            hints = {
                "Replay the report's steps by hand. After which add(…) or merge(…) is a server's total too small or missing?",
                "Each server has its own total, which only grows. Of two totals for one server the larger is newer, whichever arrived "
                        + "last.",
                "add(…) increases the entry for me. merge(…) keeps the maximum for every server in theirs, including new ones. value() "
                        + "sums all entries, and totals() returns them all."})
    @DisplayName("Everything that a copy has added or heard of is counted, even after old news")
    void nothingLost(Trials<Tally> trials) {
        judge(trials, Mistake.TOO_LITTLE);
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 5, rules = {
            @Rule(value = "What merge(…) takes in may arrive twice, and then adds nothing", mutant = "MergesBySum"),
            @Rule(value = "A server's own additions that come back from another copy are not counted again", mutant = "CountsItselfTwice")},
            hints = {
                "Replay the report's steps by hand. At which one does value() exceed what was really added?",
                "A total already includes all of its server's earlier additions. Merging it again must change nothing, even if it is "
                        + "your own.",
                "In merge(…), take the maximum for each server, not the sum. add(…) increases only the entry for me, and value() counts "
                        + "each entry once."})
    @DisplayName("Nothing is counted twice, even if the same totals arrive again, or from several copies")
    void nothingTwice(Trials<Tally> trials) {
        judge(trials.ifNever("did your counter show anything but 0"), Mistake.TOO_MUCH);
    }

    private static void judge(Trials<Tally> trials, Mistake mistake) {
        trials.andOnce(trial -> ManyCopies.judge(trial, mistake)).each(trial -> Telling.judge(trial, mistake));
    }
}
