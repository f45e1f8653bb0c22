package distsys.exercise.kv;

import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.Append;
import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.ClientReply;
import distsys.algo.replica.Calls.Done;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Put;
import distsys.algo.replica.Calls.Value;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Stores that do something twice, or not at all, or do not say so. */
@Mutants(value = "60-kv-once", mechanical = false, seeds = 100)
final class KvOnceMutants {

    private static final String TWICE = "Compare the value with the requests. Which one took effect twice, and how could a server tell?";
    private static final String MISSING = "Compare the value with the requests. Which write is missing, and what became of it?";
    private static final String WAITS = "The client keeps sending the same request. What does each server do when it arrives?";
    private static final String FOREVER = "A copy can arrive at any later time. Keep the last number and reply of every client forever.";

    private KvOnceMutants() {}

    // ------------------------------------------------------------------ done twice, or not at all

    @Mutant(value = "has no table: a repeated request is executed again", fails = "once", hints = {
            TWICE,
            "Change the data only in applied(…), never in request(…). There, keep the number and reply of each client's last request, "
                    + "and execute only a greater number."})
    static class HasNoTable extends RightStore {
        @Override boolean isNew(Wanted wanted) {
            return true;
        }
    }

    @Mutant(value = "recognizes only the very last request", fails = "once", hints = {
            TWICE,
            "A copy of an older request can arrive late. Execute a request only if its number is greater, not just different."})
    static class KnowsTheLastOnly extends RightStore {
        @Override boolean isNew(Wanted wanted) {
            return !last.containsKey(wanted.client()) || last.get(wanted.client()).number() != wanted.number();
        }
    }

    @Mutant(value = "looks for repeats before it proposes, not when it applies", fails = "once", hints = {
            TWICE,
            "A request can be in the log twice, proposed by two leaders. Look for repeats in applied(…), on every server."})
    static class ASecretOfTheLeader extends RightStore {
        final Map<NodeId, Integer> asked = new TreeMap<>();

        @Override void want(Wanted wanted) {
            if (asked.getOrDefault(wanted.client(), 0) == wanted.number() && last.containsKey(wanted.client())) {
                reply(wanted);
                return;
            }
            super.want(wanted);
            if (waiting.containsValue(wanted)) asked.put(wanted.client(), wanted.number());
        }

        @Override boolean isNew(Wanted wanted) {
            return true;
        }
    }

    @Mutant(value = "acknowledges a write as soon as it is in the leader's log", fails = "once", hints = {
            MISSING,
            "An entry that is not committed can still be overwritten. Reply in applied(…), not in request(…)."})
    static class AnswersAtOnce extends RightStore {
        @Override void want(Wanted wanted) {
            super.want(wanted);
            if (waiting.containsValue(wanted) && !(wanted.what() instanceof Get)) {
                send(wanted.client(), new ClientReply(wanted.number(), new Done()));
            }
        }
    }

    @Mutant(value = "replies to the client that waits at an index, whatever was committed there", fails = "once", hints = {
            "A client got a reply. Was it the reply to the command that this client had sent?",
            "Another leader's command may be committed at the index that propose(…) returned. Reply to the client that it names."})
    static class AnswersForAnother extends RightStore {
        @Override void answer(Wanted asked, Wanted done) {
            if (asked == null) return;
            Last answer = last.get(done.client());
            send(asked.client(), new ClientReply(asked.number(), answer.answer()));
        }
    }

    @Mutant(value = "keeps its data on disk, and replays the log on top of it", fails = "once", hints = {
            TWICE,
            "After a restart, applied(…) is called for the whole log again. Start with empty maps; do not save them yourself."})
    static class AppliesAgain extends RightStore {
        boolean isBack;

        @Override protected void applied(int index, Object command) {
            if (!isBack) data.putAll(disk().read("data", Map.<String, String>of()));
            isBack = true;
            super.applied(index, command);
            disk().write("data", Map.copyOf(data));
            disk().sync();
        }

