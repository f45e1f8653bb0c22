package distsys.classroom.results;

import com.fasterxml.jackson.core.type.TypeReference;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A mark as the last finished run had it. The gradebook cannot serve for this, since it follows a
 * run, and may have been edited.
 *
 * @param mark  as the gradebook has it
 * @param basis digests of a mark by hand and of the answer it was given for; without such a
 *              mark, "none" if no answer could be read, and else empty
 */
public record LastMark(String student, String exercise, String mark, String basis) {

    private static final String FILE = "last-marks.txt";

    /** Empty if no run has finished. */
    public static Optional<List<LastMark>> load(Store store) {
        return store.load(FILE, new TypeReference<List<LastMark>>() {});
    }

    public static void save(Store store, List<LastMark> marks) throws IOException {
        store.save(FILE, marks);
    }
}
