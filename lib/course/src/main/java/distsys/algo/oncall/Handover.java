package distsys.algo.oncall;

/** What you hand in after an incident: the record of your shift, and in the same class your changes to the code. */
public interface Handover {

    /** Your name, actions and diagnosis in one line, as the room gives it to you after the diagnosis. */
    String record();
}
