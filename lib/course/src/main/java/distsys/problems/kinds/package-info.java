/**
 * One {@link distsys.problems.kinds.Generator} for each form of problem. It gets its answers from the course's protocol or checker, or from
 * a small model if it changes one of their rules. Its test computes them again in another way.
 *
 * <p>To add a kind:
 * <ol>
 * <li>Write its generator, and list it in {@code Catalog} and in the Javadoc of {@code Problems}.
 *     If it uses a small model, its test replays the runs on real nodes where the library has them.
 * <li>Write each common misconception as a solver. Reject an instance that one of them gets right,
 *     and give each solver's answer a reason.
 * <li>Prefer questions whose answer must be built: a {@code Typed} value, or an {@code Ordering} of
 *     steps, which accepts every run that reaches the goal. With {@code drawing}, it shows the
 *     state after each of the learner's steps.
 * <li>Test it with {@code Agreement.check} and a second, independent method. That also fails if one
 *     fixed guess is right for more than 60% of the seeds: 40 in CI, and 1,000 at full depth.
 * </ol>
 *
 * <p>docs/problems.md says how to put it into a lesson.
 */
package distsys.problems.kinds;
