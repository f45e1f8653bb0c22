package distsys.run.explore;

import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;
import java.util.function.Supplier;

/** A client that may ask any server for any of its commands at any moment, and heeds no answer. What it might ask next are its timers. */
public final class Asker extends Node<Object> implements ClientNode {

    /** It asks now. */
    public record Ask(NodeId whom, Object command) {}

    /** Makes one. @param servers how many nodes stand before it @param times see {@link Scope#ANY} */
    public record Maker(int servers, int times, List<Object> commands) implements Supplier<Asker> {
        @Override public Asker get() {
            return new Asker(servers, times, commands);
        }
    }

    private final int servers;
    /** No part of the state: it never changes, and may name nodes in an order that {@code symmetric(…)} would mind. */
    private final transient List<Object> commands;
    /** How often it may still ask; {@link Scope#ANY}: always. */
    private int left;

    private Asker(int servers, int times, List<Object> commands) {
        this.servers = servers;
        this.commands = commands;
        left = times;
    }

    @Override protected void start() {
        if (left == 0) return;
        for (int i = 0; i < servers; i++) for (Object command : commands) after(ms(1), new Ask(members().get(i), command));
    }

    @Override protected void receive(NodeId from, Object msg) {
        if (!(msg instanceof Ask(NodeId whom, Object command)) || !from.equals(id())) return;
        send(whom, command);
        if (left > 0) left--;
        if (left != 0) after(ms(1), msg);
        else for (int i = 0; i < servers; i++) for (Object other : commands) cancel(new Ask(members().get(i), other));
    }
}
