package distsys.judge.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.judge.workload.Load.Detail;
import distsys.judge.workload.Load.Stray;
import distsys.judge.workload.Workload.Ask;
import distsys.judge.workload.Workload.BadReply;
import distsys.judge.workload.Workload.Heard;
import distsys.judge.workload.Workload.Session;
import distsys.run.maelstrom.Customer;
import distsys.run.maelstrom.Reply;
import distsys.trace.Operation.Outcome;
import distsys.trace.Times;

/**
 * One client: asks the node that is its own, waits for the answer, and asks again. After an operation whose fate is unknown the process
 * is taken for dead (Jepsen): a new one, with a new connection, takes its place.
 */
public final class Worker implements Customer {

    /** Between two looks at whether the others are set up, or whether there is something to do. */
    private static final long SOON = 5_000_000;
    /**
     * Before a last request that follows one which brought nothing new: Jepsen's last polls come every 200 ms on average.
     *
     * @see <a href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/tests/kafka.clj">final-polls</a>
     */
    private static final long BREATH = 200_000_000;

    private final Load load;
    private final int thread;
    private final String node;
    private int process, setUps, lasts;
    private Session session;
    private long msgId, deadline, slot = -1, previous;
    private boolean begun, done, stuck;
    /** What is awaited: null if nothing; a set-up has no operation. */
    private ObjectNode awaited;
    private Ask asked;
    /** The last request that waits for its time. */
    private Ask waiting;
    private Detail detail;
    private Object lastOutput;
    /** What was heard instead of the answer that is awaited, in words; empty if nothing. */
    private String instead = "";

    Worker(Load load, int thread) {
        this.load = load;
        this.thread = thread;
        node = load.nodes.get(thread % load.nodes.size());
        process = thread;
        session = load.workload.open(thread);
    }

    @Override public boolean isReady() {
        return load.hasBegun();
    }

    @Override public boolean isDone() {
        return done;
    }

    @Override public void wake(Desk desk) {
        if (done) return;
        if (awaited == null) proceed(desk);
        else if (desk.now() >= deadline) timedOut(desk);
        else desk.wakeAt(deadline);
    }

    /** Does whatever is next: set up, ask, wait, ask the last. */
    private void proceed(Desk desk) {
        long now = desk.now();
        if (!begun && !setUp(desk)) return;
        if (!load.hasBegun()) desk.wakeAt(now + SOON);
        else if (now < load.end()) ask(desk, now);
        else if (!load.workload.hasLast()) done = true;
        else if (now < load.last()) desk.wakeAt(load.last());
        else askLast(desk, now);
    }

    /** Sets up every node whose number is mine modulo the number of clients; true once that is done. */
    private boolean setUp(Desk desk) {
        int clients = load.workers().size();
        while (setUps * clients + thread < load.nodes.size()) {
            String to = load.nodes.get(setUps * clients + thread);
            ObjectNode body = load.workload.setUp(to, load.topology);
            setUps++;
            if (body != null) {
                say(desk, to, body);
                return false;
            }
        }
        begun = true;
        load.isSetUp(desk.now());
        return true;
    }

    private void ask(Desk desk, long now) {
        if (slot < 0) slot = load.slot(now, previous);
        if (slot > now) {
            desk.wakeAt(Math.min(slot, load.end()));
            return;
        }
        slot = -1;
        Ask next = load.workload.next(thread, load.draws());
        if (next == null) desk.wakeAt(now + SOON);
        else ask(desk, next, node, false);
    }

    private void askLast(Desk desk, long now) {
        if (now >= load.veryEnd()) waiting = null;
        else if (waiting == null) waiting = load.workload.last(thread, lasts++, lastOutput);
        if (waiting == null) {
            done = true;
        } else if (stuck && now < previous + BREATH) {
            desk.wakeAt(previous + BREATH);
        } else {
            Ask ask = waiting;
            waiting = null;
            ask(desk, ask, lastNode(), true);
        }
    }

    /** The node that the newest of the last requests goes to. */
    private String lastNode() {
        int index = (lasts - 1) * load.workers().size() + thread;
        return load.workload.lastAsksEveryNode() && index < load.nodes.size() ? load.nodes.get(index) : node;
    }

    private void ask(Desk desk, Ask ask, String to, boolean last) {
        asked = ask;
        previous = desk.now();
        detail = load.invoke(name(), ask, to, last, previous);
        ObjectNode body = session.request(ask);
        if (body == null) complete(desk, Outcome.OK, ask.value(), "");          // nothing to ask anybody
        else say(desk, to, body);
    }

