package distsys.figures;

import static distsys.Lab.chart;
import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.sketch;

import distsys.Cluster;
import distsys.ClusterView;
import distsys.Run;
import distsys.Sketch;
import distsys.algo.failover.Controller;
import distsys.algo.failover.Server;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.Chart;
import distsys.see.LogBlocks;
import distsys.see.SpaceTime;
import distsys.see.StateTimeline;
import distsys.see.Timeline;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;

/** The pictures of "Replication and failover". */
public final class FailoverFigures {

    private FailoverFigures() {}

    /** A node that knows the others: a controller, the servers and a client. It does nothing. */
    public static class Member extends Node<Object> {

        /** What a server believes itself to be. */
        public enum Role { PRIMARY, BACKUP }

        /** From the controller to the client. */
        public record NewPrimary(NodeId server) {}

        protected NodeId controller() {
            return members().get(0);
        }

        /** From n1 on. */
        protected List<NodeId> servers() {
            return members().subList(1, members().size() - 1);
        }

        protected NodeId client() {
            return members().getLast();
        }

        protected void toOtherServers(Object msg) {
            for (NodeId server : servers()) {
                if (!server.equals(id())) send(server, msg);
            }
        }

        @Override protected void receive(NodeId from, Object msg) {}
    }

    /** A client that writes A, B, … at given times, to the primary that it has last heard of. */
    @SuppressWarnings("this-escape") // servers() only reads the list of members
    public abstract static class LetterWriter extends Member implements ClientNode {

        private record Due(int number) {}

        private final int[] times;
        private NodeId primary = servers().getFirst();

        /** The times are in ms. */
        protected LetterWriter(int... times) {
            this.times = times.clone();
        }

        /** The message that asks the primary to write this value. */
        protected abstract Object request(String value);

        private void write(int number) {
            send(primary, request(number < 26 ? "" + (char) ('A' + number) : "W" + number));
        }

