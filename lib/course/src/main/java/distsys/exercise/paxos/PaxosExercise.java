package distsys.exercise.paxos;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.paxos.Member;
import distsys.exercise.paxos.Synod.Claim;
import distsys.exercise.paxos.Synod.Deed;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Times;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Single-decree Paxos. Lamport, "Paxos made simple", 2001, §2.2. */
@Asks(id = "42-paxos", title = "42 · one value, chosen once", type = Member.class, answer = "MyPaxos",
        explanation = "Any two majorities share a server. So a proposer that has promises from a majority has heard of every value that "
                + "may already be chosen, and proposes that one. The promise keeps lower ballots from slipping in afterwards.",
        visible = @Runs(seeds = 120, length = 4, nodes = {3, 4, 5}), submission = @Runs(seeds = 1_000, length = 6, nodes = {3, 4, 5}))
@Stage(id = "one-proposer", title = "One proposer", in = PaxosStages.class, seeds = 1,
        checks = {"twoPhases"}, shows = "Two round trips get a value chosen",
        task = "Write all five methods for one proposer's single attempt. It sends `Prepare` to all, then `Accept` once "
                + "a majority has promised, and calls `chosen` once a majority has accepted. Acceptors always agree. A "
                + "minority may be down.",
        calls = {"new Ballot(1, id()): this server's ballot of round 1",
                "tellAll(new Prepare(mine)), tellAll(new Accept(mine, asked)): sends it to all servers, including this one",
                "send(from, new Promise(ballot, null)), send(from, new Accepted(ballot)): replies; null means no vote",
                "majority(): how many servers make a majority",
                "chosen(value): announces that the value is chosen"},
        rules = {@Rule(value = "The proposer asks all servers", mutant = "AsksItself"),
                @Rule(value = "It proposes the value that it was given", mutant = "OwnInvention"),
                @Rule(value = "It sends Accept only once a majority has promised", mutant = "FirstPromise"),
                @Rule(value = "It calls chosen only once a majority has accepted", mutant = "TooEarly"),
                @Rule(value = "Half of the servers are no majority", mutant = "HalfIsEnough"),
                @Rule(value = "A minority may be down", mutant = "WaitsForAll")})
@Stage(id = "two-proposers", title = "Two proposers", in = PaxosStages.class, seeds = 1,
        checks = {"adopts", "keepsPromises"}, shows = "Both proposers learn the same value",
        task = "Two proposers compete; messages get lost or delayed. Acceptors remember their promise and vote, refuse "
                + "lower ballots, promise what they accept, and report their vote. A proposer adopts a reported value, and "
                + "never changes it after sending `Accept`.",
        calls = {"a.isBefore(b): whether ballot a is lower than b; false if b is null",
                "new Vote(ballot, value): what an acceptor has accepted; read it with ballot() and value()"},
        rules = {@Rule(value = "An acceptor refuses a lower Accept", mutant = "Heedless"),
                @Rule(value = "It refuses a lower Prepare", mutant = "PromisesTheRound"),
                @Rule(value = "Names break ties between rounds", mutant = "RoundAlone"),
                @Rule(value = "It promises what it accepts", mutant = "TakesItsLastVote"),
                @Rule(value = "It reports its vote", mutant = "ReportsNothing"),
                @Rule(value = "A proposer adopts a reported value", mutant = "OwnValue"),
                @Rule(value = "Any promise of the majority may report it", mutant = "LastPromise"),
                @Rule(value = "It never changes the value after sending Accept", mutant = "AsksAgain")})
