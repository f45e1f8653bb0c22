package distsys.exercise.placement;

import distsys.algo.placement.Placement;
import distsys.algo.placement.Plan;
import distsys.algo.placement.Sites;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Wrong ideas of how long a write takes, and of where servers should be. */
@Mutants(value = "47-placement", shows = "a best leader that is not where most writes come from")
final class PlacementMutants {

    private PlacementMutants() {}

    /** What all of them start from. */
    abstract static class Base implements Placement {

        @Override public int commit(Sites sites, int leader, List<Integer> followers) {
            List<Integer> trips = trips(sites, leader, followers);
            return trips.get(majority(trips.size()) - 1);
        }

        /** To each server, the leader included, sorted. */
        List<Integer> trips(Sites sites, int leader, List<Integer> followers) {
            var trips = new ArrayList<>(followers.stream().map(f -> sites.roundTrip(leader, f)).toList());
            trips.add(0);
            trips.sort(null);
            return trips;
        }

        int majority(int servers) {
            return servers / 2 + 1;
        }

        @Override public Plan place(Sites sites, int servers) {
            return IntStream.range(0, sites.count()).mapToObj(leader -> new Plan(leader, followers(sites, leader, servers)))
                    .min(Comparator.comparing(plan -> cost(sites, plan))).orElseThrow();
        }

        List<Integer> followers(Sites sites, int leader, int servers) {
            return IntStream.range(0, sites.count()).filter(p -> p != leader).boxed()
                    .sorted(Comparator.comparing(p -> sites.roundTrip(leader, p))).limit(servers - 1).toList();
        }

        long cost(Sites sites, Plan plan) {
            long sum = 0;
            for (int p = 0; p < sites.count(); p++) {
                sum += (long) sites.writes(p) * (sites.roundTrip(p, plan.leader()) + commit(sites, plan.leader(), plan.followers()));
            }
            return sum;
        }
    }

    @Mutant(value = "counts the leader twice", fails = "majority", hints = {
            "Count the servers that have the write after this time. Is the leader among them twice?",
            "Of five servers, three are a majority: the leader and its two nearest followers."})
    static final class CountsLeaderTwice extends Base {
        @Override List<Integer> trips(Sites sites, int leader, List<Integer> followers) {
            List<Integer> trips = super.trips(sites, leader, followers);
            trips.addFirst(0);
            return trips;
        }

        @Override int majority(int servers) {
            return (servers - 1) / 2 + 1;
        }
    }

    @Mutant(value = "takes half of the servers for a majority", fails = "majority", hints = {
            "How many servers are there, and how many have the write after this time?",
            "Of four servers, two are no majority. A majority is servers / 2 + 1, the leader included."})
    static final class Half extends Base {
        @Override int majority(int servers) {
            return (servers + 1) / 2;
        }
    }

    @Mutant(value = "counts the way there, not the response", fails = "majority", hints = {
            "After this time the followers have the write. Does the leader know it?",
            "The leader has to hear from the followers: count the whole round trip."})
    static final class OneWay extends Base {
        @Override public int commit(Sites sites, int leader, List<Integer> followers) {
            return super.commit(sites, leader, followers) / 2;
        }
    }

    @Mutant(value = "takes the mean of all round trips", fails = "atOnce", hints = {
            "Which follower is the last one that the leader has to wait for?",
            "Sort the round trips to the followers, and take that of the last one that the majority needs."})
    static final class Mean extends Base {
        @Override public int commit(Sites sites, int leader, List<Integer> followers) {
            return (int) followers.stream().mapToInt(f -> sites.roundTrip(leader, f)).average().orElse(0);
        }
    }

    @Mutant(value = "waits for all servers", fails = "atOnce", hints = {
            "How many followers does the leader have to wait for?",
            "A majority is enough. Of five servers that is the leader and its two nearest followers."})
    static final class Everybody extends Base {
        @Override int majority(int servers) {
            return servers;
        }
    }

    @Mutant(value = "waits for a majority of followers", fails = "atOnce", hints = {
            "How many followers does the leader have to wait for, if it has the write itself?",
            "The leader is one of the majority: of five servers, only two followers are needed."})
    static final class ForgetsItself extends Base {
        @Override public int commit(Sites sites, int leader, List<Integer> followers) {
            List<Integer> trips = trips(sites, leader, followers);
            return trips.get(Math.min(majority(trips.size()), followers.size()));
        }
    }

