package distsys.exercise.oncall;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.oncall.EndpointSoftware;
import distsys.algo.oncall.EndpointSoftware.Status;
import distsys.algo.oncall.EndpointSoftware.Update;
import distsys.judge.grade.LearnersFault;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.outage.endpoint.Endpoint;
import distsys.run.explore.Claim;
import distsys.run.explore.Explored;
import distsys.run.explore.Explorer;
import distsys.run.explore.Finding;
import distsys.run.explore.Network;
import distsys.run.explore.Program;
import distsys.run.explore.Scope;
import distsys.run.explore.State;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Trace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tries a repair of {@link Endpoint} in every order of events, on a version of its protocol without clients, balancers or time. */
final class EveryPlanOrder {

    /**
     * The smaller size is for short traces. At the larger, any clean-up that meets the goal has to delete a plan that an enactor may still
     * be sending, so keeping more plans cannot pass for a repair.
     */
    private static final List<Integer> NEW_PLANS = List.of(Endpoint.PLANS_AT_REST, Endpoint.PLANS_AT_REST + 1);
    private static final int FIRST_PLAN = 1, ADDRESSES = 4;
    private static final NodeId DNS = new NodeId(0, "dns");
    private static final List<NodeId> IDS = List.of(DNS, new NodeId(1, "e1"), new NodeId(2, "e2"));
    /** FIFO links keep a clean-up ahead of the same enactor's next read, as the pause between two polls does in the simulation. */
    private static final Scope SCOPE = Scope.DEFAULT.withThreads(1).withNetwork(Network.FIFO).withStates(500_000);

    private record Publish() {}
    private record Read() {}
    private record Answered(int plan, boolean wasAccepted) {}
    private record CleanUp(int oldestToKeep) {}

    private EveryPlanOrder() {}

    /** @throws IllegalStateException if an exploration neither refutes nor proves the claims */
    static void check(Trial<EndpointSoftware> trial) {
        var answers = new Answers(trial);
        for (int plans : NEW_PLANS) judge(explore(answers, FIRST_PLAN + plans), plans);
    }

    private static Explored<Node<?>> explore(Answers answers, int last) {
        Supplier<Node<?>> enactor = () -> new Enactor(answers, last);
        List<Supplier<Node<?>>> nodes = List.of(() -> new Dns(answers, last), enactor, enactor);
        List<Claim<Node<?>>> claims = List.of(
                new Claim<>("never empty or older", Claim.Kind.ALWAYS, state -> !dns(state).isEmpty() && !dns(state).hasGoneBack),
                new Claim<>("settles", Claim.Kind.EVENTUALLY, state -> isSettled(state, last)));
        return Explorer.explore(Program.<Node<?>>of(SCOPE, IDS, nodes).withClaims(claims), (_, _, _) -> { });
    }

    private static Dns dns(State<Node<?>> state) {
        return (Dns) state.node(DNS.index());
    }

    /** Once both enactors have seen the last plan, no older update is left to undo the result. */
    private static boolean isSettled(State<Node<?>> state, int last) {
        return dns(state).active == last && dns(state).stored.size() <= Endpoint.PLANS_AT_REST
                && state.nodes().stream().allMatch(node -> !(node instanceof Enactor enactor) || enactor.hasSeenLastPlan);
    }

    private static void judge(Explored<Node<?>> found, int plans) {
        Explored.Failure failure = found.failure();
        if (failure != null && failure.cause() instanceof LearnersFault fault) throw fault;
        if (failure != null) throw new IllegalStateException("the exploration failed: " + failure.sentence(), failure.cause());
        Finding safety = found.findings().getFirst(), progress = found.findings().getLast();
        String tried = "Your code passed the simulated runs, but the explorer tries every order of events for two enactors (e1, e2) and "
                + plans + " new plans, with a new instance of your class for each decision. ";
        if (safety.verdict() == Finding.Verdict.FAILS) throw unsafe(safety.trace(), tried);
        if (progress.verdict() == Finding.Verdict.FAILS) {
            throw broken("automation-can-get-stuck", "The automation can get stuck.",
                    tried + "In this order, the record never settles on the last plan with at most "
                    + Endpoint.PLANS_AT_REST + " plans left in the store.").in(progress.trace());
        }
        if (found.coverage() != Explored.Coverage.EXHAUSTIVE || safety.verdict() != Finding.Verdict.HOLDS
                || progress.verdict() != Finding.Verdict.HOLDS) {
            throw new IllegalStateException("the exploration is incomplete: " + safety.sentence() + "; " + progress.sentence());
        }
    }

