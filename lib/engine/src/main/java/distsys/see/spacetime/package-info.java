/**
 * Draws the space-time diagram that {@code SpaceTime} describes in a {@link distsys.see.spacetime.DiagramContent}.
 *
 * <p>{@link distsys.see.spacetime.Window} chooses the events, and {@link distsys.see.spacetime.Diagram} puts them into a chart of
 * {@link distsys.see.lanes lanes}, which {@link distsys.see.spacetime.Figure} draws as a still picture and
 * {@link distsys.see.spacetime.Page} writes as HTML. If the reader zooms or leaves that part of the run, the page draws it from the trace
 * that it carries; {@link distsys.see.spacetime.Excerpt} says how much of that fits.
 */
package distsys.see.spacetime;
