package distsys.algo.bigtable;

import distsys.model.Disk;
import java.util.List;

/**
 * A disk whose machine may lose its power after any operation. A crash of a run comes between two handlers; this one comes within. What was
 * not synced by then is lost or kept when the machine starts again.
 */
final class Power {

    /** The machine stops here. No handler goes on after it. */
    static final class Off extends Error {
        private static final long serialVersionUID = 1;

        Off() {
            super("the power fails", null, false, false);
        }
    }

    private static final int NEVER = -1;

    private int left = NEVER;
    private boolean off;

    void failsAfter(int operations) {
        left = operations;
    }

    boolean isOff() {
        return off;
    }

    private void use() {
        if (left == 0) off = true;
        if (off) throw new Off();
        if (left > 0) left--;
    }

    Disk over(Disk disk) {
        return new Disk() {
            @Override public void write(String key, Object value) {
                use();
                disk.write(key, value);
            }

            @Override public void delete(String key) {
                use();
                disk.delete(key);
            }

            @Override public <T> T read(String key, T otherwise) {
                return disk.read(key, otherwise);
            }

            @Override public void sync() {
                use();
                disk.sync();
            }

            @Override public List<String> keys() {
                return disk.keys();
            }
        };
    }
}
