// %% [markdown] tags=["edition:3"]
// # 86 · Reads return wrong values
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

lesson("86-wrong-answers")

// %% [markdown] tags=["helper"]
// ## 1 · How it works
//
// A store keeps ten counters on three *members*, so that it can survive the loss of one. The leader puts every increment in a replicated
// log, and each member applies that log to its own copy of the counters; its *applied index* says how far it has got. A gateway sends
// increments to the leader, and spreads reads over all the members.

// %% tags=["helper"]
incident("86-wrong-answers").architecture()

// %% [markdown]
// ## 2 · You are on call
//
// Type your name into the pager<!-- in a notebook --> that the next cell shows,<!-- on the page: , --> and take the call. Look first, then
// restore the service, and only then submit your diagnosis. [Lesson 80](80-missing-orders.ipynb) explains the console.

// %%
var room = incident("86-wrong-answers", "");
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
class Repair implements MemberSoftware {
    public String record() {
        // BEGIN SOLUTION
        return "Reference | checksum; rollback gateway; restart gateway | "
                + "deployment, probes, cache";
    }

    @Override public List<Transaction> checkpoint(List<Row> changed, int applied,
            boolean isIndexFirst) {
        return List.of(new Transaction(changed, applied));     // both or neither
        // END SOLUTION
    }
}

// %%
grade("86-wrong-answers", Repair.class)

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
// | gateway | the node through which clients reach a service |

// %% tags=["check"]
{
    var trial = replay("86-wrong-answers", "Check | wait |");
    assert trial.text().contains("It is 1:15.") : "an action takes 15 s";
    assert trial.source().text().endsWith("submitted your diagnosis.") : "the source opens after the diagnosis";
}
