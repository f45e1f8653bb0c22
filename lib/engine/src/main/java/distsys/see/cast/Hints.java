package distsys.see.cast;

import distsys.see.canvas.Icon;
import distsys.see.canvas.Tone;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * What an author has said about the cast.
 *
 * @param followed the values that have identity colours, in their order
 * @param icons    by a node's name, or by a value
 */
public record Hints(List<String> followed, Map<String, Icon> icons) {

    public static final Hints NONE = new Hints(List.of(), Map.of());
    private static final List<Icon> BODIES = List.of(Icon.SERVER, Icon.PERSON, Icon.DISK,
            Icon.BANK, Icon.SHOP, Icon.PHONE, Icon.LAPTOP, Icon.CART, Icon.BOOK, Icon.LAMP,
            Icon.TEA, Icon.COFFEE);

    /** @throws IllegalArgumentException if there are more than three, or if one is blank */
    public Hints following(String... values) {
        for (String value : values) {
            if (value == null || value.isBlank()) {
                throw new IllegalArgumentException("follow(…) needs a word, such as \"book\"");
            }
        }
        List<String> all = List.of(values).stream().map(String::strip).distinct().toList();
        if (all.size() > Tone.IDENTITIES.size()) {
            throw new IllegalArgumentException(
                    "a picture can follow up to three values, not " + all.size());
        }
        return new Hints(all, icons);
    }

    /**
     * @param names separated by spaces
     * @param known the names of the nodes
     * @throws IllegalArgumentException if there is no such icon, or no such node or followed value
     */
    public Hints withIcon(String names, String icon, Collection<String> known) {
        Icon body = named(icon);
        if (body == null) {
            throw new IllegalArgumentException("there is no icon \"" + icon + "\"; choose from "
                    + String.join(", ", BODIES.stream().map(Icon::key).toList()));
        }
        Hints all = this;
        for (String name : names.strip().split("\\s+")) {
            if (!known.contains(name) && !followed.contains(name)) {
                throw new IllegalArgumentException(
                        "no node is named " + name + "; the nodes are " + known);
            }
            all = all.withIcon(name, body);
        }
        return all;
    }

    public Hints withIcon(String name, Icon body) {
        var all = new TreeMap<>(icons);
        all.put(name, body);
        return new Hints(followed, all);
    }

    /** Null if no icon has this name. */
    static Icon named(String word) {
        String key = String.valueOf(word).toLowerCase(Locale.ROOT);
        return BODIES.stream().filter(icon -> icon.key().equals(key)).findFirst().orElse(null);
    }
}
