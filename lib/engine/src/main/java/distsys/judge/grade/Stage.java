package distsys.judge.grade;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * One step toward an exercise's answer, with a short task and a quick check. An exercise's class has two to five of these, in order, or
 * none. Stages carry no points of their own (see {@link #finishes}), and the last one passes only if the whole visible check does, or
 * else its {@linkplain Exercise#decisiveProperty decisive property}.
 *
 * <p><b>The order of the checks matters.</b> The first that fails is the verdict. If all pass, the
 * learner watches the first check's first simulation, or its last after {@link Trial#showLast}.
 * Every passing stage needs a picture, so a first check that simulates nothing must supply one with
 * {@link Trial#illustrate}.
 *
 * <p><b>Hints must suit code that is ahead.</b> Learners often write later stages early. Say what
 * must hold, cover every mistake that fails the check, and never ask to remove what a later stage
 * needs. Put method names in backticks: an unwritten method gets the hints of the stage's first
 * check that names it.
 *
 * <p>To build on the answer to an earlier exercise, let the learner's class extend one from the
 * library. {@code SavedAnswers.rebase} compiles a copy that extends their saved answer instead, as
 * in lab 60.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Repeatable(Stage.All.class)
public @interface Stage {

    /** Such as {@code no-faults}. Saved progress refers to it, so it never changes. */
    String id();

    /** Two or three words. */
    String title();

    /** What to write, in at most 40 words, with code in backticks. */
    String task();

    /** The calls that are new in this stage, each as {@code "disk().sync(): makes writes survive a crash"}. */
    String[] calls() default {};

    /**
     * The names of {@link Property} methods. One with 0 points runs only in stages, and needs hints
     * like any other. The first that fails is the verdict; if all pass, the first one's run is
     * shown. {@link Trials#andOnce}, {@link Trials#andThen} and the {@link Search} are left to the
     * visible check.
     */
    String[] checks();

    /**
     * The properties with points that this stage completes, besides those in {@link #checks}. For
     * all of these, a method that is not written yet counts as doing nothing. So name none that an
     * unwritten method could pass by doing nothing.
     */
    String[] finishes() default {};

    /**
     * What the task asks for. Each rule's wrong answer must pass the earlier stages and fail this
     * one.
     *
     * <p>List every rule, because a mistake that slips through its stage turns up after a later,
     * correct edit. The wrong answer is any class in {@code NAMEMutants}, with or without
     * {@code @Mutant}, or in {@code NAMEStageMutants} beside it.
     */
    Rule[] rules() default {};

    /** The title of the run that is shown on passing: what to watch for. It must hold for any answer that passes. */
    String shows() default "Your code at work";

    /** Other classes than the exercise's own in which to look for the checks. */
    Class<?>[] in() default {};

    /** How many of the visible check's seeds are run. */
    int seeds() default 4;

    /** Lets the annotation be repeated. */
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @interface All {
        /** The stages, in order. */
        Stage[] value();
    }
}
