/**
 * Draws the story of a run, which {@code RunStory} describes in {@link distsys.see.story.StoryOptions}.
 *
 * <p>{@link distsys.see.story.Story} works out the parts: {@link distsys.see.story.Scenes} chooses what is told, and
 * {@link distsys.see.story.Folded} leaves out the time in which nothing happens. {@link distsys.see.story.StoryLanes} puts it into
 * a chart of {@link distsys.see.lanes lanes}, and {@link distsys.see.story.StoryRows} draws the states after each step.
 *
 * <p>On a page, a story is a scene with the container {@code .ds-story}. Short logs are at the ends
 * of their lanes, and longer ones below the player. {@code tools/browser/widgets/story.spec.mjs}
 * checks it.
 */
package distsys.see.story;
