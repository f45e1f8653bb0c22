package distsys.classroom.week;

import java.util.Locale;

/** How a class's submissions say whose each file is. */
public enum Layout {

    MOODLE("Moodle's download"),
    CANVAS("Canvas's download"),
    STUDENT("a file or folder for each student"),
    ASSIGNMENT("a folder for each assignment, with the students inside"),
    SINGLE("one learner's work");

    private final String description;

    Layout(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }

    /** Whether a platform has named the files. */
    public boolean isPlatform() {
        return this == MOODLE || this == CANVAS;
    }

    /** As {@code --layout} has it. */
    public String option() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Null for null, which means that it is to be found out. */
    public static Layout named(String option) {
        return option == null ? null : valueOf(option.toUpperCase(Locale.ROOT));
    }
}
