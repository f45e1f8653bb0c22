package distsys.exercise.shard;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.shard.Buyer;
import distsys.algo.shard.Served;
import distsys.algo.shard.Shards;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.trace.Plural;
import distsys.trace.Times;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Shards that move while clients write. MIT 6.824, lab 4, part B. */
@Asks(id = "61-shards", title = "61 · shards that move", type = Shards.class, constructor = int.class, answer = "MyShards",
        explanation = "A shard is in one group or on its way, never in two groups. Everything that the group knew about it travels, "
                + "including the last answers. The sender keeps the parcel until it is confirmed, and no group goes on to the next "
                + "configuration while a shard is on its way.",
        visible = @Runs(seeds = 100, length = 6, nodes = 1), submission = @Runs(seeds = 600, length = 8, nodes = 1))
public final class ShardsExercise implements Exercise {

    @Override public long steps(Scope scope) {
        return 60_000_000L + 400_000L * scope.runs();
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A request that arrives twice is carried out once", mutant = "HasNoTable"),
            @Rule(value = "A request that arrives late, after newer ones, is not carried out again", mutant = "RepeatsOld"),
            @Rule(value = "Each client numbers its own requests", mutant = "ForgetsWhoAsks"),
            @Rule(value = "The answer is null if the group does not serve the shard now", mutant = "ServesAll"),
            @Rule(value = "A shard that no group had before starts empty, without a parcel", mutant = "WaitsForNoGroup"),
            @Rule(value = "That may happen in any configuration, not only in the first", mutant = "StartsOnlyOnce")},
            hints = {
                "For the request in the report, does this group have the key's shard? What was that client's last request number?",
                "A group answers null for a shard that it does not serve. Otherwise it executes a request only if its number is above "
                        + "that client's last one.",
                "In every configure(…), create an empty shard for each that you get from group 0. Keep each client's last number and "
                        + "answer with the shard, and answer duplicates from there."})
    @DisplayName("A group serves its own shards, and carries out each request once")
    void serves(Trials<Shards> trials) {
        trials.each(Requests::judge);
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "A group stops serving a shard when it learns of the new configuration", mutant = "ServesOn"),
            @Rule(value = "A shard that another group had is served only once its parcel has arrived", mutant = "ServesAtOnce")},
            hints = {
                "Follow one shard as it moves. When does the old group stop answering for it, and when does the new one begin?",
                "The old group stops when it learns of the new configuration. The new group starts only when that configuration's "
                        + "parcel has arrived.",
                "In configure(…), move a departing shard from here into a parcel, and put one that another group will send in coming. "
                        + "Install only an awaited parcel of the current configuration, and serve only what is in here."})
    @DisplayName("No shard is served by two groups")
    void one(Trials<Shards> trials) {
        trials.untestedIf("no group ever refused a request, so no client asked a second group");
        trials.ifNever("did your groups answer while shards moved").each(trial -> {
            var run = Moves.of(trial);
            if (run.redirects()) trial.tested();
            if (run.buyers().stream().anyMatch(buyer -> buyer.answered() > 0)) trial.acted();
            Served late = run.tooLate();
            if (late == null) return;
            throw broken("shard-served-twice",
                    "Two groups served shard " + late.shard() + ".", "Group " + late.group() + " answered at " + Times.text(late.at())
                    + ", in configuration " + late.config()
                    + ". Another group had already answered for this shard, in the same configuration or a later one.")
                    .upTo(run.trace(), run.trace().lastBy(late.at().toNanos()));
        });
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "The parcel contains the last answers, too", mutant = "NoTableInParcel"),
            @Rule(value = "A Get that is repeated at the new group still gets a value", mutant = "OnlyNumbersInParcel"),
            @Rule(value = "The content of a parcel does not change any more", mutant = "SharesContent"),
            @Rule(value = "A parcel that arrives a second time changes nothing", mutant = "TakesAgain"),
            @Rule(value = "A parcel of an earlier configuration is not the one that the group waits for", mutant = "TakesOld"),
            @Rule(value = "A request may be repeated any number of configurations later", mutant = "ClearsItsTable"),
            @Rule(value = "There can be any number of clients", mutant = "AThousandClients"),
            @Rule(value = "The number of a request can be large", mutant = "ShortNumbers")},
            hints = {
                "Follow the shard from group to group. What was in its parcel, and did a parcel or a request arrive twice?",
                "A shard travels with its data and each client's last number and answer. A parcel never changes, and is installed once.",
                "Pack data and last, and copy both in receive(…). Install a parcel only if it has the current configuration and its "
                        + "shard is in coming. Execute only request numbers above the client's last."})
    @DisplayName("Each request is carried out once, wherever its shard is")
    void once(Trials<Shards> trials) {
        trials.ifNever("did your groups answer while shards moved").andOnce(trial -> raise(Journey.of(trial).wrong())).each(trial -> {
            var run = Moves.of(trial);
            if (run.moved()) trial.saw("shards that move");
            if (run.changed() != null) throw broken("parcel-changed", "A parcel has changed.", run.changed()).in(run.trace());
            for (Buyer buyer : run.buyers()) {
                if (buyer.read() == null) continue;                         // another property says so
                trial.acted();
                if (buyer.read().equals(buyer.expected())) continue;
                throw broken("client-key-wrong", "A client's key is wrong.", run.name(buyer)
                        + " appended 1, 2, 3, … to a key that no other client uses, one after another. Then it read the key.")
                        .expected(buyer.expected(), buyer.read()).in(run.trace());
            }
            Handover.judge(trial);
        });
    }

    @Order(4)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "parcels() contains a parcel until the other group has returned true", mutant = "SendsOnce"),
            @Rule(value = "That holds however often the parcel is lost", mutant = "GivesUp"),
            @Rule(value = "There can be any number of configurations", mutant = "ComparesBoxes"),
            @Rule(value = "A parcel that is early is not confirmed", mutant = "ConfirmsEarly"),
            @Rule(value = "A parcel is confirmed each time it arrives", mutant = "ConfirmsOnce"),
            @Rule(value = "delivered(…) is about the configuration that it names", mutant = "ForgetsTooMuch"),
            @Rule(value = "A group is ready for the next configuration only when its own shards have arrived", mutant = "Hasty")},
            hints = {
                "Find the shard that the client is waiting for. Who has it, and what do parcels(), receive(…) and isSettled() return?",
                "A parcel is offered until it is confirmed. An early parcel must be refused, but a late or repeated one must be "
                        + "confirmed again.",
                "Return false from receive(…) only for a future configuration. delivered(…) drops only the parcel of that configuration "
                        + "and shard. You are settled when coming and leaving are empty; shards from group 0 need no parcel."})
    @DisplayName("Every client gets its answers in the end")
    void arrives(Trials<Shards> trials) {
        trials.ifNever("did a client read what it had written").andOnce(trial -> raise(Journey.of(trial).stuck())).each(trial -> {
            var run = Moves.of(trial);
            for (Buyer buyer : run.buyers()) {
                if (buyer.expected().equals(buyer.read())) trial.acted();
                if (buyer.read() != null) continue;
                throw broken("client-waits-forever", "A client waits forever.",
                        "The last configuration is from " + Times.text(run.lastChange())
                        + ". When the run ended, at " + Times.text(run.trace().end()) + ", " + run.name(buyer) + " had "
                        + Plural.of(buyer.answered(), "answer")
                        + ", and was waiting for the next one.").in(run.trace());
            }
        });
    }

    private static void raise(Violation found) {
        if (found != null) throw found;
    }
}
