package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static distsys.Lab.sketch;

import distsys.Cluster;
import distsys.Sketch;
import distsys.algo.fallacies.Caller;
import distsys.algo.fallacies.Server;
import distsys.model.Node;
import distsys.model.Signed;
import distsys.see.StateTimeline;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** The pictures of "Eight fallacies". */
public final class FallacyFigures {

    private FallacyFigures() {}

    /** A server, and a client that makes this many calls to it, one after another. */
    public static Cluster<Node<?>> purchase(int calls) {
        return cluster(1, Server::new).with(1, () -> new Caller(calls));
    }

    /** The same purchase on three networks. */
    public static StateTimeline threePurchases() {
        var nearby = purchase(10).latency(constant(ms(1))).run();
        var overseas = purchase(10).latency(constant(ms(45))).run();
        Duration annDone = Caller.in(nearby.nodes()).finished();
        Duration bobDone = Caller.in(overseas.nodes()).finished();
        var unlucky = nearby.losing(nearby.trace().ofKind(Kind.SEND).getFirst().seq());
        Duration cemDone = Caller.in(unlucky.nodes()).finished();
        Duration shown = ms(1_200);
        return nearby.timeline().bar("Ann", ms(0), annDone, "waits")
                .bar("Ann", annDone, shown, "done after " + annDone.toMillis() + " ms")
                .bar("Bob", ms(0), bobDone, "waits for ten round trips")
                .bar("Bob", bobDone, shown, "done after " + bobDone.toMillis() + " ms")
                .bar("Cem", ms(0), shown, cemDone == null ? "hangs forever"
                        : "done after " + cemDone.toMillis() + " ms")
                .tone("wait", "waits").tone("good", "done").tone("harm", "hangs")
                .rows("Ann", "Bob", "Cem").icon("Ann Bob Cem", "person").between(ms(0), shown)
                .title("The same purchase is instant, crawls, or never ends")
                .subtitle("Ann is next to the server, Bob is overseas, "
                        + "and Cem’s first request is lost");
    }

    /** One value for each x. */
    public static double[] each(double[] xs, DoubleUnaryOperator y) {
        return Arrays.stream(xs).map(y).toArray();
    }

    /** The prediction's number of calls at which the share of failures is nearest to half. */
    public static String nearestToHalf(IntToDoubleFunction shareOfFailures) {
        var options = new HashMap<Double, String>();
        for (int calls : List.of(10, 35, 70, 500)) {
            options.put(shareOfFailures.applyAsDouble(calls), "about " + calls);
        }
        return Guesses.nearest(0.5, options);
    }

    /** An original, a replay and a forgery. */
    public static Sketch whatMalloryDoes() {
        return sketch("One message from the owner, three at the door", "owner", "Mallory", "door")
                .icon("owner Mallory", "person")
                .arrow("owner", "Mallory", "open", "The owner wants the door to open once.")
                .arrow("Mallory", "door", "original",
                        "Mallory forwards the message, as a router should.")
                .arrow("Mallory", "door", "replay",
                        "Later he sends a copy, which is the same in every byte.")
                .arrow("Mallory", "door", "forgery",
                        "He also writes a new message, and puts the owner's name on it.")
                .role("owner", "may open the door").role("Mallory", "runs the router")
                .role("door", "must tell them apart");
    }

    /** Counts the originals, replays and forgeries that a door accepts. Node 1 is the owner. */
    public static String byOrigin(List<? extends Signed<?>> accepted) {
        var owners = accepted.stream().filter(message -> message.signer().index() == 1).toList();
        long originals = owners.stream().distinct().count();
        return "opens for %d originals, %d replays, %d forgeries"
                .formatted(originals, owners.size() - originals, accepted.size() - owners.size());
    }

    /** Every hundredth of a second from 0 to 2 s, in seconds. */
    public static double[] moments() {
        return IntStream.rangeClosed(0, 200).mapToDouble(i -> i / 100.0).toArray();
    }

    /** How many of these times, in milliseconds, have come by each of the {@link #moments}. */
    public static double[] runningCount(List<Long> times) {
        return each(moments(), moment -> times.stream().filter(at -> at <= 1_000 * moment).count());
    }
}
