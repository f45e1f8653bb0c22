package distsys.see;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.see.html.Sizes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A page does not carry the run of its story, so this measures the pictures as they were built. */
@DisplayName("Every story of the lessons")
class LessonStoriesTest {

    private static final String CARD = "class=\"ds-scene ds-story ";
    private static final Pattern IMAGE = Pattern.compile("data:image/svg\\+xml;base64,([\\w+/=]+)");

    static List<LessonOutput> stories() throws IOException {
        List<LessonOutput> all = LessonOutput.containing(CARD);
        assertTrue(all.size() >= 5, all.size() + " stories");
        return all;
    }

    @ParameterizedTest(name = "{0}") @MethodSource("stories") @DisplayName("keeps the rules for pictures:")
    void rules(LessonOutput output) throws Exception {
        assertEquals(List.of(), faults(output.html()));
    }

    /** The first still, which is the wide one. */
    static String svg(String html) {
        return stills(html).getFirst();
    }

    private static List<String> stills(String html) {
        return IMAGE.matcher(html).results()
                .map(image -> new String(Base64.getDecoder().decode(image.group(1)), StandardCharsets.UTF_8)).toList();
    }

    /** Of the first story: its wide still, and the one for a phone if the output has room for it. */
    static List<String> faults(String html) throws Exception {
        var faults = new ArrayList<String>();
        List<String> stills = stills(Sizes.within(html.substring(html.indexOf(CARD))));
        if (stills.isEmpty()) faults.add("there is no still");
        for (String svg : stills) {
            var measured = new Measured(svg);
            faults.addAll(measured.throughDots());
            faults.addAll(measured.illegible());
            if (!svg.contains("data-missing=\"0\"")) faults.add("a decisive label has no room");
        }
        return faults;
    }
}
