// After diagram.js. The path of a walk through its state graph: a row for each step, with the
// states that it could have led to. The signs are those of graph/Valences.java.

/** In pixels. */
const PATH_PITCH = 58, SIGN = 11;

/** `open` lists the values that can still be decided, or is null while that is a secret. */
function signOf(values, open, x, y) {
  const place = {transform: `translate(${x} ${y})`};
  const label = words => shape("text", "value-sign", {y: 4}, words);
  if (!open) return shape("g", "gray", place, shape("circle", "secret", {r: 9}), label("?"));
  if (open.length > 1) {
    return shape("g", "id2", place, shape("path", "tip", {d: `M0 ${-SIGN}L${SIGN} 0L0 ${SIGN}L${-SIGN} 0Z`}));
  }
  if (!open.length) return shape("g", "gray", place, shape("circle", "secret", {r: 9}));
  const isFirst = values.indexOf(open[0]) === 0;
  return shape("g", isFirst ? "orange" : "green", place, isFirst ? shape("circle", "settled", {r: 9})
    : shape("rect", "settled", {x: -9, y: -9, width: 18, height: 18}), label(open[0]));
}

/** `way` lists the places visited, and `taken` the index of each step among those of its place. */
function drawPath({values, places, messages}, way, taken, showsAhead, width) {
  const y = row => 22 + row * PATH_PITCH, lines = [], signs = [], labels = [];
  const xs = [width / 2];
  way.forEach((place, row) => {
    const steps = places[place][2], pitch = Math.min(40, (width - 70) / Math.max(1, steps.length));
    steps.forEach(([move, to], index) => {
      const x = width / 2 + (index - (steps.length - 1) / 2) * pitch, isTaken = index === taken[row];
      const isPast = row < taken.length, sign = signOf(values, isPast || showsAhead ? places[to][0] : null, x, y(row + 1));
      lines.push(shape("path", isTaken ? "taken" : "branch", {d: `M${xs[row]} ${y(row)}L${x} ${y(row + 1)}`}));
      if (isPast && !isTaken) sign.classList.add("lv-passed");
      if (isTaken) {
        xs.push(x);
        labels.push(shape("text", "words step", {x: width / 2, y: y(row) + PATH_PITCH / 2 + 4},
          messages[move].sentence));
      }
      signs.push(sign);
    });
  });
  const last = way.length - 1, earlier = way.indexOf(way[last]), side = width - 6;
  const loop = earlier === last ? [] : [shape("path", "loop",
    {d: `M${xs[last]} ${y(last)}q0 20 20 20H${side}V${y(earlier) - 20}H${xs[earlier] + 20}q-20 0 -20 20`})];
  return shape("svg", "path", {width, height: y(last + 1) + 22, "aria-hidden": true}, ...lines, ...loop,
    shape("circle", "here", {cx: xs[last], cy: y(last), r: 17}),
    signOf(values, places[way[0]][0], xs[0], y(0)), ...signs, ...labels,
    ...way.map((_, row) => shape("text", "number", {x: 0, y: y(row) + 4}, row ? String(row) : "start")));
}

function pathLegend(values) {
  const entry = (open, words) => make("span", {},
    shape("svg", "path", {width: 24, height: 24, "aria-hidden": true}, signOf(values, open, 12, 12)), words);
  return part("div", "legend", entry(values, "still open"), ...values.map(value => entry([value], `settled on ${value}`)));
}