    @Mutant(value = "has one server too many, because it does not count the leader", fails = "whole", hints = {
            "How many servers are in your plan, the leader included?",
            "The leader is a server, too: add servers - 1 followers."})
    static final class OneTooMany extends Base {
        @Override List<Integer> followers(Sites sites, int leader, int servers) {
            return super.followers(sites, leader, Math.min(servers + 1, sites.count()));
        }
    }

    @Mutant(value = "puts a follower in the leader's city", fails = "whole", hints = {
            "Count the servers of your plan, the leader included, and the different cities that they are in.",
            "A plan needs servers - 1 followers, each in a city of its own, and none in the leader's city."})
    static final class Together extends Base {
        @Override List<Integer> followers(Sites sites, int leader, int servers) {
            var followers = new ArrayList<>(super.followers(sites, leader, servers - 1));
            followers.add(leader);
            return followers;
        }
    }

    @Mutant(value = "lets the city lead from which most writes come", fails = "best", hints = {
            "Your leader is in the city that writes most. Why can another city be better?",
            "Try every city as the leader, and compare how long clients wait on average."})
    static final class Busiest extends Base {
        @Override long cost(Sites sites, Plan plan) {
            return -sites.writes(plan.leader());
        }
    }

    @Mutant(value = "looks at the servers only, not at how far clients are", fails = "best", hints = {
            "Your leader and its followers are close together. How far is it from the clients to the leader?",
            "A client waits for its round trip to the leader, and for the commit. Add both."})
    static final class ForgetsClients extends Base {
        @Override long cost(Sites sites, Plan plan) {
            return commit(sites, plan.leader(), plan.followers());
        }
    }

    @Mutant(value = "looks at clients only, not at how far the servers are", fails = "best", hints = {
            "How long does your leader wait for its followers? Are there nearer ones?",
            "For each leader, take the nearest other cities as followers."})
    static final class ForgetsServers extends Base {
        @Override List<Integer> followers(Sites sites, int leader, int servers) {
            return IntStream.range(0, sites.count()).filter(p -> p != leader).limit(servers - 1).boxed().toList();
        }
    }

    @Mutant(value = "prefers followers in cities that write much", fails = "best", hints = {
            "How long does your leader wait for its followers? Are there nearer ones?",
            "For each leader, take the nearest other cities as followers."})
    static final class FollowersWhereWritesAre extends Base {
        @Override List<Integer> followers(Sites sites, int leader, int servers) {
            return IntStream.range(0, sites.count()).filter(p -> p != leader).boxed()
                    .sorted(Comparator.comparing(p -> -sites.writes(p))).limit(servers - 1).toList();
        }
    }

    @Mutant(value = "counts the way to the leader only once", fails = "best", hints = {
            "The client's write travels to the leader. When does the client know that it is done?",
            "A client waits for the whole round trip to the leader, and for the commit in between."})
    static final class OneWayToLeader extends Base {
        @Override long cost(Sites sites, Plan plan) {
            long sum = 0;
            for (int p = 0; p < sites.count(); p++) {
                sum += sites.writes(p) * (sites.roundTrip(p, plan.leader()) + 2L * commit(sites, plan.leader(), plan.followers()));
            }
            return sum;
        }
    }

    @Mutant(value = "takes the longer of the two waits, not their sum", fails = "best", hints = {
            "The leader asks its followers when the write has arrived. Do the two waits overlap?",
            "A client waits for its round trip to the leader, and for the commit in between. Add both."})
    static final class LongerWait extends Base {
        @Override long cost(Sites sites, Plan plan) {
            long sum = 0;
            for (int p = 0; p < sites.count(); p++) {
                sum += (long) sites.writes(p) * Math.max(sites.roundTrip(p, plan.leader()),
                        commit(sites, plan.leader(), plan.followers()));
            }
            return sum;
        }
    }

    @Mutant(value = "counts cities, not writes", fails = "best", hints = {
            "Which city do most writes come from, and how much does it count in your average?",
            "Multiply the waiting time of each city by writes(city) before you add them up."})
    static final class EveryCityAlike extends Base {
        @Override long cost(Sites sites, Plan plan) {
            return super.cost(new Sites(sites.roundTrips(), Collections.nCopies(sites.count(), 1)), plan);
        }
    }

