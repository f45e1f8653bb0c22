package distsys.see;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.see.text.Cut;
import distsys.see.text.Note;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Every space-time diagram of the lessons")
class LessonDiagramsTest {

    static List<LessonOutput> diagrams() throws IOException {
        List<LessonOutput> all = LessonOutput.containing("class=\"ds-trace ");
        assertTrue(all.size() > 50, all.size() + " diagrams");
        return all;
    }

    @ParameterizedTest(name = "{0}") @MethodSource("diagrams") @DisplayName("keeps the rules for pictures:")
    void rules(LessonOutput output) throws Exception {
        SpaceTime picture = output.redrawn();
        var faults = new ArrayList<String>();
        for (int width : Stills.WIDTHS) faults(picture, width).forEach(fault -> faults.add(width + " px: " + fault));
        assertEquals(List.of(), faults);
    }

    private static List<String> faults(SpaceTime picture, int width) throws Exception {
        Measured measured = Stills.of(picture, width);
        var faults = new ArrayList<>(measured.throughDots());
        faults.addAll(measured.illegible());
        faults.addAll(unnamed(picture, measured));
        for (String kind : List.of("callout", "speech harm", "fault")) {
            for (String words : measured.labels(kind)) if (words.contains("…")) faults.add(words + " is cut");
        }
        List<Cut> cuts = Cut.of(picture.trace());
        if (cuts.size() == 1) {
            long sides = picture.diagram().nodes().stream().mapToInt(cuts.getFirst()::side).filter(side -> side >= 0).distinct().count();
            if (measured.tears.size() >= Math.max(1, sides)) faults.add("one partition has several tears");
        }
        if (picture.diagram().picture(width).missing() > 0) faults.add("a decisive label has no room");
        return faults;
    }

    /** Each type of message needs a name, among those that arrive and among those that are lost; so does each note. */
    private static List<String> unnamed(SpaceTime picture, Measured measured) {
        var named = new TreeMap<String, Boolean>();
        for (Measured.Arrow a : measured.arrows) {
            Event e = picture.trace().event(Long.parseLong(a.end().isEmpty() ? a.send() : a.end()));
            named.merge(e.type() + (e.kind() == Kind.DROP ? " lost" : ""), measured.isNamed(a), Boolean::logicalOr);
        }
        String all = String.join(" ", measured.texts.stream().map(Measured.Text::words).toList());
        for (Note note : picture.notes()) named.put(note.label(), all.contains(note.label()));
        return named.keySet().stream().filter(name -> !named.get(name)).map(name -> name + " has no label").toList();
    }
}
