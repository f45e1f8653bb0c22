// After elements.js. Plays the frames that Frames.java has packed into word; id is the class of the picture's copies on the page.

const SVG = "http://www.w3.org/2000/svg";
/** In milliseconds: how long playing takes, and the longest that one frame stays. */
const DURATION = 9000, SLOWEST = 900;

async function unpack() {
  const bytes = Uint8Array.from(atob(word.slice(5)), c => c.charCodeAt(0));
  const lines = (await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"))).text()).split("\n");
  const [scope, css, key, clocks, words, packed] = JSON.parse(lines[0]);
  let next = 1;
  const layouts = packed.map(([left, width, height, least, allEdits]) => {
    let before = [];
    const frames = allEdits.map(edits => {
      const shapes = [];
      for (let i = 0, cursor = 0; i < edits.length; i++) {
        const count = edits[i];
        if (count) cursor += edits[++i];
        else shapes.push(lines[next++]);
        for (let k = 0; k < count; k++) shapes.push(before[cursor++]);
      }
      before = shapes;
      return shapes;
    });
    return {left, width, height, least, frames};
  });
  return {scope, css, key, clocks, words, layouts};
}

/** Returns a function that makes svg show a list of shapes, and leaves alone those that it already shows. */
function painter(svg) {
  let shown = [];
  return shapes => {
    const old = [...svg.children], unused = new Map(shown.map((shape, i) => [shape, old[i]]));
    const kept = shapes.map(shape => {
      const element = unused.get(shape);
      unused.delete(shape);
      return element;
    });
    const staying = new Set(kept), added = document.createElementNS(SVG, "g");
    for (const element of old) if (!staying.has(element)) element.remove();
    // SvgCanvas has escaped all text in this markup.
    added.innerHTML = shapes.filter((_, i) => !kept[i]).join("");
    let cursor = svg.firstChild;
    for (const element of kept) {
      if (element === cursor) cursor = cursor.nextSibling;
      else svg.insertBefore(element ?? added.firstChild, cursor);
    }
    shown = shapes;
  };
}

function mount(root, {scope, css, key, clocks, words, layouts}) {
  const last = clocks.length - 1, svg = document.createElementNS(SVG, "svg"), paint = painter(svg);
  const slider = make("input", {type: "range", min: 0, max: last, "aria-label": "Time", ...OURS});
  const clock = make("span", {style: `min-width:${Math.max(...clocks.map(text => text.length))}ch`});
  const spoken = make("div", {"class": "ds-spoken", "aria-live": "polite"});
  const play = button("Play", toggle);
  const controls = make("div", {"class": "ds-controls"}, play, slider, clock, button("Key moment", () => stopAt(key, false)));
  const book = make("div", {"class": "ds-flipbook"}, make("style", {}, CSS + css), svg, controls, spoken);
  let layout, frame = key, timer = 0, resumes = false;

  function show(to) {
    frame = Math.max(0, Math.min(last, to));
    paint(layout.frames[frame]);
    slider.value = frame;
    clock.textContent = clocks[frame];
    slider.setAttribute("aria-valuetext", `${clocks[frame]}: ${words[frame]}`);
    svg.setAttribute("aria-label", words[frame]);
  }

  function stopAt(to, canResume = true) {
    clearInterval(timer);
    timer = 0;
    play.textContent = "Play";
    show(to);
    resumes = canResume && frame < last;
    // A focused slider announces its own value.
    spoken.textContent = document.activeElement === slider ? "" : slider.getAttribute("aria-valuetext");
  }

  function toggle() {
    if (timer) return stopAt(frame);
    if (!resumes) show(0);
    play.textContent = "Pause";
    // With reduced motion, Play is a slide show.
    const pause = matchMedia("(prefers-reduced-motion: reduce)").matches ? SLOWEST : Math.min(SLOWEST, DURATION / last);
    const step = Math.max(1, Math.round(last * pause / DURATION));
    timer = setInterval(() => frame + step < last && root.isConnected ? show(frame + step) : stopAt(frame + step), pause);
  }

  function fit() {
    // A hidden output has no width.
    const room = book.clientWidth || layout?.width || Infinity, best = layouts.find(one => one.least < room) ?? layouts.at(-1);
    if (best === layout) return;
    layout = best;
    svg.setAttribute("viewBox", `${layout.left} 0 ${layout.width} ${layout.height}`);
    svg.style.cssText = layout === layouts[0] ? `max-width:${layout.width}px;margin:0` : `max-width:${layout.width * 1.2}px`;
    show(frame);
  }

  svg.setAttribute("class", "ds-frame " + scope);
  svg.setAttribute("role", "img");
  slider.addEventListener("input", () => stopAt(Number(slider.value)));
  controls.addEventListener("keydown", e => {
    const to = {ArrowLeft: frame - 1, ArrowRight: frame + 1, Home: 0, End: last}[e.key];
    if (e.altKey || e.ctrlKey || e.metaKey) return;
    if (to !== undefined) stopAt(to);
    else if (e.key === " " && e.target === slider) toggle();
    else return;
    e.preventDefault();
    e.stopPropagation();
  });
  root.append(book);
  fit();
  // In the next frame, because a new layout changes the height of the observed element.
  new ResizeObserver(() => requestAnimationFrame(fit)).observe(book);
}

unpack().then(data => {
  for (const root of document.querySelectorAll(`.ds-scene.${id}:not([data-live])`)) {
    root.dataset.live = "1";
    mount(root, data);
  }
});
