package distsys.exercise.paxos;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.paxos.Member;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.trace.Event;
import distsys.trace.Times;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks: the requirements of {@link PaxosExercise}, on one {@link Scene} at a time. */
final class PaxosStages {

    private static void on(Trials<Member> trials, Scene... scenes) {
        trials.each(trial -> {
            for (Scene scene : scenes) judge(Synod.of(trial, scene), scene);
        });
    }

    private static void judge(Synod synod, Scene scene) {
        // The broken rule comes first, because it is closer to the mistake than two chosen values are.
        Conduct.Breach breach = Conduct.of(synod.trace);
        if (breach != null) {
            // In these short runs most ballots have round 1, so a tie is no sign that the comparison is to blame.
            throw PaxosStory.of(broken("rule-broken", breach.rule(), breach.told()), synod.trace, breach.events().toArray(Event[]::new));
        }
        PaxosExercise.agree("one-ballot-two-values", "One ballot has two values.", synod.clash, synod);
        PaxosExercise.agree("one-ballot-two-attempts", "One ballot has two attempts.", synod.reuse, synod);
        PaxosExercise.claimsAreBacked(synod);
        if (!synod.claims.isEmpty()) return;
        throw broken("nothing-chosen", "Nothing is chosen.",
                "A proposer could reach a majority of the " + scene.servers + " servers, but in "
                + Times.text(scene.end) + " no server called chosen(…).").in(synod.trace)
                .because(PaxosStory.firstRetry(synod.trace), "propose(…) was called for the second time.")
                .overdue(0, scene.end.toNanos(), "no server called chosen(…)");
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow Prepare, Promise, Accept and Accepted. Which step is missing, or comes too early?",
            "`propose` asks all servers, and `prepare` and `accept` reply to the sender. `promised` and `accepted` "
                    + "each wait for a majority: no fewer, and no more.",
            "In `propose`, set `mine` and `wish`, and send Prepare with `tellAll`. In `promised`, add to `promises`; "
                    + "at `majority()`, set `asked` and send Accept to all. In `accepted`, add to `accepts`; at `majority()`, "
                    + "call `chosen(asked)`."})
    @DisplayName("A lone proposer gets its value chosen, with a majority in each phase")
    void twoPhases(Trials<Member> trials) {
        on(trials, Scene.ALONE, Scene.BARE_MAJORITY, Scene.EVEN, Scene.OTHER_ALONE);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Look at the promises that reach n1. Do they report their senders' votes? Which value does n1 send, and "
                    + "which does it announce?",
            "A vote in any promise of the majority may be for a chosen value. A promise that arrives after Accept was "
                    + "sent changes nothing.",
            "Keep a `Vote` in `accept`, and report it in `prepare`. In `promised`, return if `asked != null`. Look "
                    + "through all of `promises.values()`, and use `wish` only if all are null. Announce `asked`, not `wish`."})
    @DisplayName("A later proposer adopts a reported value, and has one value per ballot")
    void adopts(Trials<Member> trials) {
        on(trials, Scene.IN_TURN, Scene.ONE_WITNESS, Scene.LATE_REPORT);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "A request from n0 reaches n2 late. Which ballot had n2 promised or accepted by then?",
            "A promise never goes down, and accepting a ballot also promises it. Only lower ballots are refused; the "
                    + "name breaks a tie between rounds.",
            "In both `prepare` and `accept`, return if `ballot.isBefore(…)` your promise. Otherwise make `ballot` "
                    + "your promise, and reply."})
    @DisplayName("An acceptor refuses ballots below one that it has promised or accepted")
    void keepsPromises(Trials<Member> trials) {
        on(trials, Scene.LATE_ACCEPT, Scene.LATE_PREPARE, Scene.MISSED_PREPARE);
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "Look at n0's second attempt. Is its ballot above the one that the acceptors have promised? What is left "
                    + "of the first attempt?",
            "Each call of `propose` starts afresh, above every ballot that this server has used or promised.",
            "In `propose`, take the round after that of your promise, or 1 if there is none, and make the new ballot "
                    + "your promise. Set `asked` to null, and clear `promises` and `accepts`."})
    @DisplayName("After a failed attempt, a higher ballot gets a value chosen")
    void triesAgain(Trials<Member> trials) {
        on(trials, Scene.OUTBID);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "n0 promises n1's ballot, and then proposes. What happens to its promise?",
            "A proposer is also an acceptor, and its own attempt must not lower its promise.",
            "In `propose`, take the round after that of your promise, even if another server's ballot raised it."})
    @DisplayName("A proposer keeps the promise that it gave to its rival")
    void outbids(Trials<Member> trials) {
        on(trials, Scene.RIVAL_FIRST);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Look at the replies that n0 received. Which ballots are they for, and from how many different servers?",
            "Each phase needs a majority of different servers for one ballot. Copies, and replies to earlier "
                    + "attempts, add nothing.",
            "In `propose`, clear `promises` and `accepts`, and take a ballot above your last. In `promised` and "
                    + "`accepted`, return unless `ballot.equals(mine)`, and compare the collection's size with `majority()`."})
    @DisplayName("Each server counts once, and only for the ballot that it answered")
    void countsServers(Trials<Member> trials) {
        on(trials, Scene.OLD_PROMISE, Scene.SCATTERED, Scene.OLD_ACCEPTANCE, Scene.DUPLICATES);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "The promises for n0's second attempt report different votes. Which of them may have been chosen?",
            "Only the highest ballot counts, not the order or the number of the votes. The name breaks a tie between "
                    + "rounds.",
            "In `promised`, go through the votes that are not null. Replace `latest` if it is null or "
                    + "`latest.ballot().isBefore(vote.ballot())`, and propose its value."})
    @DisplayName("A proposer adopts the vote with the highest ballot")
    void highestVote(Trials<Member> trials) {
        on(trials, Scene.THREE_VOTES);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "n2 crashes and comes back. What had it told a proposer before, and what had it saved?",
            "A crash resets all fields, and can strike between two lines. A promise or vote must be on disk before "
                    + "the reply leaves.",
            "Call `save` before `send`: for the promise in `prepare`, and for both the promise and the vote in "
                    + "`accept`. Read both with `saved`."})
    @DisplayName("Promises and votes survive a crash")
    void remembers(Trials<Member> trials) {
        on(trials, Scene.CRASH_AFTER_VOTE, Scene.CRASH_AFTER_PROMISE, Scene.CRASH_IN_VOTE, Scene.CRASH_IN_PROMISE);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Compare n0's ballots before and after its crash. What was on its disk?",
            "A proposer may crash before its own Prepare reaches it. Its ballot must be on disk before any Prepare "
                    + "leaves.",
            "In `propose`, take the round after that of your saved promise, and save the new ballot as your promise "
                    + "before `tellAll`."})
    @DisplayName("A proposer that restarts uses a new ballot")
    void freshBallot(Trials<Member> trials) {
        on(trials, Scene.PROPOSER_CRASH);
    }
}
