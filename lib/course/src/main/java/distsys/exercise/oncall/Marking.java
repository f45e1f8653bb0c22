package distsys.exercise.oncall;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.oncall.Handover;
import distsys.judge.grade.LearnersFault;
import distsys.judge.grade.Subject;
import distsys.judge.grade.Trial;
import distsys.judge.question.OwnRun;
import distsys.outage.Briefing.Part;
import distsys.outage.Mitigation;
import distsys.outage.Scenario;
import distsys.outage.Shift;
import distsys.outage.Site;
import distsys.outage.Tally;
import distsys.outage.Timetable;
import java.util.HashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The checks behind {@link OnCall}. None of them says anything about the system until the record has a diagnosis. */
public final class Marking {

    private static final String UNSAFE = "A safety rule was broken.";
    private static final ThreadLocal<Boolean> ASKING = new ThreadLocal<>();

    private Marking() {}

    /** Whether this thread is inside an answer's {@link Handover#record()}. */
    public static boolean isAskingForRecord() {
        return ASKING.get() != null;
    }

    /** The seed of the incident that this person gets. */
    public static long seed(OnCall<?> exercise, String name) {
        return OwnRun.seed(exercise.id(), name, 0);
    }

    private static String recordOf(Handover answer) {
        ASKING.set(true);
        try {
            return answer.record();
        } finally {
            ASKING.remove();
        }
    }

    private static Shift shift(OnCall<?> exercise, Handover answer) {
        String record = recordOf(answer), advice = " Submit a diagnosis in the room, and return the line that it gives you from record().";
        try {
            Shift shift = Shift.of(record, exercise.scenario().briefing());
            if (shift.isDiagnosed()) return shift;
        } catch (IllegalArgumentException unreadable) {
            throw LearnersFault.told(LearnersFault.Reason.THROWN, unreadable.getMessage() + advice);
        }
        throw LearnersFault.told(LearnersFault.Reason.THROWN, "Your record has no diagnosis." + advice);
    }

    /** Null if the answer has no usable record. */
    static String author(OnCall<?> exercise, Subject<?> answer) {
        try {
            answer.open(exercise.steps(exercise.visible()));
            answer.begin();
            return shift(exercise, (Handover) answer.make()).name();
        } catch (LearnersFault _) {
            return null;                                    // the report already says why
        } finally {
            answer.close();
        }
    }

    /** Returns the measured result in a sentence, if it meets the goal. */
    static <S extends Handover> String repair(OnCall<S> exercise, Trial<S> trial) {
        Scenario<S> scenario = exercise.scenario();
        shift(exercise, trial.make());
        String unsafe = scenario.probe(trial::make);
        if (!unsafe.isEmpty()) throw broken("safety-rule-broken", UNSAFE, unsafe);
        var site = new Site<>(scenario, trial.seed(), Site.Mode.EXAM, trial::make, List.of());
        String measured = meetsGoal(scenario, site, scenario.describe(site), trial);
        showOwnOutage(exercise, scenario, site, trial);
        return measured;
    }

    /** Illustrates a test that has passed with the learner's own outage, run on their code. */
    static <S extends Handover> void showOwnOutage(OnCall<S> exercise, Scenario<S> tested, Site<S> test, Trial<S> trial) {
        if (!trial.isIllustrated()) return;
        var own = new Site<>(tested, ownSeed(exercise, trial), Site.Mode.INCIDENT, trial::make, List.of());
        examined(own, trial);
        trial.illustrate(() -> RepairPictures.load().replayed(tested, own, test));
    }

    /** The seed of the shift in the answer's record. */
    static <S extends Handover> long ownSeed(OnCall<S> exercise, Trial<S> trial) {
        return seed(exercise, shift(exercise, trial.make()).name());
    }

    /**
     * Runs the site, and returns the measured result in a sentence if it meets the scenario's goal.
     *
     * @param description what happens in this run, in a sentence
     */
    static <S extends Handover> String meetsGoal(Scenario<S> scenario, Site<S> site, String description, Trial<S> trial) {
        Tally tally = examined(site, trial);
        trial.illustrate(() -> RepairPictures.load().failed(scenario, site));
        String run = description + " ", shortfall = scenario.shortfall(tally);
        if (!tally.breach().isEmpty()) throw broken("safety-rule-broken", UNSAFE, run + tally.breach());
        if (tally.damage().total() > 0) {
            throw broken("data-damaged", "Data was damaged.", run + "It ended with " + tally.damage().text() + ".");
        }
        if (!shortfall.isEmpty()) throw broken("goal-missed", "The goal was missed.", run + shortfall);
        trial.illustrate(() -> RepairPictures.load().passed(scenario, site, description));
        return tally.measured();
    }

    /** A fault loses its trace, which has no events. Its length would make the report explain another property instead. */
    private static Tally examined(Site<?> site, Trial<?> trial) {
        try {
            return site.audit(trial.judged(site.simulate(Timetable.EXAM_END)));
        } catch (LearnersFault fault) {
            throw LearnersFault.told(fault.reason(), fault.getMessage());
        }
    }

    /** One point for each right part, and one more if all are right. */
    public static int diagnosisPoints(List<String> given, List<String> truth) {
        int right = (int) IntStream.range(0, truth.size()).filter(i -> given.get(i).equals(truth.get(i))).count();
        return right == truth.size() ? right + 1 : right;
    }

    static <S extends Handover> void diagnosis(OnCall<S> exercise, Trial<S> trial, IntConsumer partialCredit) {
        Shift shift = shift(exercise, trial.make());
        List<String> truth = exercise.scenario().culprit(seed(exercise, shift.name())).diagnosis();
        for (Part part : Part.values()) {
            String given = shift.diagnosis().get(part.ordinal());
            if (given.equals(truth.get(part.ordinal()))) continue;
            partialCredit.accept(diagnosisPoints(shift.diagnosis(), truth));
            throw broken("diagnosis-wrong", "The diagnosis is wrong.",
                    part.title + ": it was not “" + given + "”. The debriefing tells the story.");
        }
    }

    /** The verdict does not depend on the trial's seed, so each record is replayed only once. */
    static <S extends Handover> Consumer<Trial<S>> mitigation(OnCall<S> exercise, Consumer<String> note) {
        var verdicts = new HashMap<Shift, String>();
        return trial -> {
            String shortfall = verdicts.computeIfAbsent(shift(exercise, trial.make()), shift -> {
                Mitigation scale = Mitigation.of(exercise.scenario(), seed(exercise, shift.name()));
                Tally tally = scale.with(shift.actions());
                note.accept(scale.measured(tally));
                return scale.shortfall(tally);
            });
            if (!shortfall.isEmpty()) throw broken("mitigation-fell-short", "The mitigation fell short.", shortfall);
        };
    }
}
