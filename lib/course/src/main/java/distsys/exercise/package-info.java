/**
 * What is asked of learners, and why an answer is right: a package for each topic, named by the word of its {@code distsys.algo}.
 *
 * <p>An exercise is one class {@code …Exercise}, found by scanning. Its methods with {@link distsys.judge.grade.Property} are tests
 * whose display names are the sentences a learner reads. Each runs the learner's class in the simulator, on every seed it is given, and
 * judges nothing but the trace; so what it finds can be shown. The reference answer stands in the lesson and nowhere else. Beside the
 * tests, in the same package, {@code …Mutants} holds plausible mistakes, and {@code …GradersTest} proves that the check judges rightly:
 * the reference passes, and each mutant fails for the property that is meant to catch it.
 *
 * <p>Only what several topics use stands here. {@code judge} never sees these packages.
 */
package distsys.exercise;
