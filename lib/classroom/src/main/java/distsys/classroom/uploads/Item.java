package distsys.classroom.uploads;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A file or a folder among the submissions, on the disk or in an archive.
 *
 * @param names the way to it from the top, which is never part of it
 */
record Item(Path path, List<String> names) {

    private static final Set<String> DUST = Set.of("__macosx", "target", "desktop.ini", "thumbs.db",
            "ehthumbs.db", "icon", "@eadir", "__pycache__");

    String name() {
        return names.isEmpty() ? "" : names.getLast();
    }

    /** What an instructor finds it by. */
    String place() {
        return String.join("/", names);
    }

    boolean isFolder() {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
    }

    /** A file's ending, in lower case; empty if it has none. */
    String kind() {
        int dot = asSaved().lastIndexOf('.');
        return dot < 0 || isFolder() ? "" : asSaved().substring(dot + 1).toLowerCase(Locale.ROOT);
    }

    /** Its name without that. */
    String stem() {
        return kind().isEmpty() ? name() : asSaved().substring(0, asSaved().lastIndexOf('.'));
    }

    /** Browsers add an ending to a notebook that they save. */
    private String asSaved() {
        return name().replaceFirst("(?i)(?<=\\.ipynb)\\.(txt|json)$", "");
    }

    /** For the root of the archive that this file is. */
    Item at(Path root) {
        return new Item(root, names);
    }

    /** What is in this folder, in order and without dust. */
    List<Item> children() throws IOException {
        try (Stream<Path> all = Files.list(path)) {
            return all.map(child -> new Item(child, Stream.concat(names.stream(), Stream.of(
                            Normalizer.normalize(child.getFileName().toString().replace("/", ""),
                                    Normalizer.Form.NFC))).toList()))
                    .filter(child -> !child.isDust()).sorted(Comparator.comparing(Item::name))
                    .toList();
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    /**
     * Whether a system or an editor left it, and no student: hidden files, Windows' folder settings
     * and thumbnails, WSL's mark of a download, macOS's icons, backups, and office programs' locks.
     */
    private boolean isDust() {
        String name = name();
        return name.startsWith(".") || name.startsWith("~$") || name.endsWith("~")
                || name.endsWith(":Zone.Identifier")
                || DUST.contains(name.toLowerCase(Locale.ROOT).strip());
    }
}
