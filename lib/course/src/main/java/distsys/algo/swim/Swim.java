package distsys.algo.swim;

/** The bare protocol, with no application: {@code cluster(10, Swim::new)}. */
public class Swim extends Memberlist<Object, Object> {

    /** As in the paper. */
    public Swim() {
        this(Options.PAPER);
    }

    public Swim(Options options) {
        super(options);
    }
}
