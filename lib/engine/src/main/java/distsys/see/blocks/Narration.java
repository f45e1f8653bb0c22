package distsys.see.blocks;

import distsys.see.blocks.Copies.Block;
import distsys.see.blocks.Row.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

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
        List<Integer> gone = positions(was, now);
        List<Integer> added = positions(now, was);
        if (!gone.isEmpty()) changes.add("deletes " + entries(gone, origin));
        String verb = now.part() == Row.Part.READER ? "processes " : "stores ";
        if (!added.isEmpty()) changes.add(verb + entries(added, origin));
        if (snapshotted(now) > snapshotted(was)) changes.add("saves a snapshot");
        if (now.committed() > was.committed()) {
            changes.add("commits " + entries(
                    IntStream.range(was.committed(), now.committed()).boxed().toList(), origin));
        }
        return changes;
    }

    private static long snapshotted(Row row) {
        return row.blocks().stream().filter(block -> block == Block.SNAPSHOT).count();
    }

    /** Where one row has an entry that the other lacks. A snapshot may stand for any entry. */
    private static List<Integer> positions(Row one, Row other) {
        return IntStream.range(0, one.blocks().size())
                .filter(i -> one.at(i) != null && !one.at(i).equals(other.at(i)))
                .filter(i -> one.at(i) != Block.SNAPSHOT && other.at(i) != Block.SNAPSHOT)
                .boxed().toList();
    }

    private static String entries(List<Integer> positions, int origin) {
        int first = positions.getFirst() + origin;
        int last = positions.getLast() + origin;
        if (first == last) return "entry " + first;
        return last - first + 1 == positions.size() ? "entries " + first + " to " + last
                : positions.size() + " entries between " + first + " and " + last;
    }
}
