package distsys.problems.kinds;

import static distsys.problems.kinds.Agreement.assertAnswer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.see.problem.Ordering;
import distsys.see.problem.Part;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The generators run the real servers. Here a log is a string with a digit for each entry, and the rules are the paper's. */
@DisplayName("Problems about Raft logs")
@Tag("slow")
class RaftProblemsTest {

    private static final Comparator<String> UP_TO_DATE =
            Comparator.comparing((String log) -> log.isEmpty() ? '0' : log.charAt(log.length() - 1)).thenComparing(String::length);

    @Test @DisplayName("name the possible winners, and the entries that survive two elections with any partial repair between them")
    void whoWins() {
        Agreement.check(new WhoWins(), (instance, parts) -> {
            List<String> logs = digits(instance.logs());
            List<Integer> up = IntStream.range(0, 5).filter(server -> !instance.down().contains(server)).boxed().toList();
            List<String> voters = up.stream().map(logs::get).toList();
            assertEquals(up.stream().filter(server -> votes(logs.get(server), voters) >= 3).map(server -> "S" + (server + 1)).toList(),
                    parts.get(0).answer());
            String safe = winners(logs).flatMap(leader -> partialRepairs(logs, leader)).flatMap(RaftProblemsTest::winners)
                    .reduce(RaftProblemsTest::commonPrefix).orElseThrow();
            assertAnswer(List.of(safe.length()), parts.get(1));
        });
    }

    @Test @DisplayName("accept exactly the runs that produce the logs")
    void logsArise() {
        Agreement.check(new LogsArise(), (instance, parts) -> assertSolutions(Agreement.orders(5).stream()
                .map(order -> order.subList(0, 3)).filter(order -> reachesGoal(instance, order)), parts.getFirst()));
    }

    @Test @DisplayName("accept exactly the runs in which a flaw loses a committed entry")
    void brokenRaft() {
        List<List<Integer>> orders = Agreement.orders(7);
        for (BrokenRaft form : BrokenRaft.forms()) {
            Agreement.check(form, (instance, parts) -> {
                List<String> logs = digits(instance.logs());
                assertSolutions(orders.stream().map(order -> order.subList(0, stepsToLoss(instance, order, logs)))
                        .filter(run -> !run.isEmpty()), parts.getFirst());
            });
        }
    }

    @Test @DisplayName("accept exactly the pairs that one leader per term can write")
    void possibleLogs() {
        Agreement.check(new PossibleLogs(), (instance, parts) -> {
            assertAnswer(instance.pairs().stream().filter(RaftProblemsTest::isPossible).toList(), parts.getFirst());
            instance.pairs().forEach(pair -> assertEquals(isPossible(pair), pair.reason().contains("can arise")));
        });
    }

    @Test @DisplayName("repair and commit as figure 2 says")
    void logRepair() {
        Agreement.check(new LogRepair(), (instance, parts) -> {
            List<String> logs = digits(instance.logs());
            String inherited = logs.getFirst();
            assertTrue(votes(inherited, logs) >= 3);
            int shared = commonPrefix(inherited, logs.get(1)).length();
            assertAnswer(List.of(inherited.length() - shared), parts.get(0));
            assertAnswer(instance.logs().getFirst().terms().subList(0, shared + instance.carried()), parts.get(1));
            int committed = IntStream.of(inherited.length() + 1, inherited.length() + 2)
                    .filter(index -> instance.matches().stream().filter(match -> match >= index).count() >= 2)
                    .max().orElse(0);
            assertAnswer(List.of(committed), parts.get(2));
        });
    }

    /** The leader copies any prefix of its log to any set of servers. */
    private static Stream<List<String>> partialRepairs(List<String> logs, String leader) {
        var outcomes = new ArrayList<List<String>>();
        for (int length = 1; length <= leader.length(); length++) {
            String sent = leader.substring(0, length);
            for (int reached = 0; reached < 1 << logs.size(); reached++) {
                var after = new ArrayList<>(logs);
                for (int server = 0; server < logs.size(); server++) {
                    if ((reached >> server & 1) == 1 && !logs.get(server).startsWith(sent)) after.set(server, sent);
                }
                outcomes.add(after);
            }
        }
        return outcomes.stream().distinct();
    }

