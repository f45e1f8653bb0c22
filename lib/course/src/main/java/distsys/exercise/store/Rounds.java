package distsys.exercise.store;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.store.OneValue.Read;
import distsys.algo.store.OneValue.ReadOk;
import distsys.algo.store.OneValue.Remove;
import distsys.algo.store.OneValue.Write;
import distsys.algo.store.OneValue.WriteOk;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Answer;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A run in several rounds, after each of which all servers are asked: for mistakes that show only when something happens again. */
final class Rounds {

    /** Further apart than a message takes, so that a server gets writes in the order in which they are sent. */
    private static final Duration GAP = Duration.ofMillis(25);

    /** All servers are asked, with the numbers from {@code first} on, and must show the same one of these values. */
    private record Look(int first, String story, List<Integer> right) {}

    private final int size;
    /** The number of a request is its place here, from 1. */
    private final List<Question> questions = new ArrayList<>();
    private final List<Look> looks = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private Duration time = Duration.ofSeconds(1);

    Rounds(int size) {
        this.size = size;
    }

    /** @param value null for a removal */
    Rounds write(int node, Integer value) {
        int number = questions.size() + 1;
        questions.add(new Question(time, node, value == null ? new Remove(number) : new Write(number, value)));
        return this;
    }

    /** Writes the values from 1 to {@code count}, in quick succession. */
    Rounds burst(int node, int count) {
        for (int value = 1; value <= count; value++) write(node, value).pause(GAP);
        return this;
    }

    /** Asks every server. Any value will do, but each must answer immediately. */
    Rounds read() {
        for (int node = 0; node < size; node++) questions.add(new Question(time, node, new Read(questions.size() + 1)));
        return pause(GAP);
    }

    Rounds pause(Duration length) {
        time = time.plus(length);
        return this;
    }

    /** Cuts the first {@code side} servers off from the others. The script goes on a second into the partition. */
    Rounds cut(int side, Duration length) {
        faults.add(new Fault.Cut(time, time.plus(length), IntStream.range(0, side).boxed().toList(),
                IntStream.range(side, size).boxed().toList(), false));
        return pause(Duration.ofSeconds(1));
    }

    /** Goes on when the partition has healed. */
    Rounds heal() {
        time = faults.getLast().until();
        return this;
    }

    /** After so long, all servers must show the same one of these values. @param story what has happened, for the report */
    Rounds expect(Duration after, String story, Integer... right) {
        pause(after);
        looks.add(new Look(questions.size() + 1, story, Arrays.asList(right)));
        return read();
    }

    /** One write, which must be everywhere in time. @param when its circumstances, for the report */
    Rounds turn(int node, Integer value, String when) {
        String story = when + ", n" + node + " was sent " + (value == null ? "a removal" : "the value " + value) + ". 15 s later";
        return write(node, value).expect(Written.PATIENCE, story, value);
    }

    /** Runs the script without judging it. */
    Interview run(Trial<Node<?>> trial) {
        // Without the nodes' fields: the client's would be read again after each of its many requests.
        var settings = trial.settings().withKeep(Settings.KEEP, false).withEvents(Written.EVENTS_OF_HUNDRED).withFaults(faults)
                .withLatency(Distribution.uniform(Duration.ofMillis(1), Written.SLOWEST)).withSkew(Written.SKEW)
                .withUntil(time.plusSeconds(1));
        return new Interview(trial, size, settings, questions);
    }

    int size() {
        return size;
    }

    /** How far the script has come. */
    Duration end() {
        return time;
    }

    /** Runs the script, and ends the trial with this headline if the servers show a wrong value. */
    void judge(Trial<Node<?>> trial, String id, String headline) {
        Interview run = run(trial);
        if (run.isEndless()) return;                                        // a right server may set timers as often as it likes
        Map<Integer, Answer> answers = new HashMap<>();
        for (Answer a : run.answers()) {
            if (a.said() instanceof WriteOk(int number)) answers.putIfAbsent(number, a);
            if (a.said() instanceof ReadOk(int number, _)) answers.putIfAbsent(number, a);
        }
        for (int i = 0; i < questions.size(); i++) {
            Question asked = questions.get(i);
            Answer a = answers.get(i + 1);
            boolean fits = a != null && a.said() instanceof ReadOk == asked.said() instanceof Read;
            if (fits && a.heard().time() <= asked.at().plus(Written.AT_ONCE).toNanos()) continue;
            throw broken("client-not-answered-immediately", "A client is not answered immediately.",
                    "At " + Times.text(asked.at()) + " it sent " + asked.said() + " to n"
                    + asked.node() + ", and heard no answer within " + Times.text(Written.AT_ONCE) + ".").in(run.trace());
        }
        for (Look look : looks) {
            Integer first = ((ReadOk) answers.get(look.first()).said()).value();
            for (int node = 0; node < size; node++) {
                Answer a = answers.get(look.first() + node);
                Integer value = ((ReadOk) a.said()).value();
                if (look.right().contains(value) && Objects.equals(value, first)) continue;
                String got = (node == 0 ? "" : "n0 shows " + Written.text(first) + " and ") + "n" + node + " shows " + Written.text(value);
                throw broken(id, headline, look.story() + ", at " + Times.text(questions.get(look.first() - 1).at()) + ", " + got + ".")
                        .expected(look.right().stream().map(Written::text).collect(Collectors.joining(" or ")) + " everywhere", got)
                        .upTo(run.trace(), a.heard());
            }
        }
    }
}
