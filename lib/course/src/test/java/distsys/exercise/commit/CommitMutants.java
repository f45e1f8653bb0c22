package distsys.exercise.commit;

import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;

/** Wrong answers to 41-two-phase-commit. */
@Mutants(value = "41-two-phase-commit", shows = {"a transaction that can commit", "a part that is impossible", "crashes and losses",
    "a decision that one participant did not hear", "a participant that has not voted yes"},
        more = CommitStageMutants.class)
final class CommitMutants {

    private CommitMutants() {}

    @Mutant(value = "counts votes, not voters", fails = "works", hints = {
            "A vote may arrive twice. How many participants have voted yes?",
            "Count the participants that have voted yes, not the votes: the set yes does that."})
    static final class CountsVotes extends BaseParty {
        int votes;

        @Override protected void vote(NodeId from, boolean vote) {
            if (finished() != null) return;
            if (!vote) decide(false);
            else if (++votes == participants().size()) decide(true);
        }
    }

    @Mutant(value = "takes the coordinator for a voter", fails = "works", hints = {
            "Which nodes have to vote? Is the coordinator one of them?",
            "Commit when every node in participants() has voted yes. The coordinator is not among them."})
    static final class VotesItself extends BaseParty {
        @Override protected void vote(NodeId from, boolean vote) {
            yes.add(id());
            super.vote(from, vote);
        }
    }

    @Mutant(value = "waits for the rest of the votes after a no", fails = "works", hints = {
            "A participant voted no. What is your coordinator still waiting for?",
            "One no is enough: abort immediately, and tell all participants."})
    static final class IgnoresNo extends BaseParty {
        @Override protected void vote(NodeId from, boolean vote) {
            if (finished() != null) return;
            yes.add(from);
            if (yes.size() == participants().size()) decide(true);
        }
    }

    @Mutant(value = "tells the decision first, and then writes it to disk", fails = "agree", hints = {
            "The node that decided crashed between two lines of your method. One of the others had heard the decision: what was on the "
                    + "disk?",
            "Call finish(…) first, and tell(…) afterwards."})
    static final class TellsThenWrites extends BaseParty {
        @Override void decide(boolean commit) {
            tell(new Decision(commit));
            finish(commit);
        }
    }

    @Mutant(value = "votes yes, and does not write that to disk", fails = "ends", hints = {
            "A participant voted yes and crashed. When it came back, did it still know that it had voted?",
            "Write to the disk that you are prepared, and sync it, before you send Vote(true)."})
    static final class SaysFirst extends BaseParty {
        boolean prepared;

        @Override boolean prepared() {
            return prepared;
        }

        @Override void promise() {
            prepared = true;
            patience(ms(50));
        }
    }

    @Mutant(value = "tells the decision first, and writes it to disk later", fails = "agree", hints = {
            "The node that decided crashed between two lines of your method. One of the others had heard the decision: what was on the "
                    + "disk?",
            "Call finish(…) first, and tell(…) afterwards."})
    static final class TellsFirst extends BaseParty {
        @Override void decide(boolean commit) {
            if (!commit) super.decide(false);
            tell(new Decision(commit));
            after(ms(20), new Decision(commit));
        }
    }

    @Mutant(value = "aborts when it has waited long enough, although it has voted yes", fails = "agree", hints = {
            "The participant that aborted had voted yes. What may the coordinator have decided by then?",
            "After Vote(true) a participant may no longer abort on its own: it asks, and waits."})
    static final class Impatient extends BaseParty {
        @Override void ask() {
            finish(false);
        }
    }

    @Mutant(value = "says abort when it is asked before it has voted, and votes yes later", fails = "agree", hints = {
            "A participant was asked for the outcome before it had voted, and said abort. How did it vote afterwards?",
            "If you say abort, call finish(false) first. Then your vote can only be no."})
    static final class BreaksItsWord extends BaseParty {
        @Override protected void question(NodeId from) {
            Boolean known = finished();
            if (known == null && !coordinates() && !prepared()) known = false;
            if (known != null) send(from, new Decision(known));
        }
    }

    @Mutant(value = "commits when the coordinator comes back and finds no decision", fails = "veto", hints = {
            "The coordinator comes back and finds no decision on its disk. Can it know that all have voted yes?",
            "If nothing is decided when the coordinator comes back, it aborts: the votes that it had heard are gone."})
    static final class PresumesCommit extends BaseParty {
        @Override boolean onReturn() {
            return true;
        }
    }

    @Mutant(value = "asks once, and the answer may be lost", fails = "ends", hints = {
            "The participant asked for the outcome. What if its question or the answer was lost?",
            "Call patience(…) again in late(), and ask each time until there is an answer."})
    static final class AsksOnce extends BaseParty {
        boolean asked;

