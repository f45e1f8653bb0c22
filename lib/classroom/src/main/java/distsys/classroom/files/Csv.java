package distsys.classroom.files;

import com.univocity.parsers.common.TextParsingException;
import com.univocity.parsers.csv.CsvParser;
import com.univocity.parsers.csv.CsvParserSettings;
import distsys.judge.source.SavedText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads tables as spreadsheets save them, and writes them as spreadsheets read them. */
public final class Csv {

    /** Without it, Excel takes a file for one in the system's old encoding, and garbles names. */
    public static final String MARK = "\uFEFF";

    /** The parser's own detection is misled by title rows, so readers try each of these. */
    public static final List<Character> DELIMITERS = List.of('\t', ';', ',');

    private static final int LARGEST = 20_000_000;

    /** @param number from 1, as a spreadsheet shows it; it keeps two equal rows apart */
    public record Row(int number, List<String> cells) {

        /** Empty if there is no such column. */
        public String cell(int column) {
            return column >= 0 && column < cells.size() ? cells.get(column) : "";
        }

        private boolean hasAll(List<String> titles) {
            return titles.stream().allMatch(t -> cells.stream().anyMatch(t::equalsIgnoreCase));
        }
    }

    private Csv() {}

    /** @throws IllegalArgumentException if it is missing, too large or not text */
    public static String textOf(Path file) throws IOException {
        if (!Files.isRegularFile(file)) throw WrongUse.because("there is no file " + file);
        if (Files.size(file) > LARGEST) throw WrongUse.because(file + " is larger than 20 MB");
        // File names are composed too, so an accent matches however it was typed.
        String text = Normalizer.normalize(SavedText.of(Files.readAllBytes(file)), Form.NFC);
        if (text.chars().noneMatch(c -> c < ' ' && !Character.isWhitespace(c))) return text;
        throw WrongUse.because(file + " is not a text file. If it is a spreadsheet, save it as "
                + "CSV UTF-8");
    }

    /** All rows, including the empty ones. Cells are trimmed. */
    public static List<Row> parse(String text, char delimiter) {
        var settings = new CsvParserSettings();
        settings.getFormat().setDelimiter(delimiter);
        settings.getFormat().setLineSeparator("\n");
        settings.setSkipEmptyLines(false);
        settings.setCommentProcessingEnabled(false);    // "#" is also the title of a running number
        settings.setReadInputOnSeparateThread(false);
        settings.setInputBufferSize(text.length() + 1);
        settings.setMaxCharsPerColumn(-1);
        settings.setMaxColumns(20_000);                 // more than Excel has
        settings.setNullValue("");
        settings.setEmptyValue("");
        try {
            List<String[]> lines = new CsvParser(settings).parseAll(new StringReader(text));
            return IntStream.range(0, lines.size())
                    .mapToObj(i -> new Row(i + 1, List.of(lines.get(i)))).toList();
        } catch (TextParsingException tooWide) {
            return List.of();
        }
    }

    /**
     * The first row that has these titles, and the filled rows below it; none for an empty file.
     *
     * @throws IllegalArgumentException if there is no such row, or a quotation is never closed
     */
    public static List<Row> table(Path file, List<String> titles) throws IOException {
        String text = textOf(file);
        if (text.isBlank()) return List.of();
        for (char delimiter : DELIMITERS) {
            List<Row> rows = parse(text, delimiter).stream().dropWhile(row -> !row.hasAll(titles))
                    .filter(row -> !row.cells().stream().allMatch(String::isBlank)).toList();
            if (rows.isEmpty()) continue;
            if (!isUnclosed(text, rows.getLast())) return rows;
            throw WrongUse.because(file + ", row " + rows.getLast().number()
                    + " lacks a closing quotation mark");
        }
        throw WrongUse.because(file + " has no header with the columns "
                + String.join(", ", titles));
    }

    /** The parser reads an unclosed quotation to the end of the file, and all rows with it. */
    public static boolean isUnclosed(String text, Row last) {
        return last.cells().getLast().strip().contains("\n")
                && text.chars().filter(c -> c == '"').count() % 2 == 1;
    }

    /** What others wrote goes through {@link #text} first, unless a platform compares it. */
    public static String of(List<? extends List<String>> table) {
        return table.stream().map(line -> line.stream().map(Csv::quoted)
                .collect(Collectors.joining(",", "", "\n"))).collect(Collectors.joining());
    }

    /** Keeps it from being a formula: https://owasp.org/www-community/attacks/CSV_Injection. */
    public static String text(String text) {
        return text.matches("(?s)^[=+@\t\r-].+") ? "'" + text : text;
    }

    /** Undoes {@link #text}. */
    public static String plain(String cell) {
        return cell.replaceFirst("^'(?=[=+@\t\r-].)", "");
    }

    private static String quoted(String text) {
        boolean isPlain = text.matches("[\\p{L}\\p{N}._ '()-]*");
        return isPlain ? text : '"' + text.replace("\"", "\"\"") + '"';
    }
}
