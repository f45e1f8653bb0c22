// %% [markdown] tags=["edition:5"]
// # 25 · A log that many read
//
// A shop writes every order to Kafka, a system that stores messages for other services to read. The shop's shipping service reads the
// orders and sends the parcels. One day a customer gets two parcels, and another gets none.
// **When is a message lost, and when is it processed twice?**
//
// We follow an order backwards: first from Kafka to the service that reads it, and then from the shop into Kafka.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.KafkaFigures.*;
import static distsys.figures.PartitionButtons.*;
import distsys.algo.log.*;
import distsys.run.Fault;
import distsys.service.Api;
import distsys.service.Design;
import distsys.service.Topic;
import distsys.wild.*;

lesson("25-kafka")

// %% jupyter={"source_hidden": true}
// Drawing: one log, and two services that read it
oneLogTwoReaders()

// %% [markdown]
// | | |
// |---|---|
// | **Time** | @reading · exercise 25–50 min · the assigned reading 45 min |
// | **Needs** | lesson 13: retries and idempotency keys; lesson 13b: the design checker; lesson 14: heartbeats and replicas |
// | **Goals** | explain partitions, offsets and consumer groups; decide when to commit an offset; choose `acks` and `min.insync.replicas`; write a consumer that shares a log with others |
// | **Assumptions** | network: responses can be lost · processes: consumers crash or pause; one broker crashes, and loses its disk · timing: a node that is silent for too long is presumed to have crashed |
//
// ## 1 · A log instead of a queue
//
// A queue is like a pile of letters: taking one removes it. A **log** is like a book that is still being written: reading removes nothing,
// and each reader keeps a bookmark.
//
// **Producers**, such as the shop, send messages to a Kafka server, a **broker**, which appends them to a log. A message's position in the
// log is its **offset**. **Consumers** read in order, so one number says how far each has got: shipping, at offset 3, has read everything
// before 3. A consumer *polls*: whenever it is ready, it asks for a batch of messages from its offset. After a bug fix, it can go back
// to yesterday's offset and read the messages again.
//
// The broker does not wait for readers before it deletes. It deletes by age, after a **retention period** of seven days by default. That is
// the first way to lose a message: a consumer that falls further behind never sees it.
//
// ### Partitions and consumer groups
//
// One log is limited by one machine. So a **topic**, a named stream of messages such as "orders", is divided into several logs, its
// **partitions**, which are spread over the brokers. (They have nothing to do with a network partition.) The producer picks the partition
// by hashing a **message key**, such as the customer's ID. Each partition is read in the order in which it was written, but there is **no
// order across partitions**. Messages that must stay in order therefore need the same key.
//
// One consumer may be too slow as well. Consumers that share a job form a **consumer group**, and each partition belongs to one member of
// the group at a time. So a group can keep at most as many consumers busy as there are partitions.

// %% jupyter={"source_hidden": true}
// Drawing: the architecture
twoGroupsReadOneTopic()

// %% [markdown]
// If a consumer crashes, its successor must know where to continue. So a consumer **commits** its offset: it saves it with the group's
// **coordinator**, which is one of the brokers. For each partition, the group goes through these steps:
//
// 1. The partition is assigned to a consumer, which starts at the group's committed offset. A new group has none, and by default skips
//    to the end of the log (`auto.offset.reset`); ours starts at 0.
// 2. The consumer polls, processes the messages, and commits the offset that follows them. Then it polls again.
// 3. All the while, it sends heartbeats to the coordinator. When a consumer falls silent, or a new one joins, partitions are reassigned.
//    This is a **rebalance**, and it leads back to step 1.
//
// ## 2 · Commit before or after the work?
//
// Processing and committing are two steps, and a crash can fall between them. Which should come first? We ask the design checker of
// [lesson 13b](../1-the-problem/13b-your-own-service.ipynb), whose `Topic` is one partition with its coordinator. It holds one order, and
// the group has two consumers. We leave out timeouts at first, so that only the consumers fail.

