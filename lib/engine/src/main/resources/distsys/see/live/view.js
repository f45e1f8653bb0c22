// After player.js. Plays a cluster view. For one view: id is the class of its copies on the page, word its packed film, and
// options.still says whether it opens as the diagram. Nothing moves until the reader asks.

/** Below this width, in pixels, the narrow stage is used. */
const NARROW = 720;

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
  const scene = make("div", {}), [caption, detail, notice] = ["ds-caption", "ds-note", "ds-note"].map(name => make("div", {"class": name}));
  const words = make("div", {"class": "ds-words", role: "status"}, caption, detail);
  const speed = make("select", {"aria-label": "Speed", ...OURS}, ...[0.5, 1, 2, 4].map(value => make("option", {value}, value + "×")));
  const mode = button("", () => stand(still.hidden)), code = button("Code", () => showCode(), {"class": "ds-show-code"});
  const tools = make("div", {"class": "ds-bar"}, mode, speed, inspector.menu);
  const inspect = root.querySelector(".ds-inspect") ?? make("details", {"class": "ds-inspect"}, make("summary", {}, "Inspect"));
  const controls = Player({name: "Position in the run", seek: go, next: nextStop, play, inspect});
  const film = make("div", {"class": "ds-film"}, scene), below = make("div", {"class": "ds-film"}, inspector.panel);
  // pane is the debugger (code/pane.js) while it is open. It takes player.parts into its own layout.
  let request = 0, choice = null, pane = null;
  player.parts = [film, controls.element];
  speed.value = 1;
  controls.element.classList.add("ds-controls");
  controls.buttons.lastChild.before(code);
  inspect.firstChild.after(tools, notice);
  root.append(make("style", {}, CSS), film, controls.element, below, inspect);
  still.querySelectorAll(".ds-sizes").forEach(inlineStill);

  function load(other, position) {
    pane?.wait();
    player.film = other;
    if (story) story.hidden = other !== player.original;
    player.stage = choice = null;
    notice.textContent = other.data.notice;
    controls.lay({last: other.length, share: at => at / other.length, nearest: share => Math.round(share * other.length),
      moments: other.data.moments.map(([step, ...rest]) => [other.positionOf(other.steps[step]), ...rest])
        .map(([at, ...rest]) => [at / other.length, at, ...rest])});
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
    // The debugger has the sentence and the menu in its own layout.
    if (pane) film.append(words);
    (pane ? controls.element.firstChild : tools).append(inspector.menu);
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
    seek(player.position);
  }

  function seek(position) {
    const {film, stage} = player, at = player.position = Math.max(0, Math.min(film.length, position));
    const debugged = pane?.follow(), told = debugged?.step ?? film.stepAt(at).told;
    stage.show(at, debugged?.marked ?? choice);
    for (const row of storySteps) row.firstChild.ariaCurrent = told.index === +row.dataset.step ? "step" : null;
    if (words.told !== told) {
      words.told = told;
      caption.replaceChildren(...coloured(pane ? told.sentence : told.caption, film.data.colours),
        ...told.mark ? [make("b", {"class": told.isWrong ? "ds-wrong" : ""}, " " + told.mark)] : []);
      detail.textContent = told.detail;
    }
    const clock = film.data.isTimed ? timeInWords(film.timeAt(at)) : "step " + Math.round(told.time / 1e6);
    controls.show(at, pane || !still.hidden ? [] : [words], film.data.isSketch ? "" : clock, clock + ": " + told.caption);
    if (!request) inspector.list(debugged?.choice ?? choice, at);
    root.dispatchEvent(new Event("ds-seek"));
  }

  function play(wanted) {
    cancelAnimationFrame(request);
    request = 0;
    controls.showPlaying(wanted);
    // A screen reader could not keep up with the captions of a run that plays.
    words.setAttribute("aria-live", wanted ? "off" : "polite");
    if (!wanted) return seek(player.position);
    if (!still.hidden) player.position = 0;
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
    stand(false);
    player.position = position;
    if (pane) play(false);
    else choose(choice?.node ? choice : null);
  }

  /** -1 if there is none. From the diagram, either button leads to where the animation stands. */
  function nextStop(at, direction) {
    const {stops} = player.film;
    if (!still.hidden && at >= 0 && at <= player.film.length) return Math.round(player.position);
    return (direction > 0 ? stops.find(stop => stop > at) : stops.findLast(stop => stop < at)) ?? -1;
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
    const wasStill = !still.hidden;
    if (isStill) play(false);
    if (isStill) root.changer?.drawStill(still);
    still.hidden = !isStill;
    for (const e of [film, below, speed, inspector.menu, notice]) e.hidden = isStill;
    controls.element.classList.toggle("ds-standing", isStill);
    mode.textContent = isStill ? "Step through" : "Diagram";
    if (wasStill !== isStill) seek(player.position);
  }

  root.addEventListener("keydown", e => {
    const direction = {ArrowLeft: -1, ArrowRight: 1}[e.key];
    if (e.key === "Escape" && choice) choose(null);
    else if (direction && still.hidden && e.target.tagName !== "SELECT" && !(e.altKey || e.ctrlKey || e.metaKey)) controls.step(direction);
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
