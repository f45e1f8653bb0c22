package distsys.problems.kinds;

import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.problem.TimeFigure;
import distsys.see.problem.Typed;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Set a clock from one exchange with a time server, and bound its error. The library has no NTP
 * client, so the answers are the formulas of RFC 5905, section 8, with the minimum delay of
 * Cristian 1989. The test searches through the offsets, and lets a simulated clock drift.
 */
public final class ClockOffset implements Generator<ClockOffset.Exchange> {

    /** In parts per million. Each divides 1,000, so that the answer is a whole number of seconds, of at most three digits. */
    private static final List<Integer> DRIFTS = List.of(50, 100, 200);

    /**
     * Times are in milliseconds: {@code asked} and {@code heard} on the client's clock,
     * {@code received} and {@code replied} on the server's.
     *
     * @param fastest   the least time that a message takes
     * @param tolerance the largest error that the client can accept
     */
    record Exchange(int asked, int received, int replied, int heard, int fastest, int drift, int tolerance) {

        int waited() {
            return heard - asked;
        }

        int held() {
            return replied - received;
        }

        int inFlight() {
            return waited() - held();
        }
    }

    @Override public Exchange draw(Random random) {
        int asked = 10 * random.nextInt(20, 80), received = asked + 5 * random.nextInt(-20, 30);
        int held = 2 * random.nextInt(2, 9), inFlight = 2 * random.nextInt(8, 25);
        return new Exchange(asked, received, received + held, asked + held + inFlight, random.nextInt(2, 6),
                Lists.pick(DRIFTS, random), 10 * random.nextInt(3, 6));
    }

    @Override public Optional<Problem> pose(Exchange exchange) {
        Typed estimate = estimate(exchange), range = range(exchange), lifetime = lifetime(exchange);
        if (!Stream.of(estimate, range, lifetime).allMatch(Typed::defeatsMistakes)) return Optional.empty();
        return Optional.of(new Problem()
                .tell("A client asks a time server, whose clock is exact. Each number is the time in ms on that machine’s own "
                        + "clock; the drawing is not to scale. A message takes at least " + exchange.fastest()
                        + " ms, and nothing else is known about delays. Ignore drift during the exchange.")
                .show(figure(exchange)).ask(estimate).ask(range).ask(lifetime));
    }

    private static Figure figure(Exchange exchange) {
        return new TimeFigure(List.of("server", "client"), 0, 10).message(1, 1, 0, 4).message(0, 6, 1, 9)
                .event(1, 1, String.valueOf(exchange.asked())).event(0, 4, String.valueOf(exchange.received()))
                .event(0, 6, String.valueOf(exchange.replied())).event(1, 9, String.valueOf(exchange.heard()))
                .figure("The client asks at %s. The server gets the request at %s and replies at %s. The client gets the reply at %s."
                        .formatted(exchange.asked(), exchange.received(), exchange.replied(), exchange.heard()));
    }

    private static Typed estimate(Exchange exchange) {
        int replied = exchange.replied(), half = exchange.inFlight() / 2;
        return Typed.number("When the reply arrives, the client sets its clock to NTP’s estimate of the time. "
                        + "What is that estimate, in ms?", replied + half)
                .explained("The client waited %s ms. For how much of that was a message in flight?".formatted(exchange.waited()),
                        ("The client waited %s ms and the server held the request for %s ms, so the messages took %s ms together. "
                                + "NTP assumes that the reply took half of that: %s + %s = %s.")
                                .formatted(exchange.waited(), exchange.held(), exchange.inFlight(), replied, half, replied + half))
                .mistake(replied, "It was " + replied + " when the reply left, and the reply took time to arrive.")
                .mistake(replied + exchange.waited() / 2, heldReason(exchange))
                .mistake(replied + exchange.inFlight(),
                        "The " + exchange.inFlight() + " ms cover both messages. Add only the reply’s share.")
                .mistake(exchange.received() + half, "Count from " + replied + ", when the reply left the server.")
                .mistake(exchange.heard(), "That is what the client’s clock shows before it is corrected.");
    }

    private static Typed range(Exchange exchange) {
        int replied = exchange.replied(), fastest = exchange.fastest(), slowest = exchange.inFlight() - fastest;
        return Typed.sequence("At that moment, what are the earliest and latest times that the server’s clock could show, "
                        + "in that order?", List.of(replied + fastest, replied + slowest))
                .explained("Give two times. The reply left at " + replied + ": how fast and how slow can it have been?",
                        "The reply took at least %s ms. So did the request, so the reply took at most %s − %s = %s ms. It left at %s."
                                .formatted(fastest, exchange.inFlight(), fastest, slowest, replied))
                .labels(List.of("earliest", "latest"))
                .positions(at -> at == 0 ? "For the earliest time, let the reply, sent at " + replied + ", be as fast as possible."
                        : "For the latest time, let the request take only " + fastest + " ms. How long did the reply take then?")
                .mistake(List.of(replied, replied + exchange.inFlight()),
                        "That allows a message to take no time, but each takes at least " + fastest + " ms.")
                .mistake(List.of(replied + fastest, replied + exchange.waited() - fastest), heldReason(exchange));
    }

    private static Typed lifetime(Exchange exchange) {
        int error = exchange.inFlight() / 2 - exchange.fastest(), tolerance = exchange.tolerance();
        int secondsPerMilli = 1_000 / exchange.drift(), seconds = (tolerance - error) * secondsPerMilli;
        String rate = "A drift of %s parts per million adds 1 ms every %s s.".formatted(exchange.drift(), secondsPerMilli);
        return Typed.number(("From then on, the client’s clock drifts by at most %s parts per million. For how many seconds "
                        + "is it certain to stay within %s ms of the server’s?").formatted(exchange.drift(), tolerance), seconds)
                .explained(rate + " How wrong can the clock be to begin with?",
                        "The estimate is in the middle of the range, so it is off by at most %s ms. %s That gives (%s − %s) × %s = %s s."
                                .formatted(error, rate, tolerance, error, secondsPerMilli, seconds))
                .mistake(tolerance * secondsPerMilli,
                        "The estimate can already be wrong, so not all of the " + tolerance + " ms are left for drift.")
                .mistake((tolerance - exchange.inFlight() / 2) * secondsPerMilli,
                        "The initial error is less than half the round trip, since a message takes at least %s ms."
                                .formatted(exchange.fastest()))
                .mistake((tolerance - 2 * error) * secondsPerMilli,
                        "The range is " + 2 * error + " ms wide, but the estimate is in its middle.");
    }

    private static String heldReason(Exchange exchange) {
        return "The server held the request for %s of the %s ms. Subtract that first: no message was in flight then."
                .formatted(exchange.held(), exchange.waited());
    }
}