        @Override protected Object snapshot() {
            return null;
        }
    }

    @Mutant(value = "executes an append when it arrives, and again when it is committed", fails = "once", hints = {
            TWICE,
            "Change the data only in applied(…), never in request(…). There, keep the number and reply of each client's last request, "
                    + "and execute only a greater number."})
    static class CannotWait extends RightStore {
        @Override void want(Wanted wanted) {
            super.want(wanted);
            if (waiting.containsValue(wanted) && wanted.what() instanceof Append) carryOut(wanted.what());
        }
    }

    // ------------------------------------------------------------------ not answered

    @Mutant(value = "never proposes a request twice", fails = "answered", hints = {
            WAITS,
            "A request that a server has seen may never have been committed. Propose it again; applied(…) skips a second copy."})
    static class ProposesOnce extends RightStore {
        final Set<String> seen = new TreeSet<>();

        @Override void want(Wanted wanted) {
            if (seen.add(wanted.client() + " " + wanted.number())) super.want(wanted);
        }
    }

    @Mutant(value = "does not propose again what it has proposed in an earlier term", fails = "answered", hints = {
            WAITS,
            "A request that a server has seen may never have been committed. Propose it again; applied(…) skips a second copy."})
    static class TrustsItsProposal extends RightStore {
        final Map<NodeId, Integer> proposed = new TreeMap<>();

        @Override void want(Wanted wanted) {
            if (!isNew(wanted)) {
                reply(wanted);
            } else if (proposed.getOrDefault(wanted.client(), 0) < wanted.number()) {
                super.want(wanted);
                if (waiting.containsValue(wanted)) proposed.put(wanted.client(), wanted.number());
            }
        }
    }

    @Mutant(value = "skips a repeated request without replying", fails = "answered", hints = {
            WAITS,
            "The request was executed, but the reply was lost. Send the stored reply again."})
    static class AnswersOnce extends RightStore {
        @Override protected void applied(int index, Object command) {
            if (command instanceof Wanted wanted && !isNew(wanted)) waiting.remove(index);
            super.applied(index, command);
        }
    }

    @Mutant(value = "serves a client only on a server that has answered it before", fails = "answered", hints = {
            WAITS,
            "Any server can become the leader. It must serve clients that it has never heard from."})
    static class Faithful extends RightStore {
        @Override void want(Wanted wanted) {
            if (wanted.number() == 1 || last.containsKey(wanted.client()) && isMine(wanted.client())) super.want(wanted);
        }

        final Set<NodeId> mine = new TreeSet<>();

        boolean isMine(NodeId client) {
            return mine.contains(client);
        }

        @Override void reply(Wanted done) {
            mine.add(done.client());
            super.reply(done);
        }
    }

    @Mutant(value = "says nothing if it is not the leader", fails = "answered", hints = {
            WAITS,
            "If propose(…) returns 0, reply NotLeader(number), so that the client can try the next server immediately."})
    static class KeepsQuiet extends RightStore {
        @Override void want(Wanted wanted) {
            int index = propose(wanted);
            if (index > 0) waiting.put(index, wanted);
        }
    }

    @Mutant(value = "executes every copy of a Put", fails = "once", hints = {
            "Compare the value with the requests. Which one was executed last?",
            "A late copy of a Put overwrites what was written since. Skip repeats of a Put as you do those of an Append."})
    static class RepeatsPuts extends RightStore {
        @Override protected void applied(int index, Object command) {
            if (command instanceof Wanted wanted && wanted.what() instanceof Put put) carryOut(put);
            super.applied(index, command);
        }
    }

    @Mutant(value = "executes a client's latest Put again when it is repeated", fails = "once", hints = {
            "Two clients use this key. Which write does the last read lack, and what could have removed it?",
            "Another client may write between two copies of a Put. Skip repeats of a Put as you do those of an Append."})
    static class RepeatsTheLastPut extends RightStore {
        @Override boolean isNew(Wanted wanted) {
            return super.isNew(wanted) || wanted.what() instanceof Put && last.get(wanted.client()).number() == wanted.number();
        }
    }

