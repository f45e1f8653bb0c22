package distsys.incident;

import distsys.judge.question.OwnRun;
import distsys.outage.Action;
import distsys.outage.Briefing;
import distsys.outage.Shift;
import distsys.outage.Timetable;
import distsys.progress.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * A shift in the learner's progress. Each step is stored as a locked guess, whose question is the shift up to that step. However two copies
 * of the progress are merged, following the entries therefore gives a shift that was really played.
 */
record Journal(String incident, String name, Progress progress) {

    private static final String DIAGNOSIS = "diagnose ", SPELLING = "name";

    /** Names that give the same seed share a shift. */
    private String prefix() {
        return incident + " | " + OwnRun.plain(name) + " | ";
    }

    private String key(List<Action> before) {
        return prefix() + before;
    }

    /** The file may have been edited by hand, so this stops at the first entry that makes no sense. */
    Shift read(Briefing briefing) {
        Map<String, String> entries = progress.guesses(prefix());
        var shift = new Shift(name, List.of(), List.of());
        while (true) {
            String next = entries.getOrDefault(key(shift.actions()), "");
            if (next.startsWith(DIAGNOSIS)) {
                List<String> diagnosis = List.of(next.substring(DIAGNOSIS.length()).split(", "));
                return briefing.refusal(diagnosis).isEmpty() ? new Shift(name, shift.actions(), diagnosis) : shift;
            }
            if (shift.actions().size() == Timetable.STEPS || !briefing.refusal(Action.of(next)).isEmpty()) return shift;
            shift = shift.then(Action.of(next));
        }
    }

    /** Saves that the shift has begun, and how its name was typed. */
    void begin() {
        put(progress.guesses(prefix()), prefix() + SPELLING, name);
    }

    /** Everyone's shifts in this incident, ordered by name. One that did not begin at the pager has its name in lower case. */
    List<Shift> all(Briefing briefing) {
        var shifts = new ArrayList<Shift>();
        var names = new TreeSet<String>();
        Map<String, String> entries = progress.guesses(incident + " | ");
        for (String key : entries.keySet()) names.add(key.split(" \\| ", -1)[1]);
        for (String plain : names) {
            String typed = entries.getOrDefault(new Journal(incident, plain, progress).prefix() + SPELLING, plain);
            try {
                shifts.add(new Journal(incident, OwnRun.plain(typed).equals(plain) ? typed : plain, progress).read(briefing));
            } catch (IllegalArgumentException _) {
                // A name that was damaged by hand must not hide the other shifts.
            }
        }
        return shifts;
    }

    /** Adds what is new. */
    void write(Shift shift) {
        Map<String, String> entries = progress.guesses(prefix());
        List<Action> actions = shift.actions();
        for (int step = 0; step < actions.size(); step++) put(entries, key(actions.subList(0, step)), actions.get(step).toString());
        if (shift.isDiagnosed()) put(entries, key(actions), DIAGNOSIS + String.join(", ", shift.diagnosis()));
    }

    private void put(Map<String, String> entries, String key, String value) {
        if (!value.equals(entries.get(key))) progress.guessed(key, value);
    }
}
