package distsys.exercise.replica;

import distsys.exercise.replica.Director.Cue;
import distsys.model.Draws;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Draws the steps of a run. Raft is safe because any two majorities share a server, which remembers what it has said (the paper, §5.2
 * and §5.4.1). So each plot has two rivals, X and Y, with a minority each, and a pivot that makes either side a majority. The roles, the
 * lengths of the logs, the points of interruption and the crashes are random.
 */
final class Plots {

    /** The sends and syncs after which a crash can still leave the work half done. */
    private static final int EFFECTS_OF_A_SAVE = 2, EFFECTS_OF_A_REPAIR = 4;

    private final Director run;
    private final Draws draws;
    private final boolean restarts;
    private final List<Integer> all;
    private final int x, y, pivot;
    /** The rest of each rival's minority. With three servers there is none. */
    private final List<Integer> ofX, ofY;

    Plots(Director run, Draws draws, int size, boolean restarts) {
        this.run = run;
        this.draws = draws;
        this.restarts = restarts;
        all = draws.shuffled(IntStream.range(0, size).boxed().toList());
        x = all.get(0);
        y = all.get(1);
        pivot = all.get(2);
        ofX = all.subList(3, 2 + size / 2);
        ofY = all.subList(2 + size / 2, size);
    }

    /** X and Y stand in the same term. X's request arrives first, and Y's only after the pivot has had a chance to forget its vote. */
    void contest() {
        int rounds = 1 + draws.nextInt(2);
        if (draws.chance(0.5)) {
            // Earlier elections leave old votes in flight, and the pivot some terms behind.
            if (draws.chance(0.4)) run.elect(group(x, ofX, pivot));
            boolean isHeard = draws.chance(0.6);
            for (List<Integer> side : List.of(group(y, ofY, pivot), group(x, ofX, pivot))) {
                if (isHeard) run.timeOut(side, side.getFirst() == y ? Cue.replies(rounds * (side.size() - 1), side) : Cue.NEVER);
                else run.stand(side, rounds);
            }
        }
        run.stand(group(y, ofY, pivot), rounds);
        run.stand(group(x, ofX, pivot), rounds);
        if (!ofY.isEmpty()) run.deliverLost(group(y, ofY), Cue.NEVER);
        if (!ofY.isEmpty() && draws.chance(0.3)) run.replay(group(y, ofY));
        if (draws.chance(0.3)) run.timeOut(List.of(pivot, y), Cue.NEVER);
        int victim = draws.chance(0.5) ? x : pivot;
        boolean crashes = restarts && draws.chance(0.3);
        if (crashes) run.crashInside(victim, EFFECTS_OF_A_SAVE);
        run.deliverLost(group(x, ofX, pivot), draws.chance(0.5) ? Cue.WIN : Cue.NEVER);
        if (crashes && victim == x) {
            // X may have forgotten its term, or only that it voted for itself.
            run.replay(List.of(x, y));
            run.hearLate(List.of(y, x));
        } else if (draws.chance(0.2)) {
            // X may forget that vote when it resigns, too.
            run.leaveAlone(x, 150 + draws.nextInt(500));
            maybeRestart(x);
            run.replay(List.of(x, y));
        } else {
            distract();
        }
        run.deliverLost(group(y, ofY, pivot), Cue.NEVER);
    }

    /** The same, but the pivot has missed an earlier leader's first entry, so it refuses X's. With three servers, it is a plain contest. */
    void unevenContest() {
        if (!ofX.isEmpty()) {
            int first = ofX.getFirst();
            run.elect(group(first, all));
            run.lead(List.of(first, x, y), Cue.NEVER);
            run.leaveAlone(first, 2 * Director.TIMEOUT);
        }
        contest();
    }

    /** X wins a contest with entries from an earlier term, which the pivot lacks. So the pivot refuses its first heartbeat. */
    void contestAfterNotes() {
        run.elect(group(x, all));
        run.notes(x, few());
        run.timeOut(List.of(y, x), Cue.NEVER);
        run.stand(group(y, ofY, pivot), 1);
        run.elect(group(x, ofX, pivot));
        run.lead(List.of(x, pivot), Cue.replies(1, List.of(x, pivot)));
        run.deliverLost(group(y, ofY, pivot), Cue.NEVER);
    }

