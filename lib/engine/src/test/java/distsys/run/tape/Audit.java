package distsys.run.tape;

import distsys.run.tape.MarkedSource.Mark;
import distsys.run.tape.Recording.Assigned;
import distsys.run.tape.Recording.Decided;
import distsys.run.tape.Recording.Handler;
import distsys.run.tape.Recording.Note;
import distsys.run.tape.Recording.Range;
import distsys.run.tape.Recording.Returned;
import distsys.run.tape.Recording.Tested;
import distsys.run.tape.Recording.Visit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Compares what a recording shows with what the twin of its source has logged. */
final class Audit {

    /** The twin passed a mark with this value. */
    record Fact(Mark mark, String value) {}

    final List<String> errors = new ArrayList<>();
    /** By topic: how often something happened, and how often it was shown. */
    final Map<String, Integer> happened = new TreeMap<>(), shown = new TreeMap<>();
    /** How many evaluations of conditions had to be shown. */
    int requiredConditions;

    private final String text;
    private final Omissions omissions;
    private final int[] lineAt;
    private final int firstMarkedLine;
    private final Set<Integer> runnable;
    /** For each condition of a statement or of {@code ?:}, the marks up to the next condition, which include its branches. */
    private final Map<Range, List<Mark>> branches = new HashMap<>();
    /** By line: a statement that has it to itself. */
    private final Map<Integer, Mark> soleStatements = new HashMap<>();
    /** By subject: the index of the fact that it was last matched with. Notes may be missing, but not repeated or out of order. */
    private final Map<Object, Integer> matched = new HashMap<>();
    /** By the index of a condition's fact: how it is shown. */
    private final Map<Integer, Decided> decisions = new HashMap<>();
    private List<Fact> facts;

    Audit(MarkedSource source, Recording.File file) {
        text = source.plain();
        omissions = new Omissions(source);
        lineAt = new int[text.length() + 1];
        lineAt[0] = 1;
        for (int i = 0; i < text.length(); i++) lineAt[i + 1] = lineAt[i] + (text.charAt(i) == '\n' ? 1 : 0);
        firstMarkedLine = lineAt[source.marks().getFirst().range().from()];
        runnable = Set.copyOf(file.runnable());
        for (Mark mark : source.marks()) {
            var following = new ArrayList<Mark>();
            for (Mark child : mark.children()) {
                if (child.kind() == '?') {
                    following = new ArrayList<>();
                    branches.put(bare(child.range()), following);
                }
                following.add(child);
            }
            int from = mark.range().from();
            boolean fillsLine = text.charAt(from - 1) == '\n' && text.indexOf('\n', from) == mark.range().to();
            if (fillsLine && (mark.kind() == 's' || mark.kind() == 'd')) soleStatements.put(lineAt[from], mark);
        }
    }

    void check(Handler handler, List<Fact> logged) {
        facts = logged;
        matched.clear();
        decisions.clear();
        var visited = new HashSet<Integer>();
        for (Visit visit : handler.visits()) {
            if (visit.line() < firstMarkedLine) continue;
            visited.add(visit.line());
            for (Note note : visit.notes()) {
                if (!isRight(note, visit.line())) complain(visit.line(), describe(note));
            }
        }
        var ran = new HashSet<Integer>();
        for (int i = 0; i < facts.size(); i++) {
            Fact fact = facts.get(i);
            Mark mark = fact.mark();
            int line = lineAt[mark.range().from()];
            if (soleStatements.get(line) == mark) ran.add(line);
            if (isBoolean(mark) && branches.containsKey(mark.range())) checkIsShown(fact, decisions.get(i));
            if (mark.kind() == '=' || mark.kind() == ':') count(happened, "assignments");
            if (mark.kind() == 'r') count(happened, "returns");
        }
        for (int line : visited) {
            if (soleStatements.containsKey(line) && !ran.contains(line)) complain(line, "has a visit but did not run");
        }
        for (int line : ran) {
            if (runnable.contains(line) && !visited.contains(line)) complain(line, "ran but has no visit");
        }
    }

    /** {@code decided} is null if the recording does not show this evaluation of a condition. */
    private void checkIsShown(Fact fact, Decided decided) {
        Range range = fact.mark().range();
        int line = lineAt[range.from()];
        String condition = text.substring(range.from(), range.to());
        boolean isRequired = !omissions.mayOmit(range);
        count(happened, "conditions");
        if (isRequired) requiredConditions++;
        if (decided == null) {
            if (isRequired) complain(line, "no result for " + condition);
            return;
        }
        if (fact.mark().kind() == 'c' && decided.values().isEmpty() && !omissions.mayOmitValues(fact.mark())) {
            complain(line, "no values for " + condition);
        }
        if (decided.skipped() == null && notTaken(range, decided.truth()) != null) complain(line, "no skipped branch for " + condition);
    }

