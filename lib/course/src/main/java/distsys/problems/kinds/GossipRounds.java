package distsys.problems.kinds;

import distsys.algo.gossip.Database;
import distsys.algo.gossip.Exchange;
import distsys.algo.gossip.Item;
import distsys.model.NodeId;
import distsys.see.problem.Choice;
import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.problem.TimeFigure;
import distsys.see.problem.Typed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What each site holds after some writes, a deletion and calls of anti-entropy, and how long an
 * epidemic takes to end. The values come from {@link Database} (Demers et al. 1987, §1.3 and §2), and
 * the rounds from the recurrences of §1.3.
 */
public final class GossipRounds implements Generator<GossipRounds.Instance> {

    private static final List<String> SITES = List.of("A", "B", "C", "D");
    private static final List<String> VALUES = List.of("tea", "jam", "deleted");
    private static final String KEY = "key";
    private static final int CALLS = 5;

    /** What a site does. */
    sealed interface Event {}

    /** A deletion is a write of "deleted", which stands for the death certificate. */
    record Write(int site, String value) implements Event {}

    /** It is over before the next event. */
    record Call(int caller, int partner) implements Event {}

    /** The end of an epidemic: {@code missing} of the {@code sites} lack the update. */
    record Tail(boolean pulls, int sites, int missing) {}

    /** The tail is about another cluster. */
    record Instance(Exchange how, List<Event> events, Tail tail) {}

    /** The item that each site ends with, and the items that were written, in order. */
    private record Result(List<Item> held, List<Item> written) {
        List<Object> values() {
            return held.stream().map(Item::value).toList();
        }
    }

    @Override public Instance draw(Random random) {
        List<Integer> writers = Lists.shuffled(List.of(0, 1, 2, 3), random);
        var events = new ArrayList<Event>();
        for (String value : VALUES) events.add(new Write(writers.removeLast(), value));
        while (events.size() < VALUES.size() + CALLS) {
            var call = new Call(random.nextInt(SITES.size()), random.nextInt(SITES.size()));
            if (call.caller() != call.partner() && !events.contains(call)) events.add(call);
        }
        return new Instance(Lists.pick(List.of(Exchange.values()), random), Lists.shuffled(events, random), drawTail(random));
    }

    /** No expected number comes close to 1 with these, so rounding cannot change the answer. */
    private static Tail drawTail(Random random) {
        int sites = Lists.pick(List.of(2_000, 5_000, 40_000, 200_000), random);
        if (random.nextBoolean()) return new Tail(false, sites, Lists.pick(List.of(5, 30, 90), random));
        return new Tail(true, sites, sites / Lists.pick(List.of(5, 10, 100), random));
    }

    @Override public Optional<Problem> pose(Instance instance) {
        if (instance.events().getFirst() instanceof Call) return Optional.empty();
        Result result = play(instance.events(), instance.how());
        Item winner = Collections.max(result.written(), Comparator.comparing(Item::version));
        if (!isInstructive(result, winner)) return Optional.empty();
        Typed values = askValues(instance, result), rounds = askRounds(instance.tail());
        if (!values.defeatsMistakes() || !rounds.defeatsMistakes()) return Optional.empty();
        return Optional.of(new Problem()
                .tell("Four sites replicate one key by " + name(instance.how()) + " anti-entropy. At first all hold "
                        + "“milk”, with version number 1. A site numbers each write or deletion one above the version "
                        + "that it holds. At equal numbers, the write by the site with the later letter wins. Death "
                        + "certificates are kept.")
                .tell("Each dot is a write or deletion. Each arrow is a complete call, and points from the caller "
                        + "to its partner.")
                .show(figure(instance.events()))
                .ask(values).ask(askWinner(result, winner)).ask(rounds));
    }

    /** "The last write in time wins" must fail: the first wins a tie, or the second has built on it. */
    private static boolean isInstructive(Result result, Item winner) {
        int place = result.written().indexOf(winner);
        boolean hasSpread = Collections.frequency(result.held(), winner) > 1;
        boolean lastSiteWins = winner.by().index() == SITES.size() - 1;     // as it would in most draws
        return (place == 0 || place == 1 && winner.number() == 3) && hasSpread && !lastSiteWins
                && result.values().stream().distinct().count() == 3;
    }

