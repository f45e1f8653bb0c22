package distsys.outage;

/** One step of an operator, such as {@code restart cell-1}. The monitor sends it to every service. The target may be empty. */
public record Action(String verb, String target) {

    public static final Action WAIT = new Action("wait", "");

    /** Reads what {@link #toString} writes. */
    public static Action of(String text) {
        String[] words = text.strip().split("\\s+", 2);
        return new Action(words[0], words.length > 1 ? words[1] : "");
    }

    public boolean is(String wantedVerb, String wantedTarget) {
        return verb.equals(wantedVerb) && target.equals(wantedTarget);
    }

    @Override public String toString() {
        return target.isEmpty() ? verb : verb + " " + target;
    }
}
