// %% [markdown] tags=["edition:3"]
// # 82 · The app will not load
//
// An alert has fired, and you are on call. Restore the service, explain the outage, and make sure that it cannot happen again.
//
// | | |
// |---|---|
// | **Time** | @reading · shift and repair 30–60 min |
// | **Needs** | lesson 80: how the console works |
// | **Goals** | trace this symptom to its cause, stop it without doing more harm, and prevent it |
// | **Assumptions** | unknown: finding out what can fail is your job |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.incident.Incidents.*;
import distsys.algo.oncall.*;

lesson("82-app-will-not-load")

// %% [markdown] tags=["helper"]
// ## 1 · How it works
//
// When someone opens a chat app, it asks a web server who is in each of their channels; we call this request a *start-up*. The lists are
// stored in a database that is split into three *shards*, and three *caches* keep copies in memory, so that most start-ups never reach the
// database. A manager watches the caches' hosts, and moves a cache to a spare host if its current host fails.

// %% tags=["helper"]
incident("82-app-will-not-load").architecture()

// %% [markdown]
// ## 2 · You are on call
//
// Type your name into the pager<!-- in a notebook --> that the next cell shows,<!-- on the page: , --> and take the call. Look first, then
// restore the service, and only then submit your diagnosis. [Lesson 80](80-missing-orders.ipynb) explains the console.

// %%
var room = incident("82-app-will-not-load", "");
room.dashboard()

// %% [markdown]
// <!-- in a notebook -->
//
// If the buttons don't work where you are, use [the calls](../../docs/incidents.md).
//
// **Repair.**<!-- on the page: ### Your turn: repair the code -->
// Submit your diagnosis first. The repair button in the verdict then gives you a class with the record of your shift and the code that was
// running. Edit its methods until they meet the goal in the comment at the top.
//
// The check runs your code through several outages, with no operator to help. Any repair that meets the goal is accepted.

// %%
class Repair implements ChatSoftware {
    public String record() {
        // BEGIN SOLUTION
        return "Reference | pause rollout; throttle 15; wait; throttle 30; wait;"
                + " throttle 60; throttle 100 | rollout, shard, misses";
    }

    @Override public boolean mayQuery(int pending) {
        return pending < 2;     // a few queries finish in time, and refill the caches
        // END SOLUTION
    }
}

// %%
grade("82-app-will-not-load", Repair.class)

// %% [markdown]
// ## 3 · Debriefing
//
// The verdict comes with a debriefing: what happened, what each action cost, and the real report behind the incident. After your
// diagnosis, <!-- in a notebook -->the first cell below repeats it, and the second shows<!-- on the page: a cell appears here. Run it to
// see --> what no operator can see: the nodes and their messages.

// %%
room.debrief()

// %%
room.view()

// %% [markdown]
// Your shift is saved as you go. To play again, take the call under another name.
//
// ## Words
//
// | word | meaning |
// |---|---|
// | throttle | a limit on how many requests are let in; the rest are refused |

// %% tags=["check"]
{
    var trial = replay("82-app-will-not-load", "Check | wait |");
    assert trial.text().contains("It is 1:15.") : "an action takes 15 s";
    assert trial.source().text().endsWith("submitted your diagnosis.") : "the source opens after the diagnosis";
}
