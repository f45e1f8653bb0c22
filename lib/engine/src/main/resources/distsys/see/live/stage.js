// Shows a film on one of its stages. The library has drawn every piece; this puts them in their places and moves the messages.

/** More messages at once could not be told apart. */
const MOST_FLIGHTS = 300;

/** An SVG element. Its source is read as XML, in which learners' words are escaped and nothing runs. */
function shape(name, attributes, source) {
  const e = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const k in attributes) e.setAttribute(k, attributes[k]);
  if (source) {
    const parsed = new DOMParser().parseFromString('<svg xmlns="' + e.namespaceURI + '">' + source + "</svg>", "image/svg+xml");
    e.append(...[...parsed.documentElement.childNodes].map(n => document.importNode(n, true)));
  }
  return e;
}

/** `choose` is told what was clicked: {node}, {node, slot} or {flight}. */
function Stage(film, layout, choose) {
  const [width, height, radius] = layout.size, parsed = new Map(), shown = new Map();
  const copy = source => (parsed.get(source) ?? parsed.set(source, shape("g", {}, source)).get(source)).cloneNode(true);
  const svg = shape("svg", {"class": "ds-vw ds-stage", viewBox: `0 0 ${width} ${height}`, role: "img", style: `max-width:${1.15 * width}px`,
    "aria-label": "The nodes and the messages in flight. The sentence below says what happens, and Inspect reads out any of them."});
  const walls = shape("g", {}), lines = shape("g", {}), pills = shape("g", {}),
    halo = shape("circle", {"class": "ds-chosen", r: radius + 10});
  svg.append(shape("g", {}, film.data.icons + layout.ground), walls, shape("g", {}, layout.frames), lines);
  const seats = layout.seats.map((places, number) => {
    const node = film.nodes[number], card = shape("g", {}), [x, y] = places[0];
    const ring = shape("circle", {"class": "timer", r: radius, pathLength: 1, transform: `translate(${x} ${y}) rotate(-90)`});
    const slots = places.map(([left, top, history], slot) => {
      const element = shape("g", {"class": slot ? "ds-value" : "ds-node", transform: `translate(${left} ${top})`});
      if (!slot) element.dataset.node = node.name;
      element.addEventListener("click", () => choose(slot ? {node, slot} : {node}));
      return {element, history: History(film.data.histories[history])};
    });
    card.append(...slots.slice(1).map(slot => slot.element));
    svg.append(card, slots[0].element, ring);
    return {x, y, card, ring, slots};
  });
  svg.append(halo, pills);

  function wayOf({link, from, to}) {
    const a = seats[from.number], b = seats[to.number];
    return layout.ways[link] ?? [a.x, a.y, (a.x + b.x) / 2, (a.y + b.y) / 2, b.x, b.y];
  }

  function sprite(flight) {
    const way = wayOf(flight), [x1, y1, cx, cy, x2, y2] = way, [source, room, tone, isReply] = film.data.pills[flight.pill];
    const line = shape("g", {"class": tone}), body = shape("g", {"class": "ds-flight"}), trail = shape("path", {"class": "tint ds-trail"});
    const degrees = Math.atan2(y2 - cy, x2 - cx) * 180 / Math.PI;
    line.append(shape("path", {"class": "pending", d: `M${x1} ${y1}Q${cx} ${cy} ${x2} ${y2}`}), trail,
      shape("path", {"class": isReply ? "reply" : "hd", d: "M1 0l-10-4.5v9z", transform: `translate(${x2} ${y2}) rotate(${degrees})`}));
    line.classList.toggle("ds-faint", !layout.ways.length);
    const [big, small] = [source, film.data.pills[flight.dot][0]].map(copy);
    const cross = shape("path", {"class": "end", d: "M-6-6l12 12m0-12l-12 12"});
    body.append(shape("circle", {r: 16, fill: "transparent"}), big, small, cross);
    body.addEventListener("click", () => choose({flight}));
    lines.append(line);
    pills.append(body);
    return {way, room: width < 500 && room > 130 ? 0 : room, line, trail, body, big, small, cross};
  }

  /** A message whose label would cover an earlier one's, or a node's icon, is only an icon. */
  function move(flight, position, step, taken, isChosen) {
    const s = shown.get(flight) ?? shown.set(flight, sprite(flight)).get(flight), [x1, y1, cx, cy, x2, y2] = s.way;
    const isDead = flight.death >= 0 && flight.end.index <= step.index;
    const t = film.progress(flight, position) * (flight.death < 0 ? 1 : layout.deaths[flight.death] / 100), u = 1 - t;
    const x = u * u * x1 + 2 * u * t * cx + t * t * x2, y = u * u * y1 + 2 * u * t * cy + t * t * y2;
    const left = Math.max(s.room / 2, Math.min(width - s.room / 2, x)), top = y;
    const core = 0.6 * layout.size[2], hides = seat => Math.abs(seat.y - top) < 13 + core && Math.abs(seat.x - left) < s.room / 2 + core;
    const isBig = s.room > 0 && !isDead && !seats.some(hides) && taken.every(other => Math.abs(other.top - top) >= 26
      || Math.abs(other.left - left) * 2 >= other.room + s.room);
    if (isBig) taken.push({left, top, room: s.room});
    s.body.setAttribute("transform", `translate(${x.toFixed(1)} ${y.toFixed(1)})`);
    s.big.setAttribute("transform", `translate(${(left - x).toFixed(1)} ${top - y})`);
    s.big.style.display = isBig ? "" : "none";
    s.small.style.display = isBig || isDead ? "none" : "";
    s.cross.style.display = isDead ? "" : "none";
    // The trail widens from the sender to the message. A lost message's way ends at its cross.
    const [bendX, bendY] = [x1 + t * (cx - x1), y1 + t * (cy - y1)];
    const half = (flight.isBulk ? 13 : s.room ? 9 : 5) / (Math.hypot(x - bendX, y - bendY) || 1);
    const [asideX, asideY] = [(bendY - y) * half, (x - bendX) * half], bend = `Q${bendX} ${bendY}`;
    s.trail.setAttribute("d", isDead ? `M${x1} ${y1}${bend} ${x} ${y}`
      : `M${x1} ${y1}${bend} ${x + asideX} ${y + asideY}L${x - asideX} ${y - asideY}${bend} ${x1} ${y1}z`);
    s.line.classList.toggle("ds-dead", isDead);
    s.line.classList.toggle("ds-picked", isChosen);
  }

  function show(position, choice) {
    const step = film.stepAt(position), rings = film.rings(position), taken = [];
    if (walls.drawn !== step.walls) walls.replaceChildren(copy(layout.walls[walls.drawn = step.walls]));
    seats.forEach(({card, ring, slots}, number) => {
      card.classList.toggle("down", film.nodes[number].status(step.index).value % 2 === 1);
      ring.setAttribute("stroke-dasharray", (rings[number] ?? 0).toFixed(3) + " 2");
      for (const slot of slots) {
        const {value, since} = slot.history(step.index);
        if (slot.piece !== value) slot.element.replaceChildren(copy(layout.pieces[slot.piece = value][0]));
        slot.element.classList.toggle("ds-fresh", film.steps[since].at >= Math.max(1, step.told.at - 45));
      }
    });
    const flying = new Set(film.flying(position).slice(-MOST_FLIGHTS));
    for (const [flight, {line, body}] of shown) if (!flying.has(flight) && shown.delete(flight)) [line, body].forEach(e => e.remove());
    for (const flight of flying) move(flight, position, step, taken, flight === choice?.flight);
    const seat = seats[choice?.node?.number];
    halo.style.display = seat ? "" : "none";
    if (seat) halo.setAttribute("transform", `translate(${seat.x} ${seat.y})`);
  }

  /** What a node's card says after a step, each with its slot and the step that made it so. */
  function values(node, step) {
    return seats[node.number].slots.map(({history}, slot) => {
      const {value, since} = history(step.index);
      return {slot, words: layout.pieces[value][1], since: film.steps[since]};
    }).filter(value => value.words);
  }

  return {svg, layout, show, values};
}
