package distsys.exercise.replica;

import distsys.algo.replica.Replica.NotLeader;
import distsys.algo.replica.Replica.Note;
import distsys.algo.replica.Replica.Noted;
import distsys.run.Fault;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A run in ten lines at most: who led when, what went wrong, what was asked for, and what was committed. */
final class Lines {

    private static final int MOST = 10;
    private static final String QUESTION = Note.class.getSimpleName(), REFUSAL = NotLeader.class.getSimpleName();
    /** Of a message so many characters are told. */
    private static final int LONGEST = 90;
    /** A message takes longer than this only if the run holds it back. */
    private static final Duration DELAYED = Duration.ofMillis(60);
    /** What a long run can be told without, the least important first. */
    private static final List<String> LESS = List.of("n\\d+ committed .*", "the client hears .*", "all links work again");
    private static final String ONE_CUT_OFF = "cut: n\\d+ (?:/|cannot talk to) [^;]*";
    private static final Pattern REQUEST = Pattern.compile("(the client asks \\w+ to note ).*");
    private static final Pattern COMMITTED = Pattern.compile("(\\w+ committed )(\\d+)(?:–\\d+)?: (.*)");

    /** One line; {@code isMarked}: it says what is wrong, and stands for itself. */
    private record Line(String time, String what, boolean isMarked) {

        /** Both in one, if the same server went on committing. */
        Line with(Line next) {
            Matcher mine = COMMITTED.matcher(what), theirs = COMMITTED.matcher(next.what);
            if (isMarked || next.isMarked || !mine.matches() || !theirs.matches() || !mine.group(1).equals(theirs.group(1))) return null;
            String before = mine.group(3), end = before.endsWith("…") ? "" : " " + (before.length() > 20 ? "…" : theirs.group(3));
            return new Line(time, mine.group(1) + mine.group(2) + "–" + theirs.group(2) + ": " + before + end, false);
        }

        @Override public String toString() {
            return String.format("%8s  %s", time, what);
        }
    }

    private Lines() {}

    /** Up to the last of these events, or to the end if there is none. */
    static String of(Seen run, Event... marked) {
        Trace trace = run.trace();
        long last = Stream.of(marked).mapToLong(Event::seq).max().orElse(Long.MAX_VALUE);
        Set<String> refused = new TreeSet<>();
        for (Event e : trace.ofKind(Kind.SEND)) if (e.type().equals(REFUSAL)) refused.add(number(e));
        var lines = new ArrayList<Line>();
        Set<String> told = new TreeSet<>();
        for (Event e : trace.events()) {
            if (e.seq() > last) break;
            String what = what(run, e);
            if (what.isEmpty() || e.kind() == Kind.DELIVER && e.type().equals(QUESTION) && refused.contains(number(e))) continue;
            boolean changesLinks = e.kind() == Kind.CUT || e.kind() == Kind.HEAL;
            if (changesLinks && !told.add(e.time() + what)) continue;    // several links at once
            if (isDelayed(run, e) && !told.add(what)) continue;
            boolean isMarked = List.of(marked).contains(e);
            var line = new Line(Claims.at(e), what + (isMarked ? heard(trace, e) : ""), isMarked);
            Line both = lines.isEmpty() ? null : lines.getLast().with(line);
            // A director cuts off one server between two steps. That matters only if something happens meanwhile.
            boolean isSuperseded = run.isDirected() && changesLinks && !lines.isEmpty() && lines.getLast().what.matches(ONE_CUT_OFF);
            if (both != null || isSuperseded) lines.removeLast();
            lines.add(both != null ? both : line);
        }
        if (lines.size() > MOST) joinRequests(lines);
        boolean isLong = lines.size() > MOST;
        for (String less : LESS) drop(lines, less);
        drop(lines, ".*");
        return (isLong ? "       …\n" : "") + String.join("\n", lines.stream().map(Line::toString).toList());
    }

    /** Several requests in a row to one server get one line, so that they don't crowd out the elections and faults. */
    private static void joinRequests(List<Line> lines) {
        for (int i = 0; i < lines.size(); i++) {
            Line first = lines.get(i);
            Matcher request = REQUEST.matcher(first.what);
            if (first.isMarked || !request.matches()) continue;
            int more = 0;
            for (; i + 1 < lines.size() && !lines.get(i + 1).isMarked && lines.get(i + 1).what.startsWith(request.group(1)); more++) {
                lines.remove(i + 1);
            }
            if (more > 0) lines.set(i, new Line(first.time, first.what + ", and then " + more + " more", false));
        }
    }

    /** Takes out the first lines that say such a thing, as long as there are too many. */
    private static void drop(List<Line> lines, String less) {
        for (int i = 0; i < lines.size() && lines.size() > MOST; ) {
            Line line = lines.get(i);
            if (!line.isMarked && line.what.matches(less)) lines.remove(i); else i++;
        }
    }

