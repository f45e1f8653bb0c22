package distsys.see.view;

import distsys.model.NodeId;
import distsys.see.canvas.Palette;
import distsys.see.text.Fields;
import distsys.see.text.Log;
import distsys.see.text.Value;
import distsys.see.text.Words;
import distsys.see.view.Description.LogStrip;
import distsys.see.view.Description.Row;
import distsys.trace.Event;
import distsys.trace.FieldReader;
import distsys.trace.Kind;
import distsys.trace.Rope;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the cards of one class of nodes show: what the author has described, and a guess for the rest. An enum or a flag is the colour, a
 * term or ballot the badge, a growing list the log, and short fields that change are the table.
 */
final class CardPlan {

    /** A strip never has room for more entries. */
    static final int MOST_CELLS = 8;
    private static final int MOST_ROWS = 4, MOST_ROWS_WITH_COMPONENTS = 6, MOST_STATES = 6, SHORT = 18;
    private static final Pattern WORD = Pattern.compile("\\p{L}[\\p{L}\\p{N}_]*"), CONSTANT = Pattern.compile("[A-Z][A-Z_]{2,}");

    /** The writes of one field at the nodes of a class. */
    private static final class History {
        final List<Map<String, String>> writes = new ArrayList<>();
        final Map<NodeId, Rope> latest = new HashMap<>();
        /** A list that loses its head is a queue, not a log. */
        boolean changes, losesHead;
        List<Value> samples;
    }

    private final Map<String, History> fields = new LinkedHashMap<>();
    private final Set<String> used = new HashSet<>(Set.of("doing"));
    private Template colour, badge;
    /** The field whose value gives the colour if the author has not said; null if there is none. */
    private String state;
    private LogStrip log;
    private List<Row> rows;
    /** An author's label says what a value means; a guessed row needs the names of a record's fields for that. */
    private boolean hasGuessedRows;

    private CardPlan() {}

    /** The plan of each node. Takes time linear in the number of events. */
    static Map<NodeId, CardPlan> of(Trace trace, Members members, Description.Cards described) {
        var byKind = new LinkedHashMap<String, CardPlan>();
        var plans = new HashMap<NodeId, CardPlan>();
        for (NodeId node : members.all) plans.put(node, byKind.computeIfAbsent(members.kind(node), _ -> new CardPlan()));
        for (Event e : trace.events()) {
            Map<String, String> changed = trace.changes().get(e.seq());
            if (changed == null || !plans.containsKey(e.node())) continue;
            for (String field : changed.keySet()) {
                History history = plans.get(e.node()).fields.computeIfAbsent(field, _ -> new History());
                history.writes.add(changed);
                if (!history.losesHead) {
                    Rope now = FieldReader.rope(changed, field), before = history.latest.put(e.node(), now);
                    history.losesHead = before != null && isTail(now, before);
                }
                history.changes |= e.kind() == Kind.DELIVER || e.kind() == Kind.FIRE;
            }
        }
        Set<String> names = new HashSet<>(trace.nodes().stream().map(NodeId::name).toList());
        for (CardPlan plan : byKind.values()) plan.complete(described, names);
        return plans;
    }

    private void complete(Description.Cards described, Set<String> nodes) {
        colour = described.colour();
        badge = described.badge();
        log = described.log();
        Stream.of(colour, badge, log == null ? null : log.list()).filter(template -> template != null)
                .flatMap(template -> template.paths().stream()).forEach(path -> used.add(path.field()));
        if (colour == null) state = use(guessState(nodes));
        if (badge == null) badge = guessBadge();
        if (described.rows() != null) described.rows().forEach(row -> row.value().paths().forEach(path -> used.add(path.field())));
        if (log == null) log = guessLog();
        if (log != null && log.committed() == null) {
            String commit = Fields.among(fields.keySet(), Fields.COMMIT);
            boolean counts = commit != null && samples(commit).stream().allMatch(value -> value.number() >= 0);
            if (counts) log = new LogStrip(log.list(), log.cell(), Template.exactly("", use(commit)));
        }
        hasGuessedRows = described.rows() == null;
        rows = hasGuessedRows ? guessRows()
                : described.rows().stream().filter(row -> row.value().paths().stream().anyMatch(p -> fields.containsKey(p.field())))
                .toList();
    }

    private String use(String field) {
        used.add(field);
        return field;
    }

    private List<Value> samples(String field) {
        History history = fields.get(field);
        if (history.samples == null) {
            history.samples = Vocabulary.sample(history.writes).stream().map(w -> Memory.value(w.get(field))).toList();
        }
        return history.samples;
    }

    private Stream<String> changing() {
        return fields.keySet().stream().filter(field -> fields.get(field).changes && !used.contains(field));
    }

