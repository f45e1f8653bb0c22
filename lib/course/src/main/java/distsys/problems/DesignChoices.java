package distsys.problems;

import distsys.see.problem.Choice;
import distsys.see.problem.Deck;
import distsys.see.problem.Problem;

/** The last problem of each wrap-up. No protocol can compute these answers, so they are fixed. */
final class DesignChoices {

    private DesignChoices() {}

    static Deck of(int unit) {
        return switch (unit) {
            case 1 -> new Deck("design-ticket-gates", "Ticket gates at rush hour", ticketGates());
            case 2 -> new Deck("design-toll-road", "Billing for a toll road", tollRoad());
            case 3 -> new Deck("design-charging-stations", "A network of charging stations", chargingStations());
            case 4 -> new Deck("design-phone-number", "Moving a phone number", phoneNumber());
            case 5 -> new Deck("design-car-sharing", "Design a car-sharing service", carSharing());
            default -> throw new IllegalArgumentException("There is no unit " + unit + "; choose from 1 to 5.");
        };
    }

    private static Problem ticketGates() {
        return new Problem()
                .tell("A metro’s gates open as soon as a card is tapped, and then ask a server to charge the fare. "
                        + "A gate makes up to three attempts, with a timeout of 1 s, and then saves the request on "
                        + "disk, to resend at night. Gates sometimes restart, and a passenger may tap twice to pay for "
                        + "a friend.")
                .tell("The server handles 1,000 requests a second, oldest first; a duplicate costs as much as a new "
                        + "request. At rush hour, there are 700 taps a second.")
                .ask(Choice.one("The server filters duplicates by a key in the request, and never forgets one. Which "
                                + "key charges each tap once?")
                        .option("The card’s number, the gate’s name and the minute of the tap", false,
                                "Two taps for two friends can have the same key, so the second fare is never "
                                        + "charged.")
                        .option("The gate’s name and a count of its taps, kept in memory", false,
                                "A restarted gate counts from 1 again, so the server takes new taps for "
                                        + "duplicates.")
                        .option("A long random number that the gate draws for each tap", true,
                                "A random key per tap is the same in every retry, and in practice never "
                                        + "recurs, even after a restart.")
                        .option("The gate’s name and the microsecond at which an attempt is sent", false,
                                "Each attempt gets a new key, so a retry after a lost response is charged "
                                        + "again."))
                .ask(Choice.one("After a fault at rush hour, 20,000 requests are queued, and every attempt times out. "
                                + "Which change, made now, ends that while rush hour lasts?")
                        .option("Double the server’s capacity, to 2,000 requests a second", false,
                                "While every attempt times out, 700 × 3 = 2,100 requests arrive each second, "
                                        + "so the queue still grows.")
                        .option("Limit each gate to one retry for every five taps", true,
                                "With this retry budget, at most 700 × 1.2 = 840 requests arrive each second, "
                                        + "so the backlog drains.")
                        .option("Pause for a random time of up to 4 s before each retry", false,
                                "Passengers keep arriving, and each tap still causes three attempts. The "
                                        + "pauses only postpone them.")
                        .option("Refuse all requests whenever 5,000 are already queued", false,
                                "A full queue takes 5 s to serve, so every request that gets in still times "
                                        + "out."));
    }

