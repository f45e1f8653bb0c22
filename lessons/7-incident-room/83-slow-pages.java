// %% [markdown] tags=["edition:4"]
// # 83 · Pages time out
//
// A minute ago, your website was fine. Now most pages time out, and you are on call. Can you bring it back?
//
// | | |
// |---|---|
// | **Time** | @reading · shift and repair 30–60 min |
// | **Needs** | [80](80-missing-orders.ipynb): how the console works · [26](../2-filesystems/26-replication-and-failover.ipynb): replicas |
// | **Goals** | trace this symptom to its cause, stop it without doing more harm, and prevent it |
// | **Assumptions** | unknown: finding out what can fail is your job |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.incident.Incidents.*;
import distsys.algo.oncall.*;

lesson("83-slow-pages")

// %% [markdown] tags=["helper"]
// ## 1 · How it works
//
// The website keeps its users' posts on three database servers. Two are in an eastern data centre, beside the web server, and the third is
// in the west. One of them is the *primary*: it answers all queries, and ships its log to the other two, the *replicas*. Unlike in lesson
// 26, it acknowledges, or *commits*, a write without waiting for them. If it falls silent, a *manager* promotes a replica.

// %% tags=["helper"]
incident("83-slow-pages").architecture()

// %% [markdown]
// ## 2 · You are on call
//
// Type your name into the pager<!-- in a notebook --> that the next cell shows,<!-- on the page: , --> and take the call. As in
// [lesson 80](80-missing-orders.ipynb), look, then mitigate, and only then diagnose.

// %%
var room = incident("83-slow-pages", "");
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
class Repair implements WebsiteSoftware {
    public String record() {
        // BEGIN SOLUTION
        return "Reference | replay east-2; rebuild east-2; wait; promote east-2 "
                + "| network, link, distance";
    }

    @Override public String successor(List<Replica> reachable) {
        Replica first = reachable.getFirst();
        if (!first.region().equals("east") || first.isInMaintenance()) return "";
        for (Replica one : reachable) {
            if (one.writes() > first.writes()) return "";   // it would lose writes
        }
        return first.name();
    }

    @Override public int copies() {
        return 1;     // an acknowledged write outlives its primary
        // END SOLUTION
    }
}

// %%
grade("83-slow-pages", Repair.class)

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
// ## The next problem
//
// You have seen what replacing a silent server can cost. Back on the main route,
// [the wrap-up of file systems and MapReduce](../2-filesystems/29u-wrap-up.ipynb) compares three ways to do it.
//
// ## Words
//
// | word | meaning |
// |---|---|
// | request trace | a record of the steps that one request took through the nodes, and how long each lasted |

// %% tags=["check"]
{
    var trial = replay("83-slow-pages", "Check | wait |");
    assert trial.text().contains("It is 1:15.") : "an action takes 15 s";
    assert trial.source().text().endsWith("submitted your diagnosis.") : "the source opens after the diagnosis";
}
