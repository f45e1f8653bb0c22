package distsys.exercise.schema;

import static distsys.exercise.schema.SchemaExercise.words;
import static distsys.judge.grade.Violation.broken;

import distsys.algo.schema.SharedSchema;
import distsys.algo.schema.SharedSchema.Define;
import distsys.algo.schema.SharedSchema.Definition;
import distsys.algo.schema.SharedSchema.Known;
import distsys.algo.schema.SharedSchema.Look;
import distsys.exercise.Find;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Answer;
import distsys.exercise.Interview.Question;
import distsys.exercise.crdt.DelegateStory;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.trace.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;

/** Runs with two servers and few changes. Until the last stage, none of them relies on push-pull. */
final class SchemaStages {

    private static final String TABLE = "orders";
    private static final List<Fault> NO_PUSH_PULL = List.of(new Fault.Late(Duration.ZERO, null, "Exchange", Duration.ofHours(1)));

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow each Define through `hear`. The library also calls `localState` and `merge`, so they must not throw: until you "
                    + "need them, return null and do nothing.",
            "Every Define makes the table's next version, starting at 1, by this server. A lower version never replaces a higher one, "
                    + "and a definition that you already have is no news.",
            "Turn a Define into `new Definition(table, columns, version, id())`. Pass that, and every Definition that you hear, to one "
                    + "method. It puts the definition in `tables` and calls `spread` only if the table is new or the definition is newer."})
    @DisplayName("A table and its next version reach the other server, and old news goes no further")
    void versions(Trials<SharedSchema> trials) {
        trials.each(trial -> {
            var second = new Definition(TABLE, "id, price", 2, NodeId.of(0));
            Interview run = run(trial, NO_PUSH_PULL, 12_000, define(100, 1, "id"), define(3_000, 0, "id, price"));
            allHave(run, second, "n1 was asked to define the table, and later n0 was asked to change it.");
            Event chatter = Find.first(run.sent(Duration.ofSeconds(10)), Defining::isNews);
            if (chatter != null) {
                throw DelegateStory.chatter(broken("old-news-still-passed", "Old news is still passed on.",
                        "The table last changed at 3 s. Seven seconds later, "
                        + chatter.node() + " still spreads a definition."), run.trace(), chatter, Defining::isNews);
            }
            var late = new Question(Duration.ofMillis(5_990), 0, new Definition(TABLE, "id", 1, NodeId.of(0)));
            allHave(run(trial, NO_PUSH_PULL, 6_000, define(100, 0, "id"), define(200, 0, "id, price"), late), second,
                    "n0 defined the table twice. Then a late copy of version 1 reached it.");
            var other = new Question(Duration.ofMillis(50), 0, new Define("users", "id"));
            allHave(run(trial, NO_PUSH_PULL, 4_000, other, define(100, 0, "id, price"), define(200, 0, "id, price")), second,
                    "n0 defined users once, and then orders twice with the same columns.");
            show(trial, define(100, 1, "id"), define(2_000, 0, "id, price"));
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Both definitions have version 1. What does each server do when it hears of the other's?",
            "A tie needs the same winner on every server, even if the two definitions have the same columns.",
            "If the versions are equal, a definition is news only if `heard.by().compareTo(known.by()) > 0`."})
    @DisplayName("Two servers that define a table at the same moment keep the same definition")
    void tie(Trials<SharedSchema> trials) {
        trials.each(trial -> {
            for (String columns : List.of("id, date", "id, price")) {
                Interview run = run(trial, NO_PUSH_PULL, 4_000, define(100, 0, "id, price"), define(100, 1, columns));
                Answer one = reports(run).getFirst(), other = reports(run).getLast();
                if (Objects.equals(table(one), table(other))) continue;
                throw explained(run, other, broken("two-servers-disagree", "Two servers disagree.",
                        "Both defined the table at the same moment. At the end "
                        + one.from() + " has " + words(table(one)) + ", and " + other.from() + " has " + words(table(other)) + "."));
            }
            show(trial, define(100, 0, "id, price"), define(100, 1, "id, date"));
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Which versions did the server compare, and what decided between them?",
            "The higher version wins, whichever server made it. Only equal versions are a tie.",
            "If the versions differ, compare nothing else. Look at `by` only if they are equal."})
    @DisplayName("The rule for ties never lets a lower version win")
    void onlyTies(Trials<SharedSchema> trials) {
        trials.each(trial -> {
            // An answer may favour either server.
            for (int first = 0; first < 2; first++) {
                var old = new Definition(TABLE, "id", 1, NodeId.of(first));
                var next = new Definition(TABLE, "id, price", 2, NodeId.of(1 - first));
                var late = new Question(Duration.ofMillis(5_990), 0, old);
                allHave(run(trial, NO_PUSH_PULL, 6_000, define(100, first, old.columns()), define(3_000, 1 - first, next.columns()), late),
                        next, old.by() + " defined the table, and " + next.by() + " changed it. Then a late copy of version 1 reached n0.");
            }
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "The rumour was lost. Find an Exchange, the message of a push-pull: what did `localState` put in it, and what did `merge` "
                    + "do with that?",
            "Either partner may have the newer definition of a table, whatever `join` is.",
            "Return `List.copyOf(tables.values())` from `localState`. In `merge`, treat each definition as you treat a rumour."})
    @DisplayName("A server that was cut off learns of the change that it missed")
    void missedChange(Trials<SharedSchema> trials) {
        var cut = new Fault.Cut(Duration.ofSeconds(2), Duration.ofSeconds(5), List.of(0), List.of(1), false);
        trials.each(trial -> allHave(run(trial, List.of(cut), 16_000, define(100, 0, "id"), define(2_100, 0, "id, price")),
                new Definition(TABLE, "id, price", 2, NodeId.of(0)), "n0 changed the table during a partition, which healed at 5 s."));
    }

    private static Question define(int millis, int server, String columns) {
        return new Question(Duration.ofMillis(millis), server, new Define(TABLE, columns));
    }

    /** The run to watch after a pass. In the judged runs, the Exchange messages that are held back pile up and hide the rumours. */
    private static void show(Trial<SharedSchema> trial, Question... script) {
        if (!trial.isIllustrated()) return;
        trial.showLast();
        run(trial, List.of(), 4_000, script);
    }

    /** Ends by asking both servers for their tables. */
    private static Interview run(Trial<SharedSchema> trial, List<Fault> faults, int millis, Question... script) {
        Duration end = Duration.ofMillis(millis);
        var questions = new ArrayList<>(List.of(script));
        for (int server = 0; server < 2; server++) questions.add(new Question(end, server, new Look()));
        var run = new Interview(trial, 2, trial.settings().withLatency(Distribution.constant(Duration.ofMillis(10)))
                .withFaults(faults).withUntil(end.plusMillis(50)), questions);
        if (run.isEndless()) {
            throw broken("servers-never-stop-sending", "The servers never stop sending.",
                    "This is how the run begins.").beginning(run.trace(), 60);
        }
        return run;
    }

    /** An answer may send the client other messages, too. */
    private static List<Answer> reports(Interview run) {
        return run.answers().stream().filter(answer -> answer.said() instanceof Known).toList();
    }

    private static Definition table(Answer report) {
        return Find.first(((Known) report.said()).tables(), known -> TABLE.equals(known.table()));
    }

    private static void allHave(Interview run, Definition right, String story) {
        for (Answer report : reports(run)) {
            if (right.equals(table(report))) continue;
            throw explained(run, report, broken("server-not-right-definition", "A server does not have the right definition.",
                    story + " At the end " + report.from()
                    + " has " + words(table(report)) + ".").expected(words(right), words(table(report))));
        }
    }

    private static Violation explained(Interview run, Answer report, Violation wrong) {
        Violation told = wrong.upTo(DelegateStory.withoutInternals(run.trace()), report.heard()).because(report.heard(), "");
        List<Event> delivered = run.trace().ofKind(distsys.trace.Kind.DELIVER);
        for (Event e : delivered) {
            if (e.type().equals("Define")) told = told.because(e, "A client defined a table here.");
            if (e.type().equals("Look") && e.node().equals(report.from())) told = told.because(e, "");
        }
        Event last = Find.last(delivered, e -> e.node().equals(report.from()) && (Defining.isNews(e) || e.type().equals("Exchange")));
        return last == null ? told : told.because(last, "This was the last rumour or push-pull to reach " + last.node() + ".");
    }
}
