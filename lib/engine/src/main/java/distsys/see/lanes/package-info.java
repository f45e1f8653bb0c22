/**
 * Draws everything that has a lane for each node and time along it: space-time diagrams (Lamport
 * 1978, figures 1–3), stories, timelines and histories.
 *
 * <p>Each of those says what happens in a {@link distsys.see.lanes.LaneChart}, without any pixels.
 * A {@link distsys.see.lanes.LanePicture} is that chart at one width. Time runs to the right, or
 * downwards where the picture is narrow. Internal.
 *
 * <p>{@code live/drawing.js} redraws a zoomed diagram, so a change to the drawing must be made
 * there too. No line may run through words or through a dot that it has nothing to do with.
 * {@code LessonDiagramsTest} and {@code LessonStoriesTest} measure that in the lessons' pictures.
 */
package distsys.see.lanes;
