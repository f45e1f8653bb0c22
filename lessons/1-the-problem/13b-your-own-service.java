// %% [markdown]
// # 13b · Find the bug in your own service
//
// **Can my payment service charge a customer twice?**
//
// The service takes a lock, checks that the order is unpaid, and only then charges the card. It has passed its tests and its code review.
// In this lesson we write it down in a dozen lines, and let a program try every way in which it can run. We end with a bug report, a
// repair, and a page on which to do the same for a service of your own.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 15–30 min |
// | **Needs** | [00](../0-start-here/00-start-here.ipynb): model checking; [13](13-rpc-and-threads.ipynb): retries and idempotency keys |
// | **Goals** | model a service as handlers and parts; state what must hold; read, share and repair a failing run; say what a pass leaves out |
// | **Assumptions** | Your code can crash or pause, and its calls can time out. The database and the other services that it calls never fail. |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.repairs.*;
import distsys.service.*;

lesson("13b-your-own-service")

// %% [markdown]
// ## 1 · Write the design down
//
// A typical service keeps nothing in its own memory. Several copies of it run side by side, often called *pods*, and each serves a request
// by calling other systems. We call those systems **parts**, and the code that serves a request its **handler**.
//
// Ours has three parts: the cache Redis, a database with a table of orders, and the payment gateway Stripe. The library has a small model
// of each.

// %%
var redis = new Cache("redis");
var db = new Database("db");
Rows<String> orders = db.table("orders");
var stripe = new Api("stripe");

void pay(String order) {
    if (!redis.setNxEx("lock", 1)) throw new Retry("locked");
    try {
        if (orders.get(order).equals("paid")) return;
        stripe.post("charge", order);
        orders.set(order, "paid");
    } finally {
        redis.del("lock");
    }
}

// %% [markdown]
// The first line of `pay` takes a lock. Redis's command `SET … NX EX` sets a key only if it does not exist (`NX`), so only one pod can
// succeed. The key also expires after a while (`EX`), or a pod that crashed would keep the lock forever. A pod that finds the lock taken
// throws `Retry`, which tells its client to try again.
//
// Now we say what happens, and what must hold. Ann clicks *Pay* twice, and her two requests reach different pods. Her browser repeats each
// request until it succeeds. However that goes, she must be charged at most once. Such a statement is a **claim**. In the code, `given`
// sets up the data, each `request` is one of Ann's clicks, and `always` states the claim.

// %%
Design payment(Runnable handler) {
    return new Design().given(() -> orders.insert("o1", "new"))
        .request("pod A", handler).request("pod B", handler)
        .always("charged at most once", () -> stripe.count("charge") <= 1);
}
var first = payment(() -> pay("o1"));
first.faults(0).check()

// %% [markdown]
// The checker has tried every order in which the two pods can make their calls, and the lock works. But `faults(0)` told it that nothing
// ever goes wrong, which is also what most tests assume.
//
// ## 2 · Break it by hand
//
// In production, three kinds of **fault** can strike between any two lines:
//
// - **A crash.** The pod is killed, perhaps by a deployment. No `finally` runs, and the client retries.
// - **A timeout.** A call throws `Timeout`. As in lesson 13, its request may be lost, or its reply, or the request may still arrive later.
// - **A pause.** The pod stalls, perhaps to collect garbage, for so long that its lock expires. It does not notice.
//
// Once the handler that set a key has finished or crashed, that key can expire at any moment. This is no fault, just time passing.

// %%
var question = "Crashes, timeouts and pauses: how many of these three kinds of "
        + "fault can charge Ann twice, each by itself?";
predict(question, "", "0", "1", "2", "3")

// %% [markdown]
// Try it yourself, with crashes and pauses. Pod A has taken the lock and read the order. The upper cards show each pod's calls so far, and
// the lower ones the data in each part. Can you get a second charge?

// %%
first.faults(1).withoutTimeouts().play().after("pod A: next call", "pod A: next call")
    .title("Can you charge Ann twice?")
    .subtitle("Choose each step. As a fault, you can crash a pod, or let the lock "
            + "expire while its holder is still at work.")

// %% [markdown]
// ## 3 · Let the checker break it
//
// `check()` presses those buttons in every possible order. It returns a run with as few faults as possible, and among those the shortest.
// Here we allow only pauses.

// %%
var paused = first.withoutCrashes().withoutTimeouts().check();
paused

// %% [markdown]
// This is a **sequence diagram**. Time runs downwards, and each arrow is a call or its reply. Pod A has charged the card, but has not yet
// recorded that. Its lock expires, so pod B gets in, reads `new`, and charges again.
//
// A colleague may object that no pod ever pauses for as long as the lock lasts, say thirty seconds. The checker has no clock, so it cannot
// settle that; it only says that this run needs a long pause. But we can grant the point, and rule out pauses, and crashes too.

// %%
var timedOut = first.withoutCrashes().withoutPauses().check();
timedOut

// %% jupyter={"source_hidden": true}
// The answer: whether each kind of fault is enough by itself
reveal(question, "" + Stream.of(paused, timedOut,
        first.withoutTimeouts().withoutPauses().check()).filter(Verdict::fails).count())

