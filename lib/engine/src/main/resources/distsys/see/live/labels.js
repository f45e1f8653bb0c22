// Measures words and finds places for them. Mirrors Labels, Beside and Sheet of the library.

const pen = document.createElement("canvas").getContext("2d"), widths = new Map();
/** Sizes in pixels; negative for bold. */
const FONTS = {lb: 14, word: -14, num: 12, axis: 12, name: -16, say: 14, sayWrong: 14, loud: -16, loudWrong: -16};
/** How much wider and higher than its words a bubble is. */
const PADDINGS = {say: [16, 9], sayWrong: [41, 9], loud: [16, 16], loudWrong: [41, 16]};
let glyphs = {};
// Widths that were measured in a fallback font are wrong once the page's own has arrived.
document.fonts.addEventListener("loadingdone", () => {
  glyphs = {};
  widths.clear();
});
/** ASCII is added up letter by letter: labels with numbers are all different, and measuring each one is slow. Kerning is negligible. */
function width(look, text) {
  if (/[^ -~–…]/.test(text)) return measured(look, text);
  const known = glyphs[look] ??= [];
  let sum = 0;
  for (let i = 0; i < text.length; i++) sum += known[text.charCodeAt(i)] ??= measured(look, text[i]);
  return sum;
}
function measured(look, text) {
  const key = look + text;
  if (!widths.has(key)) {
    if (widths.size > 20000) widths.clear();
    pen.font = (FONTS[look] < 0 ? "600 " : "") + Math.abs(FONTS[look]) + "px var(--ds-sans)";
    widths.set(key, pen.measureText(text).width);
  }
  return widths.get(key);
}
function fit(look, text, most) {
  if (width(look, text) <= most) return text;
  const letters = [...text];
  let low = 0, high = letters.length;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (width(look, letters.slice(0, middle).join("") + "…") <= most) low = middle; else high = middle - 1;
  }
  return letters.slice(0, low).join("") + "…";
}

/** The text broken at spaces into at most so many lines; what is left over is cut off. */
function wrap(look, text, most, lines) {
  let rest = text.slice(0, most * lines).replace(/\s+/g, " ").trim(), out = "";
  for (let line = 1; line < lines && width(look, rest) > most; line++) {
    const fits = Math.max(1, fit(look, rest, most).length - 1), space = rest.lastIndexOf(" ", fits), end = space > 0 ? space : fits;
    out += rest.slice(0, end) + "\n";
    rest = rest.slice(end).trim();
  }
  return out + fit(look, rest, most);
}
/** The shapes that a label can take without losing a word, in a picture with so much room. */
function shapes(look, text, room) {
  const narrow = [190, 120].map(most => wrap(look, text, most, 3)).filter(s => s.replaceAll("\n", " ") === text);
  return [...new Set([wrap(look, text, Math.min(340, room - (PADDINGS[look]?.[0] ?? 0)), room < 340 ? 5 : 3), ...narrow])];
}

// A spot is [x, y, share of the label's width to the left of x, share of its height above y].
function besideLine(route, open) {
  const {x2, y1, y2} = route, down = y2 > y1, spots = open ? [[x2 + 10, y2, 0, 0.5], [x2 + 10, y2 - 1, 0, 1], [x2 + 10, y2 + 1, 0, 0]] : [];
  for (const share of [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82, 0.12, 0.88]) {
    const [x, y] = route.at(share);
    if (y1 === y2) spots.push([x, y - 4, 0.5, 1]); else spots.push([x + 5, y, 0, +down], [x - 5, y, 1, +!down]);
  }
  return spots;
}
const besideMark = ([x, y], r) => [1, 0].flatMap(up => [[0, 0.5], [2, 0], [-2, 1]].map(([dx, share]) => [x + dx, y + (up ? -r - 3 : r + 3), share, up]));
const besideSign = ([x, y], reach) => [[x + reach, y - 8, 0, 1], [x - reach, y - 8, 1, 1], [x + reach, y + 8, 0, 0], [x - reach, y + 8, 1, 0]];

/** Where a callout may stand, seen from what it names; the nearest first. */
const OFFSETS = [];
for (let dy = 4; dy <= 160; dy += 6) for (const dx of [0, 16, -16, 32, -32, 52, -52, 76, -76, 110, -110, 160, -160]) {
  const share = dx === 0 ? 0.5 : +(dx < 0), far = Math.hypot(dx, dy);
  if (far >= 16) OFFSETS.push([dx, -dy, share, 1, far], [dx, dy, share, 0, far]);
}
OFFSETS.sort((a, b) => a[4] - b[4]);
/** What a leader costs besides its length, in pixels, for each arrow and for each mark or node's line that it crosses. */
const OVER_ARROW = 30, OVER_RESERVED = 90;

