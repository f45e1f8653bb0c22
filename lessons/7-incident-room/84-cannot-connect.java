// %% [markdown] tags=["edition:3"]
// # 84 · Clients cannot connect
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

lesson("84-cannot-connect")

// %% [markdown] tags=["helper"]
// ## 1 · How it works
//
// Clients find a database by looking up its *DNS record*, which gives them the addresses of its load balancers. Balancers come and go, so a
// *planner* regularly lists the healthy ones in a numbered *plan*. Three independent *enactors* keep the record pointing at the newest
// plan, and clean up old ones.

// %% tags=["helper"]
incident("84-cannot-connect").architecture()

// %% [markdown]
// ## 2 · You are on call
//
// Type your name into the pager<!-- in a notebook --> that the next cell shows,<!-- on the page: , --> and take the call. Look first, then
// restore the service, and only then submit your diagnosis. [Lesson 80](80-missing-orders.ipynb) explains the console.

// %%
var room = incident("84-cannot-connect", "");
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
class Repair implements EndpointSoftware {
    public String record() {
        // BEGIN SOLUTION
        return "Reference | revoke enactor-2; repoint | gc, order, missing";
    }

    @Override public boolean accepts(Update update, int active, List<Integer> stored) {
        return update.plan() > active;     // a late update cannot turn the record back
    }

    @Override public boolean deletes(int plan, int oldestToKeep, int active) {
        return plan < oldestToKeep && plan < active;     // the active plan stays
        // END SOLUTION
    }
}

// %%
grade("84-cannot-connect", Repair.class)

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
// | load balancer | a server that gives each request to one of several identical machines |

// %% tags=["check"]
{
    var trial = replay("84-cannot-connect", "Check | wait |");
    assert trial.text().contains("It is 1:15.") : "an action takes 15 s";
    assert trial.source().text().endsWith("submitted your diagnosis.") : "the source opens after the diagnosis";
}
