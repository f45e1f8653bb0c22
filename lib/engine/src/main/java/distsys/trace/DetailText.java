package distsys.trace;

import distsys.trace.Detail.Course;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads a {@link Detail} from the payload that a file has for it. */
public final class DetailText {

    static final String BEFORE_SYNC = "before sync";
    static final String BEFORE_SENDING = "before sending ";
    static final String TO = " to ";

    private static final String KEEPING = "keeping ";
    private static final String NO_KEYS = "none";
    private static final Pattern KEY = Pattern.compile("\"(?:\\\\.|[^\"\\\\])*+\"|\\S+");
    private static final Pattern BETWEEN_SIDES = Pattern.compile("/>|[/|]");
    /** A trace that was written by hand may have {@code {A, B} | {C}}. */
    private static final Pattern BETWEEN_NAMES = Pattern.compile("[\\s,{}\\[\\]]+");
    private static final Set<String> INSTANT = Set.of("ClockJump", "BitRot", "nobody to strike");

    private DetailText() {}

    /** {@link Detail#NONE} if such an event has none, or if its words are not ours. */
    public static Detail read(Kind kind, String payload) {
        if (payload.isBlank()) return Detail.NONE;
        return switch (kind) {
            case CRASH -> crash(payload);
            case CUT, HEAL -> sides(payload);
            case FAULT, CALM -> new Detail.Disturbance(payload, course(Event.typeOf(payload)));
            case RESUME -> payload.equals(new Detail.StillPaused().text())
                    ? new Detail.StillPaused() : Detail.NONE;
            default -> Detail.NONE;
        };
    }

    private static Detail crash(String text) {
        if (text.equals(BEFORE_SYNC)) return new Detail.BeforeSync();
        int to = text.lastIndexOf(TO);
        if (text.startsWith(BEFORE_SENDING) && to >= BEFORE_SENDING.length()) {
            return new Detail.BeforeSending(text.substring(BEFORE_SENDING.length(), to),
                    text.substring(to + TO.length()));
        }
        if (!text.startsWith(KEEPING)) return Detail.NONE;
        return new Detail.Spared(KEY.matcher(text.substring(KEEPING.length())).results()
                .map(MatchResult::group).filter(word -> !word.equals(NO_KEYS))
                .map(word -> word.startsWith("\"") ? Canon.unquote(word) : word)
                .collect(Collectors.toCollection(TreeSet::new)));
    }

    private static Sides sides(String text) {
        return new Sides(Arrays.stream(BETWEEN_SIDES.split(text, -1))
                .map(side -> BETWEEN_NAMES.splitAsStream(side).filter(name -> !name.isEmpty())
                        .toList())
                .toList(), text.contains("/>"));
    }

    private static Course course(String type) {
        if (type.equals("CrashInside")) return Course.UNTIL_CRASH;
        return INSTANT.contains(type) ? Course.INSTANT : Course.LASTING;
    }

    /** {@code keeping term vote}. A key that might be taken for two, or for none, is in quotes. */
    static String of(Detail.Spared spared) {
        if (spared.keys().isEmpty()) return KEEPING + NO_KEYS;
        return spared.keys().stream()
                .map(key -> key.matches("[^\\s\"]+") && !key.equals(NO_KEYS)
                        ? key : Canon.text(key))
                .collect(Collectors.joining(" ", KEEPING, ""));
    }
}
