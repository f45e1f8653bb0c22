package distsys.service.designs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.see.interactive.Control;
import distsys.see.interactive.States;
import distsys.service.Api;
import distsys.service.Cache;
import distsys.service.Database;
import distsys.service.Design;
import distsys.service.JobQueue;
import distsys.service.Retry;
import distsys.service.Rows;
import distsys.service.Timeout;
import distsys.service.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The checker of designs")
class DesignTest {

    private final Cache redis = new Cache("redis");
    private final Api api = new Api("api");
    private final Database db = new Database("db");
    private final Rows<Integer> rows = db.table("rows");

    private Design two(Runnable first, Runnable second) {
        return new Design().given(() -> rows.insert("a", 0)).given(() -> rows.insert("b", 0))
                .request("A", first).request("B", second);
    }

    private static void says(Design design, String words) {
        String text = design.check().text();
        assertTrue(text.contains(words), text);
    }

    private static void refuses(Runnable handler, String words) {
        String message = assertThrows(IllegalStateException.class,
                new Design().request("A", handler)::check).getMessage();
        assertTrue(message.contains(words) && message.contains("(DesignTest.java:"), message);
    }

    @Test void whatCannotBeReplayedIsRefusedWithItsLine() {
        int[] count = {0};
        refuses(() -> api.post("x", UUID.randomUUID().toString()), "A is not repeatable");
        refuses(() -> {
            api.post("x", 1);
            count[0]++;
        }, "A changes an object from outside it");
        refuses(() -> {
            int[] old = {0};
            rows.insert("a", 1);
            rows.update("a", value -> value + ++old[0]);
        }, "a function that a part applies changes a variable");
        refuses(() -> {
            rows.insert("a", 1);
            rows.update("a", _ -> Design.uuid().length());
        }, "calls a part or uuid()");
        refuses(() -> api.post("x", new ArrayList<>()), "cannot hold this ArrayList");
        refuses(() -> {
            while (redis.get("ready") == null) continue;
        }, "throw new Retry");
    }

    @Test void aValueThatIsDerivedFromAnIdIsNewInEachAttemptHoweverItIsStored() {
        record Order(String id) {}
        record Secret(String id) {
            @Override public String toString() {
                return "***";
            }
        }
        Rows<Order> orders = db.table("orders");
        List<Supplier<String>> keys = List.of(() -> Design.uuid().substring(0, 8),
                () -> "" + Design.uuid().hashCode(), () -> {
                    orders.put("o", new Order(Design.uuid()));
                    String key = orders.get("o").id().toUpperCase(Locale.ROOT);
                    orders.delete("o");
                    return key;
                });
        for (Supplier<String> key : keys) {
            says(new Design().request("A", () -> api.post("x", 1, key.get())).withoutTimeouts()
                    .always("once", () -> api.count("x") <= 1), "“once” does not hold");
        }
        new Design().request("A", () -> api.post("x", new Secret(Design.uuid())))
                .always("distinct", () -> Set.copyOf(api.list("x")).size() == api.count("x"))
                .check().orThrow();
    }

    @Test void idsHaveNoOrder() {
        Design design = new Design().faults(0).request("A", () -> {
            rows.put(Design.uuid(), 1);
            rows.put(Design.uuid(), 2);
            api.post("x", rows.all().stream().map(row -> row.value()).toList());
        });
        for (List<Integer> order : List.of(List.of(1, 2), List.of(2, 1))) {
            says(design.atRest("sorted", () -> api.list("x").contains(order)), "<id ");
        }
        design.atRest("once", () -> api.count("x") == 1).check().orThrow();
    }

    @Test void aWorkerThatWaitsInTheMiddleOfItsJobIsNotIdle() {
        says(new Design().given(() -> rows.put("job", 0)).faults(0).worker("A", () -> {
            if (!rows.update("job", state -> state == 0, _ -> 1)) return;
            Design.waitUntil("it is approved", () -> redis.get("ok") != null);
        }), "A worker is idle only if");
    }

    @Test void aWorkerHasBegunWorkOnlyIfItHasChangedSomethingThatLasts() {
        Design design = new Design().faults(0).worker("A", () -> {
            rows.update("none", _ -> 1);
            redis.setEx("lease", 1);
            Design.waitUntil("there is work", () -> rows.get("job") != null);
        });
        design.check().orThrow();
        says(design.withoutExpiry(redis), "can never finish");
    }

