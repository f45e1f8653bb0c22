// The words in a picture. Room goes by weight, and decisive words get a leader if there is no room beside their event. Mirrors LaneWords.

const CROWDED = 60, SPARSE = 24, MOST_DECISIVE = 12, LONG_NAME = 40, TERSE_NAME = 16, UNWRITTEN = "not written yet";

/** Places the words of a scene, which Picture makes; if terse, long names go without their arguments. */
function captions(story, scene, terse) {
  const {area, radius, marks, arrows, signs} = scene, labels = Labels(area), all = [], named = new Set();
  const lacking = new Set(), room = area[2] - area[0] - 12;
  // The event is the log line whose words are being placed, and about is the point of a bubble.
  let hidden = 0, event, about;
  const add = (placed, arrow) => {
    if (placed) { all.push({...placed, arrow, event, about}); named.add(arrow); }
    return !!placed;
  };
  const whose = ([, y]) => marks.filter(m => m.y === y).slice(0, 1).map(m => story.names[m.node] + ": ").join("");
  function decisive(look, text, point, spots) {
    const texts = shapes(look, text, room);
    about = point;
    if (add(labels.place(look, texts, spots)) || add(labels.callout(look, texts, [point], radius + 2))) return;
    if (look.startsWith("loud") && add(labels.onTop(look, texts[0], point))) return;
    hidden++;
    lacking.add(whose(point) + text);
  }
  const ordinary = (look, text, spots) => { if (!add(labels.place(look, [text], spots))) hidden++; };
    function names(a) {
    const after = a.lost ? " lost" : "", type = wrap("lb", a.type, Math.min(220, room), 1) + after;
    const shorter = a.lost ? [type, type.replace(after, "\nlost")] : [type];
    return a.name.length - after.length <= (terse ? TERSE_NAME : LONG_NAME) && a.name !== type ? [a.name, ...shorter] : shorter;
  }
  const beside = a => named.has(a) || add(labels.place("lb", names(a), besideLine(a.route, a.lost || a.d < 0), a), a);
  const inView = ([x]) => x > area[0] + 4 && x < area[2] - 8;
  const targets = a => (a.lost || a.d < 0 ? [1, 0.5] : [0.5, 0.3, 0.7]).map(a.route.at).filter(inView);
  const besideOne = alike => alike.some(a => named.has(a)) || alike.some(beside);
  function oneOf(alike) {
    if (besideOne(alike)) return;
    const visible = alike.filter(a => targets(a).length).slice(0, 4);
    if (!visible.length || visible.some(a => add(labels.callout("lb", names(a), targets(a), 0), a))) return;
    const [a] = visible, i = a.s >= 0 ? a.s : a.d;
    lacking.add(`${story.names[story.from[i]]} → ${story.names[story.to[i]]}: ${names(a)[0]}`);
  }
  function groups(some, key) {
    const by = new Map();
    for (const a of some) by.set(key(a), [...by.get(key(a)) || [], a]);
    return [...by.values()];
  }
  const broadcasts = some => groups(some, a => a.route.at(0) + a.name);
  const eachType = some => groups(some, a => a.type).slice(0, MOST_DECISIVE).forEach(oneOf);
  const events = kind => marks.flatMap(m => m.events.filter(i => story.kind[i] === kind).map(i => [story.what[i], [m.x, m.y], m, i]));
  const reach = m => m.events.some(i => i === scene.selected || ["fail", "crash", "restart"].includes(story.kind[i])) ? 13 : radius;
  const around = p => [...besideMark(p, 12), ...besideSign(p, 16)];

  scene.reserved.forEach(labels.reserve);
  for (const m of marks) labels.reserve(boxAround([m.x, m.y], reach(m) + 1));
  for (const s of signs) labels.reserve(boxAround(s.point, 13));
  for (const route of scene.lines) labels.avoid({route});
  for (const a of arrows) {
    labels.avoid(a);
    if (a.lost) labels.reserve(boxAround(a.route.at(1), 5));
    else if (a.d >= 0) labels.reserve(boxAround(a.route.head(radius + 6.5)[0], 5));
  }

  const fails = events("fail").filter(([, , , i]) => !signs.some(s => s.event === i)).map(([what, point]) => {
    const text = story.said(what), repeated = text.length > LONG_NAME && scene.title.includes(text);
    const clause = story.short(text).replace(/^(.{40,}?)[:;.] .*/s, "$1");
    return {point, isWrong: true, text: text.includes(UNWRITTEN) ? UNWRITTEN : repeated ? "fails" : clause};
  });
  const pointers = [...signs.filter(s => !s.isFault), ...fails].sort((a, b) => b.isWrong - a.isWrong).slice(0, MOST_DECISIVE);
  pointers.forEach((s, k) => decisive((k ? "say" : "loud") + (s.isWrong ? "Wrong" : ""), s.text, s.point, besideMark(s.point, 18)));
  for (const s of signs.filter(s => s.isFault).slice(0, MOST_DECISIVE)) decisive("word", s.text, s.point, around(s.point));
  events("crash").forEach(([, p, , i], k) => {
    if (k < MOST_DECISIVE) decisive("word", story.troubles.find(o => o.from === i)?.label ?? "crashed", p, around(p));
    else ordinary("word", "crashed", around(p));
  });
  for (const [, p] of events("restart")) ordinary("num", "restarts", around(p));
  for (const b of scene.pauses) add(labels.place("word", ["paused"], [[b[0] + 16, b[1] - 3, 0, 1], [b[0] + 16, b[3] + 3, 0, 0]]));
  const said = new Set(), later = [];
  for (const [what, p, m, i] of events("log")) {
    const text = story.said(what), isNew = said.size < MOST_DECISIVE && said.size < said.add(m.node + text).size;
    event = i;
    if (isNew) decisive("say", text, p, besideMark(p, reach(m) + 6)); else later.push([text, p, i]);
  }
  for (const [text, p, i] of later) { [event, about] = [i, p]; ordinary("say", wrap("say", text, 260, 1), besideMark(p, radius + 6)); }

  const plain = arrows.filter(a => a.role !== "faint"), lost = plain.filter(a => a.lost);
  arrows.filter(a => a.role === "hot" || signs.some(s => s.event === a.d)).slice(0, MOST_DECISIVE).forEach(a => oneOf([a]));
  eachType(lost);
  broadcasts(lost).forEach(broadcasts(lost).length <= MOST_DECISIVE ? oneOf : besideOne);
  for (const a of lost) labels.reserve(boxAround(a.route.at(1), 18));
  eachType(plain.filter(a => !a.lost));

  for (const {box: b, text} of scene.bands.filter(band => band.text)) {
    for (const words of ["partition: " + text, "partition"]) {
      const spots = [];
      for (const y of [b[1] - 17, b[3] + 1]) for (let x = b[0] + 6; x + width("word", words) <= b[2] - 3; x += 12) spots.push([x, y, 0, 0]);
      if (add(labels.place("word", [words], spots))) break;
    }
  }
  for (const [a] of broadcasts(plain).filter(broadcast => !besideOne(broadcast))) {
    if (plain.length > SPARSE || !add(labels.callout("lb", names(a).slice(-1), targets(a), 0, OVER_ARROW + 10), a)) hidden++;
  }
  plain.filter(a => !a.lost).forEach(beside);

  for (const m of marks) {
    if (!(scene.numbered && marks.length <= CROWDED) && !m.events.some(i => scene.pointedAt.has(i))) continue;
    const first = story.seq[m.events[0]], last = story.seq[m.events.at(-1)], one = "#" + first;
    const each = first === last ? one : last === first + m.events.length - 1 ? one + "–" + last : one + " …";
    add(labels.place("num", [each, one], [[m.x, m.y + radius + 7, 0.5, 0], [m.x, m.y - radius - 6, 0.5, 1], ...besideMark([m.x, m.y], radius)]));
  }
  return {all, hidden, lacking: [...lacking], missing: lacking.size};
}
