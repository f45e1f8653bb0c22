package distsys.workbench;

import distsys.judge.workload.InTheSimulator;
import distsys.judge.workload.Options;
import distsys.judge.workload.SeedSweep;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the page for tools/browser/widgets/stderr.spec.mjs. */
public final class WorkloadPage {

    static final class Logger extends Node<Logger.Echo> {
        record Echo(int msgId, String echo) {}
        record EchoOk(int inReplyTo, String echo) {}

        private final String text;

        Logger(String text) {
            this.text = text;
        }

        @Override protected void receive(NodeId from, Echo request) {
            log("request " + request.msgId() + " </template>" + text);
            send(from, new EchoOk(request.msgId(), request.echo()));
        }
    }

    private WorkloadPage() {}

    /** Two nodes answer six requests, and log {@code text} for each. */
    public static void write(Path folder, String text) throws IOException {
        Options options = Options.of("echo").withNodes(2).withRequests(6);
        Path store = folder.resolve("store");
        RunFolder saved = RunFolder.create(store, options.workload());
        saved.writeSimulated(InTheSimulator.run(options, () -> new Logger(text), SeedSweep.LONG_TRACE), "Logger", "");
        Files.writeString(folder.resolve("workload.html"), Files.readString(saved.page()));
        Folders.delete(store);
    }
}
