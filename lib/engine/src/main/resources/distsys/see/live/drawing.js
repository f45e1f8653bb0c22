// Draws the part of a run that is in view: what is outside is not in the page. Same signs and classes as the still picture.

/** More marks than that in view, and they are drawn as a few long paths without labels. */
const MANY = 450;
/** How a message with arguments begins, as in DiagramArrows. */
const RECORD = /^[\p{L}\p{N}_$.]+\(/u;

/** An attribute that is written only when it changes: what is not written need not be painted anew. */
function put(e, name, value) {
  if (e.getAttribute(name) !== value) e.setAttribute(name, value);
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
    const {side} = o, gaps = [];
    let last = -1;
    for (const i of story.lines.filter(i => side[i] >= 0)) {
      if (last >= 0 && side[i] !== side[last]) gaps.push(story.row[last]);
      last = i;
    }
    return {...o, gaps};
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
function Picture(svg, story, {notes, cut, title, selected, cast, knots = [], path = [], detail = {numbered: true, withArguments: true}}) {
  const n = story.lines.length, tight = n <= 3 ? 88 : n <= 5 ? 70 : n <= 8 ? 58 : n <= 14 ? 46 : n <= 40 ? 32 : 22;
  const radius = 5, casting = Casting(story, cast), head = Math.min(34, tight - 2);
  let row, top, bottom, height, half;
  /** Moves the lines apart, to make room for words: from 0 to 3. */
  function space(room) {
    row = tight + (n <= 14 ? 24 * room : 0);
    top = (notes.length || story.kind.includes("fail") ? 58 : 40) + 18 * room;
    bottom = top + Math.max(0, n - 1) * row;
    height = bottom + 62;
    half = 7;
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
      const walls = bands.filter(c => c.from <= a.d && c.until >= a.s && c.side[s.node] !== c.side[to]);
      const barriers = walls.flatMap(c => c.gaps).filter(g => g >= Math.min(i, j) && g < Math.max(i, j));
      // As in LaneLayout.limit: it must not seem to be lost after the partition has healed.
      const last = Math.max(...walls.map(c => c.until)), healed = walls.length && last < story.count ? X(story.time[last]) : Infinity;
      const y = i === j ? y1 : barriers.length ? gapBelow((i < j ? Math.min : Math.max)(...barriers)) : gapBelow(i < j ? j - 1 : j);
      return [x1, y1, Math.max(x1, Math.min(healed, Math.max(X(a.to), x1 + 26))), y];
    }
    if (a.d < 0) return [x1, y1, x1 + 34, y1 + 26 * Math.sign(Y(story.to[a.s]) - y1)];
    const e = allMarks[markOf[a.d]], x2 = markX(e), y2 = Y(e.node);
    return s ? [x1, y1, x2, y2] : [x2 - 30, y2 + 24 * Math.sign(Y(story.from[a.d]) - y2), x2, y2];
  }

  function sign(m) {
    const g = shape("g", "e", {transform: `translate(${m.x.toFixed(1)} ${m.y})`, "data-seq": story.seq[m.events[0]]}), has = k => m.events.some(i => story.kind[i] === k);
    if (m.events.length > 1) g.dataset.all = m.events.map(i => story.seq[i]).join(" ");
    g.append(shape("circle", "ds-hit", {r: 12}));
    if (has("fail")) g.append(target(0, 0));
    else if (has("crash")) g.append(badge("fault", "crash", 0, 0));
    else if (has("restart")) g.append(badge("rest", "restart", 0, 0));
    else g.append(shape("circle", "dot", {r: radius}));
    m.look = "e shown";
    return g;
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
      a.route = y1 === y2 && a.s >= 0 && a.d >= 0 ? Route(x1, y1, x2, y2, 0, 16) : routeAround(Route(x1, y1, x2, y2), dots, radius + 4, left - 4, right + 6);
      const onlyType = !detail.withArguments && RECORD.test(story.what[known]);
      a.name = story.short(onlyType ? story.type(known) : story.what[known]).replaceAll("\n", " ") + (a.lost ? " lost" : "");
      a.type = story.short(story.type(known));
      a.role = role(a);
      a.l = null;
    }
    const place = i => markOf[i] >= 0 ? [markX(allMarks[markOf[i]]), Y(story.node[i])] : flown.find(a => a.d === i && !many)?.route.at(1);
    const signs = notes.filter(([i]) => inView(i) && place(i)).reverse()
        .map(([event, text, bad]) => ({event, text, isWrong: bad, point: place(event)}));
    const pauses = [], shown = [];
    for (const o of story.troubles.filter(o => o.node >= 0 && span(o))) {
      const [x1, x2] = span(o), y = Y(o.node);
      if (o.kind === "pause") pauses.push([x1, y - 4, Math.max(x1 + 3, x2), y + 4]);
      if (o.kind === "fault" && inView(o.from)) signs.push({text: o.label, isFault: true, point: [x1, y]});
    }
    for (const c of bands.filter(span)) {
      const [x1, x2] = span(c);
      c.gaps.forEach((g, k) => shown.push({box: [x1, gapBelow(g) - half, Math.max(x1 + 6, x2), gapBelow(g) + half], text: k ? "" : c.what}));
    }
    const corners = story.lines.filter(i => cutAt.has(i)).map(i => [markX(cutAt.get(i)), Y(i)]);
    if (corners.length) { corners.unshift([corners[0][0], corners[0][1] - 28]); corners.push([corners.at(-1)[0], corners.at(-1)[1] + 28]); }
    const barriers = shown.map(({box: b}) => Route(b[0], b[3] - half, b[2], b[3] - half));
    const frontier = corners.slice(1).map((p, k) => Route(...corners[k], ...p));
    return {area: [left - 8, 0, wide, bottom + 46], radius, title, selected, many, marks, arrows: flown, signs, pauses, bands: shown, barriers, frontier,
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
    let longest = 30, at, text;
    for (const i of story.lines) longest = Math.max(longest, Math.min(wide < 500 ? 48 : 130, width("name", story.names[i])));
    left = Math.round(head + longest) + (wide < 500 ? 14 : 22);
    right = wide - 14;
    // The height changes only with the width: the controls below must not move while they are used.
    for (let room = wide < 500 ? 1 : 0; !text || resized && text.missing && room <= 3 && at.arrows.length <= CROWDED; room++) {
      if (resized) space(room);
      text = worded(at = scene());
    }
    svg.setAttribute("viewBox", `0 0 ${wide} ${height}`);
    svg.setAttribute("width", wide);
    svg.setAttribute("height", height);
    svg.style.cssText = "";
    const [back, instant, ways, names, points, labels, front] = Array.from({length: 7}, () => shape("g"));
    // What comes from before the view, or leaves it, ends at its edge.
    names.append(shape("rect", "paper", {width: left - 6, height}), shape("rect", "paper", {x: right + 8, width: 20, height}));
    const place = i => at.marks.includes(allMarks[markOf[i]]) ? [allMarks[markOf[i]].x, Y(story.node[i]), true] : [X(story.time[i]), 0, false];
    const share = i => (place(i)[0] - left) / (right - left);
    drawn = {seen: at.marks, flown: at.arrows, many: at.many, instant, ways, names, points, front, place, share,
      frame: {isTall: false, plot: [left - 6, 0, wide, bottom + 44]}, track: {span: [left + "px", wide - right + "px"], notice: grid(back)}};
    back.append(...at.bands.flatMap(({box: b}) => tear(b[0], b[2], b[1] + half)));
    back.append(...at.frontier.map(r => shape("path", "frontier", {d: r.path(0)})));
    for (const i of story.lines) life(back, i, longest);
    labels.append(...at.pauses.map(b => badge("fault", "pause", b[0], b[1] + 4)));
    if (!at.many) {
      ways.append(...at.arrows.map(arrow));
      points.append(...at.marks.map(m => m.g = sign(m)));
    }
    for (const {isFault, isWrong, point, event} of at.signs.filter(s => story.kind[s.event] !== "fail")) {
      if (isFault) labels.append(badge("fault", "", ...point));
      else if (isWrong && markOf[event] >= 0) labels.append(target(...point));
    }
    labels.append(...text.all.map(caption));
    svg.replaceChildren(back, instant, ways, names, points, labels, front);
    svg.dataset.missing = text.missing;
    return {marks: at.marks.length, hidden: text.hidden, lacking: text.lacking, many: at.many};
  }

  /** Draws the ticks, and returns what there is to say about them. */
  function grid(g) {
    const least = (view[1] - view[0]) * 70 / Math.max(80, right - left), step = [1, 2, 5].flatMap(k => Array.from({length: 14}, (_, e) => k * 10 ** e)).sort((a, b) => a - b).find(s => s >= least && (!story.explored || s >= STEP)) || 1e14;
    const biggest = view[1], [unit, size] = biggest >= 2e9 ? ["s", 1e9] : biggest >= 2e6 ? ["ms", 1e6] : biggest >= 2e3 ? ["µs", 1e3] : ["ns", 1];
    let ticks = [], free = -Infinity, last = "";
    for (let at = Math.ceil(view[0] / step) * step; at <= view[1]; at += step) ticks.push(at);
    // Between two knots time is to scale. Across them round times would suggest a scale, so the ticks are at the knots.
    const uneven = !detail.toScale && times.some(t => t > view[0] && t < view[1]);
    if (uneven) {
      ticks = [...ticks.filter(t => t < times[0] || t > times.at(-1)), ...times.filter(t => t >= view[0] && t <= view[1])].sort((a, b) => a - b);
    }
    const fine = 10 ** Math.max(0, Math.floor(Math.log10((view[1] - view[0]) / 500)));
    for (const at of ticks) {
      const x = X(at), label = story.explored ? story.moment(at) : uneven ? story.moment(Math.round(at / fine) * fine)
        : +(at / size).toPrecision(12) + " " + unit, half = width("axis", label) / 2;
      const fits = x - half > left - (uneven ? 7 : 20) && x + half < wide - (uneven ? 6 : 0);
      if (uneven && (!fits || x - half < free || label === last)) continue;
      if (fits) g.append(words("axis", x - half, bottom + 58, label));
      free = x + half + 24;
      last = label;
    }
    return uneven ? "time not to scale" : "";
  }
  function life(g, i, longest) {
    const y = Y(i);
    let x = left;
    for (const o of story.troubles.filter(o => o.node === i && (o.kind === "crash" || o.kind === "pause") && span(o))) {
      const x1 = inView(o.from) ? span(o)[0] : left, x2 = o.until < story.count && inView(o.until) ? span(o)[1] : right;
      g.append(line("life", x, y, x1, y), line("down", x1, y, x2, y));
      x = x2;
    }
    if (x < right) g.append(line("life", x, y, right, y));
    const tone = casting.tone(i), body = casting.body(i);
    drawn.names.append(shape("g", tone, {}, icon(body, "solid", head / 2, y, ICONS[body].length > 1 ? head : head * 5 / 6)),
      shape("g", "head " + (tone === "rest" ? "ink" : tone), {}, words("name", head + 7, y + 6, fit("name", story.names[i], longest))));
  }
  function group(look, a) {
    const g = shape("g", look);
    if (a.s >= 0) g.dataset.s = story.seq[a.s];
    if (a.d >= 0) g.dataset.d = story.seq[a.d];
    return g;
  }
  function arrow(a) {
    const g = group("m", a), arrives = a.d >= 0 && !a.lost;
    const known = a.s >= 0 ? a.s : a.d;
    g.append(shape("path", a.lost ? "lost" : "ln", {d: a.route.path(arrives ? radius + 10 : 0)}));
    if (arrives) g.append(shape("path", casting.isReply(known) ? "reply" : "hd", {d: "M" + a.route.head(radius + 3).map(xy).join("L") + "z"}));
    if (a.lost) g.append(...lostCross(a.route.x2, a.route.y2));
    a.look = `${a.role === "faint" ? "rest" : casting.message(known)} ${a.role}`.trim();
    g.setAttribute("class", "m " + a.look);
    return a.g = g;
  }

  function caption({look, text, box, leader, arrow: a, event, about}) {
    const g = a ? a.l = group("l " + a.look, a) : shape("g", look === "word" ? "fault" : ""), rows = text.split("\n");
    const high = (box[3] - box[1]) / rows.length;
    if (look === "say") g.dataset.i = event;
    if (leader) g.append(shape("path", "leader", {d: leader.path(0)}));
    if (look in PADDINGS) g.append(bubble(look, rows, box, about));
    else g.append(...rows.map((one, k) => words(look + " halo", box[0] + 3, box[1] + (k + 0.77) * high, one)));
    return g;
  }

  // Shades the past and the future of the event i, or nothing if that is -1. matches tells which events the filter lets through; path is
  // what to point out.
  function shade(i, tone, matches, path) {
    const {seen, flown, many} = drawn, of = j => j < 0 ? "x" : tone[j], isShaded = i >= 0 && tone[i] !== "n";
    const arrowTone = a => !isShaded ? "rest"
        : a.d >= 0 && story.kind[a.d] === "deliver" && "ps".includes(of(a.d)) ? "id1 p" : a.s >= 0 && "fs".includes(of(a.s)) ? "id2 f" : "rest x";
    if (many) return shadeMany(tone, arrowTone, matches);
    for (const m of seen) {
      const mine = m.events.includes(i), look = !isShaded ? m.look.replace(/ (why|[pfxs])\b/g, "") : mine ? "e s" : "e " + tone[m.events[0]];
      put(m.g, "class", look + (m.events.some(matches) ? "" : " ds-dim") + (m.events.some(j => path.has(j)) ? " why" : ""));
      put(m.g, "aria-pressed", String(mine));
    }
    for (const a of flown) {
      const look = (isShaded ? arrowTone(a) : a.look.replace(" why", "")) + (i >= 0 && (a.s === i || a.d === i) ? " hot" : "")
          + (a.s >= 0 && matches(a.s) || a.d >= 0 && matches(a.d) ? "" : " ds-dim") + (path.has(a.s) && path.has(a.d) ? " why" : "");
      put(a.g, "class", "m " + look);
      if (a.l) put(a.l, "class", "l " + look);
    }
  }

  function shadeMany(tone, arrowTone, matches) {
    const {seen, flown, ways, points} = drawn, lines = {}, dots = {};
    for (const a of flown) {
      if (!(a.s >= 0 && matches(a.s) || a.d >= 0 && matches(a.d))) continue;
      const [x1, y1, x2, y2] = ends(a), key = arrowTone(a) + (a.d >= 0 && story.kind[a.d] === "drop" ? "/lost" : "/ln");
      lines[key] = (lines[key] || "") + `M${x1.toFixed(0)} ${y1}L${x2.toFixed(0)} ${y2.toFixed(0)}`;
    }
    for (const m of seen) {
      if (!m.events.some(matches)) continue;
      const key = {p: "id1", f: "id2"}[tone[m.events[0]]] ?? "rest";
      dots[key] = (dots[key] || "") + `M${m.x.toFixed(1)} ${m.y - 4}v8`;
    }
    const fill = (g, all) => g.replaceChildren(...Object.keys(all).map(k => {
      const [t, own = "ln"] = k.split("/");
      return shape("g", "thin " + t, {}, shape("path", own, {d: all[k]}));
    }));
    fill(ways, lines);
    fill(points, dots);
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

  /** Takes what something else has drawn, in the form of drawn(). */
  function adopt(other) {
    drawn = other;
    wide = 0;
  }

  return {draw, adopt, shade, nearest, row: Y, markOf, marks: allMarks, drawn: () => drawn, arrows, warp, unwarp,
    timeAt: x => unwarp(warp(view[0]) + (x - left - 10) / (right - left - 24) * (warp(view[1]) - warp(view[0])))};
}
