package distsys.algo.metadata;

/** How several masters divide the names of files among them. */
public enum Division {

    /** By a hash of the whole name, so that neighbours are anywhere. */
    HASH {
        @Override public int master(String file, int masters) {
            return Math.floorMod(file.hashCode(), masters);
        }
    },

    /** By the alphabet: each master has all names from one letter to another, and so whole directories. */
    RANGE {
        @Override public int master(String file, int masters) {
            return Math.clamp(file.charAt(0) - 'a', 0, 25) * masters / 26;
        }
    };

    /** Which of so many masters knows this file, from 0. */
    public abstract int master(String file, int masters);
}