    private static Problem tollRoad() {
        return new Problem()
                .tell("On a toll road, 400 cameras append one record per passing car to a GFS file, and retry until "
                        + "they receive “done”. Each night a MapReduce job adds up every car’s tolls. A billing server "
                        + "then writes the new balances to a shared store. If that server falls silent, a controller "
                        + "appoints another.")
                .ask(Choice.one("Some drivers are charged twice for one trip. Which change makes every trip count "
                                + "exactly once?")
                        .option("Have the job read each chunk only from its primary", false,
                                "The primary treats a retry as a new append, so its replica has duplicates "
                                        + "too.")
                        .option("Give each trip an ID, and drop repeated IDs in a combiner", false,
                                "A combiner sees only one split, and the retry may have landed in another.")
                        .option("Give each trip an ID, and drop repeated IDs in reduce", true,
                                "All of a car’s records meet in one call of reduce, wherever they are in the "
                                        + "file. A retry must reuse its ID.")
                        .option("Count only records at the same offset on all replicas", false,
                                "If a “done” is lost, both the first attempt and the retry are on all "
                                        + "replicas."))
                .ask(Choice.one("A billing server froze, was replaced, woke up and overwrote its successor’s "
                                + "balances. What rules that out?")
                        .option("The server checks its lease just before each write", false,
                                "It can freeze between the check and the write, and wake up after the lease "
                                        + "has expired.")
                        .option("The store refuses epochs below the highest it has seen", true,
                                "The epoch is a fencing token. It is checked where the write arrives, so the "
                                        + "length of the pause doesn’t matter.")
                        .option("The controller waits ten times as long before it acts", false,
                                "That makes it rarer and every outage longer, but a pause can outlast any "
                                        + "timeout.")
                        .option("The server publishes its balances by an atomic rename", false,
                                "That prevents a half-written result, but the old balances would still "
                                        + "replace the newer ones."));
    }

    private static Problem chargingStations() {
        return new Problem()
                .tell("A company runs 3,000 charging stations for cars. Each has a disk, and gossips with the "
                        + "others over mobile links. A region can be cut off for days, and its stations must keep "
                        + "serving paying customers.")
                .ask(Choice.one("Every station keeps a list of blocked payment cards. When the office unblocks a "
                                + "card, all stations must eventually accept it for good. How should that change "
                                + "travel?")
                        .option("Remove the card's entry, and let anti-entropy compare the lists", false,
                                "A missing entry looks like one that has not arrived yet, so the next partner "
                                        + "sends the block back.")
                        .option("Write a newer “unblocked” entry, keep it, and spread it as a rumour only", false,
                                "The rumour dies out while a region is cut off, and that region goes on "
                                        + "refusing the card.")
                        .option("Write a newer “unblocked” entry, keep it, and spread it by anti-entropy", true,
                                "The entry is a death certificate. It beats every old copy, and anti-entropy "
                                        + "still offers it when a region returns.")
                        .option("Spread a newer “unblocked” entry by anti-entropy, and discard it after an "
                                        + "hour", false,
                                "A region that is cut off for longer still holds the block, and resurrects it "
                                        + "everywhere."))
                .ask(Choice.one("The company gives away at most 60,000 free charging sessions, and never one more. "
                                + "Some may go unused, but the offer should also work in a region that is cut off from "
                                + "the start. Which design fits?")
                        .option("Count free sessions in a G-counter, and stop when it shows 60,000", false,
                                "A replica can be stale. Two regions can each see room for the last free "
                                        + "sessions, and both give them away.")
                        .option("Allot 20 to each station in advance, and record each use on its disk", true,
                                "Each session belongs to one station in advance, so no station has to ask. "
                                        + "The price is that a busy station runs out while a quiet one has some left.")
                        .option("Let the live station with the lowest id in SWIM's list approve each one", false,
                                "In a partition, each side declares the other dead and picks its own "
                                        + "approver. Together they can exceed the limit.")
                        .option("Let a majority of five central servers approve and record each one", false,
                                "That can enforce the limit, but a region that cannot reach the majority gets "
                                        + "no free sessions."));
    }

