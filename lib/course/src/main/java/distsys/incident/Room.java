package distsys.incident;

import distsys.Lab;
import distsys.Sketch;
import distsys.desk.Sentence;
import distsys.exercise.oncall.Marking;
import distsys.exercise.oncall.OnCall;
import distsys.outage.Action;
import distsys.outage.Briefing;
import distsys.outage.Scenario;
import distsys.outage.Shift;
import distsys.outage.Site;
import distsys.outage.Timetable;
import distsys.progress.Progress;
import distsys.see.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One person's shift in one incident. It is saved in their progress after every action. What cannot be done is answered with one sentence,
 * and costs no time.
 */
public final class Room implements Shown {

    /** How many seconds the debriefing's cluster view covers unless told otherwise. */
    private static final int GLIMPSE = 12;

    private final OnCall<?> exercise;
    private final Scenario<?> scenario;
    private final Briefing briefing;
    /** The name in the cell's code. The pager can switch to another. */
    private final String firstName;
    private Journal journal;
    private long seed;
    private boolean isPaging;
    /** The actions that were taken before this room was opened, and that no call has repeated since. */
    private List<Action> earlier;
    private Evidence latest;
    /** A verdict takes several runs, so the last one is kept, with its shift. */
    private Page verdict;
    private Shift judged;

    Room(OnCall<?> exercise, String name, Progress progress) {
        this.exercise = exercise;
        scenario = exercise.scenario();
        briefing = scenario.briefing();
        open(name, progress);
        firstName = journal.name();
        isPaging = firstName.isEmpty() && isSaved();
    }

    private void open(String name, Progress progress) {
        journal = new Journal(exercise.id(), new Shift(name, List.of(), List.of()).name(), progress);
        seed = Marking.seed(exercise, journal.name());
        earlier = new ArrayList<>(shift().actions());
    }

    /**
     * Makes this the room of that person's shift, so that the lesson's other cells follow the pager.
     *
     * @throws IllegalArgumentException if a record could not hold the name
     */
    void switchTo(String name) {
        if (!name.equals(journal.name())) open(name, journal.progress());
        isPaging = false;
    }

    /** The console: metrics, recent changes, logs, traces, actions and the diagnosis. A room without a name first asks for one. */
    public Shown dashboard() {
        return new Dashboard(this);
    }

    /** The system as its documentation draws it. */
    public Shown architecture() {
        Sketch sketch = Lab.sketch("The system that you are on call for", briefing.tiers().toArray(String[]::new))
                .icon(briefing.tiers().getFirst(), "person");
        for (var place : briefing.places().entrySet()) sketch = sketch.role(place.getKey(), place.getValue());
        for (Briefing.Link link : briefing.links()) sketch = sketch.arrow(link.from(), link.to(), link.label(), link.sentence());
        return sketch;
    }

    /** The log lines that contain all of these words, in any case. A minus sign excludes a word: {@code logs("warn -s1a")}. */
    public Shown logs(String words) {
        return new Page().lines("found", evidence().logs(words));
    }

    /** The traced requests that contain all of these words, as in {@link #logs}. */
    public Shown traces(String words) {
        return new Page().lines("found", evidence().traces(words));
    }

    /** An action without a target, such as {@code "wait"}. */
    public Shown act(String action) {
        return act(action, "");
    }

    /**
     * Takes an action, lets 15 seconds pass, and shows the dashboard. So that a notebook can be run again from the top, a call does nothing
     * if it repeats an action from before the room was opened.
     */
    public Shown act(String action, String target) {
        String words = action + " " + target;
        if (earlier.remove(parse(words))) {
            return new Sentence("Your shift already has “" + parse(words) + "”, so no time has passed; to repeat it, call act once more.");
        }
        String refusal = take(words);
        return refusal.isEmpty() ? dashboard() : new Sentence(refusal);
    }

    /** Submits your one diagnosis, as three words from the dashboard's lists. That ends the shift, and shows the verdict and source. */
    public Shown diagnose(String trigger, String weakness, String sustainingCause) {
        String refusal = submit(Stream.of(trigger, weakness, sustainingCause).map(Room::plain).toList());
        if (!refusal.isEmpty()) return new Sentence(refusal);
        return Starter.handover(new Verdict(exercise, seed, shift()).page(), exercise, shift());
    }

    /** The code to repair, the goal, and a class to start from. It opens after the diagnosis. */
    public Shown source() {
        return afterDiagnosis("The source", () -> Starter.handover(new Page().title("Your shift is over"), exercise, shift()));
    }

