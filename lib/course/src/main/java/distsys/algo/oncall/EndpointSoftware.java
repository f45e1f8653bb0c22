package distsys.algo.oncall;

import java.util.List;

/**
 * The code that keeps the DNS record up to date. Plans are numbered in the order in which they are made, and the active plan is the one
 * that the record names. An enactor reads the status, sends an update, asks for a clean-up, and starts again. The DNS service handles
 * each of these requests atomically.
 */
public interface EndpointSoftware extends Handover {

    /** What an enactor reads: the newest plan and its number of addresses, and the active plan and whether that is in the store. */
    record Status(int newest, int addresses, int active, boolean isActiveStored) {}

    /** A request to make {@code plan} the active plan. {@code seen} was active when the enactor read the status. */
    record Update(int plan, int seen) {}

    /** Planner: whether to publish a new plan, given how many balancers have passed the health check. */
    default boolean publishes(int healthy) {
        return true;
    }

    /** Enactor: whether to send an update for the newest plan. */
    default boolean applies(Status status) {
        return status.isActiveStored() && status.addresses() > 0 && status.newest() > status.active();
    }

    /** Enactor: whether to read the status and decide a second time before it sends the update. */
    default boolean checksAgain() {
        return false;
    }

    /** DNS service: whether to accept an update that is within its quota. {@code stored} lists the plans in the store, oldest first. */
    default boolean accepts(Update update, int active, List<Integer> stored) {
        return true;
    }

    /** Enactor: the oldest plan that the clean-up should keep, once the update for {@code plan} has been answered. 0 keeps them all. */
    default int oldestToKeep(int plan, boolean wasAccepted) {
        return plan - 1;
    }

    /** DNS service: whether a clean-up deletes this plan from the store. */
    default boolean deletes(int plan, int oldestToKeep, int active) {
        return plan < oldestToKeep;
    }
}
