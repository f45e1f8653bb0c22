package distsys.exercise.ids;

import distsys.exercise.Find;
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Plural;
import distsys.trace.Times;
import java.util.List;
import java.util.function.Predicate;

/** Gives a violation its run, and names the starts, crashes and clock jumps that led to it. */
record IdStory(Issuing run) {

    private static final int SYNCS_TOLD = 5;

    Violation repeated(Violation found, Issuing.Twice twice) {
        Event first = twice.first(), second = twice.second();
        Event firstStart = last(first, Issuing::isStart), secondStart = last(second, Issuing::isStart);
        // The view of a long run may begin after the first id, so the last remark has to stand alone.
        Violation told = withStart(found.upTo(run.trace(), first, second), firstStart)
                .because(first, position(first))
                .because(second, position(second) + " " + first.node() + " already gave out " + twice.id()
                        + " as id number " + run.idsOfLife(first) + " of life " + run.starts(first) + ".");
        if (!first.node().equals(second.node())) return withStart(told, secondStart);

        Event crash = last(second, e -> e.kind() == Kind.CRASH && e.seq() > first.seq());
        if (crash != null) told = withStart(withCrash(told, crash), secondStart);
        return withRewind(told, last(second, e -> e.seq() > first.seq() && isRewind(e)));
    }

    Violation refused(Violation found, Event request) {
        Event given = last(request, run::gives);
        Violation told = withStart(found.upTo(run.trace(), request), last(request, Issuing::isStart))
                .because(request, "nextId() returned null." + clock(request));
        if (given != null) told = told.because(given, position(given));
        return withRewind(told, last(request, this::isRewind));
    }

    Violation wasteful(Violation found, Issuing.Waste waste) {
        Event excess = waste.sync();
        List<Event> syncs = all(excess, e -> e.kind() == Kind.SYNC);
        Violation told = found.upTo(run.trace(), excess);
        for (int i = Math.max(0, syncs.size() - SYNCS_TOLD); i < syncs.size(); i++) {
            told = told.because(syncs.get(i), "Sync number " + (i + 1) + ".");
        }
        return withRewind(told, last(excess, this::isRewind))
                .because(excess, "After " + Plural.of(waste.starts(), "start") + " and "
                        + Plural.of(waste.ids(), "id") + ", the limit is " + waste.allowed() + ".");
    }

    private Violation withStart(Violation told, Event start) {
        if (start == null) return told;
        return told.because(start, "Life " + run.starts(start) + " of " + start.node() + " begins." + clock(start));
    }

    private Violation withCrash(Violation told, Event crash) {
        Event sync = last(crash, e -> e.kind() == Kind.SYNC);
        if (sync == null) return told.because(crash, "Its fields are gone, and it had never synced its disk.");
        return told.because(sync, "In this step, it synced for the last time before the crash.").because(crash, "Its fields are gone.");
    }

    private Violation withRewind(Violation told, Event jump) {
        if (jump == null) return told;
        return told.because(jump, "Its clock is set back to " + Times.text(run.clock(jump)) + ".");
    }

    private String position(Event given) {
        return "This is id number " + run.idsOfLife(given) + " of life " + run.starts(given) + "." + clock(given);
    }

    /** Empty while the clock is right, since each step already has its time. */
    private String clock(Event e) {
        return run.clock(e) == e.time() ? "" : " The clock shows " + Times.text(run.clock(e)) + ".";
    }

    private boolean isRewind(Event e) {
        return e.kind() == Kind.FAULT && run.isSetBackAt(e);
    }

    /** The last of {@link #all}; null if there is none. */
    private Event last(Event until, Predicate<Event> wanted) {
        return Find.last(run.trace(), e -> e.seq() <= until.seq() && until.node().equals(e.node()) && wanted.test(e));
    }

    /** Such events of the same machine, up to and including this one. */
    private List<Event> all(Event until, Predicate<Event> wanted) {
        return run.trace().events().stream().takeWhile(e -> e.seq() <= until.seq())
                .filter(e -> until.node().equals(e.node())).filter(wanted).toList();
    }
}
