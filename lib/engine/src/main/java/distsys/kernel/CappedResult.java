package distsys.kernel;

import distsys.trace.Plural;
import java.util.List;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;
import org.dflib.jjava.jupyter.kernel.display.mime.MIMEType;

/** What a cell returns or shows, up to a limit, so that one large value does not make a notebook too slow to open. */
final class CappedResult {

    /** Of all forms of one output together, as the notebook's file holds them: docs/outputs.md. */
    private static final int BYTES = 200_000;
    /** Of a text that is cut. A character can take six bytes in JSON. */
    private static final int CHARACTERS = 30_000;
    /** In the order in which they are given up: the page shows the same picture as the other two. */
    private static final List<MIMEType> RICH = List.of(CourseExtension.SVG, CourseExtension.PNG, CourseExtension.HTML);

    private CappedResult() {}

    /** The same data if it fits; otherwise without its redundant forms, and as a last resort the beginning of its text. */
    static DisplayData of(DisplayData all) {
        if (Terminal.IS_USED) return new DisplayData(text(all));
        for (int dropped = 0; dropped <= RICH.size(); dropped++) {
            List<MIMEType> kept = RICH.subList(dropped, RICH.size());
            if (size(all, MIMEType.TEXT_PLAIN) + kept.stream().mapToLong(type -> size(all, type)).sum() > BYTES) continue;
            if (dropped == 0) return all;
            if (kept.stream().noneMatch(all::hasDataForType)) break;
            var less = new DisplayData(text(all));
            for (MIMEType type : kept) if (all.hasDataForType(type)) less.putData(type, all.getData(type));
            return less;
        }
        return new DisplayData(beginning(text(all)) + "\n… This result is too large for a notebook, which keeps " + BYTES / 1_000
                + " KB of each. Show a part of it; to keep a whole run, use save(\"run.html\").");
    }

    private static String text(DisplayData data) {
        return data.hasDataForType(MIMEType.TEXT_PLAIN) ? String.valueOf(data.getData(MIMEType.TEXT_PLAIN)) : "";
    }

    private static String beginning(String text) {
        if (text.length() <= CHARACTERS) return text;
        int line = text.lastIndexOf('\n', CHARACTERS), end = line > CHARACTERS / 2 ? line : text.offsetByCodePoints(CHARACTERS, -1);
        return text.substring(0, end) + "\n… " + Plural.of(text.length() - end, "more character") + ".";
    }

    /** Its bytes as a JSON string in UTF-8. */
    private static long size(DisplayData data, MIMEType type) {
        if (!data.hasDataForType(type)) return 0;
        return String.valueOf(data.getData(type)).chars()
                .mapToLong(c -> c == '\n' ? 2 : c < ' ' ? 6 : c == '"' || c == '\\' ? 2 : c < 0x80 ? 1 : c < 0x800 ? 2 : 3).sum();
    }
}
