package distsys.classroom.sandbox;

import distsys.model.Disk;
import distsys.run.world.DiskValues;
import distsys.trace.Canon;
import distsys.trace.copy.DeepCopy;
import java.util.List;

/** The disk of a submission's node. It is the grader's: what a crash leaves of it, the simulation says. */
final class LearnersDisk implements Disk {

    /**
     * A value stays in this process, and the grader's disk holds its number. On the wire it would lose the classes of its collections, and
     * the learner's {@code equals} could take it for another one.
     */
    private record Written(Object value) implements Canon.Abbreviated {
        @Override public boolean equals(Object other) {
            return this == other;
        }

        @Override public int hashCode() {
            return System.identityHashCode(this);
        }

        /** No report shows it, and the text of a whole log at every write would be most of what is sent. */
        @Override public String toString() {
            return "a saved value";
        }
    }

    private final Wire wire;
    private boolean hasRoom;

    LearnersDisk(Wire wire) {
        this.wire = wire;
    }

    /** @param hasRoom whether the grader has said that no write of this handler will be refused, so that none has to wait */
    void expectRoom(boolean hasRoom) {
        this.hasRoom = hasRoom;
    }

    @Override public void write(String key, Object value) {
        var written = new Written(DiskValues.copy(key, Disk.value(key, value)));
        if (hasRoom) wire.tell(Child.WRITE_AHEAD, key, written);
        else if (Boolean.FALSE.equals(wire.ask(Child.WRITE, key, written))) throw new Full(key);
    }

    @Override public void delete(String key) {
        wire.tell(Child.DELETE, key);
    }

    @SuppressWarnings("unchecked")
    @Override public <T> T read(String key, T otherwise) {
        return wire.ask(Child.LOOK, key) instanceof Written(Object value) ? (T) DeepCopy.of(value) : otherwise;
    }

    @Override public void sync() {
        wire.tell(Child.SYNC);
    }

    @SuppressWarnings("unchecked")
    @Override public List<String> keys() {
        return (List<String>) wire.ask(Child.KEYS);
    }
}