    /** The nodes log the steps that matter. The trace ends at the breach, so the last line says which rule broke. */
    private static Violation unsafe(Trace trace, String tried) {
        List<Event> lines = trace.keptOfKind(Kind.LOG);
        var steps = new StringBuilder("This order breaks the rule:");
        for (int i = 0; i < lines.size() - 1; i++) {
            steps.append("\n" + (i + 1) + ". " + lines.get(i).node() + " " + LogLine.of(lines.get(i)).text() + ".");
        }
        return broken("unsafe-order", LogLine.of(lines.getLast()).text(), tried + steps).in(trace, lines.getLast());
    }

    /**
     * The software, which may be in another process. Each question is asked once, and of a new instance, so that the answer cannot depend
     * on the order of the search. The fields are transient because they are no part of any explored state.
     */
    private static final class Answers {
        private final transient Trial<EndpointSoftware> trial;
        private final transient Map<List<?>, Object> known = new HashMap<>();

        Answers(Trial<EndpointSoftware> trial) {
            this.trial = trial;
        }

        /** @param key the method's name and its arguments */
        @SuppressWarnings("unchecked")
        <T> T ask(Function<EndpointSoftware, T> question, Object... key) {
            return (T) known.computeIfAbsent(List.of(key), _ -> question.apply(trial.make()));
        }
    }

    /** It stands in for the planner too: a timer publishes the next plan. */
    private static final class Dns extends Node<Object> {
        private final transient Answers answers;
        private final transient int last;
        private int newest = FIRST_PLAN, active = FIRST_PLAN;
        private List<Integer> stored = List.of(FIRST_PLAN);
        private boolean hasThrottled, hasGoneBack;

        Dns(Answers answers, int last) {
            this.answers = answers;
            this.last = last;
        }

        boolean isEmpty() {
            return !stored.contains(active);
        }

        @Override protected void start() {
            after(seconds(1), new Publish());
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Read() -> send(from, new Status(newest, stored.contains(newest) ? ADDRESSES : 0, active, !isEmpty()));
                case Update update -> send(from, new Answered(update.plan(), apply(update)));
                case CleanUp(int oldest) -> cleanUp(from, oldest);
                default -> {
                    stored = Stream.concat(stored.stream(), Stream.of(++newest)).toList();
                    if (newest < last) after(seconds(1), new Publish());
                }
            }
        }

        private boolean apply(Update update) {
            if (!answers.ask(software -> software.accepts(update, active, stored), "accepts", update, active, stored)) return false;
            // To an enactor, throttling looks like a rejection, so only an acceptable update needs this branch.
            if (!hasThrottled && random().nextInt(2) == 1) {
                hasThrottled = true;
                log("throttles the update to plan " + update.plan());
                return false;
            }
            log("accepts the update to plan " + update.plan());
            if (!stored.contains(update.plan())) {
                log("The record must never be empty, but it names the deleted plan " + update.plan() + ".");
            } else if (update.plan() < active) {
                log("The record must never go back, but it went from plan " + active + " to plan " + update.plan() + ".");
            }
            hasGoneBack |= update.plan() < active;
            active = update.plan();
            return true;
        }

        private void cleanUp(NodeId enactor, int oldest) {
            List<Integer> deleted = stored.stream().filter(plan -> deletes(plan, oldest)).toList();
            for (int plan : deleted) log("deletes plan " + plan + " in " + enactor + "'s clean-up, while plan " + active + " is active");
            stored = stored.stream().filter(plan -> !deleted.contains(plan)).toList();
            if (deleted.contains(active)) log("The record must never be empty, but its plan " + active + " was deleted.");
        }

        private boolean deletes(int plan, int oldest) {
            return answers.ask(software -> software.deletes(plan, oldest, active), "deletes", plan, oldest, active);
        }
    }

    private static final class Enactor extends Node<Object> {
        private final transient Answers answers;
        private final transient int last;
        private boolean hasChecked, hasSeenLastPlan;

        Enactor(Answers answers, int last) {
            this.answers = answers;
            this.last = last;
        }

        @Override protected void start() {
            send(DNS, new Read());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Status status) {
                hasSeenLastPlan = status.newest() == last;
                boolean applies = answers.ask(software -> software.applies(status), "applies", status);
                hasChecked = applies && !hasChecked && answers.ask(EndpointSoftware::checksAgain, "checksAgain");
                if (applies && !hasChecked) log("sends an update to plan " + status.newest());
                send(DNS, applies && !hasChecked ? new Update(status.newest(), status.active()) : new Read());
            }
            if (message instanceof Answered(int plan, boolean ok)) {
                int oldest = answers.ask(software -> software.oldestToKeep(plan, ok), "oldestToKeep", plan, ok);
                send(DNS, new CleanUp(oldest));
                send(DNS, new Read());
            }
        }
    }
}
