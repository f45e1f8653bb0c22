package distsys.service.designs;

import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.service.Cache;
import distsys.service.Database;
import distsys.service.Design;
import distsys.service.Rows;
import distsys.service.Verdict;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A claim that is broken while the workers wait for a lock")
class RepairsTest {

    private final Cache redis = new Cache("redis");
    private final Database db = new Database("db");

    @Test void newIdsThatRepairAClaimAreWork() {
        Rows<String> revoked = db.table("revoked");
        List<String> tokens = List.of("access", "refresh");
        Predicate<String> isRevoked = name ->
                redis.get(name) instanceof String token && token.equals(revoked.get(name));
        new Design().faults(0).given(() -> tokens.forEach(name -> redis.setEx(name, Design.uuid())))
                .request("revoke", () -> tokens.forEach(name -> {
                    if (redis.get(name) instanceof String token) revoked.put(name, token);
                })).worker("A", () -> {
                    if (!redis.setNxEx("leader", 1)) return;
                    tokens.stream().filter(isRevoked).findFirst()
                            .ifPresent(name -> redis.setEx(name, Design.uuid()));
                }).atRest("valid", () -> tokens.stream().noneMatch(isRevoked)).check().orThrow();
    }

    @Test void aRepairMayNeedSeveralWorkersEachWithItsOwnLock() {
        Rows<String> revoked = db.table("revoked");
        List<String> tokens = List.of("a", "b");
        Predicate<String> isRevoked = name ->
                redis.get(name) instanceof String token && token.equals(revoked.get(name));
        Design design = new Design().faults(0)
                .given(() -> tokens.forEach(name -> redis.setEx(name, Design.uuid())))
                .request("revoke", () -> tokens.forEach(name -> {
                    if (redis.get(name) instanceof String token) revoked.put(name, token);
                }));
        for (String name : tokens) {
            design = design.worker("cron " + name, () -> {
                if (!redis.setNxEx("lock " + name, 1)) return;
                if (isRevoked.test(name)) redis.setEx(name, Design.uuid());
            });
        }
        design.atRest("both", () -> tokens.stream().noneMatch(isRevoked)).check().orThrow();
    }

    @Test void aRepairMayWaitForATickAndForALockThatIsThenReleased() {
        Rows<String> revoked = db.table("revoked");
        BooleanSupplier isValid = () ->
                !(redis.get("token") instanceof String token && token.equals(revoked.get("token")));
        new Design().faults(1).given(() -> redis.setEx("token", Design.uuid()))
                .request("revoke", () -> {
                    if (redis.get("token") instanceof String token) revoked.put("token", token);
                }).worker("A", () -> {
                    if (!redis.setNxEx("tick", 1) || !redis.setNxEx("lock", 1)) return;
                    if (!isValid.getAsBoolean()) redis.setEx("token", Design.uuid());
                    redis.del("lock");
                }).atRest("valid", isValid).check().orThrow();
    }

    @Test void refillingAnExpiredKeyIsNoRepair() {
        Rows<String> revoked = db.table("revoked");
        String report = new Design().faults(0).given(() -> redis.setEx("token", Design.uuid()))
                .request("revoke", () -> {
                    if (redis.get("token") instanceof String token) revoked.put("token", token);
                }).worker("A", () -> redis.setNxEx("token", Design.uuid()))
                .atRest("valid", () -> redis.get("token") instanceof String token
                        && !token.equals(revoked.get("token"))).check().text();
        assertTrue(report.startsWith("“valid” does not hold"), report);
    }

    @Test void theSearchForARepairEndsAndHasABudget() {
        Rows<String> orders = db.table("orders");
        List<String> sessions = List.of("a", "b", "c", "d", "e", "f");
        Design design = new Design().faults(0)
                .given(() -> sessions.forEach(name -> redis.setEx(name, Design.uuid())))
                .request("order", () -> orders.put("o", "bad"))
                .worker("A", () -> {
                    if (!redis.setNxEx("lock", "A")) return;
                    for (String name : sessions) {
                        if (redis.get(name) != null) redis.setEx(name, Design.uuid());
                    }
                }).atRest("good", () -> orders.get("o") == null);
        String report = design.budget(50_000).check().text();
        assertTrue(report.startsWith("“good” does not hold"), report);

        report = new Design().faults(0)
                .given(() -> IntStream.range(0, 13).forEach(i -> redis.setEx("s" + i, i)))
                .worker("A", () -> IntStream.range(0, 13).forEach(i -> redis.get("s" + i)))
                .atRest("good", () -> orders.get("o") != null).check().text();
        assertTrue(report.contains("no worker repairs it in the nearest 5,000 states"), report);
    }

