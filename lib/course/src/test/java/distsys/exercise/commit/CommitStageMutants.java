package distsys.exercise.commit;

import distsys.exercise.Mutant;

/** Wrong answers to 41-two-phase-commit that each break one rule of a stage. */
final class CommitStageMutants {

    private CommitStageMutants() {}

    static final class NeverPrepares extends BaseParty {
        @Override protected void begin() {}
    }

    static final class NeverTells extends BaseParty {
        @Override void ask() {}

        @Override void decide(boolean commit) {
            finish(commit);
        }
    }

    static final class OnlyTells extends BaseParty {
        @Override void decide(boolean commit) {
            tell(new Decision(commit));
        }
    }

    @Mutant(value = "votes no when a copy of Prepare arrives after it has committed", fails = "veto", hints = {
            "A copy of Prepare arrived late. What was the participant's outcome by then, and how did it vote?",
            "Having finished need not mean having aborted. Vote yes if finished() is true."})
    static final class VotesNoAfterCommit extends BaseParty {
        @Override protected void prepare() {
            if (finished() == null) super.prepare();
            else send(coordinator(), new Vote(false));
        }
    }

    static final class WaitsForVotes extends BaseParty {
        @Override protected void begin() {
            tell(new Prepare());
        }
    }
}
