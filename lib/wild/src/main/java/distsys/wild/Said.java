package distsys.wild;

/**
 * What a line of a real member's log says, in the words of the lessons.
 *
 * @param does  of news, what the speaker does, as it is to stand in the log; else empty
 * @param about the member it speaks of, null for the one that speaks; of an election, the term; of news, whom or what they are about
 * @param line  the line itself, without a time: ours, of its arrival, is finer
 */
record Said(Word word, String does, String about, String line) {

    Said(Word word, String about, String line) {
        this(word, "", about, line);
    }

    /** Something that only this system says. */
    static Said news(String does, String about, String line) {
        return new Said(Word.NEWS, does, about, line);
    }

    enum Word {
        SUSPECT, DEAD, LEFT, ALIVE,
        /** It has heard that others hold it for suspect or dead, and contradicts. */
        REFUTED,
        /** It is there, and has found all that it needs. */
        READY,
        /** It does something that has nothing to do with who is there. */
        NEWS,
        /** Of Raft: it leads this term; it wants to; it asks first if it would; it follows somebody; no majority answers it any more. */
        LEADS, CAMPAIGNS, ASKS, FOLLOWS, STEPS_DOWN;

        /** Whether it says who leads, not who is there. */
        boolean isOfRaft() {
            return compareTo(LEADS) >= 0;
        }
    }
}