// %%
record Order(int id, String item) {                // the shop numbers its orders
    @Override public String toString() { return "#" + id + " " + item; }
}
var orders = new Topic<Order>("kafka");
var warehouse = new Api("warehouse");

Design shipping(Consumer<Topic.Entry<Order>> handle) {
    return new Design().given(() -> orders.append(new Order(17, "tea")))
            .worker("c1", () -> orders.poll().forEach(handle))
            .worker("c2", () -> orders.poll().forEach(handle))
            .atRest("the order is shipped", () -> warehouse.count("parcel") >= 1)
            .always("no second parcel", () -> warehouse.count("parcel") <= 1);
}

// %%
var commitFirst = shipping(order -> {
    orders.commit(order.offset() + 1);             // the next offset to read
    warehouse.post("parcel", order.value());
});
commitFirst.withoutTimeouts().check()

// %% [markdown]
// c1 commits, and crashes before it calls the warehouse. The order is still in the log, but the committed offset says that it is done, so
// no member of the group will read it again. **Commit, then process** gives *at most once*. Let's swap the two lines, and even promise that
// no consumer crashes.

// %%
var shipFirst = shipping(order -> {
    warehouse.post("parcel", order.value());
    orders.commit(order.offset() + 1);
});
shipFirst.withoutTimeouts().withoutCrashes().check()

// %% [markdown]
// Two parcels, without any crash. c1 is merely slow, so the coordinator gives its partition to c2, which starts at the committed offset. By
// default that takes
// [45 s without a heartbeat, or five minutes without a poll](https://kafka.apache.org/44/configuration/consumer-configs/). Kafka refuses
// a late commit from the former owner, but it cannot stop a call to the warehouse. *Try it:* replace `withoutCrashes()` with
// `withoutPauses()`, and a crash just before the commit has the same effect.
//
// **Process, then commit** gives *at least once*. An offset is committed only when everything before it is done, so a successor cannot skip
// a message. But it repeats whatever was processed after the last commit, which may be a whole batch.
//
// Neither order gives both guarantees. So commit last, and make the repetition harmless with an idempotency key, as in lesson 13. The key
// is the order's ID, so another customer's tea is still shipped. This time we allow every kind of fault.

// %%
var withKey = shipping(order -> {
    warehouse.post("parcel", order.value(), "order-" + order.value().id());
    orders.commit(order.offset() + 1);
});
withKey.check()

// %% [markdown]
// If the work is a write to your own database, you can instead store the offset together with the result, in one transaction that also
// checks the previous offset. Kafka's own "exactly once" does something similar for results that go to another Kafka topic. It does not
// cover a warehouse.
//
// What if your code never commits? By default, the Java client
// [commits for you](https://kafka.apache.org/44/configuration/consumer-configs/) during a later poll, about
// every five seconds. That gives *at least once*, provided that you finish each batch before you poll again. If you hand the batch to other
// threads and keep polling, you may be committing first.

// %% tags=["check"]
{
    var skipped = commitFirst.withoutTimeouts().check();
    assert skipped.fails() && skipped.headline().contains("the order is shipped") : skipped.text();
    var slow = shipFirst.withoutTimeouts().withoutCrashes().check();
    assert slow.fails() && slow.headline().contains("no second parcel") && slow.text().contains("long pause") : slow.text();
    var crashed = shipFirst.withoutTimeouts().withoutPauses().check();
    assert crashed.fails() && crashed.headline().contains("no second parcel") : crashed.text();
    withKey.check().orThrow();
    for (boolean commitsFirst : List.of(true, false)) {
        Runnable consume = () -> orders.poll().forEach(order -> {
            if (commitsFirst) orders.commit(order.offset() + 1);
            warehouse.post("parcel", order.value());
            if (!commitsFirst) orders.commit(order.offset() + 1);
        });
        var group = new Design().given(() -> orders.append(new Order(17, "tea"))).worker("c1", consume).worker("c2", consume);
        assert group.always("at most once", () -> warehouse.count("parcel") <= 1).check().holds() == commitsFirst;
        assert group.atRest("at least once", () -> warehouse.count("parcel") >= 1).check().holds() != commitsFirst;
    }
    assert withKey.request("shop", () -> orders.append(new Order(17, "tea"))).faults(1).check().holds() : "an ID survives a second send";
    var another = withKey.request("shop", () -> orders.append(new Order(18, "tea"))).faults(0).check();
    assert another.fails() && another.headline().contains("no second parcel") : "another customer's tea gets its own parcel";
    assert shipping(order -> {
        warehouse.post("parcel", order.value(), "offset-" + order.offset());
        orders.commit(order.offset() + 1);
    }).request("shop", () -> orders.append(new Order(17, "tea"))).faults(1).check().fails() : "an offset does not";
}

