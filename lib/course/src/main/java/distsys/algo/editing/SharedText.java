package distsys.algo.editing;

import java.util.Map;
import java.util.TreeMap;

/** An editor whose messages name characters by permanent ids, and say which edits must be applied first. */
public interface SharedText extends Editor<SharedText.Edit> {

    /** The permanent name of a character: a Lamport timestamp. Ids are ordered by time, and then by author. */
    record Id(int time, String author) implements Comparable<Id> {
        /** Stands for the beginning of the text. */
        public static final Id START = new Id(0, "start");

        @Override public int compareTo(Id other) {
            return time != other.time ? Integer.compare(time, other.time) : author.compareTo(other.author);
        }

        @Override public String toString() {
            return time + "@" + author;
        }
    }

    /** An insertion or a deletion, as it is sent to the other copies. */
    sealed interface Edit {
        /** The name of the copy that made it. */
        String author();

        /** For each author, how many of that author's edits had been applied where this edit was made. */
        Map<String, Integer> seen();
    }

    /** Inserts {@code character}, a string of length one, to the right of the character {@code parent}. It copies {@code seen}. */
    record Insert(String author, Map<String, Integer> seen, Id id, Id parent, String character) implements Edit {
        public Insert {
            seen = new TreeMap<>(seen);
        }
    }

    /** Deletes the character {@code target}. It copies {@code seen}. */
    record Delete(String author, Map<String, Integer> seen, Id target) implements Edit {
        public Delete {
            seen = new TreeMap<>(seen);
        }
    }
}
