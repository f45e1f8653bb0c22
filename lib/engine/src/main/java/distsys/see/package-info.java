/**
 * How a run is shown: to those who look, to those who read, and to those who listen.
 *
 * <p>A distributed run is hard to picture, because there is no single present in it. The space-time diagram of Lamport's "Time,
 * Clocks, and the Ordering of Events in a Distributed System" (1978, figures 1–3) shows what there is instead: a line a process, an
 * arrow a message, and the paths along both, which are all that "before" means. {@link distsys.see.SpaceTime} draws it, shades the
 * past and the future of a chosen event, and can be stepped through; {@link distsys.see.Listing} says the same in sentences.
 *
 * <p>Everything is {@link distsys.see.Shown} in several forms at once: HTML that is live where scripts run and still complete where
 * they do not, a PNG where not even HTML is kept, and a text that states the finding. All are drawn from one description, in equal
 * bytes wherever the JDK is the same.
 *
 * <p>What was measured is shown by {@link distsys.see.Chart}, whose title is its finding and which draws what a paper printed in dashed
 * ink; by {@link distsys.see.Tables}; by {@link distsys.see.Comparison}, claim by claim; and by {@link distsys.see.Matrix}, each
 * combination of two things. XChart draws the data of a chart, in the one {@link distsys.see.Style}; a
 * {@link distsys.see.canvas.Recorder} between makes one painting both SVG and PNG.
 *
 * <p>{@link distsys.see.Atlas} is a map of promises, each kept, broken or open, with the evidence for what is broken.
 *
 * <p>A {@link distsys.see.RunStory} tells a run to those who do not know it: who leads when, which messages changed something, and the
 * replicated logs side by side. It reads the trace alone, so it works for a learner's own protocol. {@link distsys.see.Beliefs} shows what
 * the members of a cluster believe about each other, and {@link distsys.see.Busy} what processors and disks had to do.
 * {@link distsys.see.SideBySide} sets two runs below each other.
 *
 * <p>These types check what their author asks for. They are drawn in {@code distsys.see.spacetime}, {@code distsys.see.story},
 * {@code distsys.see.beliefs}, {@code distsys.see.busy} and the other sub-packages. {@link distsys.see.view} draws the cluster view.
 *
 * <p>Used by every notebook, first in 00-start-here and 15-time-and-clocks. Simplified: a still picture holds 400 events; of a longer
 * run it shows a part.
 */
package distsys.see;
