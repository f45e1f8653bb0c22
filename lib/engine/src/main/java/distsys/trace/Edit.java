package distsys.trace;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A text in terms of an earlier one: ranges of that, and new text between them. The same two texts
 * always give the same edit, which need not be the shortest.
 */
record Edit(List<Piece> pieces) {

    /** A shorter range is not worth its numbers, and may match by chance. */
    private static final int SHORTEST = 200;
    private static final int ANCHOR = 48, NEARBY = 512, MOST_CANDIDATES = 16;

    sealed interface Piece {}

    /** In UTF-16 code units; {@code to} is excluded. */
    record Range(int from, int to) implements Piece {}

    record Text(String text) implements Piece {}

    static Edit of(String text) {
        return new Edit(List.of(new Text(text)));
    }

    /** Takes time in what differs, as far as the ropes share the rest. */
    static Edit between(Rope old, Rope now) {
        var pieces = new ArrayList<Piece>();
        int done = 0, expected = 0;
        // Each miss doubles the distance, so that wholly different texts cost few searches.
        for (long skip = 0; done + skip + SHORTEST <= now.length();) {
            int at = (int) (done + skip), from = find(old, expected, now, at, skip);
            if (from < 0) {
                skip = 2 * skip + ANCHOR;
                continue;
            }
            int end = at + now.common(at, old, from);
            for (; at > done && from > 0 && now.charAt(at - 1) == old.charAt(from - 1); at--) from--;
            // No file can hold half a pair of surrogates.
            if (Character.isLowSurrogate(now.charAt(at))) {
                at++;
                from++;
            }
            if (Character.isHighSurrogate(now.charAt(end - 1))) end--;
            if (at > done) pieces.add(new Text(now.substring(done, at)));
            expected = from + end - at;
            pieces.add(new Range(from, expected));
            done = end;
            skip = 0;
        }
        if (done < now.length()) pieces.add(new Text(now.substring(done, now.length())));
        return new Edit(pieces);
    }

    /** Where the old text goes on as the new one does from {@code at}; -1 if that is not found. */
    private static int find(Rope old, int expected, Rope now, int at, long skip) {
        if (skip == 0) return now.common(at, old, expected) >= SHORTEST ? expected : -1;
        String anchor = now.substring(at, at + ANCHOR);
        int best = -1, longest = SHORTEST - 1;
        long reach = NEARBY + 4 * skip;
        // A value that is not synced is followed by the durable one, which begins all over again.
        for (int start : new int[] {expected, Math.max(0, expected - NEARBY), 0}) {
            String near = old.substring(start, (int) Math.min(old.length(), start + reach));
            int found = near.indexOf(anchor);
            for (int tried = 0; found >= 0 && tried < MOST_CANDIDATES; tried++) {
                int length = now.common(at, old, start + found);
                if (length > longest) {
                    best = start + found;
                    longest = length;
                }
                found = near.indexOf(anchor, found + 1);
            }
        }
        return best;
    }

    /** @throws IllegalArgumentException if a range lies outside the old text */
    Rope applyTo(Rope old) {
        var out = new Rope.Builder(0);
        for (Piece piece : pieces) {
            switch (piece) {
                case Text(String text) -> out.append(text);
                case Range(int from, int to) -> {
                    if (from < 0 || from > to || to > old.length()) {
                        throw new IllegalArgumentException("the field's previous value has no "
                                + "characters " + from + " to " + to + " to repeat");
                    }
                    if ((long) out.length() + to - from > Packed.MAX_BYTES) {
                        throw new IllegalArgumentException("the field's value would be longer "
                                + "than " + (Packed.MAX_BYTES >> 20) + " MB");
                    }
                    out.append(old, from, to);
                }
            }
        }
        return out.rope();
    }

    /** The text, if it needs nothing of the earlier one; otherwise null. */
    String whole() {
        return pieces.size() == 1 && pieces.getFirst() instanceof Text(String text) ? text : null;
    }

    /** About how many characters {@link #json} has. */
    int size() {
        return pieces.stream().mapToInt(p -> p instanceof Text(String text) ? text.length() : 16)
                .sum();
    }

    /** Such as {@code [[0,15012],", 7]"]}. It has no bar and no line break. */
    String json() {
        return pieces.stream().map(piece -> switch (piece) {
            case Text(String text) -> Canon.text(text);
            case Range(int from, int to) -> "[" + from + "," + to + "]";
        }).collect(Collectors.joining(",", "[", "]"));
    }

    /** @throws IllegalArgumentException if it is not what {@link #json} writes */
    static Edit read(JsonNode json) {
        var pieces = new ArrayList<Piece>();
        for (JsonNode piece : json) {
            if (piece.isTextual()) {
                pieces.add(new Text(piece.asText()));
            } else if (piece.size() == 2 && piece.path(0).isInt() && piece.path(1).isInt()) {
                pieces.add(new Range(piece.get(0).asInt(), piece.get(1).asInt()));
            } else {
                throw new IllegalArgumentException("an edit has only texts and pairs of numbers");
            }
        }
        return new Edit(pieces);
    }
}
