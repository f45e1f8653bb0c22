// Two runs in one picture, and what a pointer in it means. Difference.java explains the fates: s, m, n and g.

/** How near a pointer must be to a node's line, or else to a message, in pixels. */
const NEAR_LINE = 9, NEAR_MESSAGE = 18;
/** How many pixels a mark should have when the view is chosen; and the most marks that a view may have. */
const MARK_ROOM = 14, MOST_MARKS = 300;

const FATE_LOOKS = {s: "rest ds-s", m: "id1 ds-m", n: "id2 ds-n", g: "fault ds-g"};

/** An answer of the engine, read: the events of both runs, and the messages of the new one, named as MessageName.java names them. */
function Changed(answer) {
  const trace = read(answer.trace), {fates} = answer, counts = new Map(), messages = new Map();
  const isActive = new Set([...trace.from, ...trace.to]), all = trace.names.map((_, node) => node);
  const lines = all.length > 8 && isActive.size > 2 ? all.filter(node => isActive.has(node)) : all;
  const story = Story(trace, all.map(() => ({})), lines, JSON.parse(answer.faults));
  for (let i = 0; i < story.count; i++) {
    if (fates[i] === "g") continue;
    if (story.kind[i] === "send") {
      const from = story.from[i], to = story.to[i], type = story.type(i), key = `${from} ${to} ${type}`;
      counts.set(key, (counts.get(key) ?? 0) + 1);
      messages.set(i, {send: i, end: -1, key: `${key} ${counts.get(key)}`, name: {type, from, to, nth: counts.get(key)}});
    } else if ((story.kind[i] === "deliver" || story.kind[i] === "drop") && messages.get(story.cause[i])?.end < 0) {
      messages.get(story.cause[i]).end = i;
    }
  }
  // A message that now arrives too late must be drawn as on its way, though its ghost has arrived.
  for (const {send, end} of messages.values()) story.end[send] = end;
  // Each message has its name by now, so its label can replace its text.
  const labels = new Map(answer.labels);
  story.what.forEach((text, i) => { if (story.from[i] >= 0 && labels.has(text)) story.what[i] = labels.get(text); });
  return {...answer, story, messages};
}

