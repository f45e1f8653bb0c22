package distsys.see.text;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Which look each value of a field has. Look 0 is quiet, a thin line, for the value with which most nodes begin; the others have a colour,
 * a height and a word each. Look 1, blue, is only for leaders.
 */
public final class Palette {

    private static final Set<String> LEADERS = Set.of("leader", "primary", "master", "coordinator", "active", "true");
    private static final Set<String> CANDIDATES = Set.of("candidate", "electing");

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
            if (!isLeader(value) && counts.merge(value, 1, Integer::sum) > counts.getOrDefault(quiet, 0)) quiet = value;
        }
        if (quiet != null) looks.put(quiet, 0);
        for (String value : all) if (isLeader(value)) looks.putIfAbsent(value, 1);
        for (String value : all) if (CANDIDATES.contains(value.toLowerCase(Locale.ROOT))) looks.putIfAbsent(value, 2);
        // The first free look is green, which reads as success.
        if (all.contains("aborted") && !looks.containsValue(2)) looks.putIfAbsent("aborted", 2);
        List<Integer> free = looks.containsValue(2) ? List.of(3, 4, 5) : List.of(3, 2, 4, 5);
        int taken = 0;
        for (String value : all) if (!looks.containsKey(value)) looks.put(value, free.get(taken++ % free.size()));
    }

    public static boolean isLeader(String value) {
        return value != null && LEADERS.contains(value.toLowerCase(Locale.ROOT));
    }

    public int look(String value) {
        return looks.getOrDefault(value, 0);
    }

    /** In the order of a legend. */
    public Set<String> values() {
        return looks.keySet();
    }

    /** What a value is called in the picture. */
    public String word(String value) {
        return names.getOrDefault(plain(value), plain(value));
    }

    /** {@code leader} for {@code LEADER}, {@code term 3} for a number, the field's name for {@code true}. */
    public String plain(String value) {
        if (value.equals("true")) return field;
        if (value.equals("false")) return "not " + field;
        if (value.matches("-?[\\d.]+")) return field + " " + value;
        return value.equals(value.toUpperCase(Locale.ROOT)) ? value.toLowerCase(Locale.ROOT).replace('_', ' ') : Words.brief(value);
    }
}
