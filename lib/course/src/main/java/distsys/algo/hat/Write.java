package distsys.algo.hat;

import java.util.List;

/**
 * What a transaction has written to one key.
 *
 * @param transaction its number; no other has it, and the larger number is the later transaction
 * @param keys        all keys that the transaction wrote, this one too
 */
public record Write(int transaction, String key, int value, List<String> keys) {
    public Write {
        keys = List.copyOf(keys);
    }
}
