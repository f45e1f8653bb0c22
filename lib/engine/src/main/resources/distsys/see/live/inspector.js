// What a reader has chosen in a cluster view: a node with its values, the causes of one value, or a message. It works from the keyboard
// too.

/** Of a longer chain of causes, only the end is listed. */
const MOST_CAUSES = 8;

/** `player` is that of view.js. Where an engine can change the run, touch/view.js has set `root.changer`. */
function Inspector(root, player) {
  const menu = make("select", {"class": "ds-choices", "aria-label": "Inspect a node or a message", ...OURS});
  const panel = make("div", {"class": "ds-panel", role: "group", "aria-label": "What you have chosen"});
  let choices = [];
  const refocus = () => (menu.checkVisibility() ? menu : root.querySelector(".ds-play")).focus({preventScroll: true});
  const named = flight => `“${flight.label}” from ${flight.from.name} to ${flight.to.name}`;
  menu.addEventListener("change", () => player.choose(choices[menu.selectedIndex]));

  function causes(value, node) {
    const chain = [];
    for (let step = value.since; step && chain.length <= MOST_CAUSES; step = step.cause) chain.unshift(step);
    const items = chain.slice(-MOST_CAUSES).map(step => make("li", {},
      button(step.sentence, () => player.visit(step), {"class": "ds-link"}), make("span", {"class": "ds-note"}, " " + step.detail)));
    return [make("p", {}, make("b", {}, `Why does ${node.name} show “${value.words}”?`), chain.length > MOST_CAUSES ? " The last steps:"
      : ""),
      make("ol", {}, ...items)];
  }

  function contents(choice, step) {
    const changes = root.changer?.buttons(choice, step) ?? [];
    const close = button("Close", () => { player.choose(null); refocus(); });
    const head = words => make("div", {"class": "ds-bar"}, make("b", {}, words), ...changes, close);
    if (choice.flight) return [head(named(choice.flight))];
    const values = player.stage.values(choice.node, step), asked = values.find(value => value.slot === choice.slot);
    const why = values.map(({slot, words}) => button(words, () => player.choose({node: choice.node, slot}),
      {"aria-pressed": slot === choice.slot, "aria-label": "Why " + words + "?"}));
    return [head(choice.node.name + " is " + STATUS[choice.node.status(step.index).value].replace("not started", "not running yet")),
      ...why.length ? [make("div", {"class": "ds-bar"}, make("span", {"class": "ds-note"}, "Ask why:"), ...why)] : [],
      ...asked ? causes(asked, choice.node) : []];
  }

  /** The panel describes the moment of the choice, so that a reader can visit one cause after another. */
  function show(choice, position) {
    const film = player.film, step = film.stepAt(position), focused = [...panel.querySelectorAll("button")].indexOf(document.activeElement);
    panel.replaceChildren(...choice ? contents(choice, step) : []);
    if (focused >= 0) (panel.querySelectorAll("button")[focused] ?? {focus: refocus}).focus();
  }

  function list(choice, position) {
    const film = player.film, flights = film.flying(position).slice(-MOST_FLIGHTS);
    choices = [null, ...film.nodes.map(node => ({node})), ...flights.map(flight => ({flight}))];
    menu.replaceChildren(...choices.map(c => make("option", {}, !c ? "Choose…" : c.node?.name ?? named(c.flight))));
    menu.selectedIndex = Math.max(0, choices.findIndex(c => c && choice && c.node === choice.node && c.flight === choice.flight));
  }

  return {menu, panel, show, list};
}
