package distsys.algo.byzantine;

/** Where a lieutenant stands, and his way to write to others. General 0 is the commander. */
public interface Post {

    /** This general's number. */
    int me();

    /** How many generals there are, with the commander: 0, 1, 2, … */
    int generals();

    /** How many of them are traitors, at most. */
    int traitors();

    /** Writes to another general. The letter arrives in the next round, and who gets it sees that it comes from here. */
    void send(int to, Letter letter);
}
