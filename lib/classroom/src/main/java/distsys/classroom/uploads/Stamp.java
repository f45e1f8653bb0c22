package distsys.classroom.uploads;

import java.time.Instant;

/**
 * What the submissions themselves say about when a file was handed in.
 *
 * @param at when the file was last changed, or the recorded time; {@link Instant#MIN} for none
 */
public record Stamp(Source source, Instant at) {

    public enum Source {
        /** The file, or the student's archive around it, was last changed then. */
        FILE,
        /** nbgrader has noted it. */
        RECORDED,
        /** The instructor has put it beside a platform's files, at some time after it arrived. */
        ADDED,
        CANVAS_ON_TIME,
        CANVAS_LATE,
        /** Its files' times are in the server's zone, which it does not name. */
        MOODLE;

        public boolean isPlatform() {
            return this == CANVAS_ON_TIME || this == CANVAS_LATE || this == MOODLE;
        }
    }
}