// %% [markdown]
// ## 3 · When a broker crashes
//
// The checker's `Topic` never loses data, but a real broker can die and take its disk with it. So Kafka
// [keeps replicas](https://kafka.apache.org/44/design/design/#replication) of each partition, typically on three brokers.
//
// 1. One replica is the **leader**, and producers write only to it. The others, its **followers**, keep fetching what they lack.
// 2. The leader and the followers that keep up with it are the **in-sync replicas**. A follower drops out if it has not caught up for 30 s,
//    and rejoins when it has. So a follower can be in sync and still lack the newest messages.
// 3. The **high watermark** is the offset up to which every in-sync replica has the log. Consumers can read only the messages below it.
// 4. If the leader crashes, Kafka's *controller*, a separate service that watches the brokers, makes another in-sync replica the leader.
//    The followers discard whatever the new leader lacks.
//
// When should the leader *acknowledge* a message, and so tell the producer that it is stored? The producer chooses, with the setting
// `acks`. With **`acks=1`**, the leader responds as soon as it has appended the message. With **`acks=all`**, it waits until the high
// watermark has passed the message. Here is all of that as a class. Section 4 explains `minInSync`.

// %%
class KafkaPartition implements Replicas {
    Map<String, List<String>> logs = new TreeMap<>();          // of the live brokers
    Set<String> inSync = new TreeSet<>(List.of("b1", "b2", "b3"));
    List<String> waiting = new ArrayList<>(), acked = new ArrayList<>();
    String leader = "b1";
    boolean acksAll;
    int minInSync, highWatermark;

    KafkaPartition(boolean acksAll, int minInSync) {
        this.acksAll = acksAll;
        this.minInSync = minInSync;
        for (String broker : inSync) logs.put(broker, new ArrayList<>());
    }
    public boolean produce(String message) {
        if (acksAll && inSync.size() < minInSync) return false;    // RULE 2: refuse
        logs.get(leader).add(message);
        (acksAll ? waiting : acked).add(message);
        advance();
        return true;
    }
    public void fetch(String follower) {
        logs.put(follower, new ArrayList<>(logs.get(leader)));
        inSync.add(follower);
        advance();
    }
    public void dropOut(String follower) { inSync.remove(follower); advance(); }

    void advance() {
        if (inSync.size() < minInSync) return;                     // RULE 2: wait
        highWatermark = inSync.stream().mapToInt(b -> logs.get(b).size())
                .min().orElse(0);
        for (String message : logs.get(leader).subList(0, highWatermark))
            if (waiting.remove(message)) acked.add(message);
    }
    public void crashLeader() {
        logs.remove(leader);
        inSync.remove(leader);
        waiting.clear();                                   // these get no response
        var candidates = new TreeSet<>(logs.keySet());
        candidates.retainAll(inSync);                      // RULE 1: only if in sync
        leader = candidates.pollFirst();
        if (leader == null) return;
        for (var log : logs.values()) log.retainAll(logs.get(leader));
        advance();
    }
    public View view() {                                   // for the picture
        return new View(logs, inSync, leader, highWatermark, waiting, acked);
    }
}

// %% [markdown]
// The picture runs this class. The producer has sent tea and then jam, and the leader has crashed before any follower fetched jam.

