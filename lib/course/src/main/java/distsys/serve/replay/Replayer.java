package distsys.serve.replay;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.tape.Tape;
import distsys.run.world.Blame;
import distsys.serve.code.Host;
import distsys.serve.files.Input;
import distsys.serve.wire.Ids;
import distsys.serve.wire.Packet;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Shortened;
import distsys.trace.Sides;
import distsys.trace.Times;
import distsys.trace.Trace;
import distsys.trace.TraceDetails.Loss;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;

/** Feeds the recorded inputs to new nodes, and compares what they send with what really arrived. */
public final class Replayer {

    /**
     * @param compared   the number of messages that were sent again exactly as they had arrived
     * @param difference a sentence on where the replay left the real run and ended; empty if it did not
     * @param isCutOff   whether the window has more events than a trace holds
     */
    public record Result(Trace trace, long compared, String difference, boolean isCutOff) {}

    private record Key(Survey.Route route, int serial) {}

    private record Sent(NodeId from, NodeId to, Object message, long event) {}

    private record Wake() {}

    private record Timer(long due, long event) {}

    private final Survey survey;
    private final Window window;
    private final Merge merge;
    /** The latest life of each server; null if there was none yet. */
    private final Replayed[] hosts;
    private final Map<Key, Sent> inFlight = new LinkedHashMap<>();
    private final Set<Sides> cuts = new TreeSet<>(Comparator.comparing(Sides::text));
    /** Their drops follow the handler's events, which a view takes as one step. */
    private final Queue<Sent> lost = new ArrayDeque<>();
    private long compared;
    private String difference = "";

    private Replayer(Survey survey) {
        this.survey = survey;
        window = new Window(survey.servers());
        merge = new Merge(survey.journals, window.tape != null);
        hosts = new Replayed[survey.servers()];
    }

