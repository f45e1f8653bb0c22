package distsys.figures;

import distsys.Run;
import distsys.see.blocks.Marker;
import distsys.see.blocks.Row;
import distsys.see.canvas.Tone;
import distsys.see.interactive.LogSteps;
import distsys.see.interactive.Scenarios;
import distsys.see.scene.Caption;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import java.util.List;
import java.util.stream.IntStream;

/** The pictures of the key-value lab that follow requests through the logs, up to the last read. */
public final class StoreLogs extends LabLogs {

    private final Run<?> run;
    private final List<String> clients;

    private StoreLogs(Run<?> run, String... clients) {
        this.run = run;
        this.clients = List.of(clients);
    }

    /** The same crash and retry, with the sessions consulted at two different moments. */
    public static Scenarios retriedOrder(Run<?> whenApplied, Run<?> onArrival) {
        return Scenarios.of("the store checks the session")
                .add("when an entry is applied", new StoreLogs(whenApplied, "Ann").steps())
                .add("when a request arrives", new StoreLogs(onArrival, "Ann").steps())
                .title("Ann’s order is in the log twice. How many coffees does she get?")
                .subtitle("n0 crashes before it replies, so Ann sends request #1 again. "
                        + "Choose a store, and press Play or step through the run.");
    }

    /** The same read by Bob, from two stores. */
    public static Scenarios bobsRead(Run<?> fromMemory, Run<?> throughLog) {
        return Scenarios.of("a leader answers a read")
                .add("from its own map", new StoreLogs(fromMemory, "Ann", "Bob").steps())
                .add("through the log", new StoreLogs(throughLog, "Ann", "Bob").steps())
                .title("Ann changes her order to coffee. What does Bob read?")
                .subtitle("n0 is cut off from the other servers, and a read sees only what its "
                        + "server has applied. Choose a store, and press Play or step through.");
    }

    private LogSteps steps() {
        long first = run.trace().ofKind(Kind.DELIVER, "ClientRequest").getFirst().seq();
        List<Event> values = run.trace().ofKind(Kind.DELIVER, "ClientReply").stream()
                .filter(e -> e.message().part("answer").type().equals("Value")).toList();
        if (values.isEmpty()) {
            replay(run, e -> e.seq() >= first);
            return ending(Caption.open("No answer.", "The read is still waiting."), rows());
        }
        Event read = values.getFirst();
        replayUntil(run, read.seq(), e -> e.seq() >= first);
        Server source = server(read.from().name());
        boolean isRight = KeyValueLabFigures.verdict(run).equals("linearizable");
        String result = read.node().name() + " reads " + KeyValueLabFigures.lastRead(run) + ".";
        Marker frame = Marker.around(source.applied(), "", isRight ? Tone.DONE : Tone.HARM);
        return ending(isRight ? Caption.good(result, reason(source, true))
                        : Caption.bad(result, reason(source, false)),
                rows().stream().map(row -> row.name().equals(source.name()) ? row.marking(frame)
                        : row.name().equals(read.node().name())
                        ? row.noting("reads " + KeyValueLabFigures.lastRead(run), frame.tone())
                        : row).toList());
    }

    private String reason(Server source, boolean isRight) {
        if (appends(source).size() > 1) {
            return isRight ? "When the second copy is applied, the session already has request #1, "
                    + "so every server skips it."
                    : "When the retry arrived, the first copy was in the log but not yet applied. "
                    + "There was no session, so both copies are executed.";
        }
        return "%s answers after applying entry %d, %s.".formatted(source.name(), source.applied(),
                isRight ? "so it has seen every write that was committed before the read"
                        : "without knowing that a newer leader has committed more");
    }

    private static MessageText call(MessageText entry) {
        return entry.part("command").part("what");
    }

    /** The indices of the appends that this server has applied. */
    private static List<Integer> appends(Server server) {
        List<MessageText> log = server.log();
        return IntStream.rangeClosed(1, server.applied())
                .filter(index -> call(log.get(index - 1)).type().equals("Append")).boxed().toList();
    }

    private static String callWords(MessageText call) {
        return call.type().equals("Get") ? "read"
                : call.text(call.has("text") ? "text" : "value").strip();
    }

    @Override String words(MessageText entry) {
        return callWords(call(entry));
    }

    @Override List<String> clients() {
        return clients;
    }

    /** Leaves out refusals, and the copies of a reply that followers send. */
    @Override String clientWords(Event arrival) {
        MessageText message = arrival.message();
        if (arrival.type().equals("ClientRequest") && server(arrival.node().name()).leads()) {
            return "#" + message.number("number") + " " + callWords(message.part("call"));
        }
        if (!arrival.type().equals("ClientReply") || !server(arrival.from().name()).leads()) {
            return null;
        }
        MessageText answer = message.part("answer");
        return answer.has("value") ? answer.text("value").strip() : "done";
    }

    /** An append was skipped if the order has fewer words than the server has applied appends. */
    @Override Row annotated(Row row, Server server) {
        String order = server.fields().get("data").replaceAll("order|[^\\p{L} ]", "").strip();
        Row noted = row.noting(order.isEmpty() ? "no order yet" : "order: " + order, Tone.INK);
        List<Integer> appends = appends(server);
        for (int i = order.split(" ").length; i < appends.size(); i++) {
            noted = noted.marking(Marker.around(appends.get(i), "skipped", Tone.WAIT));
        }
        return noted;
    }
}
