package distsys.exercise.memcache;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.memcache.Cache;
import distsys.exercise.memcache.Traffic.Said;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Times;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** A cache that gives leases. Nishtala and others, "Scaling memcache at Facebook", 2013, §3.2.1. */
@Asks(id = "57-lease", title = "57 · a cache that gives leases", type = Cache.class, answer = "MyCache",
        explanation = "The lease does two things. Only one server fetches a value, because only one has a token. And what it fetched "
                + "before a change cannot get in after it, because the deletion has voided the token. The cache needs to know nothing "
                + "about the database.",
        visible = @Runs(seeds = 50, length = 8, nodes = 1), submission = @Runs(seeds = 400, length = 12, nodes = 1))
public final class LeaseExercise implements Exercise {

    /**
     * The lease of a key, neither used nor voided by a deletion.
     *
     * @param first when its holder got it
     * @param last  when its holder was given the same token again, which may or may not make the lease last longer
     */
    private record Lease(Said first, Said last) {
        /** The lease after this Miss; {@code before} is null if none was out. */
        static Lease after(Lease before, Said miss) {
            boolean again = before != null && before.isFor(miss.other()) && before.last.token() == miss.token();
            return new Lease(again ? before.first : miss, miss);
        }

        boolean isFor(NodeId server) {
            return last.other().equals(server);
        }

        /** Whether it may be over. The text leaves open whether a lease is valid at the very instant of its end. */
        boolean canBeOver(Event now) {
            return age(first, now) >= Cache.LEASE.toNanos();
        }

        /** Whether it is over for certain. */
        boolean isOver(Event now) {
            return age(last, now) > Cache.LEASE.toNanos();
        }
    }

    private static long age(Said said, Event now) {
        return now.time() - said.event().time();
    }