        @Override void ask() {
            if (!asked) super.ask();
            asked = true;
        }
    }

    @Mutant(value = "forgets after a crash that it is waiting", fails = "ends", hints = {
            "A participant that had voted yes crashed and came back. Which of your methods is called then, and what does it do?",
            "In recover(), a participant that is prepared and has not finished asks for the outcome again."})
    static final class Sleeps extends BaseParty {
        @Override void wake() {}
    }

    @Mutant(value = "asks the coordinator only", fails = "together", hints = {
            "The coordinator is gone. Which other nodes may know the outcome?",
            "Send Question to all participants, too: tell(new Question())."})
    static final class AsksTheTop extends BaseParty {
        @Override void ask() {
            send(coordinator(), new Question());
        }
    }

    @Mutant(value = "does not answer before it has voted", fails = "together", hints = {
            "A participant that has not voted is asked for the outcome. Is it still free to abort?",
            "If it has not voted yes, it can call finish(false) and answer Decision(false). Then all others can finish."})
    static final class Shy extends BaseParty {
        @Override protected void question(NodeId from) {
            if (coordinates() || finished() != null || prepared()) super.question(from);
        }
    }

    @Mutant(value = "writes and never syncs", fails = "ends", hints = {
            "A participant voted yes and crashed. Its disk has lost the record: what was missing?",
            "Call disk().sync() after disk().write(…), and before you send Vote(true)."})
    static final class NeverSyncs extends BaseParty {
        @Override void note(String key, boolean value) {
            disk().write(key, value);
        }
    }

    @Mutant(value = "counts votes that arrive after it has decided", fails = "agree", hints = {
            "The coordinator had aborted, and then the last vote arrived. What did it do?",
            "In vote(…), do nothing if finished() is no longer null: a decision is final."})
    static final class ChangesItsMind extends BaseParty {
        @Override protected void vote(NodeId from, boolean vote) {
            count(from, vote);
        }
    }

    @Mutant(value = "as the coordinator, says abort when it is asked before it has decided", fails = "agree", hints = {
            "A participant asked the coordinator, which was still waiting for votes. What did the coordinator say, and what did it decide "
                    + "later?",
            "While the coordinator has not decided, it does not answer a Question; or it aborts first."})
    static final class GuessesAbort extends BaseParty {
        @Override protected void question(NodeId from) {
            if (coordinates() && finished() == null) send(from, new Decision(false));
            else super.question(from);
        }
    }

    @Mutant(value = "as the coordinator, does nothing when it comes back without a decision", fails = "ends", hints = {
            "The coordinator comes back, and nothing is decided. Which message is it waiting for, and will that message come?",
            "In recover(), a coordinator that has not finished aborts, and tells all participants."})
    static final class CoordinatorForgets extends BaseParty {
        @Override void resume() { }
    }

    @Mutant(value = "votes yes, and then writes that to disk", fails = "ends", hints = {
            "A participant voted yes and crashed. When it came back, did it still know that it had voted?",
            "Write to the disk that you are prepared, and sync it, before you send Vote(true)."})
    static final class VotesThenWrites extends BaseParty {
        @Override protected void prepare() {
            if (finished() == null && !prepared() && !possible()) finish(false);
            send(coordinator(), new Vote(finished() == null || finished()));
            if (finished() == null && !prepared()) promise();
        }
    }

    @Mutant(value = "as coordinator or participant, says abort when it has not decided, and goes on", fails = "agree", hints = {
            "A node that had not decided was asked for the outcome, and said abort. What did it do afterwards?",
            "Say abort only if you have aborted: call finish(false) before you send Decision(false)."})
    static final class SaysAbortAndGoesOn extends BaseParty {
        @Override protected void question(NodeId from) {
            if (finished() != null) send(from, new Decision(finished()));
            else if (!prepared()) send(from, new Decision(false));
        }
    }

    /** Right, with longer timeouts: a mistake must show with these, too. */
    abstract static class Patient extends BaseParty {
        @Override protected void begin() {
            super.begin();
            patience(ms(400));
        }

        @Override void promise() {
            super.promise();
            patience(ms(250));
        }
    }

    @Mutant(value = "waits long, and then asks only once", fails = "ends", hints = {
            "The participant asked for the outcome. What if its question or the answer was lost?",
            "Call patience(…) again in late(), and ask each time until there is an answer."})
    static final class AsksOnceLate extends Patient {
        @Override protected void late() {
            if (coordinates()) super.late();
            else if (finished() == null) ask();
        }
    }

    @Mutant(value = "aborts when it is asked, and votes yes when Prepare arrives after that", fails = "agree", hints = {
            "Look at the participant that aborted. How did it vote, and when?",
            "Prepare may arrive after this node has aborted. Look at finished() before you vote."})
    static final class YesAfterAbort extends Patient {
        @Override protected void prepare() {
            if (finished() != null && possible()) send(coordinator(), new Vote(true));
            else super.prepare();
        }
    }