// %%
compareAcks(KafkaPartition::new)

// %% [markdown]
// Press **switch acks**. No live broker has jam with either setting. The difference is what the producer was told: with `acks=all` it got
// no acknowledgement, so it will send jam again. Now start over, and try these:
//
// - With `acks=1`, produce jam, let only b3 fetch it, and crash the leader. Two brokers had jam. Does it survive?
// - With `acks=all`, produce jam, and let the followers fetch one at a time. When can the consumer read it?
// - With `acks=all`, produce jam, let only b2 fetch it, and crash the leader. What does the producer know?
//
// In the first case, b2 takes over and b3 discards jam. In the second, the consumer must wait for both followers. That is the purpose of
// the high watermark: **every replica that could become leader has all the messages below it** (`RULE 1` in the code). So a change of
// leader takes back nothing that a consumer has read, or that `acks=all` has acknowledged. The price is waiting for the slowest in-sync
// follower.
//
// The third case is lesson 13's lost response. Jam has survived, but the producer cannot know that, so it sends jam again, and the log
// could hold it **twice**. Kafka's *idempotent producer* numbers its messages, so that the leader can drop such a copy. Both it and
// `acks=all` are [the Java client's defaults](https://kafka.apache.org/44/generated/producer_config.html). But the numbers cover only the
// client's own retries. If the shop restarts and sends the order again, that is a new message with a new offset. This is why our
// idempotency key was the order's ID, and not its offset.
//
// ## 4 · How many replicas is "all"?

// %%
var fewest = "Three replicas, acks=all, and default settings otherwise. A message "
        + "has just been acknowledged. How many brokers are certain to have it?";
predict(fewest, "", "1", "2", "3")

// %% [markdown]
// Here the producer uses `acks=all` throughout. Both followers were overloaded and stopped fetching, and then it sent jam.

// %%
compareMinInSync(KafkaPartition::new)

// %% [markdown]
// Crash the leader, and then press **switch the minimum**. The next cell repeats the picture's opening, with Kafka's default.

// %%
var alone = new KafkaPartition(true, 1);           // acks=all; min.insync.replicas
alone.dropOut("b3");
alone.dropOut("b2");
boolean isAccepted = alone.produce("jam");
reveal(fewest, isAccepted ? "" + alone.view().copies("jam") : "none: jam is refused")

// %% [markdown]
// "All" means all *in-sync* replicas, and that set can shrink to the leader alone. The topic's setting
// [**`min.insync.replicas`**](https://kafka.apache.org/44/generated/topic_config.html), which is 1 by default, says how many are needed
// (`RULE 2`). With fewer replicas in sync, the leader refuses `acks=all` writes, and the high watermark stops.
//
// The usual choice is **three replicas, `acks=all` and `min.insync.replicas=2`**. Every acknowledged message is then on at least two
// brokers, so it survives the loss of either. And writes continue while one broker is down, which they would not with a minimum of 3. With
// two down, Kafka refuses writes rather than risk them.
//
// If no in-sync replica is left, our partition stops. The setting `unclean.leader.election.enable`, which is off by default, waives
// `RULE 1` in that case: a replica that is out of sync takes over, and whatever it lacks is lost, acknowledged or not.
//
// Our model leaves out brokers that return, and recent Kafka's *eligible leader replicas*: a follower that dropped out when the high
// watermark stopped still has everything below it, so it can safely lead. Also, an acknowledgement does not mean that a broker has synced
// the message to its disk. Kafka relies on the replicas not all losing power together.

