package distsys.exercise.raft;

import static java.time.Duration.ofMillis;

import distsys.algo.raft.Raft;
import distsys.algo.raft.Role;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.see.view.Description;
import distsys.see.view.Template;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The short runs of three servers that a learner watches after a stage. */
record Scene(Trial<?> trial, Supplier<Node<?>> server, boolean hasWriter) {

    private static final int SERVERS = 3;
    private static final Duration SETTLED = ofMillis(500), END = ofMillis(1_200);

    /** Cards with each server's role, term and log, and a row for the field that the learner's rule decides. */
    static Description showing(String label, String field) {
        var log = new Description.LogStrip(Template.of("{log}"), Template.of("{term}"), Template.of("{commitIndex}"));
        var cards = new Description.Cards(Template.of("{role}"), Template.of("term {currentTerm}"), log,
                List.of(new Description.Row(label, Template.of("{" + field + "}"))));
        return new Description(null, null, cards, Description.NONE.messages(), Description.NONE.places(), Description.NONE.focus(),
                List.of());
    }

    /** Returns the nodes as they are at the end. */
    List<Node<?>> withoutFaults() {
        return run(SETTLED, List.of());
    }

    void leaderCrashes() {
        List<Fault> crashes = new ArrayList<>();
        for (Node<?> node : withoutFaults()) {
            if (node instanceof Raft raft && raft.role() == Role.LEADER) crashes.add(new Fault.Crash(SETTLED, null, raft.self().index()));
        }
        run(END, crashes);
        trial.showLast();
    }

    /** All servers sleep through their timeouts and wake up together, so each is asked for a vote that it has already given. */
    void voteSplits() {
        run(END, IntStream.range(0, SERVERS).<Fault>mapToObj(i -> new Fault.Pause(ofMillis(1), SETTLED, i)).toList());
    }

    void serverFallsBehind() {
        run(END, List.of(new Fault.Partition(Duration.ZERO, SETTLED, List.of(0))));
    }

    private List<Node<?>> run(Duration until, List<Fault> faults) {
        var servers = new Servers(server);
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(Collections.nCopies(SERVERS, servers));
        if (hasWriter) nodes.add(() -> new Elections.Writer(SERVERS));
        var settings = trial.settings().withFaults(faults).withUntil(until);
        return RuleStory.around(servers, () -> trial.<Node<?>>run(SERVERS, settings, nodes)).nodes();
    }
}
