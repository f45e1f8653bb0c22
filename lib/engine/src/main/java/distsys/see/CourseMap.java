package distsys.see;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import distsys.see.map.Course;
import distsys.see.map.CourseMapPage;
import java.io.IOException;

/** The lessons of the course and how far a learner is: where they were, what comes next, a tile for each lesson, a row for each begun. */
public final class CourseMap implements Shown {

    private static final JsonMapper JSON = JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

    private final String title, remark;
    private final Course course;            // null: only title and remark
    private final String up;

    private CourseMap(String title, String remark, Course course, String up) {
        this.title = title;
        this.remark = remark;
        this.course = course;
        this.up = up;
    }

    /**
     * From what {@code ./course progress --json} said.
     *
     * @param up the way from the notebook that shows this to the folder of all parts: {@code ../}
     * @throws IOException if it said something else
     */
    public static CourseMap of(JsonNode said, String up) throws IOException {
        Course course = JSON.treeToValue(said, Course.class);
        if (course == null || course.lessons() == null) throw new IOException("./course progress gave no lessons");
        return new CourseMap(course.title(), "", course, up);
    }

    /** Where there is nothing to show: what is so, and a remark on it. */
    public static CourseMap none(String title, String remark) {
        return new CourseMap(title, remark, null, "");
    }

    @Override public String text() {
        return title + "\n" + (course == null ? remark : course.text());
    }

    @Override public String html() {
        return new CourseMapPage(up).of(title, remark, course);
    }

    @Override public String toString() {
        return text();
    }
}
