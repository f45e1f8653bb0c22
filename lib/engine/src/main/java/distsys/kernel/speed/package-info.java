/**
 * What the rewritten JJava and JShell call to answer sooner. Internal.
 *
 * <ul>
 *   <li>{@code Shortcuts} compiles a snippet first, and analyzes it only if that fails. Methods,
 *       imports and groups of dependent snippets take JShell's usual path. It also gives a snippet
 *       only the imports whose names it uses.
 *   <li>{@code ClassIndex} postpones the index for completing package names. With
 *       {@code -Ddistsys.batch=true}, as in {@code ./course build} and {@code run}, there is none.
 *   <li>{@code Polling} shortens JJava's sleep after each request.
 *   <li>{@code Wrappers} is a repair, and stays on with {@code DISTSYS_SHORTCUTS=off}.
 * </ul>
 *
 * <p>Nothing is cached between snippets, so redefinitions, {@code %classpath} and {@code %maven}
 * have nothing to invalidate.
 *
 * <p>{@code distsys.kernel.Shortcut} lists the call sites that each shortcut rewrites. In a cell,
 * {@code System.getProperty("distsys.shortcuts")} lists those that are on.
 */
package distsys.kernel.speed;