// %% [markdown]
// A crash just after the charge has the same effect, so all three kinds of fault will do.
//
// <!-- end of reveal -->
//
// Here one lost reply is enough, and pod B plays no part. So a better lock would not help. The real trouble is that the charge and the record of
// it are two steps, at two different parts. Whatever comes between them, the next attempt reads `new`.
//
// ### The bug report
//
// A failing run makes a good bug report, because a colleague can check each arrow against the real code. `mermaid()` gives it in
// Mermaid, a text format for diagrams: paste that into a code block marked `mermaid`, and GitHub or GitLab draws it. If you have installed
// the course, `save("bug.png")` also writes the picture.

// %%
System.out.print(timedOut.mermaid());

// %% [markdown]
// ## 4 · Repair it
//
// Only Stripe can know whether it has charged the card, so Stripe must filter the duplicates. It does that for any request with an
// idempotency key. The key must be the same in every attempt, on every pod, so we use the order's id. Then we no longer need the lock.
//
// While we are here, let's add a feature: a paid order gets a row in the table `parcels`, for the warehouse. The two writes go into a
// **transaction**, so the database applies both when it *commits*, or neither.

// %%
Rows<String> parcels = db.table("parcels");

void payWithKey(String order) {
    if (orders.get(order).equals("paid")) return;
    stripe.post("charge", order, order);               // the last argument is the key
    db.transaction(() -> {
        orders.set(order, "paid");
        parcels.append(order);
    });
}
payment(() -> payWithKey("o1")).check()

// %% [markdown]
// The claim holds. But so it would for a handler that did nothing at all! A claim with `always` only forbids something. To demand
// something, use `atRest`, which is checked whenever all requests have finished.

// %%
Design shipping(Runnable handler) {
    return payment(handler).atRest("charged, with one parcel",
            () -> stripe.count("charge") == 1 && parcels.all().size() == 1);
}
var twoParcels = shipping(() -> payWithKey("o1")).check();
twoParcels

// %% [markdown]
// Ann pays once and gets two parcels, without any fault. Both pods read `new` before either committed. This is lesson 00's lost update
// in another form, often called **check-then-act**: what the handler checked is no longer true when it acts. A transaction does not prevent
// it, since with most databases' default settings a plain read locks nothing.
//
// The check and the act must be one step. A **conditional update** does that, like SQL's `UPDATE … WHERE state = 'new'`. The database
// locks the row until the transaction ends, so the second pod waits, and then finds that the condition is false.

// %%
void payOnce(String order) {
    stripe.post("charge", order, order);
    db.transaction(() -> {
        if (orders.update(order, state -> state.equals("new"), _ -> "paid")) {
            parcels.append(order);
        }
    });
}
var repaired = shipping(() -> payOnce("o1")).check();
repaired

// %% [markdown]
// Read a pass as carefully as a failure. It covers these two requests, these claims and up to two faults. It also relies on our model of
// each part: the real Stripe [may forget a key after 24 hours](https://docs.stripe.com/api/idempotent_requests), and ours never does. And
// it is about the design, so the real code must make the same calls. To keep checking it, call `orThrow()` on the verdict in a JUnit test.

// %% tags=["check"]
{
    assert first.faults(0).check().holds();
    assert paused.text().contains("1 fault") && paused.text().contains("pod A stalls") && paused.steps().getLast().handler().equals("pod B") : paused;
    assert timedOut.text().contains("1 fault") && timedOut.steps().stream().noneMatch(step -> step.handler().equals("pod B")) : timedOut;
    assert timedOut.steps().stream().anyMatch(step -> step.kind() == distsys.service.Step.Kind.LOST_REPLY) : timedOut;
    assert first.withoutTimeouts().withoutPauses().faults(1).check().fails() : "a crash";
    assert payment(() -> payWithKey("o1")).check().holds() && payment(() -> {}).check().holds() && shipping(() -> {}).check().fails();
    assert twoParcels.text().contains("0 faults") && twoParcels.text().contains("parcels 2 = o1") : twoParcels;
    assert repaired.holds() : repaired;
    var byHand = first.faults(1).withoutTimeouts().play().after("pod A: next call", "pod A: next call", "lock expires",
            "pod B: next call", "pod B: next call", "pod B: next call", "pod A: next call").states();
    assert byHand.caption(byHand.start()).text().startsWith("✗") : byHand.caption(byHand.start());
}

// %% [markdown]
// ## 5 · Your turn: three designs to repair
//
// A ticket shop has three handlers, each with at least one bug. Copy each into your class, run the check to see how it fails, and repair
// it. Two copies of a handler run at the same time, with up to two faults. The argument `shop` has all the parts:
//
// | on `shop` | calls |
// |---|---|
// | the APIs `stripe` and `mail` | `post(what, body)`, and `post(what, body, key)` with an idempotency key |
// | the tables `seats`, `wallets` and `receipts` | `get(key)`, or `null` if there is no row; `getForUpdate(key)`, which also locks an existing row until the transaction ends; `put(key, row)`; `insert(key, row)`, which returns `false` if the key is taken |
// | itself | `transaction(() -> …)`, `receive()`, `ack(job)`, `uuid()` |
//
// **Stage 1: the lost invoice.** A *worker* runs this in an endless loop. It takes a job from a queue, whose body is an order's id. The
// queue hides the job for a while, and then hands it out again, unless a worker has acknowledged it with `ack`. Each order must get exactly
// one invoice, and each job must be acknowledged in the end.
//
// ```java
// var job = shop.receive();
// shop.ack(job);
// shop.mail.post("invoice", job.body());
// ```

