package distsys.classroom.uploads;

import distsys.classroom.uploads.Stamp.Source;
import distsys.classroom.week.Layout;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a platform has written into the name of a file or a folder.
 *
 * @param number empty for Moodle's default group
 * @param own    the rest, which is the student's name for the file
 */
record PlatformName(Layout platform, String name, String number, String own, Source source) {

    /**
     * Jane Doe_1234_assignsubmission_file: get_student_prefix and load_submissionplugin_filelist in
     * mod/assign/classes/downloader.php of moodle/moodle.
     */
    private static final Pattern MOODLE = Pattern.compile(
            "(?s)(?<name>[^_]+)(?:_(?<id>\\d+))?_assignsubmission_[a-z]+_?(?<own>.*)");

    /** The file's number and its own name, or the page of a text or a link that was typed in. */
    private static final String CANVAS_FILE = "_(?:\\d+_|(?=(?:text|link)\\.html$))(?<own>.+)";

    /**
     * LATE_anon_Xk3pQ_56789_hw.ipynb and doejane_LATE_1234_56789_hw.ipynb: get_filename,
     * sanitize_user_name and add_submission in lib/content_zipper.rb of instructure/canvas-lms.
     */
    private static final List<Pattern> CANVAS = Stream.of(
                    "(?<late>LATE_)?(?<name>anon)_(?<id>\\p{Alnum}{5})",
                    "(?<name>[^\\p{Lu}\\s]+?)(?<late>_LATE)?_(?<id>\\d+)")
            .map(student -> Pattern.compile("(?s)" + student + CANVAS_FILE)).toList();

    static Optional<PlatformName> of(String fileName) {
        Matcher moodle = MOODLE.matcher(fileName);
        if (moodle.matches()) return Optional.of(of(Layout.MOODLE, moodle, Source.MOODLE));
        return CANVAS.stream().map(pattern -> pattern.matcher(fileName)).filter(Matcher::matches)
                .findFirst().map(canvas -> of(Layout.CANVAS, canvas,
                        canvas.group("late") == null ? Source.CANVAS_ON_TIME : Source.CANVAS_LATE));
    }

    private static PlatformName of(Layout platform, Matcher found, Source source) {
        return new PlatformName(platform, found.group("name"),
                Objects.requireNonNullElse(found.group("id"), ""), found.group("own"), source);
    }

    String owner() {
        return number.isEmpty() ? name : name + "_" + number;
    }
}
