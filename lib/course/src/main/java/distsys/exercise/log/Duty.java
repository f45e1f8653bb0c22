package distsys.exercise.log;

import distsys.algo.log.Done;
import distsys.trace.Event;
import java.util.ArrayList;
import java.util.List;

/** The time in which one consumer has one partition, and what it does after that as if it still had it. */
final class Duty {

    /** Something that the consumer said to the broker. For a release the offset is -1. */
    record Said(Event event, long offset) {}

    final Event begins;
    final int partition;
    /** Where the group had come to. */
    final long offset;
    final List<Done> done = new ArrayList<>();
    final List<Said> polls = new ArrayList<>(), commits = new ArrayList<>();
    /** The broker's wish to have it back, the consumer's answer, its crash: null where there was none. */
    Event asked, released, crashed;

    Duty(Event begins, int partition, long offset) {
        this.begins = begins;
        this.partition = partition;
        this.offset = offset;
    }

    /** The offset of what was to be done next at this event. */
    long position(Event at) {
        long position = offset;
        for (Done d : done) if (d.event().seq() < at.seq()) position = d.message().next();
        return position;
    }

    /** The last commit before this event; where there was none, the offset at which it began. */
    long committed(Event at) {
        long committed = offset;
        for (Said c : commits) if (c.event.seq() < at.seq()) committed = c.offset;
        return committed;
    }

    String name() {
        return begins.node() + ", which had partition " + partition + " from offset " + offset + " on,";
    }
}
