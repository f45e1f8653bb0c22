// The nodes' cards, each with the buttons for its timers and its crash.

/** As in LogEntry.java, where term 1 comes first. */
const TERM_COLORS = ["green", "id1", "id2", "id3", "violet", "orange", "blue", "gray"];

/** By node, the words on all buttons that it can ever have, so that its card keeps its size. */
function buttonWords(table) {
  const isAffordable = ([, , costs]) => costs.every(cost => table.start[2][cost] !== 0);
  const events = [...new Set(Object.values(table.states).flatMap(([, own]) => own.filter(isAffordable).map(effect => effect[4])))];
  return table.names.map(name => {
    const own = events.filter(event => event.startsWith(name + " ")).sort((a, b) => !table.timers[a] - !table.timers[b]);
    return [...new Set(own.map(event => verbOf(table, event)))];
  });
}

const verbOf = (table, event) => table.timers[event]?.words ?? "Crash";

function faceOf(table, turn) {
  const hasHiddenCost = turn.costs.includes(TIMEOUTS) && table.start[2][TIMEOUTS] > 0 && !isPlainTimeout(table, turn);
  return make("span", {}, verbOf(table, turn.event), hasHiddenCost ? make("small", {}, " 1 timeout") : "");
}

function logBoxes(terms, committed) {
  return part("span", "log", ...!terms ? ["empty"] : terms.split(" ").map((term, at) => Object.assign(
    part("i", `entry ${TERM_COLORS[term % TERM_COLORS.length]}${at < committed ? " committed" : ""}`, term),
    {role: "img", ariaLabel: `term ${term}${at < committed ? ", committed" : ""}`})));
}

/** A node's name after its body, which is a crown while it leads. Board.java writes `options`. */
function nameOf(name, node, status) {
  const [bodies, crowned, outlines] = options, layers = outlines[crowned.includes(status) ? "crown" : bodies[node]];
  const icon = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  icon.setAttribute("viewBox", "-128 -128 256 256");
  icon.setAttribute("aria-hidden", "true");
  icon.innerHTML = `<path d="${layers.at(-1)}"/>`;
  return make("b", {}, icon, name);
}

/** `before` and `now` are positions. `play(turn)` is called with one of the `offers`. */
function drawCards(table, before, now, offers, play) {
  table.buttons ??= buttonWords(table);
  return table.names.map((name, node) => {
    const card = cardOf(table, now[0][node]), was = cardOf(table, before[0][node]);
    const rows = card.rows.map((row, at) => part("div", "row", make("span", {}, row[0]), " ",
      part("b", String(row) === String(was.rows[at]) ? "value" : "value new", row.length > 2 ? logBoxes(row[1], row[2]) : row[1])));
    const own = offers.filter(one => one.node === node && one.message === NOBODY)
      .filter((one, at, all) => all.findIndex(({event}) => event === one.event) === at);
    const buttons = table.buttons[node].flatMap(words => {
      const possible = own.filter(({event}) => verbOf(table, event) === words);
      return !possible.length ? [button(words, () => {}, {"aria-label": `${words}: ${name}`, disabled: ""})]
        : possible.map(turn => {
          const face = faceOf(table, turn);
          return button(face, () => play(turn), {"aria-label": `${face.textContent}: ${name}`, "data-move": turn.event});
        });
    });
    const head = part("div", "head", nameOf(name, node, card.status), " ", make("span", {}, card.status));
    return part("div", `card ${card.color}`, head, ...rows, part("div", "actions", ...buttons));
  });
}
