// After elements.js. The one player: Play, a track with named moments, a sentence, two step buttons
// and Inspect. It keeps no state of its own: its picture tells it what to show.

/** In pixels: the least distance between two moments, and between two labels. */
const MOMENTS_APART = 26, LABELS_APART = 10;
const isCalm = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

function playerIcon(name) {
  const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  svg.setAttribute("viewBox", "-128 -128 256 256");
  svg.setAttribute("aria-hidden", "true");
  svg.innerHTML = `<path d="${ICONS[name][0]}"/>`;
  return svg;
}

/** A card that was saved before the dark theme is white, and its style sheet reaches ours too. */
function stayLightBesideOldCards(element) {
  if (!document.querySelector('.tex2jax_ignore[style*="color-scheme:light;"]')) return;
  element.closest(".tex2jax_ignore")?.style.setProperty("color-scheme", "light");
}

/** A text in which the words that have a colour are wrapped in spans. */
function coloured(text, colours) {
  const names = Object.keys(colours).map(name => name.replace(/[\\^$.*+?()[\]{}|/]/g, "\\$&"));
  if (!names.length) return [text];
  const whole = new RegExp(`(?<![\\p{L}\\p{N}_])(${names.join("|")})(?![\\p{L}\\p{N}_])`, "u");
  return text.split(whole)
    .map((part, i) => i % 2 ? make("b", {"class": "ds-" + colours[part]}, part) : part);
}

/**
 * Positions are whole numbers from 0 to the track's `last`. The picture gives:
 * - seek(position), which must end by calling show;
 * - optionally next(position, direction), for the step buttons; it returns -1 at either end;
 * - either pace(), which returns [milliseconds, positions] for each tick of Play, or its own
 *   play(isWanted), which must call showPlaying;
 * - inspect: the details element behind Inspect, if there is one.
 */
