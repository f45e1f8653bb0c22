package distsys.service;

import distsys.model.Copyable;
import distsys.service.Call.Kind;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Handlers, written as sequential code, and claims about the data in their parts.
 *
 * {@snippet :
 * var stripe = new Api("stripe");
 * new Design().request("pod", () -> stripe.post("charge", 20))
 *         .always("charged at most once", () -> stripe.count("charge") <= 1)
 *         .check()
 * }
 *
 * Handlers run at the same time, and each call is one step. There are three kinds of fault. A
 * handler can <em>crash</em> between two calls, and then no {@code finally} takes effect. A call
 * can <em>time out</em>. And a handler can <em>pause</em> for longer than a lease that it holds.
 *
 * <p>A design never changes: each method returns a changed copy.
 */
public final class Design extends Copyable<Design> {

    enum Role { REQUEST, ONCE, WORKER, RELIABLE }

    record Handler(String name, Role role, Runnable code) {}

    record Claim(String name, boolean isOnlyAtRest, BooleanSupplier test) {}

    private List<Runnable> setUps = List.of();
    private List<Handler> handlers = List.of();
    private List<Claim> claims = List.of();
    private List<String> spared = List.of(), lasting = List.of();
    private int mostFaults = 2, mostStates = 500_000;
    private boolean hasCrashes = true, hasTimeouts = true, hasPauses = true;

    /** A design without handlers. */
    public Design() {}

    /** In a handler: a new id, in place of {@code UUID.randomUUID().toString()}. */
    public static String uuid() {
        return Caller.perform("", Call.UUID, Kind.SILENT, data -> data.work.freshId());
    }

    /** In a handler: one of these immutable values, such as a bank's answer. All are tried. */
    @SafeVarargs
    @SuppressWarnings("varargs")
    public static <T> T oneOf(T... options) {
        List<T> all = Stream.of(options).map(Data::immutable).toList();
        return Caller.perform("", "gets", Kind.SAFE, data -> data.choose(all));
    }

    /**
     * In a handler: waits until a condition on the parts holds, without any call that can fail.
     *
     * @param what completes "waits until"
     */
    public static void waitUntil(String what, BooleanSupplier condition) {
        var site = new Throwable();
        Caller.take("", "waits until " + what, Kind.SAFE, data -> {
            var copy = new Workspace(data.work.store, Store.NOBODY);
            copy.onRead = data.work.onRead;
            data.await(Caller.directly(copy, condition::getAsBoolean));
            if (copy.store.equals(data.work.store)) return Call.OK;
            throw new Refusal("the condition “" + what + "” changes a part", site,
                    "let it only read");
        });
    }

    /** Fills the parts before any handler starts. */
    public Design given(Runnable setUp) {
        return with(copy -> copy.setUps = plus(setUps, setUp));
    }

    /** A request that its sender repeats after a crash or a {@link Retry}, until it returns. */
    public Design request(String name, Runnable handler) {
        return add(new Handler(name, Role.REQUEST, handler));
    }

    /** A request that no one repeats, so an uncaught {@link Conflict} is a failure. */
    public Design once(String name, Runnable handler) {
        return add(new Handler(name, Role.ONCE, handler));
    }

    /** The body of an endless loop, such as a poller's. With nothing to do, it returns. */
    public Design worker(String name, Runnable body) {
        return add(new Handler(name, Role.WORKER, body));
    }

    /** A request that no fault strikes: a user, or code that you trust. */
    public Design reliable(String name, Runnable handler) {
        return add(new Handler(name, Role.RELIABLE, handler));
    }

    private Design add(Handler handler) {
        if (handler.name().isBlank()
                || handlers.stream().anyMatch(other -> other.name().equals(handler.name()))) {
            throw new IllegalArgumentException(
                    "Each handler needs a name of its own, and “" + handler.name() + "” is not.");
        }
        return with(copy -> copy.handlers = plus(handlers, handler));
    }

