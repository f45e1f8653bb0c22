// The moves of a level, as in distsys.game.Game, on the table that TableJson writes. Nothing here knows a protocol or the page.
// A position is [the nodes' states, the messages in flight, the budgets left]. A state is [its card, its own events, its arrivals by
// message]. An effect is [the next state, the messages sent, the budgets that it costs, where the node crashes, the event's text].

const TIMEOUTS = 0, CRASHES = 1, DUPLICATES = 2, NOBODY = -1;
/** How many positions a search visits before it lets the page respond. */
const SLICE = 500;

function Rules(table) {
  const {states, messages, pace} = table, goals = new Set(table.goals.map(String)), hopeless = new Set();
  const isWon = ([nodes]) => goals.has(String(nodes));
  const keyOf = ([nodes, mail, left]) => String.fromCharCode(...nodes, ...left, ...mail);

  /** Completes a turn with its `steps` and the position that it leads `to`; null if a budget forbids it. */
  function complete(turn, [before, , budgets], waiting, effect) {
    const {kind, node, message} = turn, [, , costs, crash] = effect;
    if (costs.some(cost => budgets[cost] === 0)) return null;
    const nodes = before.slice(), left = budgets.map((count, cost) => count > 0 && costs.includes(cost) ? count - 1 : count);
    const losesAll = pace === "ROUNDS" && costs.includes(TIMEOUTS), mail = losesAll ? [] : waiting.slice(), talk = [], steps = [];
    const partner = kind === "deliver" && pace !== "MESSAGES" ? messages[message].from : NOBODY;
    for (let actor = node, got = message, [next, sends] = effect; ;) {
      steps.push({node: actor, got, before: nodes[actor], after: next, sends});
      nodes[actor] = next;
      for (const sent of sends) (partner !== NOBODY && [node, partner].includes(messages[sent].to) ? talk : mail).push(sent);
      if (!talk.length || isWon([nodes])) break;
      got = talk.shift();
      actor = messages[got].to;
      [next, sends] = states[nodes[actor]][2][got][0];
    }
    mail.push(...talk);
    const isIdle = !costs.length && mail.length === waiting.length && nodes.every((state, at) => state === before[at]);
    const text = crash ? `${turn.event} ! ${crash}` : turn.event, to = [nodes, mail.sort((a, b) => a - b), left];
    return {kind, node, message, event: turn.event, text, crash, costs, losesAll, steps, isIdle, to};
  }

  /** A turn's `kind` is deliver, duplicate, lose, timer or crash. */
  function turns(at, withLosses = true) {
    if (isWon(at)) return [];
    const [nodes, mail] = at, all = [];
    mail.forEach((message, index) => {
      if (message === mail[index - 1]) return;
      const {to: node, name} = messages[message], state = nodes[node], rest = mail.toSpliced(index, 1);
      const add = (kind, event, waiting, effect) => all.push(complete({kind, node, message, event}, at, waiting, effect));
      for (const effect of states[state][2][message]) add("deliver", name, rest, effect);
      add("duplicate", `duplicate ${name}`, mail, [state, [message], [DUPLICATES], ""]);
      if (withLosses) add("lose", `lose ${name}`, rest, [state, [], [], ""]);
    });
    nodes.forEach((state, node) => {
      for (const effect of states[state][1]) {
        const event = effect[4];
        all.push(complete({kind: table.timers[event] ? "timer" : "crash", node, message: NOBODY, event}, at, mail, effect));
      }
    });
    return all.filter(Boolean);
  }

  /** Yields now and then, and returns the turns of a shortest win; null if there is none. */
  function* solve(start) {
    if (isWon(start)) return [];
    const seen = new Set([keyOf(start)]), queue = [{at: start}];
    for (const [count, entry] of queue.entries()) {
      if (count % SLICE === SLICE - 1) yield;
      for (const [index, {to, isIdle}] of turns(entry.at, false).entries()) {
        const key = keyOf(to);
        if (isIdle || seen.has(key) || hopeless.has(key)) continue;
        seen.add(key);
        queue.push({at: to, index, parent: entry});
        if (isWon(to)) return pathTo(queue.at(-1));
      }
    }
    for (const key of seen) hopeless.add(key);
    return null;
  }
  const pathTo = ({parent, index}) => parent ? [...pathTo(parent), turns(parent.at, false)[index]] : [];

  /** Plays these texts from the start, up to the first that is not possible. */
  function follow(texts) {
    const played = [];
    for (const text of texts) {
      const turn = turns(played.at(-1)?.to ?? table.start).find(one => one.text === text);
      if (!turn) break;
      played.push(turn);
    }
    return played;
  }

  return {table, isWon, turns, solve, follow};
}