    private void say(Desk desk, String to, ObjectNode body) {
        awaited = body.put("msg_id", ++msgId);
        instead = "";
        deadline = desk.now() + load.timeout().toNanos();
        desk.send(to, body);
        if (awaited != null) desk.wakeAt(deadline);                             // unless the answer was there at once
    }

    private String name() {
        return Integer.toString(process);
    }

    @Override public void hear(Desk desk, String from, JsonNode reply) {
        if (awaited == null) return;                    // too late, twice, or unasked: in a network all are ordinary
        if (!Reply.answers(reply, msgId)) {
            String flaw = Reply.flaw(reply, msgId);
            if (flaw.isEmpty()) passOver(from, reply);
            else refuse(desk, from, reply, flaw);
            return;
        }
        boolean isError = reply.path("type").asText().equals("error");
        if (asked == null) {
            heardSetUp(desk, from, reply, isError);
        } else if (isError) {
            failed(desk, reply);
        } else {
            try {
                Heard heard = session.hear(asked, reply);
                if (heard.more() != null) say(desk, from, heard.more());
                else complete(desk, Outcome.OK, heard.output(), "");
            } catch (BadReply bad) {
                refuse(desk, from, reply, bad.getMessage());
            }
        }
    }

    private void heardSetUp(Desk desk, String from, JsonNode reply, boolean isError) {
        String type = awaited.path("type").asText();
        try {
            if (isError) throw new BadReply(type + " was answered with an error");
            Workload.expect(reply, type + "_ok");
        } catch (BadReply bad) {
            refuse(desk, from, reply, bad.getMessage());
            return;
        }
        awaited = null;
        proceed(desk);
    }

    /** An answer that the protocol or the workload does not allow; what became of the request is open. */
    private void refuse(Desk desk, String from, JsonNode reply, String why) {
        load.stray(new Stray(desk.now(), from, desk.name(), why + ": " + Plain.shown(reply)));
        if (asked != null) {
            complete(desk, Outcome.INFO, null, why);
        } else {
            awaited = null;
            proceed(desk);
        }
    }

    /** What nobody asked for is passed over, as by Maelstrom's clients. If the answer never comes, it may be the reason. */
    private void passOver(String from, JsonNode reply) {
        JsonNode id = reply.path("in_reply_to");
        boolean none = id.isMissingNode() || id.isNull();
        if (!none && id.isIntegralNumber() && id.longValue() < msgId) return;   // the answer to an earlier request
        instead = "; but " + from + " sent a message that " + (none ? "has no in_reply_to" : "answers request " + id
                + ", which was never made") + ": " + Plain.shown(reply);
    }

    /** An error that says for certain that nothing happened is a failure; any other leaves it open. */
    private void failed(Desk desk, JsonNode error) {
        JsonNode number = error.path("code");
        int code = number.isInt() ? number.intValue() : -1;
        Object output = load.workload.outputOfError(asked, code);
        if (output != null) {
            complete(desk, Outcome.OK, output, "");
            return;
        }
        detail.code = code;
        boolean definite = code == 1 || code >= 10 && code <= 12 || code == 14 || code >= 20 && code <= 22 || code == 30;
        boolean fails = load.workload.trustsErrors() && (definite || load.workload.isIdempotent(asked.f()));
        complete(desk, fails ? Outcome.FAIL : Outcome.INFO, null, (number.isInt() ? "error " + code
                : "an error without a code, a whole number") + ": "
                + (error.path("text").isTextual() ? error.path("text").textValue() : Plain.shown(error)));
    }

    private void timedOut(Desk desk) {
        if (asked == null) {
            load.stray(new Stray(desk.now(), node, desk.name(), awaited.path("type").asText() + " was not answered within "
                    + Times.text(load.timeout()) + instead));
            awaited = null;
            proceed(desk);
            return;
        }
        detail.timedOut = true;
        boolean fails = load.workload.trustsErrors() && load.workload.isIdempotent(asked.f());
        complete(desk, fails ? Outcome.FAIL : Outcome.INFO, null, "no answer within " + Times.text(load.timeout()) + instead);
    }

    private void complete(Desk desk, Outcome outcome, Object output, String error) {
        detail.error = error;
        load.complete(name(), outcome, output, desk.now());
        boolean same = lasts > 1 && output != null && output.equals(lastOutput);
        stuck = !load.workload.lastAsksEveryNode() && (outcome != Outcome.OK || same);
        lastOutput = outcome == Outcome.OK ? output : null;
        boolean goes = outcome == Outcome.INFO || asked.f().equals("crash");
        awaited = null;
        asked = null;
        if (goes) {
            process += load.workers().size();
            desk.reconnect();
            session = load.workload.open(thread);
        }
        proceed(desk);
    }
}
