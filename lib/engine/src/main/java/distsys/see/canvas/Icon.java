package distsys.see.canvas;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The Phosphor icons (MIT licence) that {@code tools/browser/icons.mjs} has converted.
 *
 * <p>{@code node tools/browser/icons.mjs} writes {@code icons/outlines.txt}, which is committed, so
 * that learners need no Node. It uses two pinned packages: Phosphor's own, which has two-tone
 * machines and solid people in one style, and {@code svgpath}, which turns arcs into the curves
 * that Java can paint.
 */
public enum Icon {
    SERVER, DISK, BANK, SHOP, PHONE, LAPTOP, CART, PERSON, BOOK, LAMP, TEA, COFFEE,
    CROWN, CRASH, WARNING, DONE, REFUSED, WAITING, PLAY, PAUSE, MESSAGE,
    PARTITION, HEAL, RESTART, REPLY, BACK, NEXT, MORE;

    /** The side of the square, centred on the origin, in which each is drawn. */
    static final int UNITS = 256;
    private static final Map<Icon, List<String>> LAYERS = read();

    private static Map<Icon, List<String>> read() {
        var layers = new EnumMap<Icon, List<String>>(Icon.class);
        for (String line : Sheet.source("icons/outlines.txt").split("\r?\n")) {
            if (line.startsWith("#")) continue;
            List<String> parts = List.of(line.split("\t"));
            layers.put(valueOf(parts.getFirst()), parts.subList(1, parts.size()));
        }
        return layers;
    }

    /** The paths from back to front, as {@link Canvas#path} takes them. A machine has two. */
    public List<String> layers() {
        return LAYERS.get(this);
    }

    /** What authors and scripts call it. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