    @Test void copyingAnIdIsWork() {
        Rows<String> ids = db.table("ids");
        new Design().faults(0).given(() -> ids.put("token", Design.uuid()))
                .request("rotate", () -> ids.set("token", Design.uuid()))
                .worker("A", () -> {
                    if (redis.setNxEx("leader", 1)) redis.setEx("token", ids.get("token"));
                }).atRest("fresh", () -> redis.get("token") == null
                        || redis.get("token").equals(ids.get("token"))).check().orThrow();
    }

    @Test void noRollbackFollowsACommitThatTimedOut() {
        Rows<String> orders = db.table("orders");
        String report = new Design().once("A", () -> {
            try {
                db.transaction(() -> orders.put("o", "paid"));
            } catch (Timeout _) {
                redis.set("o", "failed");
            }
        }).atRest("one outcome", () -> orders.get("o") == null || redis.get("o") == null)
                .check().text();
        assertTrue(report.contains("COMMIT") && !report.contains("ROLLBACK"), report);
    }

    @Test void aTakeoverIsNoWork() {
        Function<String, Runnable> lead = me -> () -> {
            if (redis.setNxEx("leader", me)) redis.setEx("address", me + Design.uuid());
        };
        new Design().worker("A", lead.apply("A")).worker("B", lead.apply("B")).check().orThrow();
    }

    @Test void aWorkerThatWillRefreshAnExpiringKeyIsNotIdle() {
        new Design().given(() -> rows.put("price", 1)).request("edit", () -> rows.set("price", 2))
                .worker("A", () -> {
                    if (!redis.setNxEx("lock", 1)) return;
                    redis.setEx("price", rows.get("price"));
                }).worker("idle", () -> redis.setNxEx("lock", 1))
                .withoutTimeouts().withoutPauses()
                .atRest("fresh", () -> !"1".equals(redis.get("price"))).check().orThrow();
    }

    @Test void aCrashSkipsFinallyAndLeavesWorkThatCanNeverFinish() {
        Runnable locked = () -> {
            if (!redis.setNx("lock", 1)) throw new Retry("locked");
            try {
                api.post("x", 1);
            } finally {
                redis.del("lock");
            }
        };
        says(two(locked, locked).withoutTimeouts(),
                "can never finish: A is at “SET lock 1 NX”, and B");
        two(locked, locked).faults(0).check().orThrow();
    }

    @Test void aRequestCanTakeEffectAfterItsRetry() {
        Design design = new Design().request("A", () -> {
            redis.set("light", "green");
            redis.set("light", "red");
        }).atRest("red", () -> redis.get("light").equals("red"));
        says(design, "the delayed SET light green arrives");
        design.withoutTimeouts(redis).check().orThrow();
    }

    @Test void aCommitCanArriveAfterItsSenderHasLookedForIt() {
        says(new Design().once("A", () -> {
            try {
                db.transaction(() -> rows.insert("order", 1));
            } catch (Timeout unknown) {
                if (rows.get("order") == null) api.post("refund", 1);
            }
        }).always("one or the other", () -> rows.get("order") == null || api.count("refund") == 0),
                "the delayed COMMIT arrives");
    }

    @Test void eitherSideOfADeadlockIsAborted() {
        Design design = two(() -> lockBoth("a", "b"), () -> lockBoth("b", "a")).faults(0);
        design.check().orThrow();
        for (String victim : List.of("a", "b")) {
            says(design.always("spared", () -> !api.list("aborted").contains(victim)),
                    "deadlock detected");
        }
    }

    @Test void aConflictIsNeverHidden() {
        Runnable ab = () -> db.transaction(() -> rows.getForUpdate("a") + rows.getForUpdate("b"));
        Runnable ba = () -> db.transaction(() -> rows.getForUpdate("b") + rows.getForUpdate("a"));
        says(two(ab, ba).faults(0), "retries after these errors: “deadlock detected”");
        says(two(ab, ab).once("C", ba).faults(0), "C throws Conflict: deadlock detected (Design");
    }

    @Test void aKeyCanExpireWithoutAFaultOnceItsSetterIsDone() {
        Design design = new Design().request("A", () -> redis.setEx("key", 1)).faults(0)
                .atRest("kept", () -> redis.hasTtl("key"));
        says(design, "It needs enough time for “key expires”");
        design.withoutExpiry(redis).check().orThrow();
    }

    private void lockBoth(String first, String second) {
        try {
            db.transaction(() -> rows.getForUpdate(first) + rows.getForUpdate(second));
        } catch (Retry aborted) {
            api.post("aborted", first);
        }
    }

