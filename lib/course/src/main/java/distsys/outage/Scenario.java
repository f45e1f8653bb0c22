package distsys.outage;

import distsys.algo.oncall.Handover;
import distsys.model.Draws;
import distsys.model.Keyed;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * One incident: a system, the ways in which it breaks, and the real outage behind it. It has no state.
 *
 * @param <S> the code that a repair replaces
 */
public interface Scenario<S extends Handover> {

    /**
     * What happens on one seed.
     *
     * @param diagnosis the right key for each {@link Briefing.Part}
     * @param story     the chain of events and the evidence for it, for the debriefing
     * @param cure      a good mitigation, written as in {@link Action#of}; a shift is measured against it
     * @param second    when the trigger strikes
     */
    record Culprit(List<String> diagnosis, String story, List<String> cure, int second) {}

    /**
     * The public report that an incident is modelled on.
     *
     * @param facts   only what has been checked against the report
     * @param changes how our model differs
     * @param lessons the notebooks that explain the mechanism, such as {@code 1-the-problem/19-queues-and-tails}
     */
    record Postmortem(String title, String address, String facts, String changes, List<String> lessons) {}

    /**
     * How the debriefing's cluster view is arranged.
     *
     * @param tiers   rows of node names
     * @param fields  those that the nodes' cards show
     * @param routine the types of messages that playback doesn't stop for
     */
    record Layout(List<String> tiers, List<String> fields, List<String> routine) {}

    /** The draws that choose a seed's culprit. Each call starts the same stream again. */
    static Draws draws(long seed) {
        return Keyed.stream(seed, 0x1C1DE, 0);
    }

    /** The key of the {@linkplain Briefing#option option} that has this constant's name. */
    static String key(Enum<?> choice) {
        return choice.name().toLowerCase(Locale.ROOT);
    }

    Briefing briefing();

    /** The code as it was during the outage. */
    S shipped();

    /** Adds the nodes, the faults and the recent changes. */
    void build(Site<S> site);

    Culprit culprit(long seed);

    /**
     * What the operator could see, by the time of the alert, that rules out an answer.
     *
     * @param key of an {@linkplain Briefing#option option} that is wrong on this seed
     * @throws IllegalArgumentException if there is no such option
     */
    String evidenceAgainst(long seed, String key);

    /** The everyday lines among which the evidence has to be found. The tutorial has none. */
    default List<RoutineLog> routineLogs() {
        return List.of();
    }

    /** Judged from the nodes' state and not by the software, before each action and at the end of a run. It must change nothing. */
    default Damage damage(List<Service> services) {
        return Damage.NONE;
    }

    /** What a repair must achieve, in numbers. It is shown with the source. */
    String goal();

    /** What happens in this test of a repair, in a sentence for the report of a failure. */
    String describe(Site<S> exam);

    /**
     * Asks a repair directly about cases that runs seldom reach. Each call of {@code software} makes a new instance.
     *
     * @return the safety rule that it breaks, in a sentence; empty if it breaks none
     */
    default String probe(Supplier<S> software) {
        return "";
    }

    /** How the test of a repair has missed the {@link #goal}, in a sentence; empty if it hasn't. Any damage or breach is checked first. */
    String shortfall(Tally tally);

    Postmortem postmortem();

    /** Paragraphs for the debriefing, on techniques that the repair needs and that would give the diagnosis away if shown earlier. */
    default List<String> defences() {
        return List.of();
    }

    Layout layout();
}
