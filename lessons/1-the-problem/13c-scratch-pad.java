// %% [markdown]
// # 13c · A scratch pad for your design
//
// **What can go wrong in my own service?**
//
// This notebook is yours to overwrite. It starts with a small design that has a bug, so that you can change one thing at a time.
//
// | | |
// |---|---|
// | **Time** | @reading |
// | **Needs** | [13b](13b-your-own-service.ipynb): parts, handlers and claims |
// | **Goals** | check a design from your own work |
// | **Assumptions** | Your code can crash or pause, and its calls can time out. The parts never fail. |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.service.*;

lesson("13c-scratch-pad")

// %% [markdown]
// ## 1 · The parts
//
// Name them as your team does, and delete those that you don't need. [The manual](../../docs/own-service.md) lists their calls.

// %%
var cache = new Cache("cache");
var db = new Database("db");
Rows<String> users = db.table("users");
var jobs = new JobQueue<String>("jobs");
var events = new Topic<String>("events");
var mail = new Api("mail");

// %% [markdown]
// ## 2 · The handlers
//
// Keep only the calls, and the decisions between them. One user or one order is usually enough.

// %%
void rename(String user) {
    users.set(user, "new name");
    cache.del(user);
}
void view(String user) {
    if (cache.get(user) == null) cache.setEx(user, users.get(user));
}

// %% [markdown]
// ## 3 · What must hold
//
// Add a `request` for each thing that can happen at the same time, and a `worker` for each loop in the background.

// %%
var verdict = new Design().given(() -> users.insert("ann", "old name"))
    .request("writer", () -> rename("ann"))
    .request("reader", () -> view("ann"))
    .atRest("the cache is not stale", () -> !"old name".equals(cache.get("ann")))
    .check();
verdict

// %% [markdown]
// ## 4 · The report
//
// Paste this into an issue or a pull request. A failing run is a diagram, so put it into a code block marked `mermaid`.

// %%
System.out.print(verdict.fails() ? verdict.mermaid() : verdict.text());

// %% tags=["check"]
assert verdict.fails() && verdict.text().contains("0 faults") : verdict;

// %% [markdown]
// ## 5 · How it works
//
// The checker runs each handler many times, so a handler may change only parts and its own local variables. If the search takes too long,
// start with `faults(1)`. If a run seems impossible in your system, find the step that cannot happen, and write down why.

// %% [markdown]
// ### Words
//
// | word | meaning |
// |---|---|
// | sequence diagram | a picture of a run with a vertical line for each participant, and an arrow for each call or reply |