// %% tags=["check"]
{
    var pictures = List.of(compareAcks(KafkaPartition::new).states(), compareMinInSync(KafkaPartition::new).states());
    BiFunction<Integer, String, String> press = (which, buttons) -> {
        var states = pictures.get(which);
        int state = states.start();
        for (String button : buttons.isEmpty() ? new String[0] : buttons.split(", "))
            state = states.controls(state).stream().filter(c -> c.name().equals(button)).findFirst().get().targets().getFirst();
        return states.caption(state).text() + " " + states.description(state);
    };
    String all = "switch acks, start over, produce, ";
    for (var row : List.of(List.of("", "acks=1, jam is acknowledged, but lost"),
            List.of("switch acks", "acks=all, jam was never acknowledged"),
            List.of("start over, produce, b3 fetches, leader crashes", "Its follower discards what b2 lacks. No live broker has jam"),
            List.of(all + "b2 fetches", "consumer: 0: tea."), List.of(all + "b2 fetches, b3 fetches", "consumer: 0: tea, 1: jam."),
            List.of(all + "b2 fetches, leader crashes", "a copy has survived")))
        assert press.apply(0, row.get(0)).contains(row.get(1)) : press.apply(0, row.get(0));
    for (var row : List.of(List.of("", "jam is acknowledged, and on 1 broker"), List.of("leader crashes", "but lost"),
            List.of("leader crashes, switch the minimum", "jam is refused"),
            List.of("switch the minimum, start over, leader crashes, produce, followers fetch", "acknowledged, and on 2 brokers")))
        assert press.apply(1, row.get(0)).contains(row.get(1)) : press.apply(1, row.get(0));

    // Every history of five events, and then a crash
    BiPredicate<Boolean, Integer> canLose = (acksAll, minInSync) -> IntStream.range(0, 3125).anyMatch(history -> {
        var tried = new KafkaPartition(acksAll, minInSync);
        for (int step = 0, rest = history; step < 5; step++, rest /= 5) {
            if (rest % 5 == 0) tried.produce("m" + step);
            else if (rest % 5 < 3) tried.fetch("b" + (rest % 5 + 1));
            else tried.dropOut("b" + (rest % 5 - 1));
        }
        var readable = List.copyOf(tried.logs.get("b1").subList(0, tried.highWatermark));
        tried.crashLeader();
        assert tried.leader == null || tried.logs.get(tried.leader).containsAll(readable) : history;
        return !tried.view().lost().isEmpty();
    });
    assert !canLose.test(true, 2) && canLose.test(true, 1) && canLose.test(false, 2);
    var strict = new KafkaPartition(true, 3);
    strict.dropOut("b3");
    assert !strict.produce("tea") && alone.view().copies("jam") == 1;
}

// %% tags=["check"] without="RULE 1"
{
    var unclean = new KafkaPartition(true, 2);
    unclean.dropOut("b2");
    unclean.produce("tea");
    unclean.fetch("b3");
    unclean.crashLeader();
    assert unclean.view().lost().equals(List.of("tea")) : unclean.view();
}

// %% tags=["check"] without="RULE 2"
{
    var floorless = new KafkaPartition(true, 2);
    floorless.dropOut("b2");
    floorless.dropOut("b3");
    floorless.produce("tea");
    floorless.crashLeader();
    assert floorless.view().lost().equals(List.of("tea")) : floorless.view();
}

// %% [markdown]
// ## 5 · Your turn: a consumer in a group
//
// Write a consumer. The broker assigns partitions to it; other consumers may come and go at any time. The library calls these methods:
//
// - `assigned(partition, offset)`: the partition is yours, and every message before the offset has been processed.
// - `polled(partition, batch)`: here are some of the messages that you asked for, in order.
// - `done(partition, message, left)`: a message that you passed to `process` has been processed, and `left` messages of its batch are still
//   to come.
// - `revoked(partition)`: the partition is being reassigned to another consumer, which waits until you release it.
//
// You can call these methods:
//
// - `poll(partition, offset)` asks for the messages from this offset onwards. The response arrives when messages are available, which may
//   be much later.
// - `process(partition, batch)` processes the messages, one after the other.
// - `commit(partition, offset)` records that everything before the offset is done. `message.next()` is the offset at which the next message begins.
// - `release(partition)` gives the partition back.
//
// No message may be skipped, whichever consumer crashes. Before you poll again or release a partition, commit everything you have finished.
// When you are asked to give up a partition, finish the messages that you have passed to `process`, do not poll again, and release the
// partition. Keep the other partitions.