    @Test void aSnapshotPreventsALostUpdateButNotWriteSkew() {
        Runnable add = () -> rows.set("a", rows.get("a") + 1);
        says(two(() -> db.transaction(add), () -> db.transaction(add)).faults(0)
                .atRest("both", () -> rows.get("a") == 2), "“both” does not hold");
        two(() -> db.snapshotTransaction(add), () -> db.snapshotTransaction(add)).faults(0)
                .atRest("both", () -> rows.get("a") == 2).check().orThrow();
        says(two(() -> db.snapshotTransaction(() -> rows.get("a") == 0 && rows.set("b", 1)),
                () -> db.snapshotTransaction(() -> rows.get("b") == 0 && rows.set("a", 1)))
                .always("one", () -> rows.get("a") + rows.get("b") < 2), "“one” does not hold");
    }

    @Test void aWorkerThatWaitsForALockToExpireIsNotAtRest() {
        new Design().worker("A", () -> {
            if (rows.get("done") != null || !redis.setNxEx("lock", 1)) return;
            rows.insert("done", 1);
        }).atRest("done", () -> rows.get("done") != null).check().orThrow();
    }

    @Test void aWorkerIsIdleIfItWaitsForAJobButNotIfItKeepsFailing() {
        var jobs = new JobQueue<String>("jobs");
        Design design = new Design().given(() -> jobs.send("a"));
        design.worker("A", () -> {
            if (redis.get("paused") == null) jobs.ack(jobs.receive());
        }).atRest("done", () -> jobs.pending().isEmpty()).check().orThrow();
        says(design.worker("A", () -> {
            jobs.receive();
            throw new Retry("poison");
        }), "can never finish");
        says(design.worker("A", jobs::receive), "can never finish");
        says(design.worker("A", () -> {
            jobs.ack(jobs.receive());
            new JobQueue<>("replies").receive();
        }), "can never finish");
    }

    @Test void onlyAnExpiryThatHelpsExcusesAWait() {
        for (String awaited : List.of("a", "leaked")) {
            Verdict verdict = new Design().given(() -> redis.set("leaked", 1)).request("A", () -> {
                redis.setEx("a", 1);
                Design.waitUntil("it is free", () -> redis.get(awaited) == null);
            }).faults(0).check();
            assertEquals(awaited.equals("leaked"), verdict.fails(), verdict::text);
        }
    }

    @Test void anIncompleteSearchNeitherHoldsNorFails() {
        Design endless = new Design().worker("A", () -> api.post("x", 1));
        for (Verdict verdict : List.of(endless.faults(0).check(), endless.budget(50).check())) {
            assertFalse(verdict.holds() || verdict.fails());
            assertThrows(AssertionError.class, verdict::orThrow);
        }
    }

    @Test void whatUsersWroteStaysText() {
        Verdict verdict = new Design().request("<i>", () -> api.post("x", "a;\n<b>#"))
                .always("none", () -> api.count("x") == 0).check();
        assertEquals("""
                sequenceDiagram
                    participant p0 as #60;i#62;
                    participant p1 as api
                    p0->>p1: POST x a#59; #60;b#62;#35;
                    p1-->>p0: x 1
                    Note over p1: x 1 = a#59; #60;b#62;#35;
                    Note over p0,p1: “none” does not hold
                """, verdict.mermaid());
        assertFalse(verdict.html().contains("<i>"));
    }

    /** The playground keeps every count of faults apart, and the search only the lowest. */
    @Test void theSearchFindsAFailureIfAndOnlyIfAReaderCan() {
        int failing = 0;
        for (int seed = 0; seed < 60; seed++) {
            var random = new Random(seed);
            int most = 1 + random.nextInt(3);
            Design design = new Design().request("A", randomHandler(random))
                    .once("B", randomHandler(random)).faults(1)
                    .always("few", () -> api.count("x") <= most);
            States states = design.play().states();
            var reached = new ArrayList<>(List.of(states.start()));
            for (int i = 0; i < reached.size(); i++) {
                states.controls(reached.get(i)).stream().map(Control::targets)
                        .flatMap(List::stream).filter(to -> !reached.contains(to))
                        .forEach(reached::add);
            }
            boolean fails = design.check().fails();
            assertEquals(reached.stream().anyMatch(state ->
                    states.caption(state).text().startsWith("✗")), fails, "seed " + seed);
            if (fails) failing++;
        }
        assertTrue(failing > 5 && failing < 55, failing + " fail");
    }

    private Runnable randomHandler(Random random) {
        List<Integer> program = IntStream.range(0, 2).mapToObj(_ -> random.nextInt(4)).toList();
        return () -> program.stream().allMatch(verb -> switch (verb) {
            case 0 -> redis.setNxEx("k", 1);
            case 1 -> !redis.del("k");
            default -> api.post("x", 1) != null;
        });
    }
}
