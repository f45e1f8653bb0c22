package distsys.run.sim;

import distsys.model.Steps;
import java.util.function.Supplier;

/** Gives each handler its budget of steps, so that an endless loop ends the run. */
final class StepBudget {

    /** Renewing an open budget is quicker than opening one, but would count others' code too. */
    private enum Scope { ONE_HANDLER, ALL_HANDLERS }

    private Steps.Meter meter = Steps.meter();
    private Scope scope = Scope.ONE_HANDLER;

    /** Whether a caller's limits, such as a grader's, tie the run to this thread. */
    boolean isLimitedByCaller() {
        return meter.inScope();
    }

    void moveToThisThread() {
        meter = Steps.meter();
    }

    /** For events between which no code but the simulator's runs. */
    <T> T openFor(Supplier<T> events) {
        meter.begin(Steps.HANDLER_BUDGET);
        scope = Scope.ALL_HANDLERS;
        try {
            return events.get();
        } finally {
            scope = Scope.ONE_HANDLER;
            meter.end();
        }
    }

    void beginHandler() {
        if (scope == Scope.ALL_HANDLERS) renew();
        else meter.begin(Steps.HANDLER_BUDGET);
    }

    void renew() {
        meter.renew(Steps.HANDLER_BUDGET);
    }

    void endHandler() {
        if (scope == Scope.ONE_HANDLER) meter.end();
    }

    /** @throws Steps.Stopped if someone has pressed the stop button */
    void poll() {
        meter.poll();
    }
}
