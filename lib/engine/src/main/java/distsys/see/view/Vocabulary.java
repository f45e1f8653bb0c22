package distsys.see.view;

import distsys.model.NodeId;
import distsys.see.text.Spelling;
import distsys.see.text.Value;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import distsys.trace.TraceDetails;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The names that a description of this run may use. A misspelling is refused in one sentence. A message that is merely not sent in this
 * run is not, because a description must survive a change of the seed.
 */
public final class Vocabulary {

    /** How many values of a field, or messages of a type, are looked at; and how many names a refusal lists. */
    private static final int SAMPLES = 24, LISTED = 30;

    private final Map<String, List<Map<String, String>>> writes = new LinkedHashMap<>();
    private final Map<String, List<String>> payloads = new LinkedHashMap<>();
    private final Set<String> nodes = new LinkedHashSet<>();
    private final Set<String> declared;

    /**
     * Reads the names, in time linear in the number of events.
     *
     * @param declared the names of the classes that the nodes declare, whether or not any such message was sent
     */
    public Vocabulary(Trace trace, Set<String> declared) {
        this.declared = declared;
        TraceDetails details = TraceDetails.of(trace);
        for (NodeId node : trace.nodes()) details.className(node).ifPresent(nodes::add);
        for (NodeId node : trace.nodes()) nodes.add(node.name());
        for (Map<String, String> changed : trace.changes().values()) {
            for (String field : changed.keySet()) writes.computeIfAbsent(field, _ -> new ArrayList<>()).add(changed);
        }
        for (Event e : trace.events()) {
            if (e.kind() == Kind.SEND || e.kind() == Kind.SET) payloads.computeIfAbsent(e.type(), _ -> new ArrayList<>()).add(e.payload());
        }
    }

    /** Evenly spaced elements, the first and the last among them. */
    static <T> List<T> sample(List<T> all) {
        if (all.size() <= SAMPLES) return all;
        return IntStream.range(0, SAMPLES).mapToObj(i -> all.get((int) ((long) i * (all.size() - 1) / (SAMPLES - 1)))).toList();
    }

    /** Returns this template about a node, unless it names a field that no node has, or a part that none of the field's values has. */
    public Template fields(Template template) {
        for (Template.Path path : template.paths()) {
            if (writes.containsKey(path.field())) {
                follow(values(path.field()), path.names().subList(1, path.names().size()), Template.spelled(path.field()));
                continue;
            }
            String field = Template.spelled(path.field());
            List<String> known = writes.keySet().stream().map(Template::spelled).toList();
            if (Template.isOnDisk(path.field()) && !isMisspelledKey(field, known)) continue;
            if (known.isEmpty()) throw new IllegalArgumentException("this run has no fields, so it has no \"" + field + "\"");
            throw refusal("no node has a field", field, known);
        }
        return template;
    }

    /** A key is on the disk only once it has been written, and short or numbered keys resemble each other. */
    private static boolean isMisspelledKey(String field, List<String> known) {
        String near = Spelling.nearest(field, known);
        return near != null && field.length() > "disk.abc".length() && !near.replaceAll("\\d", "").equals(field.replaceAll("\\d", ""));
    }

    private List<Value> values(String field) {
        return sample(writes.getOrDefault(field, List.of())).stream().map(changed -> Memory.value(changed.get(field))).toList();
    }

    /** Returns this strip, unless its field holds no list, or its entries lack a part that it names. */
    public Description.LogStrip log(Description.LogStrip strip) {
        Template.Path path = fields(strip.list()).paths().getFirst();
        String name = Template.spelled(path.field());
        List<Value> logs = values(path.field()).stream().map(value -> path.in(_ -> value)).filter(v -> !Shorthand.isEmpty(v)).toList();
        if (!logs.isEmpty() && logs.stream().allMatch(log -> CardPlan.listIn(log) == null)) {
            throw new IllegalArgumentException("\"" + name + "\" is not a list, so it cannot be drawn as a log; use row(…) for it");
        }
        List<Value> entries = logs.stream().map(CardPlan::listIn).filter(list -> !Shorthand.isEmpty(list))
                .flatMap(list -> sample(list.parts()).stream()).map(Value.Part::value).toList();
        if (strip.cell() != null) for (Template.Path part : strip.cell().paths()) follow(entries, part.names(), "an entry of " + name);
        return strip;
    }

    /** Returns this pattern, unless its type or a field in it looks like a misspelling. */
    public MessagePattern messages(MessagePattern pattern) {
        if (!payloads.containsKey(pattern.type()) && !declared.contains(pattern.type())) {
            var known = new LinkedHashSet<>(payloads.keySet());
            known.addAll(declared);
            if (Spelling.nearest(pattern.type(), known) != null) throw refusal("there is no message or timer", pattern.type(), known);
        }
        List<String> sent = sample(payloads.getOrDefault(pattern.type(), List.of()));
        for (String condition : pattern.conditions()) {
            String field = condition.substring(0, Math.max(0, condition.indexOf('=')));
            if (field.isEmpty() || sent.stream().anyMatch(payload -> payload.contains(field + "="))) continue;
            follow(sent.stream().map(Value::of).toList(), List.of(field), pattern.type());
        }
        return pattern;
    }

    /** Returns this rule, unless it names a field that such messages lack. */
    public Description.Rule rule(Description.Rule rule) {
        String type = messages(rule.pattern()).type();
        List<Value> sent = sample(payloads.getOrDefault(type, List.of())).stream().map(Value::of).toList();
        for (Template.Path path : rule.words().paths()) follow(sent, path.names(), type);
        return rule;
    }

    /** A function that puts these messages into the template's words and leaves others unchanged. It is checked like a {@link #rule}. */
    public UnaryOperator<String> label(String messages, String template) {
        List<Description.Rule> rules = List.of(rule(new Description.Rule(MessagePattern.of(messages), Template.of(template))));
        return payload -> {
            String words = Playback.words(rules, payload);
            return words.isEmpty() ? payload : Shorthand.cut(words);
        };
    }

    /** The nodes or classes in this text, which are separated by spaces or commas. */
    public List<String> nodes(String names) {
        List<String> all = nodes.contains(names) ? List.of(names) : List.of(names.strip().split("[\\s,]+"));
        for (String name : all) if (!nodes.contains(name)) throw refusal("there is no node or class", name, nodes);
        return all;
    }

    /**
     * Only records say which parts there can be; a map may get the key later. Inside a field, the record may be another case of a sealed
     * interface, so there only a near miss is refused.
     */
    private static void follow(List<Value> start, List<String> names, String owner) {
        List<Value> values = start;
        for (String name : names) {
            List<Value> next = values.stream().map(value -> Template.step(value, name)).filter(value -> value != null).toList();
            List<String> parts = values.stream().filter(value -> !value.name().isEmpty()).flatMap(value -> value.parts().stream())
                    .map(Value.Part::name).distinct().toList();
            if (next.isEmpty() && !parts.isEmpty() && (values == start || Spelling.nearest(name, parts) != null)) {
                throw refusal(owner + " has no field", name, parts);
            }
            values = next;
        }
    }

    private static IllegalArgumentException refusal(String problem, String name, Collection<String> known) {
        String near = Spelling.nearest(name, known), some = String.join(", ", known.stream().limit(LISTED).toList());
        return new IllegalArgumentException(problem + " \"" + name + "\"; "
                + (near != null ? "did you mean \"" + near + "\"?" : "choose from " + some + (known.size() > LISTED ? ", …" : "")));
    }
}