    @Test void aLockMayMakeAWorkerChangeLess() {
        new Design().faults(0).given(() -> {
            String id = Design.uuid();
            List.of("a", "c").forEach(name -> redis.setEx(name, id));
            List.of("lock", "split").forEach(name -> redis.setEx(name, "A"));
        }).worker("A", () -> {
            if (!redis.setNxEx("lock", "A")) return;
            boolean splits = redis.setNxEx("split", "A");
            if (!(redis.get("a") instanceof String old) || !old.equals(redis.get("c"))) return;
            String id = Design.uuid();
            redis.setEx("a", id);
            if (!splits) redis.setEx("c", id);
        }).atRest("differ", () -> redis.get("a") == null || !redis.get("a").equals(redis.get("c")))
                .check().orThrow();
    }

    @Test void anExpiryThatSparesSeveralKeysIsNoRepair() {
        String report = new Design().faults(0).given(() -> {
            String id = Design.uuid();
            List.of("a", "b", "c").forEach(name -> redis.setEx(name, id));
            redis.setEx("lock", "A");
        }).worker("A", () -> {
            if (!redis.setNxEx("lock", "A")) return;
            redis.atomically("renew", () -> {
                if (redis.get("c") == null) return;
                String id = Design.uuid();
                if (redis.get("a") != null) redis.setEx("b", id);
                List.of("a", "c").forEach(name -> redis.setEx(name, id));
            });
        }).atRest("differ", () -> redis.get("c") == null
                || redis.get("a") instanceof String a && !a.equals(redis.get("c"))).check().text();
        assertTrue(report.startsWith("“differ” does not hold"), report);
    }

    @Test void theClaimThatIsNeverRepairedIsBlamed() {
        Rows<String> revoked = db.table("revoked");
        List<String> tokens = List.of("a", "b", "c");
        Predicate<String> isRevoked = name ->
                redis.get(name) instanceof String token && token.equals(revoked.get(name));
        Design design = new Design().faults(0)
                .given(() -> tokens.forEach(name -> redis.setEx(name, Design.uuid())))
                .request("revoke", () -> tokens.forEach(name -> {
                    if (redis.get(name) instanceof String token) revoked.put(name, token);
                })).worker("A", () -> {
                    if (!redis.setNxEx("leader", 1)) return;
                    tokens.stream().filter(isRevoked).findFirst().ifPresent(name ->
                            redis.setEx(name.equals("c") ? "a" : name, Design.uuid()));
                });
        for (String name : tokens) {
            design = design.atRest(name + " valid", () -> !isRevoked.test(name));
        }
        String report = design.check().text();
        assertTrue(report.startsWith("“c valid” does not hold"), report);
    }

    @Test void breakingOneClaimToRepairAnotherIsNoRepair() {
        Rows<String> revoked = db.table("revoked");
        BooleanSupplier isValid = () ->
                !(redis.get("vault") instanceof String token && token.equals(revoked.get("vault")));
        BooleanSupplier isSynced = () -> !(redis.get("vault") instanceof String token
                && redis.get("edge") instanceof String copy && !token.equals(copy));
        String report = new Design().faults(0).given(() -> {
            redis.setEx("vault", Design.uuid());
            redis.setEx("edge", redis.get("vault"));
        }).request("revoke", () -> {
            if (redis.get("vault") instanceof String token) revoked.put("vault", token);
        }).worker("A", () -> {
            if (!redis.setNxEx("leader", 1)) return;
            if (!isValid.getAsBoolean()) redis.setEx("vault", Design.uuid());
            else if (!isSynced.getAsBoolean() && redis.get("edge") instanceof String old) {
                redis.setEx("vault", old);
            }
        }).atRest("valid", isValid).atRest("synced", isSynced).check().text();
        assertTrue(report.startsWith("“valid” does not hold"), report);
    }

