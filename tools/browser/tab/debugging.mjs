// Finds out which files in the packs only the debugger reads.

/** Some of these insert probes, which every class of a cell gets. */
export const isOfDebugger = (name) => /^distsys\/(run\/tape\/|see\/code\/|see\/view\/(Code|Calls))/.test(name);

const VIEW = `class Voter extends Node<Object> {
    record Vote(int term) {}
    final Set<NodeId> votes = new TreeSet<>();
    long term;
    @Override protected void start() { for (int i = 1; i <= 2; i++) broadcast(new Vote(i)); }
    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Vote(int later) when later > term && !hasWon() -> { term = later; disk().write("term", term); }
            default -> votes.add(from);
        }
        if (hasWon()) System.out.println("won");
    }
    boolean hasWon() { return votes.stream().filter(voter -> voter != id()).count() > (term > 1 ? 0 : 1); }
}
cluster(3, Voter::new).run().view()`;

/** Shows a view and changes its run. Returns a function that asks for its code, and promises the names of the files that this has read. */
export async function touchView(kernel) {
  const outputs = await kernel.run(VIEW), changes = [{ kind: 'crash', node: 1, at: 1_000 }];
  async function ask(question, part) {
    const answer = await kernel.ask(outputs, question);
    if (!answer[part]) throw new Error(`The view’s answer has no ${part}: ${JSON.stringify(answer)}`);
  }
  await ask({ hello: true }, 'script');
  await ask({ changes }, 'film');
  return async () => {
    const before = await kernel.used();
    await ask({ changes: [], code: true, script: true }, 'code');
    await ask({ changes, code: true }, 'code');
    await kernel.run('cluster(3, Voter::new).run().debug()');
    return (await kernel.used()).slice(before.length);
  };
}
