package distsys.exercise.cache;

import static distsys.judge.grade.Violation.broken;

import distsys.exercise.cache.Filled.Look;
import distsys.exercise.cache.Filled.Stage;
import distsys.exercise.cache.Filled.World;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write a cache that is spread over the members of a cluster, on membership and consistent hashing.
 *
 * <p>What is asked of members that must agree, without asking each other, where a key is.
 */
@Asks(id = "34-cache", title = "34 · the distributed cache", type = Node.class, answer = "MyCache",
        explanation = "The owner of a key follows from which members are alive, so members that consider the same ones alive agree "
                + "without a message. They need not agree immediately: a member hands over each entry that it does not own, and "
                + "that repairs what a join, a partition or a stale ring has put in the wrong place. What is left open: a crash "
                + "loses what the member held.",
        visible = @Runs(seeds = 6, length = Filled.SHORT, nodes = {3, 4}), submission = @Runs(seeds = 30, length = 40, nodes = {3, 4, 5}))
public final class CacheExercise implements Exercise {

    static final String NOTHING = "Something is not found.", WRONG = "The wrong value is found.";

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "Whichever member a client asks, it finds the value that was put last", mutant = "OrderOfArrival"),
            @Rule(value = "It does so as soon as the put is acknowledged", mutant = "PutsWhereItIsAsked"),
            @Rule(value = "The value that was put last replaces the one before", mutant = "KeepsTheFirst"),
            @Rule(value = "It does so at every member, even one that has just been asked for the key", mutant = "RemembersAnswers"),
            @Rule(value = "Different keys have different values, even if their hash codes are equal", mutant = "KeepsHashes"),
            @Rule(value = "An entry stays until its room is needed", mutant = "EntriesExpire"),
            @Rule(value = "Each client is answered, even if another one uses the same number", mutant = "RemembersByNumber"),
            @Rule(value = "If there is no value, the answer is null", mutant = "SilentIfAbsent")},
            hints = {
                "Follow the Put and the Get for the key in the report. Which member handled each, and did the answers reach the client?",
                "Each key has one owner, which all members compute from alive(). Only the owner stores or looks up the value, and every "
                        + "request gets an answer.",
                "Build the ring in begin(), joined(…) and left(…). Answer if you own the key; otherwise send Passed to the owner and "
                        + "relay its Answered to the client. A Put replaces the entry, and a missing key gives GetOk(number, null)."})
    @DisplayName("Whichever member a client asks, it finds the value that was put last")
    void routes(Trials<Node<?>> trials) {
        trials.andOnce(trial -> {
            TwoClients.areAnswered(trial);
            Extremes.routes(trial);
        }).each(trial -> {
            var run = Filled.of(trial, World.CALM);
            for (Look l : run.looks(Stage.PUT)) if (!l.isRight()) throw run.wrong("wrong-answer", l.found() == null ? NOTHING : WRONG, l);
        });
    }

    @Order(2)
    @Property(kind = Kind.BUDGET, points = 1, rules = {
            @Rule(value = "A member holds at most 20 entries", mutant = "Unbounded"),
            @Rule(value = "Entries that it is handed count towards the 20, too", mutant = "HandedWithoutLimit"),
            @Rule(value = "A new entry replaces only one old one", mutant = "EvictsTwo"),
            @Rule(value = "When it is full, a new entry replaces an old one", mutant = "Full")},
            hints = {
                "Does the report show too many entries, or a missing one? Find every place where your code stores or removes an entry.",
                "The limit of 20 includes entries that were handed over. A full member still accepts a new entry, and evicts exactly "
                        + "one.",
                "Get requests to reach their owner first. Then keep every entry in the one Lru(20), and let its put(…) do the evicting."})
    @DisplayName("A member holds at most " + Filled.ROOM + " entries, and a new one replaces an old one")
    void bounded(Trials<Node<?>> trials) {
        var entries = new LongSummaryStatistics();
        trials.ifNever("did your cache find anything").andOnce(Extremes::room).each(trial -> {
            if (Filled.isLeftOut(trial, World.FULL)) {
                trial.acted();
                return;
            }
            var run = Filled.of(trial, World.FULL);
            if (run.isFound()) trial.acted();
            List<Look> looks = run.looks(Stage.PUT);
            long found = looks.stream().filter(l -> l.found() != null).count();
            long most = (long) Filled.ROOM * run.size();
            if (found > most) {
                throw broken("cache-holds-too-much", "The cache holds too much.",
                        "A client put " + looks.size() + " keys, and the " + run.size()
                        + " members still have " + found + " of them.").expected("at most " + most, found).in(run.trace());
            }
            Look last = looks.getLast();
            if (last.found() == null) {
                throw broken("cache-full-and-takes", "The cache is full and takes nothing new.",
                        "The key that was put last, " + last.key() + ", is not there.")
                        .expected(last.wanted(), "nothing").upTo(run.trace(), last.heard());
            }
            List<Look> held = run.foundAlone();
            entries.accept(held.size());
            if (held.size() > Filled.ROOM) {
                throw broken("member-holds-too-much", "A member holds too much.",
                        "n" + held.getFirst().node() + " came back after a crash, and a client put many "
                        + "keys there. Later it was cut off from the others, and still found " + held.size() + " keys.")
                        .expected("at most " + Filled.ROOM, held.size()).upTo(run.trace(), held.getLast().heard());
            }
        });
        if (entries.getCount() > 0) {
            trials.note("Entries found on a member that was cut off: up to " + entries.getMax() + ".");
        }
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "When a member has crashed and the others know it, they own its keys", mutant = "StaleRing"),
            @Rule(value = "The same holds when a second member crashes", mutant = "DropsOnlyTheLast"),
            @Rule(value = "Only the entries that it held may be lost", mutant = "ClearsOnChange"),
            @Rule(value = "An entry that another member held is still found", mutant = "Modulo")},
            hints = {
                "Follow the failed Get. Which member was it passed to? Is that member alive, and did it ever hold the key?",
                "Ownership follows alive(). On a ring only the crashed member's keys move, so the others must keep their entries.",
                "Rebuild the ring from alive() in both left(…) and joined(…), always with Ring.random(1). Route every request by that "
                        + "ring, and don't clear entries."})
    @DisplayName("When a member has crashed, the others own its keys and keep their entries")
    void crash(Trials<Node<?>> trials) {
        trials.andOnce(trial -> {
            var run = Filled.of(trial, World.TWO_CRASHES);
            for (Look l : run.looks(Stage.PUT)) if (!l.isRight()) throw run.wrong("something-not-found", NOTHING, l);
        }).each(trial -> {
            if (Filled.isLeftOut(trial, World.CRASH)) return;
            var run = Filled.of(trial, World.CRASH);
            for (Look l : run.looks(Stage.PUT)) if (!l.isRight()) throw run.wrong("something-not-found", NOTHING, l);
            List<Look> early = run.looks(Stage.KEPT);
            long kept = early.stream().filter(l -> l.found() != null).count();
            if (kept >= Filled.FEW) {
                for (Look l : early) if (run.hasSurvived(l.key()) && !l.isRight()) throw lost(run, l);
                return;
            }
            throw broken("others-lost-their-entries", "The others have lost their entries.",
                    "A client put " + early.size() + " keys before one of " + run.size()
                    + " members crashed. Later it found " + kept + " of them.").expected("what the others held", kept)
                    .upTo(run.trace(), early.getLast().heard());
        });
    }

    private static Violation lost(Filled run, Look l) {
        return broken("entry-another-member-lost", "An entry of another member is lost.",
                "Right after a member had crashed, the client still found " + l.key()
                + ", so one of the others held it. Forty seconds later it asked n" + l.node() + " again, and got " + l.got() + ".")
                .expected(l.wanted(), l.got()).upTo(run.trace(), l.heard());
    }

    @Order(4)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "When the member comes back, every key that was put in the meantime is still found", mutant = "HandsNothingOver"),
            @Rule(value = "That holds each time it comes back", mutant = "HandsEachKeyOverOnce"),
            @Rule(value = "A new value stays, however many were put while the member was away", mutant = "StampsStop"),
            @Rule(value = "A new value that it gets then is not replaced by an older one", mutant = "TakesWhatItIsHanded")},
            hints = {
                "Who stored the key's latest value, and who owns the key after the restart? Did an entry travel between them, and with "
                        + "which stamp?",
                "A member comes back empty, so the others must hand over its keys. A handover can arrive after a newer Put, and must "
                        + "lose to it.",
                "Rebuild the ring in joined(…). On a repeating Tidy timer, remove each entry that you don't own and send it to its "
                        + "owner as Yours. Keep the entry with the higher stamp. Stamp a Put with ++latest, and raise latest to every "
                        + "stamp that you receive."})
    @DisplayName("When a member comes back, its keys are still found, and it keeps new values")
    void join(Trials<Node<?>> trials) {
        trials.andOnce(Extremes::comebacks).each(trial -> {
            if (Filled.isLeftOut(trial, World.CRASH)) return;
            var run = Filled.of(trial, World.CRASH);
            for (Look l : run.looks(Stage.BACK)) if (!l.isRight()) throw run.wrong("something-not-found", NOTHING, l);
            for (Look l : run.looks(Stage.NEW)) if (!l.isRight()) throw run.wrong("new-value-lost", "A new value is lost.", l);
        });
    }

    @Order(5)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Forty seconds after a partition has healed, there is one value per key, from either side",
                    mutant = "StaysApart"),
            @Rule(value = "A value that is put from then on is not replaced by an older one", mutant = "KeepsBoth")},
            hints = {
                "After the partition heals, which members hold the key in the report, and whom does each consider its owner?",
                "Each side had its own owner for the key. Afterwards only one copy may remain: a leftover comes back when ownership "
                        + "changes again.",
                "Keep withReconnect(…), and rebuild the ring on every change. Every second, hand over and remove the entries that you "
                        + "don't own. The higher stamp wins, and a Put gets a stamp above all that its member has seen."})
    @DisplayName("After a partition there is one value per key, and no old value comes back")
    void old(Trials<Node<?>> trials) {
        trials.ifNever("did your cache find anything").andOnce(trial -> {
            var run = Extremes.partitions(trial);
            Extremes.findsAll(run, "There are two partitions, and every key is put again 40 s after each has healed.");
            if (!run.isEndless()) one(run);
        }).each(trial -> {
            if (Filled.isLeftOut(trial, World.CUT)) {
                trial.acted();
                return;
            }
            var run = Filled.of(trial, World.CUT);
            if (run.isFound()) trial.acted();
            one(run);
            // The member that crashed may have held it.
            for (Look l : run.looks(Stage.NEW)) {
                if (l.found() != null && !l.isRight()) throw run.wrong("old-value-back", "An old value is back.", l);
            }
        });
    }

    /** All members find the same value for a key, which one of the two sides has put. */
    private static void one(Filled run) {
        Look first = null;
        for (Look l : run.looks(Stage.BACK)) {
            if (!l.isRight()) throw run.wrong("wrong-answer", l.found() == null ? NOTHING : WRONG, l);
            if (first == null || !first.key().equals(l.key())) first = l;
            if (l.found().equals(first.found())) continue;
            throw broken("key-two-values", "A key has two values.", "Forty seconds after the partition has healed, a client that asks for "
                    + l.key() + " gets " + first.got() + " from n" + first.node() + " and " + l.got() + " from n" + l.node() + ".")
                    .expected("one value", first.got() + " and " + l.got()).upTo(run.trace(), first.heard(), l.heard());
        }
    }
}
