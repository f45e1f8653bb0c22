// %% [markdown] tags=["edition:4"]
// # 81 · Half of all requests fail
//
// An alert wakes you: database requests are failing. Restore the service, explain the outage, and prevent the next one.
//
// | | |
// |---|---|
// | **Time** | @reading · shift and repair 30–60 min |
// | **Needs** | [80](80-missing-orders.ipynb): how the console works · [19b](../1-the-problem/19b-overload.ipynb): capacity |
// | **Goals** | trace this symptom to its cause, stop it without doing more harm, and prevent it |
// | **Assumptions** | unknown: finding out what can fail is your job |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.incident.Incidents.*;
import distsys.algo.oncall.*;

lesson("81-failing-requests")

// %% [markdown] tags=["helper"]
// ## 1 · How it works
//
// The database is split into two independent halves, which its operators call *cells*. In each, storage servers hold the data, and a
// *metadata service* knows which server holds what.
//
// A server that loses touch with this service might act on outdated information. So it may answer users only with the service's permission,
// which expires unless the server renews it. This permission is called a *lease*.

// %% tags=["helper"]
incident("81-failing-requests").architecture()

// %% [markdown]
// ## 2 · You are on call
//
// Type your name into the pager<!-- in a notebook --> that the next cell shows,<!-- on the page: , --> and take the call. First look, then
// mitigate, and only then diagnose. [Lesson 80](80-missing-orders.ipynb) explains the console.

// %%
var room = incident("81-failing-requests", "");
room.dashboard()

// %% [markdown]
// <!-- in a notebook -->
//
// If the buttons don't work where you are, use [the calls](../../docs/incidents.md).
//
// **Repair.**<!-- on the page: ### Your turn: repair the code -->
// Submit your diagnosis first, then press the repair button in the verdict. It gives you a class with the code that was running. Edit its
// methods until they meet the goal in the comment at the top.
//
// The check runs your code through several outages, with no operator to help, and accepts any repair that meets the goal.

// %%
class Repair implements CellSoftware {
    public String record() {
        // BEGIN SOLUTION
        return "Reference | pause cell-1; add-capacity meta-1; resume cell-1 | "
                + "network, timeout, retries";
    }

    @Override public int next(List<Renewal> waiting) {
        return waiting.size() - 1;     // the newest request can still be on time
        // END SOLUTION
    }
}

// %%
grade("81-failing-requests", Repair.class)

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
// The route continues with [the unit's wrap-up](../1-the-problem/19u-wrap-up.ipynb), which puts its remedies side by side.
//
// ## Words
//
// | word | meaning |
// |---|---|
// | alert | a message from a monitoring system that calls an engineer to a problem |

// %% tags=["check"]
{
    var trial = replay("81-failing-requests", "Check | wait |");
    assert trial.text().contains("It is 1:15.") : "an action takes 15 s";
    assert trial.source().text().endsWith("submitted your diagnosis.") : "the source opens after the diagnosis";
}
