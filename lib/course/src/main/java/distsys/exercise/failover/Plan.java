package distsys.exercise.failover;

import distsys.algo.failover.Controller;
import distsys.exercise.failover.Service.Lead;
import distsys.model.Keyed;
import distsys.run.Fault;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The faults of one {@link Weather}, and the outages that the controller has to deal with. */
final class Plan {

    /** A server fails; from {@code free} on, nothing keeps the controller from replacing it. Times are in milliseconds. */
    record Outage(int server, int at, int free, String what) {
        /** Stands for whichever server is the primary. */
        static final int PRIMARY = -1;

        /** By when the server must have been replaced. */
        int deadline() {
            return Math.max(free, at + PATIENCE) + SOON;
        }
    }

    static final int CONTROLLER = 0, CUSTOMER = 4;

    private static final List<Integer> SERVERS = List.of(1, 2, 3);
    /** How many milliseconds a failover may take, from the moment at which it is both due and possible. */
    private static final int SOON = 1_000;
    private static final int PATIENCE = (int) Controller.PATIENCE.toMillis();
    /** Time for some writes after a deadline. */
    private static final int WRITES = 200;
    /** From one outage to the next. */
    private static final int ROUND = PATIENCE + SOON + WRITES;
    private static final int LONG_OUTAGE = 65_000, FAILOVERS = 132;
    /** How long the links are flaky, and how often another silence begins meanwhile. */
    private static final int FLAKY_UNTIL = 3_500, SILENCE_EVERY = 400;

    final List<Fault> faults = new ArrayList<>();
    final List<Outage> outages = new ArrayList<>();
    /** When the run ends if it has no outages. */
    private final int length;

    Plan(Weather weather, Keyed draws) {
        length = weather == Weather.FLAKY_LINKS ? FLAKY_UNTIL : 2_000;
        int at = 250 + draws.nextInt(200), ahead = 2 + draws.nextInt(2), behind = 5 - ahead;
        switch (weather) {
            case CRASH -> {
                cut(at - 200, at, 1, behind);
                faults.add(new Fault.Crash(ms(at), null, 1));
                // The second round of fences overtakes the first. By then the server that was behind follows the new primary, so its
                // late answer has a greater end than the late answer of the new primary itself.
                int beat = (at - 1) / 50 * 50;
                faults.add(new Fault.Lag(ms(beat + 295), ms(beat + 375), List.of(CONTROLLER), List.of(behind), ms(170)));
                lag(beat + 295, beat + 375, ahead, ms(170));
                outages.add(new Outage(1, at, at, "crashed at " + Times.text(ms(at))));
            }
            case BLIP -> {
                cut(at, at + 420, 1, CONTROLLER);
                for (int server = 2; server <= 3; server++) lag(at + 250, at + 550, server, ms(200 + draws.nextInt(100)));
                // From then on, too, an answer takes longer than from one look() to the next.
                for (int server = 2; server <= 3; server++) lag(at + 550, at + PATIENCE + SOON, server, ms(60));
                outages.add(new Outage(1, at, at, "was cut off from the controller for 420 ms from " + Times.text(ms(at)) + " on"));
            }
            case SLOW -> {
                cut(100, 600, behind, CONTROLLER);
                Duration by = draws.chance(0.5) ? ms(250).minusNanos(500_000) : ms(100 + draws.nextInt(150));
                for (int from = 700; from <= 1_500; from += 400) lag(from, from + 300, 1, by);
            }
            case SPLIT -> {
                int healed = at + (draws.nextInt(4) == 0 ? 6_000 : 500 + draws.nextInt(1_000));
                faults.add(new Fault.Cut(ms(at), ms(healed), List.of(CONTROLLER, behind), List.of(1, ahead), false));
                lag(at + 250, at + 450, behind, ms(200));                   // the fence is repeated meanwhile, and each is answered
                outages.add(new Outage(1, at, healed, "was cut off from the controller, together with n" + ahead + ", from "
                        + Times.text(ms(at)) + " until " + Times.text(ms(healed))));
            }
            case PLAIN_CRASH -> crash(at);
            case SLOW_SUCCESSOR -> {
                crash(275);
                // The failover is due at 600 ms, and several calls of look() pass until the next heartbeat.
                faults.add(new Fault.Late(ms(575), ms(875), "Beat", ms(200)));
                silence(275 + ROUND, 275 + ROUND + 420);
            }
            case FIRST_EDGE -> edge(false);
            case N2_BEHIND -> leaveBehind(at, 2, 3);
            case N3_BEHIND -> leaveBehind(at, 3, 2);
            case EDGE -> edge(draws.chance(0.5));
            case MUTE -> {
                faults.add(new Fault.Cut(ms(0), null, List.of(1), List.of(CONTROLLER, 2, 3), false));
                outages.add(new Outage(1, 0, 0, "was cut off from the start"));
            }
            case SUCCESSOR -> silence(at, at + 420);
            case LONG -> {
                int healed = at + LONG_OUTAGE + draws.nextInt(2_000);
                cut(at - 200, at, 1, behind);
                faults.add(new Fault.Crash(ms(at), null, 1));
                cut(at, healed, ahead, CONTROLLER);
                cut(at, healed, ahead, behind);
                rest(at, healed);
                outages.add(new Outage(1, at, healed, "crashed at " + Times.text(ms(at)) + ", while n" + ahead + " was cut off until "
                        + Times.text(ms(healed))));
            }
            case MARATHON -> {
                int over = 500 * FAILOVERS;
                for (int from = 0; from < over; from += 500) mute(from + 20, from + 370);
                rest(1_000, over);
                silence(over + ROUND, over + ROUND + 420);
            }
            case FLAKY_LINKS -> flakyLinks(draws);
            case AGAIN -> {
                isolate(at, 800, 1, behind);
                lag(at + 250, at + 420, behind, ms(ROUND + 100));
                isolate(at + ROUND, 900, ahead, 1);
                lag(at + ROUND + 250, at + ROUND + 550, behind, ms(400));
                isolate(at + 2 * ROUND, 2 * ROUND, behind, draws.chance(0.5) ? 1 : ahead);
            }
        }
    }

