// %% [markdown] tags=["edition:4"]
// # 80 · Orders are missing
//
// An alert has fired: customers cannot find orders that the shop has confirmed. You are *on call*, so you must fix that, using only charts
// and logs. Beware: the obvious action often makes things worse. This incident is based on a public report.
//
// | | |
// |---|---|
// | **Time** | @reading · shift and repair 15–30 min |
// | **Needs** | [13](../1-the-problem/13-rpc-and-threads.ipynb): what a crash does to a disk |
// | **Goals** | read a dashboard, act on it, and tell a trigger from a weakness |
// | **Assumptions** | unknown: finding out what can fail is your job |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.incident.Incidents.*;
import distsys.algo.oncall.*;

lesson("80-missing-orders")

// %% [markdown] tags=["helper"]
// ## 1 · How it works
//
// The shop adds each order to the end of a list, its *message log*, which is kept on three replicas. A new order goes to one of them, the
// *leader*, which passes it on to the other two, its *followers*. Once two of the three have acknowledged the order, the shop confirms it.
// A later lookup asks just one replica, which normally lags by a moment at most. Servers stand in *racks*, cabinets with a shared power
// supply.
//
// On your shift, you will **look**, then **mitigate** until 95% of requests succeed, and only then **diagnose**. The section “You are on
// call” explains how.

// %% tags=["helper"]
incident("80-missing-orders").architecture()

// %% [markdown]
// ## 2 · You are on call
//
// Type your name into the pager<!-- in a notebook --> that the next cell shows,<!-- on the page: , --> and take the call. A *console*
// opens, with charts of *metrics*, the numbers that nodes report about themselves.
//
// **First, look** for the replica that differs from the others. The clock stands still while you do. Point at the moment when a chart
// changes, and the other charts and the logs follow. Even a gap in a line is evidence, because that node was down or cut off. Then search
// the **Logs**, the nodes' own notes, for `reason` and for `error`. Most other lines are routine. Each of the **Traces** follows one
// request, and **Changes** lists suspects, most of them harmless.
//
// **Next, mitigate:** stop the damage, even if you cannot explain it yet. An action takes 15 seconds and cannot be undone, so before you
// confirm one, ask what it could destroy. To see more, choose **wait**. The strip at the top shows how many requests succeed.
//
// **Only then diagnose,** because you get one try, and it ends your shift. Name three causes. In a house fire, the spark that sets it off
// is the *trigger*. The wooden walls are the *weakness*, which was there all along. And the wind that keeps the fire going is the
// *sustaining cause*.

// %%
var room = incident("80-missing-orders", "");
room.dashboard()

// %% [markdown]
// <!-- in a notebook -->
//
// If the buttons don't work where you are, use [the calls](../../docs/incidents.md).
//
// **Repair.**<!-- on the page: ### Your turn: repair the code -->
// A mitigation ends this outage, but only a repair prevents the next one. Submit your diagnosis first, then press the repair button in the
// verdict. It gives you a class with the code that was running. Edit its methods until they meet the goal in the comment at the top.
//
// The check runs your code through several outages, with no operator to help, and accepts any repair that meets the goal. The repair and
// the diagnosis are worth 4 points each, and the mitigation 2.

// %%
class Repair implements BrokerSoftware {
    public String record() {
        // BEGIN SOLUTION
        return "Reference | merge log-2; rebuild log-2 | power, sync, leader";
    }

    @Override public int acknowledged(int written, int synced) {
        // Replicas can lose power together, so even three copies in memory can vanish.
        return synced;     // promise only what would survive a power cut
    }

    @Override public long syncInterval() {
        // Acknowledgements now wait for the sync, so rare syncs would cause timeouts.
        return 0;          // sync immediately, because a customer is waiting
        // END SOLUTION
    }
}

// %%
grade("80-missing-orders", Repair.class)

// %% [markdown]
// ## 3 · Debriefing
//
// The verdict comes with a debriefing: what happened, what each action cost, and the real report, or *postmortem*, behind the incident.
// After your diagnosis, <!-- in a notebook -->the first cell below repeats it, and the second shows<!-- on the page: a cell appears here.
// Run it to see --> what no operator can see: the nodes and their messages.

// %%
room.debrief()

// %%
room.view()

// %% [markdown]
// Your shift is saved as you go. To play again, take the call under another name.
//
// ## The next problem
//
// On your shift, you lined up the logs of several machines by their times. That works only if their clocks agree, and real clocks don't.
// When two events happen on different machines, how can we tell which came first? Back on the main route, that is the question of
// [lesson 15](../1-the-problem/15-time-and-clocks.ipynb).
//
// The route `production` goes on to another kind of outage instead. In [lesson 19b](../1-the-problem/19b-overload.ipynb), nothing is
// broken any more, and the site still stays down.
//
// ## Words
//
// | word | meaning |
// |---|---|
// | mitigation | an action that stops the damage of an outage, without necessarily removing its cause |
// | postmortem | a report on an outage: what happened, why, and what will be changed |
// | sustaining cause | whatever keeps an outage going after its trigger has gone |
// | trigger | the event that sets off an outage |

// %% tags=["check"]
{
    var trial = replay("80-missing-orders", "Check | wait |");
    assert trial.text().contains("It is 1:15.") : "an action takes 15 s";
    assert trial.source().text().endsWith("submitted your diagnosis.") : "the source opens after the diagnosis";
}
