package distsys.see.blocks;

import distsys.see.blocks.Copies.Block;
import distsys.see.canvas.Tone;
import java.util.List;
import java.util.stream.Stream;

/**
 * One node's line in a picture of logs. Each method that sets something returns a changed copy.
 *
 * @param blocks    null where there is a gap; a reader has only the blocks that it processed
 * @param committed how many entries, from the start
 */
public record Row(String name, String role, Status status, Part part, List<Block> blocks,
                  int committed, List<Marker> markers, Note note) {

    public enum Status { UP, LEADS, CRASHED }

    /** Only replicas are compared with each other. A client has no log. */
    public enum Part { REPLICA, READER, CLIENT, OTHER }

    /** A few words beside the row. */
    public record Note(String words, Tone tone) {
        public static final Note NONE = new Note("", Tone.INK);
    }

    Row(String name, Part part, List<Block> blocks) {
        this(name, "", Status.UP, part, blocks, 0, List.of(), Note.NONE);
    }

    /** A copy of the replicated log. */
    public static Row replica(String name, List<Block> blocks) {
        return new Row(name, Part.REPLICA, blocks);
    }

    /** Entries that are no copy of the other rows, such as those of a file or a table. */
    public static Row other(String name, List<Block> blocks) {
        return new Row(name, Part.OTHER, blocks);
    }

    public static Row client(String name) {
        return new Row(name, Part.CLIENT, List.of());
    }

    /** @param words stand below the name */
    public Row as(Status now, String words) {
        return new Row(name, words, now, part, blocks, committed, markers, note);
    }

    public Row committing(int entries) {
        return new Row(name, role, status, part, blocks, entries, markers, note);
    }

    public Row marking(Marker marker) {
        List<Marker> all = Stream.concat(markers.stream(), Stream.of(marker)).toList();
        return new Row(name, role, status, part, blocks, committed, all, note);
    }

    public Row noting(String words, Tone tone) {
        return new Row(name, role, status, part, blocks, committed, markers, new Note(words, tone));
    }

    Block at(int position) {
        return position < blocks.size() ? blocks.get(position) : null;
    }
}
