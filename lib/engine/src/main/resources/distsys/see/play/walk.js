// After cards.js, tray.js and path.js. A walk through a state graph, on the board: WalkTable.java.
// A place is [the values still open, its cards, its steps as [move, next place], other words].

function WalkBoard(graph) {
  const {names, places, messages, values} = graph, way = [0], taken = [];
  const timers = Object.fromEntries(messages.map((move, index) => [index, move]));
  const table = {...graph, timers, states: graph.cards.map((_, card) => [card])};
  const [cards, tray, bar, aside] = ["cards", "tray", "bar", "aside"].map(name => part("div", name));
  const path = make("div", {"class": "lv-way", role: "img", tabindex: 0, ...OURS});
  const said = make("div", {role: "status", tabindex: -1, ...OURS}), count = part("div", "budgets");
  const peek = make("input", {type: "checkbox", ...OURS});
  const undo = button("Undo", () => back(1)), reset = button("Reset", () => back(taken.length));
  const element = part("div", "level walk",
    part("div", "brief", part("div", "title", graph.title), pathLegend(values), path),
    part("div", "table", part("div", "goal", make("b", {}, graph.goal), count), cards, aside, tray, said, bar));
  const stepAt = row => places[way[row]][2][taken[row]];
  const stepNamed = (place, sentence) => places[place][2].findIndex(([move]) => messages[move].sentence === sentence);

  function go(index) {
    taken.push(index);
    way.push(stepAt(taken.length - 1)[1]);
  }

  function back(steps) {
    way.length = (taken.length = Math.max(0, taken.length - steps)) + 1;
    draw();
  }

  /** The indices of the last two steps in the other order, if they then lead here too. */
  function swapped() {
    const row = taken.length - 2;
    if (row < 0) return null;
    const [first, second] = [row, row + 1].map(one => messages[stepAt(one)[0]].sentence);
    const index = first === second ? -1 : stepNamed(way[row], second), via = places[way[row]][2][index]?.[1];
    const next = index < 0 ? -1 : stepNamed(via, first);
    return next >= 0 && places[via][2][next][1] === way.at(-1) ? [index, next] : null;
  }

  function comment() {
    const [open] = places[way.at(-1)], earlier = way.indexOf(way.at(-1)), other = swapped();
    const last = taken.length ? messages[stepAt(taken.length - 1)[0]].sentence + ". " : "";
    const verdict = open.length > 1 ? `${listed(open)} can still be decided.`
      : open.length ? `The outcome is settled: only ${open[0]} can be decided now.` : "Nothing can be decided any more.";
    const isLoop = earlier < taken.length, swap = () => {
      way.length = (taken.length -= 2) + 1;
      other.forEach(go);
      draw();
    };
    said.className = `lv-said ${isLoop ? "lv-success" : open.length > 1 ? "" : "lv-warning"}`;
    said.replaceChildren(last, make("b", {}, verdict), " ",
      isLoop ? `You have been here before, ${earlier ? "after step " + earlier : "at the start"}: this loop can repeat forever. `
        : taken.length ? "" : "Nothing happens until you say so.",
      ...other ? [make("p", {}, "The last two steps commute: either order leads here. ", button("Take them in the other order", swap))] : []);
  }

  function drawWay() {
    if (!path.clientWidth) return;
    path.replaceChildren(drawPath(graph, way, taken, peek.checked, path.clientWidth));
    path.scrollTop = path.scrollHeight;
  }

  function draw() {
    const [, now, steps, words] = places[way.at(-1)], [, before] = places[way.at(-2) ?? 0];
    const hadFocus = [cards, tray, said].some(one => one.contains(document.activeElement));
    const offers = steps.map(([move], index) => ({index, kind: "deliver", node: messages[move].to, event: move,
      costs: [], message: messages[move].from < 0 ? NOBODY : move}));
    const play = ({index}) => {
      go(index);
      draw();
    };
    table.buttons = names.map((_, node) => [...new Set(offers
      .filter(one => one.node === node && one.message === NOBODY).map(({event}) => verbOf(table, event)))]);
    cards.replaceChildren(...drawCards(table, [before], [now], offers, play));
    const flying = offers.filter(({message}) => message !== NOBODY).reverse();
    tray.replaceChildren(...steps.length ? drawTray(table, flying, offers, play)
      : [part("p", "quiet", "The walk is over. Undo, and try another way.")]);
    for (const control of peek.checked ? element.querySelectorAll("[data-move]") : []) {
      const [open] = places[steps.find(([move]) => String(move) === control.dataset.move)[1]];
      const outlook = open.length > 1 ? "stays open" : open.length ? `settles on ${open[0]}` : "decides nothing";
      control.append(make("small", {}, "→ " + outlook));
      control.ariaLabel += ": " + outlook;
    }
    aside.textContent = words;
    count.textContent = counted(taken.length, "step");
    undo.ariaDisabled = reset.ariaDisabled = String(!taken.length);
    path.ariaLabel = `Your path: ${way.map(place => places[place][0].join(" or ") || "nothing").join(", then ")}.`;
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
