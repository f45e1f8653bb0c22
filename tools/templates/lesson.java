// %% [markdown] tags=["edition:3"]
// # @NUMBER@ · @TITLE@
//
// Why this matters to someone who builds systems, in two sentences. Then one surprise.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 20–40 min · the paper 30 min |
// | **Needs** | [00 · start here](../0-start-here/00-start-here.ipynb): how a cell runs, what a node and a seed are |
// | **Goals** | say in one sentence what breaks without what this lesson builds; … |
// | **Assumptions** | network: delays messages, loses none · processes: none crashes · timing: asynchronous |

// %% tags=["setup"]
import static distsys.Lab.*;

lesson("@NAME@")

// %% [markdown]
// ## 1 · How it works
//
// The purpose, the roles, each node's state and the messages. Then one normal run in numbered steps, why the guarantee holds, and what our
// model leaves out. The protocol is a class on the page, with one marked line for each rule.

// %%
class Chatter extends Node<Object> {
    record Tick() {}
    record Hello(int count) {}

    int count;

    @Override protected void start() { after(ms(100), new Tick()); }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Hello(int theirs)) {
            count = Math.max(count, theirs);           // RULE 1: catch up
            return;
        }
        if (id().index() == 0) count++;
        broadcast(new Hello(count));
        after(ms(100), new Tick());
    }
}

// %%
cluster(3, Chatter::new).run(ms(150)).view().diagram()

// %% [markdown]
// ## 2 · Predict
//
// One question, before anything shows its answer. The guess is locked; the next cell measures.

// %%
var question = "How many messages do three chatting nodes send in 950 ms?";
predict(question, "", "18", "54", "108")

// %%
reveal(question, "" + cluster(3, Chatter::new).run(ms(950)).sent())

// %% [markdown]
// ## 3 · Run it
//
// An experiment is parameters, a run and one call to draw it. Afterward, say how to read the picture, what it means and what to try.

// %%
Run<Chatter> chat() {
    return cluster(3, Chatter::new).seed(7).loss(0.2).run(ms(950));
}
chat().view()

// %% tags=["check"]
assert chat().node(1).count > 0;

// %% [markdown]
// ## 4 · Break a rule
//
// Invite the reader to delete the line marked `RULE 1`, and fold away what happens.

// %% tags=["check"] without="RULE 1"
assert chat().node(1).count == 0;

// %% [markdown]
// ## 5 · Your turn
//
// The command `new-exercise @NUMBER@-name` puts a graded exercise here, and its check where it belongs.

// %% [markdown]
// ## What to remember
//
// 1. The answer to the lesson's question.

// %% [markdown]
// ## The reading
//
// *Author, title, year, pages.* **In our words.** What it says, in a paragraph.

// %% [markdown] tags=["written:@NUMBER@-reading"]
// **Read and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and three points yours should cover. Fill in yours first.</summary>
//
// **Claim.** … **Assumption.** … **Evidence.** … **What would break it.** …
//
// **Score yourself**, one point for each of these:
//
// 1. …
// 2. …
// 3. …
// </details>

// %% [markdown]
// ## The next problem
//
// What this lesson leaves open.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Questions
//
// 1. A question that only understanding answers.
//
// <details><summary>Short answers</summary>
//
// 1. …
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
//
// ### Further
//
// - An open task that uses the cells above.
