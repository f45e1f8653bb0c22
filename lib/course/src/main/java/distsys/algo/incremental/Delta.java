package distsys.algo.incremental;

import java.util.Objects;

/**
 * News for the machine that counts a word.
 *
 * @param by     so many more; less than 0: so many fewer
 * @param ticket by which the machine knows it again when it comes twice
 */
public record Delta(String word, int by, String ticket) {

    public Delta {
        Objects.requireNonNull(word, "a delta needs a word");
        Objects.requireNonNull(ticket, "a delta needs a ticket");
    }
}
