// Draws the part of a run that is in view: what is outside is not in the page. Same signs and classes as the still picture.

const SVG = "http://www.w3.org/2000/svg";
/** More marks than that in view, and they are drawn as a few long paths without labels. */
const MANY = 450;
/** How a message with arguments begins, as in Layout. */
const RECORD = /^[\p{L}\p{N}_$.]+\(/u;

function shape(name, look, attributes) {
  const e = document.createElementNS(SVG, name);
  if (look) e.setAttribute("class", look);
  for (const k in attributes) e.setAttribute(k, attributes[k]);
  return e;
}
/** An attribute that is written only when it changes: what is not written need not be painted anew. */
function put(e, name, value) {
  if (e.getAttribute(name) !== value) e.setAttribute(name, value);
}
const line = (look, x1, y1, x2, y2) => shape("path", look, {d: "M" + x1 + " " + y1 + "L" + x2 + " " + y2});
const cross = (look, x, y, r) => shape("path", look, {d: `M${x - r} ${y - r}L${x + r} ${y + r}M${x - r} ${y + r}L${x + r} ${y - r}`});
function words(look, x, y, text) {
  const e = shape("text", look, {x, y});
  e.textContent = text;
  return e;
}

/** Maps a value from one rising list to the other, linearly between their entries; outside them it stays as it is. */
function interpolate(from, to, value) {
  if (!(value > from[0] && value < from.at(-1))) return value;
  let low = 0, high = from.length - 1;
  while (high - low > 1) { const middle = (low + high) >> 1; if (from[middle] <= value) low = middle; else high = middle; }
  return to[low] + (to[high] - to[low]) * (value - from[low]) / (from[high] - from[low]);
}

/** Partitions as bands: for each its begin and end and the rows below which it runs. */
function cuts(story) {
  return story.troubles.filter(o => o.kind === "cut").map(o => {
    const parts = o.what.split(/[/|]/).map(p => p.trim().split(/[\s,{}[\]]+/));
    const side = story.names.map(n => { let s = -1; parts.forEach((p, k) => { if (p.includes(n)) s = k; }); return s; });
    const gaps = [];
    let last = -1;
    for (const i of story.lines.filter(i => side[i] >= 0)) {
      if (last >= 0 && side[i] !== side[last]) gaps.push(story.row[last]);
      last = i;
    }
    return {...o, side, gaps};
  });
}

/** The marks of a run: one for each handler, with all it did at that instant. */
function marks(story) {
  const all = [], of = new Int32Array(story.count).fill(-1), last = new Array(story.names.length).fill(-1);
  for (let i = 0; i < story.count; i++) {
    if (!story.atNode[i] || !story.lines.includes(story.node[i])) continue;
    const n = story.node[i], before = last[n] < 0 ? null : all[last[n]], same = before && before.time === story.time[i];
    if (same && !RUNS.has(story.kind[i]) && story.kind[i] !== "crash") before.events.push(i);
    else { last[n] = all.length; all.push({node: n, time: story.time[i], events: [i], nth: same ? before.nth + 1 : 0}); }
    of[i] = last[n];
  }
  return {all, of};
}

// A picture of a story in an svg element. Its author's notes are [event, words, whether it is a violation]; cut lists the events of a cut.
// Knots are those of Warp: time, place, time, place, … Detail may change between two drawings; path lists more events that get a number.
function Picture(svg, story, {notes, cut, title, selected, knots = [], path = [], detail = {numbered: true, withArguments: true}}) {
  const n = story.lines.length, tight = n <= 3 ? 92 : n <= 4 ? 76 : n <= 5 ? 64 : n <= 6 ? 56 : n <= 14 ? 46 : n <= 40 ? 32 : 22;
  const radius = tight >= 56 ? 6 : 5;
  let row, top, bottom, height, half;
  /** Moves the lines apart, to make room for words: from 0 to 3. */
  function space(room) {
    row = tight + (n <= 14 ? 24 * room : 0);
    top = 40 + 18 * room;
    bottom = top + Math.max(0, n - 1) * row;
    height = bottom + 60 + (knots.length ? 18 : 0);
    half = Math.min(16, row / 3);
  }
  const bands = cuts(story), {all: allMarks, of: markOf} = marks(story), arrows = [];
  for (let i = 0; i < story.count; i++) {
    if (story.kind[i] === "send" && story.end[i] < 0 && story.to[i] >= 0) arrows.push({s: i, d: -1, from: story.time[i], to: story.time[i]});
    else if (story.kind[i] === "deliver" || story.kind[i] === "drop") {
      const s = story.cause[i];
      if (s >= 0) arrows.push({s, d: i, from: story.time[s], to: story.time[i]});
      else if (story.kind[i] === "deliver" && story.from[i] >= 0) arrows.push({s: -1, d: i, from: story.time[i], to: story.time[i]});
    }
  }
  let wide = 0, left = 90, right = 890, view = [0, 1], drawn = null;
  const Y = node => top + story.row[node] * row, gapBelow = r => top + (r + 0.5) * row;
  const times = knots.filter((_, k) => k % 2 === 0), places = knots.filter((_, k) => k % 2 === 1);
  const warp = time => detail.toScale ? time : interpolate(times, places, time);
  const unwarp = place => detail.toScale ? place : interpolate(places, times, place);
  const X = time => left + 10 + (warp(time) - warp(view[0])) / (warp(view[1]) - warp(view[0]) || 1) * (right - left - 24);
  const markX = m => Math.min(right + 4, X(m.time) + Math.min(14, (right - left) / 40) * m.nth);

  /** From its send to its end, in pixels; a loss ends on its way, in the first partition that stops it if there is one. */
  function ends(a) {
    const s = a.s >= 0 ? allMarks[markOf[a.s]] : null, lost = a.d >= 0 && story.kind[a.d] === "drop";
    const x1 = s ? markX(s) : 0, y1 = s ? Y(s.node) : 0;
    if (lost) {
      const to = story.to[a.d], i = story.row[s.node], j = story.row[to];
      const barriers = bands.filter(c => c.from <= a.d && c.until >= a.s && c.side[s.node] !== c.side[to]).flatMap(c => c.gaps)
          .filter(g => g >= Math.min(i, j) && g < Math.max(i, j));
      const y = i === j ? y1 : barriers.length ? gapBelow((i < j ? Math.min : Math.max)(...barriers)) + half / 2 : gapBelow(i < j ? j - 1 : j);
      return [x1, y1, Math.max(X(a.to), x1 + 26), y];
    }
    if (a.d < 0) return [x1, y1, x1 + 34, y1 + 26 * Math.sign(Y(story.to[a.s]) - y1)];
    const e = allMarks[markOf[a.d]], x2 = markX(e), y2 = Y(e.node);
    return s ? [x1, y1, x2, y2] : [x2 - 30, y2 + 24 * Math.sign(Y(story.from[a.d]) - y2), x2, y2];
  }

  function sign(m) {
    const g = shape("g", "e", {transform: `translate(${m.x.toFixed(1)} ${m.y})`, "data-seq": story.seq[m.events[0]]}), has = k => m.events.some(i => story.kind[i] === k);
    if (m.events.length > 1) g.dataset.all = m.events.map(i => story.seq[i]).join(" ");
    g.append(shape("circle", "ds-hit", {r: 12}));
    if (has("fail")) g.append(...warning(0, 7));
    else if (has("crash")) g.append(cross("crash", 0, 0, 6));
    else if (has("restart")) g.append(shape("circle", "up", {r: radius}));
    else if (has("send") || has("deliver")) g.append(shape("circle", "dot", {r: radius}));
    else if (has("log")) g.append(shape("path", "dot", {d: "M-4 -4h8v8h-8z"}));
    else g.append(line("tk", 0, -6, 0, 6));
    return g;
  }
  function warning(x, y) {
    return [shape("path", "bad", {d: `M${x} ${y - 18}l10 18h-20z`}), words("bang", x, y - 3, "!")];
  }

  const cutAt = new Map(cut.filter(i => markOf[i] >= 0).map(i => [story.node[i], allMarks[markOf[i]]]));
  /** "hot" if the message crosses the cut, "faint" if it is wholly on one side, else nothing. */
  function role(a) {
    const known = a.s >= 0 ? a.s : a.d, from = cutAt.get(story.from[known]), to = cutAt.get(story.to[known]);
    if (a.lost || !from || !to) return "";
    const side = (m, i) => i < m.events[0] ? -1 : i > m.events.at(-1) ? 1 : 0, both = side(from, a.s) * (a.d < 0 ? 1 : side(to, a.d));
    return both < 0 ? "hot" : both > 0 ? "faint" : "";
  }
  const inView = i => story.time[i] >= view[0] && story.time[i] <= view[1];
  /** The left and right ends of what goes wrong from one event to another; null if it is out of view. */
  function span(o) {
    const begins = story.time[o.from], stops = o.until < story.count ? story.time[o.until] : Infinity;
    return begins > view[1] || stops < view[0] ? null : [X(Math.max(begins, view[0])), X(Math.min(stops, view[1]))];
  }

  /** Where everything in view is, in pixels. */
  function scene() {
    const marks = allMarks.filter(m => m.time >= view[0] && m.time <= view[1]).map(m => Object.assign(m, {x: markX(m), y: Y(m.node), g: null}));
    const flown = arrows.filter(a => a.from <= view[1] && a.to >= view[0]), many = marks.length > MANY, dots = marks.map(m => [m.x, m.y]);
    for (const a of many ? [] : flown) {
      const known = a.s >= 0 ? a.s : a.d, [x1, y1, x2, y2] = ends(a);
      a.lost = a.d >= 0 && story.kind[a.d] === "drop";
      a.route = y1 === y2 && a.s >= 0 && a.d >= 0 ? Route(x1, y1, x2, y2, 0, half) : routeAround(Route(x1, y1, x2, y2), dots, radius + 4, left - 4, right + 6);
      const onlyType = !detail.withArguments && RECORD.test(story.what[known]);
      a.name = story.short(onlyType ? story.type(known) : story.what[known]).replaceAll("\n", " ") + (a.lost ? " lost" : "");
      a.type = story.short(story.type(known));
      a.role = role(a);
      a.l = null;
    }
    const place = i => markOf[i] >= 0 ? [markX(allMarks[markOf[i]]), Y(story.node[i])] : flown.find(a => a.d === i && !many)?.route.at(1);
    const signs = notes.filter(([i]) => inView(i) && place(i)).reverse()
        .map(([event, text, bad]) => ({event, text, look: bad ? "badname" : "flagname", point: place(event)}));
    const pauses = [], shown = [];
    for (const o of story.troubles.filter(o => o.node >= 0 && span(o))) {
      const [x1, x2] = span(o), y = Y(o.node);
      if (o.kind === "pause") pauses.push([x1, y - 9, Math.max(x1 + 3, x2), y + 9]);
      if (o.kind === "fault" && inView(o.from)) signs.push({text: faultName(story.type(o.from)), look: "faultname", point: [x1, y]});
    }
    // A sign stands above its event, unless it would hide an arrow's head there and no arrow is below.
    for (const s of signs) {
      const [x, y] = s.point, above = [x - 9, y - radius - 21, x + 9, y - radius - 3], below = [x - 9, y + radius + 3, x + 9, y + radius + 21];
      const hides = !many && flown.some(a => !a.lost && a.d >= 0 && a.route.x2 === x && a.route.y2 === y && a.route.crosses(above));
      s.box = hides && !flown.some(a => a.route.crosses(below)) ? below : above;
    }
    for (const c of bands.filter(span)) {
      const [x1, x2] = span(c);
      c.gaps.forEach((g, k) => shown.push({box: [x1, gapBelow(g) - half, Math.max(x1 + 6, x2), gapBelow(g) + half], text: k ? "" : parted(c.what)}));
    }
    const corners = story.lines.filter(i => cutAt.has(i)).map(i => [markX(cutAt.get(i)), Y(i)]);
    if (corners.length) { corners.unshift([corners[0][0], corners[0][1] - 28]); corners.push([corners.at(-1)[0], corners.at(-1)[1] + 28]); }
    const barriers = shown.map(({box: b}) => Route(b[0], b[3] - half / 2, b[2], b[3] - half / 2));
    const frontier = corners.slice(1).map((p, k) => Route(...corners[k], ...p));
    return {area: [left - 8, 0, wide, bottom + 34], radius, title, selected, many, marks, arrows: flown, signs, pauses, bands: shown, barriers, frontier,
      numbered: detail.numbered, pointedAt: new Set([...signs.map(s => s.event), selected, ...cut, ...path]),
      lines: [...barriers, ...frontier], reserved: story.lines.map(i => [left, Y(i) - 3, right, Y(i) + 3])};
  }
  function worded(at) {
    if (at.many) return {all: [], lacking: [], hidden: 0, missing: 0};
    if (at.arrows.length > 2 * CROWDED) return captions(story, at, true);
    const full = captions(story, at, false), shortens = at.arrows.some(a => a.name.length > TERSE_NAME);
    const terse = shortens && (full.missing || full.hidden > 2) ? captions(story, at, true) : full;
    return terse.missing < full.missing || terse.missing === full.missing && terse.hidden < full.hidden - 1 ? terse : full;
  }

  /** Draws what happens in the time from view[0] to view[1], on so many pixels. */
  function draw(newView, pixels) {
    const resized = pixels !== wide;
    view = newView;
    wide = pixels;
    let pill = 44, at, text;
    for (const name of story.lines.map(i => story.names[i])) pill = Math.max(pill, Math.min(wide < 500 ? 70 : 120, width("name", name)) + (tight < 30 ? 12 : 24));
    left = 8 + pill + (wide < 500 ? 8 : 18);
    right = wide - 14;
    // The height changes only with the width: the controls below must not move while they are used.
    for (let room = wide < 500 ? 1 : 0; !text || resized && text.missing && room <= 3 && at.arrows.length <= CROWDED; room++) {
      if (resized) space(room);
      text = worded(at = scene());
    }
    svg.setAttribute("viewBox", `0 0 ${wide} ${height}`);
    svg.setAttribute("width", wide);
    svg.setAttribute("height", height);
    const [back, instant, ways, names, points, labels, front] = Array.from({length: 7}, () => shape("g"));
    // What comes from before the view, or leaves it, ends at its edge.
    names.append(shape("rect", "edge", {x: 0, y: 0, width: left - 6, height: height}), shape("rect", "edge", {x: right + 8, y: 0, width: 20, height: height}));
    drawn = {seen: at.marks, flown: at.arrows, many: at.many, instant, ways, names, points, front};
    const rectangle = (look, b, rx) => shape("rect", look, {x: b[0], y: b[1], width: b[2] - b[0], height: b[3] - b[1], rx});
    grid(back);
    back.append(...at.bands.map(band => rectangle("band", band.box, 0)), ...at.barriers.map(r => shape("path", "cut", {d: r.path(0)})));
    back.append(...at.frontier.map(r => shape("path", "frontier", {d: r.path(0)})));
    for (const i of story.lines) life(back, i, pill);
    back.append(...at.pauses.map(b => rectangle("pause", b, 3)));
    if (!at.many) {
      ways.append(...at.arrows.map(arrow));
      points.append(...at.marks.map(m => m.g = sign(m)));
    }
    for (const {look, point: [x, y], box} of at.signs.filter(s => story.kind[s.event] !== "fail")) {
      const away = Math.sign(box[1] - y);
      if (look === "badname") labels.append(...warning(x, box[3]));
      else if (look === "faultname") labels.append(shape("path", "bolt", {d: `M${x + 3} ${box[1] + 2}l-8 10h4l-2 6l8 -10h-4z`}));
      else labels.append(shape("path", "flag", {d: `M${x} ${y + away * (radius + 3)}l-6 ${away * 11}h12z`}));
    }
    labels.append(...text.all.map(caption));
    svg.replaceChildren(back, instant, ways, names, points, labels, front);
    svg.dataset.missing = text.missing;
    return {marks: at.marks.length, hidden: text.hidden, lacking: text.lacking, many: at.many};
  }

  function grid(g) {
    const least = (view[1] - view[0]) * 70 / Math.max(80, right - left), step = [1, 2, 5].flatMap(k => Array.from({length: 14}, (_, e) => k * 10 ** e)).sort((a, b) => a - b).find(s => s >= least && (!story.explored || s >= STEP)) || 1e14;
    const biggest = view[1], [unit, size] = biggest >= 2e9 ? ["s", 1e9] : biggest >= 2e6 ? ["ms", 1e6] : biggest >= 2e3 ? ["µs", 1e3] : ["ns", 1];
    let ticks = [], free = -Infinity, last = "";
    for (let at = Math.ceil(view[0] / step) * step; at <= view[1]; at += step) ticks.push(at);
    // Between two knots time is to scale. Across them round times would suggest a scale, so the ticks are at the knots.
    const uneven = !detail.toScale && times.some(t => t > view[0] && t < view[1]);
    if (uneven) {
      ticks = [...ticks.filter(t => t < times[0] || t > times.at(-1)), ...times.filter(t => t >= view[0] && t <= view[1])].sort((a, b) => a - b);
      g.append(words("axis ds-notice", wide < 500 ? left - 4 : left, bottom + 66, wide < 500 ? "time not to scale" : "time not to scale: spaced by causal step"));
    }
    const fine = 10 ** Math.max(0, Math.floor(Math.log10((view[1] - view[0]) / 500)));
    for (const at of ticks) {
      const x = X(at), label = story.explored ? story.moment(at) : uneven ? story.moment(Math.round(at / fine) * fine)
        : +(at / size).toPrecision(12) + " " + unit, half = width("axis", label) / 2;
      const fits = x - half > left - (uneven ? 7 : 20) && x + half < wide - (uneven ? 6 : 0);
      if (uneven && (!fits || x - half < free || label === last)) continue;
      g.append(line("grid", x, top - 24, x, bottom + 30));
      if (fits) g.append(words("axis", x - half, bottom + 48, label));
      free = x + half + 24;
      last = label;
    }
  }
  function life(g, i, pill) {
    const y = Y(i);
    let x = left;
    for (const o of story.troubles.filter(o => o.node === i && o.kind === "crash" && span(o))) {
      const x1 = inView(o.from) ? span(o)[0] : left, x2 = o.until < story.count && inView(o.until) ? span(o)[1] : right;
      g.append(line("life", x, y, x1, y), line("down", x1, y, x2, y));
      x = x2;
    }
    if (x < right) g.append(line("life", x, y, right, y));
    const high = row < 30 ? 18 : 26;
    drawn.names.append(shape("rect", "pill", {x: 4, y: y - high / 2, width: pill, height: high, rx: high / 2}), words("name", 4 + pill / 2, y + 5, fit("name", story.names[i], pill - 12)));
  }
  function group(look, a) {
    const g = shape("g", look);
    if (a.s >= 0) g.dataset.s = story.seq[a.s];
    if (a.d >= 0) g.dataset.d = story.seq[a.d];
    return g;
  }
  function arrow(a) {
    const g = group("m", a), arrives = a.d >= 0 && !a.lost;
    g.append(shape("path", a.lost ? "lost" : "ln", {d: a.route.path(arrives ? radius + 8 : 0)}));
    if (arrives) g.append(shape("path", "hd", {d: "M" + a.route.head(radius + 2).map(xy).join("L") + "z"}));
    if (a.lost) g.append(cross("end", a.route.x2, a.route.y2, 4));
    return a.g = g;
  }
  function caption({look, text, box, leader, arrow: a, event}) {
    const g = a ? a.l = group("l", a) : shape("g"), rows = text.split("\n"), high = (box[3] - box[1]) / rows.length;
    const x = look === "num" || look === "upname" ? (box[0] + box[2]) / 2 : box[0] + 3;
    if (look === "say") g.dataset.i = event;
    if (leader) g.append(shape("path", "leader", {d: leader.path(0)}));
    g.append(...rows.map((one, k) => words(look + " halo", x, box[1] + (k + 0.77) * high, one)));
    return g;
  }

  // Shades for the selected event i, or -1; the line of the instant now, ring, messages on their way. matches tells which events the
  // filter lets through; path is what to point out. A simple diagram has no legend, so its arrows are not shaded.
  function shade(i, tone, matches, path, now, simple) {
    const {seen, flown, many, instant, front} = drawn, of = j => j < 0 ? "x" : tone[j];
    const arrowTone = a => simple || tone[i] === "n" ? "n"
      : a.d >= 0 && story.kind[a.d] === "deliver" && "ps".includes(of(a.d)) ? "p" : a.s >= 0 && "fs".includes(of(a.s)) ? "f" : "x";
    front.replaceChildren();
    instant.replaceChildren();
    if (many) {
      shadeMany(tone, arrowTone, matches);
    } else {
      for (const m of seen) {
        const mine = m.events.includes(i), t = i < 0 ? "n" : mine ? "s" : tone[m.events[0]];
        put(m.g, "class", "e " + t + (m.events.some(matches) ? "" : " ds-dim") + (m.events.some(j => path.has(j)) ? " why" : ""));
        put(m.g, "aria-pressed", String(mine));
      }
      for (const a of flown) {
        const look = (i < 0 ? a.role || "n" : arrowTone(a)) + (i >= 0 && (a.s === i || a.d === i) ? " hot" : "") + (a.s >= 0 && matches(a.s) || a.d >= 0 && matches(a.d) ? "" : " ds-dim")
            + (path.has(a.s) && path.has(a.d) ? " why" : "");
        put(a.g, "class", "m " + look);
        if (a.l) put(a.l, "class", "l " + look);
      }
    }
    const at = story.time[now];
    if (at < view[0] || at > view[1]) return null;
    instant.append(line("now", X(at), top - 24, X(at), bottom + 30));
    if (i < 0) return null;
    if (!many) for (const a of flown) {
      if (a.s < 0 || a.s > i || a.d >= 0 && a.d <= i || a.d < 0) continue;
      const [cx, cy] = a.route.at(Math.max(0.08, Math.min(0.92, (warp(at) - warp(a.from)) / Math.max(1, warp(a.to) - warp(a.from)))));
      front.append(shape("circle", "fly", {cx, cy, r: 4}));
    }
    const m = markOf[i] >= 0 ? allMarks[markOf[i]] : null;
    if (m) {
      const g = shape("g", "sel", {transform: `translate(${markX(m).toFixed(1)} ${Y(m.node)})`});
      g.append(shape("circle", "ring", {r: 12}), shape("path", "gem", {d: "M0 -9L9 0L0 9L-9 0Z"}));
      front.append(g);
    }
    return m;
  }
  function shadeMany(tone, arrowTone, matches) {
    const {seen, flown, ways, points} = drawn, lines = {}, dots = {};
    for (const a of flown) {
      if (!(a.s >= 0 && matches(a.s) || a.d >= 0 && matches(a.d))) continue;
      const [x1, y1, x2, y2] = ends(a), key = arrowTone(a) + (a.d >= 0 && story.kind[a.d] === "drop" ? " lost" : " ln");
      lines[key] = (lines[key] || "") + `M${x1.toFixed(0)} ${y1}L${x2.toFixed(0)} ${y2.toFixed(0)}`;
    }
    for (const m of seen) {
      if (!m.events.some(matches)) continue;
      const key = tone[m.events[0]];
      dots[key] = (dots[key] || "") + `M${m.x.toFixed(1)} ${m.y - 4}v8`;
    }
    const fill = (g, all, look) => g.replaceChildren(...Object.keys(all).map(k => {
      const [t, own] = k.split(" "), outer = shape("g", "thin " + t);
      outer.append(shape("path", own || look, {d: all[k]}));
      return outer;
    }));
    fill(ways, lines);
    fill(points, dots, "tk");
  }

  /** The event nearest to a point of the picture, or -1. */
  function nearest(x, y) {
    let best = -1, least = 24 * 24;
    for (const m of drawn.seen) {
      const d = (m.x - x) ** 2 + (m.y - y) ** 2;
      if (d < least) { least = d; best = m.events[0]; }
    }
    return best;
  }

  return {draw, shade, nearest, height: () => height, markOf, marks: allMarks, drawn: () => drawn, arrows, warp, unwarp,
    timeAt: x => unwarp(warp(view[0]) + (x - left - 10) / (right - left - 24) * (warp(view[1]) - warp(view[0])))};
}