    /** Must hold after every step. A claim calls parts as a handler does, but sees no fault. */
    public Design always(String name, BooleanSupplier test) {
        return with(copy -> copy.claims = plus(claims, new Claim(name, false, test)));
    }

    /** Must hold whenever all requests are done and all workers idle, even before keys expire. */
    public Design atRest(String name, BooleanSupplier test) {
        return with(copy -> copy.claims = plus(claims, new Claim(name, true, test)));
    }

    /** Allows up to so many faults in a run; 2 by default. */
    public Design faults(int most) {
        return with(copy -> copy.mostFaults = most);
    }

    public Design withoutCrashes() {
        return with(copy -> copy.hasCrashes = false);
    }

    /** Spares the calls to these parts, or to all parts if none is named. */
    public Design withoutTimeouts(ServicePart... parts) {
        if (parts.length == 0) return with(copy -> copy.hasTimeouts = false);
        return with(copy -> copy.spared = Stream.concat(spared.stream(),
                Stream.of(parts).map(part -> part.name)).toList());
    }

    /** Assumes that each attempt ends before the keys and jobs that it holds expire. */
    public Design withoutPauses() {
        return with(copy -> copy.hasPauses = false);
    }

    /** Assumes that this part's keys outlast the whole run, as a long grace period would. */
    public Design withoutExpiry(ServicePart part) {
        return with(copy -> copy.lasting = plus(lasting, part.name));
    }

    /** Gives up after so many states; 500,000 by default. */
    public Design budget(int states) {
        return with(copy -> copy.mostStates = states);
    }

    @Override protected void validate() {
        if (mostFaults < 0) throw new IllegalArgumentException("A run has 0 or more faults.");
        if (mostStates < 1) throw new IllegalArgumentException("A budget is at least 1 state.");
    }

    /**
     * Finds a failing run with the fewest faults, and among those the shortest. A run also fails if
     * a handler throws anything but a {@link Retry}. If none does with so many faults, it looks for
     * one after which the work can no longer end.
     *
     * @throws IllegalStateException if the design cannot be checked, as when a handler does not
     *         make the same calls after the same replies
     */
    public Verdict check() {
        return refusing(() -> Search.of(this));
    }

    /** A picture in which the reader picks each step and fault. It suits only small designs. */
    public Playground play() {
        return new Playground(this);
    }

    <T> T refusing(Supplier<T> work) {
        if (handlers.isEmpty()) {
            throw new IllegalStateException("Add a handler first, with request(…) or worker(…).");
        }
        try {
            return work.get();
        } catch (Refusal refusal) {
            throw new IllegalStateException(
                    "This design cannot be checked, because " + refusal.getMessage() + ".");
        }
    }

    void setUp() {
        setUps.forEach(Runnable::run);
    }

    List<Handler> handlers() {
        return handlers;
    }

    List<Claim> claims() {
        return claims;
    }

    int mostFaults() {
        return mostFaults;
    }

    int mostStates() {
        return mostStates;
    }

    boolean hasCrashes() {
        return hasCrashes;
    }

    boolean hasTimeouts(Call call) {
        return hasTimeouts && call.kind() != Kind.SAFE && !spared.contains(call.part());
    }

    boolean hasPauses(String handler) {
        return hasPauses && handlers.stream()
                .anyMatch(one -> one.name().equals(handler) && one.role() != Role.RELIABLE);
    }

    List<String> lasting() {
        return lasting;
    }

    List<Store.Key> expiring(Store store) {
        List<Store.Key> keys = store.expiring();
        keys.removeIf(key -> lasting.contains(key.part()));
        return keys;
    }

    /** The kinds of fault that are allowed, in words. */
    List<String> faultKinds() {
        String except = spared.isEmpty() ? "" : " (not at " + String.join(" or ", spared) + ")";
        return Stream.of(hasCrashes ? "crashes" : null, hasTimeouts ? "timeouts" + except : null,
                hasPauses ? "pauses" : null).filter(Objects::nonNull).toList();
    }

    private static <T> List<T> plus(List<T> list, T item) {
        return Stream.concat(list.stream(), Stream.of(item)).toList();
    }
}
