package distsys.results;

import distsys.see.Shown;
import distsys.see.Showpiece;
import distsys.see.SpaceTime;
import distsys.trace.Trace;
import distsys.trace.TraceJson;
import distsys.trace.TracePacked;
import distsys.trace.TraceShiViz;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.Supplier;

/**
 * Traces, pictures and pages in files. A file holds what its extension says. It is written whole or not at all, and what was there before
 * stays if it cannot be.
 */
public final class TraceFile {

    /** A string in a class file holds 65,535 bytes at most (JVMS 4.4.7); escapes are some of them. */
    private static final int LONGEST = 50_000;

    /** Not a lambda, which a plain program would print as an address. */
    private record Words(String text) implements Shown {
        @Override public String toString() {
            return text;
        }
    }

    private interface Content {
        void writeTo(Path file) throws IOException;
    }

    private TraceFile() {}

    /** A name without an extension claims nothing, and gets the text form. */
    public static Shown write(String name, SpaceTime picture) {
        Trace trace = picture.trace();
        String text;
        switch (extension(name)) {
            case "png", "svg" -> {
                return draw(name, picture);
            }
            case "html", "htm" -> text = picture.page();
            case "json" -> text = TraceJson.write(trace);
            case "log", "shiviz" -> text = TraceShiViz.write(trace);
            case "txt", "" -> text = trace.toText();
            default -> throw refusal(name, "a run can be saved as .html, .png, .svg, .txt, .json or .log");
        }
        String of = trace.isCutOff() ? String.format(Locale.ROOT, " of %,d", trace.total()) : "";
        String said = String.format(Locale.ROOT, "%s: %,d%s events, %,d KB", name, trace.events().size(), of, kilobytes(name, text));
        return new Words(said);
    }

    private static Shown draw(String name, SpaceTime picture) {
        if (picture.isBlank()) throw refusal(name, "a node failed as it started, so there is nothing to draw; save the run as .txt");
        long size = extension(name).equals("png") ? kilobytes(name, picture.png()) : kilobytes(name, picture.stillSvg());
        return new Words(String.format(Locale.ROOT, "%s: the space-time diagram, %,d KB", name, size));
    }

    /** Writes an HTML page; gives how many kilobytes it is. */
    public static long writePage(String name, Supplier<String> page) {
        if (!List.of("html", "htm").contains(extension(name))) throw refusal(name, "this page can be saved only as .html");
        return kilobytes(name, page.get());
    }

    private static IllegalArgumentException refusal(String name, String why) {
        return new IllegalArgumentException("cannot write \"" + name + "\": " + why);
    }

    private static long kilobytes(String name, String text) {
        return kilobytes(name, part -> Files.writeString(part, text));
    }

    private static long kilobytes(String name, byte[] bytes) {
        return kilobytes(name, part -> Files.write(part, bytes));
    }

    private static long kilobytes(String name, Content content) {
        try {
            Path file = Path.of(name).toAbsolutePath();
            if (Files.isDirectory(file)) throw new IOException("it is a folder; give the name of a file");
            return Math.ceilDiv(write(file, content), 1_000);
        } catch (IOException | InvalidPathException e) {
            throw cannot("write", name, e);
        }
    }

    public static Shown publish(Showpiece page, String name) {
        String said = String.format(Locale.ROOT, "%s, %,d KB: open it with a browser; it holds all it shows and needs no network.", name, writePage(name, page::page));
        return new Shown() {
            @Override public String text() {
                return page.text() + "\n" + said;
            }

            @Override public String html() {
                return page.html(said);
            }

            @Override public String toString() {
                return text();
            }
        };
    }

    private static long write(Path file, Content content) throws IOException {
        // Beside the file, so that the last step only renames.
        Path part = file.resolveSibling(file.getFileName() + ".part");
        try {
            content.writeTo(part);
            Files.move(part, file, StandardCopyOption.REPLACE_EXISTING);
            return Files.size(file);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    public static Trace read(String name) {
        String text;
        try {
            text = Files.readString(Path.of(name));
        } catch (IOException | InvalidPathException e) {
            throw cannot("read", name, e);
        }
        try {
            return Trace.parse(text);
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException("\"" + name + "\": " + wrong.getMessage(), wrong);
        }
    }

    /** In lower case; empty if there is none. A dot in a folder's name starts none. */
    private static String extension(String name) {
        int dot = name.lastIndexOf('.');
        return dot <= name.lastIndexOf('/') ? "" : name.substring(dot + 1).toLowerCase(Locale.ROOT);
    }

    /** One sentence: what could not be done, why, what to do. */
    private static UncheckedIOException cannot(String what, String name, Exception e) {
        Path folder = e instanceof InvalidPathException ? null : Path.of(name).toAbsolutePath().getParent();
        String why = switch (e) {
            case InvalidPathException bad -> "this is not a valid file name: " + bad.getReason();
            case NoSuchFileException none when what.equals("read") -> "there is no such file in " + folder;
            case NoSuchFileException none -> "there is no folder " + folder + "; make it first";
            case AccessDeniedException denied -> (what.equals("read") ? "it may not be read" : "the folder " + folder + " may not be written to; choose another");
            case MalformedInputException binary -> "it is not UTF-8 text";
            default -> full(e) ? "the disk is full; make room and save again" : e.getMessage();
        };
        return new UncheckedIOException("cannot " + what + " \"" + name + "\": " + why, e instanceof IOException io ? io : new IOException(e));
    }

    private static boolean full(Exception e) {
        return e.getMessage() != null && (e.getMessage().contains("No space left") || e.getMessage().contains("not enough space")
                || e.getMessage().contains("Disk quota exceeded"));
    }

    /** Java source: a call with the trace as a text block, whose escapes are written so that the block's value is the trace. */
    public static Shown cell(Trace trace) {
        if (trace.toText().getBytes(StandardCharsets.UTF_8).length > LONGEST) {
            String packed = TracePacked.write(trace);
            var pieces = new StringJoiner("\",\n    \"", "replay(String.join(\"\",\n    \"", "\"))");
            for (int i = 0; i < packed.length(); i += LONGEST) pieces.add(packed.substring(i, Math.min(packed.length(), i + LONGEST)));
            String cell = pieces.toString();
            return new Words(cell);
        }
        String block = trace.toText().replace("\\", "\\\\").replace("\"\"\"", "\\\"\"\"").indent(4);
        String cell = "replay(\"\"\"\n" + block + "    \"\"\")";
        return new Words(cell);
    }
}
