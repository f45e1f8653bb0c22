package distsys.judge.grade;

import distsys.run.FaultModel;
import distsys.run.Settings;
import distsys.run.search.FaultSource;
import distsys.run.sim.Controls;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.lazy.LazyList;
import java.util.List;
import java.util.function.Predicate;

/** What a trial of a {@link Search} has been told about the simulation that gets the faults. */
final class SearchedRun {

    final FaultSource source;
    /** Null until the scenario has named it. */
    FaultModel model;
    Kind watched;
    /** Null if the run goes on for as long as the model allows. */
    Predicate<Event> hasRecovered;
    /** Whether the run ends like any other if the answer throws, with that fault kept here. */
    boolean keepsFault;
    LearnersFault fault;
    private boolean isMade, isMet;
    private int eventsRead;

    SearchedRun(FaultSource source) {
        this.source = source;
    }

    /** Whether the next simulation is the one. */
    boolean isNext() {
        return model != null && !isMade;
    }

    boolean isMade() {
        return isMade;
    }

    Settings applyTo(Settings settings) {
        return source.applyTo(settings.withStrict(false), model);
    }

    void attach(Controls run) {
        isMade = true;
        run.deferText();
        List<Event> events = run.events(), outline = LazyList.outline(events);
        source.attach(run, model, _ -> {
            for (; hasRecovered != null && eventsRead < outline.size(); eventsRead++) {
                if (outline.get(eventsRead).kind() != watched) continue;
                isMet = hasRecovered.test(events.get(eventsRead));
            }
            return isMet;
        });
    }
}
