package distsys.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Telling Java code from its comments and literals")
class JavaTextTest {

    private static final List<String> CODE = List.of("a", " a / b * c ", "\n", "{$1}", ";");
    private static final List<String> COMMENTS =
            List.of("//", "// \" ' /* \\", "/**/", "/*/ */", "/** \"\"\"\n // ' **/");
    private static final List<String> LITERALS = List.of(
            "\"\"", "\"// /* ' $1\"", "\"\\\"\"", "\"\\\\\"", "'\"'", "'\\''", "'\\\\'", "'\\177'",
            "\"\"\"\n\"\"\"", "\"\"\"\n \"\" // \\\"\"\" \\\n /* \\\\\"\"\"");

    @Test void findsThePiecesThatATextWasMadeOf() {
        for (int seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            String text = "", code = "", uncommented = "";
            var pieces = new ArrayList<String>();
            for (int left = random.nextInt(8); left > 0; left--) {
                String piece = pick(random.nextBoolean() ? COMMENTS : LITERALS, random);
                String next = piece.startsWith("//") ? "\n" : pick(CODE, random);
                pieces.add(piece);
                text += piece + next;
                code += " " + next;
                uncommented += (COMMENTS.contains(piece) ? "" : piece) + next;
            }
            assertEquals(pieces,
                    JavaText.commentsAndLiterals(text).stream().map(MatchResult::group).toList());
            assertEquals(code, JavaText.code(text), text);
            assertEquals(code, JavaText.codeSoFar(text), text);
            assertEquals(uncommented, JavaText.withoutComments(text), text);
            assertEquals(text, JavaText.masked(text, piece -> piece));
        }
    }

    private static String pick(List<String> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    @Test void whatIsNeverClosedStaysCodeUnlessTheTextBreaksOff() {
        assertEquals("a/* b", JavaText.code("a/* b"));
        assertEquals("a\"b\nc", JavaText.code("a\"b\nc"));
        assertEquals("a ", JavaText.codeSoFar("a/* b\nc"));
        assertEquals("a \nc", JavaText.codeSoFar("a\"b\nc"));
        assertEquals("a ", JavaText.codeSoFar("a\"\"\"\nb\"\nc"));
        assertEquals("a", JavaText.withoutComments("a/* b\nc"));
    }

    @Test void aPieceAsLongAsARecordedRunDoesNotOverflowTheStack() {
        String inside = "a*\\n".repeat(50_000);
        for (String form : List.of("\"%s\"", "\"\"\"\n%s\"\"\"", "/*%s*/")) {
            assertEquals("f( )", JavaText.code("f(" + form.formatted(inside) + ")"));
        }
    }
}