    /** The pivot crashes while it votes for Y. Then X, which had its last vote but has fallen behind since, asks in the same term. */
    void tornVote() {
        run.elect(group(x, ofX, pivot));
        run.elect(group(pivot, ofY, y));
        run.notes(pivot, few());
        run.lead(group(pivot, ofY, y), Cue.NEVER);
        run.timeOut(List.of(x, y), Cue.NEVER);
        for (int rival : List.of(x, y)) run.stand(group(rival, all), 1);
        run.crashInside(pivot, EFFECTS_OF_A_SAVE + 1);
        run.deliverLost(List.of(y, pivot), Cue.NEVER);
        run.deliverLost(group(x, ofX, pivot), Cue.WIN);
        run.notes(x, 1);
        run.lead(group(x, all), Cue.NEVER);
    }

    /** X leads twice, and Y in between. Y refuses duplicates from X's first term, and X hears that only when it has new entries. */
    void staleRequests() {
        run.elect(group(x, ofX, pivot));
        run.elect(group(y, ofY, pivot));
        run.notes(y, some());
        run.timeOut(List.of(x, pivot), Cue.NEVER);
        run.elect(group(x, ofX, pivot));
        run.replay(List.of(y, x));
        run.notes(x, few());
        run.hearLate(List.of(x, y));
        run.lead(group(x, ofX), Cue.NEVER);
        ending(x, y);
    }

    private void distract() {
        switch (draws.nextInt(restarts ? 9 : 3)) {
            case 0 -> run.lead(List.of(x, pivot), Cue.replies(1, List.of(x, pivot)));
            case 1 -> run.stand(List.of(pivot), 1);
            case 2 -> {
                run.stand(List.of(pivot), 1);
                run.lead(List.of(x, pivot), Cue.replies(1, List.of(x, pivot)));
            }
            case 3, 4, 5, 6 -> {
                // A later term reaches the pivot, which crashes while it saves that.
                if (ofX.isEmpty()) run.leaveAlone(x, 2 * Director.TIMEOUT);
                run.crashInside(pivot, EFFECTS_OF_A_SAVE);
                run.timeOut(group(ofX.isEmpty() ? x : ofX.getFirst(), ofY, pivot), Cue.NEVER);
            }
            default -> run.restart(pivot);
        }
    }

    /** X is short of a majority in two elections in a row, and Y wins the second. With five servers, X's one voter changes. */
    void nearMisses() {
        int rounds = 1 + draws.nextInt(2);
        for (List<Integer> voters : List.of(group(x, ofY), group(x, ofX))) {
            run.stand(group(y, all), rounds);
            run.stand(group(x, all), rounds);
            run.deliverLost(voters, Cue.NEVER);
        }
        run.deliverLost(group(y, ofY, pivot), Cue.NEVER);
    }

    /** The pivot asks X's side for support, but hears the answers only after it has voted for Y. */
    void lateSupport() {
        List<Integer> side = group(pivot, ofX, x);
        run.timeOut(side, Cue.replies(side.size() - 1, side));
        run.elect(group(y, ofY, pivot));
        if (draws.chance(0.3)) run.lead(List.of(y, pivot), Cue.NEVER);
        run.deliverLost(side, Cue.NEVER);
    }

    /** Y's log is up to date when it stands, but X commits more before Y's requests arrive. */
    void lateCampaign() {
        opening(group(x, all));
        List<Integer> withY = group(y, ofY, pivot);
        // A voter may stay loyal to its leader until its own timeout has expired.
        if (draws.chance(0.5)) for (int voter : group(pivot, ofY)) run.leaveAlone(voter, Director.TIMEOUT);
        run.stand(withY, 1 + draws.nextInt(2));
        run.notes(x, few());
        run.lead(group(x, ofX, pivot), Cue.NEVER);
        if (draws.chance(0.5)) run.leaveAlone(pivot, Director.TIMEOUT);
        run.deliverLost(withY, Cue.NEVER);
        run.notes(y, 1);
        run.lead(group(y, all), Cue.NEVER);
    }

    /** The same, after X has lost many elections. Without pre-vote, terms then exceed indexes, which exposes a mix-up of the two. */
    void lateCampaignInAHighTerm() {
        run.leaveAlone(x, 3_000);
        lateCampaign();
    }