    @Mutant(value = "compares averages that are rounded to whole milliseconds", fails = "best", hints = {
            "The better plan is better by less than a millisecond. Where does your program lose that?",
            "A division of whole numbers rounds. Compare the sums, or calculate the average as a double."})
    static final class RoundsTheMean extends Base {
        @Override long cost(Sites sites, Plan plan) {
            return super.cost(sites, plan) / sites.writes().stream().mapToLong(w -> w).sum();
        }
    }

    @Mutant(value = "adds up in an int, which overflows", fails = "best", hints = {
            "Look at the number of writes in this run, and multiply it by the waiting time in ms. How large can an int be?",
            "Add up in a long, and convert before you multiply: (long) sites.writes(city) * …"})
    static final class SumsInInt extends Base {
        @Override long cost(Sites sites, Plan plan) {
            int sum = 0;
            for (int p = 0; p < sites.count(); p++) {
                sum += sites.writes(p) * (sites.roundTrip(p, plan.leader()) + commit(sites, plan.leader(), plan.followers()));
            }
            return sum;
        }
    }

    @Mutant(value = "adds the commit once, not for each write", fails = "best", hints = {
            "Work out for both plans how long a client waits on average. Which numbers does place(…) compare for them?",
            "Every write waits for the commit: multiply round trip plus commit by writes(city)."})
    static final class CommitOnce extends Base {
        @Override long cost(Sites sites, Plan plan) {
            long sum = commit(sites, plan.leader(), plan.followers());
            for (int p = 0; p < sites.count(); p++) sum += (long) sites.writes(p) * sites.roundTrip(p, plan.leader());
            return sum;
        }
    }

    @Mutant(value = "counts followers that are equally far away as one", fails = "atOnce", hints = {
            "Look at the round trips in the report. How many servers have the write after the expected time?",
            "Two followers may be equally far away. Sort the round trips in a list: a set keeps only one of them."})
    static final class DropsTies extends Base {
        @Override public int commit(Sites sites, int leader, List<Integer> followers) {
            List<Integer> trips = trips(sites, leader, followers).stream().distinct().toList();
            return trips.get(Math.min(majority(followers.size() + 1), trips.size()) - 1);
        }
    }

    @Mutant(value = "never puts the leader in a city without writes", fails = "best", hints = {
            "How many writes come from the city of the better plan's leader? Did your program try that city?",
            "Try every city as the leader. One that never writes may still be close to all that do."})
    static final class SkipsQuietCities extends Base {
        @Override long cost(Sites sites, Plan plan) {
            return sites.writes(plan.leader()) == 0 ? Long.MAX_VALUE : super.cost(sites, plan);
        }
    }

    @Mutant(value = "keeps each leader's nearest cities from one map to the next", fails = "best", hints = {
            "The same object was asked about another map before. What do its fields still contain?",
            "Work everything out from the sites that you are given, in local variables."})
    static final class RemembersFollowers extends Base {
        private final Map<Integer, List<Integer>> nearest = new TreeMap<>();

        @Override List<Integer> followers(Sites sites, int leader, int servers) {
            return nearest.computeIfAbsent(leader, _ -> super.followers(sites, leader, servers));
        }
    }

    @Mutant(value = "compares sums as floats", fails = "best", hints = {
            "The two plans differ only in the eighth digit or so. How many digits do your numbers keep?",
            "A float keeps about seven digits. Compare the sums as long values, or the averages as doubles."})
    static final class ComparesFloats extends Base {
        @Override long cost(Sites sites, Plan plan) {
            return (long) (float) super.cost(sites, plan);
        }
    }

    @Mutant(value = "takes 1,000 ms for longer than any round trip", fails = "majority", hints = {
            "Look at the round trips in the report. Does your program assume a limit for them?",
            "A round trip may be any int. Sort the round trips, or start a search for the least one at Integer.MAX_VALUE."})
    static final class CapsRoundTrips extends Base {
        @Override public int commit(Sites sites, int leader, List<Integer> followers) {
            return Math.min(1_000, super.commit(sites, leader, followers));
        }
    }

    @Right("compares averages as doubles, and takes the last of several best plans")
    static final class Averages extends Base {
        @Override public Plan place(Sites sites, int servers) {
            double writes = sites.writes().stream().mapToInt(w -> w).sum();
            return IntStream.range(0, sites.count()).mapToObj(leader -> new Plan(leader, followers(sites, leader, servers).reversed()))
                    .reduce((a, b) -> cost(sites, a) / writes < cost(sites, b) / writes - 1e-9 ? a : b).orElseThrow();
        }
    }
}
