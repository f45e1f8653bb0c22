package distsys.editors;

/**
 * One thing that a person or the network does. The page sends these as JSON objects with the same fields.
 *
 * @param who   0 for Ann, 1 for Bob: the person who edits, or the sender of the message
 * @param index a position in that person's text, or among that sender's waiting messages
 * @param text  what is inserted
 */
record Step(Kind kind, int who, int index, String text) {

    enum Kind { INSERT, DELETE, CUT, RECONNECT, DELIVER, DUPLICATE }

    Step(Kind kind, int who, int index) {
        this(kind, who, index, "");
    }
}
