package distsys.serve.replay;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Settings;
import distsys.run.tape.Tape;
import distsys.run.world.Recorder;
import distsys.serve.code.Host;
import distsys.serve.wire.Ids;
import distsys.trace.Canon;
import distsys.trace.Detail;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Traces a part of a replay. All client sessions share one row. */
final class Window {

    private static final int MAX_EVENTS = 5_000;
    private static final int MAX_CHARACTERS = 8_000_000;

    /** Null unless the debugger is recording. */
    final Tape tape = Tape.open();
    final Recorder recorder;
    /** In nanoseconds since the first server started. */
    long time;
    boolean isOpen;

    private final int servers;

    Window(int servers) {
        this.servers = servers;
        var rows = new ArrayList<>(Ids.servers(servers));
        rows.add(new NodeId(servers, "clients"));
        recorder = new Recorder(Settings.DEFAULT.withKeep(MAX_EVENTS, true).withClients(List.of(servers)), rows, tape);
        recorder.limitText(MAX_CHARACTERS, 1);
    }

    /** Adds an event at a node, or in the network if that is null. Returns its number, or {@code Event.NONE}. */
    long add(Kind kind, NodeId node, long cause, Object payload) {
        return add(kind, node, null, null, cause, payload);
    }

    long add(Kind kind, NodeId node, NodeId from, NodeId to, long cause, Object payload) {
        if (!isOpen || !recorder.keeps()) return Event.NONE;
        if (payload instanceof Detail detail) return recorder.note(time, kind, row(node), detail);
        String text;
        try (var _ = Tape.mute()) {
            text = payload == null ? "" : kind == Kind.FAIL ? payload.toString() : Canon.text(payload);
        }
        return recorder.add(time, kind, row(node), row(from), row(to), cause, payload, text);
    }

    private int row(NodeId id) {
        return id == null ? Recorder.NOBODY : Math.min(id.index(), servers);
    }

    /** Runs the handler of an event, and notes its lines and what it has changed. */
    void during(long event, Host host, Runnable handler) {
        boolean isTaped = tape != null && event != Event.NONE;
        if (isTaped) tape.begin(event);
        try {
            handler.run();
        } finally {
            if (isTaped) tape.end();
            if (event != Event.NONE) recorder.changed(event, host.id(), host.node(), null);
        }
    }

    Trace finish(List<Node<?>> nodes) {
        Trace trace = recorder.trace(Map.of("run", "real"), List.of(), Map.of(), nodes);
        if (tape != null) tape.finish(trace);
        return trace;
    }
}
