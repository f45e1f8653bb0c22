package distsys.exercise.clock;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.manual.ManualNode;
import distsys.run.manual.NodeEffect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A node under test, for the explorer, whatever its fields are and wherever its code runs: all that is known of it is what it has
 * heard and what it has written. For each event a fresh one is made, hears everything again in silence, and then the event. Its draws
 * are always the least, for timers fire at any moment anyway; its clock stays at zero, and its disk starts empty.
 */
final class Replayed extends Node<Object> {

    /** An event it was told of. */
    private record Heard(NodeId from, Object msg) {}

    private final transient Supplier<? extends Node<?>> make;
    private final List<Heard> heard = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();

    Replayed(Supplier<? extends Node<?>> make) {
        this.make = make;
    }

    /** The last line it wrote that is one of these; empty if there is none. */
    String last(List<String> words) {
        return lines.reversed().stream().filter(words::contains).findFirst().orElse("");
    }

    @Override protected void start() {
        fresh(this::passOn).start();
    }

    @Override protected void receive(NodeId from, Object msg) {
        var isCaughtUp = new AtomicBoolean();
        ManualNode<?> node = fresh(effect -> {
            if (isCaughtUp.get()) passOn(effect);
        });
        node.start();
        for (Heard h : heard) node.deliver(h.from(), h.msg());
        isCaughtUp.set(true);
        node.deliver(from, msg);
        heard.add(new Heard(from, msg));
    }

    private ManualNode<?> fresh(Consumer<NodeEffect> effects) {
        return new ManualNode<>(id(), members(), make, effects).drawingFrom(() -> 0);
    }

    private void passOn(NodeEffect effect) {
        switch (effect) {
            case NodeEffect.Send(NodeId to, Object message) -> send(to, message);
            case NodeEffect.SetTimer(Duration delay, Object timer) -> after(delay, timer);
            case NodeEffect.CancelTimer(Object timer) -> cancel(timer);
            case NodeEffect.LogLine(String text) -> {
                lines.add(text);
                log(text);
            }
            case NodeEffect.Sync() -> { }
        }
    }
}
