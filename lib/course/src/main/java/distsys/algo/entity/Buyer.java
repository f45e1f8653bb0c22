package distsys.algo.entity;

import distsys.algo.entity.Stock.Cancel;
import distsys.algo.entity.Stock.Confirm;
import distsys.algo.entity.Stock.Done;
import distsys.algo.entity.Stock.Refused;
import distsys.algo.entity.Stock.Reserve;
import distsys.algo.entity.Stock.Reserved;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.TreeMap;

/**
 * Makes some orders, one after the other, at the first node. It repeats each message until it is answered. Now and then it changes its
 * mind: then it cancels, also before it has heard whether anything was reserved.
 */
public final class Buyer extends Node<Object> implements ClientNode {

    private record Again(int step) {}

    private final int orders;
    private final TreeMap<String, Integer> bought = new TreeMap<>();
    private int number, pieces, step;
    private Object last;

    public Buyer(int orders) {
        this.orders = orders;
    }

    /** What it has confirmed, by order. */
    public TreeMap<String, Integer> bought() {
        return new TreeMap<>(bought);
    }

    private String order() {
        return id() + "-" + number;
    }

    @Override protected void start() {
        next();
    }

    private void next() {
        if (++number > orders) return;
        pieces = 1 + random().nextInt(3);
        say(new Reserve(order(), pieces));
    }

    private void say(Object message) {
        last = message;
        step++;
        send(members().getFirst(), message);
        after(ms(30), new Again(step));
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Again again -> {
                if (again.step() != step || number > orders) return;
                if (last instanceof Reserve && random().nextInt(3) == 0) say(new Cancel(order()));
                else say(last);
            }
            case Reserved reserved -> {
                if (!reserved.order().equals(order()) || !(last instanceof Reserve)) return;
                say(random().nextInt(4) == 0 ? new Cancel(order()) : new Confirm(order()));
            }
            case Refused refused -> {
                if (refused.order().equals(order()) && last instanceof Reserve) next();
            }
            case Done done -> {
                if (!done.order().equals(order()) || last instanceof Reserve) return;
                if (last instanceof Confirm) bought.put(order(), pieces);
                next();
            }
            default -> { }
        }
    }
}