    private static Problem phoneNumber() {
        return new Problem()
                .tell("Moving a phone number changes three databases: the old carrier’s, the new carrier’s and a "
                        + "national directory. Each may refuse, for example over an unpaid bill. All three must change, "
                        + "or none. Messages are usually quick, but can be arbitrarily late. Once the network works, "
                        + "the loss of any one machine must not keep a number locked.")
                .ask(Choice.one("Which design meets these requirements?")
                        .option("Each database proposes “move” or “refuse”, and all three obey the value that "
                                        + "consensus chooses", false,
                                "Consensus may choose any proposed value, so “move” can win although one "
                                        + "carrier has refused.")
                        .option("Two-phase commit, in which a database that has voted yes aborts after a "
                                        + "minute of silence", false,
                                "The decision to commit may only be late. Then one database aborts while the "
                                        + "others commit.")
                        .option("Two-phase commit, in which the coordinator and each database are Raft groups "
                                        + "of three machines", true,
                                "Two-phase commit gives each database its veto. Raft keeps each vote and the "
                                        + "decision available when a machine is lost.")
                        .option("Two-phase commit among three Raft groups, with one coordinating machine that "
                                        + "syncs its decision", false,
                                "If that machine is lost after all have voted yes, its disk is lost with it, "
                                        + "and the number stays locked."))
                .ask(Choice.all("One carrier keeps its bills in a Raft cluster of five servers. A review finds four "
                                + "bugs there. Which of them, each on its own, can cost safety and not just liveness?")
                        .option("Election timers sometimes fire immediately, even while the leader is healthy", false,
                                "An early timer looks like a late heartbeat, which Raft must tolerate anyway. "
                                        + "Endless elections cost only liveness, which by FLP no choice of timeouts can "
                                        + "guarantee here.")
                        .option("To make sure that elections end, a candidate ignores servers that are silent "
                                        + "for a minute, and needs a majority of the rest", true,
                                "Silent servers may only be cut off, so both sides of a partition can elect a "
                                        + "leader in one term. A timeout is no way around FLP: this one gives up safety "
                                        + "to get termination.")
                        .option("A voter also refuses a candidate whose log is exactly as up to date as its "
                                        + "own", false,
                                "A refused vote is like a lost message, so it is safe. But if all logs are "
                                        + "equal, no leader is ever elected.")
                        .option("A candidate counts every vote that arrives, even a duplicate of one that it "
                                        + "has counted", true,
                                "One vote that arrives twice, plus its own, looks like three. The other three "
                                        + "servers can elect a second leader in the same term."));
    }

    private static Problem carSharing() {
        return new Problem()
                .tell("A car-sharing service keeps one replica of its data in each of three regions. Any region may "
                        + "be cut off for an hour.")
                .ask(Choice.one("Each car has a list of damage reports under one key. Drivers must be able to add to "
                                + "it even in an isolated region, and a partition must not cause an acknowledged report "
                                + "to be discarded. Which design fits?")
                        .option("Write locally, and keep the list with the latest timestamp", false,
                                "If both sides add a report, one list replaces the other, even with perfect "
                                        + "clocks.")
                        .option("Write to a strict majority, and merge siblings by union", false,
                                "No report is discarded, but an isolated region cannot reach a majority.")
                        .option("Write locally, and merge siblings by union", true,
                                "A local write needs no other region. Reports are only added, so the union is "
                                        + "the right list.")
                        .option("Write at one primary, and read from the local replica", false,
                                "A region that is cut off from the primary can read reports, but cannot add "
                                        + "one."))
                .ask(Choice.one("To book a car, the app searches for overlapping bookings, and inserts a new row if "
                                + "it finds none. Two overlapping bookings must never both be confirmed. What is "
                                + "enough?")
                        .option("Run both steps in one transaction, under snapshot isolation", false,
                                "Two transactions can both find nothing and insert different rows, so both "
                                        + "commit. That is write skew.")
                        .option("Run both steps in one transaction, under serializability", true,
                                "One transaction comes second in the order, so it finds the other’s row or "
                                        + "aborts. The price is that an isolated region may be unable to book.")
                        .option("Make the search and the insert two linearizable operations", false,
                                "Each search is up to date, but both can finish before either insert begins.")
                        .option("Use causal consistency, and keep each driver on one replica", false,
                                "Neither booking causally precedes the other, so neither driver has to see "
                                        + "the other’s row."));
    }
}
