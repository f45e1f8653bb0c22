package distsys.see;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.uniform;

import distsys.Cluster;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Random runs in which everything happens that a picture of lanes has words for. */
final class TroubledRun {

    private static final List<String> NAMES = List.of("Ann", "Bob", "n2", "bankA", "client7",
            "coordinator", "replica-in-Frankfurt", "WWWWWWWWWWWW", "storageNodeNumberTwelve",
            "the-gateway-of-the-second-data-centre");
    private static final List<String> SENTENCES = List.of("stale", "two leaders in term 3",
            "the book is sold twice", "one aborts, although all the others have committed",
            "Ann is told that her note is saved, but no server that is still running has it");

    /** Now and then stands for election, and tells another node what it has in its log. */
    static final class Talker extends Node<Talker.Msg> {
        sealed interface Msg {}
        record Tick() implements Msg {}
        record ReplicateEverything(int term, String item) implements Msg {}
        record Ack() implements Msg {}
        record Entry(int term, String item) {}
        enum Role { FOLLOWER, CANDIDATE, LEADER, RECOVERING_FROM_DISK }

        Role role = Role.FOLLOWER;
        int term;
        final List<Entry> log = new ArrayList<>();

        @Override protected void start() {
            after(ms(1 + random().nextInt(60)), new Tick());
        }

        @Override protected void receive(NodeId from, Msg msg) {
            switch (msg) {
                case Tick() -> {
                    role = Role.values()[random().nextInt(Role.values().length)];
                    send(peers().get(random().nextInt(peers().size())),
                            new ReplicateEverything(++term, term % 2 == 0 ? "book" : "lamp"));
                    after(ms(30 + random().nextInt(90)), new Tick());
                }
                case ReplicateEverything(int theirs, String item) -> {
                    log.add(new Entry(theirs, item));
                    if (random().nextInt(4) == 0) log(sentence(random().nextInt(100)));
                    send(from, new Ack());
                }
                case Ack() -> { }
            }
        }
    }

    private TroubledRun() {}

    static String sentence(int number) {
        return SENTENCES.get(number % SENTENCES.size());
    }

    static List<String> names(Random random, int count) {
        var names = new ArrayList<>(NAMES);
        Collections.shuffle(names, random);
        return names.subList(0, count);
    }

    /** 200 ms, with up to four crashes, pauses and partitions. */
    static Trace of(Random random, int nodes) {
        Cluster<Talker> all = cluster(nodes, Talker::new).seed(random.nextInt(1_000_000))
                .names(names(random, nodes).toArray(String[]::new))
                .latency(uniform(ms(1), ms(1 + random.nextInt(25)))).loss(random.nextInt(3) / 8.0);
        for (int left = random.nextInt(5); left > 0; left--) {
            int node = random.nextInt(nodes), begin = random.nextInt(190);
            var from = ms(begin);
            var to = ms(begin + 1 + random.nextInt(100));
            all = switch (random.nextInt(4)) {
                case 0 -> all.crash(node, from);
                case 1 -> all.crash(node, from, to);
                case 2 -> all.fault(new Fault.Pause(from, to, node));
                default -> all.partition(from, to, IntStream.range(0, nodes)
                        .filter(n -> n == node || n != (node + 1) % nodes && random.nextBoolean())
                        .toArray());
            };
        }
        return all.run(ms(200)).trace();
    }
}
