package distsys.exercise.memcache;

import distsys.algo.memcache.Cache;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Wrong answers to 57-lease. */
@Mutants(value = "57-lease", shows = {"a hit", "a hit after a deletion", "a server that has to wait", "a lease that ran out"})
final class LeaseMutants {

    private LeaseMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends Cache {
        final Map<Integer, Long> values = new TreeMap<>(), tokens = new TreeMap<>();
        final Map<Integer, Duration> until = new TreeMap<>();
        long last;

        @Override protected void get(NodeId from, int key) {
            if (values.containsKey(key)) send(from, new Hit(key, values.get(key)));
            else if (leased(from, key)) send(from, new Wait(key));
            else send(from, new Miss(key, lease(key)));
        }

        boolean leased(NodeId from, int key) {
            return tokens.containsKey(key) && now().compareTo(until.get(key)) < 0;
        }

        long lease(int key) {
            tokens.put(key, next());
            until.put(key, now().plus(LEASE));
            return tokens.get(key);
        }

        long next() {
            return ++last;
        }

        @Override protected void put(int key, long value, long token) {
            if (!valid(key, token)) return;
            values.put(key, value);
            tokens.remove(key);
        }

        boolean valid(int key, long token) {
            return tokens.getOrDefault(key, -1L) == token;
        }

        @Override protected void delete(int key) {
            values.remove(key);
            tokens.remove(key);
        }
    }

    @Mutant(value = "deletes the value and leaves the lease", fails = "fresh", hints = {
            "The key was deleted. What about the lease that was out at that moment?",
            "A deletion has to end the lease, too: what its holder brings may be the old value, and another server may fetch the new one."})
    static final class KeepsLease extends Base {
        @Override protected void delete(int key) {
            values.remove(key);
        }
    }

    @Mutant(value = "takes a value without looking at the token", fails = "fresh", hints = {
            "A value arrived that had been fetched before the change. What does its token say?",
            "Store a value only if its token is that of the lease that you have for this key."})
    static final class TakesAll extends Base {
        @Override boolean valid(int key, long token) {
            return true;
        }
    }

    @Mutant(value = "takes a value if any lease of the key is out", fails = "fresh", hints = {
            "A lease of this key was out. Was it the one with which this value came?",
            "Compare the token with that of the lease. That some lease is out is not enough."})
    static final class AnyToken extends Base {
        @Override boolean valid(int key, long token) {
            return tokens.containsKey(key);
        }
    }

    @Mutant(value = "gives the same token each time", fails = "fresh", hints = {
            "A value was fetched under an old lease, and accepted under a new one. How could your cache have told them apart?",
            "Give each lease a token that none had before: ++last."})
    static final class SameToken extends Base {
        @Override long next() {
            return 1;
        }
    }

    @Mutant(value = "gives the old value until the new one comes", fails = "fresh", hints = {
            "The key had been deleted. Where did this value come from?",
            "After a deletion no server may get an older value, not even while the new one is being fetched."})
    static final class Stale extends Base {
        final Map<Integer, Long> old = new TreeMap<>();

        @Override protected void get(NodeId from, int key) {
            if (!values.containsKey(key) && leased(from, key) && old.containsKey(key)) send(from, new Hit(key, old.get(key)));
            else super.get(from, key);
        }

        @Override protected void delete(int key) {
            if (values.containsKey(key)) old.put(key, values.get(key));
            super.delete(key);
        }
    }

    @Mutant(value = "gives a lease to each server that misses", fails = "alone", hints = {
            "Who had the lease of this key when the second server got one?",
            "There is one lease per key, not one per server. All others wait."})
    static final class EachServer extends Base {
        final Map<String, Duration> holders = new TreeMap<>();

        @Override boolean leased(NodeId from, int key) {
            Duration mine = holders.get(from + " " + key);
            boolean waits = super.leased(from, key) && mine != null && now().compareTo(mine) < 0;
            if (!waits) holders.put(from + " " + key, now().plus(LEASE));
            return waits;
        }
    }