    @Mutant(value = "votes yes after it has aborted, and asks so late that only a restart shows it", fails = "agree", hints = {
            "Look at the participant that aborted. How did it vote, and when?",
            "Prepare may arrive after this node has aborted. Look at finished() before you vote."})
    static final class YesAfterRestart extends BaseParty {
        @Override protected void begin() {
            super.begin();
            patience(ms(200));
        }

        @Override protected void prepare() {
            if (possible()) {
                promise();
                patience(ms(300));
            } else if (finished() == null) {
                finish(false);
            }
            send(coordinator(), new Vote(possible()));
        }
    }

    @Mutant(value = "asks only once after a restart", fails = "ends", hints = {
            "The participant came back with its part still open. How often did it ask for the outcome after that?",
            "A crash cancels the timer. Call patience(…) in recover(), too: the question or the answer may be lost."})
    static final class AsksOnceAfterRestart extends BaseParty {
        @Override void wake() {
            if (prepared() && finished() == null) ask();
        }
    }

    @Mutant(value = "announces commit when the last vote arrives, although it has aborted", fails = "agree", hints = {
            "The coordinator had aborted, and then the last vote arrived. What did it do?",
            "In vote(…), do nothing if finished() is no longer null: a decision is final."})
    static final class AnnouncesLateCommit extends Patient {
        @Override protected void vote(NodeId from, boolean vote) {
            count(from, vote);
        }

        @Override void decide(boolean commit) {
            if (finished() == null) finish(commit);
            tell(new Decision(commit));
        }
    }

    @Mutant(value = "answers questions from a field, which is empty after a restart", fails = "ends", hints = {
            "Follow the questions of the participant that waits. Which nodes knew the outcome, and what did they answer?",
            "A crash resets your fields. In question(…), answer with finished(), which survives it."})
    static final class OutcomeInAField extends BaseParty {
        private boolean knows;

        @Override void decide(boolean commit) {
            knows = true;
            super.decide(commit);
        }

        @Override protected void question(NodeId from) {
            if (knows || !coordinates()) super.question(from);
        }
    }

    @Mutant(value = "as a participant, no longer tells the outcome after a restart", fails = "together", hints = {
            "The coordinator is gone. Follow the questions of the participant that waits: did one reach a node that knew the outcome, and "
                    + "what did that node answer?",
            "Call tell(new Question()) each time that you ask: a question may be lost. Answer with finished(), which survives a crash."})
    static final class ParticipantForgetsOutcome extends BaseParty {
        private final boolean forgotten = finished() != null;

        @Override protected void question(NodeId from) {
            if (coordinates() || !forgotten) super.question(from);
        }
    }

    @Mutant(value = "aborts when it is asked after a restart, although it has voted yes", fails = "agree", hints = {
            "The participant that aborted had voted yes. What made it abort, and did it still know how it had voted?",
            "A crash resets your fields. In question(…), read from the disk whether this participant has voted yes."})
    static final class AnswersFromAField extends BaseParty {
        private boolean voted;

        @Override void promise() {
            voted = true;
            super.promise();
        }

        @Override protected void question(NodeId from) {
            if (!coordinates() && !voted) decision(false);
            super.question(from);
        }
    }

    @Mutant(value = "aborts when a copy of Prepare arrives after it has committed", fails = "agree", hints = {
            "Look at the node that finished twice. Which message arrived just before the second time?",
            "A copy of Prepare may arrive at any time. Call finish(…) only while finished() is null."})
    static final class AbortsOnACopy extends BaseParty {
        @Override protected void prepare() {
            if (finished() != null) finish(false);
            super.prepare();
        }
    }

    /** Asks ten times, once a second. */
    abstract static class Limited extends BaseParty {
        private int tries;

        @Override protected void late() {
            if (coordinates() || finished() != null) {
                super.late();
            } else if (++tries > 10) {
                giveUp();
            } else {
                ask();
                patience(seconds(1));
            }
        }

        abstract void giveUp();
    }

    @Mutant(value = "aborts when ten questions have had no answer, although it has voted yes", fails = "agree", hints = {
            "The participant that aborted had voted yes. What may the coordinator have decided by then?",
            "After Vote(true) a participant may no longer abort on its own: it asks, and waits."})
    static final class GivesUpInTheEnd extends Limited {
        @Override void giveUp() {
            finish(false);
        }
    }

    @Mutant(value = "stops asking after ten questions", fails = "ends", hints = {
            "The participant asked for the outcome. What if its question or the answer was lost?",
            "Call patience(…) again in late(), and ask each time until there is an answer."})
    static final class StopsAsking extends Limited {
        @Override void giveUp() {}
    }