// %%
class MyConsumer extends LogConsumer {
    final Set<Integer> working = new TreeSet<>();                           // partitions of which it has a batch
    final Set<Integer> leaving = new TreeSet<>();                           // partitions to release after that

    @Override protected void assigned(int partition, long offset) {
        // BEGIN SOLUTION
        poll(partition, offset);
        // END SOLUTION
    }

    @Override protected void polled(int partition, List<Entry> batch) {
        // BEGIN SOLUTION
        working.add(partition);
        process(partition, batch);
        // END SOLUTION
    }

    @Override protected void done(int partition, Entry message, int left) {
        // BEGIN SOLUTION
        if (left > 0) return;
        working.remove(partition);
        commit(partition, message.next());                                  // after the work: a crash before this line repeats it
        if (leaving.remove(partition)) release(partition);
        else poll(partition, message.next());
        // END SOLUTION
    }

    @Override protected void revoked(int partition) {
        // BEGIN SOLUTION
        if (working.contains(partition)) leaving.add(partition);            // done(…) releases it
        else release(partition);                                            // the answer to the poll may never come
        // END SOLUTION
    }
}

// %%
grade("25-consumer", MyConsumer.class)

// %% [markdown]
// ## What to remember
//
// 1. **A message is lost** if it is acknowledged while too few brokers have it, if its offset is committed before the work is done, or if
//    it expires unread. Use `acks=all` with `min.insync.replicas=2`, commit last, and watch how far your consumers lag.
// 2. **A message is processed twice** if a consumer crashes or stalls before it commits, or if your application sends it again. No setting
//    prevents that, so give each message an ID and make the work idempotent.
//
// Test yourself:
//
// 1. A Kafka consumer commits after each message. What can still be processed twice?
// 2. A Kafka partition has three replicas, all in sync, and `min.insync.replicas=2`. How many of them does `acks=all` wait for?
// 3. Why does Kafka hide the messages above the high watermark from consumers?
// 4. A customer sends "pay" and then "cancel", and the two messages go to different Kafka partitions. What can happen?
//
// <details><summary>Answers</summary>
//
// 1. A message that it had processed, but not yet committed, when it crashed or lost the partition.
// 2. All three. The minimum only says how far the set of in-sync replicas may shrink before writes are refused.
// 3. The next leader may lack them, so a consumer could act on a message that then disappears from the log.
// 4. "Cancel" may be processed before "pay". Give both the same key.
// </details>
//
// ## The next problem
//
// The shop must also save each order in its own database. If it crashes between that write and the one to Kafka, the two disagree, and no
// setting of Kafka helps. Can two systems be made to change together, or not at all? That is the subject of
// [lesson 41](../4-consensus/41-commit-protocols.ipynb).

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Kafka in 2011
//
// LinkedIn built Kafka to deliver clicks and other events by the billion, where throughput mattered more than any single message. So the
// first Kafka had no replicas, and its producer did not wait for acknowledgements. If a broker's disk died, its unread messages were lost
// for good. Offsets and the owners of partitions were kept in ZooKeeper, a small replicated store (lesson 49), which Kafka no longer uses.
//
// An offset was then the position of the message's first byte in the log, so the broker needed no index of messages. The exercise's log
// works the same way, which is why it has `message.next()`:

// %%
var partition = new Log();                     // the library's, as in the exercise
partition.append(200, "Ann opens a page");     // its length in bytes, and its text
partition.append(350, "Bob searches for Ann");
partition.append(120, "Ann closes it");
partition.read(200, 1_000)                     // from this offset, at most 1,000 bytes

