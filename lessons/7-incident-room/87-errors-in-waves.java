// %% [markdown] tags=["edition:3"]
// # 87 · Errors come in waves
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

lesson("87-errors-in-waves")

// %% [markdown] tags=["helper"]
// ## 1 · How it works
//
// Three *proxies* run in front of many websites: they serve users and turn away *bots*, which they recognize by a *fingerprint* of the
// client. New bots appear all the time, so the proxies report them to a database with three replicas. Every 10 s, a *builder* turns the
// current list into a file of rules and sends it to every proxy.

// %% tags=["helper"]
incident("87-errors-in-waves").architecture()

// %% [markdown]
// ## 2 · You are on call
//
// Type your name into the pager<!-- in a notebook --> that the next cell shows,<!-- on the page: , --> and take the call. Look first, then
// restore the service, and only then submit your diagnosis. [Lesson 80](80-missing-orders.ipynb) explains the console.

// %%
var room = incident("87-errors-in-waves", "");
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
class Repair implements EdgeSoftware {
    public String record() {
        // BEGIN SOLUTION
        return "Reference | challenge net-c; narrow | attack, delay, disguises";
    }

    @Override public boolean loads(List<Integer> rules, List<Integer> current,
            int room) {
        // If a file has suddenly grown, keep the last good one.
        return rules.size() <= Math.min(room, 2 * current.size());
        // END SOLUTION
    }
}

// %%
grade("87-errors-in-waves", Repair.class)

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
// Your shift is saved as you go. To play again, take the call under another name. You can also
// [write an incident of your own](../../docs/incidents.md#writing-another).
//
// ## Words
//
// | word | meaning |
// |---|---|
// | fingerprint | a short value that is computed from something larger, and is used to recognize it |

// %% tags=["check"]
{
    var trial = replay("87-errors-in-waves", "Check | wait |");
    assert trial.text().contains("It is 1:15.") : "an action takes 15 s";
    assert trial.source().text().endsWith("submitted your diagnosis.") : "the source opens after the diagnosis";
}