function Player({name, seek, next, pace, play, inspect, colours = {}}) {
  const round = (label, icon, does) => {
    const one = button("", does, {"class": "ds-round", "aria-label": label, title: label});
    one.append(playerIcon(icon));
    return one;
  };
  const toggle = round("Play", "play", () => playOrPause(!isPlaying));
  const back = round("Previous step", "back", () => step(-1));
  const forward = round("Next step", "next", () => step(1));
  const slider = make("input", {type: "range", min: 0, step: 1, "aria-label": name, ...OURS});
  const [thumb, clock, notice] = ["ds-thumb", "ds-when", "ds-aside"]
    .map(look => make("span", {"class": look}));
  const [labels, moments] = [make("div", {"aria-hidden": "true"}), make("div", {})];
  const rail = make("div", {"class": "ds-rail"}, slider, labels, moments, thumb, clock);
  const sentence = make("div", {"class": "ds-says"});
  const spoken = make("div", {"class": "ds-spoken", "aria-live": "polite"});
  const buttons = make("div", {"class": "ds-steps"}, back, forward);
  const element = make("div", {"class": "ds-player"},
    make("div", {"class": "ds-upper"}, toggle, rail), notice,
    make("div", {"class": "ds-lower"}, sentence, buttons), spoken);
  let track = {last: 0, share: () => 0, moments: []}, at = 0, isPlaying = false, timer = 0;
  let hasMoved = false, width = 0;
  toggle.classList.add("ds-play");

  const after = next ?? ((from, by) => from + by >= 0 && from + by <= track.last ? from + by : -1);
  const percent = share => 100 * Math.max(0, Math.min(1, share)) + "%";

  function go(position) {
    playOrPause(false);
    hasMoved = true;
    seek(position);
    // A focused slider announces its own value.
    const isHeard = document.activeElement === slider;
    spoken.textContent = isHeard ? "" : slider.getAttribute("aria-valuetext");
  }

  function step(direction) {
    const to = after(at, direction);
    if (to >= 0) go(to);
  }

  function showPlaying(wanted) {
    isPlaying = wanted;
    toggle.ariaLabel = toggle.title = wanted ? "Pause" : "Play";
    toggle.replaceChildren(playerIcon(wanted ? "pause" : "play"));
  }

  /** A picture opens at its key moment, but Play tells it from the beginning. */
  function playOrPause(wanted) {
    if (wanted === isPlaying) return;
    if (play) return play(wanted);
    clearInterval(timer);
    showPlaying(wanted);
    if (!wanted) return;
    if (!hasMoved || after(at, 1) < 0) seek(Math.max(0, after(-1, 1)));
    hasMoved = true;
    const [pause, stride] = pace();
    timer = setInterval(() => {
      let to = at;
      for (let i = 0; i < stride && after(to, 1) >= 0; i++) to = after(to, 1);
      seek(to);
      if (after(at, 1) < 0 || !element.isConnected) playOrPause(false);
    }, pause);
  }

  /** `words` is a text, or a list of one element or none; `value` is what a screen reader says. */
  function show(position, words, time, value) {
    slider.value = at = position;
    slider.setAttribute("aria-valuetext", value);
    rail.style.setProperty("--now", percent(track.share(position)));
    clock.textContent = track.ticks?.length ? "" : time;
    if (typeof words === "string") sentence.replaceChildren(...coloured(words, colours));
    else if (sentence.firstChild !== (words[0] ?? null)) sentence.replaceChildren(...words);
    back.ariaDisabled = String(after(at, -1) < 0);
    forward.ariaDisabled = String(after(at, 1) < 0);
    for (const one of moments.children) one.ariaCurrent = one.position === at ? "step" : null;
  }

  /** Moments and their names are left out where they would cover more important ones. */
  function arrange() {
    width = rail.clientWidth;
    // A hidden rail has no width. If it is back before the next frame, the observer sees no change.
    if (!width) {
      sizes.unobserve(rail);
      sizes.observe(rail);
    }
    const taken = [], named = [], pen = document.createElement("canvas").getContext("2d");
    pen.font = "600 12px " + getComputedStyle(rail).fontFamily;
    labels.replaceChildren(...(track.ticks ?? []).map(([share, label]) => {
      const half = pen.measureText(label).width / 2;
      const left = `min(${100 * share}% - ${half}px, 100% - ${2 * half}px)`;
      return make("span", {"class": "ds-tick", style: `left:${left}`}, label);
    }));
    moments.replaceChildren(...track.moments.flatMap(([share, position, words, tone, icon]) => {
      const x = share * width, half = pen.measureText(words).width / 2;
      if (taken.some(other => Math.abs(other - x) < MOMENTS_APART)) return [];
      taken.push(x);
      const left = Math.max(-16, Math.min(x - half, width - 2 * half)), right = left + 2 * half;
      if (named.every(([from, to]) => right + LABELS_APART < from || to + LABELS_APART < left)) {
        named.push([left, right]);
        labels.append(make("span", {"class": "ds-name", style: `left:${left}px`}, words));
      }
      const one = button("", () => go(position), {"class": `ds-moment ds-${tone}`, title: words,
        "aria-label": words, style: "left:" + percent(share)});
      one.append(icon ? playerIcon(icon) : make("i", {}));
      return [Object.assign(one, {position, ariaCurrent: position === at ? "step" : null})];
    }).sort((a, b) => a.position - b.position));
    rail.classList.toggle("ds-named", named.length > 0);
  }

  /**
   * A track has: last; share(position), from 0 to 1, and nearest(share); ticks as [share, label];
   * moments as [share, position, words, tone, icon], the most important first; a notice; and span,
   * its two ends in CSS, if it is the time axis of the picture above it.
   */
  function lay(other) {
    track = other;
    slider.max = track.last;
    rail.style.marginLeft = track.span ? `max(8px, ${track.span[0]} - 44px)` : "";
    rail.style.marginRight = track.span ? `calc(${track.span[1]})` : "";
    notice.textContent = track.notice ?? "";
    arrange();
  }

  function drag(event) {
    const {left, width: length} = rail.getBoundingClientRect();
    const to = track.nearest(Math.max(0, Math.min(1, (event.clientX - left) / length)));
    if (to >= 0 && (to !== at || isPlaying)) go(to);
  }

  rail.addEventListener("pointerdown", event => {
    if (event.button || event.target.closest("button")) return;
    event.preventDefault();
    slider.focus({preventScroll: true});
    rail.setPointerCapture(event.pointerId);
    drag(event);
  });
  rail.addEventListener("pointermove", event => {
    if (rail.hasPointerCapture(event.pointerId)) drag(event);
  });
  slider.addEventListener("input", () => go(Number(slider.value)));
  element.addEventListener("keydown", event => {
    const direction = {ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1}[event.key];
    if (event.altKey || event.ctrlKey || event.metaKey || event.target.tagName === "SELECT") return;
    if (direction) step(direction);
    else if (event.key === "Home") go(Math.max(0, after(-1, 1)));
    else if (event.key === "End") go(Math.max(0, after(track.last + 1, -1)));
    else if (event.key === " " && event.target === slider) playOrPause(!isPlaying);
    else return;
    event.preventDefault();
    event.stopPropagation();
  });
  const sizes = new ResizeObserver(() => requestAnimationFrame(() => {
    if (rail.clientWidth !== width) arrange();
    stayLightBesideOldCards(element);
  }));
  sizes.observe(rail);

  if (inspect) {
    const opener = button("Inspect", () => { inspect.open = !inspect.open; },
      {"class": "ds-unfold", "aria-expanded": String(inspect.open)});
    opener.append(playerIcon("more"));
    inspect.addEventListener("toggle", () => { opener.ariaExpanded = String(inspect.open); });
    inspect.querySelector("summary").style.display = "none";
    buttons.append(opener);
  }
  return {element, buttons, lay, show, showPlaying, go, step, pause: () => playOrPause(false),
    focus: () => slider.focus({preventScroll: true})};
}

/** A track whose positions are at these shares, in order. */
function trackOf(shares) {
  const distance = (i, share) => Math.abs(shares[i] - share);
  return {last: shares.length - 1, share: i => shares[i], moments: [],
    nearest: share => shares.reduce(
      (best, _, i) => distance(i, share) <= distance(best, share) ? i : best, 0)};
}
