package distsys.exercise.broadcast;

import distsys.see.view.Description;
import distsys.see.view.MessagePattern;
import java.util.List;
import java.util.stream.Stream;

/** How the runs of these exercises are drawn. */
final class Views {

    private Views() {}

    /** Keeps the set-up in the background, for exercises in which the learner does not choose the neighbours. */
    static Description withRoutineTopology() {
        Description plain = Description.NONE;
        var routine = Stream.of("Topology", "TopologyOk").map(MessagePattern::of).toList();
        var messages = new Description.Messages(List.of(), List.of(), routine, List.of(), null);
        return new Description(null, null, plain.cards(), messages, plain.places(), plain.focus(), List.of());
    }
}