    /** Replays the whole recording, and traces nothing. */
    public static Result compare(Survey survey) {
        return trace(survey, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /** Traces this span, in nanoseconds. Events just before it give the state in which it begins. */
    public static Result trace(Survey survey, long from, long to) {
        return new Replayer(survey).run(from, to);
    }

    private Result run(long from, long to) {
        PrintStream out = System.out;
        // The debugger shows what a line printed. Otherwise it would bury the result.
        if (window.tape == null) System.setOut(new PrintStream(OutputStream.nullOutputStream()));
        try {
            for (Merge.Step step = merge.next(); step != null; step = merge.next()) {
                if (!window.isOpen && step.time() >= from) openWindow(from);
                if (step.time() > to || !window.recorder.keeps()) break;
                window.time = step.time();
                take(step);
                if (!difference.isEmpty()) break;
            }
        } finally {
            System.setOut(out);
        }
        var nodes = new ArrayList<Node<?>>();
        for (Replayed host : hosts) nodes.add(host == null ? null : host.node());
        return new Result(window.finish(nodes), compared, difference, !window.recorder.keeps());
    }

    private boolean isDown(int server) {
        return hosts[server] == null || hosts[server].isDown;
    }

    private void openWindow(long from) {
        window.isOpen = true;
        window.time = Math.max(0, from - 1);
        window.add(Kind.START, Ids.client(0, 1, 0), Event.NONE, null);
        if (from == 0) return;
        for (int server = 0; server < hosts.length; server++) {
            long event = window.add(Kind.START, NodeId.of(server), Event.NONE, null);
            Replayed host = hosts[server];
            if (isDown(server)) continue;
            window.during(event, host, () -> { });
            host.timers.replaceAll((message, timer) -> host.timer(message, timer.due()));
        }
        inFlight.replaceAll((_, sent) -> sent(sent.from(), sent.to(), sent.message()));
        for (int server = 0; server < hosts.length; server++) {
            if (isDown(server)) window.add(Kind.CRASH, NodeId.of(server), Event.NONE, null);
        }
        cuts.forEach(cut -> window.add(Kind.CUT, null, Event.NONE, cut));
    }

    private void take(Merge.Step step) {
        int server = step.life().server();
        Replayed host = hosts[server];
        boolean isInput = step.input() instanceof Input.Received || step.input() instanceof Input.Fired;
        if (isInput && host.failure != null) {
            differ(host.id() + " went on, but in the replay it stops " + host.failure);
            return;
        }
        switch (step.input()) {
            case null -> crash(host);
            case Input.Started start -> {
                boolean isShownDown = host != null || window.recorder.events().stream()
                        .anyMatch(event -> event.kind() == Kind.CRASH && event.node().index() == server);
                hosts[server] = new Replayed(step.life(), start);
                NodeId id = hosts[server].id();
                hosts[server].run(window.add(isShownDown ? Kind.RESTART : Kind.START, id, Event.NONE, null), step, id, null);
            }
            case Input.Requested(Packet packet) -> request(host, packet);
            case Input.Received(Packet packet) -> receive(host, step, packet);
            case Input.Fired(Object message) -> fire(host, step, message);
            case Input.Linked(int peer, boolean isUp) -> link(server, peer, isUp);
            case Input.Elected _, Input.Failed _ -> { }
        }
        while (!lost.isEmpty()) hosts[server].lose(lost.remove());
    }

    /** A view expects each message to come from a handler, so the client wakes up first, as a simulated one does. */
    private void request(Replayed host, Packet packet) {
        window.add(Kind.FIRE, packet.from(), Event.NONE, new Wake());
        host.post(packet.from(), packet.to(), packet.message());
    }

    private void crash(Replayed host) {
        host.isDown = true;
        long event = window.add(Kind.CRASH, host.id(), Event.NONE, null);
        if (event != Event.NONE) window.recorder.crashed(event, host.id(), null);
        for (NodeId peer : host.peers()) link(host.id().index(), peer.index(), true);
    }

    /** A connection that is lost because its other end has died is no cut. */
    private void link(int server, int peer, boolean isUp) {
        Sides cut = cut(server, peer);
        if (isUp ? cuts.remove(cut) : !isDown(peer) && cuts.add(cut)) {
            window.add(isUp ? Kind.HEAL : Kind.CUT, null, Event.NONE, cut);
        }
    }

    private static Sides cut(int one, int other) {
        return Sides.of(List.of("n" + Math.min(one, other)), List.of("n" + Math.max(one, other)), false);
    }

    private void fire(Replayed host, Merge.Step step, Object message) {
        Timer timer = host.timers.remove(message);
        if (timer == null) differ(host.id() + "'s timer " + text(message) + " fired, but the replay has not set it");
        else host.run(window.add(Kind.FIRE, host.id(), timer.event(), message), step, host.id(), message);
    }

    private void receive(Replayed host, Merge.Step step, Packet packet) {
        Merge.Life sender = Merge.Life.ofSender(packet);
        Sent sent = inFlight.remove(new Key(new Survey.Route(sender, host.id().index()), packet.serial()));
        if (sent == null || !sent.to().equals(packet.to()) || !isEqual(sent.message(), packet.message())) {
            differ(packet.from() + " sent " + text(packet.message()) + " to " + packet.to() + ", but in the replay it sends "
                    + (sent == null ? "nothing" : text(sent.message()) + " to " + sent.to()));
            return;
        }
        if (!Ids.isClient(packet.from())) compared++;
        long event = window.add(Kind.DELIVER, packet.to(), packet.from(), packet.to(), sent.event(), packet.message());
        if (!Ids.isClient(packet.to())) host.run(event, step, packet.from(), step.reader().detach(packet.message()));
    }

    /** Arrays and deques have no {@code equals} of their own. */
    private static boolean isEqual(Object one, Object other) {
        return one.equals(other) || Canon.text(one).equals(Canon.text(other));
    }

    private Sent sent(NodeId from, NodeId to, Object message) {
        return new Sent(from, to, message, window.add(Kind.SEND, from, from, to, Event.NONE, message));
    }

    private static String text(Object message) {
        return Shortened.of(Blame.text(message), 200);
    }

    private void differ(String how) {
        difference = "The replay differs from the real run at " + Times.text(window.time) + ": " + how
                + ". Look for a static field, the system's clock, Math.random(), or a loop over a Set.of or Map.of.";
    }

    /** One life of a server. */
    private final class Replayed extends Host {
        final Merge.Life life;
        final Map<Object, Timer> timers = new LinkedHashMap<>();
        boolean isDown;
        /** Null unless a handler has thrown. */
        String failure;

        Replayed(Merge.Life life, Input.Started start) {
            super(life.server(), start, merge.program(start.program()));
            this.life = life;
        }

        void run(long event, Merge.Step step, NodeId from, Object message) {
            clock = step.clock();
            try {
                window.during(event, this, () -> handle(from, message));
            } catch (HandlerFailure thrown) {
                failure = thrown.getMessage();
                window.add(Kind.FAIL, id(), event, id() + " stopped " + failure);
            }
        }

        void post(NodeId from, NodeId to, Object message) {
            int serial = nextSerial(to);
            var route = new Survey.Route(life, Ids.home(to));
            BitSet arrived = survey.arrived.get(route);
            boolean arrives = arrived != null && arrived.get(serial);
            if (!window.isOpen && !arrives) return;
            Object frozen;
            try (var _ = Tape.mute()) {
                frozen = freezer.message(message);
            }
            Sent sent = sent(from, to, frozen);
            if (arrives) inFlight.put(new Key(route, serial), sent);
            else lost.add(sent);
        }

        private void lose(Sent sent) {
            int home = Ids.home(sent.to());
            Loss reason = isDown(home) ? Loss.DOWN : cuts.contains(cut(life.server(), home)) ? Loss.PARTITION : Loss.NETWORK;
            long event = window.add(Kind.DROP, null, sent.from(), sent.to(), sent.event(), sent.message());
            if (event != Event.NONE) window.recorder.lost(event, reason);
        }

        Timer timer(Object message, long due) {
            long event = window.add(Kind.SET, id(), Event.NONE, message);
            if (event != Event.NONE) window.recorder.due(event, due);
            return new Timer(due, event);
        }

        @Override public void send(NodeId to, Object message) {
            post(id(), to, message);
        }

        @Override public void after(Duration delay, Object message) {
            timers.put(message, timer(message, window.time + realNanos(delay)));
        }

        @Override public void cancel(Object message) {
            Timer timer = timers.remove(message);
            if (timer != null) window.add(Kind.CANCEL, id(), timer.event(), message);
        }

        @Override public void sync() {
            window.add(Kind.SYNC, id(), Event.NONE, null);
        }

        @Override public void log(String text) {
            window.add(Kind.LOG, id(), Event.NONE, new LogLine(now(), text));
        }
    }
}
