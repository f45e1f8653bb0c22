// After frames.js, player.js and lanes.js. Plays the frames in word; id is the class of the picture's copies on the page, and options are
// the colours of its people or values.

/** In milliseconds: how long playing takes, the longest that one frame stays, and the same for one with a sentence to read. */
const DURATION = 9000, SLOWEST = 900, READING = 1300;

function mount(root, {scope, definitions, key, clocks, words, captions, layouts}) {
  // Lanes have the player as their time axis, so whatever else a frame shows is below it.
  const [upper, lower] = [0, 1].map(() => document.createElementNS(SVG_NAMESPACE, "svg"));
  const [paintUpper, paintLower] = [upper, lower].map(painter), last = clocks.length - 1, hasLanes = Boolean(layouts[0].track.plot);
  const player = Player({name: "Time", seek, pace, inspect: root.querySelector(".ds-inspect"), colours: options});
  const scroller = make("div", {"class": "ds-scroller"}, upper);
  const book = make("div", {"class": "ds-flipbook"}, make("style", {}, CSS), scroller, player.element, lower);
  let layout, frame = key, hasMoved = false;

  function seek(to) {
    hasMoved = true;
    show(to);
  }

  function show(to) {
    frame = Math.max(0, Math.min(last, to));
    const {track, height} = layout, shapes = layout.frames[frame], isSplit = hasLanes && height > track.replaced[1] + 8;
    const [, x, y, isAtNode] = track.steps[frame];
    const instant = hasLanes && hasMoved && frame < last ? [instantIn(track, x, y, isAtNode, true)] : [];
    paintUpper([...definitions ? [definitions] : [], ...shapes.slice(0, hasLanes ? 1 : 0), ...instant,
      ...isSplit ? [] : shapes.slice(hasLanes ? 1 : 0)]);
    paintLower(isSplit ? shapes.slice(1) : []);
    player.show(frame, hasLanes ? words[frame] : captions[frame], clocks[frame], `${clocks[frame]}: ${words[frame]}`);
    if (!hasLanes) upper.setAttribute("aria-label", words[frame]);
  }

  /** With reduced motion, Play is a slide show. */
  function pace() {
    if (hasLanes || captions.some(Boolean)) return [isCalm() ? 2000 : Math.max(500, Math.min(READING, 4 * DURATION / last)), 1];
    const pause = isCalm() ? SLOWEST : Math.min(SLOWEST, DURATION / last);
    return [pause, Math.max(1, Math.round(last * pause / DURATION))];
  }

  function fit() {
    // A hidden output has no width.
    const room = book.clientWidth || layout?.width || Infinity, best = layoutFor(layouts, room);
    if (best.least > room) scroller.tabIndex = 0; else scroller.removeAttribute("tabindex");
    if (best === layout) return;
    layout = best;
    const [top, bottom] = layout.track.replaced ?? [layout.height, layout.height];
    const most = showPart(upper, layouts, layout, 0, top);
    showPart(lower, layouts, layout, bottom, layout.height > bottom + 8 ? layout.height : bottom);
    lower.style.minWidth = "";
    player.lay({...trackOf(layout.track.steps.map(([share]) => share / 1000)), ...trackOfLayout(layout, most)});
    show(frame);
  }

  upper.setAttribute("class", "ds-frame " + scope);
  upper.setAttribute("role", "img");
  upper.setAttribute("aria-label", root.querySelector(".ds-sizes img").alt);
  lower.setAttribute("class", "ds-panel-below " + scope);
  lower.setAttribute("aria-hidden", "true");
  upper.addEventListener("click", event => {
    if (!hasLanes) return;
    const {isTall, steps} = layout.track, at = pointIn(upper, event);
    const distance = ([, x, y, isAtNode]) => isAtNode ? Math.hypot(x - at.x, y - at.y) : 10 + Math.abs(isTall ? y - at.y : x - at.x);
    player.focus();
    player.go(steps.reduce((best, step, i) => distance(step) < distance(steps[best]) ? i : best, 0));
  });
  root.querySelector(".ds-sizes").after(book);
  fit();
  // In the next frame, because a new layout changes the height of the observed element.
  new ResizeObserver(() => requestAnimationFrame(fit)).observe(book);
}

unpackFrames(word).then(data => {
  for (const root of document.querySelectorAll(`.ds-scene.${id}:not([data-live])`)) {
    root.dataset.live = "1";
    mount(root, data);
  }
});
