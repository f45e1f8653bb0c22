package distsys.exercise.proxy;

import static distsys.judge.grade.Violation.broken;

import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.trace.Plural;
import java.util.Locale;
import java.util.function.DoubleBinaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** The capacity of lesson 10's picture site, which is that of its busiest disk. */
@Asks(id = "10-bottleneck", title = "10 · find the bottleneck", type = DoubleBinaryOperator.class,
        constructor = {int.class, int.class}, answer = "MyCapacity",
        explanation = "The disk with the most work per request is the bottleneck. The site reaches its "
                + "capacity when that disk gets 1,000 ms of work a second.",
        visible = @Runs(seeds = 40, length = 1, nodes = 1),
        submission = @Runs(seeds = 200, length = 1, nodes = 1))
public final class BottleneckExercise implements Exercise {

    private static final double READ_MILLIS = 7, UPLOAD_MILLIS = 25, TOLERANCE = 0.01;

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "The busiest disk sets the capacity", mutant = "PoolsDisks"),
            @Rule(value = "Machines of one kind share their work", mutant = "OneUploader"),
            @Rule(value = "A hit takes no time", mutant = "IgnoresCache"),
            @Rule(value = "Only reads can hit the cache", mutant = "CachesUploads")},
            hints = {
                "Look at the work that each disk would get at your rate. Which is the busiest?",
                "Work out the milliseconds per request to the site for one read disk, and for one "
                        + "upload disk. Only the larger number matters.",
                "A read disk gets (1 - uploadShare) * (1 - hitRate) * 7 / readers, and an upload disk "
                        + "uploadShare * 25 / uploaders. Divide 1,000 by the larger."})
    @DisplayName("With separate upload machines, the busiest disk sets the capacity")
    void separate(Trials<DoubleBinaryOperator> trials) {
        trials.each(trial -> check(trial, trial.ranges().between("uploaders", 1, 4)));
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 1,
            rules = @Rule(value = "Without upload machines, the read machines do both jobs", mutant = "DropsUploads"),
            hints = {
                "This site has no upload machines. Which disks store its uploads?",
                "Two kinds of work on the same disk add up.",
                "If uploaders is 0, add the milliseconds for reading and storing, and divide them by "
                        + "readers. The capacity is 1,000 divided by that."})
    @DisplayName("Without upload machines, reads and uploads share the disks")
    void shared(Trials<DoubleBinaryOperator> trials) {
        trials.each(trial -> check(trial, 0));
    }

    private static void check(Trial<DoubleBinaryOperator> trial, int uploaders) {
        int readers = trial.ranges().between("readers", 1, 8);
        double uploadShare = trial.ranges().between("uploads", 0, 10) / 20.0;
        double hitRate = trial.ranges().between("hits", 0, 9) / 10.0;
        double reading = (1 - uploadShare) * (1 - hitRate) * READ_MILLIS;
        double storing = uploadShare * UPLOAD_MILLIS;
        double readDisk = (uploaders == 0 ? reading + storing : reading) / readers;
        double uploadDisk = uploaders == 0 ? 0 : storing / uploaders;
        double capacity = 1_000 / Math.max(readDisk, uploadDisk);

        double got = trial.make(readers, uploaders).applyAsDouble(uploadShare, hitRate);
        if (Math.abs(got - capacity) <= TOLERANCE * capacity) return;

        String site = text("The site has %s and %s; %.0f%% of requests are uploads, and %.0f%% of reads are hits.",
                Plural.of(readers, "read machine"), Plural.of(uploaders, "upload machine"),
                100 * uploadShare, 100 * hitRate);
        String expected = text("%,.1f requests a second", capacity);
        if (!Double.isFinite(got) || got <= 0) {
            throw broken("capacity-must-positive-finite-number", "A capacity must be a positive, finite number.",
                    site).expected(expected, got);
        }
        String work = text(" At your rate, each read disk gets %,.0f ms of work a second", got * readDisk)
                + (uploaders == 0 ? ", including the uploads." : text(", and each upload disk %,.0f ms.", got * uploadDisk));
        throw broken(got > capacity ? "bottleneck-cannot-keep-up" : "every-disk-still-time-spare",
                got > capacity ? "The bottleneck cannot keep up." : "Every disk still has time to spare.",
                site + work)
                .expected(expected, text("%,.1f", got));
    }

    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
