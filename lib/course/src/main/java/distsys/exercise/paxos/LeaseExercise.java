package distsys.exercise.paxos;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.paxos.Lease;
import distsys.exercise.paxos.Promises.Moment;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.trace.Times;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** A master's lease with clocks that do not agree. "Paxos made live", §5.2. */
@Asks(id = "43-lease", title = "43 · a master that knows when to ask", type = Lease.class, constructor = int.class, answer = "MyLease",
        explanation = "The master does not know when a question reached a replica, only that it was not before it asked. So it counts from "
                + "there, and a little less than the term: its own clock may be slow, and the replica's fast.",
        visible = @Runs(seeds = 150, length = 6, nodes = {3, 4, 5}), submission = @Runs(seeds = 1_500, length = 12, nodes = {3, 4, 5, 7}))
public final class LeaseExercise implements Exercise {

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 5, rules = {
            @Rule(value = "A promise counts from the moment at which the master asked for it", mutant = "FromAnswer"),
            @Rule(value = "An answer counts for the question that it names", mutant = "Mixes"),
            @Rule(value = "The replica's clock may be 1% fast, and the master's 1% slow", mutant = "OneClock"),
            @Rule(value = "The lease is not even a fraction of a millisecond too long", mutant = "AddsTheDrifts"),
            @Rule(value = "A replica that answers twice has promised once", mutant = "CountsTwice"),
            @Rule(value = "Before a majority has promised, there is no lease", mutant = "HoldsAtTheStart"),
            @Rule(value = "A majority of all replicas must be bound, and half of them are no majority", mutant = "HalfIsEnough")},
            hints = {
                "For each promise in the report, find when the master asked for it. How early could it expire, on the master's clock?",
                "A promise may have begun the moment it was requested. The replica's clock may be fast while the master's is slow, and "
                        + "more than half of all replicas must be bound.",
                "Keep the time and a set of replicas for each request. Once they and the master are a majority, the lease holds until "
                        + "that time plus TERM × (1 − DRIFT) / (1 + DRIFT), rounded down."})
    @DisplayName("The lease holds only while a majority is guaranteed to be bound by its promise")
    void safe(Trials<Lease> trials) {
        trials.ifNever("did your lease hold").andOnce(trial -> safe(trial, Promises.many(trial)))
                .each(trial -> safe(trial, Promises.of(trial)));
    }

    private static void safe(Trial<Lease> trial, List<Moment> moments) {
        for (Moment moment : moments) {
            if (moment.holds()) trial.acted();
            if (isMajority(moment.bound(), moment.replicas())) continue;
            trial.saw("a lease that may be over");
            if (!moment.holds()) continue;
            throw broken("lease-may-over", "The lease may be over.",
                    moment.told().get() + "\n" + moment.now() + ": holds() returns true, but only "
                    + moment.bound() + " of " + moment.replicas() + " replicas " + (moment.bound() == 1 ? "is" : "are")
                    + " guaranteed to be bound, the master included.")
                    .expected(false, true);
        }
    }

    @Order(2)
    @Property(kind = Kind.LIVENESS, points = 5, rules = {
            @Rule(value = "A new question does not end the lease that the last one gave", mutant = "GivesUp"),
            @Rule(value = "A late answer to an older question counts, too", mutant = "ForgetsOlder"),
            @Rule(value = "A late answer to an older question does not shorten the lease", mutant = "OlderAnswerCounts"),
            @Rule(value = "It counts even if several questions have been asked since", mutant = "KeepsThree"),
            @Rule(value = "There may be any number of questions within a term", mutant = "KeepsAThousand"),
            @Rule(value = "There may be any number of replicas", mutant = "ReplicasInBits"),
            @Rule(value = "A majority is enough", mutant = "WantsAll"),
            @Rule(value = "A master that is the only replica is a majority", mutant = "NeedsAReply"),
            @Rule(value = "The lease ends at most 0.1 s earlier than it must", mutant = "TooCareful")},
            hints = {
                "Find the request that a majority has answered. What did granted(…) store for it, and did a later call undo that?",
                "The master counts towards the majority, and may be all of it. Late replies count too, and nothing shortens a lease that "
                        + "has been granted.",
                "Remember every request by its number. When replicas / 2 others have granted one, add TERM × (1 − DRIFT) / (1 + DRIFT) "
                        + "to its time. holds(now) compares with the latest such end, and is true if replicas == 1."})
    @DisplayName("The lease holds until 0.1 s before its guaranteed end, or longer")
    void useful(Trials<Lease> trials) {
        trials.ifNever("did holds() return false").andOnce(trial -> {
            useful(trial, Promises.many(trial));
            if (Promises.holdsAlone(trial)) return;
            throw broken("lease-not-used-alone", "The lease is not used.",
                    "The master is the only replica, so it is a majority by itself. "
                    + "But 1 ms after asked(…), holds() returns false.").expected(true, false);
        }).each(trial -> useful(trial, Promises.of(trial)));
    }

    private static void useful(Trial<Lease> trial, List<Moment> moments) {
        for (Moment moment : moments) {
            if (!moment.holds()) trial.acted();                             // a lease that always holds is no lease
            if (moment.latest().compareTo(Promises.CAREFUL) <= 0) continue;
            trial.saw("a lease that certainly holds");
            if (moment.holds()) continue;
            String why = "a majority has answered one question, and is guaranteed to be bound for another "
                    + Times.text(moment.latest().toMillis() * 1_000_000);
            throw broken("lease-not-used", "The lease is not used.",
                    moment.told().get() + "\n" + moment.now() + ": holds() returns false, but " + why + ".")
                    .expected(true, false);
        }
    }

    private static boolean isMajority(int bound, int replicas) {
        return bound > replicas / 2;
    }
}
