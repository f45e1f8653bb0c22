package distsys.exercise.entity;

import distsys.algo.entity.Stock;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes orders at the first node, one after another, and confirms or cancels each. A forgetful one says some things again long after they
 * were answered, as a network may that delivers a message twice.
 */
final class Customer extends Node<Object> implements ClientNode {

    private record Again(int step) {}
    private record Late(Object message) {}

    private final int orders, most;
    private final boolean forgetful, hasty;
    private final transient List<Object> said = new ArrayList<>();
    private int number, step;
    private Object last;

    /**
     * @param orders how many it makes
     * @param most   pieces in an order
     * @param hasty  whether some of its cancellations overtake their reservations, which only an {@link Echo} then delivers
     */
    Customer(int orders, int most, boolean forgetful, boolean hasty) {
        this.orders = orders;
        this.most = most;
        this.forgetful = forgetful;
        this.hasty = hasty;
    }

    /** Its requests so far, without the repeats. */
    List<Object> said() {
        return said;
    }

    private String order() {
        return id() + "-" + number;
    }

    @Override protected void start() {
        next();
    }

    private void next() {
        if (++number > orders) return;
        var reserve = new Stock.Reserve(order(), 1 + random().nextInt(most));
        if (hasty && random().nextInt(4) == 0) {
            said.add(reserve);
            say(new Stock.Cancel(order()));
        } else {
            say(reserve);
        }
    }

    private void say(Object message) {
        if (!message.equals(last)) said.add(message);
        last = message;
        step++;
        send(members().getFirst(), message);
        after(ms(30), new Again(step));
        if (forgetful && random().nextInt(3) == 0) after(random().delay(ms(10), ms(250)), new Late(message));
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Late(Object again) -> send(members().getFirst(), again);
            case Again again -> {
                if (again.step() != step || number > orders) return;
                if (last instanceof Stock.Reserve && random().nextInt(3) == 0) say(new Stock.Cancel(order()));
                else say(last);
            }
            case Stock.Reserved(String order) -> {
                if (!order.equals(order()) || !(last instanceof Stock.Reserve)) return;
                say(random().nextInt(3) == 0 ? new Stock.Cancel(order()) : new Stock.Confirm(order()));
            }
            case Stock.Refused(String order) -> {
                if (order.equals(order()) && last instanceof Stock.Reserve) next();
            }
            case Stock.Done(String order) -> {
                if (order.equals(order()) && !(last instanceof Stock.Reserve)) next();
            }
            default -> { }
        }
    }
}