@Stage(id = "retries", title = "Retries", in = PaxosStages.class, seeds = 1,
        checks = {"triesAgain", "outbids", "countsServers", "highestVote"},
        shows = "n0's first attempt fails, and a higher ballot succeeds",
        task = "Each call of `propose` starts afresh, with a ballot above any that this server has used or promised. "
                + "Count only replies for that ballot, and each server once: messages may arrive twice. Adopt the vote with "
                + "the highest ballot.",
        calls = {"ballot.round(): the ballot's counter",
                "ballot.equals(mine): whether a reply is for the current attempt"},
        rules = {@Rule(value = "Each call of propose makes an attempt", mutant = "TriesOnce"),
                @Rule(value = "It has a higher ballot", mutant = "SameBallotAgain"),
                @Rule(value = "It never lowers this server's promise", mutant = "LowersItsPromise"),
                @Rule(value = "It starts without promises", mutant = "KeepsPromises"),
                @Rule(value = "It starts without acceptances", mutant = "KeepsAcceptances"),
                @Rule(value = "Only promises for that ballot count", mutant = "OldPromises"),
                @Rule(value = "Only acceptances of that ballot count", mutant = "OldAcceptances"),
                @Rule(value = "A repeated promise counts once", mutant = "CountsPromisesTwice"),
                @Rule(value = "A repeated acceptance counts once", mutant = "CountsTwice"),
                @Rule(value = "The vote with the highest ballot wins", mutant = "OldestVote"),
                @Rule(value = "Names break ties between votes", mutant = "LatestRound")})
@Stage(id = "restarts", title = "Restarts", in = PaxosStages.class, seeds = 1,
        checks = {"remembers", "freshBallot"}, shows = "n2 restarts, and still reports its vote",
        task = "Servers now crash, even in the middle of a method, and restart with their fields reset. Keep the promise "
                + "and the vote on disk, and save them before replying. A proposer must never reuse a ballot, even after a "
                + "crash.",
        calls = {"save(\"vote\", vote): writes it to the disk, and syncs",
                "saved(\"vote\", null): reads it back; null if nothing was saved"},
        rules = {@Rule(value = "The promise is on disk", mutant = "ForgetsPromise"),
                @Rule(value = "The vote is on disk", mutant = "ForgetsVote"),
                @Rule(value = "Both are saved before the reply", mutant = "SaysFirst"),
                @Rule(value = "It is not enough to do so for the vote", mutant = "PromisesFirst"),
                @Rule(value = "A proposer never reuses a ballot", mutant = "SavesOnArrival")})
public final class PaxosExercise implements Exercise {

    /** So many events of a run without end are shown. */
    private static final int BEGINNING = 60;
    private static final String SAID = "did a server say that a value is chosen";

