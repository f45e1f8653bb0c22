package distsys.figures;

import distsys.algo.bigtable.Version;
import distsys.figures.BigtableFigures.Blank;
import distsys.see.blocks.Copies;
import distsys.see.blocks.Copies.Block;
import distsys.see.blocks.Copies.Message;
import distsys.see.blocks.Marker;
import distsys.see.blocks.Row;
import distsys.see.blocks.Row.Status;
import distsys.see.canvas.Tone;
import distsys.see.scene.Caption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** What a tablet stores after some steps of Ann's shop, as rows of blocks. */
final class TabletRows {

    private static final String NOTHING = "nothing";
    /** The shop takes one step in this time, and an SSTable is named after its own time. */
    private static final long NANOS_PER_STEP = 10_000_000;

    private final List<String> steps;
    private final Blank tablet;
    /** The log, and then the places that a read searches, in that order. */
    private final List<Place> places = new ArrayList<>();

    private record Place(String name, String where, List<Version> versions) {

        Row row() {
            return Row.other(name, versions.stream().map(TabletRows::block).toList())
                    .as(Status.UP, where);
        }
    }

    TabletRows(Supplier<Blank> server, List<String> steps) {
        this.steps = steps;
        tablet = (Blank) BigtableFigures.shop(server, steps.toArray(String[]::new))
                .withoutFields().run().orThrow().node(0);
        places.add(new Place("log", "in GFS", tablet.records("log")));
        places.add(new Place("memtable", "in memory",
                isDown() ? List.of() : List.copyOf(tablet.memory.values())));
        for (String file : tablet.fileNames().reversed()) {
            if (file.equals("log")) continue;
            places.add(new Place("file " + numberOf(file), "in GFS", tablet.records(file)));
        }
    }

    /** A file keeps its number when older ones go, or it would seem to have been edited. */
    private long numberOf(String table) {
        long step = Long.parseLong(table.replaceAll("\\D", "")) / NANOS_PER_STEP;
        return steps.stream().limit(step + 1).filter(one -> one.matches("(flush|merge).*")).count();
    }

    private static Block block(Version version) {
        Tone tone = version == null || version.deletes() ? Tone.FAULT
                : version.key().equals("lamp") ? Tone.LEAD : Tone.REST;
        boolean deletes = version != null && version.deletes();
        return Block.of(deletes ? version.key() + " ×" : BigtableFigures.inWords(version), tone);
    }

    List<String> steps() {
        return steps;
    }

    boolean isDown() {
        return steps.getLast().equals("crash");
    }

    boolean hasUnflushed() {
        return !places.get(1).versions.isEmpty();
    }

    private boolean hasTombstoneInMemory(String key) {
        return places.get(1).versions.stream()
                .anyMatch(version -> version.key().equals(key) && version.deletes());
    }

    int files() {
        return places.size() - 2;
    }

    /** The price that Ann's steps have given this key. */
    private String expected(String key) {
        return steps.stream().map(step -> step.split(" "))
                .filter(word -> word[0].matches("set|delete") && word[1].equals(key))
                .map(word -> word[0].equals("set") ? word[2] : NOTHING)
                .reduce(NOTHING, (_, later) -> later);
    }

    private String price(String key) {
        Version found = tablet.lookUp(key);
        return found == null || found.deletes() ? NOTHING : found.value();
    }

    boolean sells(String key) {
        return !expected(key).equals(NOTHING);
    }

    boolean readsCorrectly(String key) {
        return price(key).equals(expected(key));
    }

    List<Row> rows() {
        var rows = new ArrayList<>(places.stream().map(Place::row).toList());
        if (isDown()) rows.set(1, rows.get(1).as(Status.CRASHED, ""));
        return rows;
    }

    /** What the last step has done; empty for a read. */
    String story() {
        String[] word = steps.getLast().split(" ");
        if (word.length == 2 && word[0].matches("flush|merge")) {
            return "The %s gets as far as %s disk operations.".formatted(word[0], word[1]);
        }
        return switch (word[0]) {
            case "set" -> "The new price goes to the log and the memtable.";
            case "delete" -> hasTombstoneInMemory(word[1])
                    ? "The deletion (×) is written like any other change."
                    : "The deletion (×) goes to the log, but the memtable keeps no record of it.";
            case "flush" -> "The memtable has become a new file, so the log can go.";
            case "merge" -> "One new file replaces the rest, without hidden or deleted records.";
            case "crash" -> "The crash erases the memtable, but what was synced to GFS survives.";
            case "restart" -> "The server has replayed the log into the memtable.";
            default -> "";
        };
    }

    /** The rows, with the way that a read takes down to the version that the server returns. */
    Copies reading(String key, String clock) {
        Version found = tablet.lookUp(key);
        int stop = IntStream.range(1, places.size())
                .filter(i -> found != null && places.get(i).versions.contains(found))
                .findFirst().orElse(places.size() - 1);
        List<Row> rows = rows();
        rows.set(0, rows.getFirst().noting("only for recovery", Tone.REST));
        var way = new ArrayList<Message>();
        for (int i = 1; i < rows.size(); i++) {
            Row row = rows.get(i);
            rows.set(i, i > stop ? row.noting("not searched", Tone.REST)
                    : i < stop || found == null ? row.noting("no " + key + " here", Tone.INK)
                    : hit(places.get(i), found));
            if (i > 1 && i <= stop) {
                way.add(new Message(rows.get(i - 1).name(), rows.get(i).name(), "", false));
            }
        }
        return new Copies(clock, rows, verdict(key, found, stop), way.toArray(Message[]::new));
    }

    private Row hit(Place place, Version found) {
        Tone tone = readsCorrectly(found.key()) ? Tone.DONE : Tone.HARM;
        return place.row().marking(Marker.around(place.versions.indexOf(found) + 1, "", tone))
                .noting("the read stops here", tone);
    }

    private Caption verdict(String key, Version found, int stop) {
        boolean hides = places.stream().skip(stop + 1).flatMap(place -> place.versions.stream())
                .anyMatch(version -> version != null && version.key().equals(key));
        String way = found == null ? "The read searches to the bottom, and finds no record."
                : "The read stops at the first record of the %s, in %s%s.".formatted(key,
                        stop == 1 ? "the memtable" : places.get(stop).name,
                        hides ? ", and never sees the older ones below" : "");
        String result = price(key).equals(NOTHING) ? "The " + key + " is not for sale."
                : "The " + key + " costs " + price(key) + ".";
        String reason = (story() + " " + way).strip();
        if (readsCorrectly(key)) return Caption.good(result, reason);
        return Caption.bad(result, reason + (sells(key)
                ? " But Ann set the price to " + expected(key) + "." : " But Ann deleted it."));
    }
}
