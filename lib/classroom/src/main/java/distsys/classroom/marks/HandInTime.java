package distsys.classroom.marks;

import java.time.Instant;

/** When something was handed in: at some instant between these two, which may be the same. */
public record HandInTime(Instant earliest, Instant latest) {

    /** Nothing is known. */
    public static final HandInTime ANY = new HandInTime(Instant.MIN, Instant.MAX);

    public static HandInTime at(Instant time) {
        return new HandInTime(time, time);
    }

    /** In either order. */
    public static HandInTime between(Instant one, Instant other) {
        return one.isAfter(other) ? new HandInTime(other, one) : new HandInTime(one, other);
    }

    public boolean isExact() {
        return earliest.equals(latest);
    }

    public HandInTime noLaterThan(Instant time) {
        return new HandInTime(between(earliest, time).earliest, between(latest, time).earliest);
    }

    /** The time of work that was complete only when this and the other part had arrived. */
    public HandInTime completedBy(HandInTime other) {
        return new HandInTime(between(earliest, other.earliest).latest,
                between(latest, other.latest).latest);
    }
}