    private String guessState(Set<String> nodes) {
        List<String> named = changing().filter(field -> {
            List<String> kinds = samples(field).stream().map(v -> Fields.kind(v.text())).distinct().toList();
            return kinds.size() <= MOST_STATES && (kinds.size() > (kinds.contains("null") && !isFlag(field) ? 2 : 1)
                    || kinds.stream().anyMatch(CONSTANT.asMatchPredicate()))
                    && kinds.stream().allMatch(kind -> WORD.matcher(kind).matches() && !nodes.contains(kind));
        }).toList();
        String usual = Fields.among(new LinkedHashSet<>(named), Fields.PARTS);
        return usual != null ? usual : named.stream().min(Comparator.comparing(this::isFlag)).orElse(null);
    }

    private boolean isFlag(String field) {
        return samples(field).stream().anyMatch(value -> value.text().equals("true") || value.text().equals("false"));
    }

    private Template guessBadge() {
        String term = Fields.among(new LinkedHashSet<>(changing().toList()), Fields.TERM);
        if (term == null || samples(term).stream().anyMatch(value -> value.number() < 0)) return null;
        return Template.exactly(term.replaceFirst("(?i)^current_?", "").toLowerCase(Locale.ROOT) + " ", use(term));
    }

    private LogStrip guessLog() {
        List<String> lists = changing().filter(this::grows).toList();
        String field = Fields.among(new LinkedHashSet<>(changing().toList()), Fields.LOG);
        if (field == null || samples(field).stream().anyMatch(value -> listIn(value) == null)) {
            field = lists.isEmpty() ? null : lists.getFirst();
        }
        return field == null ? null : new LogStrip(Template.exactly("", use(field)), null, null);
    }

    /** Whether one list is what remains of the other after its first entries have been taken. */
    private static boolean isTail(Rope now, Rope before) {
        int taken = before.length() - now.length(), rest = now.length() - 1;
        return rest > 1 && taken > 0 && now.charAt(0) == '[' && before.charAt(taken) == ' '
                && now.common(1, before, taken + 1) == rest && now.common(0, before, 0) < rest;
    }

    /** Whether it is a list that starts empty and gets entries that are short enough for a cell. */
    private boolean grows(String field) {
        List<Value> values = samples(field);
        return values.stream().allMatch(Value::isList) && values.getFirst().parts().isEmpty() && values.getLast().parts().size() > 1
                && !fields.get(field).losesHead
                && values.getLast().parts().stream().limit(MOST_CELLS).allMatch(part -> cell(part.value(), null).length() <= 5);
    }

    private List<Row> guessRows() {
        Comparator<String> better = Comparator.comparing(this::isLong).thenComparing(Template::isOnDisk);
        var chosen = new ArrayList<>(changing().filter(field -> !isCopy(field)).sorted(better).limit(MOST_ROWS).toList());
        // What a node is given at the start, such as the value that it proposes, explains much of what it does.
        fields.keySet().stream().filter(field -> !fields.get(field).changes && !used.contains(field) && !isLong(field))
                .filter(field -> samples(field).stream().map(Value::text).distinct().count() > 1)
                .limit(Math.max(0, Math.min(1, MOST_ROWS - chosen.size()))).forEach(chosen::add);
        var guessed = new ArrayList<Row>();
        int spare = MOST_ROWS_WITH_COMPONENTS - chosen.size();
        for (String field : fields.keySet().stream().filter(chosen::contains).toList()) {
            List<String> names = components(field);
            if (names.size() < 2 || names.size() - 1 > spare) {
                guessed.add(new Row(Template.spelled(field), Template.exactly("", field)));
            } else {
                spare -= names.size() - 1;
                names.forEach(name -> guessed.add(new Row(Template.spelled(field) + "." + name, Template.component(field, name))));
            }
        }
        return guessed;
    }

    /** The names of the components, if the field only ever holds records of one class; otherwise none. */
    private List<String> components(String field) {
        Value one = samples(field).stream().filter(value -> !value.name().isEmpty()).findFirst().orElse(null);
        if (one == null || one.parts().stream().anyMatch(part -> part.name().isEmpty())) return List.of();
        String opening = one.name() + "(";
        boolean isUniform = fields.get(field).writes.stream()
                .map(write -> FieldReader.rope(write, field).substring(0, opening.length() + 4))
                .allMatch(text -> text.equals("null") || text.startsWith(opening));
        return isUniform ? one.parts().stream().map(Value.Part::name).toList() : List.of();
    }

    private boolean isLong(String field) {
        return samples(field).stream().anyMatch(value -> Shorthand.of(value).length() > SHORT);
    }

    /** Whether it is the durable copy of a field. */
    private boolean isCopy(String field) {
        return Template.isOnDisk(field) && fields.containsKey(Template.spelled(field).substring("disk.".length()));
    }