    /** X is deposed before any timer that it set as a leader has fired. */
    void shortReign() {
        run.elect(group(x, ofX, pivot));
        run.notes(x, draws.nextInt(2));
        run.elect(group(y, ofY, pivot));
        for (int i = 0; i < 2; i++) {
            run.lead(group(y, all), Cue.NEVER);
            run.notes(y, few());
        }
        run.lead(group(y, all), Cue.NEVER);
    }

    /** X is left with entries that nobody else has, after many that it has in common with Y. Then Y repairs X's log. */
    void repair() {
        opening(group(x, ofY, y, pivot));
        divergeAndRepair();
    }

    /** The same, but X has not committed the common entries, and the others take a snapshot of them. */
    void repairBySnapshot() {
        run.elect(group(x, all));
        run.notes(x, Snapshots.FULL + draws.nextInt(2));
        if (ofX.isEmpty()) run.leadUnanswered(List.of(x, y));
        else run.lead(List.of(x, y), Cue.NEVER);
        divergeAndRepair();
    }

    private void divergeAndRepair() {
        run.notes(x, some());
        if (draws.chance(0.5)) spread(group(x, ofX));
        maybeRestart(x);
        run.elect(group(y, ofY, pivot));
        // A later leader begins its search for the end of the common entries beyond the first conflict.
        boolean isReplaced = draws.chance(0.6);
        int leader = isReplaced ? pivot : y, follower = isReplaced ? y : pivot;
        if (isReplaced) {
            run.notes(y, draws.nextInt(2));
            run.lead(group(y, ofY, pivot), Cue.NEVER);
            run.elect(group(pivot, ofY, y));
        }
        run.notes(leader, some());
        if (!ofX.isEmpty() && draws.chance(0.4)) {
            // The leader hears from a server with a different log, and then reaches too few for a majority without it.
            List<Integer> pair = List.of(leader, draws.pick(group(x, ofX)));
            run.lead(pair, Cue.replies(1 + draws.nextInt(3), pair));
            run.hearLate(pair);
            run.lead(List.of(leader, follower), Cue.NEVER);
        } else if (draws.chance(0.4)) {
            spread(group(leader, ofY, follower));
        }
        List<Integer> withX = group(leader, draws.chance(0.5) ? ofX : ofY, x);
        maybeCrashInside(x);
        run.lead(withX, cue(withX));
        if (draws.chance(0.4)) run.replay(List.of(x, leader));
        maybeRestart(x);
        ending(leader, follower);
    }

    /**
     * Only X's side and Y have some committed entries. Y begins to repair the log of one of those servers, but is interrupted. Then that
     * server is all that keeps the pivot from winning without them.
     */
    void interruptedRepair() {
        List<Integer> holders = group(x, ofX, y);
        int holder = draws.pick(group(x, ofX));
        run.elect(group(x, all));
        run.lead(group(x, all), Cue.NEVER);
        run.notes(x, few());
        boolean isCommittedLate = holder != x || draws.chance(0.5);
        if (isCommittedLate) run.leadUnanswered(holders);
        else run.lead(holders, Cue.NEVER);
        run.notes(x, 1 + few());
        if (holder != x) run.leadUnanswered(List.of(x, holder));
        if (isCommittedLate) run.hearLate(holders);
        interruptRepairOf(holder);
        takeOver(group(pivot, ofY, holder));
    }

    /** The same, if X sends small batches: it commits several of them with Y, unknown to the holder, which then wins itself. */
    void interruptedLongRepair() {
        int holder = group(x, ofX).getLast();
        run.elect(group(x, all));
        run.notes(x, 8 + few());
        run.lead(group(x, ofX), Cue.NEVER);
        run.lead(List.of(x, y), new Cue(5, Cue.commit(x).counts()));
        interruptRepairOf(holder);
        takeOver(group(holder, ofY, pivot));
    }

