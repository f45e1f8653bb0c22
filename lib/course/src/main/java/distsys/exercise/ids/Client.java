package distsys.exercise.ids;

import distsys.algo.ids.Issuer.Generate;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;

/**
 * Asks one machine for ids, always at whole milliseconds. So a clock that is set back by whole milliseconds shows the very times again at
 * which the machine gave out ids.
 */
final class Client extends Node<Object> implements ClientNode {

    private record Now() {}

    private final int machine, least, most;
    private int left, asked = 0;

    /**
     * One of as many clients as there are machines, each with a machine of its own.
     *
     * @param least milliseconds between two requests; 0 if they may come at the same moment
     * @param most  the same
     */
    Client(int machines, int least, int most, int requests) {
        machine = id().index() % machines;
        this.least = least;
        this.most = most;
        left = requests;
    }

    @Override protected void start() {
        await();
    }

    private void await() {
        if (left-- > 0) after(ms(least + random().nextInt(most - least + 1)), new Now());
    }

    @Override protected void receive(NodeId from, Object msg) {
        if (!(msg instanceof Now)) return;                          // an id: the trace has it
        send(members().get(machine), new Generate(++asked));
        await();
    }
}
