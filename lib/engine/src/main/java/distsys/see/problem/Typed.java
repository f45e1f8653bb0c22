package distsys.see.problem;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/**
 * A question that is answered with a short text. Case, spaces, brackets and separators don't matter.
 *
 * <p>A wrong answer gets the reason of the {@linkplain #mistake mistake} that it equals, or else that of its first wrong
 * {@linkplain #positions position} or {@linkplain #member member}, or else the hint.
 */
public final class Typed extends Part {

    private enum Form { NUMBER, SEQUENCE, SET }

    /** What the page can tell apart: an integer, a word, or a word with a number, such as S1. */
    private static final Pattern VALUE = Pattern.compile("-?\\d+|[A-Za-z]+\\d*");

    private final Form form;
    private final List<String> answer;
    private final Map<List<String>, String> mistakes = new LinkedHashMap<>();
    private final Map<String, String> reasons = new LinkedHashMap<>();
    private List<String> words = List.of(), labels = List.of();
    private String hint, explanation;
    private boolean defeatsMistakes = true;

    private Typed(String question, Form form, Collection<?> answer) {
        super(question);
        this.form = form;
        this.answer = values(answer);
    }

    /** One integer. Name its unit in the question; a learner may type it too. */
    public static Typed number(String question, long answer) {
        return new Typed(question, Form.NUMBER, List.of(answer));
    }

    /** Values whose order matters, such as a vector or a log. Each is an integer, a word, or a word with a number, such as S1. */
    public static Typed sequence(String question, List<?> answer) {
        return new Typed(question, Form.SEQUENCE, answer);
    }

    /** Such values in any order. The empty set is typed as "none". */
    public static Typed set(String question, Collection<?> answer) {
        return new Typed(question, Form.SET, answer);
    }

    /**
     * Required.
     *
     * @param hint        the first step for this instance, without the result
     * @param explanation all steps, with the result
     */
    public Typed explained(String hint, String explanation) {
        this.hint = hint;
        this.explanation = explanation;
        return this;
    }

    /** What a misconception gives for this instance, and what is wrong with it. Of two that give the same, the first is kept. */
    public Typed mistake(Collection<?> given, String reason) {
        if (values(given).equals(answer)) defeatsMistakes = false;
        else mistakes.putIfAbsent(values(given), reason);
        return this;
    }

    /** The same for a number. */
    public Typed mistake(long given, String reason) {
        return mistake(List.of(given), reason);
    }

    /** For a sequence: what to say if the value at this position, counted from 0, is the first wrong one. */
    public Typed positions(IntFunction<String> reason) {
        for (int at = 0; at < answer.size(); at++) reasons.put(String.valueOf(at), reason.apply(at));
        return this;
    }

    /** For a set: why this value does or does not belong to it. */
    public Typed member(Object value, String reason) {
        reasons.put(String.valueOf(value).toLowerCase(Locale.ROOT), reason);
        return this;
    }

    /** All words that an answer may have. One that the problem does not know is taken for a typo, and the answer is not marked. */
    public Typed words(Collection<?> all) {
        words = values(all);
        return this;
    }

    /** For a sequence: the names of its positions, so that "B: 4, A: 3" can be read too. */
    public Typed labels(List<?> names) {
        labels = values(names);
        return this;
    }

    /** Whether every misconception gives a wrong answer here. If not, the instance is usually too easy to keep. */
    public boolean defeatsMistakes() {
        return defeatsMistakes;
    }

    @Override public List<String> answer() {
        return answer;
    }

    @Override String answerText() {
        return answer.isEmpty() ? "none" : String.join(", ", answer);
    }

    @Override String explanation() {
        if (explanation == null) throw new IllegalStateException("\"" + question() + "\" needs explained(hint, explanation).");
        return explanation;
    }

    @Override List<String> offered() {
        return List.of();
    }

    @Override String instruction() {
        return form == Form.SET ? "List them in any order, or write “none”." : "";
    }

    @Override public String partialCredit() {
        return form != Form.SET ? "" : "If a part says “List them in any order”, and the right list has three or more items, you earn "
                + "half if changing, adding or removing one item makes yours right.";
    }

    @Override void describe(ObjectNode part) {
        part.put("form", form.name().toLowerCase(Locale.ROOT)).put("hint", hint);
        reasons.forEach(part.putObject("reasons")::put);
        words.forEach(part.putArray("words")::add);
        labels.forEach(part.putArray("labels")::add);
        ArrayNode all = part.putArray("mistakes");
        mistakes.forEach((given, reason) -> given.forEach(all.addObject().put("reason", reason).putArray("given")::add));
    }

    private List<String> values(Collection<?> given) {
        List<String> values = given.stream().map(String::valueOf).toList();
        for (String value : values) {
            if (!VALUE.matcher(value).matches()) throw new IllegalArgumentException("\"" + value + "\" is neither an integer nor a word.");
        }
        return form == Form.SET ? values.stream().distinct().sorted().toList() : values;
    }
}