/** `choose` is given {message} or {node, at}; `moved` is called when other things have come into view. */
function DifferencePicture(choose, moved) {
  const svg = shape("svg", "ds-ln", {role: "img"}), box = make("div", {}, svg), note = make("span", {"class": "ds-note"});
  const earlier = button("◂ Earlier", () => pan(-0.6)), later = button("Later ▸", () => pan(0.6));
  const out = button("−", () => zoom(2), {"aria-label": "show more time"});
  const into = button("+", () => zoom(0.5), {"aria-label": "show less time"});
  let run, picture, view, pixels = 0, isChanged = false, isMoved = false, chosen = null, pointed = null;
  const room = () => Math.max(260, Math.floor(box.clientWidth) || 900), last = () => Math.max(1, run.story.time.at(-1));
  const marksIn = ([from, to]) => picture.marks.filter(m => m.time >= from && m.time <= to);

  /** From the first message to the last difference, or as much of that as has room, from just before the first difference. */
  function suitable() {
    const {story, fates} = run, times = test => story.time.filter((_, i) => test(i));
    const telling = times(i => !["start", "fire", "sync", "heal", "calm", "resume"].includes(story.kind[i]));
    const differing = times(i => fates[i] !== "s" && story.kind[i] !== "fire"), isSet = hello.to > hello.from;
    let from = isSet ? hello.from : telling[0] ?? 0, to = isSet ? hello.to : telling.at(-1) ?? last();
    if (differing.length) [from, to] = [Math.min(from, differing[0]), Math.max(isSet ? to : 0, differing.at(-1))];
    if (differing.length && view && view[0] <= differing[0] && view[1] >= differing.at(-1)) return view;
    const marks = marksIn([from, to]), most = Math.max(20, Math.floor(room() / MARK_ROOM));
    if (marks.length > most) {
      const focus = differing.length ? marks.findLastIndex(m => m.time <= differing[0]) : run.failure ? marks.length : 0;
      const first = Math.max(0, Math.min(focus - (most >> 2), marks.length - most));
      [from, to] = [marks[first].time, marks[first + most - 1].time];
    }
    const margin = Math.max(1, (to - from) / 30 || to / 10);
    return [Math.max(0, from - margin), to + margin];
  }

  function look(wanted) {
    view = wanted;
    const {story, fates} = run, result = picture.draw(view, pixels = room()), {seen, flown} = picture.drawn();
    const fate = i => FATE_LOOKS[fates[i]];
    if (result.many) picture.shade(-1, story.seq.map(() => "n"), () => true, new Set());
    for (const a of result.many || !isChanged ? [] : flown) for (const g of [a.g, a.l]) g?.setAttribute("class", fate(a.d < 0 ? a.s : a.d));
    for (const m of result.many ? [] : seen) m.g.setAttribute("class", "shown " + (isChanged ? fate(m.events[0]) : ""));
    for (const g of isChanged ? svg.querySelectorAll("[data-i]") : []) g.setAttribute("class", fate(+g.dataset.i));
    const span = story.moment(Math.round(view[0])) + " to " + story.moment(Math.round(Math.min(view[1], last())));
    svg.setAttribute("aria-label", `Space-time diagram, ${span}. The list below has its messages.`);
    const beyond = story.time.filter((t, i) => fates[i] !== "s" && (t < view[0] || t > view[1])).length;
    note.textContent = beyond ? `${number(beyond)} ${beyond === 1 ? "difference is" : "differences are"} out of view` : "";
    for (const [one, isIdle] of [[earlier, view[0] <= 0], [later, view[1] >= last()], [out, view[0] <= 0 && view[1] >= last()]]) {
      one.ariaDisabled = String(isIdle);
    }
    highlight(chosen);
    moved();
  }

  function move(from, span) {
    isMoved = true;
    const start = Math.max(0, Math.min(from, last() * 1.02 - span)), marks = marksIn([start, start + span]);
    const limit = marks.slice(MOST_MARKS).find(m => m.time > start + span / 4)?.time ?? Infinity;
    look([start, Math.max(start + 100, Math.min(start + span, last() * 1.02, limit))]);
  }
  const pan = by => move(view[0] + by * (view[1] - view[0]), view[1] - view[0]);
  function zoom(by) {
    const at = chosen && (chosen.at ?? run.story.time[chosen.message.send]), span = view[1] - view[0];
    const middle = at !== null && at >= view[0] && at <= view[1] ? at : view[0] + span / 2;
    move(middle - (middle - view[0]) * by, span * by);
  }

  const rows = () => run.story.lines.map(picture.row);
  const arrows = () => picture.drawn().many ? [] : picture.drawn().flown.filter(a => run.fates[a.d] !== "g" && run.messages.has(a.s));

  function under(event) {
    const frame = svg.getBoundingClientRect(), scale = pixels / frame.width;
    const point = [(event.clientX - frame.left) * scale, (event.clientY - frame.top) * scale];
    const row = rows().findIndex(y => Math.abs(y - point[1]) <= NEAR_LINE);
    const named = arrows().find(a => a.l?.contains(event.target));
    const [nearest] = arrows().map(a => [a, a.route.distance(point)]).sort((a, b) => a[1] - b[1]);
    const arrow = named ?? (nearest && nearest[1] <= (row < 0 ? NEAR_MESSAGE : 2) ? nearest[0] : null);
    if (arrow) return {message: run.messages.get(arrow.s)};
    return row < 0 ? null : {node: run.story.lines[row], at: rounded(Math.max(view[0], picture.timeAt(point[0])), 100)};
  }
  /** To the largest power of ten that is at most one such part of the view. */
  function rounded(nanos, parts) {
    const step = 10 ** Math.max(0, Math.floor(Math.log10((view[1] - view[0]) / parts)));
    return Math.round(nanos / step) * step;
  }

  function highlight(choice) {
    chosen = choice;
    const sign = (look, what) => {
      if (what?.message) return arrows().filter(a => a.s === what.message.send).map(a => shape("path", look, {d: a.route.path(0)}));
      const y = what && rows()[run.story.lines.indexOf(what.node)], zero = picture.timeAt(0);
      return y ? [line(look, ...[-9, 9].flatMap(dy => [(what.at - zero) / (picture.timeAt(1) - zero), y + dy]))] : [];
    };
    picture.drawn().instant.replaceChildren(...sign("ds-pointed", pointed), ...sign("ds-chosen", chosen));
  }
  function point(at) {
    pointed = at;
    svg.style.cursor = pointed ? "pointer" : "";
    highlight(chosen);
  }

  svg.addEventListener("click", event => choose(under(event)));
  svg.addEventListener("pointermove", event => point(event.pointerType === "mouse" ? under(event) : null));
  svg.addEventListener("pointerleave", () => point(null));
  new ResizeObserver(() => {
    if (picture && box.clientWidth && room() !== pixels) look(isMoved ? view : suitable());
  }).observe(box);

  return {
    element: box, controls: make("div", {"class": "ds-row ds-zoom"}, note, earlier, later, out, into), highlight, rounded, view: () => view,
    show(changed, differs) {
      [run, isChanged, chosen, pointed] = [changed, differs, null, null];
      const culprit = run.story.place.get(run.culprit), notes = culprit === undefined ? [] : [[culprit, "fails here", true]];
      picture = Picture(svg, run.story, {notes, cut: [], title: run.failure, selected: -1, cast: JSON.parse(run.cast)});
      const first = run.story.time[run.fates.search(/[^s]/)];
      look(isMoved && !(first < view[0] || first > view[1]) ? view : suitable());
    },
  };
}