    @Mutant(value = "asks the other participants once, and after that only the coordinator", fails = "together", hints = {
            "The coordinator is gone. Follow the questions of the participant that waits: did one reach a node that knew the outcome, and "
                    + "what did that node answer?",
            "Call tell(new Question()) each time that you ask: a question may be lost. Answer with finished(), which survives a crash."})
    static final class AsksTheOthersOnce extends BaseParty {
        private boolean asked;

        @Override void ask() {
            if (asked) send(coordinator(), new Question());
            else super.ask();
            asked = true;
        }
    }

    @Mutant(value = "notes that it has begun, but tells the decision before it writes it to disk", fails = "agree", hints = {
            "The node that decided crashed between two lines of your method. One of the others had heard the decision: what was on the "
                    + "disk?",
            "Call finish(…) first, and tell(…) afterwards."})
    static final class NotesOnlyTheBeginning extends BaseParty {
        @Override protected void begin() {
            note("begun", true);
            super.begin();
        }

        @Override void decide(boolean commit) {
            tell(new Decision(commit));
            finish(commit);
        }
    }

    @Mutant(value = "says abort when it is asked before it has voted, and then writes that to disk", fails = "agree", hints = {
            "A participant said abort, and crashed in the middle of that method. What was on its disk when Prepare arrived?",
            "Call finish(false) before you send Decision(false), in question(…), too."})
    static final class SaysAbortThenWrites extends Patient {
        @Override protected void question(NodeId from) {
            if (finished() == null && !coordinates() && !prepared()) {
                send(from, new Decision(false));
                finish(false);
            } else {
                super.question(from);
            }
        }
    }

    @Mutant(value = "does not count the first vote until a second one arrives", fails = "works", hints = {
            "How many participants does this run have? Go through vote(…) by hand with that number.",
            "Commit as soon as every node in participants() has voted yes, however few or many there are."})
    static final class NeedsTwo extends BaseParty {
        @Override void decide(boolean commit) {
            if (!commit || yes.size() > 1) super.decide(commit);
        }
    }

    @Mutant(value = "keeps the votes in the bits of a long", fails = "veto", hints = {
            "How many participants does this run have? Can your coordinator tell all of them apart?",
            "Keep the participants that have voted yes in a set, and compare its size with that of participants()."})
    static final class VotesInBits extends BaseParty {
        @Override void count(NodeId from, boolean vote) {
            if (vote) participants().stream().filter(node -> 1L << node.index() == 1L << from.index()).forEach(yes::add);
            super.count(from, vote);
        }
    }

    @Mutant(value = "votes yes after a restart, without checking that its part is possible", fails = "veto", hints = {
            "The participant restarted before Prepare reached it. What made it vote yes?",
            "Repeat a yes vote in recover() only if \"prepared\" is on the disk. A participant that has not voted must check possible()."})
    static final class VotesUnasked extends BaseParty {
        @Override void wake() {
            if (finished() != null) return;
            promise();
            send(coordinator(), new Vote(true));
        }
    }

    @Mutant(value = "stops asking after a minute", fails = "ends", hints = {
            "The participant asked for the outcome. What if its question or the answer was lost?",
            "Call patience(…) again in late(), and ask each time until there is an answer."})
    static final class AsksForAMinute extends BaseParty {
        @Override void ask() {
            if (now().compareTo(seconds(60)) < 0) super.ask();
        }
    }

    @Mutant(value = "asks again after its first restart, but not after its second", fails = "ends", hints = {
            "The participant that waits has crashed twice. What did the first recover() change on its disk?",
            "A participant that is prepared and has not finished asks for the outcome after every restart."})
    static final class RecoversOnce extends BaseParty {
        @Override void wake() {
            if (disk().read("recovered", false)) return;
            note("recovered", true);
            super.wake();
        }
    }

    @Mutant(value = "waits three and a half seconds between its questions", fails = "ends", hints = {
            "How much time passes between two questions of the participant that waits?",
            "A node that can finish must do so within three seconds. Keep every patience(…) well below that."})
    static final class AsksTooSeldom extends BaseParty {
        @Override protected void late() {
            super.late();
            if (finished() == null) patience(ms(3_500));
        }
    }

    @Right("asks only every two and a half seconds, and passes each decision on to all participants")
    static final class Leisurely extends BaseParty {
        @Override protected void late() {
            super.late();
            if (finished() == null) patience(ms(2_500));
        }

        @Override protected void decision(boolean commit) {
            if (finished() == null) decide(commit);
        }
    }

    @Right("as the coordinator, asks for the votes again when it comes back without a decision")
    static final class PreparesAgain extends BaseParty {
        @Override void resume() {
            begin();
        }
    }
}
