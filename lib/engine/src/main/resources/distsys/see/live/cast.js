// The cast, for a page that draws a trace itself. Mirrors Cast, Bubble and CastRun of the library.

const SVG = "http://www.w3.org/2000/svg";

function shape(name, look, attributes, ...children) {
  const e = document.createElementNS(SVG, name);
  if (look) e.setAttribute("class", look);
  for (const k in attributes) e.setAttribute(k, attributes[k]);
  e.append(...children);
  return e;
}

const line = (look, x1, y1, x2, y2) => shape("path", look, {d: `M${x1} ${y1}L${x2} ${y2}`});
const words = (look, x, y, text) => shape("text", look, {x, y}, text);

/** A machine's first layer is its inside. */
function icon(name, look, x, y, size) {
  return shape("g", "", {transform: `translate(${x} ${y}) scale(${size / 256})`},
    ...ICONS[name].map((d, i, all) => shape("path", i < all.length - 1 ? "tint" : look, {d})));
}

const badge = (tone, name, x, y) => shape("g", tone, {},
  shape("circle", "badge", {cx: x, cy: y, r: 13}),
  name ? icon(name, "paper", x, y, 16) : words("initial", x, y + 5, "!"));

const target = (cx, cy) => shape("g", "harm", {},
  shape("circle", "target", {cx, cy, r: 11}), shape("circle", "solid", {cx, cy, r: 4}));

const lostCross = (x, y) => ["rim", "end"]
  .map(look => shape("path", look, {d: `M${x - 5} ${y - 5}l10 10m0-10l-10 10`}));

function tear(from, to, y) {
  const teeth = Math.max(1, Math.round((to - from) / 10)), by = (to - from) / teeth;
  const edge = Array.from({length: teeth}, (_, i) => i % 2 ? -6 : 6);
  const forth = `M${from} ${y - 7}` + edge.map(dy => `l${by} ${dy}`).join("");
  const back = edge.reverse().map(dy => `l${-by} ${-dy}`).join("");
  return [shape("path", "torn", {d: `${forth}l0 8${back}z`}),
    shape("path", "tear", {d: `${forth}m0 8${back}`})];
}

/** Around words that labels.js has placed, with a tail if it is right above or below the point. */
function bubble(look, rows, [left, top, right, bottom], [x, y]) {
  const isLoud = look.startsWith("loud"), isWrong = look.endsWith("Wrong"), side = y > top ? 1 : -1;
  const edge = side > 0 ? bottom : top, foot = Math.max(left + 16, Math.min(right - 16, x));
  const body = isLoud ? "solid" : "bubble", middle = (top + bottom) / 2, high = isLoud ? 18 : 16;
  const g = shape("g", `${isLoud ? "callout" : "speech"} ${isWrong ? "harm" : "ink"}`, {},
    shape("rect", body, {x: left, y: top, width: right - left, height: bottom - top, rx: 8}));
  if (Math.abs(y - edge) < 26 && foot === x) {
    g.append(shape("path", body, {d: `M${foot - 7} ${edge - side}l7 ${8 * side}l7 ${-8 * side}`}));
  }
  if (isWrong) g.append(icon("warning", isLoud ? "paper" : "solid", left + 20, middle, 20));
  g.append(...rows.map((row, i) => words(isLoud ? "shout" : "lb", left + (isWrong ? 36 : 11),
    middle + (isLoud ? 6 : 5) + high * (i - (rows.length - 1) / 2), row)));
  return g;
}

/** Who is what in a story, from what CastRun.json has written. */
function Casting(story, {bodies, colours, followed, sends, replies}) {
  const known = new Map(Object.entries(sends)
    .flatMap(([tone, all]) => all.map(seq => [seq, tone])));
  const colour = name => Object.hasOwn(colours, name) && colours[name];
  const person = node => !followed.length && colour(story.names[node]);
  const value = i => followed.find(word => story.what[i].split(/[^\p{L}\p{N}_]+/u).includes(word));
  return {
    body: node => bodies[node],
    tone: node => person(node) || "rest",
    message: i => person(story.from[i]) || person(story.to[i]) || known.get(story.seq[i])
      || colour(value(i)) || "rest",
    isReply: i => replies.includes(story.type(i)),
  };
}
