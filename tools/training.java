// The session that trains the kernel's start-up cache: what a first cell, a first picture, a first mistake and a first check need.
// Cells are separated by %% lines. A cell marked tags=["raises-exception"] is expected to fail.

// %%
1 + 1

// %%
class Chatter extends Node<Chatter.Msg> {
    sealed interface Msg {}
    record Tick() implements Msg {}
    record Hello(int count) implements Msg {}

    int count = 0;

    @Override protected void start() { after(ms(100), new Tick()); }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Tick() -> { count++; send(anyPeer(), new Hello(count)); after(ms(100), new Tick()); }
            case Hello(int theirs) -> count = Math.max(count, theirs) + 1;
        }
    }
}

// %%
var run = cluster(3, Chatter::new).seed(7).latency(uniform(ms(1), ms(40))).run(seconds(1));
run.spaceTime()

// %%
cluster(3, Chatter::new).seeds(1, 20).measure("sent", r -> r.sent()).table()

// %% tags=["raises-exception"]
int bad = "a compile error";

// %% tags=["raises-exception"]
Object nothing = null;
nothing.hashCode();

// %%
chart("training").subtitle("seed 7").x("x (s)").y("y (messages)").line("line", new double[] {1, 2, 3}, new double[] {1, 4, 9})

// %%
cluster(3, Chatter::new).seeds(1, 20).measure("sent", r -> r.sent()).histogram("sent")

// %%
run.view()

// %%
run.timeline().states("count")

// %%
explore(2, Chatter::new).timeouts(3).always("few", state -> state.nodes().stream().allMatch(node -> node.count < 3))

// %%
check(History.recorder().invoke("Ann", "write", 1L).ok("Ann", 1L).invoke("Bob", "read", null).ok("Bob", 2L).history(),
        linearizable(register()))

// %%
class Guess {}
grade("15-lamport-clock", Guess.class)

// %%
// grade(…) would refuse the library's own class without running it.
distsys.judge.grade.Grader.visible("46-raft-election", distsys.algo.replica.RaftReplica.class)

// %%
var touched = cluster(3, Chatter::new).run(ms(300)).touch();
String touchedName = touched.html().split("\"")[1];
distsys.kernel.Pictures.answer("{\"name\": \"" + touchedName + "\", \"hello\": true}").length()
        + distsys.kernel.Pictures.answer("{\"name\": \"" + touchedName + "\", \"changes\": [{\"kind\": \"crash\", \"at\": 1}]}").length()
