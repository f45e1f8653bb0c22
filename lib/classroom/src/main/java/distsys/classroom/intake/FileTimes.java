package distsys.classroom.intake;

import distsys.classroom.files.WrongUse;
import distsys.classroom.roster.Student;
import distsys.classroom.uploads.Stamp;
import distsys.classroom.uploads.Stamp.Source;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the times of a whole class's files reveal. They can stop a run, but change no mark. */
final class FileTimes {

    /** If most students' files, and at least this many, have about one time, they were copied. */
    private static final int MANY = 3;
    private static final Duration ABOUT = Duration.ofMinutes(2);
    /** The most by which two time zones differ. */
    private static final Duration ZONES = Duration.ofHours(26);

    private FileTimes() {}

    /**
     * Those with a file that is later than both the deadline and their time in the worksheet.
     * Moodle's zip has each upload's time in the server's zone, but a copy of it may have any
     * times. So they count only if most differ from the worksheet's by one and the same offset.
     */
    static List<Student> newerThanListed(List<StudentWork> inMoodle, Map<Student, Instant> listed,
                                         Instant due) {
        var offsets = new LinkedHashMap<Student, Duration>();
        for (StudentWork work : inMoodle) {
            Instant at = listed.get(work.student());
            if (at == null) continue;
            times(work, Source.MOODLE).stream().max(Comparator.naturalOrder())
                    .ifPresent(newest -> offsets.put(work.student(), Duration.between(at, newest)));
        }
        List<Duration> sorted = offsets.values().stream().sorted().toList();
        if (sorted.isEmpty()) return List.of();
        Duration usual = sorted.get((sorted.size() - 1) / 2);
        long alike = sorted.stream().filter(one -> one.minus(usual).abs().compareTo(ABOUT) <= 0)
                .count();
        if (alike * 2 <= sorted.size() || usual.abs().compareTo(ZONES) > 0) return List.of();
        return offsets.keySet().stream().filter(student -> {
            Duration newer = offsets.get(student).minus(usual);
            return newer.compareTo(ABOUT) > 0 && listed.get(student).plus(newer).isAfter(due);
        }).toList();
    }

    /**
     * @param untimed the work for which nothing else gives a time
     * @throws IllegalArgumentException if its times are those of a copy
     */
    static void requireOwn(List<StudentWork> untimed, Instant due) {
        List<List<Instant>> byStudent = untimed.stream().map(work -> times(work, Source.FILE))
                .filter(own -> !own.isEmpty()).toList();
        List<Instant> late = byStudent.stream().map(Collections::min)
                .filter(due::isBefore).sorted().toList();
        int most = Math.max(MANY, byStudent.size() / 2 + 1);
        for (int first = 0; first + most <= late.size(); first++) {
            if (late.get(first).plus(ABOUT).isBefore(late.get(first + most - 1))) continue;
            throw WrongUse.because("most files have the same time, which must be when they were "
                    + "copied or downloaded, so it is not known who was late; add --students with "
                    + "a list that has the times in a column “Handed in”, or use --due none");
        }
    }

    private static List<Instant> times(StudentWork work, Source source) {
        return work.stamps().filter(stamp -> stamp.source() == source).map(Stamp::at)
                .filter(Instant.MIN::isBefore).toList();
    }
}
