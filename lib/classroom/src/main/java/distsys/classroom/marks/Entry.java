package distsys.classroom.marks;

import java.time.Instant;
import java.util.List;
import java.util.OptionalDouble;

/**
 * What one student has handed in for one exercise.
 *
 * @param due    their own deadline; {@link Instant#MAX} if there is none
 * @param byHand a mark that replaces all attempts
 */
public record Entry(String exercise, int outOf, Instant due, List<Attempt> attempts,
                    OptionalDouble byHand) {

    public record Attempt(Score score, HandInTime time) {}
}
