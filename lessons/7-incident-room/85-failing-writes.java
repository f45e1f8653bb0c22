// %% [markdown] tags=["edition:4"]
// # 85 · Settings cannot be saved
//
// Users change their settings, press *Save*, and get an error. You are on call. Can you restore the service, and keep it up?
//
// | | |
// |---|---|
// | **Time** | @reading · shift and repair 30–60 min |
// | **Needs** | [80](80-missing-orders.ipynb): how the console works · [44](../4-consensus/44-raft-election.ipynb): elections |
// | **Goals** | trace this symptom to its cause, stop it without doing more harm, and prevent it |
// | **Assumptions** | unknown: finding out what can fail is your job |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.incident.Incidents.*;
import distsys.algo.oncall.*;

lesson("85-failing-writes")

// %% [markdown] tags=["helper"]
// ## 1 · How it works
//
// The settings are kept on three servers that run Raft. As in lesson 44, they elect a leader for a numbered term. The leader takes all
// writes, and acknowledges each one once a majority has stored it. It also sends heartbeats, and if they stop, the other two elect a new
// leader within a few seconds. Messages, or *packets*, travel through *switches*, which forward them.

// %% tags=["helper"]
incident("85-failing-writes").architecture()

// %% [markdown]
// ## 2 · You are on call
//
// Type your name into the pager<!-- in a notebook --> that the next cell shows,<!-- on the page: , --> and take the call. As in
// [lesson 80](80-missing-orders.ipynb), look, then mitigate, and only then diagnose, because it ends your shift.

// %%
var room = incident("85-failing-writes", "");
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
// The check runs your code through several outages, with no operator to help, and accepts any repair that meets the goal. Read the
// debriefing first: it explains the techniques that you need.

// %%
class Repair implements SettingsSoftware {
    public String record() {
        // BEGIN SOLUTION
        return "Reference | pause-scheduler; cancel-backup | backup, timeout, "
                + "delays";
    }

    @Override public int supportersNeeded(int servers) {
        return servers / 2 + 1;    // pre-vote: start a term only if it could be won
    }

    @Override public boolean keepsLeading(List<Long> silences) {
        // The leader and one responsive follower are a majority of three.
        return Collections.min(silences) < 2_000;
        // END SOLUTION
    }
}

// %%
grade("85-failing-writes", Repair.class)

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
// Here the writes failed, and the users could see it. A read can go wrong without any error, if a leader that has been replaced answers
// from its own copy. [Lesson 47](../4-consensus/47-raft-in-the-wild.ipynb) shows how real stores prevent that.
//
// ## Words
//
// | word | meaning |
// |---|---|
// | drain | to stop sending new work to a machine, so that it can be taken out of service |

// %% tags=["check"]
{
    var trial = replay("85-failing-writes", "Check | wait |");
    assert trial.text().contains("It is 1:15.") : "an action takes 15 s";
    assert trial.source().text().endsWith("submitted your diagnosis.") : "the source opens after the diagnosis";
}
