package distsys.algo.session;

/** Runs of the visitors and of the home team, as in {@code 2-5}. */
public record Score(int visitors, int home) {

    @Override public String toString() {
        return visitors + "-" + home;
    }
}
