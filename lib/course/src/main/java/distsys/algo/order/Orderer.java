package distsys.algo.order;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/** A server that now and then wants a text delivered on all servers. The last node of the cluster is an {@link Agreement}. */
public abstract class Orderer extends Node<Object> {

    private record Wish(String text) {}
    private record Told(String text) {}

    /** What the trace says of a text that a server delivers, or wants delivered. */
    public static final String DELIVERS = "delivers ", WANTS = "wants ";

    private static final int WISHES = 3;

    private final List<String> delivered = new ArrayList<>();

    /** This server wants the text delivered everywhere. */
    protected abstract void wanted(String text);

    /** Another server has told this text with {@link #tellOthers}. */
    protected abstract void told(String text);

    /** This text was agreed on for this place. Places count from 1; the news may come in any order. */
    protected abstract void decided(int place, String text);

    /** Tells all other servers. */
    protected final void tellOthers(String text) {
        for (NodeId server : members().subList(0, size() - 1)) if (!server.equals(id())) send(server, new Told(text));
    }

    /** Proposes the text for a place. One of those that are proposed for it is decided, and all servers hear which. */
    protected final void propose(int place, String text) {
        send(members().getLast(), new Agreement.Propose(place, text));
    }

    /** Hands the text to the program that runs on this server. */
    protected final void deliver(String text) {
        delivered.add(text);
        log(DELIVERS + text);
    }

    /** What was delivered here, in order. */
    public final List<String> delivered() {
        return List.copyOf(delivered);
    }

    @Override protected final void start() {
        for (int i = 1; i <= WISHES; i++) after(ms(1 + random().nextInt(100)), new Wish(id().name() + "-" + i));
    }

    @Override protected final void receive(NodeId from, Object message) {
        switch (message) {
            case Wish(String text) -> {
                log(WANTS + text);
                wanted(text);
            }
            case Told(String text) -> told(text);
            case Agreement.Decided(int place, String text) -> decided(place, text);
            default -> throw new IllegalArgumentException("a server does not understand " + message);
        }
    }
}
