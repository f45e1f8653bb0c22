package distsys.exercise.entity;

import distsys.algo.entity.Stock;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.FaultModel.Cue;
import java.util.List;

/**
 * Repeats a customer's request whenever the fault search cues it, as a network may. After the last
 * fault it repeats every reservation, which shows whatever the stock has forgotten.
 */
final class Echo extends Node<Object> {

    private final transient List<Customer> customers;

    Echo(List<Customer> customers) {
        this.customers = customers;
    }

    @Override protected void receive(NodeId from, Object message) {
        if (!(message instanceof Cue cue)) return;
        NodeId stock = members().getFirst();
        List<Object> said = customers.stream().flatMap(one -> one.said().stream()).toList();
        if (cue == Cue.HEALED) {
            for (Object request : said) if (request instanceof Stock.Reserve) send(stock, request);
        } else if (!said.isEmpty()) {
            send(stock, random().pick(said));
        }
        send(stock, new Stock.HowMany());
    }
}
