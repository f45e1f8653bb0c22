package distsys.exercise.kv;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.ClientReply;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Value;
import distsys.algo.replica.Replica.NotLeader;
import distsys.exercise.kv.Customer.Heard;
import distsys.exercise.kv.Customer.Told;
import distsys.judge.check.Linearizable;
import distsys.judge.check.Ruling;
import distsys.judge.check.Verdict;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Operation;
import distsys.trace.Times;
import distsys.trace.type.KeyValue;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** What must hold for the customers of a store, whatever goes wrong. */
final class Claims {

    /** A run that is told has so many lines at most. */
    private static final int MOST = 10;
    /** So many events of a storm are shown. */
    private static final int BEGINNING = 60;
    /** What a customer writes: its key, and a number that is new each time. */
    private static final Pattern TEXT = Pattern.compile("[a-d]\\d+");

    private Claims() {}

    private static String at(Duration time) {
        return Times.text(time.toMillis() * 1_000_000);
    }

    private static String lines(List<String> all) {
        List<String> last = all.subList(Math.max(0, all.size() - MOST), all.size());
        return "\n" + (last.size() < all.size() ? "       …\n" : "") + String.join("\n", last);
    }

    /** The servers come to an end, and what they answer fits the question. */
    private static Serving sound(Trial<?> trial, Serving run) {
        if (run.hasAnswers()) trial.acted();
        if (run.isEndless()) {
            String detail = String.format(Locale.ROOT, "The run was stopped after %,d events, at %s. Here is how it begins.",
                    run.trace().total(), Times.text(run.trace().end()));
            throw broken("servers-never-stop-sending", "The servers never stop sending.", detail).beginning(run.trace(), BEGINNING);
        }
        for (Customer customer : run.customers()) {
            for (Told one : customer.told()) {
                if (Customer.isFit(one)) continue;
                String detail = "A client sent " + Customer.words(one.what()) + " at " + at(one.asked()) + ".";
                Event heard = run.heard(customer, one);
                Violation wrong = broken("reply-not-fit-request", "The reply does not fit the request.", detail)
                        .expected(one.what() instanceof Get ? "a Value with a text" : "Done", Canon.text(one.answer()))
                        .upTo(run.trace(), heard);
                throw new StoreStory(run, heard, wrong).unfit(customer, customer.told().indexOf(one) + 1);
            }
        }
        return run;
    }

    /** A client that is the only one to use a key reads what it has written: each text once, in order. */
    static void once(Trial<?> trial, Serving run) {
        sound(trial, run);
        for (int i = 0; i < run.customers().size(); i++) {
            Customer customer = run.customers().get(i);
            List<Told> told = customer.told();
            for (int n = 1; n <= told.size(); n++) {
                List<Told> soFar = told.subList(0, n);
                if (soFar.getLast().answer() instanceof Value(String value) && !value.equals(Customer.valueAfter(soFar))) {
                    throw wrongRead(run, customer, soFar, value);
                }
            }
            if (customer.isServed()) agreed(run, i);
        }
    }

    /** The same, but a read may be stale, which is part B's concern. A write that was lost shows once a later one has been read. */
    static void onceThoughStale(Trial<?> trial, Serving run) {
        sound(trial, run);
        for (Customer customer : run.customers()) {
            List<Told> told = customer.told();
            var valuesSoFar = new HashSet<>(Set.of(""));
            for (int n = 1; n <= told.size(); n++) {
                valuesSoFar.add(Customer.valueAfter(told.subList(0, n)));
                if (told.get(n - 1).answer() instanceof Value(String value) && !valuesSoFar.contains(value)) {
                    throw wrongRead(run, customer, told.subList(0, n), value);
                }
            }
        }
    }

    /** The last of these requests has read this value. */
    private static Violation wrongRead(Serving run, Customer customer, List<Told> told, String value) {
        String wanted = Customer.valueAfter(told);
        Event heard = run.heard(customer, told.getLast());
        Violation wrong = broken("wrong-read", headline(wanted, value), story(run, told))
                .expected(Canon.text(wanted), Canon.text(value)).upTo(run.trace(), heard);
        return new StoreStory(run, heard, wrong).wrongValue(customer, told.size(), value);
    }

