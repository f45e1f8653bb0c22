package distsys.kernel;

import distsys.desk.CellRecordings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.dflib.jjava.jupyter.channels.JupyterConnection;
import org.dflib.jjava.jupyter.channels.ShellChannel;
import org.dflib.jjava.jupyter.channels.ShellHandler;
import org.dflib.jjava.jupyter.channels.ShellReplyEnvironment;
import org.dflib.jjava.jupyter.messages.Message;
import org.dflib.jjava.jupyter.messages.MessageType;
import org.dflib.jjava.jupyter.messages.request.ExecuteRequest;

/**
 * When a cell fails, the cells that wait behind it do not run: they would work on what the failed one did not do. "Run All" sends every
 * cell at once, and {@code stop_on_error} in each request asks for this (Jupyter's messaging protocol, {@code execute_request}). The kernel
 * leaves the flag aside.
 *
 * <p>Those that wait are answered with the status {@code aborted}, as ipykernel does ({@code Kernel._send_abort_reply}). The protocol's
 * text spells it {@code abort}, a slip (jupyter_client, issue 1063).
 */
final class StopOnError implements ShellHandler<ExecuteRequest> {

    /** What a page sends at once may come in several pieces; this long after the last one no more is expected. */
    private static final int QUIET_MILLIS = 50, LOOK_MILLIS = 2;
    /** ZMQ_POLLIN of ZMQ_EVENTS: a message can be read. */
    private static final int READABLE = 1;
    private static final Object ABORTED = Map.of("status", "aborted");

    private static volatile boolean failed;

    private final JupyterConnection connection;
    private final ShellHandler<ExecuteRequest> kernel;

    StopOnError(JupyterConnection connection, ShellHandler<ExecuteRequest> kernel) {
        this.connection = connection;
        this.kernel = kernel;
    }

    /** The cell that runs has failed. */
    static void failed() {
        failed = true;
    }

    @Override
    public void handle(ShellReplyEnvironment environment, Message<ExecuteRequest> request) {
        failed = false;
        Map<String, Object> metadata = request.getMetadata();
        Evaluation.nextCell(metadata != null && metadata.get("cellId") instanceof String id ? id : "");
        if (metadata != null && metadata.get("declarations") instanceof Map<?, ?> sources) Evaluation.keepOnly(sources);
        CellRecordings.nextCell(metadata);
        kernel.handle(environment, request);
        if (!failed || !request.getContent().shouldStopOnError() || !(environment.getShell() instanceof ShellChannel shell)) return;
        // The failed cell is not answered yet. So whatever is there was sent without knowing that it failed, and nothing else is dropped.
        List<Message<?>> waiting = waiting(shell);
        environment.resolveDeferrals();
        for (Message<?> message : waiting) answer(environment, shell, message);
    }

    private static List<Message<?>> waiting(ShellChannel shell) {
        var all = new ArrayList<Message<?>>();
        try {
            for (int quiet = 0; quiet < QUIET_MILLIS; quiet += LOOK_MILLIS) {
                while ((shell.getEvents() & READABLE) != 0) {
                    all.add(shell.readMessage());
                    quiet = 0;
                }
                Thread.sleep(LOOK_MILLIS);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        return all;
    }

    /** Drops a cell; does anything else that was asked. */
    private void answer(ShellReplyEnvironment failing, ShellChannel shell, Message<?> message) {
        ShellReplyEnvironment environment = connection.prepareReplyEnv(shell, message);
        try {
            if (message.getContent() instanceof ExecuteRequest) {
                environment.setBusyDeferIdle();
                environment.reply(new Message<>(message, anything(MessageType.EXECUTE_REPLY), ABORTED));
            } else {
                handle(connection.getHandler(message.getHeader().getType()), environment, message);
            }
        } finally {
            environment.resolveDeferrals();
        }
        if (environment.isMarkedForShutdown()) failing.markForShutdown();
    }

    /** An aborted request's answer has none of the fields that the kernel's own class for answers always writes. */
    @SuppressWarnings("unchecked")
    static MessageType<Object> anything(MessageType<?> type) {
        return (MessageType<Object>) type;
    }

    /** A message comes to the handler that was set for its type. */
    @SuppressWarnings("unchecked")
    private static <T> void handle(ShellHandler<T> handler, ShellReplyEnvironment environment, Message<?> message) {
        if (handler != null) handler.handle(environment, (Message<T>) message);
    }
}
