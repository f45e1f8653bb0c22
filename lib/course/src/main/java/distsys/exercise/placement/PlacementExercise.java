package distsys.exercise.placement;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.placement.Placement;
import distsys.algo.placement.Plan;
import distsys.algo.placement.Sites;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.see.Chart;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Say how long a write takes, and place the servers so that clients wait as little as possible. */
@Asks(id = "47-placement", title = "47 · place the servers", type = Placement.class, answer = "MyPlacement",
        explanation = "The leader waits only for its nearest followers, as many as a majority needs. The others can be anywhere, so put "
                + "them where the next disaster will not be. But the leader may change, and then other distances count.",
        visible = @Runs(seeds = 30, length = 3, nodes = {5, 6, 7}), submission = @Runs(seeds = 300, length = 3, nodes = {5, 6, 7}))
@Stage(id = "quorum", title = "The fastest quorum", checks = {"majority", "atOnce"}, seeds = 30,
        task = "Write `commit`: how long after the leader has received a write does it know that a majority of all servers has it?",
        calls = "sites.roundTrip(a, b): the round-trip time between two cities, in ms",
        rules = {
            @Rule(value = "A majority is more than half", mutant = "Half"),
            @Rule(value = "The leader is part of it", mutant = "ForgetsItself"),
            @Rule(value = "The leader must get the replies", mutant = "OneWay"),
            @Rule(value = "It does not wait for the other followers", mutant = "Everybody")})
@Stage(id = "plan", title = "The best plan", checks = {"whole", "best"}, seeds = 30,
        task = "Write `place`: give each server its own city. A write waits for its round trip to the leader, plus `commit`. Make that "
                + "wait as short as possible, averaged over all writes.",
        calls = {"sites.count(): the number of cities", "sites.writes(city): its writes per second, which may be millions",
                "new Plan(leader, followers): the cities that you choose"},
        rules = {
            @Rule(value = "The leader is one of the servers", mutant = "OneTooMany"),
            @Rule(value = "Each server has its own city", mutant = "Together"),
            @Rule(value = "A write waits for its round trip to the leader", mutant = "ForgetsClients"),
            @Rule(value = "It also waits for the commit", mutant = "ForgetsServers"),
            @Rule(value = "The average is over all writes", mutant = "EveryCityAlike")})
public final class PlacementExercise implements Exercise {

