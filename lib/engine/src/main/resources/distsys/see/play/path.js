// After diagram.js. The path of a walk through its state graph: a row for each step, with the
// states that it could have led to. The signs are those of graph/Valences.java.

/** In pixels. */
const PATH_PITCH = 54, SIGN = 11;

const rowY = row => 22 + row * PATH_PITCH;

/** `open` lists the values that can still be decided, or is null while that is a secret. */
function signOf(values, open, x, y) {
  const transform = `translate(${x} ${y})`;
  const sign = (color, ...parts) => shape("g", color, {transform}, ...parts);
  const label = words => shape("text", "value-sign", {y: 4}, words);
  if (!open?.length) return sign("gray", shape("circle", "secret", {r: 9}), label(open ? "" : "?"));
  if (open.length > 1) {
    return sign("gray", shape("path", "diamond", {d: `M0 ${-SIGN}L${SIGN} 0L0 ${SIGN}L${-SIGN} 0Z`}));
  }
  const square = {x: -9, y: -9, width: 18, height: 18};
  return open[0] === values[0] ? sign("id1", shape("circle", "settled", {r: 9}), label(open[0]))
    : sign("id2", shape("rect", "settled", square), label(open[0]));
}

/** A line from the last row, along the right edge, back to an earlier one. `xs` are by row. */
function loopOf(xs, earlier, width) {
  const last = xs.length - 1, d = `M${xs[last]} ${rowY(last)}q0 20 20 20H${width - 6}`
    + `V${rowY(earlier) - 20}H${xs[earlier] + 20}q-20 0 -20 20`;
  return shape("path", "loop", {d});
}

/** `way` lists the places visited, and `taken` the index of each step among those of its place. */
function drawPath({values, places, messages}, way, taken, showsAhead, width) {
  const lines = [], signs = [], labels = [], xs = [width / 2];
  way.forEach((place, row) => {
    const steps = places[place][2], isPast = row < taken.length;
    const pitch = Math.min(40, (width - 70) / Math.max(1, steps.length));
    labels.push(shape("text", "number", {x: 0, y: rowY(row) + 4}, row ? String(row) : "start"));
    steps.forEach(([move, to], index) => {
      const x = width / 2 + (index - (steps.length - 1) / 2) * pitch, y = rowY(row + 1);
      const isTaken = index === taken[row];
      const sign = signOf(values, isPast || showsAhead ? places[to][0] : null, x, y);
      sign.classList.toggle("lv-passed", isPast && !isTaken);
      signs.push(sign);
      const d = `M${xs[row]} ${rowY(row)}L${x} ${y}`;
      lines.push(shape("path", isTaken ? "taken" : "branch", {d}));
      if (!isTaken) return;
      xs.push(x);
      const middle = {x: width / 2, y: y - PATH_PITCH / 2 + 4};
      labels.push(shape("text", "words step", middle, messages[move].sentence));
    });
  });
  const last = way.length - 1, earlier = way.indexOf(way[last]);
  if (earlier < last) lines.push(loopOf(xs, earlier, width));
  return shape("svg", "path", {width, height: rowY(last + 1) + 22, "aria-hidden": true}, ...lines,
    shape("circle", "here", {cx: xs[last], cy: rowY(last), r: 17}),
    signOf(values, places[way[0]][0], xs[0], rowY(0)), ...signs, ...labels);
}

function pathLegend(values) {
  const size = {width: 24, height: 24, "aria-hidden": true};
  const entry = (open, words) =>
    make("span", {}, shape("svg", "path", size, signOf(values, open, 12, 12)), words);
  return part("div", "legend", entry(values, "still open"),
    ...values.map(value => entry([value], `settled on ${value}`)));
}
