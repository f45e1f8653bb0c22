package distsys.exercise.schema;

import static distsys.exercise.schema.SchemaExercise.words;
import static distsys.judge.grade.Violation.broken;
import static distsys.run.FaultModel.Failure.CRASH;
import static distsys.run.FaultModel.Failure.LOSS;

import distsys.algo.schema.SharedSchema;
import distsys.exercise.Find;
import distsys.exercise.Interview;
import distsys.exercise.Latencies;
import distsys.exercise.schema.SchemaClient.Setback;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.run.FaultModel;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.List;

/** A run of the fault search: tables change while servers are cut off, and one may restart. */
final class SchemaSearch {

    static final long STEPS = 100_000;
    /** The task's "some seconds", which is long enough for a server to be declared dead. */
    private static final Duration AWAY = Duration.ofSeconds(7);
    private static final Duration RECOVERY = Defining.REPAIRED.multipliedBy(3);

    private final SchemaClient client;
    private final Interview interview;
    private final Defining run;

    SchemaSearch(Trial<SharedSchema> trial) {
        Draws draws = trial.draws(0);
        int size = 2 + draws.nextInt(3);
        int mortal = draws.chance(0.5) ? draws.nextInt(size) : -1;
        client = new SchemaClient(draws, size, mortal);
        FaultModel model = FaultModel.among(size).cueing(size).lastingAtMost(AWAY)
                .timingOutAfter(Duration.ofSeconds(2)).recoveringWithin(RECOVERY);
        model = mortal < 0 ? model.only(LOSS) : model.only(LOSS, CRASH).crashing(List.of(mortal));
        trial.underFaults(model).endingWhen(Kind.FIRE, _ -> client.seesAgreement());
        Settings settings = trial.settings().withFifo(true).withLatency(Latencies.draw(draws));
        interview = new Interview(trial, size, settings, client);
        run = new Defining(interview, size, trial.healed());
    }

    boolean isFair() {
        return interview.isFullyTraced() && sparesRestartedServer();
    }

    /** The task promises this until a server has caught up, and no client can tell when that is. */
    private boolean sparesRestartedServer() {
        List<Event> crashes = Find.all(interview.trace(), e -> e.kind() == Kind.CRASH);
        if (crashes.isEmpty()) return true;
        Event crash = crashes.getFirst();
        return Find.all(interview.trace(), e -> e.kind() == Kind.DELIVER && e.seq() > crash.seq()
                        && e.node().equals(crash.node()) && e.from().index() == run.size())
                .stream().noneMatch(request -> request.type().equals("Define"));
    }

    /** On a server that keeps running, a table's version never falls, and each Define raises it. */
    void latest() {
        Setback setback = client.setback();
        if (setback == null) return;
        Event heard = interview.answers().get(setback.answer()).heard();
        int least = setback.before() + (setback.isDefined() ? 1 : 0);
        String detail = heard.from() + " had "
                + (setback.before() == 0 ? "no definition" : "version " + setback.before()) + " of "
                + setback.table() + (setback.isDefined() ? ", and a client defined it there" : "")
                + ". Afterwards it had " + words(setback.now()) + ".";
        var wrong = setback.isDefined()
                ? broken("definition-not-next-version",
                        "A definition does not have the next version.", detail)
                : broken("definition-lost", "A server has lost a definition.", detail);
        throw wrong.expected("at least version " + least, words(setback.now()))
                .upTo(run.trace(), heard);
    }

    void catchesUp() {
        if (!client.seesAgreement() && !interview.isEndless()) SchemaExercise.caughtUp(run);
    }
}