// %%
class MyRepairs implements Repairs {
    @Override public void invoice(Shop shop) {
        // BEGIN SOLUTION
        var job = shop.receive();
        // The job may come again, so its invoice needs a key that stays the same.
        shop.mail.post("invoice", job.body(), job.body());
        // Only now: a job that is acknowledged never comes back.
        shop.ack(job);
        // END SOLUTION
    }

    @Override public void book(Shop shop, String seat, String customer) {
        // BEGIN SOLUTION
        // One step, so only one customer can succeed.
        shop.seats.insert(seat, customer);
        // Not the result of insert: an earlier attempt may have taken the seat.
        if (shop.seats.get(seat).equals(customer)) shop.mail.post("ticket", customer, seat);
        // END SOLUTION
    }

    @Override public void topUp(Shop shop, String purchase, String customer) {
        // BEGIN SOLUTION
        // The purchase's id is the same in every retry; a new uuid is not.
        shop.stripe.post("charge", 20, purchase);
        // The receipt filters duplicates, so it must commit together with the credit.
        shop.transaction(() -> {
            if (!shop.receipts.insert(purchase, "paid")) return;
            // Without the lock, two purchases could read the same balance.
            shop.wallets.put(customer, shop.wallets.getForUpdate(customer) + 20);
        });
        // END SOLUTION
    }
}

// %%
grade("13b-repairs", MyRepairs.class)

// %% [markdown]
// ### Stage 2: the last seat
//
// Two customers want the same seat, and each retries until the request succeeds. If the seat is free, one of them must get it, keep it,
// and get exactly one ticket. No one else gets a ticket.
//
// ```java
// if (shop.seats.get(seat) != null) return;
// shop.seats.put(seat, customer);
// shop.mail.post("ticket", customer);
// ```

// %%
grade("13b-repairs", MyRepairs.class)

// %% [markdown]
// ### Stage 3: the top-up
//
// A customer makes two purchases of 20 euros' credit. Each has an id, `purchase`, which its retries repeat. Each must be charged once, and
// then added to the wallet once. The wallet already holds some money. The table `receipts` is empty, and yours to use.
//
// ```java
// shop.stripe.post("charge", 20, shop.uuid());
// shop.wallets.put(customer, shop.wallets.get(customer) + 20);
// ```

// %%
grade("13b-repairs", MyRepairs.class)

// %% [markdown]
// ## 6 · Your own design
//
// Think of a handler at work that changes two things. Write down only its calls and the decisions between them, with one order or one user.
// Besides our three parts, there is a job queue and a log like Kafka's, a list of messages that stay there after they are read;
// [the manual](../../docs/own-service.md) lists all their calls.
//
// The checker runs a handler many times from its first line, and feeds it recorded replies. So keep all data in parts or in local
// variables, and use `Design.uuid()` for a new id. To wait for a lock, throw `Retry` instead of looping.
//
// [The scratch pad](13c-scratch-pad.ipynb) is a notebook for this, with all five parts and a small design to start from.

// %% [markdown]
// ## What to remember
//
// 1. **Any handler can stop after any call, and start again from its first line.** Each effect needs a key that stays the same.
// 2. **A check and its act must be one step,** at the part that holds the data. A lock that can expire is no substitute.
// 3. **Claim what must happen too,** not only what must not. A pass covers only the claims, requests and faults that you gave it.
//
// Test yourself:
//
// 1. A handler makes a new random idempotency key for a payment each time that it runs. Which retries does that key make safe?
// 2. A handler reads a row in a transaction, and updates it if it is unpaid. Why can two such handlers both update it?
// 3. A model checker finds no run in which a customer is charged twice. Which useless handler would pass that check too?
//
// <details><summary>Answers</summary>
//
// 1. Only those within one run of the handler. If the whole request is repeated, the key is new, and the payment is made again.
// 2. A plain read takes no lock, so both can read "unpaid" before either writes. A conditional update, or a read that locks, prevents it.
// 3. One that never charges anyone. A second claim must demand that the charge is made.
// </details>
//
// ## The next problem
//
// Redis took the lock away from a pod that was only slow, because it could not tell that from a crash. Could any system tell? That is the
// question of [lesson 14](14-failure-modes.ipynb).

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Words
//
// | word | meaning |
// |---|---|
// | check-then-act | a race in which code tests a condition, and acts on it after another process has made it false |
// | conditional update | a write that takes effect only if a condition on the stored value holds, tested in the same step |
// | sequence diagram | a picture of a run with a vertical line for each participant, and an arrow for each call or reply |
