package distsys.outage;

/** What really happened to users in one run. Nodes write to it directly and never read it, and the operator sees only its counts. */
public final class Tally {

    /** A service counts as healthy when this share of requests succeeds. */
    private static final double HEALTHY = 0.95;
    /** Health is judged over this many seconds. */
    private static final int WINDOW = 20;

    private final int[] requests = new int[Timetable.END + 1], failures = new int[Timetable.END + 1];
    private final ActionResults actions = new ActionResults();
    private Damage damage = Damage.NONE;
    private String breach = "", measured = "";

    void count(long second, boolean succeeded) {
        if (second >= requests.length) return;
        requests[(int) second]++;
        if (!succeeded) failures[(int) second]++;
    }

    void damaged(Damage atEnd) {
        damage = atEnd;
        actions.ended(atEnd);
    }

    public ActionResults actions() {
        return actions;
    }

    /** Notes that a safety rule is broken. The first sentence is kept. */
    public void breach(String sentence) {
        if (breach.isEmpty()) breach = sentence;
    }

    /** Empty if no safety rule was broken. */
    public String breach() {
        return breach;
    }

    /** See {@link Scenario#damage}. */
    public Damage damage() {
        return damage;
    }

    /** The requests that failed from one second up to, but not including, another. */
    public int failures(int from, int to) {
        return sum(failures, from, to);
    }

    /** The share that succeeded, from 0 to 1; 0 if there were none. */
    public double success(int from, int to) {
        int all = sum(requests, from, to);
        return all == 0 ? 0 : 1 - (double) failures(from, to) / all;
    }

    /** Whether at least 95% of the requests in the 20 seconds before this one succeeded. */
    public boolean isHealthyAt(int second) {
        return success(second - WINDOW, second) >= HEALTHY;
    }

    /** For {@link Scenario#shortfall}: a sentence if less than this percentage succeeded from {@code from} to the end of the test. */
    public String below(int percent, int from) {
        int got = (int) (100 * success(from, Timetable.EXAM_END) + 1e-9);
        measured = "From " + Timetable.clock(from) + " on, " + got + "% of requests succeeded; the goal is " + percent + "%.";
        return got >= percent ? "" : measured;
    }

    /** What the last call of {@link #below} measured, in a sentence, even if the goal was met; empty before any call. */
    public String measured() {
        return measured;
    }

    private static int sum(int[] counts, int from, int to) {
        int sum = 0;
        for (int second = from; second < to; second++) sum += counts[second];
        return sum;
    }
}