        @Override protected void start() {
            if (size() < 5) {
                throw new IllegalArgumentException(
                        "this lesson needs one controller, at least three servers and Ann");
            }
            for (int i = 0; i < times.length; i++) {
                if (times[i] == 0) {
                    write(i);
                } else {
                    after(ms(times[i]), new Due(i));
                }
            }
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Due(int number)) write(number);
            if (msg instanceof NewPrimary(NodeId server)) primary = server;
        }
    }

    /** Promotes n2 at 400 ms, without a fence. */
    private static final class Careless extends Controller {
        @Override protected void alive(NodeId server) {}

        @Override protected void look() {
            if (now().equals(ms(400))) promote(servers().get(1), 2);
        }

        @Override protected void fenced(NodeId server, int epoch, int end) {}
    }

    /** Sends A and B to n1, and then C to n2. */
    private static final class Writer extends Node<Object> implements ClientNode {
        @Override protected void start() {
            after(ms(10), "A");
            after(ms(350), "B");
            after(ms(450), "C");
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (!(msg instanceof String value)) return;
            send(members().get(value.equals("C") ? 2 : 1), new Server.Write(value));
        }
    }

    /** A controller, the servers n1, n2 and n3, and Ann. */
    public static Cluster<Node<?>> fiveNodes(Supplier<? extends Member> controller,
            Supplier<? extends Member> server, Supplier<? extends Member> ann) {
        return cluster(1, controller).with(3, server).with(1, ann)
                .names("controller", "n1", "n2", "n3", "Ann");
    }

    /** For the first 40 ms, messages from n1 to n3 take this much longer. */
    public static Fault slowLink(Duration extra) {
        return new Fault.Lag(ms(0), ms(40), List.of(1), List.of(3), extra);
    }

    /** A failover that loses a write. */
    public static Sketch lostInFailover() {
        return sketch("No server crashes, yet Ann's write is lost", "Ann", "n1 controller",
                "n3 n2").subtitle("n1 cannot reach the controller or n2")
                .icon("Ann", "person")
                .role("n1", "old primary").role("n2", "new primary").role("n3", "backup")
                .things("A B").holds("n1", "A B").holds("n2 n3", "A").follow("B")
                .arrow("Ann", "n1", "write B", "All three servers have write A. Ann now writes B.")
                .arrow("n1", "n3", "copy B", "n3 stores B, and confirms it.")
                .arrow("n1", "Ann", "B is safe", "Two servers have B, so n1 acknowledges it.")
                .arrow("controller", "n2", "promote",
                        "The controller hears nothing from n1, and replaces it.")
                .arrow("n2", "n3", "only A", "n2 makes n3's data match its own.")
                .violation("n3", "B is erased");
    }

    /** The messages of one write, and whether a backup has it when it is acknowledged. */
    public static SpaceTime drawWrite(Run<?> run) {
        var picture = run.spaceTime().simple().rows("Ann", "n1", "n2", "n3").withoutFields()
                .subtitle("n1 is the primary");
        if (run.sent("Done") == 0) return picture.title("Ann is promised nothing");
        var done = run.events().stream().filter(e -> e.type().equals("Done")).toList();
        if (run.sent("Have") == 0) {
            return picture.title("The write is acknowledged, but no backup has it")
                    .violation(done.getLast().seq(), "only n1 has it");
        }
        return picture.title("Write A is acknowledged, and a backup has it").follow("A")
                .mark(done.getFirst().seq(), "n1 acknowledges");
    }

    private static boolean isFromN2ToN3(Event e) {
        return e.is(Kind.DELIVER, "Ship") && e.from().name().equals("n2")
                && e.to().name().equals("n3");
    }

    /** Whether n1 crashes before the first message of this type is sent. */
    private static boolean crashesBefore(Run<?> run, String type) {
        return run.events().stream().takeWhile(e -> !e.is(Kind.SEND, type))
                .anyMatch(e -> e.kind() == Kind.CRASH && e.node().name().equals("n1"));
    }

    /** The servers' roles over time. It reads the fields role and epoch. */
    public static StateTimeline drawRoles(Run<?> run) {
        var picture = run.timeline().states("{role} in epoch {epoch}").tone("work", "PRIMARY")
                .tone("down", "BACKUP")
                .messages(e -> e.is(Kind.DELIVER, "Promote") || e.is(Kind.DELIVER, "Ship")
                        ? e.type() : "")
                .rows("controller", "n1", "n2", "n3")
                .subtitle("Ann, heartbeats, replies and lost messages are left out");
        if (run.events().stream().noneMatch(FailoverFigures::isFromN2ToN3)) {
            return picture.title("Who is the primary, and in which epoch?");
        }
        long epoch = run.trace().ofKind(Kind.DELIVER, "Promote").stream()
                .mapToLong(e -> e.message().number("epoch")).findFirst().orElse(1);
        String n1 = crashesBefore(run, "Promote") ? "n1 falls silent" : "n1 is still running";
        return picture.title(n1 + ", and n2 takes over in epoch " + epoch)
                .mark(FailoverFigures::isFromN2ToN3, "n3 learns of epoch " + epoch);
    }

    /** The label of an arrow. An empty label leaves the arrow out. */
    public static String inWords(MessageText message) {
        return switch (message.type()) {
            case "Write", "Done" -> message.type() + " " + message.text("value");
            case "Ship" -> "Ship " + message.list("log");
            case "Fenced" -> "Fenced, length " + message.text("end");
            case "Have" -> message.number("epoch") == 1 ? "Have" : "";
            case "Beat", "NewPrimary" -> "";
            default -> message.type();
        };
    }

    /**
     * The logs around the time in the controller's field timeout, given the writes that are lost.
     */
    public static StateTimeline drawFailover(Run<?> run, List<String> lost) {
        int timeout = NodeFields.number(run.node(0), "timeout");
        // A tear would cut off n3 too.
        var withoutTear = run.spaceTime().without(e -> e.kind() == Kind.CUT).trace();
        String title = lost.isEmpty() ? "No acknowledged write is lost"
                : "n1 acknowledges " + String.join(" and ", lost) + ", which the new primary lacks";
        var unreached = run.trace().ofKind(Kind.DROP).stream()
                .filter(e -> e.from().name().equals("n1")).map(e -> e.to().name())
                .distinct().sorted().map(name -> name.replace("controller", "the controller"))
                .toList();
        var picture = StateTimeline.of(withoutTear, List.of()).states("{log}").follow("B")
                .rows("controller", "n2", "n3", "n1", "Ann")
                .messages(e -> e.kind() == Kind.DELIVER ? inWords(e.message()) : "")
                .between(ms(timeout - 12), ms(timeout + 52))
                .title(title)
                .subtitle("a bar shows a server's log, unless that is empty" + (unreached.isEmpty()
                        ? "" : "; n1 cannot reach " + String.join(" or ", unreached)));
        if (!lost.isEmpty()) {
            boolean isErased = run.events().stream().filter(FailoverFigures::isFromN2ToN3).limit(1)
                    .allMatch(ship -> ship.message().list("log").isEmpty());
            return picture.violation(FailoverFigures::isFromN2ToN3,
                    isErased ? "n3's log is erased" : "n2's log replaces n3's");
        }
        if (run.sent("Refused") == 0) return picture;
        Event first = run.trace().ofKind(Kind.SEND, "Refused").getFirst();
        return picture.mark(e -> e.type().equals("Refused"),
                first.from().name() + " no longer obeys " + first.to().name());
    }

    /** A failover that loses a write, on the library's servers. */
    public static Run<Node<?>> carelessFailover() {
        return cluster(1, Careless::new).with(3, Server::new).with(1, Writer::new)
                .names("controller", "n1", "n2", "n3", "Ann")
                .fault(new Fault.Cut(ms(70), seconds(1), List.of(1), List.of(0, 2), false))
                .latency(constant(ms(10))).run(ms(500));
    }

    /** The logs at the end of that failover. */
    public static LogBlocks acknowledgedAndGone() {
        return carelessFailover().logs("log").asBlocks()
                .roles("old primary", "successor", "backup").at(ms(500))
                .title("Ann was told that write B is safe, but the server that took over doesn't "
                        + "have it")
                .subtitle("each row lists one server's writes by position (offset); no server has "
                        + "crashed");
    }

    /** The cards and labels of a counterexample. */
    public static ClusterView labelled(ClusterView view) {
        return view.tiers("controller", "n2 n3", "n1 Ann").role("Ann", "client").colour("role")
                .badge("epoch {epoch}")
                .log("log").rows().routine("Beat")
                .label("Write", "write {value}").label("Done", "{value} is done")
                .label("Ship", "ship, epoch {epoch}")
                .label("Have", "have {length}").label("Fence", "fence {epoch}")
                .label("Fenced", "fenced, end {end}")
                .label("Promote", "promote").label("NewPrimary", "use {server}");
    }

    /** A lease, a pause and a fencing token. */
    public static Timeline leaseAndPause() {
        return Timeline.of("The lease does not stop n1's late write; the epoch does",
                "a sketch; n1 checks its lease at 1 s, the lease expires at 10 s, and n1 wakes up "
                        + "at 15 s", List.of(
                new Timeline.Bar("lease", "n1 may act as primary", 0, 100, "0 s", "10 s", false),
                new Timeline.Bar("n1", "lease ok", 10, 20, "1 s", "", false),
                new Timeline.Bar("n1", "paused for 14 seconds", 21, 149, "", "", false),
                new Timeline.Bar("n1", "sends B, epoch 1", 150, 160, "15 s", "", true),
                new Timeline.Bar("n2", "primary of epoch 2", 120, 180, "12 s", "", false),
                new Timeline.Bar("n3", "in epoch 1", 0, 109, "0 s", "", false),
                new Timeline.Bar("n3", "fenced: in epoch 2", 110, 181, "11 s", "", false),
                new Timeline.Bar("n3", "rejects B: 1 < 2", 161, 180, "", "", false)))
                        .key("a state, or a step");
    }

    private static Chart byTimeout(Chart chart, String y, IntToDoubleFunction measure,
            int... timeouts) {
        double[] xs = Arrays.stream(timeouts).sorted().asDoubleStream().toArray();
        return chart.x("timeout (ms)").y(y).yFrom(0)
                .line(y, xs, x -> measure.applyAsDouble((int) x));
    }

    /** The needless failovers per hour, for each timeout in ms. */
    public static Chart needlessChart(IntToDoubleFunction needless, int... timeouts) {
        var chart = chart("How often is a healthy primary replaced?");
        return byTimeout(chart, "needless failovers per hour", needless, timeouts);
    }

    /** The time without writes after n1's crash in this cluster, for each timeout in ms. */
    public static Chart outageChart(int crashAt, int messageMs, IntFunction<Cluster<?>> crashing,
            IntToDoubleFunction outage, int... timeouts) {
        var shortest = crashing.apply(Arrays.stream(timeouts).min().orElseThrow()).run();
        String warning = crashesBefore(shortest, "Fence") ? ""
                : "; the shortest timeout expires before the crash";
        var chart = chart("How long does Ann wait after a real crash?")
                .subtitle("n1 crashes at " + crashAt + " ms; messages take " + messageMs + " ms"
                        + warning);
        return byTimeout(chart, "time without writes (ms)", outage, timeouts);
    }

    /** The option of the prediction that is closest to so many failovers. */
    public static String howOften(double perHour) {
        if (perHour == 0) return "never";
        return perHour < 60 ? "about 10 times" : "a few hundred times";
    }
}