/** Things by the columns of 32 pixels that they reach into, so that a label is compared only with what is near it. */
function Columns(right) {
  const all = [], columns = [], column = x => Math.max(0, Math.min(right, x)) >> 5;
  function add(thing, b = thing) {
    all.push(thing);
    for (let c = column(b[0]); c <= column(b[2]); c++) (columns[c] ??= []).push({thing, top: b[1], bottom: b[3]});
  }
  function near(b, test) {
    for (let c = column(b[0]); c <= column(b[2]); c++) {
      for (const one of columns[c] ?? []) if (one.top <= b[3] && one.bottom >= b[1] && test(one.thing)) return true;
    }
    return false;
  }
  return {all, add, near};
}

// No label lies on another, on a mark or on any line, and no arrow's name is close to an arrow with a different name.
function Labels(area) {
  const reserved = Columns(area[2]), taken = Columns(area[2]), lines = Columns(area[2]), avoid = line => lines.add(line, line.route.hull);
  const size = (look, text) => {
    const rows = text.split("\n"), [wider, higher] = PADDINGS[look] ?? [0, 0];
    return [Math.max(...rows.map(row => width(look, row))) + wider, rows.length * (Math.abs(FONTS[look]) + 2) + higher];
  };
  const box = ([w, h], x, y, left, above) => [x - w * left - 3, y - h * above, x + w * (1 - left) + 3, y + h * (1 - above)];
  function free(b) {
    if (b[0] < area[0] || b[2] > area[2] + 0.01 || b[1] < area[1] || b[3] > area[3]) return false;
    const letters = grown(b, -2, -1), covers = o => overlap(o, b);
    return !taken.near(b, covers) && !reserved.near(b, covers) && !lines.near(b, l => l.route.crosses(letters));
  }
  function place(look, texts, spots, arrow) {
    for (const text of texts) {
      const needs = size(look, text), boxes = spots.map(spot => box(needs, ...spot));
      for (const apart of arrow ? [14, 7] : [0]) {
        const misleads = (b, wider = grown(b, apart, apart)) =>
          lines.near(wider, l => l.name && l !== arrow && l.route.crosses(l.name === arrow.name ? b : wider));
        const b = boxes.find(b => free(b) && !(arrow && misleads(b)));
        if (b) { taken.add(b); return {look, text, box: b}; }
      }
    }
    return null;
  }
  function cost(leader, target) {
    if (taken.all.some(leader.crosses)) return Infinity;
    const own = boxAround(target, 1), length = Math.hypot(leader.x1 - target[0], leader.y1 - target[1]), steps = 1 + (length >> 3);
    const along = Array.from({length: steps + 1}, (_, i) => boxAround(leader.at(i / steps), 4));
    return length + OVER_RESERVED * reserved.all.filter(b => !overlap(b, own) && leader.crosses(b)).length
        + OVER_ARROW * lines.all.filter(l => along.some(l.route.crosses) && l.route.distance(target) > 2).length;
  }
  /** Further away, with a leader that ends radius pixels before one of the targets and costs less than least. */
  function callout(look, texts, targets, radius, least = Infinity) {
    let best = null;
    for (const text of texts) {
      const needs = size(look, text);
      for (const [tx, ty] of targets) for (const [dx, dy, left, above, far] of OFFSETS) {
        if (far >= least) break;
        const b = box(needs, tx + dx, ty + dy, left, above), shift = Math.max(area[0] - b[0], Math.min(0, area[2] - b[2]));
        b[0] += shift;
        b[2] += shift;
        if (!free(b)) continue;
        const x = Math.max(b[0], Math.min(b[2], tx)), y = Math.max(b[1], Math.min(b[3], ty));
        const leader = Route(x, y, ...Route(x, y, tx, ty).at(1 - radius / Math.max(radius + 1, Math.hypot(tx - x, ty - y))));
        const now = cost(leader, [tx, ty]);
        if (now < least) { best = {look, text, box: b, leader}; least = now; }
      }
      least -= OVER_RESERVED;
    }
    if (best) { taken.add(best.box); avoid({route: best.leader}); }
    return best;
  }
  /** Above all lanes, whatever lines cross there. */
  function onTop(look, text, [x, y]) {
    const needs = size(look, text), b = box(needs, Math.max(area[0] + 3, Math.min(x - needs[0] / 2, area[2] - needs[0] - 3)), 1, 0, 0);
    if (taken.near(b, o => overlap(o, b)) || b[3] > y - 12) return null;
    taken.add(b);
    return {look, text, box: b, leader: Route(Math.max(b[0] + 8, Math.min(x, b[2] - 8)), b[3], x, y - 12)};
  }

  return {reserve: b => reserved.add(b), avoid, place, callout, onTop};
}