    /** Two plans that differ by less than rounding are as good as each other. */
    private static final double ROUNDING = 1e-6;

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A majority of all servers must have the write", mutant = "Half"),
            @Rule(value = "The leader is one of the majority, and counts once", mutant = "CountsLeaderTwice"),
            @Rule(value = "The leader must have heard of it: that takes a round trip", mutant = "OneWay"),
            @Rule(value = "Round trips may be long", mutant = "CapsRoundTrips")},
            hints = {
                "Sort the round trips in the report. How many followers have replied by the time that commit(…) returns?",
                "The leader must know that more than half of all servers have the write. It counts itself once, and each follower after "
                        + "a full round trip.",
                "There are followers.size() + 1 servers. Work out their majority, subtract the leader, and return the round trip to the "
                        + "farthest of that many nearest followers."})
    @DisplayName("A write does not count as committed before the leader knows that a majority has it")
    void majority(Trials<Placement> trials) {
        trials.each(trial -> commits(trial, true));
    }

    @Order(2)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "The leader does not wait for all followers", mutant = "Everybody"),
            @Rule(value = "A majority of the servers is enough; a majority of the followers is not needed", mutant = "ForgetsItself"),
            @Rule(value = "Followers that are equally far away all count", mutant = "DropsTies"),
            @Rule(value = "Only the slowest server of the majority counts, not the mean", mutant = "Mean")},
            hints = {
                "Sort the round trips in the report. Which reply completes the majority, and what does commit(…) return?",
                "The leader asks all followers in parallel, and is itself part of the majority. Slower followers do not matter.",
                "Sort the round trips in a list, keeping equal ones. With three servers return the shortest; with four or five, the "
                        + "second shortest."})
    @DisplayName("A write is committed as soon as the leader knows that a majority has it")
    void atOnce(Trials<Placement> trials) {
        trials.ifNever("did commit wait for a follower").each(trial -> commits(trial, false));
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "The plan has as many servers as asked for, the leader included", mutant = "OneTooMany"),
            @Rule(value = "No two servers are in the same city", mutant = "Together")},
            hints = {
                "List the cities in the Plan that place(…) returns, the leader's included. How many are there, and are they all "
                        + "different?",
                "The leader is one of the servers. Each server has its own city, from 0 to sites.count() − 1.",
                "Choose a leader, remove its city from the candidates, and take servers − 1 of the others as followers."})
    @DisplayName("A plan has as many servers as asked for, each in a different city")
    void whole(Trials<Placement> trials) {
        trials.each(trial -> {
            Placement answer = trial.make();
            var plans = new ArrayList<Plan>();
            for (Sites sites : maps(trial)) {
                Plan plan = answer.place(sites, servers(trial));
                Violation wrong = wrong(sites, servers(trial), plan);
                if (wrong != null) throw wrong;
                plans.add(plan);
            }
            trial.illustrate(() -> waits(maps(trial).getFirst(), plans.getFirst()));
        });
    }

    @Order(4)
    @Property(kind = Kind.BUDGET, points = 3, rules = {
            @Rule(value = "The leader need not be in the city that writes most", mutant = "Busiest"),
            @Rule(value = "It may even be in a city that never writes", mutant = "SkipsQuietCities"),
            @Rule(value = "Each call is about the map that it is given", mutant = "RemembersFollowers"),
            @Rule(value = "A client waits for the round trip to the leader", mutant = "ForgetsClients"),
            @Rule(value = "A client waits for the commit, too", mutant = "ForgetsServers"),
            @Rule(value = "The average is over all writes, not over all cities", mutant = "EveryCityAlike"),
            @Rule(value = "Less is less, even if it is only a fraction of a millisecond", mutant = "RoundsTheMean"),
            @Rule(value = "A few writes among millions may decide", mutant = "ComparesFloats"),
            @Rule(value = "There may be millions of writes per second", mutant = "SumsInInt")},
            hints = {
                "Work out how long each city's writes wait under your plan, and under the better one if the report has one.",
                "A write waits for the round trip to the leader, plus the commit. Each city counts in proportion to its writes.",
                "Try every city as the leader, with the servers − 1 nearest others as followers. Sum writes × waiting time over all "
                        + "cities, multiplying in long, and keep the smallest sum."})
    @DisplayName("No other plan lets clients wait less")
    void best(Trials<Placement> trials) {
        trials.ifNever("was there a plan with the right number of servers").each(trial -> {
            Placement answer = trial.make();
            for (Sites sites : maps(trial)) unbeaten(trial, sites, answer.place(sites, servers(trial)));
        });
    }

    private static void unbeaten(Trial<Placement> trial, Sites sites, Plan plan) {
        if (wrong(sites, servers(trial), plan) != null) return;                     // told by another property
        trial.acted();
        Plan best = Delays.best(sites, servers(trial));
        double waiting = Delays.waiting(sites, plan), least = Delays.waiting(sites, best);
        if (best.leader() != busiest(sites)) trial.saw("a best leader that is not where most writes come from");
        if (waiting <= least + ROUNDING) return;
        int digits = waiting - least < 0.001 ? 6 : 3;
        throw broken("clients-could-wait-less", "Clients could wait less.",
                "For " + servers(trial) + " servers, your plan has " + costs(sites, plan)
                + ". A better one has " + costs(sites, best) + ". Writes per second, by city: " + sites.writes() + ".")
                .expected(ms(least, digits) + " on average", ms(waiting, digits));
    }

    // ------------------------------------------------------------------ what is asked

    /** One object is asked about both maps, so what it remembers of the first must not spoil the second. */
    private static List<Sites> maps(Trial<?> trial) {
        Draws draws = trial.draws(3);
        Sites odd = draws.nextInt(5) == 0 ? Delays.closeRace(draws, trial.size()) : Delays.irregular(draws, trial.size());
        return List.of(Delays.map(trial.draws(1), trial.size()), odd);
    }

    /** Three to five. */
    private static int servers(Trial<?> trial) {
        return 2 + trial.length();
    }

    private static void commits(Trial<Placement> trial, boolean tooShort) {
        Placement answer = trial.make();
        for (Sites sites : maps(trial)) commit(trial, answer, sites, tooShort);
    }

    /** Asks about servers in some of the cities; fails where the answer is too short, or where it is too long. */
    private static void commit(Trial<Placement> trial, Placement answer, Sites sites, boolean tooShort) {
        Draws draws = trial.draws(2);
        var places = new ArrayList<>(IntStream.range(0, sites.count()).boxed().toList());
        int leader = places.remove(draws.nextInt(places.size()));
        while (places.size() > servers(trial) - 1) places.remove(draws.nextInt(places.size()));
        List<Integer> followers = List.copyOf(draws.shuffled(places));
        int right = Delays.commit(sites, leader, followers), said = answer.commit(sites, leader, followers);
        if (said > 0) trial.acted();
        trial.illustrate(() -> replies(sites, leader, followers, said));
        if (tooShort ? said >= right : said <= right) return;
        String trips = followers.stream().map(f -> sites.roundTrip(leader, f) + " ms").collect(Collectors.joining(", "));
        throw broken(tooShort ? "write-not-committed-yet" : "write-committed-earlier",
                tooShort ? "The write is not committed yet." : "The write was committed earlier.",
                "There are " + servers(trial)
                + " servers. The round trips from the leader to its followers take " + trips + ".").expected(right + " ms", said + " ms");
    }

    private static Violation wrong(Sites sites, int servers, Plan plan) {
        if (plan == null) return broken("no-plan", "There is no plan.", "Your place(…) returned null.");
        var all = new ArrayList<>(plan.followers());
        all.add(plan.leader());
        boolean exist = all.stream().allMatch(p -> p >= 0 && p < sites.count());
        if (exist && all.size() == servers && new HashSet<>(all).size() == servers) return null;
        return broken("no-plan", "That is no plan for " + servers + " servers.", "Yours has " + words(plan) + ". The cities are 0 to "
                + (sites.count() - 1) + ".").expected(servers + " different cities, the leader's included", Plural.of(all.size(), "server")
                + " in " + new HashSet<>(all).size() + " different cities");
    }

    private static int busiest(Sites sites) {
        return IntStream.range(0, sites.count()).boxed().max(Comparator.comparing(sites::writes)).orElseThrow();
    }

    private static String words(Plan plan) {
        return "the leader in city " + plan.leader() + " and the followers in " + plan.followers().stream().sorted().toList();
    }

    private static String costs(Sites sites, Plan plan) {
        return words(plan) + ": a commit takes " + Delays.commit(sites, plan.leader(), plan.followers())
                + " ms, and the cities' round trips to the leader take " + sites.roundTrips().get(plan.leader()) + " ms";
    }

    private static Chart replies(Sites sites, int leader, List<Integer> followers, int said) {
        var nearestFirst = followers.stream().sorted(Comparator.comparing(city -> sites.roundTrip(leader, city))).toList();
        return Chart.of("With " + (followers.size() + 1) + " servers, your leader commits after " + said + " ms")
                .x("follower").y("its reply arrives after (ms)")
                .bars("round trip", names(nearestFirst), nearestFirst.stream().mapToDouble(c -> sites.roundTrip(leader, c)).toArray());
    }

    private static Chart waits(Sites sites, Plan plan) {
        int commit = Delays.commit(sites, plan.leader(), plan.followers());
        var cities = IntStream.range(0, sites.count()).boxed().toList();
        return Chart.of("Your plan has " + words(plan)).x("a write from").y("waits for (ms)")
                .bars("wait", names(cities), cities.stream().mapToDouble(c -> sites.roundTrip(c, plan.leader()) + commit).toArray());
    }

    private static String[] names(List<Integer> cities) {
        return cities.stream().map(city -> "city " + city).toArray(String[]::new);
    }

    private static String ms(double millis, int digits) {
        return String.format(Locale.ROOT, "%." + digits + "f ms", millis);
    }
}