    @Test void aLockMayGetANewIdInEachRound() {
        new Design().faults(0).given(() -> {
            String id = Design.uuid();
            List.of("a", "c").forEach(name -> redis.setEx(name, id));
            List.of("lock", "lease").forEach(name -> redis.setEx(name, Design.uuid()));
        }).worker("A", () -> {
            if (!redis.setNxEx("lock", "A")) return;
            redis.atomically("renew", () -> {
                if (redis.get("a") == null || !redis.get("a").equals(redis.get("c"))) return;
                boolean splits = redis.get("lease") == null;
                redis.setEx("lease", Design.uuid());
                String id = Design.uuid();
                redis.setEx("a", id);
                redis.setEx("c", splits ? Design.uuid() : id);
            });
        }).atRest("differ", () -> redis.get("a") == null || !redis.get("a").equals(redis.get("c")))
                .check().orThrow();
    }

    @Test void aRepairMayWaitForManyLocksAndNeedNoId() {
        List<String> locks = List.of("a", "b", "c", "d");
        new Design().faults(0).given(() -> {
            locks.forEach(name -> redis.setEx(name, "A"));
            redis.setEx("state", "bad");
        }).worker("A", () -> redis.atomically("repair", () -> {
            if (locks.stream().anyMatch(name -> redis.get(name) != null)) return;
            if (redis.get("state") != null) redis.setEx("state", "good");
        })).atRest("good", () -> !"bad".equals(redis.get("state"))).check().orThrow();
    }

    @Test void aTakeoverThatARivalUndoesIsNoRepair() {
        Function<String, Runnable> atOnce = me -> () -> {
            if (redis.setNxEx("leader", me)) redis.setEx("address", me);
        };
        Function<String, Runnable> inTwoRounds = me -> () -> {
            if (me.equals(redis.get("leader"))) redis.setEx("address", me);
            else redis.setNxEx("leader", me);
        };
        BooleanSupplier isNotB = () -> !"B".equals(redis.get("address"));
        BooleanSupplier isLedButNotByB = () -> redis.hasTtl("leader") && isNotB.getAsBoolean();
        for (Function<String, Runnable> lead : List.of(atOnce, inTwoRounds)) {
            for (BooleanSupplier claim : List.of(isNotB, isLedButNotByB)) {
                String report = new Design().faults(0).worker("A", lead.apply("A"))
                        .worker("B", lead.apply("B")).atRest("not B", claim).check().text();
                assertTrue(report.startsWith("“not B” does not hold"), report);
            }
        }
    }

    @Test void aForgottenInvalidationIsNotRepairedByTheTtl() {
        Rows<String> rows = db.table("rows");
        String report = new Design().faults(0).given(() -> {
            List.of("price", "index").forEach(name -> rows.put(name, "old"));
            redis.setEx("price", "old");
        }).request("edit", () -> rows.put("price", "new")).worker("warm", () -> {
            if (redis.get("price") == null) redis.setEx("price", rows.get("price"));
        }).worker("push", () -> {
            if (redis.get("price") instanceof String price) rows.put("index", price);
        }).atRest("fresh", () -> !"old".equals(redis.get("price"))
                && rows.get("index").equals("new")).check().text();
        assertTrue(report.startsWith("“fresh” does not hold"), report);
    }

    @Test void theOrderOfAClaimsPartsMakesNoDifference() {
        Rows<String> revoked = db.table("revoked");
        List<String> tokens = List.of("access", "refresh");
        Runnable issue = () -> tokens.forEach(name -> redis.setEx(name, Design.uuid()));
        for (List<String> order : List.of(tokens, tokens.reversed())) {
            String report = new Design().faults(0).given(issue)
                    .given(() -> tokens.forEach(name -> revoked.put(name, redis.get(name))))
                    .worker("A", () -> redis.atomically("reissue", () -> {
                        if (redis.get("refresh") == null) issue.run();
                    })).atRest("valid", () -> order.stream()
                            .noneMatch(name -> revoked.get(name).equals(redis.get(name))))
                    .check().text();
            assertTrue(report.startsWith("“valid” does not hold.\nThe shortest such run has 0"),
                    report);
        }
    }