    /** The value if it is a list, else the first list among its parts; null if there is none. */
    static Value listIn(Value value) {
        return value.isList() ? value : value.parts().stream().map(Value.Part::value).filter(Value::isList).findFirst().orElse(null);
    }

    /** The field behind each part of a card; an empty string where there is none. */
    record Origins(String word, String badge, String log, List<String> rows) {}

    Origins origins() {
        return new Origins(state != null ? state : origin(colour), origin(badge), origin(log == null ? null : log.list()),
                rows.stream().map(row -> origin(row.value())).toList());
    }

    private String origin(Template template) {
        return template == null ? ""
                : template.paths().stream().map(Template.Path::field).filter(fields::containsKey).findFirst().orElse("");
    }

    /** Whether its log tells committed entries from others. */
    boolean knowsCommits() {
        return log != null && log.committed() != null;
    }

    /** What a node with these fields shows. */
    Face face(Memory memory, Face.Status status) {
        var lines = new ArrayList<Face.Line>();
        for (Row row : rows) {
            boolean isUnsynced = row.value().paths().stream().anyMatch(path -> memory.isUnsynced(path.field()));
            String value = row.value().fill(memory::get);
            lines.add(new Face.Line(row.label(), value, value.length() > 6 ? Shorthand.count(row.value().value(memory::get))
                    : "", isUnsynced, hasGuessedRows ? Shorthand.named(row.value().value(memory::get)) : value));
        }
        String beside = badge == null ? "" : badge.fill(memory::get);
        return new Face(status, word(memory), beside, lines, entries(memory));
    }

    /** The field's name if this word is data that the node holds, such as {@code tea}; empty if it says what the node is. */
    String holder(Memory memory, String word) {
        Value value = colour != null ? colour.value(memory::get) : state == null ? null : memory.get(state);
        if (word.isEmpty() || Palette.isLeader(word) || !Shorthand.of(value).equalsIgnoreCase(word)) return "";
        String field = colourField();
        return Fields.among(Set.of(field), Fields.PARTS) == null ? field : "";
    }

    private String colourField() {
        return Template.spelled(colour != null ? colour.paths().getFirst().names().getLast() : state).replace("disk.", "");
    }

    private String word(Memory memory) {
        Value value = colour != null ? colour.value(memory::get) : state == null ? null : memory.get(state);
        if (Shorthand.isEmpty(value)) return colour == null ? "" : colour.fill(memory::get);
        String field = colourField();
        String kind = colour == null ? Fields.kind(value.text()) : colour.fill(memory::get);
        if (kind.equals("true") || kind.equals("false")) {
            // A flag that can be null has three values, and "not finished" would be the wrong word for false.
            boolean isOutcome = colour == null && samples(state).stream().anyMatch(Shorthand::isEmpty);
            return isOutcome ? Words.flag(field, true) + " = " + kind : Words.flag(field, kind.equals("true"));
        }
        if (CONSTANT.matcher(kind).matches()) return kind.toLowerCase(Locale.ROOT).replace('_', ' ');
        return Shorthand.cut(value.number() >= 0 && kind.equals(value.text()) ? field + " " + kind : kind);
    }

    private Face.Entries entries(Memory memory) {
        Value whole = log == null ? null : log.list().value(memory::get), list = whole == null ? null : listIn(whole);
        if (list == null) return null;
        long before = 0;
        if (list != whole) {
            for (Value.Part part : whole.parts()) {
                if (Log.isPrefix(part.name())) before = Math.max(before, Log.prefix(part.value()));
            }
        }
        List<Value.Part> parts = list.parts();
        // Learners put an entry of term 0 in front, so that indexes begin with 1.
        if (before == 0 && !parts.isEmpty() && Log.entry(parts.getFirst().value()).term() == 0 && startsWithEntry(memory)) {
            parts = parts.subList(1, parts.size());
        }
        Value commit = log.committed() == null ? null : log.committed().value(memory::get);
        var cells = new ArrayList<Face.Cell>();
        for (int i = Math.max(0, parts.size() - MOST_CELLS); i < parts.size(); i++) {
            Value entry = parts.get(i).value();
            boolean isCommitted = log.committed() == null || commit != null && before + i < commit.number();
            cells.add(new Face.Cell(cell(entry, log.cell()), Log.entry(entry).term(), isCommitted));
        }
        return new Face.Entries(before + parts.size(), cells);
    }

    private boolean startsWithEntry(Memory memory) {
        Value whole = log.list().value(memory::initial), list = whole == null ? null : listIn(whole);
        return list != null && !list.parts().isEmpty();
    }

    private static String cell(Value entry, Template template) {
        if (template != null) return template.fill(name -> Template.step(entry, name));
        Log.Entry read = Log.entry(entry);
        return read.term() < 0 ? Shorthand.of(entry) : Shorthand.of(Value.of(read.words()));
    }
}