    /** Nothing is written after a customer's last read, so every server that replies to it must say the same. */
    private static void agreed(Serving run, int customer) {
        List<Told> told = run.customers().get(customer).told();
        Answer first = told.getLast().answer();
        for (Heard heard : run.customers().get(customer).heard()) {
            if (!(heard.message() instanceof ClientReply reply) || reply.number() != told.size() || first.equals(reply.answer())) continue;
            Event arrival = run.heard(customer, heard.at().toNanos());
            Violation wrong = broken("servers-disagree", "The servers disagree.",
                    story(run, told) + "\nAt " + at(heard.at()) + ", " + heard.from()
                    + " gave a different reply to the last request.").expected(Canon.text(first), Canon.text(reply.answer()))
                    .upTo(run.trace(), arrival);
            var steps = new StoreStory(run, arrival, wrong);
            throw reply.answer() instanceof Value(String value) && value != null
                    ? steps.wrongValue(run.customers().get(customer), told.size(), value)
                    : steps.unfit(run.customers().get(customer), told.size());
        }
    }

    private static String story(Serving run, List<Told> told) {
        return run.setting() + "Only one client uses the key “" + Customer.key(told.getLast().what())
                + "”. These are its requests, with the times of the replies:"
                + lines(told.stream().map(Claims::line).toList());
    }

    private static String headline(String wanted, String value) {
        List<String> texts = TEXT.matcher(value).results().map(MatchResult::group).toList();
        if (texts.stream().distinct().count() < texts.size() || value.endsWith("...")
                || !wanted.isEmpty() && value.equals(wanted + wanted)) {
            return "A request was executed twice.";
        }
        return value.length() < wanted.length() ? "An acknowledged write is missing." : "A read returns the wrong value.";
    }

    private static String line(Told one) {
        String answer = one.answer() instanceof Value(String value) ? " → " + Canon.text(value) : "";
        return String.format("%8s  %s%s", at(one.answered()), Customer.words(one.what()), answer);
    }

    /** The first customer asked n0 at the very beginning, when no server could lead yet. */
    static void refused(Serving run) {
        List<Heard> heard = run.customers().getFirst().heard();
        boolean isSilent = heard.isEmpty() || heard.getFirst().at().compareTo(Serving.WAITS[0]) > 0;
        Object message = isSilent ? null : heard.getFirst().message();
        if (new NotLeader(1).equals(message) || message instanceof ClientReply reply && reply.number() == 1) return;
        Violation wrong = broken("server-not-lead-must", "A server that does not lead must say so.",
                "A client sent request 1 to n0 before there was a leader.")
                .expected("NotLeader(number=1)", isSilent ? "no reply within " + at(Serving.WAITS[0]) : Canon.text(message))
                .beginning(run.trace(), BEGINNING);
        throw new StoreStory(run, run.trace().events().getLast(), wrong).notRefused(run.customers().getFirst());
    }

    /** Every operation seems to happen at one moment between its question and its answer. */
    static void linearizable(Trial<?> trial, Serving run) {
        sound(trial, run);
        if (run.history().size() == 0) return;
        Ruling ruling = Linearizable.of(new KeyValue()).check(run.history());
        if (ruling.verdict() != Verdict.FAIL) return;
        Operation culprit = ruling.culprit();
        List<String> lines = ruling.part().stream().map(ruling::line).toList();
        int customer = 0;
        while (culprit != null && !run.name(customer).equals(culprit.process())) customer++;
        Event heard = run.heard(customer, culprit == null ? -1 : culprit.returnedAt());
        Violation wrong = broken("history-not-linearizable", "The history is not linearizable.",
                run.setting() + ruling.why() + lines(lines))
                .upTo(run.trace(), heard);
        throw new StoreStory(run, heard, wrong).unexplained(run.customers().get(customer));
    }

    /** When a majority is there, everybody is answered soon. */
    static void served(Trial<?> trial, Serving run) {
        sound(trial, run);
        for (Customer customer : run.customers()) {
            if (customer.isServed()) continue;
            if (customer.told().isEmpty()) throw new IllegalStateException("a customer has asked for nothing");
            Told open = customer.told().getLast();
            String calm = run.setting().isEmpty() ? "A majority could communicate from " + at(run.healed()) + " on"
                    : run.setting() + "A majority was up";
            Violation wrong = broken("client-waits-forever", "A client waits forever.",
                    "It sent " + Customer.words(open.what()) + " at " + at(open.asked())
                    + ", and kept asking one server after another. " + calm + ", but at "
                    + Times.text(run.trace().end()) + " the client still had no answer.").expected("a reply", "none").in(run.trace());
            throw new StoreStory(run, run.trace().events().getLast(), wrong).unanswered(customer);
        }
    }
}