    private boolean isRight(Note note, int line) {
        return switch (note) {
            case Tested tested -> matchTruth("operand", tested.text(), tested.truth()) >= 0;
            case Decided decided -> isRight(decided);
            case Assigned(_, String name, String value) when name.startsWith("bound") ->
                    facts.stream().anyMatch(fact -> fact.mark().name().equals("any") && fact.value().equals(value));
            case Assigned(_, String name, String value) when name.startsWith("item") -> value.equals("0") || value.equals("2");
            case Assigned(_, String name, String value) -> {
                Predicate<Fact> isSame = fact -> fact.mark().name().equals(name) && fact.value().equals(value);
                if (facts.stream().anyMatch(isSame.and(fact -> fact.mark().kind() == 'p'))) yield true;
                count(shown, "assignments");
                yield match(name, isSame.and(fact -> covers(fact.mark(), line))) >= 0;
            }
            case Returned(String value) -> {
                count(shown, "returns");
                // By line, because calls in a finally block return between this value's evaluation and its return.
                yield match(line, fact -> fact.mark().kind() == 'r' && fact.value().equals(value)
                        && (covers(fact.mark(), line) || covers(fact.mark(), line + 1))) >= 0;      // a lambda may wrap after its arrow
            }
            default -> true;
        };
    }

    private boolean isRight(Decided decided) {
        Range condition = bare(decided.text());
        int index = matchTruth("condition", condition, decided.truth());
        if (index < 0) return false;
        decisions.put(index, decided);
        if (decided.skipped() != null) {
            Range branch = notTaken(condition, decided.truth());
            if (branch == null || !contains(branch, decided.skipped())) return false;
        }
        return decided.values().isEmpty() || explains(decided, index);
    }

    /** Whether the values are those of the condition's last comparison, which has the condition's truth. */
    private boolean explains(Decided decided, int end) {
        int index = lastUpTo(end, mark -> mark.kind() == 'c' && contains(decided.text(), mark.range()));
        if (index < 0) return false;
        Fact comparison = facts.get(index);
        Mark left = comparison.mark().children().getFirst(), right = comparison.mark().children().getLast();
        String values = String.join(" ", facts.get(lastUpTo(index, mark -> mark == left)).value(),
                text.substring(left.range().to(), right.range().from()).strip(), facts.get(lastUpTo(index, mark -> mark == right)).value());
        if (text.charAt(right.range().from()) == '\'') values = values.replace('"', '\'');      // Canon writes a char as a string
        return decided.values().equals(comparison.value().equals("" + decided.truth()) ? values : "!(" + values + ")");
    }

    private int lastUpTo(int end, Predicate<Mark> wanted) {
        return IntStream.iterate(end, i -> i >= 0, i -> i - 1).filter(i -> wanted.test(facts.get(i).mark())).findFirst().orElse(-1);
    }

    private int matchTruth(String role, Range range, boolean truth) {
        Range bare = bare(range);
        return match(List.of(role, bare),
                fact -> isBoolean(fact.mark()) && fact.mark().range().equals(bare) && fact.value().equals("" + truth));
    }

    private int match(Object subject, Predicate<Fact> wanted) {
        for (int i = matched.getOrDefault(subject, -1) + 1; i < facts.size(); i++) {
            if (wanted.test(facts.get(i))) {
                matched.put(subject, i);
                return i;
            }
        }
        return -1;
    }

    private Range notTaken(Range condition, boolean truth) {
        return branches.getOrDefault(condition, List.of()).stream()
                .filter(mark -> mark.kind() == (truth ? '-' : '+')).map(Mark::range).findFirst().orElse(null);
    }

    /** Without the parentheses around all of it. */
    private Range bare(Range range) {
        int open = 0;
        for (int i = range.from(); i < range.to() - 1; i++) {
            if (text.charAt(i) == '(') open++;
            if (text.charAt(i) == ')') open--;
            if (open == 0) return range;
        }
        return open == 0 ? range : bare(new Range(range.from() + 1, range.to() - 1));
    }

    /** Line numbers do not separate a wrapped assignment from code that shares a line with it, which may then count as part of it. */
    private boolean covers(Mark mark, int line) {
        return spans(mark, line) || facts.stream().map(Fact::mark)
                .anyMatch(other -> !other.name().isEmpty() && spans(other, lineAt[mark.range().from()]) && spans(other, line));
    }

    private boolean spans(Mark mark, int line) {
        return lineAt[mark.range().from()] <= line && line <= lineAt[mark.range().to()];
    }

    private String describe(Note note) {
        return switch (note) {
            case Tested(Range range, _) -> note + " of " + text.substring(range.from(), range.to());
            case Decided(Range range, _, _, _) -> note + " of " + text.substring(range.from(), range.to());
            default -> note.toString();
        };
    }

    private void complain(int line, String what) {
        errors.add("line %d: %s, in%n%s%n".formatted(line, what, String.join("\n", text.lines().skip(line - 3).limit(5).toList())));
    }

    private static boolean isBoolean(Mark mark) {
        return mark.kind() == 't' || mark.kind() == 'c';
    }

    private static boolean contains(Range outer, Range inner) {
        return outer.from() <= inner.from() && inner.to() <= outer.to();
    }

    private static void count(Map<String, Integer> counts, String topic) {
        counts.merge(topic, 1, Integer::sum);
    }
}
