// After cards.js, tray.js and path.js. A walk through a state graph, on the board: WalkTable.java.
// A place is [the values still open, its cards, its steps as [move, next place], other words].

/** `way` lists the places visited, and `taken` the index of each step among those of its place. */
function Way({places, messages}) {
  const way = [0], taken = [];
  const sentenceAt = row => messages[places[way[row]][2][taken[row]][0]].sentence;
  const stepNamed = (place, sentence) =>
    places[place][2].findIndex(([move]) => messages[move].sentence === sentence);

  function go(index) {
    taken.push(index);
    way.push(places[way.at(-1)][2][index][1]);
  }

  function back(steps) {
    taken.length = Math.max(0, taken.length - steps);
    way.length = taken.length + 1;
  }

  /** The indices of the last two steps in the other order, if they then lead here too. */
  function swapped() {
    const row = taken.length - 2;
    if (row < 0 || sentenceAt(row) === sentenceAt(row + 1)) return null;
    const first = stepNamed(way[row], sentenceAt(row + 1));
    if (first < 0) return null;
    const via = places[way[row]][2][first][1], second = stepNamed(via, sentenceAt(row));
    return second >= 0 && places[via][2][second][1] === way.at(-1) ? [first, second] : null;
  }

  return {way, taken, sentenceAt, go, back, swapped};
}

function verdictOn(open) {
  if (open.length > 1) return `${listed(open)} can still be decided.`;
  return open.length ? `The outcome is settled: only ${open[0]} can be decided now.`
    : "Nothing can be decided any more.";
}

function outlookOf(open) {
  if (open.length > 1) return "stays open";
  return open.length ? `settles on ${open[0]}` : "decides nothing";
}

function WalkBoard(graph) {
  const {names, places, messages, values} = graph;
  const {way, taken, sentenceAt, go, back, swapped} = Way(graph);
  const table = {...graph, timers: messages, states: graph.cards.map((_, card) => [card])};
  const [cards, tray, bar, aside, count] = ["cards", "tray", "bar", "aside", "budgets"]
    .map(name => part("div", name));
  const path = make("div", {"class": "lv-way", role: "img", tabindex: 0, ...OURS});
  const said = make("div", {role: "status", tabindex: -1, ...OURS});
  const peek = make("input", {type: "checkbox", ...OURS});
  const andDraw = change => argument => {
    change(argument);
    draw();
  };
  const undo = button("Undo", andDraw(() => back(1)));
  const reset = button("Reset", andDraw(() => back(taken.length)));
  const goal = part("div", "goal", make("b", {}, graph.goal), count);
  const element = part("div", "level walk",
    part("div", "brief", part("div", "title", graph.title), pathLegend(values), path),
    part("div", "table", goal, cards, aside, tray, said, bar));

  function comment() {
    const [open] = places[way.at(-1)], earlier = way.indexOf(way.at(-1)), other = swapped();
    const isLoop = earlier < taken.length;
    said.className = `lv-said ${isLoop ? "lv-success" : open.length > 1 ? "" : "lv-warning"}`;
    said.replaceChildren(taken.length ? sentenceAt(taken.length - 1) + ". " : "",
      make("b", {}, verdictOn(open)), taken.length ? "" : " Nothing happens until you say so.");
    if (isLoop) {
      const when = earlier ? "after step " + earlier : "at the start";
      said.append(` You have been here before, ${when}: this loop can repeat forever.`);
    }
    if (!other) return;
    const swap = button("Take them in the other order", andDraw(() => {
      back(2);
      other.forEach(go);
    }));
    said.append(make("p", {}, "The last two steps commute: either order leads here. ", swap));
  }

  function drawWay() {
    if (!path.clientWidth) return;
    path.replaceChildren(drawPath(graph, way, taken, peek.checked, path.clientWidth));
    path.scrollTop = path.scrollHeight;
  }

  /** The cards and the envelopes, from offers like those of rules.js. */
  function drawMoves() {
    const [, now, steps] = places[way.at(-1)], [, before] = places[way.at(-2) ?? 0];
    const offers = steps.map(([move], index) => ({index, kind: "deliver", event: move, costs: [],
      node: messages[move].to, message: messages[move].from < 0 ? NOBODY : move}));
    const play = andDraw(({index}) => go(index));
    const local = offers.filter(({message}) => message === NOBODY);
    table.buttons = names.map((_, node) =>
      [...new Set(local.filter(one => one.node === node).map(({event}) => verbOf(table, event)))]);
    cards.replaceChildren(...drawCards(table, [before], [now], offers, play));
    const flying = offers.filter(({message}) => message !== NOBODY).reverse();
    tray.replaceChildren(...steps.length ? drawTray(table, flying, offers, play)
      : [part("p", "quiet", "The walk is over. Undo, and try another way.")]);
    for (const control of peek.checked ? element.querySelectorAll("[data-move]") : []) {
      const [, to] = steps.find(([move]) => String(move) === control.dataset.move);
      control.append(make("small", {}, "→ " + outlookOf(places[to][0])));
      control.ariaLabel += ": " + outlookOf(places[to][0]);
    }
  }

  function draw() {
    const hadFocus = [cards, tray, said].some(one => one.contains(document.activeElement));
    const visited = way.map(place => places[place][0].join(" or ") || "nothing");
    drawMoves();
    aside.textContent = places[way.at(-1)][3];
    count.textContent = counted(taken.length, "step");
    undo.ariaDisabled = reset.ariaDisabled = String(!taken.length);
    path.ariaLabel = `Your path: ${visited.join(", then ")}.`;
    comment();
    drawWay();
    if (hadFocus) (element.querySelector("[data-move]") ?? said).focus({preventScroll: true});
  }

  bar.append(undo, reset, make("label", {}, peek, " Show where each step leads"));
  peek.addEventListener("change", draw);
  element.style.setProperty("--nodes", element.dataset.nodes = names.length);
  new ResizeObserver(() => requestAnimationFrame(drawWay)).observe(path);
  draw();
  return element;
}

inflate(word).then(JSON.parse).then(graph => {
  for (const root of document.querySelectorAll(`.ds-level.${id}:not([data-live])`)) {
    root.dataset.live = "1";
    root.append(make("style", {}, CSS), WalkBoard(graph));
  }
});
