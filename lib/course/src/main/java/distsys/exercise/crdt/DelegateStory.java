package distsys.exercise.crdt;

import distsys.algo.swim.Memberlist;
import distsys.judge.grade.Violation;
import distsys.see.text.Value;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the failure stories of an application on {@link Memberlist} about the application, although most of a run is probes. */
public final class DelegateStory {

    private static final Set<String> INTERNAL = Stream.of(Memberlist.class, Memberlist.class.getSuperclass())
            .flatMap(type -> Stream.of(type.getDeclaredFields()))
            .filter(field -> Modifier.isPrivate(field.getModifiers()) && !Modifier.isTransient(field.getModifiers()))
            .map(Field::getName).collect(Collectors.toUnmodifiableSet());
    /** Enough to show news going back and forth, and for the story to guess no other steps. */
    private static final int ECHOES = 5;

    private DelegateStory() {}

    /** The same run without the library's private fields and member lists, which a learner can neither read nor change. */
    public static Trace withoutInternals(Trace trace) {
        var changes = new TreeMap<Long, Map<String, String>>();
        trace.changes().forEach((event, fields) -> {
            var kept = new LinkedHashMap<String, String>();
            for (String name : fields.keySet()) if (!INTERNAL.contains(name)) kept.put(name, fields.get(name));
            if (!kept.isEmpty()) changes.put(event, kept);
        });
        List<Event> events = trace.events().stream().map(DelegateStory::withoutMembers).toList();
        var settings = new LinkedHashMap<>(trace.settings());
        settings.put("abridged", "Exchange");                       // or the debugger takes its replay for a different run
        return new Trace(settings, trace.nodes(), events, changes, trace.clocks(), trace.digest(), trace.total());
    }

    private static Event withoutMembers(Event e) {
        if (!e.payload().startsWith("Exchange(members=") || !e.message().has("application") || !e.message().has("join")) return e;
        String payload = carriesState(e)
                ? "Exchange(application=" + Value.of(e.payload()).parts().get(1).value().text() + ", join=" + e.message().text("join") + ")"
                : "Exchange";
        return e.withPayload(payload);
    }

    /** Whether this is a push-pull for which {@code localState} returned something. */
    static boolean carriesState(Event e) {
        return e.type().equals("Exchange") && e.message().has("application") && !e.message().text("application").equals("null");
    }

    /** Ends the story at a needless message, after the last {@code relevant} ones that its sender sent or received. */
    public static Violation chatter(Violation wrong, Trace trace, Event needless, Predicate<Event> relevant) {
        Violation told = wrong.upTo(withoutInternals(trace), needless);
        List<Event> latest = told.trace().events().reversed().stream()
                .filter(e -> (e.kind() == Kind.SEND || e.kind() == Kind.DELIVER) && e.node().equals(needless.node()))
                .filter(relevant).limit(ECHOES).toList();
        for (Event e : latest) told = told.because(e, "");
        if (!needless.message().has("news") || !relevant.test(needless)) return told;
        return told.because(needless, "The library repeats a rumour only a few times, unless spread is called again.");
    }
}
