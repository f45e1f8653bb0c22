package distsys.run.tape;

import static distsys.Lab.cluster;
import static distsys.Lab.explore;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.model.Node;
import distsys.run.Prints;
import distsys.run.tape.Recording.Assigned;
import distsys.run.tape.Recording.Caused;
import distsys.run.tape.Recording.Coverage;
import distsys.run.tape.Recording.Decided;
import distsys.run.tape.Recording.Handler;
import distsys.run.tape.Recording.Note;
import distsys.run.tape.Recording.Printed;
import distsys.run.tape.Recording.Returned;
import distsys.run.tape.Recording.Target;
import distsys.run.tape.Recording.Threw;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecordedRunTest {

    private static final ProbedCode CODE = ProbedCode.of("""
            record Vote(int term) {
                public int term() { return checked(term); }
                static int checked(int n) { return n; }
            }
            class Voter extends Node<Object> implements BooleanSupplier {
                Set<NodeId> votes = new TreeSet<>();
                protected void start() {
                    broadcast(new Vote(1));
                    disk().write("term", 1);
                    disk().sync();
                }
                protected void receive(NodeId from, Object msg) {
                    switch (msg) {
                        case Vote(int term) when term > 0 -> votes.add(from);
                        default -> send(from, msg);
                    }
                }
                public boolean getAsBoolean() { return votes.isEmpty(); }
            }
            class Echo extends Node<Object> {
                protected void receive(NodeId from, Object msg) { send(from, msg); }
            }
            class Asker implements Consumer<Client> {
                public void accept(Client client) {
                    Object first = client.call(client.node(0), "a", Duration.ofSeconds(1));
                    Object second = client.call(client.node(0), "b", Duration.ofSeconds(1));
                }
            }
            abstract class Deaf extends Node<Object> {
                protected void receive(NodeId from, Object msg) {}
            }
            class Printer extends Deaf {
                protected void start() { System.out.printf("%s é%n", id()); System.err.print("oh"); }
            }
            class Careless extends Deaf {
                long[] missing;
                protected void start() { missing[0] = 1; }
            }
            class Endless extends Deaf {
                protected void start() {
                    for (int i = 0; i >= 0; ) i++;
                }
            }
            class Bottomless extends Deaf {
                protected void start() { start(); }
            }
            class Busy extends Node<Object> {
                protected void start() { after(Duration.ofMillis(1), 0); }
                protected void receive(NodeId from, Object msg) {
                    for (int i = 0; i < 900; ) i++;
                    start();
                }
            }
            """);

    private static Recording record(Cluster<?> cluster) {
        return Replay.of(cluster.run().trace(), cluster::run).record(0, Long.MAX_VALUE);
    }

    private static Cluster<Node<?>> of(int nodes, String type) {
        return cluster(nodes, CODE.nodes(type));
    }

    /** The notes of all visits of the lines that contain this text. */
    static List<Note> notes(Recording recording, String text) {
        List<String> lines = recording.files().getFirst().text().lines().toList();
        return recording.handlers().stream().flatMap(handler -> handler.visits().stream())
                .filter(visit -> lines.get(visit.line() - 1).contains(text)).flatMap(visit -> visit.notes().stream()).toList();
    }

    private static List<Note> caused(Trace trace, Kind kind) {
        return trace.ofKind(kind).stream().<Note>map(event -> new Caused(event.seq())).toList();
    }

    @Test void tiesEventsAndWritesToTheirLines() {
        var voters = of(2, "Voter").crash(0, ms(500), ms(600));
        Recording recording = record(voters);
        assertEquals(Coverage.WHOLE_RUN, recording.coverage());
        assertEquals(caused(voters.run().trace(), Kind.SEND), notes(recording, "broadcast"));
        assertEquals(3, notes(recording, "new TreeSet").size());
        assertEquals(new Assigned(Target.DISK, "term", "1"), notes(recording, ".write").getFirst());
        assertTrue(notes(recording, "votes.add").contains(new Assigned(Target.FIELD, "votes", "{n1}")));
        assertTrue(notes(recording, "when").stream().anyMatch(note -> note instanceof Decided guard && guard.values().equals("1 > 0")));
    }

    @Test void leavesOutWhatClaimsAndTheEngineCall() {
        var voters = of(2, "Voter").always("asks", nodes -> ((BooleanSupplier) nodes.getFirst()).getAsBoolean() || nodes.size() == 2);
        Recording recording = record(voters);
        assertEquals(List.of(), notes(recording, "getAsBoolean"));
        assertEquals(2, notes(recording, "int checked").stream().filter(Returned.class::isInstance).count(), "once for each pattern");
    }

    @Test void changesNeitherTraceNorFailure() {
        for (String type : List.of("Voter", "Careless")) {
            String plain = cluster(2, CODE.withoutProbes().nodes(type)).strict().run().trace().toText();
            var traces = new ArrayList<>(List.of(of(2, type).strict().run().trace()));
            Replay.of(traces.getFirst(), () -> traces.add(of(2, type).strict().run().trace())).record(0, 99);
            assertEquals(List.of(plain, plain), traces.stream().map(Trace::toText).toList());
        }
    }

    @Test void findsItsRunAmongOthersOnNewThreads() {
        var voters = of(3, "Voter");
        Runnable sweep = () -> IntStream.range(0, 9).forEach(seed -> CompletableFuture.runAsync(voters.seed(seed)::run,
                Thread.ofPlatform()::start).join());
        assertEquals(record(voters.seed(5)), Replay.of(voters.seed(5).run().trace(), sweep).record(0, 99));
    }

    @Test void ignoresTheRunsOfOtherThreads() {
        var voters = of(2, "Voter");
        var stranger = Thread.ofPlatform().inheritInheritableThreadLocals(false);
        Replay replay = Replay.of(voters.run().trace(), () -> CompletableFuture.runAsync(voters::run, stranger::start).join());
        assertEquals(List.of(), replay.record(0, 99).handlers());
    }

    @Test void refusesARunThatDiffersOnlyInAPayload() {
        var one = of(1, "Voter").client("c", client -> client.tell(client.node(0), "one"));
        var two = of(1, "Voter").client("c", client -> client.tell(client.node(0), "two"));
        assertEquals(one.run().trace().digest(), two.run().trace().digest());
        assertTrue(Replay.of(one.run().trace(), two::run).record(0, 99).notice().startsWith("The run went differently"));
    }

    @Test void recordsAScriptThatBeganBeforeTheWindow() {
        var asked = of(1, "Echo").client("c", CODE.create("Asker"));
        Trace trace = asked.run().trace();
        long last = trace.ofKind(Kind.DELIVER).getLast().seq();
        Recording recording = Replay.of(trace, asked::run).record(last, last);
        assertEquals(Coverage.PART, recording.coverage());
        assertEquals(List.of(new Assigned(Target.LOCAL, "second", "\"b\"")), notes(recording, ""));
    }

    @Test void recordsAnExploredScriptsLinesOnce() {
        Supplier<Trace> search = () -> explore(1, CODE.nodes("Echo")).client("c", CODE.create("Asker")).timeouts(0)
                .eventually("never", _ -> false).trace("never");
        Recording recording = Replay.of(search.get(), search::get).record(0, 99);
        assertEquals(List.of(new Assigned(Target.LOCAL, "first", "\"a\""), new Assigned(Target.LOCAL, "second", "\"b\"")),
                notes(recording, "client.call").stream().filter(note -> !(note instanceof Caused)).toList());
    }

    @Test void endsAHandlerWhereItsNodeCrashes() {
        var voters = of(2, "Voter").crash(1, ms(1), ms(700), 0)
                .client("c", client -> client.tell(client.node(1), "hello"));
        assertEquals(caused(voters.run().trace(), Kind.CRASH), notes(record(voters), "default ->"));
    }

    @Test void takesOutputInsteadOfPrintingItAgain() {
        try (var prints = Prints.leftOut()) {
            Trace trace = of(1, "Printer").run().trace();
            PrintStream out = System.out;
            Recording recording = Replay.of(trace, of(1, "Printer")::run).record(0, 0);
            assertEquals(List.of(new Printed("n0 é"), new Printed("oh")), notes(recording, "printf"));
            assertEquals(1, prints.lines());
            assertSame(out, System.out);
        }
    }

    @Test void showsWhereAHandlerThrew() {
        assertEquals(List.of(new Threw("NullPointerException: Cannot store to long array because \"this.missing\" is null")),
                notes(record(of(1, "Careless")), "missing[0]"));
    }

    @Test void keepsBothEndsOfAnEndlessLoop() {
        Recording recording = record(of(1, "Endless"));
        Handler handler = recording.handlers().getFirst();
        assertEquals(Coverage.CUT, recording.coverage());
        assertTrue(handler.omitted() > 9_000_000 && handler.gapAt() < handler.visits().size());
        assertTrue(handler.visits().getLast().notes().getLast() instanceof Threw(String what) && what.contains("endless loop"));
    }

    @Test void keepsBothEndsOfAnEndlessRecursion() {
        Handler handler = record(of(1, "Bottomless")).handlers().getFirst();
        assertEquals(-1, handler.omitted());
        assertEquals(List.of(new Threw("StackOverflowError")), handler.visits().getLast().notes());
    }

    @Test void saysWhenTheTapeIsFull() {
        Recording recording = record(of(1, "Busy").until(ms(150)));
        assertEquals(Coverage.CUT, recording.coverage());
        assertTrue(recording.notice().contains("size limit"));
    }

    @Test void knowsOnlyRegisteredClasses() {
        assertTrue(Sources.isKnown(CODE.type("Voter")));
        assertFalse(Sources.isKnown(CODE.withoutProbes().type("Voter")));
    }
}
