package distsys.exercise.entity;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;

/** Says what is on its list to the first node, each thing at its time, whatever the answers are. */
final class Patient extends Node<Object> {

    record Line(Duration at, Object said) {}

    private final List<Line> script;

    Patient(List<Line> script) {
        this.script = script;
    }

    @Override protected void start() {
        for (int i = 0; i < script.size(); i++) after(script.get(i).at(), i);
    }

    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Integer step) send(members().getFirst(), script.get(step).said());
    }
}
