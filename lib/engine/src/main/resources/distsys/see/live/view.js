// The player of a cluster view. For one view: id is the class of its copies on the page, word its packed film, and options.still says
// whether it opens as the diagram. Nothing moves until the reader asks.

/** Below this width, in pixels, the narrow stage is used. */
const NARROW = 660;

function enliven(root, json) {
  const player = root.player = {original: Film(json), load, choose, visit, play, seek, refresh, read: Film, position: 0,
    showCode, explain, timeInWords, wantsCode: false, isPlaying: () => request !== 0,
    hasMoved: () => player.film !== player.original || player.position !== opening};
  const opening = player.original.positionOf(player.original.steps[player.original.data.opening]);
  const still = root.querySelector(".ds-still"), inspector = Inspector(root, player);
  const story = root.querySelector(".ds-lead-up"), storySteps = [...story?.querySelectorAll("[data-step]") ?? []];
  for (const row of storySteps) {
    const one = button("", () => explain(+row.dataset.step), {title: "Go to this step"});
    one.append(...row.childNodes);
    row.append(one);
  }
  const [scene, signs, lanes] = [0, 1, 2].map(() => make("div", {}));
  const [caption, detail] = ["ds-caption", "ds-note"].map(name => make("div", {"class": name})),
    clock = make("span", {"class": "ds-clock"});
  const words = make("div", {"class": "ds-words", role: "status"}, caption, detail);
  const slider = make("input", {type: "range", min: 0, step: 1, "aria-label": "Position in the run", ...OURS});
  const speed = make("select", {"aria-label": "Speed", ...OURS}, ...[0.5, 1, 2, 4].map(value => make("option", {value}, value + "×")));
  const toggle = button("Play", () => play(!request), {"class": "ds-play"}), mode = button("", () => stand(still.hidden));
  const back = button("←", () => stop(-1), {"aria-label": "Previous step"}), next = button("→", () => stop(1), {"aria-label": "Next step"});
  const track = make("div", {"class": "ds-track"}, lanes, slider), moving = [back, next, speed, inspector.menu, clock, track];
  const film = make("div", {"class": "ds-film"}, scene, words);
  const below = make("div", {"class": "ds-film"}, inspector.panel, signs);
  const code = button("Code", () => showCode(), {"class": "ds-show-code"});
  const controls = make("div", {"class": "ds-bar ds-controls"}, toggle, mode, code, ...moving);
  // pane is the debugger (code/pane.js) while it is open. It takes player.parts into its own layout.
  let request = 0, choice = null, pane = null;
  player.parts = [film, controls];
  speed.value = 1;
  root.append(make("style", {}, CSS), film, controls, below);

  function load(other, position) {
    pane?.wait();
    player.film = other;
    if (story) story.hidden = other !== player.original;
    player.stage = choice = null;
    slider.max = other.length;
    lanes.replaceChildren(shape("svg", {"class": "ds-cv", viewBox: "0 0 1000 " + other.data.lanes, preserveAspectRatio: "none",
      "aria-hidden": true}, other.data.track));
    player.position = position;
    fit();
    choose(null);
    if (player.wantsCode) showCode();
  }

  /** Opens or closes the debugger. Unless the output carries it, root.fetchCode (touch/view.js) gets it from the engine. */
  async function showCode(wanted = true) {
    const shown = player.film, wasOpen = Boolean(pane);
    player.wantsCode = wanted;
    if (wanted && !shown.code) {
      if (!root.fetchCode) return void root.dispatchEvent(new Event("ds-engine-wanted", {bubbles: true}));
      await (shown.fetching ??= root.fetchCode(shown).finally(() => { shown.fetching = null; }));
      if (shown !== player.film) return;
    }
    const hadFocus = root.contains(document.activeElement);
    player.wantsCode &&= Boolean(shown.code);
    if (player.wantsCode) {
      stand(false);
      inspector.show(choice = null, 0);
      (pane = root.codePane).open(shown.code);
    } else {
      pane?.close();
      pane = null;
    }
    words.told = null;
    fit();
    seek(player.position);
    if (hadFocus && (wasOpen !== Boolean(pane) || !root.contains(document.activeElement))) (pane ?? code).focus();
  }

  /** Goes to a step of a failure's story, and to its code if that is available. */
  async function explain(index) {
    if (!pane && root.fetchCode) await showCode();
    stand(false);
    if (pane) pane.goToStep(index);
    else visit(player.film.steps[index]);
    (root.querySelector(".ds-debugger") ?? film).scrollIntoView({block: "nearest"});
  }

  function fit() {
    const layout = player.film.data.stages[pane || root.clientWidth && root.clientWidth < NARROW ? 1 : 0];
    if (player.stage?.layout === layout) return;
    player.stage = Stage(player.film, layout, chosen => choose(chosen, true));
    scene.replaceChildren(player.stage.svg);
    signs.replaceChildren(player.stage.legend);
    seek(player.position);
  }

  function seek(position) {
    const {film, stage} = player, at = player.position = Math.max(0, Math.min(film.length, position));
    const debugged = pane?.follow(), told = debugged?.step ?? film.stepAt(at).told;
    stage.show(at, debugged?.marked ?? choice);
    for (const row of storySteps) row.firstChild.ariaCurrent = told.index === +row.dataset.step ? "step" : null;
    if (words.told !== told) {
      words.told = told;
      caption.replaceChildren(pane ? told.sentence : told.caption,
        ...told.mark ? [make("b", {"class": told.isWrong ? "ds-wrong" : ""}, " " + told.mark)] : []);
      detail.textContent = told.detail;
    }
    clock.textContent = film.data.isTimed ? timeInWords(film.timeAt(at)) : "step " + Math.round(told.time / 1e6);
    slider.value = at;
    slider.setAttribute("aria-valuetext", clock.textContent + ": " + told.caption);
    if (!request) inspector.list(debugged?.choice ?? choice, at);
    root.dispatchEvent(new Event("ds-seek"));
  }

  function play(wanted) {
    cancelAnimationFrame(request);
    request = 0;
    toggle.textContent = wanted ? "Pause" : "Play";
    // A screen reader could not keep up with the captions of a run that plays.
    words.setAttribute("aria-live", wanted ? "off" : "polite");
    if (!wanted) return seek(player.position);
    stand(false);
    inspector.show(choice = null, 0);
    if (player.position >= player.film.length) player.position = 0;
    let before = null;
    request = requestAnimationFrame(function frame(now) {
      // A hidden tab gets no frames, and must not skip what it missed.
      seek(player.position + Math.min(100, now - (before ?? now)) / 10 * speed.value);
      before = now;
      if (player.position < player.film.length && root.isConnected) request = requestAnimationFrame(frame);
      else play(false);
    });
  }

  function go(position) {
    player.position = position;
    if (pane) play(false);
    else choose(choice?.node ? choice : null);
  }

  function stop(direction) {
    const {stops} = player.film, at = player.position;
    go(direction > 0 ? stops.find(s => s > at) ?? at : stops.findLast(s => s < at) ?? Math.min(at, stops[0]));
  }

  function visit(step) {
    player.position = player.film.positionOf(step);
    play(false);
  }

  function choose(chosen, isClick) {
    choice = pane ? null : chosen;
    play(false);
    pane?.choose(chosen, isClick);
    refresh();
  }

  function refresh() {
    inspector.show(choice, player.position);
  }

  function stand(isStill) {
    if (isStill) play(false);
    if (isStill) root.changer?.drawStill(still);
    still.hidden = !isStill;
    for (const e of [film, below, ...moving]) e.hidden = isStill;
    mode.textContent = isStill ? "Step through" : "Diagram";
  }

  slider.addEventListener("input", () => go(+slider.value));
  root.addEventListener("keydown", e => {
    const direction = {ArrowLeft: -1, ArrowRight: 1}[e.key];
    if (e.key === "Escape" && choice) choose(null);
    else if (direction && still.hidden && e.target.tagName !== "SELECT" && !(e.altKey || e.ctrlKey || e.metaKey)) stop(direction);
    else return;
    e.preventDefault();
  });
  load(player.original, opening);
  stand(options.still || matchMedia("(prefers-reduced-motion: reduce)").matches);
  new ResizeObserver(() => requestAnimationFrame(fit)).observe(root);
  root.dispatchEvent(new Event("ds-ready"));
}

const roots = [...document.querySelectorAll(".ds-view." + id)].filter(root => !root.dataset.live);
roots.forEach(root => { root.dataset.live = "1"; });
const bytes = Uint8Array.from(atob(word.slice(word.indexOf(":") + 1)), c => c.charCodeAt(0));
new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"))).text()
  .then(json => roots.forEach(root => enliven(root, json))).catch(problem => console.error("the view stays a diagram:", problem));
