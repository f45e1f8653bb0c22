package distsys.algo.editing;

/**
 * One person's copy of a shared text. An edit takes effect on this copy at once, and returns the message that every other copy will
 * receive. Positions count {@code char}s from 0, in the text as it is at the moment of the edit.
 *
 * @param <M> the type of the messages
 */
public interface Editor<M> {

    /** Inserts a character so that it is at {@code position}, which is between 0 and the length of the text. */
    M insert(int position, char character);

    /** Deletes the character at {@code position}. */
    M delete(int position);

    /** Handles a message that another copy's edit has returned. */
    void receive(M message);

    /** The text that this copy shows. */
    String text();
}
