package distsys.problems.kinds;

import static distsys.problems.kinds.FiveServers.SERVERS;
import static distsys.problems.kinds.FiveServers.listed;
import static distsys.problems.kinds.FiveServers.names;
import static distsys.problems.kinds.TermLog.server;

import distsys.problems.kinds.RegisterDesign.Primary;
import distsys.problems.kinds.RegisterDesign.Quorums;
import distsys.problems.kinds.RegisterDesign.Ruling;
import distsys.see.problem.Choice;
import distsys.see.problem.Problem;
import distsys.see.problem.Typed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which requests does a replicated register answer in a partition, which reads can be stale, and
 * which of CAP's two guarantees does it give (Gilbert and Lynch 2002, §2 and §3.1)? Many designs
 * give neither (Kleppmann, "A Critique of the CAP Theorem", 2015).
 */
public final class CapChoice implements Generator<CapChoice.Instance> {

    /**
     * @param side the servers on Ann's side of the partition
     * @param ann  the server that Ann uses
     * @param bob  the server that Bob uses, on the other side
     */
    record Instance(RegisterDesign design, List<Integer> side, int ann, int bob) {

        List<Integer> sideOf(int server) {
            return SERVERS.stream().filter(other -> side.contains(other) == side.contains(server))
                    .toList();
        }

        List<Request> requests() {
            return List.of(new Request("Ann", ann, true), new Request("Ann", ann, false),
                    new Request("Bob", bob, true), new Request("Bob", bob, false));
        }

        Ruling answers(Request request) {
            return design.answers(request.isWrite, sideOf(request.server));
        }
    }

    record Request(String client, int server, boolean isWrite) {

        @Override public String toString() {
            return client + (isWrite ? "’s write" : "’s read");
        }
    }

    @Override public Instance draw(Random random) {
        List<Integer> servers = Lists.shuffled(SERVERS, random);
        int size = Lists.pick(List.of(1, 2, 2, 3, 3, 4), random);
        return new Instance(drawDesign(random), servers.subList(0, size).stream().sorted().toList(),
                servers.getFirst(), servers.getLast());
    }

    /** Few linearizable designs survive {@link #pose}, so they are drawn more often. */
    private static RegisterDesign drawDesign(Random random) {
        int primary = Lists.pick(SERVERS, random), r = random.nextInt(2, 5);
        return switch (random.nextInt(16)) {
            case 0, 1 -> Quorums.LOCAL;
            case 2 -> new Primary(primary, true);
            case 3, 4, 5, 6 -> new Primary(primary, false);
            case 7, 8 -> new Quorums(r, SERVERS.size() + 1 - r, false);
            case 9, 10 -> new Quorums(random.nextInt(2, 4), random.nextInt(2, 4),
                    random.nextBoolean());
            default -> new Quorums(r, random.nextInt(SERVERS.size() + 1 - r, 5), true);
        };
    }

    @Override public Optional<Problem> pose(Instance it) {
        // Without an acknowledged write, no read could be stale.
        if (!it.design.answers(true, it.side).holds()) return Optional.empty();
        Typed stale = staleReads(it);
        if (followsMajority(it) && it.design.linearizable().holds()) return Optional.empty();
        if (!stale.defeatsMistakes() && !onlyLooksAvailable(it)) return Optional.empty();
        return Optional.of(new Problem()
                .tell("Five servers, S1 to S5, each keep a copy of one register. No server "
                        + "crashes, and a request waits for as long as it needs to.")
                .tell("The design.", it.design.rules())
                .tell("The partition.", ("All copies are equal at first. Then a lasting partition "
                        + "separates %s from %s. Within a side, messages arrive, but may be slow. "
                        + "Ann sends her requests only to %s, and Bob only to %s.")
                        .formatted(listed(it.side), listed(it.sideOf(it.bob)), server(it.ann),
                                server(it.bob)))
                .ask(responses(it)).ask(stale).ask(guarantees(it)));
    }

    /** The rule of thumb from Raft: the larger side carries on, and the smaller one stops. */
    private static boolean followsMajority(Instance it) {
        return it.requests().stream().allMatch(request ->
                it.answers(request).holds() == it.sideOf(request.server).size() >= 3);
    }

