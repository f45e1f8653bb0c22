package distsys.exercise.kv;

import static distsys.judge.grade.Violation.broken;
import static distsys.trace.Kind.SEND;

import distsys.algo.replica.Calls.Append;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Put;
import distsys.exercise.kv.Customer.Errand;
import distsys.exercise.kv.Requests.Request;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.trace.Event;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;

/** The checks of {@link KvOnceExercise}'s stages. Each has a single client, so that its run is easy to follow. */
final class KvStages {

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "Follow the client's last request. Was it proposed, was it applied, and what was the reply?",
            "`request` only proposes or refuses. The map changes in `applied`, which replies to the client named in the command.",
            "In `request`, propose a `Wanted`, and send `NotLeader(number)` if that returns 0. In `applied`, execute the call and send a "
                    + "`ClientReply` with `Done` or a `Value`. A missing key counts as \"\"."})
    @DisplayName("When nothing fails, a client reads what it has written")
    void replies(Trials<Node<?>> trials) {
        trials.each(trial -> {
            List<Errand> errands = Stream.of(new Get("a"), new Append("a", "a1"), new Append("a", "a2"), new Get("a"), new Put("a", "a3"),
                    new Get("a")).map(call -> new Errand(Duration.ZERO, call)).toList();
            Serving run = new Serving(trial, trial.size(), trial.settings(), List.of(errands)).described("Nothing fails in this run.");
            Claims.refused(run);
            Claims.once(trial, run);
            Claims.served(trial, run);
            appliedFirst(run);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Find the client's append in the log. How many copies are there, and what did your store do with each?",
            "Only the first copy of a request is executed. A retry still needs a reply, because the first one may have been lost.",
            "Keep each client's latest `ClientReply` in a map. In `applied`, execute the call only if there is no stored reply or the "
                    + "number is higher. In either case, send the stored reply."})
    @DisplayName("After a lost reply, the retry is answered but not executed again")
    void lostReply(Trials<Node<?>> trials) {
        trials.each(trial -> {
            int servers = trial.size();
            Duration at = Serving.QUIET;
            var errands = List.of(new Errand(at, new Append("a", "a1"), Serving.leader(trial)), new Errand(at, new Get("a")));
            Fault loss = new Fault.Cut(at, at.plusMillis(150), IntStream.range(0, servers).boxed().toList(), List.of(servers), true);
            Serving run = new Serving(trial, servers, trial.settings().withFaults(List.of(loss)), List.of(errands))
                    .described("Replies are lost for 150 ms.");
            trial.showLast();
            Claims.once(trial, run);
            Claims.served(trial, run);
        });
    }

    /** An early reply does no harm while nothing fails, so only the order of the steps shows it. Reads are part B's concern. */
    private static void appliedFirst(Serving run) {
        var steps = new Requests(run, run.trace().events().getLast());
        for (Request request : Requests.of(run, run.customers().getFirst())) {
            Event sent = steps.first(Requests.isCopy(request, SEND)), reply = steps.reply(request);
            if (!request.isWrite() || sent == null || reply == null) continue;
            if (steps.lastBefore(reply, e -> e.seq() > sent.seq() && Requests.isApply(e)) != null) continue;
            throw broken("write-acknowledged-before-applied", "A write was acknowledged before it was applied.", reply.node() + " answered "
                    + Customer.words(request.told().what()) + ", which a change of leader could still have erased.")
                    .expected("a reply from applied(…)", "an earlier one").upTo(run.trace(), reply)
                    .because(sent, "").because(reply, "No server has applied an entry since the client sent this write.");
        }
    }
}