    private static void onEachRun(Trials<Cache> trials, BiConsumer<Trial<Cache>, Traffic> property) {
        trials.andOnce(trial -> property.accept(trial, Traffic.crowded(trial))).each(trial -> {
            property.accept(trial, Traffic.of(trial));
            property.accept(trial, Traffic.scripted(trial));
        });
    }

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "get(…) is always answered: with Hit, Miss or Wait", mutant = "Silent"),
            @Rule(value = "It is answered with exactly one of them", mutant = "NoElse"),
            @Rule(value = "A value is accepted if its token is that of a lease that is still valid", mutant = "LastOnly")},
            hints = {
                "Follow this key's messages up to the failure. What did your cache hold, and what did it send?",
                "Each get has exactly one answer. A value that comes with its key's valid token stays until the key is deleted.",
                "In get(…), send Hit if there is a value, else Wait if a lease is valid, else record a lease for this key and send Miss. "
                        + "In put(…), store the value if the token matches."})
    @DisplayName("Each get has exactly one answer, and a value that came with a valid token is there until the key is deleted")
    void serves(Trials<Cache> trials) {
        onEachRun(trials, (trial, run) -> {
            var leases = new HashMap<Integer, Lease>();
            var values = new HashMap<Integer, Said>();
            var puts = new HashSet<Map.Entry<Integer, Long>>();
            Said question = null;
            for (Said said : run.all) {
                if (question != null && !isAnswer(said)) throw unanswered(run, question);
                switch (said.type()) {
                    case "Get" -> question = said;
                    case "Hit", "Miss", "Wait" -> {
                        if (question == null || !question.other().equals(said.other()) || question.key() != said.key()) {
                            throw broken("answer-too-many", "An answer too many.",
                                    "At " + Times.text(said.event().time()) + " your cache sent "
                                    + said.event().payload() + " to " + said.other() + ", which was not waiting for an answer about key "
                                    + said.key() + ".").upTo(run.trace, said.event());
                        }
                        question = null;
                        Said set = values.get(said.key());
                        if (said.type().equals("Miss")) leases.put(said.key(), Lease.after(leases.get(said.key()), said));
                        // The text does not promise that a cache keeps a value for hours.
                        if (set == null || age(set, said.event()) > Traffic.END.toNanos()) continue;
                        trial.saw("a hit");
                        if (said.type().equals("Hit") && said.value() >= set.value() && puts.contains(said.entry())) continue;
                        throw broken("value-not", "A value is not there.",
                                set.other() + " put " + set.value() + " under key " + said.key() + " at "
                                + Times.text(set.event().time()) + ", with the token that it had got. At " + Times.text(said.event().time())
                                + " your cache sent " + said.event().payload() + " to " + said.other() + ".")
                                .upTo(run.trace, set.event(), said.event());
                    }
                    case "Put" -> {
                        puts.add(said.entry());
                        Lease lease = leases.get(said.key());
                        Said set = values.get(said.key());
                        boolean valid = uses(said, lease) && !lease.canBeOver(said.event());
                        // Whoever got a token twice may put two values, and the older one last.
                        boolean again = set != null && set.token() == said.token() && said.value() < set.value();
                        if (valid || again) values.put(said.key(), said);
                        if (valid) leases.remove(said.key());
                    }
                    case "Delete" -> {
                        values.remove(said.key());
                        leases.remove(said.key());
                    }
                    default -> { }
                }
            }
            if (question != null) throw unanswered(run, question);
        });
    }

    private static boolean uses(Said said, Lease lease) {
        return said.type().equals("Put") && lease != null && lease.last().token() == said.token();
    }

    private static Error unanswered(Traffic run, Said question) {
        return broken("get-no-answer", "A get has no answer.", question.other() + " asked for key " + question.key() + " at "
                + Times.text(question.event().time()) + ", and your cache sent nothing.").upTo(run.trace, question.event());
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "A value is accepted only with a token", mutant = "TakesAll"),
            @Rule(value = "It has to be the token of the lease that is out now", mutant = "AnyToken"),
            @Rule(value = "A deletion ends the lease, too", mutant = "KeepsLease"),
            @Rule(value = "A value from before a deletion is refused, however late it arrives", mutant = "ForgetsDeletion"),
            @Rule(value = "Tokens do not repeat, however many leases there have been", mutant = "TokenInAByte"),
            @Rule(value = "No two leases of a key have the same token", mutant = "SameToken"),
            @Rule(value = "After a deletion no server gets an older value", mutant = "Stale")},
            hints = {
                "Compare this key's value and tokens before and after the deletion. What outlived it?",
                "A value that was fetched before a deletion can arrive long after it. Its token must never be valid again.",
                "Remove both the value and the lease in delete(…). Accept a put(…) only with the current lease's token. Take tokens from "
                        + "a long counter that only grows."})
    @DisplayName("After a deletion no server gets a value from before it")
    void fresh(Trials<Cache> trials) {
        onEachRun(trials.ifNever("did your cache send a Hit"), (trial, run) -> {
            var deletions = new HashMap<Integer, Said>();
            var fetching = new ArrayList<Said>();                           // every Miss whose value has not come yet
            for (Said said : run.all) {
                if (said.type().equals("Delete")) deletions.merge(said.key(), said, (a, b) -> a.value() > b.value() ? a : b);
                if (said.type().equals("Put")) fetching.removeIf(miss -> miss.other().equals(said.other()) && isSameToken(miss, said));
                if (said.type().equals("Miss")) {
                    for (Said miss : fetching) if (isSameToken(miss, said)) repeats(run, miss, deletions.get(said.key()), said);
                    fetching.add(said);
                }
                if (!said.type().equals("Hit")) continue;
                trial.acted();
                Said deletion = deletions.get(said.key());
                if (deletion == null) continue;
                trial.saw("a hit after a deletion");
                if (said.value() >= deletion.value()) continue;
                throw broken("server-got-old-value", "A server got an old value.",
                        "Key " + said.key() + " had changed to " + deletion.value()
                        + " in the database, and was deleted here at " + Times.text(deletion.event().time()) + ". At "
                        + Times.text(said.event().time()) + " your cache gave " + said.other() + " the value " + said.value() + ".")
                        .expected(deletion.value() + " or later", said.value()).upTo(run.trace, deletion.event(), said.event());
            }
        });
    }

    private static boolean isSameToken(Said a, Said b) {
        return a.key() == b.key() && a.token() == b.token();
    }

    /** Refuses a token that was given again after a deletion, while its first holder may still bring an old value with it. */
    private static void repeats(Traffic run, Said first, Said deletion, Said again) {
        if (deletion == null || deletion.event().seq() < first.event().seq()) return;
        throw broken("token-given-again", "A token was given again.",
                first.other() + " got token " + first.token() + " for key " + first.key() + " at "
                + Times.text(first.event().time()) + ". The key was deleted at " + Times.text(deletion.event().time()) + ", and at "
                + Times.text(again.event().time()) + " " + again.other() + " got the same token. If " + first.other()
                + " brings its old value now, your cache cannot tell.").upTo(run.trace, first.event(), again.event());
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Only one server at a time has the lease of a key", mutant = "EachServer"),
            @Rule(value = "If its holder asks again, it waits or gets the same token again", mutant = "NewTokenForHolder"),
            @Rule(value = "A value that is refused does not end the lease", mutant = "RefusalEndsLease"),
            @Rule(value = "That is so for any number of leases at a time", mutant = "RoomForAThousand"),
            @Rule(value = "The lease lasts for LEASE", mutant = "ShortLease"),
            @Rule(value = "It lasts to its last microsecond", mutant = "EndsJustBefore")},
            hints = {
                "Look between the two marked Miss messages. Why did your cache think that no lease was out?",
                "A lease belongs to a key. It ends only with its own token's put, a deletion, or the full LEASE passing.",
                "With each Miss, store a lease until now().plus(LEASE), and answer Wait before that time. A put(…) with a wrong token "
                        + "must leave the lease alone."})
    @DisplayName("While one server has the lease of a key, no other gets one")
    void alone(Trials<Cache> trials) {
        onEachRun(trials.ifNever("did your cache send a Miss"), (trial, run) -> {
            var leases = new HashMap<Integer, Lease>();
            for (Said said : run.all) {
                Lease lease = leases.get(said.key());
                if (said.type().equals("Delete") || uses(said, lease)) leases.remove(said.key());
                if (said.type().equals("Wait")) trial.saw("a server that has to wait");
                if (!said.type().equals("Miss")) continue;
                trial.acted();
                leases.put(said.key(), Lease.after(lease, said));
                if (lease == null || lease.canBeOver(said.event())) continue;
                if (lease.isFor(said.other())) {
                    if (isSameToken(lease.last(), said)) continue;
                    throw broken("valid-lease-replaced", "A valid lease was replaced.",
                            said.other() + " got token " + lease.last().token() + " for key "
                            + said.key() + " at " + Times.text(lease.last().event().time()) + ". It asked again at "
                            + Times.text(said.event().time()) + ", while that lease was still valid, and got token " + said.token() + ".")
                            .upTo(run.trace, lease.last().event(), said.event());
                }
                throw broken("two-servers-fetch-same-value", "Two servers fetch the same value.",
                        lease.last().other() + " got the lease of key " + said.key() + " at "
                        + Times.text(lease.last().event().time()) + ", and " + said.other() + " got one at "
                        + Times.text(said.event().time()) + ", " + Times.text(age(lease.last(), said.event()))
                        + " later. A lease lasts for " + Times.text(Cache.LEASE) + ".")
                        .upTo(run.trace, lease.last().event(), said.event());
            }
        });
    }

    @Order(4)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "A lease expires after LEASE, because its holder may have crashed", mutant = "ForEver"),
            @Rule(value = "It stays expired, however long no server asks", mutant = "AgeInAnInt"),
            @Rule(value = "Each key has a lease of its own", mutant = "OneForAll"),
            @Rule(value = "Servers wait only while a lease is out, and a deletion ends it", mutant = "WaitsOn")},
            hints = {
                "At the marked Wait, was a lease out for this very key, and how old was it?",
                "A lease holder may crash, so leases expire. A deletion or an accepted value ends one, too.",
                "Send Wait only if this key has a lease and now() is before its until(); do not extend it. Remove the lease in delete(…) "
                        + "and after an accepted put(…)."})
    @DisplayName("A server is told to wait only while the lease of that key is out, and no longer than Cache.LEASE")
    void replaced(Trials<Cache> trials) {
        onEachRun(trials.ifNever("did your cache answer"), (trial, run) -> {
            var leases = new HashMap<Integer, Lease>();
            var deletions = new HashMap<Integer, Said>();                   // those that ended a lease
            for (Said said : run.all) {
                Lease lease = leases.get(said.key());
                if (isAnswer(said)) trial.acted();
                if (said.type().equals("Delete") && leases.remove(said.key()) != null) deletions.put(said.key(), said);
                if (said.type().equals("Miss")) {
                    if (lease != null && lease.canBeOver(said.event())) trial.saw("a lease that ran out");
                    leases.put(said.key(), Lease.after(lease, said));
                    deletions.remove(said.key());
                }
                if (uses(said, lease)) leases.remove(said.key());
                if (!said.type().equals("Wait") || lease != null && !lease.isOver(said.event())) continue;
                throw broken("server-waits-nothing", "A server waits for nothing.",
                        "At " + Times.text(said.event().time()) + " " + said.other()
                        + " was told to wait for key " + said.key() + ". " + why(lease, deletions.get(said.key()), said.event()))
                        .upTo(run.trace, said.event());
            }
        });
    }

    private static boolean isAnswer(Said said) {
        return said.type().equals("Hit") || said.type().equals("Miss") || said.type().equals("Wait");
    }

    /** Why no server had to wait: the lease is over, was ended by this deletion, or there was none. */
    private static String why(Lease lease, Said deletion, Event now) {
        if (lease != null) {
            return lease.last().other() + " had got its lease at " + Times.text(lease.last().event().time()) + ", "
                    + Times.text(age(lease.last(), now)) + " before. A lease lasts for " + Times.text(Cache.LEASE) + ".";
        }
        return deletion == null ? "No lease of this key was out."
                : "The key's last lease had ended at " + Times.text(deletion.event().time()) + ", when the key was deleted.";
    }
}