    /** In words; empty for what this is no place for. */
    private static String what(Seen run, Event e) {
        int servers = run.size();
        if (isDelayed(run, e)) return "delayed messages from " + e.from() + " begin to reach " + e.node();
        return switch (e.kind()) {
            case LOG -> Seen.onDisk(e) >= 0 ? "" : e.node() + " " + Seen.line(e);
            case CRASH -> e.node() + " crashes";
            case RESTART -> e.node() + " starts again";
            case CUT, HEAL -> links(run, e);
            case DELIVER -> e.node().index() == servers ? heardByClient(run, e) : e.from().index() == servers ? askedByClient(e) : "";
            default -> "";
        };
    }

    private static boolean isDelayed(Seen run, Event e) {
        if (e.kind() != Kind.DELIVER || e.from().index() >= run.size() || !run.trace().has(e.cause())) return false;
        return e.time() - run.trace().event(e.cause()).time() > DELAYED.toNanos();
    }

    /** Which servers cannot reach each other from this moment on. */
    private static String links(Seen run, Event e) {
        List<Fault.Cut> cuts = run.cuts().stream().filter(cut -> cut.at().toNanos() == e.time()).toList();
        if (cuts.isEmpty()) return "all links work again";
        boolean isSplit = cuts.stream().allMatch(cut -> !cut.oneWay() && cut.from().size() + cut.to().size() == run.size());
        if (!isSplit) {
            return "cut: " + String.join("; ", cuts.stream().map(cut -> names(run, cut.from())
                    + (cut.oneWay() ? " does not reach " : " cannot talk to ") + names(run, cut.to())).toList());
        }
        List<Integer> rest = new ArrayList<>(IntStream.range(0, run.size()).boxed().toList());
        cuts.forEach(cut -> rest.removeAll(cut.from()));
        var sides = new ArrayList<>(cuts.stream().map(cut -> names(run, cut.from())).toList());
        if (!rest.isEmpty()) sides.add(names(run, rest));
        return "cut: " + String.join(" / ", sides);
    }

    private static String names(Seen run, List<Integer> servers) {
        return String.join(" ", servers.stream().map(i -> run.trace().nodes().get(i).name()).toList());
    }

    private static String heardByClient(Seen run, Event e) {
        return switch (run.told(e)) {
            case NotLeader _ -> "";
            case Noted(int number, int index) -> "the client hears from " + e.from() + " that “" + Play.text(number)
                    + "” is at index " + index;
            case null, default -> "the client hears from " + e.from() + ": " + shortened(e);
        };
    }

    private static String askedByClient(Event e) {
        if (!e.type().equals(QUESTION)) return "";
        return "the client asks " + e.node() + " to note “" + e.message().text("text") + "”";
    }

    /** Under which the client asked for it; empty if this is something else. */
    private static String number(Event e) {
        return e.message().has("number") ? e.message().text("number") : "";
    }

    /** In a sentence, what servers say that do not stop. */
    static String storm(Seen run) {
        Map<String, Integer> types = new TreeMap<>();
        List<Event> sent = run.sent(Duration.ZERO);
        for (Event e : sent) types.merge(e.type(), 1, Integer::sum);
        if (types.isEmpty()) return "No server has sent another one anything: look for a timer that sets itself again at once.";
        List<String> most = types.keySet().stream().sorted(Comparator.comparing(types::get).reversed()).limit(2)
                .map(type -> String.format(Locale.ROOT, "%,d × %s", types.get(type), type)).toList();
        return "What the servers sent most: " + String.join(", ", most) + ".";
    }

    static String shortened(Event e) {
        return e.payload().length() <= LONGEST ? e.payload() : e.payload().substring(0, LONGEST) + "…";
    }

    /** What a server had just heard when it said this; empty if that was a timer of its own. */
    private static String heard(Trace trace, Event said) {
        for (int i = trace.position(said.seq()); i >= 0 && said.kind() == Kind.LOG; i--) {
            Event e = trace.events().get(i);
            if (!e.kind().runsHandler() || !said.node().equals(e.node())) continue;
            if (e.kind() != Kind.DELIVER) return "";
            if (e.type().equals(QUESTION)) return ", as soon as the client had asked";
            // A vote that came twice and was counted twice looks like two votes otherwise.
            boolean isCopy = trace.events().subList(0, i).stream().anyMatch(b -> b.kind() == Kind.DELIVER && b.cause() == e.cause());
            return ", after " + e.from() + " said " + shortened(e) + (isCopy ? ", which arrived twice" : "");
        }
        return "";
    }
}