    @Mutant(value = "takes an equal call for a repeat", fails = "once", hints = {
            MISSING,
            "A client may append the same text twice on purpose. Only the number tells you whether a request is a repeat."})
    static class ComparesCalls extends RightStore {
        final Map<NodeId, Call> calls = new TreeMap<>();

        @Override protected void applied(int index, Object command) {
            if (command instanceof Wanted wanted && isNew(wanted) && wanted.what() instanceof Append
                    && wanted.what().equals(calls.put(wanted.client(), wanted.what()))) {
                last.put(wanted.client(), new Last(wanted.number(), new Done()));
            }
            super.applied(index, command);
        }
    }

    @Mutant(value = "compares the numbers of requests as objects", fails = "once", hints = {
            TWICE,
            "It goes wrong only after request 127: beyond that, == between two Integer objects is unreliable. Compare int values."})
    static class ComparesBoxes extends RightStore {
        @SuppressWarnings("NumberEquality")
        @Override boolean isNew(Wanted wanted) {
            Integer number = wanted.number(), before = last.containsKey(wanted.client()) ? last.get(wanted.client()).number() : 0;
            return number >= before && number != before;
        }
    }

    @Mutant(value = "answers null for a key that has no value", fails = "once", hints = {
            "Look at the reply that the client got. What does the table in the text promise for this request?",
            "A Get of a key that has no value is answered with Value(\"\")."})
    static class AnswersNull extends RightStore {
        @Override Answer carryOut(Call what) {
            return what instanceof Get(String key) ? new Value(data.get(key)) : super.carryOut(what);
        }
    }

    @Mutant(value = "does not propose again what another leader has overwritten", fails = "answered", hints = {
            WAITS,
            "A request that a server has seen may never have been committed. Propose it again; applied(…) skips a second copy."})
    static class TrustsItsLog extends TrustsItsProposal {
        @Override void want(Wanted wanted) {
            // This entry commits the old one along with it, unless that was overwritten.
            if (isNew(wanted) && propose("do I lead?") == 0) send(wanted.client(), new NotLeader(wanted.number()));
            else super.want(wanted);
        }

        @Override void answer(Wanted asked, Wanted done) {
            reply(done);
        }
    }

    @Mutant(value = "forgets a client that has been silent for a minute", fails = "once", hints = {TWICE, FOREVER})
    static class ForgetsAfterAMinute extends RightStore {
        final Map<NodeId, Duration> heard = new TreeMap<>();

        @Override boolean isNew(Wanted wanted) {
            Duration before = heard.put(wanted.client(), now());
            return super.isNew(wanted) || before != null && now().minus(before).compareTo(seconds(60)) > 0;
        }
    }

    @Mutant(value = "remembers only the last hundred clients", fails = "once", hints = {TWICE, FOREVER})
    static class AHundredClients extends RightStore {
        final LinkedHashSet<NodeId> recent = new LinkedHashSet<>();

        @Override boolean isNew(Wanted wanted) {
            recent.addLast(wanted.client());
            if (recent.size() > 100) last.remove(recent.removeFirst());
            return super.isNew(wanted);
        }
    }

    @Right("has no snapshots yet, and answers a repeated request without proposing it")
    static class Plain extends RightStore {
        @Override void want(Wanted wanted) {
            if (isNew(wanted)) super.want(wanted); else reply(wanted);
        }

        @Override protected Object snapshot() {
            return null;
        }
    }

    // ------------------------------------------------------------------ only for the rules of stages

    static class NeverReplies extends RightStore {
        @Override void reply(Wanted done) {}
    }

    static class OneSession extends RightStore {
        @Override boolean isNew(Wanted wanted) {
            last.keySet().retainAll(Set.of(wanted.client()));
            return super.isNew(wanted);
        }
    }
}
