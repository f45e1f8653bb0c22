/**
 * The cluster view: nodes in place, messages in flight, and what each node knows. Everything is laid out here; the page's script
 * ({@code live/view.js}) only swaps pieces and moves messages along their curves.
 *
 * <p>A {@link distsys.see.view.View} is a trace and a {@link distsys.see.view.Description}, whose gaps {@code CardPlan} fills by guessing.
 * {@code Playback} reads the trace as steps, and {@code Narrator} gives them sentences and a pace. From there two pictures are made, unless
 * it is a failed check, whose still is {@code FailureLanes}:
 *
 * <ul>
 *   <li>the animation: {@code Seating} places nodes and cards on a {@code Stage}, and {@code Film} packs it all for the script;
 *   <li>the architecture diagram: {@code Request} numbers the messages, {@code Boxes} and {@code Arrows} place them, and
 *       {@code Architecture} draws.
 * </ul>
 *
 * <p>The pace follows causes, not the clock: every message flies long enough to be read, and idle
 * time passes quickly. {@code Film} sends finished pieces of SVG for one wide and one narrow stage.
 * The rest of the script is in {@code live/film.js}, {@code stage.js} and {@code inspector.js}, and
 * {@code touch/view.js} asks the kernel for the film of a changed run.
 */
package distsys.see.view;
