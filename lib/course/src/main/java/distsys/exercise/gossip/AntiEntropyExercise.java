package distsys.exercise.gossip;

import static distsys.exercise.gossip.Exchanges.endingAt;
import static distsys.exercise.gossip.Exchanges.naming;
import static distsys.exercise.gossip.Exchanges.received;
import static distsys.exercise.gossip.Exchanges.sent;
import static distsys.exercise.gossip.Exchanges.showing;
import static distsys.judge.grade.Violation.broken;

import distsys.exercise.gossip.Town.Fate;
import distsys.exercise.gossip.Town.Story;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.see.Shown;
import distsys.see.StateTimeline;
import distsys.see.view.Description;
import distsys.see.view.Template;
import distsys.trace.Event;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Write a node that keeps a copy of what all have: push-pull anti-entropy with digests. */
@Asks(id = "30-anti-entropy", title = "30 · the copy that repairs itself", type = Node.class, answer = "Gossiper",
        explanation = "No node remembers what it has told the others, so it cannot remember that wrongly. What is left to get right: "
                + "which of two items is newer, and that a deletion is an item, too. Still open: deletions that are kept forever fill "
                + "the database, and digests grow with it. The paper has dormant death certificates for the one, "
                + "and Merkle trees help with the other.",
        visible = @Runs(seeds = 30, length = 4, nodes = {3, 6, 10}), submission = @Runs(seeds = 200, length = 6, nodes = {3, 6, 10}))
@Stage(id = "versions", title = "The newer wins", in = AntiEntropyStages.class, seeds = 1, checks = {"keepsNewer", "numbersWrites"},
        task = "In `write`, store an item by this node, numbered one above the key's old item, or 1 if there is none. In `take`, keep "
                + "each received item that is newer than yours. Ignore `wanted` for now.",
        calls = {"new Item(value, number, id()): a value and its version, written by this node",
                "item.number(): the item's version number",
                "item.isNewerThan(other): compares their versions; true if other is null"},
        rules = {@Rule(value = "A write stores an item by this node", mutant = "KeepsWriter"),
                @Rule(value = "Its number is one above that of the old item", mutant = "ByTheClock"),
                @Rule(value = "That holds after a deletion", mutant = "ForgetsDeath"),
                @Rule(value = "It holds if the value stays the same", mutant = "SkipsSameValue"),
                @Rule(value = "A deletion stores an item, too", mutant = "Removes"),
                @Rule(value = "A key's first number is 1", mutant = "FromZero"),
                @Rule(value = "A received item is kept only if it is newer", mutant = "TakesAll"),
                @Rule(value = "It may be newer only by its writer", mutant = "NoTieBreak"),
                @Rule(value = "Each item of a message counts", mutant = "TakesFirst")})
@Stage(id = "pull", title = "Pull", in = AntiEntropyStages.class, seeds = 3,
        checks = {"spreads", "replies", "callsAtRandom", "newest", "deleted", "agree", "frugal"},
        task = "In `call`, send a random peer a digest of all your versions, including death certificates. In `compare`, reply with "
                + "your items that are newer than the digest's, or missing from it. Send no empty reply.",
        calls = {"send(anyPeer(), new Digest(versions)): calls a random peer; versions is a TreeMap<String, Item.Version>",
                "item.version().compareTo(version): positive if the item is newer, negative if it is older",
                "send(from, new Items(newer, List.of())): replies; newer is a new TreeMap<String, Item>"},
        rules = {@Rule(value = "A node calls a random peer", mutant = "RoundRobin"),
                @Rule(value = "It calls only one in each round", mutant = "CallsAll"),
                @Rule(value = "A received death certificate is kept, even for an unknown key", mutant = "DropsUnknownDeaths"),
                @Rule(value = "The digest has all versions, including death certificates", mutant = "DigestOfTheLiving"),
                @Rule(value = "The reply has all items that are newer than the digest's", mutant = "HidesDeaths"),
                @Rule(value = "It has those that are missing from the digest", mutant = "KnownOnly"),
                @Rule(value = "It has no others", mutant = "SendsTheRest"),
                @Rule(value = "No empty reply is sent", mutant = "AlwaysAnswers")})
