package distsys.kernel;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.dflib.jjava.jupyter.channels.JupyterConnection;
import org.dflib.jjava.jupyter.channels.ShellHandler;
import org.dflib.jjava.jupyter.channels.ShellReplyEnvironment;
import org.dflib.jjava.jupyter.messages.Message;
import org.dflib.jjava.jupyter.messages.MessageType;
import org.dflib.jjava.jupyter.messages.comm.CommMsgCommand;
import org.dflib.jjava.jupyter.messages.comm.CommOpenCommand;

/**
 * The comms over which outputs ask their questions (Jupyter's messaging protocol, "Custom Messages"). They share the channel of cells, so
 * a question waits for a cell and never runs beside one. JJava's own API for comms is of no use here: it has Gson in its signatures, under
 * one name in the jar that we compile against and under another in the jar that runs.
 */
final class Comms {

    /** As in web/lab. */
    private static final String TARGET = "distsys";

    private final Set<String> ours = new HashSet<>();
    private ObjectMapper json;

    private Comms() {}

    /** Comms with other targets still go to the kernel. */
    static void listen(JupyterConnection connection) {
        var comms = new Comms();
        ShellHandler<CommOpenCommand> opens = connection.getHandler(MessageType.COMM_OPEN_COMMAND);
        ShellHandler<CommMsgCommand> hears = connection.getHandler(MessageType.COMM_MSG_COMMAND);
        connection.setHandler(MessageType.COMM_OPEN_COMMAND, (environment, message) -> {
            if (!TARGET.equals(message.getContent().getTargetName())) {
                opens.handle(environment, message);
                return;
            }
            environment.setBusyDeferIdle();
            comms.ours.add(message.getContent().getCommID());
        });
        connection.setHandler(MessageType.COMM_MSG_COMMAND, (environment, message) -> {
            if (comms.ours.contains(message.getContent().getCommID())) comms.answer(environment, message);
            else hears.handle(environment, message);
        });
    }

    private void answer(ShellReplyEnvironment environment, Message<CommMsgCommand> message) {
        environment.setBusyDeferIdle();
        JsonNode asked = data(message.getContent());
        var data = Map.of("number", asked.path("number").asLong(), "answer", Pictures.answer(asked.path("question").asText()));
        Object content = Map.of("comm_id", message.getContent().getCommID(), "data", data);
        environment.publish(new Message<>(message, StopOnError.anything(MessageType.COMM_MSG_COMMAND), content));
    }

    private JsonNode data(CommMsgCommand command) {
        if (json == null) json = new ObjectMapper();
        try {
            return json.readTree(String.valueOf(CommMsgCommand.class.getMethod("getData").invoke(command)));
        } catch (ReflectiveOperationException | JsonProcessingException e) {
            throw new IllegalStateException("this version of JJava has other comm messages", e);
        }
    }
}
