package distsys.outage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * What one operator has done. Its text is the record that learners hand in and share: {@code Ada | pause cell-1; wait | a, b, c}.
 *
 * @param name      chooses the seed; it may be empty
 * @param diagnosis three keys, or none if it has not been submitted
 */
public record Shift(String name, List<Action> actions, List<String> diagnosis) {

    private static final int LONGEST_NAME = 100;

    /** @throws IllegalArgumentException if the name could not be written into a record and a Java string */
    public Shift {
        name = name == null ? "" : name.strip();
        if (name.length() > LONGEST_NAME || name.chars().anyMatch(c -> c == '|' || c == '"' || c == '\\' || Character.isISOControl(c))) {
            throw new IllegalArgumentException("A name may have up to 100 characters on one line, and none of these: | \" \\");
        }
        actions = List.copyOf(actions);
        diagnosis = List.copyOf(diagnosis);
    }

    /** @throws IllegalArgumentException with a sentence for the learner, if this is no record of a shift in this system */
    public static Shift of(String record, Briefing briefing) {
        String[] parts = record == null ? new String[0] : record.split("\\|", -1);
        if (parts.length != 3) throw new IllegalArgumentException("A record has three parts: name | actions | diagnosis.");
        var shift = new Shift(parts[0], items(parts[1], ";").stream().map(Action::of).toList(), items(parts[2], ","));
        if (shift.actions.size() > Timetable.STEPS) {
            throw new IllegalArgumentException("A shift has at most " + Timetable.STEPS + " actions.");
        }
        for (Action action : shift.actions) refuse(briefing.refusal(action));
        if (shift.isDiagnosed()) refuse(briefing.refusal(shift.diagnosis));
        return shift;
    }

    private static List<String> items(String text, String separator) {
        return Arrays.stream(text.toLowerCase(Locale.ROOT).split(separator)).map(String::strip).filter(one -> !one.isEmpty()).toList();
    }

    private static void refuse(String sentence) {
        if (!sentence.isEmpty()) throw new IllegalArgumentException(sentence);
    }

    public Shift then(Action action) {
        var more = new ArrayList<>(actions);
        more.add(action);
        return new Shift(name, more, diagnosis);
    }

    public boolean isDiagnosed() {
        return !diagnosis.isEmpty();
    }

    /** The second that the operator has reached. */
    public int now() {
        return Timetable.after(actions.size());
    }

    @Override public String toString() {
        String steps = actions.stream().map(Action::toString).collect(Collectors.joining("; "));
        return (name + " | " + steps + " | " + String.join(", ", diagnosis)).strip();
    }
}