    private static void assertSolutions(Stream<List<Integer>> expected, Part part) {
        assertEquals(Set.copyOf(expected.toList()), Set.copyOf(((Ordering) part).solutions()));
    }

    private static boolean reachesGoal(LogsArise.Instance instance, List<Integer> order) {
        var logs = new ArrayList<>(List.of("", "", ""));
        for (int term = 1; term <= order.size(); term++) {
            LogsArise.Step step = instance.steps().get(order.get(term - 1));
            if (votes(logs.get(step.leader()), logs) < 2) return false;
            String written = logs.get(step.leader()) + String.valueOf(term).repeat(step.entries());
            logs.set(step.leader(), written);
            step.receiver().ifPresent(receiver -> logs.set(receiver, written));
        }
        return logs.equals(digits(instance.goal()));
    }

    /** Zero if a step is impossible, or the second leader has all that the first has committed. */
    private static int stepsToLoss(BrokenRaft.Instance instance, List<Integer> order, List<String> given) {
        var logs = new ArrayList<>(given);
        String committed = "", newEntry = "4";
        int firstLeader = -1;
        boolean leads = false;
        for (int at = 0; at < order.size(); at++) {
            switch (instance.steps().get(order.get(at))) {
                case RaftStep.Win(int candidate) -> {
                    String log = logs.get(candidate);
                    if (logs.stream().filter(voter -> grants(instance.flaw(), log, voter)).count() < 2) return 0;
                    if (firstLeader >= 0) return log.startsWith(committed) ? 0 : at + 1;
                    firstLeader = candidate;
                    leads = true;
                    logs.set(candidate, log + newEntry);
                }
                case RaftStep.Append(int leader) -> {
                    if (!leads || leader != firstLeader) return 0;
                    logs.set(leader, logs.get(leader) + newEntry);
                }
                case RaftStep.Replicate(int leader, int follower) -> {
                    if (!leads || leader != firstLeader) return 0;
                    committed = logs.get(leader);
                    int overlap = Math.min(given.get(leader).length(), given.get(follower).length());
                    int unchecked = instance.flaw() == RaftFlaw.UNCHECKED_TERM ? overlap : 0;
                    logs.set(follower, given.get(follower).substring(0, unchecked) + committed.substring(unchecked));
                }
                case RaftStep.Crash(int victim) -> {
                    if (victim == firstLeader) leads = false;
                    else if (instance.flaw() == RaftFlaw.LATE_SYNC) logs.set(victim, commonPrefix(logs.get(victim), given.get(victim)));
                }
            }
        }
        return 0;
    }

    private static boolean grants(RaftFlaw flaw, String candidate, String voter) {
        return switch (flaw) {
            case LENGTH_ONLY -> candidate.length() >= voter.length();
            case TERM_ONLY -> candidate.charAt(candidate.length() - 1) >= voter.charAt(voter.length() - 1);
            case LATE_SYNC, UNCHECKED_TERM -> UP_TO_DATE.compare(candidate, voter) >= 0;
        };
    }

    /** Terms are sorted, and each term's first entry follows the one log that its leader was elected with. */
    private static boolean isPossible(LogPair pair) {
        List<Integer> a = pair.first().terms(), b = pair.second().terms();
        return Stream.of(a, b).allMatch(log -> log.equals(log.stream().sorted().toList()))
                && a.stream().filter(b::contains).allMatch(term -> a.subList(0, a.indexOf(term)).equals(b.subList(0, b.indexOf(term))));
    }

    private static Stream<String> winners(List<String> logs) {
        return logs.stream().filter(log -> votes(log, logs) >= 3).distinct();
    }

    private static long votes(String candidate, List<String> voters) {
        return voters.stream().filter(voter -> UP_TO_DATE.compare(candidate, voter) >= 0).count();
    }

    private static String commonPrefix(String a, String b) {
        return b.startsWith(a) ? a : commonPrefix(a.substring(0, a.length() - 1), b);
    }

    private static List<String> digits(List<TermLog> logs) {
        return logs.stream().map(log -> log.toString().replace(" ", "")).toList();
    }
}
