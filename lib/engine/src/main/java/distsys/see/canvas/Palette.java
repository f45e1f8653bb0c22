package distsys.see.canvas;

import distsys.see.text.Words;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Which look each value of a field has. Look 0 is at rest, for the value with which most nodes begin, and look 1 is only for leaders. A
 * value's name decides its look, so that it is the same in every picture. Only an unfamiliar name gives way, if another value in the same
 * picture has its look.
 */
public final class Palette {

    private static final Set<String> LEADERS = Set.of("leader", "primary", "master", "coordinator", "active", "true");
    /** By look: waiting, success, two kinds of stage on the way, and failure. */
    private static final Map<Integer, Set<String>> FAMILIAR = Map.of(
            2, Set.of("candidate", "electing", "waiting", "blocked", "prepared", "preparing", "suspect", "jeopardy", "infective",
                    "in doubt", "undecided"),
            3, Set.of("committed", "commit", "confirmed", "decided", "done", "inside"),
            4, Set.of("collecting", "discovering", "learner", "proposing", "removed"),
            5, Set.of("precommitted", "ready", "syncing"),
            6, Set.of("aborted", "abort", "cancelled", "failed", "expired", "dead", "deleted", "not up"));
    private static final List<Integer> OTHERS = List.of(4, 5, 7);
    private static final List<Tone> TONES = List.of(Tone.REST, Tone.LEAD, Tone.WAIT, Tone.DONE, Tone.ID1, Tone.ID2, Tone.REST, Tone.ID3);

    private final String field;
    private final Map<String, String> names;
    private final Map<String, Integer> looks = new LinkedHashMap<>();

    /**
     * @param first what each node had first; {@code all} what any ever had, in order of appearance
     * @param names the author's words in place of some {@link #plain} ones
     */
    public Palette(String field, List<String> first, List<String> all, Map<String, String> names) {
        this.field = field;
        this.names = names;
        var counts = new HashMap<String, Integer>();
        String quiet = null;
        for (String value : first) {
            if (familiar(value) == 0 && counts.merge(value, 1, Integer::sum) > counts.getOrDefault(quiet, 0)) quiet = value;
        }
        if (quiet != null) looks.put(quiet, 0);
        for (String value : all) if (isLeader(value)) looks.putIfAbsent(value, 1);
        for (String value : all) if (familiar(value) > 0) looks.putIfAbsent(value, familiar(value));
        for (String value : all) if (!looks.containsKey(value)) looks.put(value, unfamiliar(value));
    }

    /** The fixed look of a well-known state; 0 for any other value. */
    public static int familiar(String value) {
        String name = value.replace("\"", "").toLowerCase(Locale.ROOT);
        return isLeader(value) ? 1 : FAMILIAR.keySet().stream().filter(look -> FAMILIAR.get(look).contains(name)).findAny().orElse(0);
    }

    public static Tone tone(int look) {
        return TONES.get(look);
    }

    /** The sign that doubles a look's colour; null if its words have to. */
    public static Icon icon(int look) {
        return switch (look) {
            case 1 -> Icon.CROWN;
            case 2 -> Icon.WAITING;
            case 3 -> Icon.DONE;
            case 6 -> Icon.REFUSED;
            default -> null;
        };
    }

    private int unfamiliar(String value) {
        int own = Math.floorMod(plain(value).toLowerCase(Locale.ROOT).hashCode(), OTHERS.size());
        for (int i = 0; i < OTHERS.size(); i++) {
            int look = OTHERS.get((own + i) % OTHERS.size());
            if (!looks.containsValue(look)) return look;
        }
        return OTHERS.get(own);
    }

    public static boolean isLeader(String value) {
        return value != null && LEADERS.contains(value.replace("\"", "").toLowerCase(Locale.ROOT));
    }

    public int look(String value) {
        return looks.getOrDefault(value, 0);
    }

    /** The quiet one first, then leaders, then familiar ones. */
    public Set<String> values() {
        return looks.keySet();
    }

    /** What a value is called in the picture. */
    public String word(String value) {
        boolean isFlag = value.equals("true") || value.equals("false");
        return names.getOrDefault(plain(value), isFlag ? Words.flag(field, value.equals("true")) : plain(value));
    }

    /** {@code leader} for {@code LEADER}, {@code term 3} for a number, the field's name for {@code true}. */
    public String plain(String value) {
        if (value.equals("true")) return field;
        if (value.equals("false")) return "not " + field;
        if (value.matches("-?[\\d.]+")) return field + " " + value;
        return value.equals(value.toUpperCase(Locale.ROOT)) ? value.toLowerCase(Locale.ROOT).replace('_', ' ') : Words.brief(value);
    }
}
