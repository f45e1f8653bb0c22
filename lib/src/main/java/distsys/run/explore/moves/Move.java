package distsys.run.explore.moves;

/**
 * The layout of a move: one thing that can happen at a {@link Place}, such as a delivery, a timer or a crash.
 *
 * <p>All moves of a place are packed into one {@code int[]}, because the search reads them for every state and an object per move would
 * cost a cache miss each. Only this class knows the layout. A move is identified by its offset in the array:
 *
 * {@snippet :
 * for (int at = 0; at < moves.length; at = Move.end(moves, at)) {
 *     int next = Move.next(moves, at);
 *     for (int i = 0; i < Move.sends(moves, at); i++) deliver(Move.receiver(moves, at, i), Move.slot(moves, at, i));
 * }
 * }
 */
public final class Move {

    /** The next place of a move whose handler failed. */
    public static final int BROKEN = -1;

    /** Four fixed fields, followed by the receiver and the slot of each message sent. */
    private static final int NEXT = 0, LABEL = 1, DELTA = 2, SENDS = 3, HEAD = 4;

    private Move() {}

    /** The node's place after the move, or {@link #BROKEN}. */
    public static int next(int[] moves, int at) {
        return moves[at + NEXT];
    }

    /** The number of the move's label, which describes it to a reader. */
    public static int label(int[] moves, int at) {
        return moves[at + LABEL];
    }

    /** The number of the move's {@code Delta}: what it takes from the fault budgets and shows the monitor. 0 means nothing. */
    public static int delta(int[] moves, int at) {
        return moves[at + DELTA];
    }

    /** How many messages the move sends. */
    public static int sends(int[] moves, int at) {
        return moves[at + SENDS];
    }

    /** The index of the node that the move's {@code i}-th message is for. */
    public static int receiver(int[] moves, int at, int i) {
        return moves[at + HEAD + 2 * i];
    }

    /** The number of the move's {@code i}-th message among all messages to its receiver. */
    public static int slot(int[] moves, int at, int i) {
        return moves[at + HEAD + 2 * i + 1];
    }

    /** The offset just past this move, which is where the next one begins. */
    public static int end(int[] moves, int at) {
        return at + size(sends(moves, at));
    }

    /** How many ints a move with this many messages takes. */
    static int size(int sends) {
        return HEAD + 2 * sends;
    }

    /** Writes a move that sends nothing yet. The array must have room for its final {@link #size}. */
    static void write(int[] moves, int at, int next, int label, int delta) {
        moves[at + NEXT] = next;
        moves[at + LABEL] = label;
        moves[at + DELTA] = delta;
        moves[at + SENDS] = 0;
    }

    /** Inserts a message as the {@code i}-th of the last move in the array. */
    static void insert(int[] moves, int at, int i, int receiver, int slot) {
        int where = at + size(i);
        System.arraycopy(moves, where, moves, where + 2, end(moves, at) - where);
        moves[where] = receiver;
        moves[where + 1] = slot;
        moves[at + SENDS]++;
    }
}