    @Override public Search<?, ?> search() {
        return Search.of(Synod::searched).steps(200_000).checking("one", PaxosExercise::oneValue)
                .checking("backed", PaxosExercise::claimsAreBacked);
    }

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 2, rules =
            @Rule(value = "The proposer sends Accept to all servers once a majority has promised", mutant = "AsksItself"),
            hints = {
                "Follow one ballot through Prepare, Promise, Accept and Accepted. Which step is the first that does not happen?",
                "Each phase asks all servers and ends when a majority has answered. An acceptor accepts the very ballot that it has "
                        + "promised.",
                "Send Prepare with tellAll(…), then Accept after majority() promises, and call chosen(…) after majority() acceptances. "
                        + "Acceptors answer unless the ballot is before their promise."})
    @DisplayName("While nothing fails, a value is chosen")
    void works(Trials<Member> trials) {
        trials.each(trial -> {
            var synod = Synod.of(trial, false);
            if (synod.claims.isEmpty()) {
                throw broken("nothing-chosen", "Nothing is chosen.",
                        "No server failed, no message was lost, and in " + Times.text(Synod.END)
                        + " no server called chosen(…). This is how the run begins.").beginning(synod.trace, BEGINNING);
            }
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "If a promise contains a vote, the proposer does not use its own value", mutant = "OwnValue"),
            @Rule(value = "The proposer uses the value of the vote with the highest ballot", mutant = "OldestVote"),
            @Rule(value = "The proposer looks at the votes of a whole majority", mutant = "LastPromise"),
            @Rule(value = "A server that promises counts once, even if its message arrives twice", mutant = "CountsPromisesTwice"),
            @Rule(value = "Only promises for the current ballot count", mutant = "OldPromises"),
            @Rule(value = "An acceptor ignores every ballot that is lower than one that it has promised", mutant = "Heedless"),
            @Rule(value = "Ballots of the same round are ordered by their servers", mutant = "RoundAlone"),
            @Rule(value = "That is so for the ballots of votes, too", mutant = "LatestRound"),
            @Rule(value = "Rounds are ordered as numbers", mutant = "OrdersAsText"),
            @Rule(value = "A promise never expires", mutant = "PromiseExpires"),
            @Rule(value = "To accept a ballot is to promise it", mutant = "TakesItsLastVote"),
            @Rule(value = "A promise survives a crash", mutant = "ForgetsPromise"),
            @Rule(value = "A vote survives a crash", mutant = "ForgetsVote"),
            @Rule(value = "A server saves its promise or vote before it tells anyone", mutant = "SaysFirst"),
            @Rule(value = "It is not enough to do so for the vote alone", mutant = "PromisesFirst"),
            @Rule(value = "A proposer's own attempt does not take back a higher promise", mutant = "LowersItsPromise"),
            @Rule(value = "A proposer asks for only one value in a ballot", mutant = "AsksAgain"),
            @Rule(value = "No two servers share a ballot", mutant = "SameBallot"),
            @Rule(value = "No two attempts share a ballot, even if the server crashes in between", mutant = "CountsInAField")},
            hints = {
                "At the events in the report, compare each ballot with the server's saved promise and vote. Where did the proposer get "
                        + "its value?",
                "An acceptor never goes below its promise, even after a crash. A ballot is used once, for one value: that of the "
                        + "highest vote among a majority's promises, if there is a vote.",
                "Compare ballots with isBefore(…). Save each new ballot, promise and vote before sending; accepting raises the promise "
                        + "too. Collect promises by server, for the current ballot only, and fix the value once."})
    @DisplayName("No two values are chosen, and the servers keep the rules that prevent it")
    void one(Trials<Member> trials) {
        onEachSynod(trials, (trial, synod) -> {
            if (synod.claims.stream().map(c -> c.deed().event().node()).distinct().count() > 1) trial.saw("two servers that know a choice");
            oneValue(synod);
        });
    }

    private static void oneValue(Synod synod) {
        Conduct.Breach breach = Conduct.of(synod.trace);
        // Two chosen values would not tell the learner that the order of ballots is to blame.
        if (breach != null && breach.isTie()) throw violation(breach, synod);
        agree("two-values-chosen", "Two values are chosen.", synod.claims.stream().map(Claim::deed).toList(), synod);
        agree("two-values-chosen-but-no-server", "Two values are chosen, but no server knows of both.", synod.choices, synod);
        agree("one-ballot-two-values", "One ballot has two values.", synod.clash, synod);
        agree("one-ballot-two-attempts", "One ballot has two attempts.", synod.reuse, synod);
        if (breach != null) throw violation(breach, synod);
    }

    private static void onEachSynod(Trials<Member> trials, BiConsumer<Trial<Member>, Synod> property) {
        trials.ifNever(SAID).andOnce(trial -> {
            for (Ordeal ordeal : Ordeal.values()) property.accept(trial, Synod.of(trial, ordeal));
        }).each(trial -> {
            var synod = Synod.of(trial, true);
            if (!synod.claims.isEmpty()) trial.acted();
            property.accept(trial, synod);
            if (trial.draws(6).chance(0.2)) property.accept(trial, Synod.restless(trial));
        });
    }

    private static Violation violation(Conduct.Breach breach, Synod synod) {
        return PaxosStory.of(broken("rule-broken", breach.headline(), breach.told()), synod.trace, breach.events().toArray(Event[]::new));
    }

    static void agree(String id, String broken, List<Deed> deeds, Synod synod) {
        for (Deed other : deeds) {
            Deed first = deeds.getFirst();
            if (other.value().equals(first.value())) continue;
            throw PaxosStory.of(broken(id, broken, "At " + first.told() + ", and at " + other.told() + "."),
                    synod.trace, first.event(), other.event());
        }
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A value is chosen when a majority has accepted it, not when a majority has promised", mutant = "TooEarly"),
            @Rule(value = "A server that accepts a value counts once, even if its message arrives twice", mutant = "CountsTwice"),
            @Rule(value = "The majority must have accepted the value in the same ballot", mutant = "OldAcceptances"),
            @Rule(value = "Half of the servers are no majority", mutant = "HalfIsEnough"),
            @Rule(value = "Only a value that a server was to get chosen can be chosen", mutant = "OwnInvention")},
            hints = {
                "Look for the call of chosen(…). Which different servers had accepted that value by then, and in which ballot?",
                "A proposed value is chosen when more than half of the servers have accepted it in one ballot. Promises and duplicates "
                        + "do not count.",
                "In accepted(…), collect the senders for your current ballot in a set, which each attempt clears. At majority(), call "
                        + "chosen(…) with the value that you sent in Accept."})
    @DisplayName("What is called chosen was proposed, and a majority has accepted it")
    void backed(Trials<Member> trials) {
        onEachSynod(trials, (_, synod) -> claimsAreBacked(synod));
    }

    static void claimsAreBacked(Synod synod) {
        for (Claim claim : synod.claims) {
            if (claim.backed() && claim.proposed()) continue;
            String why = claim.proposed() ? "no majority had accepted it in one ballot"
                    : "propose(…) had not been called with it on any server";
            throw PaxosStory.of(broken(claim.proposed() ? "not-chosen" : "not-proposed",
                    claim.proposed() ? "That was not chosen." : "That was not proposed.",
                    "At " + claim.deed().told() + ". By then, " + why + "."), synod.trace, claim.deed().event());
        }
    }

    @Order(4)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "Each call of propose(…) makes a new attempt", mutant = "TriesOnce"),
            @Rule(value = "That is so however many attempts have failed", mutant = "GivesUp"),
            @Rule(value = "There may be any number of servers", mutant = "AcceptsInBits"),
            @Rule(value = "A new attempt has a higher ballot than all that the server knows of", mutant = "SameBallotAgain"),
            @Rule(value = "A majority is enough: the other servers may never come back", mutant = "WaitsForAll")},
            hints = {
                "Follow the last call of propose(…). Which ballot does it use, who answers, and where does the attempt stop?",
                "Every call of propose(…) starts afresh, above all ballots that the server knows of. Each phase needs only a majority.",
                "Use the round after that of your saved promise, clear the last attempt's state, and send Prepare to all. Move on once "
                        + "per phase, at majority() replies."})
    @DisplayName("Once nothing fails any more, a value is chosen, even if a minority of the servers never comes back")
    void recovers(Trials<Member> trials) {
        trials.andOnce(PaxosExercise::outlasts).each(trial -> {
            var synod = Synod.of(trial, true);
            if (synod.endless) {
                throw broken("servers-talk-without-end", "The servers talk without end.",
                        "This is how the run begins.").beginning(synod.trace, BEGINNING);
            }
            if (!synod.claims.isEmpty()) return;
            throw broken("nothing-chosen", "Nothing is chosen.", "From " + Times.text(Trouble.OVER) + " to " + Times.text(Synod.END)
                    + " no message was lost, no server crashed, and a majority of the " + trial.size() + " servers was up.")
                    .expected("a server calls chosen(…)", "nothing").in(synod.trace);
        });
    }

    private static void outlasts(Trial<Member> trial) {
        for (Ordeal ordeal : Ordeal.values()) {
            var synod = Synod.of(trial, ordeal);
            // A talkative answer may use up the run's events before it has had its chance.
            if (!synod.claims.isEmpty() || synod.endless && synod.trace.end() < ordeal.over.plus(Synod.END).toNanos()) continue;
            throw broken("nothing-chosen", "Nothing is chosen.",
                    "From " + Times.text(ordeal.over) + " on no message was lost or late, and a majority of "
                    + "the " + ordeal.servers + " servers was up.").expected("a server calls chosen(…)", "nothing").in(synod.trace);
        }
    }
}
