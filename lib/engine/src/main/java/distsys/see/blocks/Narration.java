package distsys.see.blocks;

import distsys.see.blocks.Copies.Block;
import distsys.see.blocks.Row.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Says what has changed from one frame of a run's logs to the next. */
final class Narration {

    private Narration() {}

    /**
     * @param cause  such as "receives Put from Ann"; may be empty
     * @param origin the number of the first position
     */
    static String of(String node, String cause, List<Row> before, List<Row> after, int origin) {
        var own = new ArrayList<String>();
        var others = new StringBuilder();
        if (!cause.isEmpty()) own.add(cause);
        for (int r = 0; r < after.size(); r++) {
            Row was = before.get(r);
            Row now = after.get(r);
            if (now.name().equals(node)) own.addAll(changes(was, now, origin));
            for (Marker marker : now.markers()) {
                if (was.markers().contains(marker)) continue;
                others.append(" Now ").append(marker.words()).append(" for ").append(now.name())
                        .append('.');
            }
        }
        if (own.isEmpty()) return others.toString().strip();
        String last = own.removeLast();
        return node + " " + (own.isEmpty() ? "" : String.join(", ", own) + " and ") + last + "."
                + others;
    }

    private static List<String> changes(Row was, Row now, int origin) {
        if (now.status() == Status.CRASHED) return List.of("crashes");
        if (was.status() == Status.CRASHED) return List.of("restarts");
        var changes = new ArrayList<String>();
        if (!now.role().equals(was.role()) && !was.role().isEmpty() && !now.role().isEmpty()) {
            changes.add("becomes " + now.role());
        }
        int kept = 0;
        while (kept < Math.min(was.blocks().size(), now.blocks().size())
                && Objects.equals(was.at(kept), now.at(kept))) {
            kept++;
        }
        List<Block> gone = was.blocks().subList(kept, was.blocks().size());
        if (gone.stream().anyMatch(block -> block != null && !now.blocks().contains(block))) {
            changes.add("deletes " + entries(kept, was.blocks().size(), origin));
        }
        if (kept < now.blocks().size()) {
            changes.add("stores " + entries(kept, now.blocks().size(), origin));
        }
        if (now.committed() > was.committed()) {
            changes.add("commits " + entries(was.committed(), now.committed(), origin));
        }
        return changes;
    }

    private static String entries(int from, int to, int origin) {
        return to - from == 1 ? "entry " + (from + origin)
                : "entries " + (from + origin) + " to " + (to - 1 + origin);
    }
}
