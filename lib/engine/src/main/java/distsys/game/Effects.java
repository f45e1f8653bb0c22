package distsys.game;

import distsys.run.explore.HandlerTable;
import distsys.run.explore.Label;
import distsys.trace.Canon;
import distsys.trace.Detail;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The part of the explorer's table that a game has used. A crash and its restart are one event: nobody can tell down from slow. */
public final class Effects {

    /**
     * What an event does to its node.
     *
     * @param event the move's text, such as {@code n0>n1 Vote(1)}
     * @param crash where the node crashes in the handler, such as {@code before sync}, or which unsynced writes survive; else empty
     * @param timer the message of the timer that fires, or null
     * @param costs the budgets from which it takes one
     * @param failure why its handler fails, or null; that matters only if the budgets allow the event
     */
    public record Effect(String event, String crash, Object timer, int next, List<Integer> sends, List<Integer> costs, List<Label> steps,
            String failure) {
        String text() {
            return crash.isEmpty() ? event : event + " ! " + crash;
        }
    }

    /** Field names, quotes and empty parentheses would only make the moves longer. */
    private static final Pattern CLUTTER = Pattern.compile("(?<=\\(|, )\\w+=(?![^{]*})|\"|\\(\\)|(?<=,) ");

    private static final String CRASH = "crash";

    private final HandlerTable<?> table;
    private final Rules rules;
    private final int crashes;
    private final SortedMap<Integer, List<Effect>> events = new TreeMap<>();
    private final SortedMap<Integer, SortedMap<Integer, List<Effect>>> arrivals = new TreeMap<>();
    private final List<String> names = new ArrayList<>();

    Effects(HandlerTable<?> table, Rules rules, int crashes) {
        this.crashes = crashes;
        this.table = table;
        this.rules = rules;
    }

    /** The timers and crashes that have been asked for in this state. */
    public List<Effect> knownEvents(int state) {
        return events.getOrDefault(state, List.of());
    }

    /** By message, the arrivals that have been asked for in this state. */
    public Map<Integer, List<Effect>> knownArrivals(int state) {
        return arrivals.getOrDefault(state, new TreeMap<>());
    }

    /** As in {@code n0>n1 Vote(1)}. No two messages have the same name. */
    public String nameOf(int message) {
        while (names.size() <= message) {
            Label label = table.fault(Label.Kind.LOSE, names.size());
            var name = new StringBuilder(move(label.from() + ">" + label.node(), brief(label.payload())));
            while (names.contains(name.toString())) name.append('\'');
            names.add(name.toString());
        }
        return names.get(message);
    }

    List<Effect> events(int state) {
        return events.computeIfAbsent(state, _ -> effectsOf(state, -1, table.events(state)));
    }

    /** The first is the one in which the receiver does not crash. */
    List<Effect> arrival(int state, int message) {
        return arrivals.computeIfAbsent(state, _ -> new TreeMap<>())
                .computeIfAbsent(message, _ -> effectsOf(state, message, table.arrival(state, message)));
    }

    private List<Effect> effectsOf(int state, int message, List<HandlerTable.Entry> entries) {
        var all = new ArrayList<Effect>();
        for (HandlerTable.Entry entry : entries) {
            if (!table.isUp(entry.next()) && !mayCrash(entry.label())) continue;
            // A handler may sync several times, or send the same message twice.
            Label label = entry.label();
            long repeats = all.stream().map(other -> other.steps().getFirst()).filter(other -> other.halt() < label.halt()
                    && other.payload().equals(label.payload()) && other.wrong().equals(label.wrong())).count();
            Effect effect = effectOf(state, message, entry, repeats == 0 ? "" : " (" + (repeats + 1) + ")");
            if (all.stream().anyMatch(other -> other.text().equals(effect.text()))) throw random(effect.event());
            all.add(effect);
        }
        return all;
    }

    private Effect effectOf(int state, int message, HandlerTable.Entry entry, String ordinal) {
        Label label = entry.label();
        Object timer = label.kind() != Label.Kind.FIRE ? null
                : table.timers(state).stream().filter(one -> label.payload().startsWith(Canon.text(one)))
                        .max(Comparator.comparingInt(one -> Canon.text(one).length())).orElseThrow();
        String event = message >= 0 ? nameOf(message) : move(label.node().toString(), timer == null ? CRASH : timerName(label));
        var costs = new ArrayList<Integer>();
        if (timer != null && rules.actions().stream().noneMatch(type -> type.isInstance(timer))) costs.add(Position.TIMEOUTS);
        if (table.isUp(entry.next())) {
            return new Effect(event, "", timer, entry.next(), entry.sends(), costs, List.of(label), entry.failure());
        }

        var restarts = new ArrayList<>(table.events(entry.next()));
        if (restarts.removeIf(one -> one.label().halt() != Label.WHOLE) && crashes > 1) {
            throw new IllegalArgumentException("The board cannot crash a node during its restart; use crashes(1) or crashesBetween().");
        }
        if (restarts.size() > 1) throw random("the restart of " + label.node());
        HandlerTable.Entry restart = restarts.getFirst();
        var sends = new ArrayList<>(entry.sends());
        sends.addAll(restart.sends());
        costs.add(Position.CRASHES);
        String crash = brief(label.kind() == Label.Kind.CRASH ? label.payload() : label.wrong());
        if (crash.equals(new Detail.BeforeSync().text()) && !table.disk(entry.next()).equals(table.disk(state))) crash = "between syncs";
        return new Effect(event, crash + ordinal, timer, restart.next(), sends, costs, List.of(label, restart.label()),
                restart.failure());
    }

    private boolean mayCrash(Label label) {
        return rules.crashing().isEmpty() || rules.crashing().contains(label.node().name());
    }

    private String timerName(Label label) {
        String name = brief(label.payload());
        return name.strip().equals(CRASH) && crashes > 0 && mayCrash(label) ? "timer " + CRASH : name;
    }

    /** A move is read without the spaces around it, and a message may be empty. */
    private static String move(String who, String what) {
        return (who + " " + what).strip();
    }

    /** A semicolon would end the move. */
    private static String brief(String text) {
        return CLUTTER.matcher(text).replaceAll("").replace(';', ',');
    }

    private static IllegalArgumentException random(String event) {
        return new IllegalArgumentException("The board has no control for random draws, but " + event + " has several outcomes.");
    }
}
