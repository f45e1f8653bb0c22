// The space-time diagram that the moves draw. Time runs down, from each node's card to the messages that are on their way to it.

/** In pixels. */
const LEAST_PITCH = 27, MOST_PITCH = 42, LETTER = 6.4;

function shape(name, look, attributes, ...children) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const key in attributes) made.setAttribute(key, attributes[key]);
  made.classList.add(...look.split(" ").map(one => "lv-" + one));
  made.append(...children);
  return made;
}

/** The `events`, one row each, and the messages that are `lost` or still `flying`, each with the `row` in which it was sent. */
function historyOf(table, moves) {
  const events = [], lost = [], flying = table.start[1].map(message => ({message, row: 0}));
  let number = 0;
  for (const move of moves) {
    if (move.kind !== "lose") number++;
    const isNew = move === moves.at(-1);
    const take = (message, isReply) => flying.splice(flying[isReply ? "findLastIndex" : "findIndex"](one => one.message === message), 1)[0];
    if (move.losesAll) flying.length = 0;
    if (move.kind === "lose") {
      lost.push(take(move.message));
    } else if (move.kind === "duplicate") {
      flying.push({...flying.find(one => one.message === move.message), isNew});
    } else {
      move.steps.forEach((step, at) => {
        const row = events.length + 1, isCrash = !at && move.costs.includes(CRASHES), [change = ""] = changesIn(table, step);
        const timer = move.kind === "timer" && (isPlainTimeout(table, move) ? "timeout" : verbOf(table, move.event));
        events.push({node: step.node, row, number: at ? "" : number, isNew, isCrash, note: isCrash ? "crash" : timer || change,
          color: cardOf(table, step.after).color, cause: step.got === NOBODY ? null : take(step.got, at > 0)});
        flying.push(...step.sends.map(message => ({message, row, isNew})));
      });
    }
  }
  return {events, lost, flying};
}

/** It fills `room` pixels of height, or takes more. */
function drawDiagram(table, {events, lost, flying}, width, room) {
  const lane = width / table.names.length, x = node => (node + 0.5) * lane;
  const pitch = Math.max(LEAST_PITCH, Math.min(MOST_PITCH, room / (events.length + 1))), y = row => row && row * pitch - 6;
  const height = Math.max(room, y(events.length) + LEAST_PITCH), fitting = Math.floor((lane - 14) / LETTER);
  const noteOf = ({note}) => note.length > fitting ? note.slice(0, fitting - 1) + "…" : note;
  const halfOf = event => event.note ? noteOf(event).length * LETTER / 2 + 6 : 5;
  const taken = events.map(event => [x(event.node), y(event.row), halfOf(event)]);

  function lifeline(state, node) {
    const stops = [{row: 0, color: cardOf(table, state).color}, ...events.filter(event => event.node === node)];
    return stops.map(({row, color}, at) =>
      shape("path", `life ${color}`, {d: `M${x(node)} ${y(row)}V${stops[at + 1] ? y(stops[at + 1].row) : height}`}));
  }

  function thread({message, row}) {
    const {from, to, color} = table.messages[message];
    return shape("path", `thread ${color}`, {d: `M${x(from)} ${y(row)}Q${x(from) + (x(to) - x(from)) * 0.8} ${y(row)} ${x(to)} ${height}`});
  }

  function loss({message, row}) {
    const {from, to} = table.messages[message], end = x(from) + (x(to) - x(from)) * 0.45;
    return shape("g", "violet", {}, shape("path", "thread", {d: `M${x(from)} ${y(row)}L${end} ${y(row) + 12}`}),
      shape("text", "words", {x: end, y: y(row) + 16}, "×"));
  }

  /** Its label goes to the first place along it that is free. */
  function arrow(event) {
    const {from, color, words} = table.messages[event.cause.message], x1 = x(from), y1 = y(event.cause.row);
    const x2 = x(event.node) - Math.sign(event.node - from) * halfOf(event), y2 = y(event.row) - 3;
    const spot = [0.55, 0.7, 0.4, 0.82, 0.28].map(share => [x1 + (x2 - x1) * share, y1 + (y2 - y1) * share, words.length * LETTER / 2])
      .find(([a, b, half]) => b > 7 && taken.every(([c, d, other]) => Math.abs(a - c) > half + other || Math.abs(b - d) > 13));
    if (spot) taken.push(spot);
    const transform = `translate(${x2} ${y2}) rotate(${Math.atan2(y2 - y1, x2 - x1) * 180 / Math.PI})`;
    return [shape("g", color, {}, shape("path", event.isNew ? "arrow growing" : "arrow", {d: `M${x1} ${y1}L${x2} ${y2}`, pathLength: 1}),
      shape("path", "tip", {d: "M1 0l-9 -4v8z", transform})),
    spot ? shape("text", `words ${color}`, {x: spot[0], y: spot[1] + 4}, words) : ""];
  }

  function mark(event) {
    const half = halfOf(event), place = {transform: `translate(${x(event.node)} ${y(event.row)})`};
    return shape("g", event.isCrash ? "violet" : event.color, place, ...!event.note ? [shape("circle", "tip", {r: 4})]
      : [shape("rect", "note", {x: -half, y: -9, width: 2 * half, height: 18, rx: 9}), shape("text", "noted", {y: 4}, noteOf(event))]);
  }

  const arrows = events.filter(event => event.cause).map(arrow);
  return shape("svg", "diagram", {width, height, "aria-hidden": true}, ...table.start[0].flatMap(lifeline), ...flying.map(thread),
    ...events.map(({row, number}) => shape("text", "number", {x: 2, y: y(row) + 4}, number)),
    ...lost.map(loss), ...arrows.map(([line]) => line), ...arrows.map(([, label]) => label), ...events.map(mark));
}
