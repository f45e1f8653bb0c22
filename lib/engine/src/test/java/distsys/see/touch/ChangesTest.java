package distsys.see.touch;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.Run;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.FaultPlan;
import distsys.run.MessageName;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A change to one message, on many seeds")
class ChangesTest {

    /** Each node sends two rumours, which are passed on three times. */
    public static class Teller extends Node<Teller.Rumour> {
        public record Rumour(int origin, int hops) {}

        @Override protected void start() {
            for (int i = 0; i < 2; i++) send(anyPeer(), new Rumour(2 * id().index() + i, 3));
        }

        @Override protected void receive(NodeId from, Rumour rumour) {
            log("hears " + rumour.origin());
            if (rumour.hops() > 0) send(anyPeer(), new Rumour(rumour.origin(), rumour.hops() - 1));
        }
    }

    private static Cluster<Teller> tellers(long seed) {
        return cluster(4, Teller::new).seed(seed);
    }

    private static void onSeeds(BiConsumer<Run<Teller>, Event> property) {
        for (long seed = 1; seed <= 100; seed++) {
            Run<Teller> run = tellers(seed).run();
            List<Event> sends = run.trace().ofKind(Kind.SEND);
            property.accept(run, sends.get(Keyed.stream(seed, 1, 1).nextInt(sends.size())));
        }
    }

    private static List<Long> arrivals(Run<?> run, Event send) {
        return run.trace().ofKind(Kind.DELIVER).stream().filter(e -> e.cause() == send.seq()).map(Event::time).toList();
    }

    @Test @DisplayName("it is lost, delayed or duplicated, and no other message is")
    void exact() {
        onSeeds((run, send) -> {
            long at = arrivals(run, send).getFirst();
            assertEquals(List.of(), arrivals(run.losing(send.seq()), send));
            assertEquals(List.of(at + 7_000_000), arrivals(run.delaying(send.seq(), ms(7)), send));
            assertEquals(List.of(at, at + 7_000_000), arrivals(run.duplicating(send.seq(), ms(7)), send));
            MessageName name = MessageName.allOf(run.trace()).get(send.seq());
            assertEquals(run.losing(send.seq()).digest(), run.with(new Fault.LoseOne(name)).digest());
            assertEquals(run.digest(), run.delaying(send.seq(), ms(0)).digest());
        });
    }

    @Test @DisplayName("its sender crashes just before or just after sending it, even as it starts, and restarts on time")
    void crashes() {
        onSeeds((run, send) -> {
            for (boolean sent : new boolean[] {false, true}) {
                Trace trace = (sent ? run.crashingAfter(send.seq(), ms(3)) : run.crashingBefore(send.seq(), ms(3))).trace();
                assertEquals(List.of(send.time()), trace.ofKind(Kind.CRASH).stream().map(Event::time).toList());
                assertEquals(List.of(send.time() + 3_000_000), trace.ofKind(Kind.RESTART).stream().map(Event::time).toList());
                assertEquals(sent ? Kind.SEND : Kind.CRASH, trace.event(send.seq()).kind());
                long crash = trace.ofKind(Kind.CRASH).getFirst().seq();
                assertFalse(trace.ofKind(Kind.SEND).stream().anyMatch(e -> e.node().equals(send.node())
                        && e.seq() > send.seq() && e.seq() < crash));
            }
        });
    }

    @Test @DisplayName("a crash without a restart outlasts the restarts of the run, but not one that is added afterwards")
    void lasting() {
        onSeeds((run, send) -> {
            String node = send.node().name();
            Run<Teller> restarting = run.crashing(node, ms(500), ms(600)), down = restarting.crashing(node, ms(400), null);
            for (Run<Teller> changed : List.of(down, restarting.crashingBefore(send.seq(), null),
                    restarting.crashingAfter(send.seq(), null), restarting.crashing(node, ms(550), null))) {
                assertEquals(List.of(), changed.trace().ofKind(Kind.RESTART));
            }
            for (Run<Teller> changed : List.of(down.crashing(node, ms(450), ms(451)), restarting.crashing(node, ms(700), null))) {
                assertEquals(1, changed.trace().ofKind(Kind.RESTART).size());
            }
        });
    }

    @Test @DisplayName("a later loss stays with its message when an earlier one renumbers the events")
    void renumbered() {
        int checked = 0;
        for (long seed = 1; seed <= 50; seed++) {
            Run<Teller> run = tellers(seed).run();
            Event early = run.trace().ofKind(Kind.SEND).getFirst(), late = run.trace().ofKind(Kind.SEND).getLast();
            MessageName name = MessageName.allOf(run.trace()).get(late.seq());
            Run<Teller> both = run.losing(late.seq()).losing(early.seq());
            if (!MessageName.allOf(both.trace()).containsValue(name)) continue;
            checked++;
            Event drop = both.trace().ofKind(Kind.DROP).getLast();
            assertEquals(name, MessageName.allOf(both.trace()).get(drop.cause()));
        }
        assertTrue(checked > 10);
    }

    @Test @DisplayName("the plan survives as JSON, and the trace can be replayed")
    void kept() {
        onSeeds((run, send) -> {
            Run<Teller> changed = run.duplicating(send.seq(), ms(2)).duplicating(send.seq(), ms(3)).delaying(send.seq(), ms(9))
                    .crashingAfter(send.seq(), ms(4));
            assertEquals(changed.faults(), FaultPlan.parse(FaultPlan.toJson(changed.faults())));
            assertEquals(changed.digest(), tellers(run.seed()).faults(changed.faults()).run().digest());
            assertEquals(changed.digest(), tellers(run.seed()).replay(changed.trace()).digest());
        });
    }

    @Test @DisplayName("the difference has each new event once, in order of time, and every ghost's arrow has a beginning")
    void difference() {
        onSeeds((run, send) -> {
            for (Run<Teller> changed : List.of(run.losing(send.seq()), run.delaying(send.seq(), ms(4)),
                    run.crashingBefore(send.seq(), ms(9)))) {
                Difference difference = Difference.of(run.trace(), changed.trace(), Set.of());
                List<Event> all = difference.both().events();
                assertEquals(changed.events(), all.stream().filter(e -> e.seq() < Difference.GONE).toList());
                assertTrue(difference.fates().contains("g"));
                for (int i = 0; i < all.size(); i++) {
                    Event e = all.get(i);
                    assertTrue(e.time() >= send.time() || difference.fates().charAt(i) == 's', "nothing differs before the change");
                    assertTrue(i == 0 || all.get(i - 1).time() <= e.time());
                    assertTrue(e.cause() == Event.NONE
                            || all.subList(0, i).stream().anyMatch(c -> c.seq() == e.cause() && c.kind() == Kind.SEND));
                }
            }
        });
    }

    @Test @DisplayName("a delay moves what follows from it, and makes nothing new")
    void moved() {
        onSeeds((run, send) -> {
            String fates = Difference.of(run.trace(), run.delaying(send.seq(), ms(50)).trace(), Set.of()).fates();
            assertTrue(fates.contains("m") && !fates.contains("n"), fates);
        });
    }
}