// %% [markdown]
// Today's Kafka numbers messages 0, 1, 2, …, and keeps a small index that maps some offsets to bytes. Since version 4 it also has *share
// groups*, which acknowledge each message as a queue does, and can use more consumers than there are partitions.
//
// ### Why Kafka is fast
//
// In the paper, Kafka outran two established brokers, ActiveMQ and RabbitMQ. Part of that lead came from not waiting for acknowledgements.
// The rest came from leaving work out:
//
// - **It only appends.** A hard disk needs about 10 ms to move its head, but then transfers about 100 MB/s. Writing messages of 200 bytes
//   to scattered places gives 100 a second; appending them gives 500,000.
// - **It has no cache of its own.** The operating system keeps recently used parts of files in memory, its *page cache*. Most consumers are
//   only a little behind the producer, so the disk is not read at all.
// - **It sends files as they are stored.** The system call `sendfile` passes them from the page cache to the network, without copying them
//   through the broker's memory. This is called *zero-copy*.
// - **It keeps no record per message.** A consumer commits one offset for thousands of messages.
// - **It batches.** Every request has a fixed cost, whatever it carries.
//
// Suppose that a request takes 18 µs of the producer's processor time, and each message in it adds 2 µs. With one message each, that is
// 50,000 a second.

// %%
var batches = "50 messages in each request instead of 1. "
        + "By what factor does throughput rise?";
predict(batches, "", "about 2", "about 8", "about 25", "about 50")

// %% [markdown]
// #### What a batch saves, and what it costs
//
// <!-- reveal -->

// %%
double perSecond(int batch) { return batch * 1e6 / (18 + 2 * batch); }
for (int batch : List.of(1, 10, 50))
    System.out.printf("batches of %2d: %,7.0f messages/s%n", batch, perSecond(batch));

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from a simulated producer
reveal(batches, closestOption(published(50) / published(1)))

// %% [markdown]
// Batching spreads the fixed cost, but the 2 µs per message remain, so no batch gets beyond 500,000 a second. The price is latency: if
// 1,000 messages arrive per second, the first in a batch of fifty waits 49 ms for the last.
//
// We chose our two costs to fit the paper, which measured 50,000 messages a second without batching, and 400,000 with batches of fifty. The
// real limit may have been elsewhere: that producer almost filled its 1 Gbit/s link.

// %% tags=["check"]
{
    assert partition.read(550, 1_000).equals(partition.read(550, 1_000)) : "reading removes nothing";
    assert partition.read(200, 1_000).stream().map(Entry::offset).toList().equals(List.of(200L, 550L)) : partition.read(200, 1_000);
    double gain = published(50) / published(1);
    assert gain > 8 && gain < 9 && Math.abs(published(1) / 50_000 - 1) < 0.01 && perSecond(1) == 50_000 : gain;
    assert Math.abs(published(10) / perSecond(10) - 1) < 0.01 && perSecond(10) > perSecond(50) / 2 : published(10);
}

// %% [markdown]
// ### Running the real Kafka
//
// The next cell starts three brokers and a controller on your machine, each in its own process. That takes at least 10 s, or about a minute
// on a busy machine. The first run also downloads Kafka (27 MB). If Kafka is not available, the cells say so.

// %% tags=["live"] sample="25-start"
var kafka = Kafka.of(3);
var real = Wild.start(kafka);
System.out.println(kafka.create("jobs"));
System.out.println(kafka.write("jobs", "Ann opens a page"));
kafka.state("jobs")

// %% [markdown]
// Now we kill the leader, and write again. Look for the moment at which the controller declares the broker dead (after 3 s of silence in
// our set-up; Kafka's default is 9 s), and for the line about the topic `jobs` that follows.

// %% tags=["live"] sample="25-new-leader"
String first = kafka.leader("jobs");
real.kill(first).run(seconds(6));
System.out.println(kafka.write("jobs", "Bob searches for Ann"));
real

// %% [markdown]
// We use `acks=all` and `min.insync.replicas=2`. We kill the new leader as well, and let the producer keep trying for 8 s.

// %% tags=["live"] sample="25-too-few-replicas"
real.kill(kafka.leader("jobs")).run(seconds(6));
System.out.println(kafka.state("jobs"));
System.out.println(kafka.write("jobs", "Ann closes it"))

// %% [markdown]
// One broker is still running, but it refuses the write, as in section 4. Next we restart the first broker. It copies what it has missed,
// and is in sync again:

