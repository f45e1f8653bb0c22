package distsys;

import distsys.model.Steps;
import distsys.results.RuleCard;
import distsys.run.Thrown;
import distsys.run.explore.Finding;
import distsys.run.rules.WithoutRule;
import distsys.run.world.CaughtErrors;
import distsys.see.Shown;
import distsys.trace.Divergence;
import java.io.Serializable;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The same scenario with a rule off and on: see {@link Lab#ruleSwitch}.
 *
 * <p>Each side has a verdict and a picture, which depend on what the scenario returns.
 * {@link #check} and {@link #show} override them.
 * <ul>
 *   <li>A run is judged by whether it failed, and shown as its space-time diagram.
 *   <li>An exploration is judged by whether its claims hold, and shown as its {@code verdict()}.
 *   <li>Any other value has no verdict, and is shown as it is.
 *   <li>A scenario that throws, fails an {@code assert} or never ends without the rule has failed,
 *       and its message is shown.
 * </ul>
 *
 * <p>The lines are really removed. Their class is compiled again, and the scenario gets a second
 * copy of the subclasses and methods that it uses. Your own classes and earlier runs stay as they
 * are. After an edit, run the switch's cell again.
 *
 * <p>Variables are copied if they hold numbers, strings, records or lambdas, or arrays and
 * collections of those. So create a cluster or a node inside the scenario, or in a method.
 * Variables that share an object share its copy. In the copy, static fields start from their
 * initial values. One sentence replaces the result if a variable cannot be copied, if no line has
 * the mark, or if the class does not compile or link without it.
 *
 * <p>Both sides have the same seed, but a rule that changes what is sent can shift later random
 * delays and losses. For a fair comparison, give faults fixed times.
 *
 * <p>The switch works in the course's kernel, installed or in a tab. Nodes that run in processes of
 * their own always have the rule. Its buttons need neither Java nor a script, and print shows both
 * sides. Pictures that exceed 175 KB together become text.
 *
 * @param <T> what the scenario returns
 */
public final class RuleSwitch<T> implements Shown {

    /** Sets up an experiment and returns its result. It is called once with the rule and once without. */
    public interface Scenario<T> extends Serializable {
        T run();
    }

    /** Computes something from either result. */
    public interface Reading<T, R> extends Serializable {
        R of(T result);
    }

    private final int rule;
    private final WithoutRule without;
    private final Supplier<T> off, on;
    private final String claim;
    private final Reading<T, Boolean> holds;
    private final Reading<T, ?> picture;
    private Shown card;

    private RuleSwitch(int rule, WithoutRule without, Supplier<T> off, Supplier<T> on, String claim, Reading<T, Boolean> holds,
            Reading<T, ?> picture) {
        this.rule = rule;
        this.without = without;
        this.off = off;
        this.on = on;
        this.claim = claim;
        this.holds = holds;
        this.picture = picture;
    }

    static <T> RuleSwitch<T> of(int rule, Scenario<T> scenario) {
        var without = new WithoutRule(rule, scenario);
        // Off comes first, so that it copies the notebook's variables before the scenario can change them.
        Supplier<T> off = without.refusal().isEmpty() ? attempt(without.copyOf(scenario), without) : null;
        T on = without.refusal().isEmpty() ? scenario.run() : null;
        return new RuleSwitch<>(rule, without, off, () -> on, null, null, null);
    }

    /** An exception or a failed assertion is one of the things that a missing rule can lead to, so it is kept for the verdict. */
    private static <T> Supplier<T> attempt(Scenario<T> scenario, WithoutRule without) {
        try (var _ = CaughtErrors.listen(without::refuseIfUnlinked)) {
            T result = scenario == null ? null : scenario.run();
            return () -> result;
        } catch (Throwable thrown) {
            recoverFrom(thrown);
            without.refuseIfUnlinked(thrown);
            return () -> { throw Thrown.again(thrown); };
        }
    }

    /** Lets the side with the rule run after the other has thrown, unless the learner pressed stop. */
    private static void recoverFrom(Throwable thrown) {
        if (thrown instanceof Steps.Stopped stopped) throw stopped;
        Steps.poll();
        if (thrown instanceof Steps.StepsExhausted && !Steps.meter().inScope()) Steps.beginStatement();     // the cell has no steps left
    }

    private static RuleCard.Side failed(Throwable thrown) {
        if (thrown instanceof Steps.StepsExhausted loop) return new RuleCard.Side(false, "", "does not end", "It " + loop.excess() + ".");
        Throwable cause = thrown instanceof ExceptionInInitializerError && thrown.getCause() != null ? thrown.getCause() : thrown;
        return new RuleCard.Side(false, "", "throws " + cause.getClass().getSimpleName(), cause.getMessage());
    }

    /** Judges both results by this claim. Otherwise an exploration is judged by its own claims, and a run by whether it failed. */
    public RuleSwitch<T> check(String name, Reading<T, Boolean> test) {
        return new RuleSwitch<>(rule, without, off, on, name, test, picture);
    }

    /** Chooses the picture or the text for each result: {@code show(run -> run.timeline("role"))}. */
    public RuleSwitch<T> show(Reading<T, ?> drawing) {
        return new RuleSwitch<>(rule, without, off, on, claim, holds, drawing);
    }

    private RuleCard.Side side(T result, Reading<T, Boolean> test, Reading<T, ?> drawing) {
        if (result instanceof Exploration<?> search && search.hasError()) return new RuleCard.Side(false, "", search.failure(), "");
        Object shown = drawing != null ? drawing.of(result) : switch (result) {
            case Exploration<?> search -> search.verdict();
            case Run<?> run -> run.spaceTime();
            case null, default -> result;
        };
        if (result instanceof Run<?> run && run.failed()) return new RuleCard.Side(false, "", run.failure(), shown);
        if (test != null) return RuleCard.Side.judged(test.of(result), claim, shown);
        if (result instanceof Run<?>) return new RuleCard.Side(true, "", "nothing fails in this run", shown);
        List<Finding> findings = result instanceof Exploration<?> search ? search.explored().findings() : List.of();
        for (var worst : List.of(Finding.Verdict.FAILS, Finding.Verdict.OPEN, Finding.Verdict.HOLDS)) {
            String claims = findings.stream().filter(f -> f.verdict() == worst).map(Finding::claim).collect(Collectors.joining("; "));
            if (claims.isEmpty()) continue;
            return RuleCard.Side.judged(worst == Finding.Verdict.OPEN ? null : worst == Finding.Verdict.HOLDS, claims, shown);
        }
        return new RuleCard.Side(null, "", "", shown);
    }

    /** A note if the rule made no difference at all, which the pictures would not make obvious. */
    private String sameness() {
        if (!(off.get() instanceof Run<?> a && on.get() instanceof Run<?> b) || a.trace().isCutOff() || b.trace().isCutOff()) return "";
        return Divergence.of(a.trace(), b.trace()) == null ? "The two runs have the same events." : "";
    }

    private Shown card() {
        if (card == null && without.refusal().isEmpty()) {
            RuleCard.Side broken;
            String note = "";
            try (var _ = CaughtErrors.listen(without::refuseIfUnlinked)) {     // a sweep runs only when it is read
                broken = side(off.get(), holds == null ? null : without.copyOf(holds), picture == null ? null : without.copyOf(picture));
                note = sameness();
            } catch (Throwable thrown) {
                recoverFrom(thrown);
                without.refuseIfUnlinked(thrown);
                broken = failed(thrown);
            }
            card = new RuleCard(rule, without.removed(), broken, side(on.get(), holds, picture), note);
        }
        return without.refusal().isEmpty() ? card : new RuleCard.Refusal(without.refusal());
    }

    @Override public String text() {
        return card().text();
    }

    @Override public String html() {
        return card().html();
    }

    /** Both sides, one below the other; null if neither has a PNG. */
    @Override public byte[] png() {
        return card().png();
    }

    @Override public String toString() {
        return text();
    }
}
