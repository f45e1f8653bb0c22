package distsys.incident;

import distsys.outage.Briefing;
import distsys.outage.Monitor.Line;
import distsys.outage.Monitor.Span;
import distsys.outage.Shift;
import distsys.outage.Site;
import distsys.outage.Timetable;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What the operator can see at the end of a shift so far.
 *
 * @param site has been run up to that moment
 */
record Evidence(Briefing briefing, Shift shift, Site<?> site) {

    private static final int MOST_LINES = 40, MOST_TRACES = 10;

    /** A traced request, with its spans in the order in which they began. */
    record Request(String name, boolean failed, List<Span> spans) {
        String text() {
            return trace(spans, failed);
        }
    }

    List<Graph> graphs() {
        return briefing.panels().entrySet().stream().map(panel -> new Graph(panel.getValue().title(),
                site.records().series(panel.getKey(), panel.getValue().fold(), shift.now()), shift)).toList();
    }

    List<String> changes() {
        return site.changes().stream().filter(change -> change.second() <= shift.now())
                .map(change -> when(change.second()) + "  " + change.text()).toList();
    }

    static String when(int second) {
        if (second >= 0) return Timetable.clock(second);
        int minutes = Math.max(1, -second / 60), hours = minutes / 60;
        return (hours >= 48 ? Plural.of(hours / 24, "day") : hours >= 1 ? Plural.of(hours, "hour") : Plural.of(minutes, "minute")) + " ago";
    }

    /** The whole log, oldest first. Each text begins with INFO, WARN or ERROR. */
    List<Line> lines() {
        return site.log();
    }

    /** Why the action at this step, counted from 0, was not carried out; empty if it was. */
    String actionFailure(int step) {
        return site.tally().actions().failure(step);
    }

    /** The lines that match, oldest first. Of too many, the first and the last are shown. */
    List<String> logs(String query) {
        List<String> all = lines().stream()
                .map(line -> stamp(line.millis()) + " " + line.node() + " " + line.text()).filter(matcher(query)::fits).toList();
        return abridged(all, MOST_LINES, "lines");
    }

    /** The same for traced requests, each with a line per span. If any of them failed, so did one of those shown. */
    List<String> traces(String query) {
        Query words = matcher(query);
        List<Request> found = requests().stream().filter(request -> words.fits(request.text())).toList();
        var shown = new ArrayList<>(abridged(found.stream().map(Request::text).toList(), MOST_TRACES, "traces"));
        List<String> failed = found.stream().filter(Request::failed).map(Request::text).toList();
        if (!failed.isEmpty() && failed.stream().noneMatch(shown::contains)) shown.set(MOST_TRACES / 2 + 1, failed.getLast());
        return shown;
    }

    /** All traced requests, oldest first. */
    List<Request> requests() {
        Map<String, List<Span>> requests = new LinkedHashMap<>();
        site.records().spans().stream().sorted(Comparator.comparingLong(Span::began).thenComparingLong(span -> -span.ended()))
                .forEach(span -> requests.computeIfAbsent(span.request(), _ -> new ArrayList<>()).add(span));
        return requests.values().stream()
                .map(spans -> new Request(spans.getFirst().request(), spans.stream().anyMatch(Span::failed), spans)).toList();
    }

    private static String trace(List<Span> spans, boolean failed) {
        long began = spans.getFirst().began();
        var out = new StringBuilder(stamp(began)).append(' ').append(spans.getFirst().request()).append(failed ? " FAILED" : "");
        for (Span span : spans) {
            out.append("\n    ").append(span.began() - began).append('–').append(span.ended() - began).append(" ms  ").append(span.node())
                    .append(": ").append(span.text());
        }
        return out.toString();
    }

    static String stamp(long millis) {
        return Timetable.clock(millis / 1_000) + "." + String.valueOf(1_000 + millis % 1_000).substring(1);
    }

    private static List<String> abridged(List<String> all, int most, String things) {
        if (all.isEmpty()) return List.of("No " + things + " match.");
        if (all.size() <= most) return all;
        var some = new ArrayList<>(all.subList(0, most / 2));
        some.add("… " + Plural.number(all.size() - most) + " more; search to see them, for example for a node, or for 0:2 …");
        some.addAll(all.subList(all.size() - most / 2, all.size()));
        return some;
    }

    private static Query matcher(String query) {
        return new Query(Arrays.stream(String.valueOf(query).toLowerCase(Locale.ROOT).split("\\s+")).filter(w -> !w.isEmpty()).toList());
    }

    /** All words must occur, in any case, except those that begin with a minus sign, which must not. */
    private record Query(List<String> words) {
        boolean fits(String text) {
            String plain = text.toLowerCase(Locale.ROOT);
            return words.stream().allMatch(word -> word.length() > 1 && word.startsWith("-") ? !plain.contains(word.substring(1))
                    : plain.contains(word));
        }
    }
}