// %% tags=["live"] sample="25-restart"
real.restart(first).run(seconds(8));
System.out.println(kafka.write("jobs", "Ann finally closes it"));
System.out.println(kafka.read("jobs"));
System.out.println(kafka.state("jobs"));
real.stop();

// %% [markdown]
// ### The reading
//
// Jay Kreps, Neha Narkhede and Jun Rao,
// [*Kafka: a Distributed Messaging System for Log Processing*](http://notes.stephenholiday.com/Kafka.pdf), NetDB 2011, seven pages. It is
// about "high volumes of log data with low latency". When you compare its benchmarks, note that RabbitMQ's consumer was configured to
// [do without acknowledgements](https://www.rabbitmq.com/docs/confirms#acknowledgement-modes), so acknowledging cannot be what slowed it.

// %% [markdown] tags=["written:25-reading"]
// **Read the paper and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and three points yours should cover. Fill in yours first.</summary>
//
// **Claim.** For the events that servers log all the time, a log on disk, in which each reader keeps its own position, is faster and
// simpler than a queue that keeps track of every message. **Assumption.** Losing or repeating a few messages does little harm, and
// consumers read them within days. **Evidence.** A benchmark of one producer, one consumer and one broker against two queue systems; and
// Kafka's use at LinkedIn, where it handled close to a billion messages a day. **What would break it.** A broker that loses its disk,
// because there is only one copy of each message; and applications in which every single message counts, because the producer does not wait
// to hear whether its messages have arrived.
//
// **Score yourself**, one point for each of these:
//
// 1. Readers keep an offset, so the broker need not remember who has read what.
// 2. Messages may be processed twice after a crash, and may be lost if a broker fails.
// 3. Much of the speed comes from batches, or from sending without waiting for a response.
// </details>

// %% [markdown]
// ### More questions
//
// 1. Why does a slow consumer do no harm to a broker like Kafka's?
// 2. Each request costs 18 µs, and each message adds 2 µs. At what batch size is the fixed cost of a request equal to the cost of the
//    messages in it?
// 3. A bug in your consumer has corrupted all its results for ten days. The retention period is seven days. What can you repair?
// 4. A topic has 4 partitions. One group has 6 consumers, and another has 2. How many of the 8 are idle?
//
// <details><summary>Short answers</summary>
//
// 1. The messages are on disk anyway, and the broker never waits for a consumer. But reading old messages does take disk time.
// 2. At a batch size of 9.
// 3. The last seven days: fix the bug, rewind to the oldest offset, and read again. The earlier messages have been deleted.
// 4. Two, both in the first group. Each consumer of the second group reads two partitions.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | broker | a server that keeps messages for the consumers that will read them |
// | log partition | one of the logs into which the messages of a topic are divided; not a partition of the network |
// | consumer group | consumers that share the partitions of a log: each partition belongs to one of them at a time |
// | in-sync replicas | the leader of a Kafka partition and the followers that keep up with it |
// | high watermark | the offset up to which every in-sync replica has a partition's log; consumers can read only the messages below it |
// | at least once | no request or message is left out, but after a retry or a crash some are processed again |
// | at most once | no request or message is processed twice, but after a loss or a crash some are left out |
//
// ### Further
//
// - `cluster(1, () -> new Broker(4)).with(1, () -> new Producer(10, 200, 4)).with(2, MyConsumer::new).fifo().fault(new Fault.Join(ms(30), 3)).run(ms(300)).spaceTime().withArguments()` shows how your consumer hands over a partition. Find the message that lets the other consumer begin.
// - In section 2, replace the warehouse with a table of a `Database`, and store the offset in the same transaction as the result. Does the
//   checker accept it if the transaction does not check the previous offset?
// - Slack's job queue once became [too full to be emptied](https://slack.engineering/scaling-slacks-job-queue/), because taking a job out
//   needed free memory. Read why putting Kafka in front of it helped.
// - Challenge 5 in lesson 07 asks you to build such logs, and tests them under load.
