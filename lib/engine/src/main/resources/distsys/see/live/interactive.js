// After frames.js, player.js and handles.js. Shows the states that StateTable.java has packed into
// word, one at a time. id is the class of the picture's copies on the page.

/** How far a drawing may be enlarged. */
const LARGEST = 1.2;

async function unpackStates(packed) {
  const [json, ...shapes] = (await inflate(packed)).split("\n"), data = JSON.parse(json);
  const [captions, descriptions, controls] = data.states;
  const layouts = data.layouts.map(([left, width, height, least, drawings, placed, places]) => ({
    left, width, height, least,
    shapesOf: state => drawings[state].map(index => shapes[index]),
    placesOf: state => places[placed[state]],
  }));
  return {
    ...data, layouts,
    captionOf: state => data.captions[captions[state]],
    descriptionOf: state => data.descriptions[descriptions[state]],
    controlsOf: state => controls[state].map(index => {
      const [kind, name, labels, offsets, value] = data.controls[index];
      return {kind, name, labels, value, targets: offsets.map(offset => state + offset)};
    }),
  };
}

function mountStates(root, data) {
  const svg = document.createElementNS(SVG_NAMESPACE, "svg"), paint = painter(svg);
  const actions = make("div", {}), options = make("div", {"class": "ds-options"}, actions);
  const drawing = make("div", {"class": "ds-drawing"}, svg), below = make("div", {});
  const caption = make("div", {"class": "ds-caption", role: "status"});
  const reset = button("Reset", () => go(data.start));
  const outcome = make("div", {"class": "ds-outcome"}, caption, reset);
  const hands = make("div", {"class": "ds-hands"}, make("style", {}, CSS), options, drawing, below,
    outcome);
  const homes = {choice: options, button: actions, toggle: drawing, slider: drawing, steps: below};
  let state = data.start, layout;

  const handles = data.controlsOf(state).map((control, position) => {
    const pick = index => {
      const target = data.controlsOf(state)[position].targets[index];
      if (target !== undefined) (control.kind === "steps" ? show : go)(target);
    };
    const stride = () => layout.placesOf(state).find(([name]) => name === control.name).at(-1)
      * drawing.clientWidth / layout.width;
    const handle = HANDLES[control.kind](control, pick, stride, caption);
    outcome.hidden ||= control.kind === "steps";
    homes[control.kind].append(handle.element);
    return {...handle, name: control.name};
  });

  function go(target) {
    for (const handle of handles) handle.pause?.();
    show(target);
  }

  function place([name, x, y, width, height]) {
    const percent = (part, whole) => 100 * part / whole + "%";
    Object.assign(handles.find(handle => handle.name === name).element.style, {
      left: percent(x - layout.left, layout.width), width: percent(width, layout.width),
      top: percent(y, layout.height), height: percent(height, layout.height)});
  }

  function show(target) {
    const before = data.captionOf(state), now = data.captionOf(state = target);
    paint([...data.definitions ? [data.definitions] : [], ...layout.shapesOf(state)]);
    svg.setAttribute("aria-label", data.descriptionOf(state));
    data.controlsOf(state).forEach((control, position) => handles[position].update(control));
    layout.placesOf(state).forEach(place);
    reset.ariaDisabled = String(state === data.start);
    // A screen reader would repeat a caption that is written again.
    if (now === before && caption.firstChild) return;
    caption.dataset.tone = now[0];
    caption.replaceChildren(make("span", {}, make("b", {}, now[1]), " ", now[2]));
  }

  function fit() {
    // A hidden output has no width.
    const best = layoutFor(data.layouts, hands.clientWidth || layout?.width || Infinity);
    if (best === layout) return;
    layout = best;
    svg.setAttribute("viewBox", `${layout.left} 0 ${layout.width} ${layout.height}`);
    drawing.style.maxWidth = layout.width * LARGEST + "px";
    hands.classList.toggle("ds-narrow", layout === data.layouts.at(-1));
    show(state);
  }

  svg.setAttribute("class", data.scope);
  svg.setAttribute("role", "img");
  root.querySelector(".ds-sizes").after(hands);
  fit();
  // In the next frame, because a new layout changes the height of the observed element.
  new ResizeObserver(() => requestAnimationFrame(fit)).observe(hands);
}

unpackStates(word).then(data => {
  for (const root of document.querySelectorAll(`.ds-interactive.${id}:not([data-live])`)) {
    root.dataset.live = "1";
    mountStates(root, data);
  }
});
