package distsys.outage;

/** The times that all incidents share, in seconds of the run. */
public final class Timetable {

    /** Services report this often. A report covers the slot that has just ended. */
    public static final int SLOT = 5;
    /** When the operator is paged, and may take the first action. */
    public static final int PAGED = 60;
    /** How long each action takes, and how many a shift has room for. */
    public static final int STEP = 15, STEPS = 12;
    /** When a shift is judged. The last action has two more steps to take effect. */
    public static final int END = PAGED + (STEPS + 2) * STEP;
    /** When the test of a repair ends. */
    public static final int EXAM_END = 150;

    private Timetable() {}

    /** The time after this many actions, which is when the next one is taken. */
    public static int after(int actions) {
        return PAGED + actions * STEP;
    }

    /** Minutes and seconds: {@code 1:05}. */
    public static String clock(long second) {
        return second / 60 + (second % 60 < 10 ? ":0" : ":") + second % 60;
    }
}
