package distsys.see.interactive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.see.DecodedHtml;
import distsys.see.blocks.Copies;
import distsys.see.blocks.Copies.Block;
import distsys.see.blocks.Row;
import distsys.see.canvas.Tone;
import distsys.see.scene.Caption;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;

@DisplayName("A picture that the reader changes by hand")
class InteractiveTest {

    @TestFactory Stream<DynamicTest> showsWhatTheEngineOrTheCheckerSays() {
        return Drives.all().stream().map(drive -> DynamicTest.dynamicTest(drive.name(), () -> {
            States states = drive.picture().states();
            List<Drive.Touch> touches = drive.touches(1, 200);
            assertTrue(touches.stream().map(Drive.Touch::expected).distinct().count() > 1);
            for (Drive.Touch touch : touches) {
                String shown = states.caption(touch.state()).text() + " "
                        + states.description(touch.state());
                touch.expected().forEach(words -> assertTrue(shown.contains(words),
                        () -> touch + " shows: " + shown));
                Control now = states.controls(touch.state()).stream()
                        .filter(control -> control.name().equals(touch.name())).findFirst()
                        .orElseThrow();
                boolean isToggle = touch.kind() == Control.Kind.TOGGLE;
                assertEquals(isToggle ? 1 - touch.from() : touch.index(), now.value());
            }
        }));
    }

    /** A log to which the reader appends up to so many entries. */
    private static LogActions<Integer> appending(int most, IntFunction<String> words) {
        return LogActions.of(1, List.of("append"), (length, _) -> length < most ? length + 1 : null,
                length -> new Copies("", List.of(Row.other("log", Collections.nCopies(length,
                        Block.of(words.apply(length), Tone.LEAD)))),
                        Caption.plain(words.apply(length))));
    }

    @Test void anActionThatIsNotPossibleHasNoTarget() {
        States states = appending(2, _ -> "tea").states();
        int full = states.controls(states.start()).getFirst().targets().getFirst();
        assertEquals("log: tea, tea.", states.description(full));
        assertEquals(List.of(), states.controls(full).getFirst().targets());
    }

    @Test void aBuildNoticesAChangeInAStateOtherThanTheFirst() {
        assertEquals(appending(2, _ -> "tea").html(), appending(2, _ -> "tea").html());
        assertNotEquals(appending(2, _ -> "tea").text(),
                appending(2, length -> length == 1 ? "tea" : "jam").text());
    }

    @Test void markupStaysText() {
        DecodedHtml.of(appending(2, _ -> "<blink>").title("</script><blink>").html())
                .assertPlaysAsText("<blink>");
    }

    private static void refuses(String words, Executable mistake) {
        String message = assertThrows(IllegalArgumentException.class, mistake).getMessage();
        assertTrue(message.contains(words), message);
    }

    @Test void mistakesAndLimitsGetOneSentence() {
        TimeBars bars = TimeBars.of(List.of("Ann"), 20, setting -> {
            throw new AssertionError(setting.value("raed"));
        }).handle("read", 0, 19, 0);
        refuses("no “raed”; choose from read", bars::text);
        refuses("must start between 0 and 5", () -> bars.handle("write", 0, 5, 6));
        refuses("a name of its own", () -> bars.choice("read", "a", "b").text());
        refuses("2,100 states", () -> bars.handle("a", 0, 19, 0).handle("b", 0, 19, 0).text());
        refuses("2,100 states", () -> appending(Integer.MAX_VALUE, _ -> "tea").text());
    }
}
