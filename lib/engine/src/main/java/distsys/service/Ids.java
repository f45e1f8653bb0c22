package distsys.service;

import distsys.service.Store.Key;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ids of {@link Design#uuid}. They look like random UUIDs, but every search has the same. */
final class Ids {

    /** The spellings 0 and 1 sort in opposite orders, as do 2 and 3. */
    static final int SPELLINGS = 4;

    /** Ours have the version 3 (RFC 9562, §5.3), or its complement. Others keep their text. */
    private static final Pattern ID =
            Pattern.compile("([0-9a-f]{4})[0-9a-f]{4}-[0-9a-f]{4}-[3c][0-9a-f-]{21}");

    private record Name(String owner, int number) {}

    /** Whether an id that occurs nowhere is handed out again. Endless retries need that. */
    final boolean areReused;
    private final int spelling;
    private final Map<Name, String> made = new LinkedHashMap<>();

    Ids(int spelling, boolean areReused) {
        this.spelling = spelling;
        this.areReused = areReused;
    }

    /** @param isInUse whether a handler remembers an id */
    String fresh(Workspace work, Predicate<String> isInUse) {
        if (!areReused) {
            var counter = new Key("", Key.PRIVATE, work.caller);
            int number = work.store.get(counter) instanceof Integer last ? last + 1 : 1;
            work.store = work.store.with(counter, number);
            return spelled(new Name(work.caller, number));
        }
        while (true) {
            String id = spelled(new Name(work.caller, ++work.idsTried));
            if (!work.store.text().contains(id) && !isInUse.test(id)) return id;
        }
    }

    private String spelled(Name name) {
        return made.computeIfAbsent(name, _ -> {
            UUID id = UUID.nameUUIDFromBytes((spelling / 2 + " " + name.number() + " "
                    + name.owner()).getBytes(StandardCharsets.UTF_8));
            long flip = spelling % 2 == 0 ? 0 : -1;
            return new UUID(id.getMostSignificantBits() ^ flip, id.getLeastSignificantBits() ^ flip)
                    .toString();
        });
    }

    boolean wereUsed() {
        return !made.isEmpty();
    }

    /** The text with these ids as the others spell them. */
    String respelled(String text, Ids others) {
        String result = text;
        for (var id : made.entrySet()) {
            result = result.replace(id.getValue(), others.spelled(id.getKey()));
        }
        return result;
    }

    static boolean isCounter(Key key) {
        return key.part().isEmpty();
    }

    /** The text with a number for each id, in order of appearance, except those in {@code kept}. */
    static String numbered(String text, String kept) {
        var numbers = new HashMap<String, Integer>();
        return ID.matcher(text).replaceAll(id -> kept.contains(id.group()) ? id.group()
                : "<id " + numbers.computeIfAbsent(id.group(), _ -> numbers.size()) + ">");
    }

    /** Whether the texts differ only where the second has an id that the first has nowhere. */
    static boolean onlyRenews(String before, String after) {
        Matcher old = ID.matcher(before);
        return before.equals(ID.matcher(after).replaceAll(id ->
                old.find() && !before.contains(id.group()) ? old.group() : id.group()));
    }

    /** For readers: {@code <id 3fa9>}. */
    static String shortened(String text) {
        return text.length() < 36 || text.indexOf('-') < 0 ? text
                : ID.matcher(text).replaceAll("<id $1>");
    }
}