    @Mutant(value = "takes half as long a lease", fails = "alone", hints = {
            "How long had the first lease been out when another server got one?",
            "A lease lasts for LEASE, counted from the moment when it was given."})
    static final class ShortLease extends Base {
        @Override long lease(int key) {
            long token = super.lease(key);
            until.put(key, now().plus(LEASE.dividedBy(2)));
            return token;
        }
    }

    @Mutant(value = "gives a lease to everybody", fails = "alone", hints = {
            "Who had the lease of this key when the second server got one?",
            "There is one lease per key, not one per server. All others wait."})
    static final class Everybody extends Base {
        @Override boolean leased(NodeId from, int key) {
            return false;
        }
    }

    @Mutant(value = "a lease lasts for ever", fails = "replaced", hints = {
            "The holder of the lease has brought no value, and may have crashed. How long should the others wait?",
            "Note when the lease was given. After LEASE, the next server that asks gets a new one."})
    static final class ForEver extends Base {
        @Override boolean leased(NodeId from, int key) {
            return tokens.containsKey(key);
        }
    }

    @Mutant(value = "lets others wait for a lease that a deletion has voided", fails = "replaced", hints = {
            "The key was deleted while it was leased. Can its holder still bring a value that you accept?",
            "A deletion ends the lease. The next server that asks gets a new one at once."})
    static final class WaitsOn extends Base {
        @Override protected void delete(int key) {
            values.remove(key);
            if (tokens.containsKey(key)) tokens.put(key, next());              // nobody has this one
        }
    }

    @Mutant(value = "has one lease for all keys", fails = "replaced", hints = {
            "Which key's lease was out, and for which key was the server told to wait?",
            "Keep a lease for each key."})
    static final class OneForAll extends Base {
        @Override boolean leased(NodeId from, int key) {
            return tokens.keySet().stream().anyMatch(k -> now().compareTo(until.get(k)) < 0);
        }
    }

    @Mutant(value = "takes no value of a lease that was given before another key's", fails = "serves", hints = {
            "The value came with the right token. What happened in the meantime that made your cache refuse it?",
            "Compare the token with the lease of this key. A later lease of another key does not matter."})
    static final class LastOnly extends Base {
        @Override boolean valid(int key, long token) {
            return super.valid(key, token) && token == last;
        }
    }

    @Mutant(value = "forgets to answer those who must wait", fails = "serves", hints = {
            "A server asked, and heard nothing. What should it do now?",
            "If another server has the lease, answer with Wait(key)."})
    static final class Silent extends Base {
        @Override protected void get(NodeId from, int key) {
            if (values.containsKey(key) || !leased(from, key)) super.get(from, key);
        }
    }

    @Mutant(value = "goes on after a hit", fails = "serves", hints = {
            "How many messages did your cache send for one get?",
            "Hit, Miss and Wait exclude each other: use else, or return after the first."})
    static final class NoElse extends Base {
        @Override protected void get(NodeId from, int key) {
            if (values.containsKey(key)) send(from, new Hit(key, values.get(key)));
            if (leased(from, key)) send(from, new Wait(key));
            else send(from, new Miss(key, lease(key)));
        }
    }

    @Mutant(value = "takes the time in milliseconds for a token", fails = "fresh", hints = {
            "Two leases of one key had the same token. When were they given?",
            "A clock may show the same time twice. Count the leases instead: ++last."})
    static final class TokenFromClock extends Base {
        @Override long next() {
            return now().toMillis();
        }
    }

    @Mutant(value = "gives the holder a new token when it asks again", fails = "alone", hints = {
            "This server was already fetching the value. Which token will that value come with?",
            "While a lease is valid, its holder gets either Wait or the same token again."})
    static final class NewTokenForHolder extends Base {
        private final Map<Integer, NodeId> holders = new TreeMap<>();

        @Override boolean leased(NodeId from, int key) {
            if (super.leased(from, key) && !from.equals(holders.get(key))) return true;
            holders.put(key, from);
            return false;
        }
    }