    /** What happened, what each action cost, and the real outage behind it. It opens after the diagnosis. */
    public Shown debrief() {
        return afterDiagnosis("The debriefing", () -> new Debriefing(exercise, seed, shift()).page());
    }

    /** The cluster view of the seconds around the trigger. It opens after the diagnosis. */
    public Shown view() {
        return afterDiagnosis("The cluster view", () -> {
            int from = Math.max(0, scenario.culprit(seed).second() - 1);
            return view(from, from + GLIMPSE);
        });
    }

    /** The same between two seconds of the shift. */
    public Shown view(int from, int to) {
        if (from < 0 || to <= from || to > Timetable.END) {
            return new Sentence("Choose two seconds between 0 and " + Timetable.END + ", the earlier one first.");
        }
        return afterDiagnosis("The cluster view", () -> new Debriefing(exercise, seed, shift()).view(from, to));
    }

    /**
     * Your shift in one line, to hand in or to {@linkplain Incidents#replay share}.
     *
     * @throws IllegalStateException if an answer calls it while it is graded: an instructor's machine doesn't have your progress
     */
    public String record() {
        if (Marking.isAskingForRecord()) {
            throw new IllegalStateException("paste the line itself into your class, because your instructor doesn't have your room");
        }
        return shift().toString();
    }

    private Shown afterDiagnosis(String what, Supplier<Shown> opened) {
        // A new kernel has a new room, which no pager has told whose it is.
        List<Shift> saved = isPaging ? journal.all(briefing) : List.of();
        if (saved.size() > 1) return new Sentence("Several shifts are saved here, so first choose one at the pager.");
        if (saved.size() == 1 && saved.getFirst().isDiagnosed()) switchTo(saved.getFirst().name());
        return shift().isDiagnosed() ? opened.get() : new Sentence(what + " opens when you have submitted your diagnosis.");
    }

    private static String plain(String words) {
        return String.valueOf(words).strip().toLowerCase(Locale.ROOT);
    }

    private static Action parse(String words) {
        return Action.of(plain(words));
    }

    /** Returns why it was refused; empty if it was taken. */
    String take(String words) {
        Shift shift = shift();
        if (shift.isDiagnosed()) return "Your shift ended with your diagnosis; open the room under another name to play again.";
        if (shift.actions().size() == Timetable.STEPS) return "You have no actions left; submit your diagnosis.";
        String refusal = briefing.refusal(parse(words));
        if (!refusal.isEmpty()) return refusal;
        journal.write(shift.then(parse(words)));
        isPaging = false;
        return "";
    }

    /** Returns why it was refused; empty if it counts. */
    String submit(List<String> diagnosis) {
        Shift shift = shift();
        if (shift.isDiagnosed()) return shift.diagnosis().equals(diagnosis) ? "" : "Only your first diagnosis counts.";
        String refusal = briefing.refusal(diagnosis);
        if (refusal.isEmpty()) journal.write(new Shift(shift.name(), shift.actions(), diagnosis));
        return refusal;
    }

    /** It is read each time, because another tab or kernel may have acted. */
    Shift shift() {
        return journal.read(briefing);
    }

    Briefing briefing() {
        return briefing;
    }

    Journal journal() {
        return journal;
    }

    String firstName() {
        return firstName;
    }

    /** Whether nobody has taken the call yet. */
    boolean isPaging() {
        return isPaging;
    }

    /** False for a replay. */
    boolean isSaved() {
        return journal.progress() == Progress.here();
    }

    String identity() {
        return exercise.id() + " " + firstName + (isSaved() ? "" : " " + record());
    }

    Page verdict() {
        Shift shift = shift();
        if (!shift.equals(judged)) verdict = new Verdict(exercise, seed, shift).page();
        judged = shift;
        return verdict;
    }

    Evidence evidence() {
        Shift shift = shift();
        if (latest != null && latest.shift().equals(shift)) return latest;
        Site<?> site = Site.of(scenario, seed, shift.actions());
        site.run(shift.now());
        latest = new Evidence(briefing, shift, site);
        return latest;
    }

    @Override public String text() {
        return dashboard().text();
    }

    @Override public String html() {
        return dashboard().html();
    }

    /** JShell prints this for the variable, so it is cheap. */
    @Override public String toString() {
        return "the incident " + exercise.id();
    }
}
