package distsys.see;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.Depth;
import distsys.see.canvas.Sheet;
import distsys.see.view.Description;
import distsys.see.view.Evidence;
import distsys.see.view.Extras;
import distsys.see.view.View;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("At every width, all labels can be read, and the violation is told in")
class LanesPropertiesTest {

    private static final List<Kind> MARKED = List.of(Kind.DELIVER, Kind.DROP, Kind.FIRE,
            Kind.CRASH, Kind.RESTART, Kind.CUT, Kind.LOG);

    /** Eight seeds in a row have every number of nodes. */
    static IntStream seeds() {
        return IntStream.range(0, Depth.of(8, 200));
    }

    private static int nodes(int seed) {
        return 2 + seed % 8;
    }

    /** The first numbers of a {@code Random} are nearly the same for neighbouring seeds. */
    private static Random random(int seed) {
        return new Random(seed * 0x9E3779B97F4A7C15L);
    }

    /** A run with a violation, up to two marks, and sometimes followed values. */
    private record Case(Trace trace, long wrong, String words, List<Long> marks, String[] values) {

        static Case of(int seed) {
            Random random = random(seed);
            Trace trace = TroubledRun.of(random, nodes(seed));
            List<Long> events = trace.events().stream().filter(e -> MARKED.contains(e.kind()))
                    .map(Event::seq).toList();
            List<Long> chosen = random.ints(1 + random.nextInt(3), 0, events.size())
                    .mapToObj(events::get).toList();
            return new Case(trace, chosen.getFirst(), TroubledRun.sentence(random.nextInt(100)),
                    chosen.subList(1, chosen.size()),
                    List.of("book", "lamp").subList(0, random.nextInt(3)).toArray(String[]::new));
        }

        View view() {
            var mark = new Description.Mark(e -> e.seq() == wrong, words, true);
            return new View(trace, Description.NONE.headed("A run", null, List.of(mark)),
                    Extras.NONE.following(values));
        }

        SpaceTime diagram() {
            SpaceTime diagram = SpaceTime.of(trace).follow(values).violation(wrong, words);
            for (long seq : marks) diagram = diagram.mark(seq, TroubledRun.sentence((int) seq));
            return diagram;
        }
    }

    private interface Drawing {
        Measured at(int width) throws Exception;
    }

    /** @param violation empty if the picture cannot have one */
    private static void assertReadable(Drawing drawing, String violation) throws Exception {
        var faults = new ArrayList<String>();
        for (int width : Stills.WIDTHS) {
            Measured picture = drawing.at(width);
            picture.illegible().forEach(fault -> faults.add(width + " px: " + fault));
            String told = String.join(" | ", picture.labels("callout harm"));
            if (!told.equals(violation)) faults.add(width + " px: the callout is “" + told + "”");
        }
        assertEquals(List.of(), faults);
    }

    @ParameterizedTest(name = "seed {0}") @MethodSource("seeds")
    @DisplayName("a space-time diagram")
    void diagram(int seed) throws Exception {
        Case run = Case.of(seed);
        SpaceTime diagram = run.diagram();
        assertReadable(width -> Stills.of(diagram, width), run.words());
    }

    @ParameterizedTest(name = "seed {0}") @MethodSource("seeds") @DisplayName("a story")
    void story(int seed) throws Exception {
        Case run = Case.of(seed);
        RunStory story = run.diagram().story();
        assertReadable(width -> Stills.of(story, width), run.words());
    }

    @ParameterizedTest(name = "seed {0}") @MethodSource("seeds") @DisplayName("a timeline")
    void timeline(int seed) throws Exception {
        Case run = Case.of(seed);
        StateTimeline plain = StateTimeline.of(run.trace(), List.of("role", "term"));
        assertReadable(width -> Stills.of(plain, width), "");

        StateTimeline marked = StateTimeline.of(run.trace(), List.of("role")).follow(run.values())
                .violation(e -> e.seq() == run.wrong(), run.words());
        for (long seq : run.marks()) {
            marked = marked.mark(e -> e.seq() == seq, TroubledRun.sentence((int) seq));
        }
        StateTimeline timeline = seed % 3 == 0 ? marked : marked.messages(Event::type);
        assertReadable(width -> Stills.of(timeline, width), run.words());
    }

    @ParameterizedTest(name = "seed {0}") @MethodSource("seeds") @DisplayName("a failing run")
    void failure(int seed) throws Exception {
        Case run = Case.of(seed);
        Map<Long, String> causes = run.marks().stream().distinct()
                .collect(Collectors.toMap(seq -> seq, seq -> "This is cause " + seq + "."));
        View view = run.view().explaining(
                new Evidence("Answer", Set.of(), run.words(), true, causes, null, List.of()));
        List<String> numbers = view.storyText().lines()
                .filter(line -> line.matches("\\d+\\. .*"))
                .map(line -> line.substring(0, line.indexOf('.'))).toList();
        for (Measured picture : Stills.of(view, Sheet.LANES)) {
            assertEquals(List.of(), picture.illegible());
            assertEquals(List.of(run.words()), picture.labels("callout harm"));
            assertEquals(numbers, picture.words("initial"));
        }
    }

    @ParameterizedTest(name = "seed {0}") @MethodSource("seeds") @DisplayName("a cluster view")
    void view(int seed) throws Exception {
        for (Measured picture : Stills.of(Case.of(seed).view(), Sheet.VIEW)) {
            assertEquals(List.of(), picture.illegible().stream()
                    .filter(fault -> fault.matches(".*(overlaps|cut off|smaller).*")).toList());
            assertEquals(1, picture.labels("callout harm").size());
        }
    }

    @ParameterizedTest(name = "seed {0}") @MethodSource("seeds") @DisplayName("a history")
    void history(int seed) throws Exception {
        Random random = random(seed);
        List<String> clients = TroubledRun.names(random, nodes(seed));
        var bars = new ArrayList<Timeline.Bar>();
        int count = clients.size() + random.nextInt(8), blamed = random.nextInt(count);
        for (int i = 0, from = 0; i < count; i++, from += 1 + random.nextInt(400)) {
            long to = random.nextInt(8) == 0 ? Timeline.OPEN : from + 1 + random.nextInt(900);
            String words = random.nextInt(4) == 0 ? TroubledRun.sentence(i) : "read(x) → " + i;
            bars.add(new Timeline.Bar(clients.get(i % clients.size()), words, from, to,
                    from + " ms", to + " ms", i == blamed));
        }
        Timeline history = Timeline.of("A history", "", bars);
        assertReadable(width -> Stills.of(history, width), "not allowed");
    }
}