    private void interruptRepairOf(int holder) {
        maybeRestart(holder);
        run.elect(group(y, ofY, pivot));
        if (holder != x) {
            // In a second term, Y begins its search for the end of the common entries beyond the first conflict.
            run.notes(y, draws.nextInt(2));
            run.timeOut(List.of(holder, pivot), Cue.NEVER);
            run.stand(group(holder, ofY, pivot), 1 + draws.nextInt(2));
            run.hearLate(List.of(y, holder));
            run.elect(group(y, ofY, pivot));
        }
        run.notes(y, draws.nextInt(3));
        List<Integer> pair = List.of(y, holder);
        if (restarts && draws.chance(0.6)) run.crashInside(holder, EFFECTS_OF_A_REPAIR);
        run.lead(pair, Cue.replies(1 + draws.nextInt(3), pair));
        maybeRestart(holder);
    }

    /** X leads twice. In between Y overwrites its log, so what X has heard from its side is no longer true. */
    void secondTerm() {
        run.elect(group(x, ofX, pivot));
        run.notes(x, 2 + some());
        spread(group(x, ofX));
        run.elect(group(y, ofY, pivot));
        run.notes(y, draws.nextInt(2));
        run.lead(draws.chance(0.5) ? List.of(y, x) : group(y, ofY, x), Cue.NEVER);
        maybeRestart(x);
        run.elect(group(x, ofY, pivot));
        run.notes(x, few());
        if (draws.chance(0.4)) run.hearLate(group(x, ofX));
        else if (draws.chance(0.7)) run.replay(group(x, ofX));
        run.lead(List.of(x, pivot), Cue.NEVER);
        ending(x, y);
    }

    /** X still thinks that it leads, and turns to the pivot, which has elected Y and may have been catching up. */
    void comeback() {
        opening(draws.chance(0.5) ? group(x, ofY, y) : group(x, all));
        run.elect(group(y, ofY, pivot));
        if (draws.chance(0.5)) {
            run.notes(y, draws.nextInt(3));
            List<Integer> side = group(y, ofY, pivot);
            maybeCrashInside(pivot);
            run.lead(side, draws.chance(0.7) ? Cue.snapshot(pivot) : cue(side));
        }
        maybeRestart(pivot);
        if (draws.chance(0.8)) {
            run.notes(group(x, ofX, pivot), few());
            if (draws.chance(0.5)) run.lead(group(x, ofX, pivot), Cue.commit(x));
            run.notes(y, few());
            run.lead(group(y, ofY, pivot), Cue.NEVER);
        } else {
            ending(y, pivot);
        }
    }

    /** X leads for a long time, in which the followers fall behind in turn and get its old messages again. */
    void echoes() {
        opening(group(x, ofY, y));
        for (int i = 0; i < 3; i++) {
            List<Integer> side = draws.chance(0.5) ? group(x, ofX, pivot) : group(x, ofY, y);
            run.notes(x, some());
            spread(side);
            if (draws.chance(0.3)) run.deliverLost(side, cue(side));
            else if (draws.chance(0.7)) run.replay(List.of(side.getLast(), x));
            maybeRestart(side.getLast());
        }
        ending(x, draws.chance(0.5) ? y : pivot);
    }

    /** The pivot acknowledges entries that Y lacks. X hears that only after it has sent the pivot an older snapshot. */
    void lateSnapshot() {
        List<Integer> withY = group(x, ofY, y), withPivot = group(x, ofX, pivot);
        run.elect(group(x, all));
        run.lead(group(x, all), Cue.NEVER);
        run.notes(x, 7 + draws.nextInt(2));
        run.leadUnanswered(withY);
        run.timeOut(List.of(x, pivot), Cue.replies(1, withPivot));
        run.notes(x, few());
        run.leadUnanswered(withPivot);
        run.hearLate(withY);
        boolean crashes = restarts && draws.chance(0.5);
        if (crashes) run.crashInside(pivot, EFFECTS_OF_A_SAVE);
        if (crashes || draws.chance(0.5)) run.timeOut(withPivot, Cue.replies(1, withPivot));
        if (crashes) run.hearLate(withPivot);
        else run.deliverLost(withPivot, Cue.NEVER);
        maybeRestart(pivot);
        ending(x, y);
    }

