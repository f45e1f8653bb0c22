package distsys.judge.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.judge.check.Verdict;
import distsys.model.Draws;
import distsys.trace.Operation;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One kind of service: what is asked of it, in what words, and what it must answer. An instance is good for one run. */
public abstract class Workload {

    /** A request before it is put into words: a function and its argument, plain data. */
    public record Ask(String f, Object value) {}

    /** What became of an answer: the operation's output, or one more request that belongs to it. */
    record Heard(Object output, ObjectNode more) {}

    /** A client's side of one connection: whatever it must remember between operations. */
    interface Session {

        /** The request's body, without {@code msg_id}. */
        ObjectNode request(Ask ask);

        /**
         * What the answer means; it is no error.
         *
         * @throws BadReply if it is not what the workload demands
         */
        Heard hear(Ask ask, JsonNode reply);
    }

    /** An answer that the schema of the workload does not allow. */
    static final class BadReply extends RuntimeException {
        private static final long serialVersionUID = 1;

        BadReply(String sentence) {
            super(sentence, null, false, false);
        }
    }

    private static final Set<String> RESERVED = Set.of("type", "msg_id", "in_reply_to");
    static final String WHOLE = "a whole number", LIST = "an array", OBJECT = "an object", ANY = "anything";

    /** Its name, as {@code -w} takes it. */
    public abstract String name();

    /** The next operation of this thread; null if there is none just now. */
    abstract Ask next(int thread, Draws draws);

    /** What is asked of each node before the load begins; null if nothing. */
    ObjectNode setUp(String node, Map<String, List<String>> topology) {
        return null;
    }

    /** Whether, after the load, the nodes are left alone for a while and then asked once more. */
    boolean hasLast() {
        return false;
    }

    /** The {@code step}-th of the last operations of a thread, counted from 0; null if there are no more. */
    Ask last(int thread, int step, Object previous) {
        return null;
    }

    /** Whether the last operations go to every node, even if there are fewer clients; otherwise each client asks its own node. */
    boolean lastAsksEveryNode() {
        return false;
    }

    /** A new connection. Most workloads remember nothing. */
    Session open(int thread) {
        return new Session() {
            @Override public ObjectNode request(Ask ask) {
                return Workload.this.request(ask);
            }

            @Override public Heard hear(Ask ask, JsonNode reply) {
                return new Heard(output(ask, reply), null);
            }
        };
    }

    /** The body that asks. */
    ObjectNode request(Ask ask) {
        throw new UnsupportedOperationException();
    }

    /** What the answer means. */
    Object output(Ask ask, JsonNode reply) {
        throw new UnsupportedOperationException();
    }

    /** Whether the operation changes nothing: then one that timed out certainly took no effect. */
    boolean isIdempotent(String f) {
        return f.equals("read");
    }

    /** Whether an error of a known code says for certain that nothing happened; the sets and counters take no node's word for it. */
    boolean trustsErrors() {
        return true;
    }

    /** Whether a correct node may respond to all these requests, of one kind, with the errors that they got. */
    boolean mayRefuse(List<Operation> refused, Load load) {
        return false;
    }

    /** The output that this error means, if it answers the request instead of refusing it; else null. */
    Object outputOfError(Ask ask, int code) {
        return null;
    }

    /** Judges the responses that the clients got. */
    abstract Findings check(Load load);

    /** The same, except that a workload with final reads cannot pass unless each node that was asked has answered one. */
    final Findings judge(Load load) {
        Findings findings = check(load);
        if (findings.verdict() != Verdict.PASS || !hasLast()) return findings;
        List<Operation> reads = load.history().operations().stream().filter(o -> load.isLast(o) && isIdempotent(o.f())).toList();
        if (reads.isEmpty()) return findings.untested("there was no last read, so the final state is not known");
        for (Operation read : reads) {
            if (read.isOk() || reads.stream().anyMatch(other -> other.isOk() && load.askTheSameNode(read, other))) continue;
            String error = load.error(read).isEmpty() ? "" : " (" + load.error(read) + ")";
            return findings.untested("the last " + load.tell(read) + " did not succeed" + error
                    + ", so that node's final state is not known");
        }
        return findings;
    }

    static ObjectNode body(String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }

    /** Refuses a number that comes back as text or as a decimal: it is not the value that was sent, and would count as lost. */
    static void requireNumber(JsonNode value, String where) {
        Object plain = value.isContainerNode() ? null : Plain.of(value);
        if (Plain.disguised(plain) != null) {
            throw new BadReply(where + " is " + Plain.shown(value) + ": the number came back "
                    + Plain.disguise(plain));
        }
    }

    /**
     * Holds an answer against its schema: the type, each key with its kind, and no others but {@code msg_id} and {@code in_reply_to}, which
     * are whole numbers. Maelstrom's schemas are closed, too (client.clj, {@code recv-schema}). An empty array may be null, as Go
     * writes it, there and here; here an empty object may, too.
     *
     * @param keysAndKinds {@code "value", WHOLE, …}
     */
    static JsonNode expect(JsonNode reply, String type, String... keysAndKinds) {
        if (!reply.has("type")) throw new BadReply("the answer's body has no \"type\"; it should be \"" + type + "\"");
        if (!reply.path("type").asText().equals(type)) {
            throw new BadReply("the answer's type is " + Plain.shown(reply.path("type"))
                    + ", not \"" + type + "\"");
        }
        for (int i = 0; i < keysAndKinds.length; i += 2) {
            String key = keysAndKinds[i], kind = keysAndKinds[i + 1];
            JsonNode value = reply.get(key);
            if (value == null) {
                throw new BadReply(type + " lacks \"" + key + "\"" + (kind.equals(LIST) || kind.equals(OBJECT)
                        ? ", which is there even if it is empty" : ""));
            }
            boolean fits = switch (kind) {
                case WHOLE -> value.isIntegralNumber() && value.canConvertToLong();
                case LIST -> value.isArray() || value.isNull();
                case OBJECT -> value.isObject() || value.isNull();
                default -> true;
            };
            if (!fits) {
                throw new BadReply(type + "." + key + " is " + Plain.shown(value) + ", not " + kind + (value.isIntegralNumber()
                        ? " of 64 bits" : ""));
            }
        }
        for (var p : reply.properties()) {
            boolean known = RESERVED.contains(p.getKey());
            for (int i = 0; i < keysAndKinds.length; i += 2) known |= keysAndKinds[i].equals(p.getKey());
            if (!known) throw new BadReply(type + " has a key too many, " + Plain.shown(Plain.json(p.getKey())));
        }
        JsonNode id = reply.get("msg_id");
        if (id != null && !id.isIntegralNumber()) {
            throw new BadReply(type + ".msg_id is " + Plain.shown(id)
                    + ", not a whole number; it may be left out");
        }
        return reply;
    }
}
