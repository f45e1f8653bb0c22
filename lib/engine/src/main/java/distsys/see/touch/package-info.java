/**
 * Outputs that ask questions of the engine that made them: a run to touch, a knob, a prediction's buttons.
 *
 * <p>Such an output is an ordinary picture inside a {@code <distsys-live>} element, so it has the same bytes each time and stays a picture
 * where nothing answers. A page that has an engine, such as JupyterLab with the course's extension, says hello to
 * {@link distsys.see.touch.Responders} and gets the script that brings the output to life.
 *
 * <p>{@link distsys.see.touch.Touchable} answers for a run. It repeats an {@link distsys.see.touch.Experiment} with the reader's
 * {@code Changes} and sends the {@code Difference}. The page keeps the tree of branches; the engine only caches the latest runs.
 * {@link distsys.see.touch.Knob} and {@link distsys.see.touch.Poll} are the other two.
 *
 * <p>{@code web/shared/live.js} defines the element. JupyterLab and JupyterLite pass its questions
 * on over the comm {@code distsys}, and a page of the site passes them straight to its worker.
 * Questions and answers are JSON objects. Each question has the element's {@code name}, and one of
 * these:
 *
 * <ul>
 *   <li>{@code hello}. The answer has the {@code script} and the data that it starts with. The
 *       scripts are in {@code resources/distsys/see/touch/}.
 *   <li>{@code changes}: all of them, since the run as it was. The answer has both runs as one
 *       {@code trace}, the {@code fates} of its events, the claims, the final values and the line
 *       of Java. With {@code steps}, it also has the ordinary diagram as {@code html}.
 *   <li>{@code code}, with the {@code changes} of a cluster view. The answer has the debugger's
 *       recording as {@code code}, and its {@code script} if the question asks for that too. For a
 *       report without a run, it has the debugger as {@code html}.
 *   <li>{@code index}, of a knob's value or of a guess. The answer has {@code html}, or the guess
 *       that is {@code locked}.
 *   <li>{@code steps}: all those of the two editors. The answer has both texts, the waiting
 *       messages and a verdict.
 * </ul>
 *
 * <p>Any question may instead get {@code unknown}, if the kernel has no such output, or a
 * {@code problem} in one sentence. A kernel remembers the 100 outputs that were used last.
 *
 * <p>A live element has {@code steps()}, which lists what the reader has done, and
 * {@code replay(steps)}, which does it again. The site's links to runs use them.
 */
package distsys.see.touch;
