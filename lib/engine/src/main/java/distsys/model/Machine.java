package distsys.model;

import java.time.Duration;

/**
 * What a node runs on. Work for a processor or a disk waits until one is free, in the order in which it was asked for; so do messages
 * before a network card, which sends one and receives one at a time.
 *
 * @param cores    processors
 * @param speed    of each: work takes 1/speed of its time
 * @param disks    disks
 * @param seek     what a disk needs to find a place
 * @param diskRate bytes a second that a disk reads or writes
 * @param card     bytes a second that the network card sends, and receives; 0: any amount at once
 */
public record Machine(int cores, double speed, int disks, Duration seek, double diskRate, double card) {

    /** One processor, one hard disk, a network card that nobody waits for. */
    public static final Machine PLAIN = new Machine(1, 1, 1, Work.SEEK, Work.RATE, 0);

    public Machine {
        if (cores < 1 || disks < 1) {
            throw new IllegalArgumentException("a machine has at least one core and one disk, not " + cores + " and " + disks);
        }
        if (seek.isNegative()) {
            throw new IllegalArgumentException("a disk's seek time cannot be negative, but was " + seek.toNanos() / 1e6 + " ms");
        }
        if (!(speed > 0) || !(diskRate > 0) || !(card >= 0)) {
            throw new IllegalArgumentException("speeds and rates must be positive (a card's rate may be 0, for no limit), but were "
                    + speed + ", " + diskRate + ", " + card);
        }
    }

    public static Machine cores(int cores) {
        return PLAIN.withCores(cores, 1);
    }

    public Machine withCores(int cores, double speed) {
        return new Machine(cores, speed, disks, seek, diskRate, card);
    }

    /** So many disks, each of which needs so long to find a place and then reads so many bytes a second. */
    public Machine withDisks(int disks, Duration seek, double bytesPerSecond) {
        return new Machine(cores, speed, disks, seek, bytesPerSecond, card);
    }

    /** 12.5e6 is 100 Mbit/s. */
    public Machine withCard(double bytesPerSecond) {
        return new Machine(cores, speed, disks, seek, diskRate, bytesPerSecond);
    }

    /** How many units of this part it has. */
    public int units(Work.Part part) {
        return part == Work.Part.PROCESSOR ? cores : disks;
    }

    /** How long this work takes here, in nanoseconds, once it has begun. */
    public long nanos(Work work) {
        return switch (work.part()) {
            case PROCESSOR -> Math.round(work.takes().toNanos() / speed);
            case DISK -> (work.seeks() ? seek.toNanos() : 0) + nanos(work.bytes(), diskRate);
        };
    }

    /** What so many bytes take at so many a second. */
    public static long nanos(long bytes, double rate) {
        return (long) StrictMath.ceil(bytes * 1e9 / rate);
    }
}
