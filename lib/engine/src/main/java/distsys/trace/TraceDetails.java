package distsys.trace;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * What an engine knows about a run beyond its events: who the clients are, the class of each node, when each timer was due, why each
 * message was lost, and which were duplicates. Runs record these among the {@linkplain Trace#settings settings}, so they are no part
 * of the digest and every format carries them. Classes, timers and losses are left out with the nodes' fields. A trace may lack any of
 * them, and an entry that cannot be read counts as missing.
 *
 * <ul>
 *   <li>{@code client nodes} has their names: {@code Ann Bob}.
 *   <li>{@code node classes} has each class with its number of nodes, in the order of the nodes:
 *       {@code Raft=5 Script=1}.
 *   <li>{@code timers due} has, for each timer that never fired, the event that set it and its
 *       deadline in nanoseconds: {@code 12=250000000}.
 *   <li>{@code lost because} has, for each lost message, the event and one of {@code network},
 *       {@code partition}, {@code down} and {@code chosen}: {@code 40=down}.
 *   <li>{@code duplicates} has, for each duplicate that arrived, the event and which duplicate of
 *       its message it is: {@code 41=1}.
 * </ul>
 */
public final class TraceDetails {

    /** Why a message did not arrive. */
    public enum Loss {
        /** The network lost it at random. */
        NETWORK,
        /** A partition was in its way. */
        PARTITION,
        /** Its receiver was down. */
        DOWN,
        /** A fault, or the run that was being followed, picked out this message. */
        CHOSEN
    }

    private static final String CLASSES = "node classes", DUE = "timers due", LOSSES = "lost because", UNKNOWN = "?";
    private static final String CLIENTS = "client nodes", DUPLICATES = "duplicates";
    private static final Set<String> KEYS = Set.of(CLASSES, DUE, LOSSES, CLIENTS, DUPLICATES);

    private final List<String> classes = new ArrayList<>();
    private final Map<Long, Long> deadlines = new HashMap<>();
    private final Map<Long, Loss> losses = new HashMap<>();

    private TraceDetails(Trace trace) {
        read(trace, CLASSES, (name, count) -> {
            for (int i = Integer.parseInt(count); i > 0 && classes.size() < trace.nodes().size(); i--) classes.add(name);
        });
        for (Event e : trace.events()) if (e.kind() == Kind.FIRE) deadlines.put(e.cause(), e.time());
        read(trace, DUE, (seq, nanos) -> deadlines.put(Long.valueOf(seq), Long.valueOf(nanos)));
        read(trace, LOSSES, (seq, word) -> losses.put(Long.valueOf(seq), Loss.valueOf(word.toUpperCase(Locale.ROOT))));
    }

    /** The names of the nodes that act for users. */
    public static Set<String> clients(Trace trace) {
        String names = trace.settings().get(CLIENTS);
        if (names != null) return Arrays.stream(names.split(" ")).map(TraceText::plain).collect(Collectors.toSet());
        // The files of earlier releases say only which nodes ran a script.
        if (!trace.settings().getOrDefault(CLASSES, "").contains("Script=")) return Set.of();
        TraceDetails details = of(trace);
        return trace.nodes().stream().filter(node -> details.className(node).orElse("").equals("Script")).map(NodeId::name)
                .collect(Collectors.toSet());
    }

    /** By each event in which a duplicate arrived, which one of its message that was, from 1. */
    public static Map<Long, Integer> duplicates(Trace trace) {
        var duplicates = new HashMap<Long, Integer>();
        read(trace, DUPLICATES, (seq, nth) -> duplicates.put(Long.valueOf(seq), Integer.valueOf(nth)));
        return duplicates;
    }

    /** Reads the others, in time linear in the number of events. */
    public static TraceDetails of(Trace trace) {
        return new TraceDetails(trace);
    }

    private static void read(Trace trace, String key, BiConsumer<String, String> entry) {
        for (String pair : trace.settings().getOrDefault(key, "").split(" ")) {
            int equals = pair.indexOf('=');
            try {
                if (equals > 0) entry.accept(pair.substring(0, equals), pair.substring(equals + 1));
            } catch (IllegalArgumentException unreadable) {
                // A later release may know more reasons, and a picture is worth drawing without this entry.
            }
        }
    }

    /** The simple name of this node's class. */
    public Optional<String> className(NodeId node) {
        return node.index() < classes.size() ? Optional.of(classes.get(node.index())).filter(n -> !n.equals(UNKNOWN)) : Optional.empty();
    }

    /** When the timer that this event set was due, in nanoseconds since the run began, even if it never fired. */
    public OptionalLong deadline(Event set) {
        Long due = deadlines.get(set.seq());
        return due == null ? OptionalLong.empty() : OptionalLong.of(due);
    }

    /** Why the message of this {@link Kind#DROP} was lost. */
    public Optional<Loss> reason(Event drop) {
        return Optional.ofNullable(losses.get(drop.seq()));
    }

    /** Whether the setting with this name holds details, which are for programs: pictures and sentences leave them out. */
    public static boolean isDetail(String setting) {
        return KEYS.contains(setting);
    }

    /** These settings without the details, which grow with the run. */
    public static Map<String, String> without(Map<String, String> settings) {
        var rest = new LinkedHashMap<>(settings);
        rest.keySet().removeAll(KEYS);
        return rest;
    }

    /**
     * For an engine: the settings that hold these details.
     *
     * @param nodes     by index; null where there never was one
     * @param deadlines by the number of the event that set it, each timer that did not fire when it was due, in nanoseconds
     * @param losses    by the number of the event
     */
    public static Map<String, String> settings(List<? extends Node<?>> nodes, Map<Long, Long> deadlines, Map<Long, Loss> losses) {
        List<String> names = nodes.stream().map(node -> node == null ? UNKNOWN : Canon.name(node.getClass())).toList();
        var classes = new StringJoiner(" ");
        for (int first = 0, end = 0; first < names.size(); first = end) {
            while (end < names.size() && names.get(end).equals(names.get(first))) end++;
            classes.add(names.get(first) + "=" + (end - first));
        }
        var settings = new LinkedHashMap<String, String>();
        if (!nodes.isEmpty()) settings.put(CLASSES, classes.toString());
        settings.putAll(byEvent(DUE, deadlines));
        settings.putAll(byEvent(LOSSES, losses));
        return settings;
    }

    /** The same for {@link #clients}. */
    public static Map<String, String> ofClients(List<NodeId> clients) {
        return clients.isEmpty() ? Map.of() : Map.of(CLIENTS, clients.stream().map(TraceText::name).collect(Collectors.joining(" ")));
    }

    /** The same for {@link #duplicates}. */
    public static Map<String, String> ofDuplicates(Map<Long, Integer> duplicates) {
        return byEvent(DUPLICATES, duplicates);
    }

    private static Map<String, String> byEvent(String key, Map<Long, ?> values) {
        if (values.isEmpty()) return Map.of();
        var entries = new StringJoiner(" ");
        new TreeMap<>(values).forEach((seq, value) -> entries.add(seq + "=" + value.toString().toLowerCase(Locale.ROOT)));
        return Map.of(key, entries.toString());
    }
}
