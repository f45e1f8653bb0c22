// A chart of the console. Point i of a line is at the end of slot i + 1, and null is a gap.

/** Three round levels that enclose the values. They start at zero unless that would flatten the lines. */
function levelsOf(values, isPercent) {
  const most = Math.max(isPercent ? 100 : 1, ...values), least = Math.min(most, ...values);
  const from = isPercent || least < most / 3 || most - least < 2 ? 0 : least;
  for (let unit = 1; ; unit *= 10) {
    for (const digit of [1, 2, 3, 4, 5, 6, 8]) {
      const low = Math.floor(from / unit) * unit, gap = digit * unit;
      if (low + 2 * gap >= most) return [low, low + gap, low + 2 * gap];
    }
  }
}

const readingOf = value => value === null ? "no data" : figure(value);

function shape(tag, attributes, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const key in attributes) element.setAttribute(key, attributes[key]);
  element.append(...children);
  return element;
}

/** `moveCursor(second)` moves the cursor that all charts share. The chart of successes shades what failed. */
function Chart(title, isSuccess, moveCursor) {
  const LEFT = 40, RIGHT = 18, TOP = 23, BOTTOM = 19, PIN = 16, hidden = new Set();
  const drawing = shape("g", {}), crosshair = shape("g", {}), legend = part("div", "series");
  const plot = make("div", {"class": "ds-plot", role: "slider", tabindex: 0, "aria-label": `Time in: ${title}`, "aria-valuemin": SLOT,
    ...OURS}, shape("svg", {"aria-hidden": true}, drawing, crosshair));
  let lines = [], events = [], levels, now, cursor, width = 0, height = 0;

  const x = second => LEFT + (width - LEFT - RIGHT) * second / now;
  const y = value => height - BOTTOM - (height - BOTTOM - TOP) * (value - levels[0]) / (levels[2] - levels[0]);
  const label = (left, top, words, kind = "") => shape("text", {x: left, y: top, "class": kind}, words);
  const upright = (second, more) => shape("path", {d: `M${x(second)} ${TOP - 5}V${height - BOTTOM}`, ...more});
  const stroke = (line, d) => shape("path", {d, fill: "none", stroke: line.colour, "stroke-width": 2, "stroke-dasharray": line.dashes});
  const visible = () => lines.filter(line => !hidden.has(line.name));

  /** The stretches between gaps, in pixels. While time passes, the last one ends between two points. */
  function stretches(points) {
    const all = [[]], whole = Math.floor(now / SLOT), share = now / SLOT - whole, [last, next] = points.slice(whole - 1);
    points.slice(0, whole).forEach((value, i) => value === null ? all.push([]) : all.at(-1).push([x((i + 1) * SLOT), y(value)]));
    if (share && last !== null && next !== null) all.at(-1).push([x(now), y(last + (next - last) * share)]);
    return all.filter(stretch => stretch.length);
  }

  function markers() {
    const shown = events.filter(event => event.pin && event.second <= now), size = Math.min(PIN, width / shown.length);
    let left = -size / 2;
    return shown.flatMap(({second, pin, isYours}, i) => {
      // Pins that would overlap move aside; their lines stay at the right time.
      left = Math.min(Math.max(x(second), left + size), width - (shown.length - i - 0.5) * size);
      return [upright(second, {stroke: isYours ? "var(--ds-fault)" : "var(--ds-wire)", "stroke-dasharray": isYours ? "none" : "3 3"}),
        shape("rect", {x: left - size / 2, y: 2, width: size - 0.5, height: PIN, rx: isYours ? 8 : 3,
          fill: isYours ? "var(--ds-fault)" : "var(--ds-muted)"}), label(left, 14, pin, "ds-inverse")];
    });
  }

  function draw() {
    if (!width) return;
    levels = levelsOf(visible().flatMap(line => line.points).filter(value => value !== null), title.endsWith("(%)"));
    const pieces = visible().flatMap(line => stretches(line.points).map(points => ({line, points, route: `M${points.join("L")}`})));
    drawing.replaceChildren(
      ...levels.flatMap(level => [shape("path", {d: `M${LEFT} ${y(level)}H${x(now)}`, stroke: "var(--ds-rule)"}),
        label(LEFT - 5, y(level) + 4, figure(level), "ds-level")]),
      ...isSuccess ? pieces.map(({points, route}) => shape("path", {d: `${route}V${y(100)}H${points[0][0]}Z`,
        fill: "color-mix(in srgb,var(--ds-harm) 15%,transparent)"})) : [],
      ...markers(),
      ...pieces.map(({line, points, route}) => points.length > 1 ? stroke(line, route)
        : shape("circle", {cx: points[0][0], cy: points[0][1], r: 2.5, fill: line.colour})));
  }

  function point(second) {
    cursor = Math.max(SLOT, Math.min(Math.ceil(second / SLOT), Math.floor(now / SLOT)) * SLOT);
    const valueOf = line => line.points[cursor / SLOT - 1];
    for (const line of lines) line.reading.textContent = readingOf(valueOf(line));
    Object.assign(plot, {ariaValueMax: Math.floor(now), ariaValueNow: cursor,
      ariaValueText: [clock(cursor), ...lines.map(line => `${line.name} ${line.reading.textContent}`)].join(", ")});
    if (!width) return;
    const every = now > 120 ? 60 : 30, ticks = Array.from({length: Math.floor(now / every) + 1}, (_, i) => i * every);
    crosshair.replaceChildren(
      ...ticks.filter(tick => Math.abs(x(tick) - x(cursor)) > 31).map(tick => label(x(tick), height - 4, clock(tick))),
      upright(cursor, {stroke: "var(--ds-ink)", "stroke-width": 1.5}),
      shape("rect", {x: x(cursor) - 18, y: height - 16, width: 36, height: 16, rx: 4, fill: "var(--ds-ink)"}),
      label(x(cursor), height - 4, clock(cursor), "ds-inverse"),
      ...visible().filter(line => valueOf(line) !== null)
        .map(line => shape("circle", {cx: x(cursor), cy: y(valueOf(line)), r: 4, fill: line.colour, stroke: "var(--ds-paper)"})));
  }

  function toggle(line) {
    const control = button(shape("svg", {width: 14, height: 4, "aria-hidden": true}, stroke(line, "M0 2H14")), () => {
      if (!hidden.delete(line.name)) hidden.add(line.name);
      control.ariaPressed = !hidden.has(line.name);
      draw();
      point(cursor);
    }, {"aria-pressed": !hidden.has(line.name), title: "Show or hide this line"});
    control.append(`${line.name} `, line.reading);
    return control;
  }

  const moveTo = second => moveCursor(Math.max(SLOT, Math.min(now, Math.round(second / SLOT) * SLOT)));
  plot.onpointermove = plot.onpointerdown = event =>
    moveTo(now * (event.clientX - plot.getBoundingClientRect().left - LEFT) / (width - LEFT - RIGHT));
  // The keys of a slider: https://www.w3.org/WAI/ARIA/apg/patterns/slider/
  plot.onkeydown = event => {
    const by = {ArrowLeft: -SLOT, ArrowDown: -SLOT, ArrowRight: SLOT, ArrowUp: SLOT, Home: -now, End: now}[event.key];
    if (!by) return;
    event.preventDefault();
    moveTo(cursor + by);
  };
  new ResizeObserver(([{contentRect}]) => {
    ({width, height} = contentRect);
    draw();
    point(cursor);
  }).observe(plot);

  return {
    element: part("div", "tile", make("b", {}, title), plot, legend),
    point,
    load(graph, marked) {
      // Room for the longest reading keeps the legend from wrapping differently as the cursor moves.
      const longest = line => Math.max(...line.points.map(value => readingOf(value).length));
      lines = graph.lines.map(line => ({...line, reading: make("b", {style: `min-width:${longest(line)}ch`})}));
      events = marked;
      legend.replaceChildren(...lines.length ? lines.map(toggle) : [small("Nothing has been reported.")]);
    },
    showUntil(second) {
      now = second;
      draw();
      point(second);
    },
  };
}
