package distsys.figures;

import distsys.see.blocks.Copies;
import distsys.see.blocks.Copies.Block;
import distsys.see.blocks.Row;
import distsys.see.canvas.Tone;
import distsys.see.interactive.LogActions;
import distsys.see.scene.Caption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.ToIntFunction;

/** The picture of "Lab: a global counter" in which the reader changes and merges two replicas. */
public final class TwoDoors {

    /** A cell's counter, which this class cannot name: how to make one, read it and merge two. */
    public record Counter<T>(BiFunction<Integer, Integer, T> of, ToIntFunction<T> north,
            ToIntFunction<T> south, BinaryOperator<T> merge) {

        private Pair merged(Pair mine, Pair theirs) {
            T both = merge.apply(of.apply(mine.north(), mine.south()),
                    of.apply(theirs.north(), theirs.south()));
            return new Pair(north.applyAsInt(both), south.applyAsInt(both));
        }
    }

    /** A total for each door. */
    private record Pair(int north, int south) {

        Pair plus(Pair change) {
            return new Pair(north + change.north, south + change.south);
        }

        int value() {
            return north + south;
        }

        boolean fits() {
            return Math.min(north, south) >= 0 && Math.max(north, south) <= MOST;
        }
    }

    /** The two replicas, and the visitors who are really inside. */
    private record Museum(Pair north, Pair south, Pair inside, boolean isCut) {}

    private static final String ENTER_NORTH = "enter north", ENTER_SOUTH = "enter south";
    private static final String LEAVE_NORTH = "leave north";
    private static final String CUT = "cut the link", MERGE = "reconnect and merge";
    /** The largest total, for which a phone has room. */
    private static final int MOST = 4;

    private final Counter<?> counter;

    private TwoDoors(Counter<?> counter) {
        this.counter = counter;
    }

    /** Starts with replicas that both showed 2 when they lost contact, and now show 5 and 3. */
    public static LogActions<?> enterAndMerge(Counter<?> counter) {
        var doors = new TwoDoors(counter);
        var start = new Museum(new Pair(3, 2), new Pair(0, 3), new Pair(3, 3), true);
        return doors.picture(start, List.of(ENTER_NORTH, ENTER_SOUTH, MERGE, CUT))
                .title("Does a merge count every visitor once?")
                .subtitle("A block is a visitor that a server knows of. A merge keeps the greater "
                        + "total for each door. Let visitors in, merge, and cut the link again.");
    }

    /** Starts just after two visitors have left, of which south knows nothing. */
    public static LogActions<?> leaveAndMerge(Counter<?> counter) {
        var doors = new TwoDoors(counter);
        var start = new Museum(new Pair(2, 1), new Pair(4, 1), new Pair(2, 1), true);
        return doors.picture(start, List.of(ENTER_NORTH, LEAVE_NORTH, MERGE, CUT))
                .title("Does the merge still work if a total can shrink?")
                .subtitle("A visitor who leaves is subtracted from north's total. "
                        + "A merge still keeps the greater total for each door.");
    }

    private LogActions<Museum> picture(Museum start, List<String> actions) {
        return LogActions.of(start, actions, this::act, this::view);
    }

    private Museum act(Museum now, String action) {
        var none = new Pair(0, 0);
        return switch (action) {
            case ENTER_NORTH -> change(now, new Pair(1, 0), none, now.isCut());
            case LEAVE_NORTH -> change(now, new Pair(-1, 0), none, now.isCut());
            case ENTER_SOUTH -> change(now, none, new Pair(0, 1), now.isCut());
            case CUT -> now.isCut() ? null : change(now, none, none, true);
            default -> now.isCut() ? change(now, none, none, false) : null;
        };
    }

    /** Connected replicas merge after every change. Null if there is no room to draw the result. */
    private Museum change(Museum now, Pair atNorth, Pair atSouth, boolean isCut) {
        Pair north = now.north().plus(atNorth);
        Pair south = now.south().plus(atSouth);
        Pair inside = now.inside().plus(atNorth).plus(atSouth);
        var next = isCut ? new Museum(north, south, inside, true) : new Museum(
                counter.merged(north, south), counter.merged(south, north), inside, false);
        return next.north().fits() && next.south().fits() && inside.fits() ? next : null;
    }

    private Copies view(Museum now) {
        Pair merged = counter.merged(now.north(), now.south());
        String link = now.isCut() ? "cut off" : "linked";
        Tone verdict = merged.equals(now.inside()) ? Tone.DONE : Tone.HARM;
        return new Copies("N: entered in the north · S: in the south", List.of(
                row("north", link, now.north(), now.north(), Tone.INK),
                row("south", link, now.south(), now.south(), Tone.INK),
                row("merged", now.isCut() ? "preview" : "", merged, now.inside(), verdict)),
                caption(now, merged));
    }

    /** The blocks beyond those that are {@code real} are marked as wrong. */
    private static Row row(String name, String role, Pair totals, Pair real, Tone tone) {
        var blocks = new ArrayList<Block>();
        for (int i = 0; i < MOST; i++) {
            blocks.add(i < totals.north() ? visitor("N", i < real.north(), Tone.ID1) : null);
        }
        for (int i = 0; i < MOST; i++) {
            blocks.add(i < totals.south() ? visitor("S", i < real.south(), Tone.ID2) : null);
        }
        String sum = "[%d, %d] shows %d".formatted(totals.north(), totals.south(), totals.value());
        return Row.other(name, blocks).as(Row.Status.UP, role).noting(sum, tone);
    }

    private static Block visitor(String door, boolean isReal, Tone tone) {
        return isReal ? Block.of(door, tone) : Block.of("✗", Tone.HARM);
    }

    private static Caption caption(Museum now, Pair merged) {
        int inside = now.inside().value();
        if (merged.value() != inside) {
            String why = merged.north() > now.inside().north() && merged.north() <= Math.max(
                    now.north().north(), now.south().north())
                    ? "The greater total is an old one, which still counts visitors who have left."
                    : "This merge does not count every visitor once.";
            return Caption.bad("A merge shows %d, but the true count is %d."
                    .formatted(merged.value(), inside), why);
        }
        int north = now.north().value();
        int south = now.south().value();
        if (now.north().equals(now.south())) {
            return Caption.good("Both show %d, the true count.".formatted(inside), now.isCut()
                    ? "The link is cut, so each server will see only its own new visitors."
                    : "While the link works, they merge after every change.");
        }
        return Caption.good("A merge shows %d, the true count.".formatted(inside),
                "Of the plain numbers %d and %d, the greater is %d, and the sum is %d."
                        .formatted(north, south, Math.max(north, south), north + south));
    }
}
