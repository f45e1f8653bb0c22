package distsys.algo.incremental;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a crawler found at an address.
 *
 * @param url     the address, which has one machine
 * @param version 1 for the first text that was there, and one more for each that followed; of two, the greater is the newer
 * @param text    words with spaces between them; empty if the page is gone
 */
public record Page(String url, int version, String text) {

    /** Each word of the page, and how often it is there. */
    public SortedMap<String, Integer> words() {
        var words = new TreeMap<String, Integer>();
        for (String word : text.split(" ")) {
            if (!word.isEmpty()) words.merge(word, 1, Integer::sum);
        }
        return words;
    }

    /** How often this word is on the page; 0 if it is not there. */
    public int times(String word) {
        return words().getOrDefault(word, 0);
    }
}
