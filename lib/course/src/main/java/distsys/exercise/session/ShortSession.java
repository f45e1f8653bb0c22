package distsys.exercise.session;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.session.Guarantee;
import distsys.algo.session.Need;
import distsys.algo.session.Session;
import distsys.exercise.session.Reads.Read;
import distsys.judge.grade.Trial;
import distsys.see.Grid;
import distsys.see.Grid.Cell;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A few scripted calls for a stage. The simulated client would also use the guarantees of later stages. */
final class ShortSession {

    private static final Duration NOW = Duration.ofMillis(10_250);
    /** What each of the picture's secondaries has. */
    private static final List<Need> SERVERS = List.of(new Need(3, Duration.ofSeconds(5)), new Need(6, Duration.ofSeconds(9)));

    private final Trial<Session> trial;
    private final Session session;
    private final List<String> steps = new ArrayList<>();
    private int wrote, seen;
    private Grid picture = Grid.of("Which secondaries may answer your reads?", "the time is " + Times.exact(NOW.toNanos()))
            .heads("the client", List.of("your session requires", "A has " + text(SERVERS.get(0)), "B has " + text(SERVERS.get(1))));

    ShortSession(Trial<Session> trial) {
        session = trial.make();
        this.trial = trial;
        trial.illustrate(null);                                     // until a read is answered, the table would be empty
    }

    ShortSession wrote(int version) {
        wrote = version;
        session.wrote(version);
        return note("wrote version " + version);
    }

    ShortSession read(int version) {
        seen = Math.max(seen, version);
        session.read(version);
        return note("read version " + version);
    }

    ShortSession ask(Guarantee guarantee) {
        return ask(guarantee, Duration.ofSeconds(2));
    }

    ShortSession ask(Guarantee guarantee, Duration oldest) {
        Need need = session.need(guarantee, NOW, oldest);
        String request = guarantee + (guarantee == Guarantee.BOUNDED_STALENESS ? " with a limit of " + Times.text(oldest) : "");
        String story = "The client " + (steps.isEmpty() ? "had done nothing yet" : String.join(", then ", steps))
                + ". At " + Times.exact(NOW.toNanos()) + " it asked for " + request + ".";
        if (need == null || need.since() == null) {
            throw broken("need-or-time-null", "The Need or its time is null.",
                    story + " Use Need.NOTHING for no requirement, and ms(0) for no time.");
        }
        var read = new Read(guarantee, NOW, NOW, oldest, need, wrote, seen, 0);
        boolean wrong = read.isTooLittle() || read.isTooMuch();
        var cells = new ArrayList<>(List.of(wrong ? Cell.broken("✗ " + text(need), "") : Cell.kept(text(need), "")));
        for (Need has : SERVERS) cells.add(Cell.of(has.and(need).equals(has) ? "may answer" : "too far behind"));
        picture = picture.row("asks for " + request, cells);
        trial.illustrate(() -> picture);
        if (!wrong) return this;
        throw broken("wrong-demand", "It asks for too " + (read.isTooLittle() ? "little" : "much") + " with " + guarantee + ".", story)
                .expected(text(read.least()), text(need));
    }

    private ShortSession note(String step) {
        steps.add(step);
        picture = picture.row(step, List.of(Cell.of(""), Cell.of(""), Cell.of("")));
        return this;
    }

    private static String text(Need need) {
        var parts = new ArrayList<String>();
        if (need.version() > 0) parts.add("version " + need.version());
        if (need.since().isPositive()) parts.add("all writes until " + Times.exact(need.since().toNanos()));
        return parts.isEmpty() ? "nothing" : String.join(" and ", parts);
    }
}