@Stage(id = "push-pull", title = "Push-pull", in = AntiEntropyStages.class, checks = {"bothWays", "endsExchange", "frugal", "mixes"},
        task = "Make one call repair both nodes. In `compare`, also ask for the keys that you lack or that are newer in the digest. "
                + "In `take`, send back the `wanted` items. Never send `Items` with both parts empty.",
        calls = {"new Items(newer, wanted): also asks for the keys in wanted, a List<String>"},
        rules = {@Rule(value = "A node asks for the keys that it lacks", mutant = "WantsOnlyKnown"),
                @Rule(value = "It asks for those that are newer in the digest", mutant = "WantsByNumber"),
                @Rule(value = "The wanted items are sent back", mutant = "NeverSendsBack"),
                @Rule(value = "Items is never sent with both parts empty", mutant = "Acknowledges")})
public final class AntiEntropyExercise implements Exercise {

    @Override public Description view() {
        var cards = new Description.Cards(Template.of("{items." + AntiEntropyStages.KEY + ".value}"), null, null, null);
        return new Description(null, null, cards, Description.NONE.messages(), Description.NONE.places(), Description.NONE.focus(),
                List.of());
    }

    @Override public Shown picture(Trace failing, List<Description.Mark> marks) {
        // The rows explain a wrong read of the stages' key, if any node has held a value. An answer that throws has no marks.
        String key = AntiEntropyStages.KEY;
        boolean isRead = failing.events().stream().anyMatch(Exchanges.naming(key).and(e -> e.type().equals("Read")));
        boolean isHeld = failing.changes().values().stream().map(fields -> fields.getOrDefault("items", ""))
                .anyMatch(items -> items.contains(key) && items.contains("value=\""));
        if (marks.isEmpty() || !isRead || !isHeld) return null;
        String version = " v{items." + key + ".number} by {items." + key + ".by}";
        String item = "{items." + key + ".value}" + version + " | deleted" + version;
        return StateTimeline.of(failing, List.of()).states(item).message("Items", item)
                .message("Write", "write {value} | delete").message("Read", "read")
                .title("Each node's value of “" + key + "”").subtitle("v3 by n1 means version number 3, written by n1")
                .violation(marks.getLast().event(), marks.getLast().label());
    }

