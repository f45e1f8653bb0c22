package distsys.exercise.proxy;

import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.function.DoubleBinaryOperator;

/** Wrong answers to 10-bottleneck. */
@Mutants(value = "10-bottleneck", mechanical = false)      // its formula allows too few mechanical changes
final class BottleneckMutants {

    private BottleneckMutants() {}

    /** A right answer, of which each mutant changes one step. */
    abstract static class Base implements DoubleBinaryOperator {
        final int readers, uploaders;

        Base(int readers, int uploaders) {
            this.readers = readers;
            this.uploaders = uploaders;
        }

        @Override public double applyAsDouble(double uploadShare, double hitRate) {
            return 1_000 / busiest((1 - uploadShare) * (1 - hitRate) * 7, uploadShare * 25);
        }

        double busiest(double reading, double storing) {
            return uploaders == 0 ? (reading + storing) / readers : Math.max(reading / readers, storing / uploaders);
        }
    }

    @Mutant(value = "spreads all work over all disks", fails = "separate", hints = {
            "Can an idle disk of one kind take work from a busy disk of the other?",
            "Work out each kind of disk separately, and use the busier one."})
    static final class PoolsDisks extends Base {
        PoolsDisks(int readers, int uploaders) {
            super(readers, uploaders);
        }

        @Override double busiest(double reading, double storing) {
            return (reading + storing) / (readers + uploaders);
        }
    }

    @Mutant(value = "gives all uploads to one machine", fails = "separate", hints = {
            "How many machines share the uploads?",
            "Divide the work of storing by uploaders."})
    static final class OneUploader extends Base {
        OneUploader(int readers, int uploaders) {
            super(readers, Math.min(uploaders, 1));
        }
    }

    @Mutant(value = "sends every read to a disk", fails = "separate", hints = {
            "Which reads reach a disk?",
            "Only the misses do: multiply the work of reading by 1 - hitRate."})
    static final class IgnoresCache extends Base {
        IgnoresCache(int readers, int uploaders) {
            super(readers, uploaders);
        }

        @Override public double applyAsDouble(double uploadShare, double hitRate) {
            return super.applyAsDouble(uploadShare, 0);
        }
    }

    @Mutant(value = "lets uploads hit the cache", fails = "separate", hints = {
            "Does a cache take any work off an upload disk?",
            "Apply hitRate only to the reads."})
    static final class CachesUploads extends Base {
        CachesUploads(int readers, int uploaders) {
            super(readers, uploaders);
        }

        @Override public double applyAsDouble(double uploadShare, double hitRate) {
            return super.applyAsDouble(uploadShare, 0) / (1 - hitRate);
        }
    }

    @Mutant(value = "forgets uploads that have no machine of their own", fails = "shared", hints = {
            "There are no upload machines. Where do the uploads go?",
            "Add their work to that of the read disks."})
    static final class DropsUploads extends Base {
        DropsUploads(int readers, int uploaders) {
            super(readers, uploaders);
        }

        @Override double busiest(double reading, double storing) {
            return super.busiest(reading, uploaders == 0 ? 0 : storing);
        }
    }

    @Right("rounds to whole requests")
    static final class Rounds extends Base {
        Rounds(int readers, int uploaders) {
            super(readers, uploaders);
        }

        @Override public double applyAsDouble(double uploadShare, double hitRate) {
            return Math.round(super.applyAsDouble(uploadShare, hitRate));
        }
    }
}