    /** The pivot falls behind several snapshots, and then gets duplicates in any order. An answer may send each in several chunks. */
    void missedSnapshots() {
        run.elect(group(x, all));
        for (int i = 0; i < 3; i++) {
            run.notes(x, 7 + draws.nextInt(4));
            run.lead(group(x, ofY, y), Cue.NEVER);
            run.stand(List.of(x, pivot), 2);
        }
        run.replay(List.of(pivot, x));
        maybeRestart(pivot);
        run.lead(group(x, all), Cue.NEVER);
    }

    /** Y overwrites X's long log with one that ends exactly at a snapshot, so that nothing should be left of it. */
    void emptyLog() {
        run.elect(group(x, all));
        run.notes(x, 6 + some());
        run.elect(group(y, ofY, pivot));
        run.notes(y, 1);
        run.lead(group(y, ofY, pivot), Cue.NEVER);
        run.notesUpToSnapshot(y);
        for (int i = 0; i < 2; i++) run.lead(group(y, ofY, x), Cue.NEVER);
        maybeRestart(x);
        ending(y, draws.chance(0.7) ? pivot : x);
    }

    /** Y takes a snapshot in a later term than that of its entries. The pivot gets only that, and asks X's side for its votes. */
    void relayedSnapshot() {
        run.elect(group(x, all));
        run.notes(x, Snapshots.FULL + few());
        run.lead(List.of(x, y), Cue.NEVER);
        run.lead(group(x, ofX), Cue.NEVER);
        if (restarts) run.restart(x);
        run.elect(group(x, ofY, pivot));
        run.notes(x, draws.nextInt(2));
        run.lead(List.of(x, y), Cue.NEVER);
        run.elect(group(y, ofY, pivot));
        run.lead(List.of(y, pivot), Cue.snapshot(pivot));
        takeOver(group(pivot, ofY, ofX.isEmpty() ? x : ofX.getFirst()));
    }

    /** The leader never changes, and the followers get their entries in batches of a few, and then of many. */
    void catchUp() {
        run.elect(group(x, all));
        for (int notes : List.of(5, 20)) {
            run.notes(x, notes);
            for (int i = 0; i < 2; i++) run.lead(group(x, all), Cue.NEVER);
        }
    }

    /** X wins, and gives this group some notes; half of the time enough for a snapshot. */
    private void opening(List<Integer> group) {
        run.elect(group(x, all));
        if (draws.chance(0.5)) {
            run.notes(x, 7 + draws.nextInt(4));
            run.lead(group, Cue.NEVER);
            if (draws.chance(0.5)) return;
        }
        run.notes(x, some());
        spread(group);
    }

    /** A successor is elected without the leader. */
    private void ending(int leader, int successor) {
        takeOver(group(successor, all.stream().filter(server -> server != leader).toList()));
    }

    /** The first server wins with the votes of this group, and commits a note. That brings to light any logs that differ. */
    private void takeOver(List<Integer> group) {
        run.elect(group);
        run.notes(group.getFirst(), 1);
        run.lead(group(group.getFirst(), all), Cue.NEVER);
    }

    /** The leader sends its entries to this group, and may not hear that they have arrived. */
    private void spread(List<Integer> group) {
        if (group.size() == 1) return;
        maybeCrashInside(draws.pick(group));
        if (draws.chance(0.45)) run.leadUnanswered(group);
        else run.lead(group, cue(group));
    }

    private Cue cue(List<Integer> group) {
        return switch (draws.nextInt(4)) {
            case 0 -> Cue.replies(1 + draws.nextInt(2 * group.size()), group);
            case 1 -> Cue.commit(draws.pick(group));
            default -> Cue.NEVER;
        };
    }

    private void maybeRestart(int server) {
        if (restarts && draws.chance(0.4)) run.restart(server);
    }

    private void maybeCrashInside(int server) {
        if (restarts && draws.chance(0.2)) run.crashInside(server, EFFECTS_OF_A_REPAIR);
    }

    private int few() {
        return 1 + draws.nextInt(3);
    }

    /** Often more than fit into a small batch. */
    private int some() {
        return 1 + draws.nextInt(7);
    }

    /** The first server, and then each of the others once. */
    private static List<Integer> group(int first, List<Integer> others, Integer... more) {
        var group = new ArrayList<>(List.of(first));
        group.addAll(others);
        group.addAll(List.of(more));
        return group.stream().distinct().toList();
    }
}
