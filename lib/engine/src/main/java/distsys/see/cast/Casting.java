package distsys.see.cast;

import distsys.see.canvas.Icon;
import distsys.see.canvas.Palette;
import distsys.see.canvas.Tone;
import distsys.trace.Trace;
import distsys.trace.TraceDetails;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Who is a person, what each node looks like, and who or what has the identity colours: the
 * followed values if there are any, and otherwise the people. The people are the clients, and
 * whoever the author draws as a person.
 */
public final class Casting {

    private static final List<String> FIRST = List.of("Ann", "Bob");
    public static final Casting NONE = of(List.of(), Set.of(), Hints.NONE);

    /** Some words of a text, in the colour of whom or what they name. */
    public record Phrase(String text, Tone tone) {}

    private final Hints hints;
    private final Set<String> people;
    private final Map<String, Tone> identities = new LinkedHashMap<>();

    private Casting(Hints hints, Set<String> people) {
        this.hints = hints;
        this.people = people;
        if (!hints.followed().isEmpty()) {
            hints.followed().forEach(this::identify);
            return;
        }
        // Ann and Bob keep their colours from one picture to the next, even as "bob" or "Bob2".
        for (int i = 0; i < FIRST.size(); i++) {
            for (String name : people) {
                String firstName = name.replaceFirst("\\d+$|,.*", "");
                if (!FIRST.get(i).equalsIgnoreCase(firstName)) continue;
                identities.put(name, Tone.IDENTITIES.get(i));
            }
        }
        if (people.size() <= Tone.IDENTITIES.size()) people.forEach(this::identify);
    }

    private void identify(String name) {
        if (name.isEmpty()) return;
        Tone.IDENTITIES.stream().filter(tone -> !identities.containsValue(tone)).findFirst()
                .ifPresent(free -> identities.putIfAbsent(name, free));
    }

    /** For a history, in which every row is a client's unless its name says otherwise. */
    public static Casting ofClients(Collection<String> names, Hints hints) {
        return of(names, Set.copyOf(names), hints);
    }

    /** @param rows the names in the picture, which need not all be nodes */
    public static Casting of(Trace trace, Collection<String> rows, Hints hints) {
        return of(rows, TraceDetails.clients(trace), hints);
    }

    /** @param clients the names of those who act for users */
    public static Casting of(Collection<String> names, Set<String> clients, Hints hints) {
        var people = new LinkedHashSet<String>();
        for (String name : names) {
            Icon own = hints.icons().getOrDefault(name, byName(name));
            if (own == Icon.PERSON
                    || own == null && clients.contains(name) && !Palette.isLeader(name)) {
                people.add(name);
            }
        }
        return new Casting(hints, people);
    }

    /** The thing that a name begins with, as in {@code bankA}; null if there is none. */
    private static Icon byName(String name) {
        int end = Math.min(1, name.length());
        while (end < name.length() && Character.isLowerCase(name.charAt(end))) end++;
        String word = name.substring(0, end).toLowerCase(Locale.ROOT);
        if (Set.of("database", "db", "storage").contains(word)) return Icon.DISK;
        return Hints.named(word);
    }

    public List<String> followed() {
        return hints.followed();
    }

    /** All that the author has said, for a hash; empty without hints. */
    public String hinted() {
        return String.join(" ", followed()) + (hints.icons().isEmpty() ? "" : hints.icons());
    }

    public boolean isPerson(String node) {
        return people.contains(node);
    }

    /** The same with the people outermost, where their messages cross the fewest lanes. */
    public <T> List<T> peopleOutermost(List<T> rows, Function<T, String> name) {
        List<T> outer = rows.stream().filter(row -> isPerson(name.apply(row))).toList();
        if (outer.isEmpty()) return rows;
        var sorted = new ArrayList<>(rows);
        sorted.removeAll(outer);
        int above = outer.size() == 1 && !outer.contains(rows.getFirst()) ? 0
                : (outer.size() + 1) / 2;
        sorted.addAll(0, outer.subList(0, above));
        sorted.addAll(outer.subList(above, outer.size()));
        return sorted;
    }

