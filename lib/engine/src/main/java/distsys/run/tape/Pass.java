package distsys.run.tape;

import java.util.List;

/**
 * A visit as it is recorded, before the source has been parsed.
 *
 * @param line    counted from 1 within the source
 * @param entered the name of the method, if this is its entry; otherwise null
 * @param notes   each a {@link Recording.Note}, a {@link Comparison}, or a printed string
 */
record Pass(Class<?> type, Source source, int line, int depth, String entered, boolean resumes, List<Object> notes) {

    /** What a jump compared: two numbers, or the texts of two references. {@code sign} is negative if the left one was less. */
    record Comparison(int jump, int sign, Object left, Object right) {}
}