    @Mutant(value = "ends the lease even when it refuses a value", fails = "alone", hints = {
            "The lease had not expired, and its key had not been deleted. Which message made your cache forget it?",
            "A put with an old token must change nothing: the lease that is out belongs to another fetch."})
    static final class RefusalEndsLease extends Base {
        @Override protected void put(int key, long value, long token) {
            super.put(key, value, token);
            tokens.remove(key);
        }
    }

    @Mutant(value = "remembers a deletion for a minute, and after that takes any value if no lease is out", fails = "fresh", hints = {
            "The old value arrived long after the deletion. What did your cache still know about this key by then?",
            "A value can be late by any amount. Store it only if its token is that of the lease that you have for this key."})
    static final class ForgetsDeletion extends Base {
        private final Map<Integer, Duration> deleted = new TreeMap<>();

        @Override boolean valid(int key, long token) {
            if (tokens.containsKey(key) || values.containsKey(key)) return super.valid(key, token);
            return now().minus(deleted.getOrDefault(key, Duration.ZERO)).toMinutes() > 0;
        }

        @Override protected void delete(int key) {
            deleted.put(key, now());
            super.delete(key);
        }
    }

    @Mutant(value = "has only 256 different tokens", fails = "fresh", hints = {
            "Two leases of one key had the same token. How many leases were given between them?",
            "Count the leases in a long, which never runs out: ++last."})
    static final class TokenInAByte extends Base {
        @Override long next() {
            return super.next() % 256;
        }
    }

    @Mutant(value = "forgets the oldest lease when a thousand are out", fails = "alone", hints = {
            "Many keys were leased at the same time. Which of these leases did your cache still know?",
            "Keep each lease until it is used or has expired, or until its key is deleted."})
    static final class RoomForAThousand extends Base {
        @Override long lease(int key) {
            if (tokens.size() == 1_000) tokens.values().remove(Collections.min(tokens.values()));
            return super.lease(key);
        }
    }

    @Mutant(value = "ends a lease ten microseconds early", fails = "alone", hints = {
            "The first lease had almost expired, but not quite. Do you round times?",
            "Compare now() with the end of the lease as Durations, without converting them to milliseconds."})
    static final class EndsJustBefore extends Base {
        @Override boolean leased(NodeId from, int key) {
            return super.leased(from, key) && now().plusNanos(10_000).compareTo(until.get(key)) < 0;
        }
    }

    @Mutant(value = "takes an int for the milliseconds since a lease ended", fails = "replaced", hints = {
            "This lease had expired weeks before. What does your calculation make of so long a time?",
            "Compare now() with the end of the lease as Durations, without converting them to milliseconds."})
    static final class AgeInAnInt extends Base {
        @Override boolean leased(NodeId from, int key) {
            return super.leased(from, key) || tokens.containsKey(key) && (int) now().minus(until.get(key)).toMillis() < 0;
        }
    }

    @Right("a lease is valid at the instant of its end, its holder may renew it, and a value that arrives later is refused")
    static final class Renews extends Base {
        private final Map<Integer, NodeId> holders = new TreeMap<>();

        @Override protected void get(NodeId from, int key) {
            if (!leased(from, key)) holders.put(key, from);
            if (leased(from, key) && from.equals(holders.get(key))) {
                until.put(key, now().plus(LEASE));
                send(from, new Miss(key, tokens.get(key)));
            } else {
                super.get(from, key);
            }
        }

        @Override boolean leased(NodeId from, int key) {
            return tokens.containsKey(key) && now().compareTo(until.get(key)) <= 0;
        }

        @Override boolean valid(int key, long token) {
            return super.valid(key, token) && leased(id(), key);
        }
    }

    @Right("accepts every token that was issued since the key's last deletion")
    static final class SinceDeletion extends Base {
        private final Map<Integer, Long> voided = new TreeMap<>();

        @Override boolean valid(int key, long token) {
            return token > voided.getOrDefault(key, 0L);
        }

        @Override protected void delete(int key) {
            voided.put(key, last);
            super.delete(key);
        }
    }
}
