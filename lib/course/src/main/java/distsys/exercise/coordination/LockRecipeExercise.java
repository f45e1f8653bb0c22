package distsys.exercise.coordination;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.coordination.Locker;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trials;
import distsys.trace.Event;
import distsys.trace.Plural;
import distsys.trace.Times;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** A lock made of ZooKeeper's entries. Hunt and others, "ZooKeeper", 2010, section 2.4. */
@Asks(id = "49-lock", title = "49 · a line at the door", type = Locker.class, answer = "MyLocker",
        explanation = "The entries are the line. Each client watches only the one before it, so a client that leaves wakes one. A client "
                + "that is woken looks again, because the one before it may have crashed while it waited itself.",
        visible = @Runs(seeds = 60, length = 1, nodes = {2, 4, 5}), submission = @Runs(seeds = 300, length = 1, nodes = {2, 4, 6}))
public final class LockRecipeExercise implements Exercise {

    private static final String ENTERED = "did a client get the lock";

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "A client goes in only if no entry is older than its own", mutant = "GoesIn"),
            @Rule(value = "The entry stays until the client is done", mutant = "RemovesTooEarly"),
            @Rule(value = "The names arrive in no particular order", mutant = "FirstName"),
            @Rule(value = "If the client before you is gone, another one may still be inside", mutant = "NoLook"),
            @Rule(value = "That holds however often a client has been woken", mutant = "LosesPatience"),
            @Rule(value = "It holds however long a client has waited", mutant = "WaitsAMinute")},
            hints = {
                "Stop at the second client's entry. Which entries existed then, and which names had each of the two clients last seen?",
                "The oldest entry holds the lock. Names arrive unsorted, and the entry before yours may vanish in a crash while an "
                        + "older one is still inside.",
                "Call enter() only in listed(…), when no name compares less than mine. In created(…) and gone(…), call list(). Remove "
                        + "your entry only in unlock()."})
    @DisplayName("Two clients are never inside at the same time")
    void one(Trials<Locker> trials) {
        trials.ifNever(ENTERED).each(trial -> Door.each(trial, door -> {
            if (door.entered > 0) trial.acted();
            if (!door.crashed.isEmpty()) trial.saw("a client that crashes");
            if (door.crowd == null) return;
            throw broken("two-inside", "Two are inside.", door.crowd.comes() + " got the lock at " + at(door.crowd.event()) + ", and "
                    + door.crowd.inside() + " still had it." + setting(door)).upTo(door.trace, door.crowd.event());
        }));
    }

    @Order(2)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "A client that is done removes its entry", mutant = "Leaves"),
            @Rule(value = "A client waits for an entry that is older than its own", mutant = "WatchesItself"),
            @Rule(value = "A client wants the lock more than once", mutant = "OnlyOnce"),
            @Rule(value = "The number in a name can be large", mutant = "ComparesBoxes")},
            hints = {
                "Find the waiting client's last step. Does it have an entry? Which entry is it watching, and who will remove that one?",
                "A waiting client must always have a request or a watch outstanding. A watch fires once, and helps only if it is on an "
                        + "older entry.",
                "lock() creates an entry each time, and unlock() removes it. created(…) saves the name and lists. listed(…) enters if "
                        + "no name is older, or else watches the one just before yours. gone(…) lists again."})
    @DisplayName("Every client that waits gets in, even if others crash")
    void all(Trials<Locker> trials) {
        trials.each(trial -> Door.each(trial, door -> {
            if (door.endless) {
                throw broken("clients-talk-without-end", "The clients talk without end.",
                        "This is how the run begins.").beginning(door.trace, 60);
            }
            door.waiting.forEach((client, since) -> {
                throw broken("client-waits-forever", "A client waits forever.",
                        client + " wanted the lock at " + at(since) + ", and when the run ended, after "
                        + Times.text(door.end) + ", it was still waiting." + setting(door)).in(door.trace, since);
            });
        }));
    }

    @Order(3)
    @Property(kind = Kind.BUDGET, points = 3, rules = {
            @Rule(value = "A client that leaves wakes only one of those that wait", mutant = "Herd"),
            @Rule(value = "A client that waits does not keep asking", mutant = "Impatient"),
            @Rule(value = "That holds even if the client before it has crashed", mutant = "NumberBefore"),
            @Rule(value = "Setting one watch after another is polling, too", mutant = "PollsByWatching"),
            @Rule(value = "The line can be long", mutant = "HerdInLongLine")},
            hints = {
                "Which entry does each waiting client watch, and what makes it call list() or watch(…) again?",
                "Each entry should have one watcher: the next client in line. Watching an entry that is already gone fires at once, "
                        + "which amounts to polling.",
                "In listed(…), watch only the greatest name in the list that is less than mine. Call list() only from created(…) and "
                        + "gone(…)."})
    @DisplayName("A client that leaves wakes only one, and no client keeps asking")
    void few(Trials<Locker> trials) {
        trials.ifNever(ENTERED).each(trial -> Door.each(trial, door -> {
            if (door.entered > 0) trial.acted();
            if (door.wakes > 0) trial.saw("a client that is woken");
            if (door.herd != null) {
                throw broken("herd", "A herd.", "At " + at(door.herd.event()) + " the entry " + door.herd.entry() + " was removed, and "
                        + String.join(" and ", door.herd.woken().stream().map(Object::toString).sorted().toList())
                        + " were both woken." + (door.keeper == null ? "" : setting(door))).upTo(door.trace, door.herd.event());
            }
            door.questions.forEach((client, all) -> {
                int most = 2 * (all.wanted + all.gone.size()) + 2;
                trials.note("Last run: " + client + " asked for all names " + Plural.of(all.asked, "time") + " (limit: " + most
                        + "), and called watch(…) " + Plural.of(all.watched, "time") + " (limit: " + 2 * most + ").");
                if (all.asked <= most && all.watched <= 2 * most) return;
                String what = all.asked > most ? " asked for all names " + all.asked : " called watch(…) " + all.watched;
                throw broken("client-keeps-asking", "A client keeps asking.", client + what + " times. Its calls of lock(): "
                        + all.wanted + ". Different entries that it was told are gone: " + all.gone.size() + "." + setting(door))
                        .in(door.trace);
            });
        }));
    }

    private static String at(Event event) {
        return Times.text(event.time());
    }

    private static String setting(Door door) {
        if (door.keeper != null) {
            return " In this run, " + door.keeper + " belongs to the check. Its " + Keeper.ENTRIES + " entries stand for a long line of "
                    + "clients: the first stays inside for a minute, while the others drop out one by one.";
        }
        return door.crashed.isEmpty() ? "" : " Crashed in this run: "
                + String.join(", ", door.crashed.stream().map(Object::toString).toList()) + ".";
    }
}
