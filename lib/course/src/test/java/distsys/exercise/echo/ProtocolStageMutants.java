package distsys.exercise.echo;

import distsys.algo.echo.Envelope;
import java.util.List;

/** Wrong speakers whose mistake belongs to one stage only. */
final class ProtocolStageMutants {

    private ProtocolStageMutants() {}

    static final class MissingIsNull extends ProtocolMutants.Base {
        @Override List<String> echo(Envelope e) {
            return reply(e, "echo_ok", "echo", e.body().get("echo"));
        }
    }

    static final class StillWaiting extends ProtocolMutants.Base {
        @Override public List<String> late(long msgId) {
            return unheard(serving.get(msgId));
        }
    }
}