    public Icon body(String node) {
        Icon own = hints.icons().getOrDefault(node, byName(node));
        return own != null ? own : isPerson(node) ? Icon.PERSON : Icon.SERVER;
    }

    /** Whether its name says that it is the leader. */
    public boolean leads(String node) {
        return !isPerson(node) && !node.equals("true") && Palette.isLeader(node);
    }

    /** {@link Tone#REST} unless it is a person who has a colour. */
    public Tone tone(String node) {
        return followed().isEmpty() ? identities.getOrDefault(node, Tone.REST) : Tone.REST;
    }

    /** That of the value which it carries, or else of the person who sends or receives it. */
    public Tone message(String sender, String receiver, String payload) {
        if (!followed().isEmpty()) return toneIn(payload, Tone.REST);
        return tone(sender) != Tone.REST ? tone(sender) : tone(receiver);
    }

    /** The followed values that the text contains as whole words. */
    public List<String> valuesIn(String text) {
        return followed().stream().filter(value -> find(text, value, 0) >= 0).toList();
    }

    /** The colour of the first followed value in the text. */
    public Tone toneIn(String text, Tone otherwise) {
        List<String> values = valuesIn(text);
        return values.isEmpty() ? otherwise : identities.get(values.getFirst());
    }

    /** The icon of a value; null if it has none, and is shown by its {@link #initial}. */
    public Icon thing(String value) {
        return hints.icons().getOrDefault(value, Hints.named(value));
    }

    /** The last word if that is short, as in {@code x = 7}, and otherwise the first letter. */
    public static String initial(String value) {
        String last = value.substring(Math.max(value.lastIndexOf(' '), value.lastIndexOf('=')) + 1);
        boolean isShort = !last.isEmpty() && last.length() <= 2;
        return isShort ? last : value.substring(0, value.offsetByCodePoints(0, 1));
    }

    /** Who or what has which colour. */
    public Map<String, Tone> identities() {
        return identities;
    }

    /** The same for a script. */
    public Map<String, String> colours() {
        var colours = new LinkedHashMap<String, String>();
        identities.forEach((name, tone) -> colours.put(name, tone.key()));
        return colours;
    }

    /** A title or a sentence, divided at the words that have a colour. */
    public List<Phrase> phrases(String text) {
        var phrases = new ArrayList<Phrase>();
        for (int done = 0; done < text.length(); ) {
            int next = text.length();
            String word = "";
            for (String name : identities.keySet()) {
                int at = find(text, name, done);
                if (at < 0 || at >= next) continue;
                next = at;
                word = name;
            }
            if (next > done) phrases.add(new Phrase(text.substring(done, next), Tone.INK));
            if (!word.isEmpty()) phrases.add(new Phrase(word, identities.get(word)));
            done = next + word.length();
        }
        return phrases;
    }

    /** Where the word next stands on its own, or -1. The name of a record's field is no value. */
    private static int find(String text, String word, int from) {
        for (int at = text.indexOf(word, from); at >= 0; at = text.indexOf(word, at + 1)) {
            int end = at + word.length();
            boolean isFieldName = text.startsWith("=", end) && at > 0
                    && (text.charAt(at - 1) == '(' || text.startsWith(", ", at - 2));
            if (!continuesWord(text, at - 1, -1) && !continuesWord(text, end, 1) && !isFieldName) {
                return at;
            }
        }
        return -1;
    }

    /** A decimal point continues a number. */
    private static boolean continuesWord(String text, int at, int direction) {
        if (at < 0 || at >= text.length()) return false;
        char c = text.charAt(at);
        if (c != '.') return Character.isLetterOrDigit(c) || c == '_';
        int beyond = at + direction;
        return beyond >= 0 && beyond < text.length() && Character.isDigit(text.charAt(beyond));
    }
}
