package distsys.judge.source;

/** Where an answer's class arrives from the snippet that names it, in the process that runs it. */
public final class Arrival {

    private static volatile Class<?> taken;

    private Arrival() {}

    /** Called by the snippet. */
    public static void take(Class<?> answer) {
        taken = answer;
    }

    static boolean hasTaken() {
        return taken != null;
    }

    /** Gives the class out once. */
    public static Class<?> taken() {
        Class<?> answer = taken;
        taken = null;
        return answer;
    }
}
