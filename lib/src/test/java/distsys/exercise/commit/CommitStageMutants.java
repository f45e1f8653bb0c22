package distsys.exercise.commit;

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

    static final class WaitsForVotes extends BaseParty {
        @Override protected void begin() {
            tell(new Prepare());
        }
    }
}