    @Test void aBrokenClaimAboutALockDoesNotGetAnotherBlamed() {
        Rows<String> revoked = db.table("revoked");
        BooleanSupplier isValid = () -> !revoked.get("token").equals(redis.get("token"));
        String report = new Design().faults(0).given(() -> {
            List.of("token", "lock").forEach(name -> redis.setEx(name, Design.uuid()));
            revoked.put("token", redis.get("token"));
        }).worker("A", () -> {
            if (redis.setNxEx("lock", "A") && !isValid.getAsBoolean()) {
                redis.setEx("token", Design.uuid());
            }
        }).atRest("valid", isValid).atRest("unlocked", () -> redis.get("lock") == null)
                .check().text();
        assertTrue(report.startsWith("“unlocked” does not hold"), report);
    }

    @Test void aRivalWithItsOwnLockUndoesARepairToo() {
        Rows<String> revoked = db.table("revoked");
        String report = new Design().faults(0).given(() -> {
            List.of("token", "a", "b").forEach(name -> redis.setEx(name, Design.uuid()));
            revoked.put("token", redis.get("token"));
        }).worker("rotate", () -> {
            if (redis.setNxEx("a", 1)) redis.setEx("token", Design.uuid());
        }).worker("restore", () -> {
            if (redis.setNxEx("b", 1)) redis.setEx("token", revoked.get("token"));
        }).atRest("valid", () -> !revoked.get("token").equals(redis.get("token"))).check().text();
        assertTrue(report.startsWith("“valid” does not hold"), report);
    }

    @Test void theOrderOfTwoClaimsMakesNoDifference() {
        Rows<String> revoked = db.table("revoked");
        List<String> tokens = List.of("access", "refresh");
        Runnable issue = () -> tokens.forEach(name -> redis.setEx(name, Design.uuid()));
        for (List<String> order : List.of(tokens, tokens.reversed())) {
            Design design = new Design().faults(0).given(issue).given(() -> {
                tokens.forEach(name -> revoked.put(name, redis.get(name)));
                redis.setEx("lock", 1);
            }).worker("A", () -> {
                if (redis.get("refresh") == null) issue.run();
            }).worker("B", () -> {
                if (redis.setNxEx("lock", 1)) redis.setEx("refresh", Design.uuid());
            });
            for (String name : order) {
                design = design.atRest(name, () -> !revoked.get(name).equals(redis.get(name)));
            }
            design.check().orThrow();
        }
    }

    @Test void keysThatAMonitorReadsDoNotHideARepair() {
        Rows<String> revoked = db.table("revoked");
        BooleanSupplier isValid = () -> !revoked.get("token").equals(redis.get("token"));
        Verdict verdict = new Design().faults(0).budget(2_000).given(() -> {
            List.of("token", "lock").forEach(name -> redis.setEx(name, Design.uuid()));
            IntStream.range(0, 13).forEach(i -> redis.setEx("s" + i, i));
            revoked.put("token", redis.get("token"));
        }).worker("rotate", () -> {
            if (redis.setNxEx("lock", 1)) redis.setEx("token", Design.uuid());
        }).worker("monitor", () -> IntStream.range(0, 13).forEach(i -> redis.get("s" + i)))
                .atRest("valid", isValid).check();
        assertTrue(!verdict.fails() && verdict.text().contains("budget"), verdict::text);
    }

    @Test void keysThatNoWorkerReadsCostNothing() {
        Rows<String> orders = db.table("orders");
        String report = new Design().faults(0)
                .given(() -> IntStream.range(0, 40).forEach(i -> redis.setEx("s" + i, i)))
                .request("order", () -> orders.put("o", "bad")).worker("A", () -> redis.get("s0"))
                .atRest("good", () -> orders.get("o") == null).check().text();
        assertTrue(report.startsWith("“good” does not hold"), report);
    }
}
