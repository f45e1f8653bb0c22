package distsys.exercise.placement;

import static distsys.judge.grade.Violation.broken;

import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.trace.Event;
import distsys.trace.Plural;
import distsys.trace.Times;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Let many reads share one round of confirmations (Ongaro's thesis, 2014, section 6.4). */
@Asks(id = "47-reads", title = "47 · share rounds safely", type = Node.class, answer = "MyReads",
        explanation = "A round shows that no later leader had been elected when it began. So it serves every read that had arrived by "
                + "then, however many there are, and none that arrived later.",
        visible = @Runs(seeds = 12, length = 6, nodes = 3), submission = @Runs(seeds = 60, length = 8, nodes = 3))
public final class SharedReadsExercise implements Exercise {

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "A read needs a round that began after it arrived", mutant = "JoinsTheRound"),
            @Rule(value = "That round must be confirmed first", mutant = "AnswersFirst")},
            hints = {
                "Find the last confirmation that n0 received before it answered. When did that round begin, and when did the read arrive?",
                "A round counts only for reads that arrived before it began.",
                "In `read`, put the client in nextRound if a round is running. In `confirmed`, answer only those in thisRound."})
    @DisplayName("No read is stale")
    void fresh(Trials<Node<?>> trials) {
        trials.ifNever("did your leader answer a read").each(trial -> {
            var run = Lookups.withTakeover(trial);
            for (Event read : run.reads()) {
                for (Event answer : run.answersTo(read)) {
                    trial.acted();
                    if (run.write() != null && read.cause() > run.write().seq()) throw stale(run, read, answer);
                }
            }
        });
    }

    private static Violation stale(Lookups run, Event read, Event answer) {
        Violation wrong = broken("read-stale", "A read is stale.",
                "A new leader acknowledged db = new at " + Times.text(run.write().time()) + ". "
                + read.from() + " asked n0 after that, and n0 answered from its old copy.")
                .expected("no answer", answer.payload()).upTo(run.trace(), answer)
                .because(run.write(), "From now on, n0's copy is out of date.").because(read, "This read began after the write.");
        List<Event> earlier = run.confirmations().stream().filter(e -> e.seq() < answer.seq()).toList();
        return earlier.isEmpty() ? wrong : wrong.because(earlier.getLast(), "This confirmation was sent before the takeover.");
    }

    @Order(2)
    @Property(kind = Kind.LIVENESS, points = 1, rules = {
            @Rule(value = "Every read is answered, even if no other follows it", mutant = "NoNextRound"),
            @Rule(value = "It is answered once", mutant = "KeepsClients"),
            @Rule(value = "It waits for at most two rounds", mutant = "OnePerRound")},
            hints = {
                "Follow the client in the report through your lists. Which round should have served it?",
                "When a round ends, all the reads that arrived during it need one new round, which must start immediately.",
                "In `confirmed`, answer and clear thisRound. Move all of nextRound into it, and call startRound() unless it is empty."})
    @DisplayName("While the others confirm, every read gets one answer within two rounds")
    void answered(Trials<Node<?>> trials) {
        trials.each(trial -> {
            var run = Lookups.calm(trial);
            for (Event read : run.reads()) {
                List<Event> answers = run.answersTo(read);
                long due = read.time() + 2 * Lookups.ROUND.toNanos();
                if (answers.isEmpty() || answers.getFirst().time() > due) {
                    throw broken("read-waits-too-long", "A read waits too long.",
                            "The read from " + read.from() + " arrived at " + Times.text(read.time())
                            + ", and a round takes " + Times.text(Lookups.ROUND.toNanos()) + ".")
                            .expected("an answer by " + Times.text(due), answers.isEmpty() ? "none" : Times.text(answers.getFirst().time()))
                            .in(run.trace(), read).overdue(read.time(), due, read.from() + " got no answer");
                }
                if (answers.size() == 1) continue;
                throw broken("read-answered-again", "A read is answered again.", read.from() + " asked only once.")
                        .expected("1 answer", Plural.of(answers.size(), "answer")).upTo(run.trace(), answers.get(0), answers.get(1));
            }
        });
    }

    @Order(3)
    @Property(kind = Kind.BUDGET, points = 1, rules = @Rule(value = "A new read does not interrupt a round", mutant = "Restarts"),
            hints = {
                "Find the step that started the second round. Had the first been confirmed?",
                "A read that arrives during a round waits for that round to end.",
                "Call startRound() only while running is false, and only once for all waiting reads."})
    @DisplayName("At most one round is running at a time")
    void shared(Trials<Node<?>> trials) {
        trials.ifNever("did your leader start a round").each(trial -> {
            var run = Lookups.calm(trial);
            List<Event> rounds = run.rounds();
            if (!rounds.isEmpty()) trial.acted();
            for (int i = 1; i < rounds.size(); i++) {
                Event first = rounds.get(i - 1), second = rounds.get(i);
                if (second.time() >= first.time() + Lookups.ROUND.toNanos()) continue;
                throw broken("two-rounds-overlap", "Two rounds overlap.",
                        "n0 started a round at " + Times.text(second.time()) + ", before the one from "
                        + Times.text(first.time()) + " was confirmed.").expected("one round", "two").upTo(run.trace(), first, second);
            }
        });
    }
}