    /** When the run ends, in milliseconds. */
    int end() {
        return outages.isEmpty() ? length : outages.getLast().deadline() + WRITES;
    }

    /** The links from the controller never fail, so that promotions arrive. Only fences are late on them. */
    private void flakyLinks(Keyed draws) {
        for (int from = 100; from < FLAKY_UNTIL; from += SILENCE_EVERY) {
            int until = from + SILENCE_EVERY - 20 + draws.nextInt(100);
            int server = draws.pick(SERVERS), other = 1 + (server + draws.nextInt(2)) % 3;
            // Which server leads depends on the answer, so sometimes none of them is heard.
            if (draws.chance(0.25)) mute(from, until);
            else faults.add(new Fault.Cut(ms(from), ms(until), List.of(draws.pick(SERVERS)), List.of(CONTROLLER), true));
            if (draws.chance(0.7)) faults.add(new Fault.Cut(ms(from), ms(until), List.of(server), List.of(other), draws.chance(0.5)));
            // A failover may begin now. Each round of fences and replies has delays of its own, so they overtake each other.
            for (int round = from + PATIENCE - 25; round < from + PATIENCE + 175; round += 50) {
                if (draws.chance(0.4)) faults.add(new Fault.Late(ms(round), ms(round + 50), "Fence", delay(draws)));
                if (draws.chance(0.6)) lag(round, round + 50, draws.pick(SERVERS), delay(draws));
            }
        }
    }

    /** From less than the time between two calls of look() to more than a whole failover. */
    private static Duration delay(Keyed draws) {
        return ms(25 << draws.nextInt(6)).plusNanos(draws.nextInt(25_000_000));
    }

    private void crash(int at) {
        faults.add(new Fault.Crash(ms(at), null, 1));
        outages.add(new Outage(1, at, at, "crashed at " + Times.text(ms(at))));
    }

    /** The backup that lacks writes answers first, and the other one only after the next look(). */
    private void leaveBehind(int at, int behind, int ahead) {
        faults.add(new Fault.Cut(ms(at), null, List.of(1), List.of(CONTROLLER, behind), false));
        lag(at, at + ROUND, ahead, ms(60));
        outages.add(new Outage(1, at, at, "was cut off from the controller and from n" + behind + " at " + Times.text(ms(at))));
    }

    /** Heartbeats leave, and look() is called, at multiples of 50 ms. A message takes 1 ms. */
    private void edge(boolean afterFailover) {
        if (afterFailover) silence(100, 520);
        int exact = afterFailover ? 100 + ROUND : 100, longer = exact + 700;
        for (int server : SERVERS) {
            lag(exact, exact + 1, server, ms(49));
            lag(exact + PATIENCE, exact + PATIENCE + 1, server, ms(49));
            lag(longer, longer + 1, server, ms(47));
        }
        mute(exact + 51, exact + PATIENCE - 1);
        // The last look() before the next heartbeat finds a silence of PATIENCE and 2 ms.
        int last = longer + 48, next = last + PATIENCE + 3;
        mute(last + 1, next - 2);
        outages.add(new Outage(Outage.PRIMARY, last, next, "was silent from " + Times.text(ms(last)) + " until " + Times.text(ms(next))));
    }

    /** The first primary is heard again by then, so the controller can reach both of the other servers. */
    void isolateSuccessor(Lead lead) {
        if (lead.server() == 1) return;
        Duration since = Duration.ofNanos(lead.event().time() + 1);
        faults.add(new Fault.Cut(since, null, List.of(lead.server()), List.of(CONTROLLER, 1, 5 - lead.server()), false));
        int at = (int) since.toMillis() + 1;
        outages.add(new Outage(lead.server(), at, at, "was cut off as soon as it had been promoted, at " + Times.text(since)));
    }

    /** Whichever server is the primary has to be replaced. */
    private void silence(int from, int until) {
        mute(from, until);
        outages.add(new Outage(Outage.PRIMARY, from, until, "could not be heard from " + Times.text(ms(from)) + " until "
                + Times.text(ms(until)) + ", like the other servers"));
    }

    /** The controller hears no server. What it sends still arrives, so no promotion is lost. */
    private void mute(int from, int until) {
        faults.add(new Fault.Cut(ms(from), ms(until), SERVERS, List.of(CONTROLLER), true));
    }

    /** The customer takes a break: each write ships the whole log, which would make a long run slow. */
    private void rest(int from, int until) {
        faults.add(new Fault.Pause(ms(from), ms(until), CUSTOMER));
    }

    /** Another server misses this one's last writes, so it is known which of them leads next. */
    private void isolate(int at, int length, int server, int behind) {
        cut(at - 200, at, server, behind);
        for (int other = 0; other < CUSTOMER; other++) if (other != server) cut(at, at + length, server, other);
        outages.add(new Outage(server, at, at, "was cut off from the controller and the other servers from " + Times.text(ms(at))
                + " until " + Times.text(ms(at + length))));
    }

    private void cut(int from, int until, int one, int other) {
        faults.add(new Fault.Cut(ms(from), ms(until), List.of(one), List.of(other), false));
    }

    private void lag(int from, int until, int server, Duration by) {
        faults.add(new Fault.Lag(ms(from), ms(until), List.of(server), List.of(CONTROLLER), by));
    }

    static Duration ms(int millis) {
        return Duration.ofMillis(millis);
    }
}
