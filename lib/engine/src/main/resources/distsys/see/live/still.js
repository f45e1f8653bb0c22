// After frames.js and lanes.js. The space-time diagram as the library has drawn it, which the
// viewer shows until the reader asks for something that it lacks.

/** `picture` is the same story's Picture, whose marks and arrows get their shapes from here. */
function Still(svg, story, picture, {definitions, layouts}) {
  const event = seq => story.place.get(Number(seq)) ?? -1;
  const byEnds = new Map(picture.arrows.map(arrow => [`${arrow.s} ${arrow.d}`, arrow]));
  /** An arrow whose other end is outside the still has that end in the story all the same. */
  function arrowOf({dataset: {s, d}}) {
    const send = s === undefined ? story.cause[event(d)] : event(s);
    return byEnds.get(`${send} ${d === undefined ? story.end[send] : event(d)}`);
  }

  /** Returns what Picture.drawn does, and the track. */
  function draw(room) {
    const layout = layoutFor(layouts, room), {track} = layout;
    // SvgCanvas has escaped all text in this markup.
    svg.innerHTML = definitions + layout.frames[0][0] + "<g></g>";
    svg.querySelector("g.time").remove();
    for (const name of ["width", "height"]) svg.removeAttribute(name);
    const most = showPart(svg, layouts, layout, 0, track.replaced[0]);
    const down = svg.querySelector("g.lanes").transform.baseVal[0]?.matrix.f ?? 0;
    const [start, stop] = track.span, seen = [], flown = [];
    for (const g of svg.querySelectorAll("g.e")) {
      const mark = picture.marks[picture.markOf[event(g.dataset.seq)]];
      const {e: x, f: y} = g.transform.baseVal[0]?.matrix ?? {e: 0, f: 0};
      g.prepend(shape("circle", "ds-hit", {r: 12}));
      if (mark) seen.push(Object.assign(mark, {g, x, y: y + down, look: g.getAttribute("class")}));
    }
    for (const g of svg.querySelectorAll("g.m")) {
      const look = g.getAttribute("class").slice(2), arrow = arrowOf(g);
      if (arrow) flown.push(Object.assign(arrow, {g, l: null, look}));
    }
    for (const l of svg.querySelectorAll("g.l")) if (arrowOf(l)) arrowOf(l).l = l;
    // The viewer shows which event is selected now.
    svg.querySelector("g.sel")?.remove();
    seen.sort((a, b) => a.events[0] - b.events[0]);
    const moments = trackOfLayout(layout, most).moments
      .map(([share, seq, ...rest]) => [share, event(seq), ...rest]).filter(([, i]) => i >= 0);

    /** [x, y, whether that is its own place]. An event without a mark is at the previous mark. */
    function place(i) {
      const own = seen.find(mark => mark.events.includes(i));
      const named = moments.find(([, at]) => at === i);
      if (own) return [own.x, own.y, true];
      if (named) {
        const along = start + named[0] * (stop - start);
        return [along, along, false];
      }
      const before = seen.findLast(mark => mark.events[0] < i) ?? seen[0];
      return before ? [before.x, before.y, false] : [start, start, false];
    }

    return {seen, flown, many: false, front: svg.lastChild, place, frame: track,
      share: i => (place(i)[track.isTall ? 1 : 0] - start) / (stop - start),
      track: {...trackOfLayout(layout, most), moments}};
  }

  return {draw};
}