    /** Then the last part is the trap, and the second may be easy. */
    private static boolean onlyLooksAvailable(Instance it) {
        return it.requests().stream().allMatch(request -> it.answers(request).holds())
                && !available(it).holds();
    }

    private static Choice responses(Instance it) {
        Choice part = Choice.all("During the partition, Ann and Bob each send a write and a read. "
                + "Which of these get a response?");
        for (Request request : it.requests()) {
            Ruling answered = it.answers(request);
            part.option(request.toString(), answered.holds(), request + " " + answered.reason()
                    + (answered.holds() ? ", so it gets a response." : ", so it waits."));
        }
        return part;
    }

    private static Typed staleReads(Instance it) {
        List<Integer> stale = SERVERS.stream().filter(at -> stale(it, at).holds()).toList();
        Typed part = Typed.set("Suppose instead that Ann’s write is the only one. If and when it "
                + "is acknowledged, Eve sends one read to a server of her choice, on either side. "
                + "At which servers could she get the old value?", names(stale))
                .words(names(SERVERS));
        var alike = SERVERS.stream().collect(Collectors.groupingBy(
                at -> stale(it, at).reason(), LinkedHashMap::new, Collectors.toList()));
        for (int at : SERVERS) {
            part.member(server(at), explained(List.of(at), stale(it, at).reason()));
        }
        List<Integer> cutOff = it.sideOf(it.bob);
        part.mistake(names(cutOff), "Being cut off from Ann is not the test. " + SERVERS.stream()
                .filter(at -> stale.contains(at) != cutOff.contains(at)).findFirst()
                .map(at -> explained(List.of(at), stale(it, at).reason())).orElse(""));
        return part.explained("Which servers are sure to have the write when it is acknowledged, "
                        + "and where does a read get a response?",
                alike.entrySet().stream().map(group -> explained(group.getValue(), group.getKey()))
                        .collect(Collectors.joining("\n")));
    }

    private static Ruling stale(Instance it, int reader) {
        List<Integer> side = it.sideOf(reader);
        return it.design.answers(false, side).holds() ? it.design.canMiss(it.ann, reader, side)
                : new Ruling(false, "gets no response, so it returns no old value either");
    }

    private static String explained(List<Integer> readers, String reason) {
        return "At " + listed(readers) + ", a read " + reason + ".";
    }

    private static Choice guarantees(Instance it) {
        Ruling linearizable = it.design.linearizable(), available = available(it);
        boolean isC = linearizable.holds(), isA = available.holds();
        String consistency = (isC ? "It is linearizable: " : "It is not linearizable: ")
                + linearizable.reason() + ".";
        String availability = (isA ? "It is available: " : "It is not available: ")
                + available.reason() + ".";
        String both = consistency + " " + availability;
        String pickTwo = isC || isA ? "" : "Giving up one guarantee does not earn the other. ";
        return Choice.one("Now consider all runs, with any partition or none. Which does this "
                        + "design guarantee: linearizability, or availability in CAP’s sense?")
                .option("Only linearizability (CP)", isC && !isA, pickTwo + both)
                .option("Only availability (AP)", isA && !isC, pickTwo + both)
                .option("Both", isC && isA, "The CAP theorem rules that out. " + both)
                .option("Neither", !isC && !isA, both);
    }

    /** No partition is harder on a server than one that isolates it. */
    private static Ruling available(Instance it) {
        Optional<String> here = it.requests().stream()
                .filter(request -> !it.answers(request).holds()).findFirst()
                .map(request -> "every request must get a response, but " + request + " does not");
        Optional<String> elsewhere = SERVERS.stream().flatMap(at -> Stream.of(true, false)
                .filter(isWrite -> !it.design.answers(isWrite, List.of(at)).holds())
                .map(isWrite -> "both sides respond here, but a partition that isolates "
                        + server(at) + " leaves its " + (isWrite ? "writes" : "reads")
                        + " unanswered"))
                .findFirst();
        return here.or(() -> elsewhere).map(reason -> new Ruling(false, reason))
                .orElse(new Ruling(true, "even an isolated server answers every request"));
    }
}