    @Override public Search<?, ?> search() {
        return Search.of(GossipSearch::new).onlyIf(GossipSearch::isFullyTraced).steps(GossipSearch.STEPS)
                .checking("newest", GossipSearch::newest).checking("deleted", GossipSearch::deleted).checking("agree", GossipSearch::agree);
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Answer a digest with what is newer on your side, including keys that the digest does not name",
                    mutant = "KnownOnly"),
            @Rule(value = "Ask in wanted for the keys that are newer on the other side", mutant = "NeverAsks"),
            @Rule(value = "Also ask for an item that is newer only by its writer", mutant = "WantsByNumber"),
            @Rule(value = "Versions are ordered as Version.compareTo says, even with more than ten nodes", mutant = "WritersAsText"),
            @Rule(value = "Do not take an item that is older only by its writer", mutant = "TakesByNumber"),
            @Rule(value = "Send the items that the other node wants", mutant = "NeverSendsBack"),
            @Rule(value = "An answer is complete, however many keys there are", mutant = "WantsAThousand"),
            @Rule(value = "A request is answered each time that it comes", mutant = "SendsOnce"),
            @Rule(value = "Send a death certificate like any other item", mutant = "HidesDeaths"),
            @Rule(value = "Keep a received death certificate, even for a key that you do not have", mutant = "DropsUnknownDeaths"),
            @Rule(value = "Keep an item only if it is newer than what you have when it arrives", mutant = "TakesAll")},
            hints = {
                "Follow one exchange: Digest, Items, and Items back. Which message is missing, incomplete or wrongly applied?",
                "An exchange repairs both sides. Version.compareTo decides what is newer, and any item, even a deletion, is newer than "
                        + "none.",
                "In call(), send a peer all your versions. In compare(…), send what is newer here, and list what is newer there in "
                        + "wanted. In take(…), keep exactly the items that are newer than yours, even the deletion of a key that you "
                        + "lack, and send back the wanted ones."})
    @DisplayName("When two nodes have talked, both have the newest item of every key")
    void bothWays(Trials<Node<?>> trials) {
        trials.andOnce(trial -> {
            Drill.compares(trial);
            Endurance.manyKeys(trial);
        }).each(trial -> {
            var met = Encounter.of(trial);
            if (!met.happened()) {
                throw broken(met.calledItself() ? "node-calls-itself" : "node-calls-no-other-node",
                        met.calledItself() ? "Your node calls itself." : "Your node calls no other node.",
                        "In 2.9 s it did not send its only peer a Digest.").expected("a Digest every second", "none").in(met.trace())
                        .overdue(0, Duration.ofMillis(2_900).toNanos(), "n0 sent n1 no Digest");
            }
            trial.saw(met.wasCalled() ? "a call to your node" : "a call from your node");
            String who = met.wasCalled() ? "n1 sent your node its digest" : "Your node sent n1 its digest, and n1 answered with Items";
            Predicate<Event> request = received(0, met.wasCalled() ? "Digest" : "Items");
            if (!met.owed().isEmpty()) {
                var wrong = broken("other-node-still-lacks-something", "The other node still lacks something.",
                        who + ". 0.4 s later n1 has not been sent what it lacked of "
                        + met.owed() + ".")
                        .expected("items of " + met.owed(), "none").in(met.trace());
                throw endingAt(wrong, request, "n1 needed n0's items of " + met.owed() + ", and did not get them.");
            }
            if (!met.missed().isEmpty()) {
                var wrong = broken("node-still-lacks-something", "Your node still lacks something.",
                        who + ". 0.4 s later your node does not have the newest of "
                        + met.missed() + ".")
                        .expected("the newest of " + met.missed(), "something older, or nothing").in(met.trace());
                wrong = showing(showing(wrong, request, 1, "n0 needed n1's items of " + met.missed() + "."), received(0, "Items"), 1, "");
                throw endingAt(wrong, received(0, "Read").and(naming(met.missed().getFirst())),
                        "The exchange was over, and n0 lacked the newest item of this key.");
            }
            if (!met.undone().isEmpty()) {
                var wrong = broken("old-item-replaced-newer-one", "An old item has replaced a newer one.",
                        "While n1's Items were on their way, a client wrote " + met.undone()
                        + " at your node. The Items hold something older, and your node replaced the newer item with it.")
                        .expected("the newest of " + met.undone(), "what n1 sent").in(met.trace());
                throw endingAt(wrong, received(0, "Items"), "These items of " + met.undone() + " were older than n0's own.");
            }
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A new value is newer than the one that the node has, whoever wrote that", mutant = "OwnNumbers"),
            @Rule(value = "Every write gets a new version, even if the node has that value already", mutant = "SkipsSameValue"),
            @Rule(value = "Deleting a key that the node does not have leaves a death certificate", mutant = "DeletesOnlyKnown"),
            @Rule(value = "No clock decides which value is newer", mutant = "ByTheClock"),
            @Rule(value = "A value that is written after a deletion is newer than the death certificate", mutant = "ForgetsDeath")},
            hints = {
                "Compare the version of the last write with the one that it replaced. Is it newer, and did it spread?",
                "Every write must get a newer version than the item that the node holds, from any writer. Clocks cannot guarantee "
                        + "this.",
                "In write(…), always store an Item with the old number plus one (or 1) and your id(), even for null or an unchanged "
                        + "value. In take(…), keep the newer item, even if it is a deletion."})
    @DisplayName("The last value written is read everywhere, if all nodes knew the one before")
    void newest(Trials<Node<?>> trials) {
        trials.andOnce(Drill::writes).each(trial -> {
            var town = Town.of(trial);
            for (Story story : town.stories()) {
                if (story.fate() == Fate.DELETED || story.fate() == Fate.TWICE_AT_ONCE) continue;
                if (story.fate() == Fate.AGAIN) trial.saw("a value that is replaced");
                if (story.fate() == Fate.REVIVED) trial.saw("a value after a deletion");
                int node = town.differs(story.key(), story.last());
                if (node >= 0) throw wrong("old-value-won", "An old value has won.", town, story, node);
            }
        });
    }

    private static Violation wrong(String id, String headline, Town town, Story story, int node) {
        Event write = town.written(story);
        var wrong = broken(id, headline, "At " + Times.text(write.time()) + " a client " + (story.last() == null ? "deleted " + story.key()
                : "set " + story.key() + " to " + story.last()) + " at " + write.node() + ". At "
                + Times.text(Town.END.toNanos()) + " n" + node + " says " + town.said(node, story.key()) + ".")
                .expected(story.last(), town.said(node, story.key())).in(town.trace(), write);
        return Exchanges.ofKey(wrong, story.key(), node, "This read should have returned " + story.last() + ".");
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A deleted key keeps an item: a death certificate with the value null", mutant = "Removes"),
            @Rule(value = "A death certificate is kept for good", mutant = "BuriesDeaths")},
            hints = {
                "What does the node hold for this key after the deletion, and what does it tell its peers?",
                "A removed key looks like one that the node has never heard of, so peers bring it back. A deletion must spread like a "
                        + "write.",
                "Store a deletion as an Item with the value null and the next number. In take(…), keep a received one even if its "
                        + "key is new to you. Keep both forever, and include them in digests and in Items."})
    @DisplayName("What was deleted stays deleted")
    void deleted(Trials<Node<?>> trials) {
        trials.ifNever("did your node store a value").andOnce(Endurance::keepsDeaths).each(trial -> {
            var town = Town.of(trial);
            if (town.hasShownValue()) trial.acted();
            for (Story story : town.stories()) {
                if (story.fate() != Fate.DELETED) continue;
                trial.saw("a deletion");
                int node = town.differs(story.key(), null);
                if (node >= 0) throw wrong("what-deleted-back", "What was deleted is back.", town, story, node);
            }
        });
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "If two items have the same number, the writer decides, on every node alike", mutant = "NoTieBreak")},
            hints = {
                "Compare the items that the nodes hold for this key: their numbers and their writers.",
                "Concurrent writes can get the same number. All nodes must exchange them, and break the tie in the same way.",
                "Write items under your own id(). Compare whole versions: with compareTo in compare(…), and with isNewerThan in take(…)."})
    @DisplayName("If two values are written at the same time, all nodes keep the same one")
    void agree(Trials<Node<?>> trials) {
        trials.each(trial -> {
            var town = Town.of(trial);
            for (Story story : town.stories()) {
                if (story.fate() != Fate.TWICE_AT_ONCE) continue;
                trial.saw("two writes at once");
                Object first = town.read(0, story.key());
                int node = town.differs(story.key(), first);
                if (first != null && node < 0) continue;
                Event write = town.written(story);
                var wrong = broken("copies-differ-forever", "The copies differ forever.",
                        "At " + Times.text(write.time()) + " two clients wrote " + story.key()
                        + " at two nodes. Half a minute later n0 "
                        + "says " + town.said(0, story.key()) + (node < 0 ? "." : ", and n" + node + " says "
                                + town.said(node, story.key()) + "."))
                        .expected("the same value everywhere", town.said(0, story.key()) + " and "
                                + town.said(Math.max(node, 0), story.key())).in(town.trace(), write);
                throw Exchanges.ofKey(wrong, story.key(), Math.max(node, 0), "The read at n0 gave " + town.said(0, story.key()) + ".");
            }
        });
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 1, rules = {
            @Rule(value = "A node calls with a digest, not with its items", mutant = "SendsAll"),
            @Rule(value = "A node that has nothing to send and nothing to ask for does not answer a digest", mutant = "AlwaysAnswers"),
            @Rule(value = "The answer to a digest holds only items that are newer", mutant = "SendsTheRest")},
            hints = {
                "Compare the Items that your node sent with the message before. What did the receiver really lack?",
                "Nodes that agree exchange only digests. An equal version is neither sent nor wanted.",
                "Call with a Digest. Send only items that are strictly newer, missing there or wanted. Send no Items when both parts "
                        + "would be empty."})
    @DisplayName("Nodes send only items that the other one lacks, and only digests when all have the same")
    void frugal(Trials<Node<?>> trials) {
        trials.ifNever("did one of your nodes call another").each(trial -> {
            var met = Encounter.of(trial);
            if (!met.surplus().isEmpty()) {
                var wrong = broken("items-sent-no-node-needs", "Items are sent that no node needs.",
                        "Your node knew which versions n1 has, and sent it items of "
                        + met.surplus() + ", which n1 has in the same version or a later one.")
                        .expected("only newer items", "items of " + met.surplus()).in(met.trace());
                throw endingAt(wrong, sent(0, "Items").and(naming(met.surplus().getFirst())),
                        "n1 already had " + met.surplus() + " in the same version or a later one.");
            }
            var town = Town.of(trial);
            if (town.trace().events().stream().anyMatch(e -> e.type().equals("Digest"))) trial.acted();
            Event sent = town.needless();
            if (sent == null) return;
            throw broken("items-sent-no-node-needs", "Items are sent that no node needs.",
                    "The last write was at " + Times.text(town.lastWrite().toNanos()) + ". At "
                    + Times.text(sent.time()) + " " + sent.node() + " still sends " + sent.to() + " Items.").expected("no Items",
                            "Items")
                    .in(town.trace(), sent)
                    .because(sent, "No client had written anything since " + Times.text(town.lastWrite()) + ".");
        });
    }

    @Order(6)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "Each node calls a random node, not the one that all the others call", mutant = "SameOrder"),
            @Rule(value = "Any other node may be the one that is called", mutant = "NeverTheLast"),
            @Rule(value = "This holds for any number of nodes", mutant = "FirstPeers"),
            @Rule(value = "The node is chosen at random, not in turn", mutant = "RoundRobin"),
            @Rule(value = "A node calls one other node per round", mutant = "CallsAll"),
            @Rule(value = "A node calls a different node from round to round", mutant = "Neighbour")},
            hints = {
                "Follow one node for a few rounds. Whom does it call, and does the news cross in those calls?",
                "News spreads in about log N rounds if each node exchanges it, both ways, with one random peer per round.",
                "In call(), send one Digest to anyPeer(), drawn again each time. Answer a digest with both your newer items and the keys "
                        + "that you want."})
    @DisplayName("Forty nodes have the news after 12 rounds, and none of them calls all the others or is called by all")
    void mixes(Trials<Node<?>> trials) {
        trials.andOnce(trial -> {
            Drill.callsEach(trial);
            Endurance.manyPeers(trial);
        }).each(trial -> {
            var crowd = Crowd.of(trial);
            var criers = crowd.criers();
            if (!criers.isEmpty()) {
                Event call = criers.get(criers.firstKey());
                throw broken("one-node-calls-all-others", "One node calls all the others.",
                        "At " + Times.text(call.time()) + " " + call.node()
                        + " has called more than half of " + Crowd.NODES + " nodes within a second. If all do so, twice the nodes send "
                        + "four times the messages.")
                        .expected("a call a second", "more than " + Crowd.NODES / 2).in(crowd.trace(), call)
                        .because(call, call.node() + " had now called more than half of the nodes within a second.");
            }
            var rushes = crowd.rushes();
            if (rushes.size() > Crowd.ROUNDS / 2) {
                Event call = rushes.get(rushes.lastKey());
                var wrong = broken("all-nodes-call-same-one", "All nodes call the same one.",
                        "In " + rushes.size() + " of " + Crowd.ROUNDS + " seconds more than half of "
                        + Crowd.NODES + " nodes call the same one; at " + Times.text(call.time()) + " that is " + call.to() + ".")
                        .expected("calls that spread", "a rush").in(crowd.trace(), call);
                throw showing(wrong, e -> call.to().equals(e.to()) && e.kind() == call.kind() && e.time() == call.time(), 4, "")
                        .because(call, "More than half of the nodes called " + call.to() + " in this round.");
            }
            trials.note("Last run: " + crowd.know() + " nodes had the news. Most nodes called the same one in " + rushes.size()
                    + " of " + Crowd.ROUNDS + " rounds; the limit is " + Crowd.ROUNDS / 2 + ".");
            if (crowd.know() >= Crowd.NODES) return;
            if (crowd.isEndless()) throw Town.cutShort(crowd.trace());
            var wrong = broken("news-spreads-too-slowly", "The news spreads too slowly.",
                    "A client told n0 something. " + Crowd.ROUNDS + " rounds later "
                    + crowd.know() + " of " + Crowd.NODES + " nodes have it.").expected(Crowd.NODES, crowd.know()).in(crowd.trace());
            throw showing(showing(wrong, received(0, "Write"), 1, "This is the news."), sent(0, "Digest"), 4, "")
                    .overdue(0, crowd.trace().end(), "the news reached only " + crowd.know() + " of " + Crowd.NODES + " nodes");
        });
    }
}
