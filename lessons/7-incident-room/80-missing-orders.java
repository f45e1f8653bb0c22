// %% [markdown] tags=["edition:3"]
// # 80 · Orders are missing
//
// So far you have seen everything: each message, each field, and the list of faults. An engineer *on call*, whose turn it is to handle
// failures, sees an automatic alert, a few charts and some logs, while users wait. The obvious action often makes things worse.
//
// In the incident room you are that engineer. This short incident shows you around, and seven harder ones follow. Each is modelled on a
// public report, which you get to see afterwards.
//
// | | |
// |---|---|
// | **Time** | @reading · shift and repair 15–30 min |
// | **Needs** | [13](../1-the-problem/13-rpc-and-threads.ipynb): what a crash does to a disk |
// | **You can then** | read a dashboard, act on it, and tell a trigger from a weakness |
// | **Its model** | unknown: finding out what can fail is your job |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.incident.Incidents.*;
import distsys.algo.oncall.*;

lesson("80-missing-orders", "0.1")

// %% [markdown] tags=["helper"]
// ## 1 · How it works
//
// A shop stores its orders in a *message log*: a list that grows at the end, kept on three *replicas*. One replica, the *leader*, sends
// each new order to the other two, its *followers*, and the order is confirmed once two of the three have acknowledged it. When a customer
// looks up an order, any of the three replicas may answer.

// %% tags=["helper"]
incident("80-missing-orders").architecture()

// %% [markdown]
// ## 2 · You are on call
//
// To open the room, put your name between the empty quotes and run this code in the lesson. Your name chooses the cause, so your neighbour
// may have a different one. The *dashboard* that appears has charts of *metrics*, the numbers that nodes report about themselves. Then work
// in this order:
//
// 1. **Look.** It costs no time. Find the moment at which the charts change, and which nodes differ from the others. Metrics are messages
//    too, so a gap is evidence: that node was down or cut off. Open **Logs**; in this incident, search for `reason`, then for `error`. A
//    *request trace* follows one request through the nodes. **Recent changes** lists suspects, most of them innocent.
// 2. **Mitigate:** stop the damage, even if you cannot explain everything yet. Read what each action does, and ask what it could destroy.
//    An action takes 15 seconds and cannot be undone. Afterwards, check whether the first chart has recovered: 95% is enough. If you need
//    to see more, **wait**.
// 3. **Diagnose.** The *trigger* set the outage off. The *weakness* was there all along, and made the system vulnerable to the trigger. The
//    *sustaining cause* is why the system did not recover on its own. You get one try, and it ends your shift, so restore the service
//    first.

// %%
var room = incident("80-missing-orders", "");
room.dashboard()

// %% [markdown]
// Your shift is saved as you go. To play again, use another name. Every button is also [a call](../../docs/incidents.md), such as
// `room.act("wait")`.
//
// **Repair.** A mitigation ends this outage, and a repair prevents the next one. After your diagnosis, the dashboard shows the code that
// was running, a goal, and a class that holds the record of your shift. Put that class in place of the one below, and override the methods
// that you want to change. The check runs your code through several outages, with no operator to help. Any repair that meets the goal is
// accepted.
//
// The repair and the diagnosis are worth 4 points each, and the mitigation 2. `room.debrief()` explains the last two.

// %%
class Repair implements BrokerSoftware {
    public String record() {
        // BEGIN SOLUTION
        return "Reference | merge log-2; rebuild log-2 | power, sync, leader";
    }

    @Override public int acknowledged(int written, int synced) {
        return synced;     // promise only what would survive a power cut
    }

    @Override public long syncInterval() {
        return 0;          // sync immediately, because a customer is waiting
        // END SOLUTION
    }
}

// %%
grade("80-missing-orders", Repair.class)

// %% [markdown]
// ## 3 · Debriefing
//
// Run these two cells after your diagnosis. The first tells you what happened, what each of your actions cost, and which real report is
// behind the incident. The second shows what no operator can see: the nodes and their messages.

// %%
room.debrief()

// %%
room.view()

// %% [markdown]
// `room.view(60, 75)` shows the seconds after your first action. Your next alert is in [lesson 81](81-failing-requests.ipynb).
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
