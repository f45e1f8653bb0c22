package distsys.exercise.kv;

import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.Append;
import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.ClientReply;
import distsys.algo.replica.Calls.ClientRequest;
import distsys.algo.replica.Calls.Done;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Put;
import distsys.algo.replica.Calls.Value;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Canon;
import distsys.trace.History;
import distsys.trace.Operation.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A client of the store. It does its errands one after the other. Each has a number, under which it is asked of one server after the other
 * until any of them answers.
 */
final class Customer extends Node<Object> implements ClientNode {

    /** What a customer wants, from when on, and which server it asks first; -1 for the one that answered last. */
    record Errand(Duration at, Call what, int server) {
        Errand(Duration at, Call what) {
            this(at, what, -1);
        }
    }

    /** A message from a server. */
    record Heard(NodeId from, Duration at, Object message) {}

    /** An errand, and what was answered; null while it is open. */
    record Told(Call what, Duration asked, Duration answered, Answer answer) {}

    private record Go(int number) {}

    private record AskAgain(int number) {}

    /** Before it asks the next one if a server says that it does not lead. */
    private static final Duration PAUSE = ms(15);

    private final int servers;
    private final Duration patience;
    private final List<Errand> errands;
    private final History.Recorder recorder;
    private final List<Told> told = new ArrayList<>();
    private final List<Heard> heard = new ArrayList<>();
    private int server;
    private transient int copies = 1;
    /** Null if it does all its errands. */
    private transient Supplier<Duration> end;

    /** One that asks this server first. */
    Customer(int servers, int first, Duration patience, List<Errand> errands, History.Recorder recorder) {
        this.servers = servers;
        this.patience = patience;
        this.errands = errands;
        this.recorder = recorder;
        server = first % servers;
    }

    /** From now on it sends each request twice, so that both get into the log. */
    void stutter() {
        copies = 2;
    }

    /** Once this time has come, it leaves out all errands but its last. */
    void finishAfter(Supplier<Duration> time) {
        end = time;
    }

    /** What came of its errands, in order; the last one may be open. */
    List<Told> told() {
        return told;
    }

    /** Everything that servers have sent to it, in order, whether or not it was still waiting for it. */
    List<Heard> heard() {
        return heard;
    }

    /** Whether it has all that it wanted. */
    boolean isServed() {
        return told.size() == errands.size() && (told.isEmpty() || told.getLast().answer() != null);
    }

    @Override protected void start() {
        next();
    }

    private void next() {
        if (told.size() == errands.size()) return;
        boolean isLate = end != null && now().compareTo(end.get()) >= 0;
        if (isLate) errands.subList(told.size(), errands.size() - 1).clear();
        Duration left = isLate ? Duration.ZERO : errands.get(told.size()).at().minus(now());
        after(left.isNegative() ? Duration.ZERO : left, new Go(told.size() + 1));
    }

    @Override protected void receive(NodeId from, Object msg) {
        if (!from.equals(id())) heard.add(new Heard(from, now(), msg));
        switch (msg) {
            case Go(int number) -> {
                Errand errand = errands.get(number - 1);
                Call what = errand.what();
                if (errand.server() >= 0) server = errand.server();
                told.add(new Told(what, now(), null, null));
                recorder.invoke(id().name(), name(what), input(what), now().toNanos());
                ask(number);
            }
            case AskAgain(int number) -> {
                server = (server + 1) % servers;
                ask(number);
            }
            case ClientReply(int number, Answer answer) when isOpen(number) -> finish(from, answer);
            case ClientReply _ -> { }                                       // late: another server has answered
            // Whatever else a server says, it has not done it.
            default -> {
                if (isOpen(told.size()) && from.index() == server) after(PAUSE, new AskAgain(told.size()));
            }
        }
    }

    private boolean isOpen(int number) {
        return number > 0 && number == told.size() && told.getLast().answer() == null;
    }

    private void ask(int number) {
        for (int i = 0; i < copies; i++) send(NodeId.of(server), new ClientRequest(number, told.getLast().what()));
        after(patience, new AskAgain(number));
    }

    private void finish(NodeId from, Answer answer) {
        Told open = told.removeLast();
        told.add(new Told(open.what(), open.asked(), now(), answer));
        cancel(new AskAgain(told.size()));
        server = from.index();
        recorder.ends(id().name(), Outcome.OK, answer instanceof Value(String value) ? value : null, now().toNanos());
        next();
    }

    // ------------------------------------------------------------------ in the words of histories

    private static String name(Call what) {
        return switch (what) {
            case Put _ -> "put";
            case Append _ -> "append";
            case Get _ -> "get";
        };
    }

    private static Object input(Call what) {
        return switch (what) {
            case Put(String key, String value) -> List.of(key, value);
            case Append(String key, String text) -> List.of(key, text);
            case Get(String key) -> key;
        };
    }

    static String key(Call what) {
        return switch (what) {
            case Put put -> put.key();
            case Append append -> append.key();
            case Get get -> get.key();
        };
    }

    /** As a sentence says it. */
    static String words(Call what) {
        return switch (what) {
            case Put(String key, String value) -> "put " + key + " " + Canon.text(value);
            case Append(String key, String text) -> "append " + key + " " + Canon.text(text);
            case Get(String key) -> "get " + key;
        };
    }

    /** What a key has after these, if each is done once and in this order. */
    static String valueAfter(List<Told> all) {
        String value = "";
        for (Told one : all) {
            value = switch (one.what()) {
                case Put(String _, String text) -> text;
                case Append(String _, String text) -> value + text;
                case Get _ -> value;
            };
        }
        return value;
    }

    /** Whether this is the kind of answer that was asked for. */
    static boolean isFit(Told one) {
        if (one.answered() == null) return true;
        return one.what() instanceof Get ? one.answer() instanceof Value(String value) && value != null : one.answer() instanceof Done;
    }
}
