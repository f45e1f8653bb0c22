package distsys.see;

import distsys.model.Copyable;
import distsys.see.blocks.BlocksScene;
import distsys.see.blocks.CopiesReader;
import distsys.see.blocks.Logs;
import distsys.see.cast.Heading;
import distsys.see.scene.Flipbook;
import distsys.see.story.StoryOptions;
import distsys.see.view.Template;
import distsys.trace.Event;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Logs as aligned rows of blocks, with differences, gaps and duplicates marked: {@code run.logs("log").asBlocks()}. Each method returns a
 * new picture. A misspelled field, more than 50 nodes or a log of more than 200 entries causes an {@link IllegalArgumentException}.
 *
 * <p>There is a row for each node that has the list. The field may also be an object that holds a
 * list, or a key on the disk: {@code "disk.chunk 0"}. The story's {@link RunStory#terms terms},
 * {@link RunStory#entries(java.util.function.UnaryOperator) entries},
 * {@link RunStory#select select} and {@link RunStory#between between} apply if they come before
 * {@code asBlocks()}.
 *
 * <ul>
 *   <li><b>A block</b> is an entry. One with a term has that term's number and colour, and is
 *       dashed until it is committed. Other equal neighbours are merged if one step wrote them.
 *   <li><b>≠</b> marks an entry that differs from the leader's or, without a leader, from the
 *       commonest one. It is red if the run never has a leader to repair it.
 *   <li><b>+</b> marks an extra entry, beyond the end of the leader's log.
 *   <li><b>"gap"</b> is {@code null}, {@code ""} or {@code "·"} in the list, or a number that was
 *       {@linkplain #alignedBy skipped}.
 *   <li><b>"missing"</b> means that this copy ends early. Logs with terms just end.
 *   <li><b>A solid block</b> is a duplicate: separate steps stored equal entries without a term. A
 *       bracket joins the first pair.
 *   <li><b>"committed"</b> is the story's commit index, unless {@link #committed} names another
 *       field.
 *   <li><b>Hatching</b> means that the node has crashed. The row shows what it last
 *       held.
 * </ul>
 *
 * <p>The still shows the end of the run if a gap, a difference or a duplicate remains, and
 * otherwise the moment at which the copies differ most. If the entries do not fit side by side, the
 * picture shows those around the first difference, and says how many.
 */
public final class LogBlocks extends Copyable<LogBlocks> implements Logs, Shown {

    private final RunStory story;
    private final Trace trace;
    private final StoryOptions options;
    private String title, subtitle, source;
    private Template label, position, commit;
    private List<String> replies = List.of(), roles = List.of(), marks = List.of();
    private Map<String, String> messages = Map.of();
    private Event still;
    private Flipbook book;

    LogBlocks(RunStory story, Trace trace, StoryOptions options) {
        this.story = story;
        this.trace = trace;
        this.options = options;
        title = options.title() == null ? "What each replica holds" : options.title();
        subtitle = options.subtitle();
        still = options.selected();
    }

    @Override protected void clearCaches() { book = null; }

    /** The finding: what the reader should see. */
    public LogBlocks title(String finding) { return with(b -> b.title = finding); }

    /** What was run; by default, the trace's settings. */
    public LogBlocks subtitle(String whatWasRun) { return with(b -> b.subtitle = story.subtitle(whatWasRun).options().subtitle()); }

    /** Labels blocks from their entries' components, as in <code>"{key} = {value}"</code>. An entry that lacks one is written in full. */
    public LogBlocks label(String template) { return with(b -> b.label = Template.ofField(template)); }

    /** Places each entry by this component, which counts from 1, so that a skipped number leaves a gap. */
    public LogBlocks alignedBy(String component) { return with(b -> b.position = Template.ofField(component)); }

    /** Writes these words below the replicas' names, from the top. */
    public LogBlocks roles(String... words) { return with(b -> b.roles = List.of(words)); }

    /** Takes the still at this time since the start of the run. */
    public LogBlocks at(Duration time) { return with(b -> b.still = trace.lastBy(time.toNanos())); }

    /** Takes the still just after the event with this number. */
    public LogBlocks after(long event) { return with(b -> b.still = trace.event(event)); }

    /**
     * Draws only this node's log, above a row for each node that reports the entries it processes
     * with {@code log(entry)}. The rows show which entries were repeated or skipped.
     */
    public LogBlocks readersOf(String node) { return with(b -> b.source = node); }

    /** Names the field that counts committed entries, on the replica or on a node without a log; {@code "offsets.0"} looks into a map. */
    public LogBlocks committed(String field) {
        Template template = Template.ofField(field);
        template.paths().forEach(path -> story.known(path.field()));
        return with(b -> b.commit = template);
    }

    /**
     * Says below each entry what its client was told, given the types of the replies. Where there
     * is no room for words, it writes "ok", "×" or "?".
     */
    public LogBlocks replies(String success, String... failures) {
        String[] types = Stream.concat(Stream.of(success), Stream.of(failures)).toArray(String[]::new);
        return with(b -> b.replies = List.copyOf(story.types(Set.of(), types)));
    }

    /**
     * Points at the entries that these fields count. A map on the leader, such as {@code matchIndex}, marks each follower's log. A
     * field whose name begins with "next" points at the start of its entry.
     */
    public LogBlocks marks(String... fields) {
        Stream.of(fields).forEach(story::known);
        return with(b -> b.marks = List.of(fields));
    }

    /** Draws an arrow with these words whenever a message of this type changes the picture, or reaches a client. */
    public LogBlocks message(String type, String words) {
        story.types(Set.of(), type);
        var more = new HashMap<>(messages);
        more.put(type, words);
        return with(b -> b.messages = more);
    }

    @Override public BlocksScene scene() {
        return (BlocksScene) book().scene();
    }

    private Flipbook book() {
        if (book == null) {
            var settings = new CopiesReader.Settings(label, position, commit, source, replies, roles, marks, messages);
            BlocksScene scene = new CopiesReader(trace, options, settings).scene(still);
            book = new Flipbook(scene, BlocksScene.SHEET, Heading.of(title, subtitle, options.settings(), scene.casting));
        }
        return book;
    }

    @Override public String text() { return book().text(); }

    @Override public String html() { return book().html(); }

    @Override public byte[] png() { return book().png(); }

    @Override public String toString() { return text(); }
}