    private static Result play(List<Event> events, Exchange how) {
        List<Database> sites = Stream.generate(Database::new).limit(SITES.size()).toList();
        sites.forEach(site -> site.put(KEY, "milk", NodeId.of(0)));
        var written = new ArrayList<Item>();
        for (Event event : events) {
            switch (event) {
                case Write(int site, String value) -> {
                    sites.get(site).put(KEY, value, NodeId.of(site));
                    written.add(sites.get(site).items().get(KEY));
                }
                case Call(int caller, int partner) -> {
                    if (how.pushes()) sites.get(partner).merge(sites.get(caller).items());
                    if (how.pulls()) sites.get(caller).merge(sites.get(partner).items());
                }
            }
        }
        return new Result(sites.stream().map(site -> site.items().get(KEY)).toList(), written);
    }

    private static Typed askValues(Instance instance, Result result) {
        String direction = "With " + name(instance.how()) + ", news travels " + switch (instance.how()) {
            case PUSH -> "only along an arrow.";
            case PULL -> "only against an arrow.";
            case PUSH_PULL -> "both ways in each call.";
        };
        Typed part = Typed.sequence("What do A, B, C and D hold at the end? Give four words, with “deleted” "
                + "for a death certificate.", result.values())
                .words(Stream.concat(Stream.of("milk"), VALUES.stream()).toList()).labels(SITES);
        for (Exchange other : Exchange.values()) {
            if (other == instance.how()) continue;
            part.mistake(play(instance.events(), other).values(), "That is the result of " + name(other) + ". " + direction);
        }
        List<String> histories = IntStream.range(0, SITES.size()).mapToObj(site -> history(instance, site)).toList();
        return part.positions(histories::get).explained(direction, direction + "\n" + String.join("\n", histories));
    }

    private static String history(Instance instance, int site) {
        List<String> held = IntStream.rangeClosed(0, instance.events().size())
                .mapToObj(count -> play(instance.events().subList(0, count), instance.how()).held().get(site))
                .distinct().map(GossipRounds::versioned).toList();
        return SITES.get(site) + (held.size() == 1 ? " keeps " : " holds ") + String.join(", then ", held) + ".";
    }

    private static Choice askWinner(Result result, Item winner) {
        Choice part = Choice.one("Random calls go on, with no more writes. What do all sites eventually hold?");
        for (Item item : result.written().stream().sorted(Comparator.comparing(GossipRounds::versioned)).toList()) {
            String reason = item.equals(winner) ? "The greatest version is that of %s, although it was not written last."
                    : "Compare the versions’ numbers, and then their letters: another write beats %s.";
            part.option(item.value().toString(), item.equals(winner), reason.formatted(versioned(item)));
        }
        return part;
    }

    private static Typed askRounds(Tail tail) {
        String method = tail.pulls() ? "pull" : "push";
        String question = String.format(Locale.ROOT, "In another cluster, %,d of %,d sites still lack an update. Each "
                + "site calls one random partner per round, using only %s. After how many more rounds is less than "
                + "one site expected to lack it?", tail.missing(), tail.sites(), method);
        String rule = tail.pulls() ? "Each round of pull squares the fraction of sites that lack the update."
                : "Near the end, each round of push misses 1/e, or 37%, of the sites that lack the update.";
        List<String> left = remaining(tail, tail.pulls());
        return Typed.number(question, left.size())
                .mistake(remaining(tail, !tail.pulls()).size(), "That fits " + (tail.pulls() ? "push. " : "pull. ") + rule)
                .explained(rule, rule + " That leaves " + (left.size() > 1 ? "about " : "") + String.join(", then ", left) + ".");
    }

    /** The expected number of susceptible sites after each round. */
    private static List<String> remaining(Tail tail, boolean pulls) {
        var left = new ArrayList<String>();
        double missing = tail.missing();
        while (missing >= 1) {
            missing *= pulls ? missing / tail.sites() : 1 / Math.E;
            left.add(missing < 1 ? "less than one" : String.format(Locale.ROOT, missing < 2 ? "%.1f" : "%,.0f", missing));
        }
        return left;
    }

    private static Figure figure(List<Event> events) {
        var figure = new TimeFigure(SITES, -1, 2 * events.size() - 1);
        var told = new ArrayList<String>();
        for (Event event : events) {
            int time = 2 * told.size();
            switch (event) {
                case Write(int site, String value) -> {
                    figure.event(site, time, value);
                    told.add(SITES.get(site) + (value.equals("deleted") ? " deletes the key" : " writes " + value));
                }
                case Call(int caller, int partner) -> {
                    figure.message(caller, time, partner, time);
                    told.add(SITES.get(caller) + " calls " + SITES.get(partner));
                }
            }
        }
        return figure.figure("In order: " + String.join("; ", told) + ".");
    }

    private static String versioned(Item item) {
        String writer = item.number() == 1 ? "" : ", by " + SITES.get(item.by().index());
        return "“" + item.value() + "” (" + item.number() + writer + ")";
    }

    private static String name(Exchange how) {
        return how.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
